"""A row that has its time, but lacks something else, is not told to add a time."""

import pytest

from crdtviz import ScheduleError, Trace


@pytest.mark.parametrize(
    ("family", "text", "missing"),
    [
        ("lww_element_set", "time,event,replica,item\n5,add,a,", "item"),
        ("lww_element_set", "event;replica;item;time\nrem;;milk;9:05", "replica"),
        ("lww_element_set", "add,a,,5", "item"),
        ("lww_element_set", "rem\ta\t\t9:05", "item"),
        ("lww_element_set", '[{"op": "add", "replica": "a", "ts": 4}]', "item"),
        ("lww_map", "time,event,replica,key,value\n5,set,a,,red", "item"),
        ("lww_map", "time,event,replica,key,value\n5,set,a,door,", "value"),
    ],
)
def test_the_empty_cell_is_named(family, text, missing):
    with pytest.raises(ScheduleError, match=f"{missing}.* missing") as caught:
        Trace(family, "fixed", text, ["a"])
    assert "time" not in str(caught.value)


@pytest.mark.parametrize("text", ["add a 5", "add,a,9:05"])
def test_a_number_can_be_the_time_or_the_item(text):
    with pytest.raises(ScheduleError, match="is the time.*element.*otherwise"):
        Trace("lww_element_set", "fixed", text, ["a"])


@pytest.mark.parametrize("text", ["9:05,add,a,", "2026-01-02 09:05,add,a,milk"])
def test_rows_that_begin_with_their_time_need_a_header(text):
    with pytest.raises(ScheduleError, match="header"):
        Trace("lww_element_set", "fixed", text, ["a"])
