"""An empty cell is named if its row needs it, and ignored otherwise."""

import pytest

from crdtviz import ScheduleError, Trace
from tests.schedules.messages import read, refusal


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


@pytest.mark.parametrize("blank", ["-", "NaN"])
@pytest.mark.parametrize(
    ("family", "table"),
    [
        ("or_set", "op,replica,item,to\nadd,ana,tea,{0}\nmerge,ana,{0},ben"),
        ("or_set", "op,replica,item,from,to\nadd,ana,tea,{0},{0}\nmerge,{0},{0},ana,ben"),
        ("or_set", "op,replica,item,from,to\nadd,ana,tea,{0},{0}\nmerge,ben,{0},ana,{0}"),
        ("or_set", "| add | ana | tea | {0} |\n| merge | ana | ben | {0} |"),
        ("counter", "n;op;replica;amount;to\n{0};increment;ana;{0};{0}\n2;merge;ana;{0};ben"),
        ("lww_map", "time,op,device,key,value,to\n1,set,ana,k,v,{0}\n2,rem,ana,k,{0},{0}\n{0},sync,ana,{0},{0},ben"),
    ],
)
def test_a_sign_for_an_empty_cell_is_read_as_an_empty_cell(family, table, blank):
    events, messages = read(table.format(blank), family)
    assert (events, messages) == read(table.format(""), family)
    assert events[-1] == ["merge", "ana", "ben"]


def test_nan_in_json_is_an_empty_cell():
    assert read('[{"op": "merge", "from": "a", "to": "b", "item": NaN}]') == ([["merge", "a", "b"]], [])


@pytest.mark.parametrize("table", ["op,replica,position,letter\ninsert,a,0,-", "insert,a,0,-", "|insert|a|0|-|"])
def test_a_dash_is_still_a_letter(table):
    assert read(table, "text") == ([["insert", "a", 0, "-"]], [])


def test_a_dash_is_no_replica():
    assert refusal("op,from,to\nmerge,a,-")
