"""The times of a log: a wrong clock is as wrong in milliseconds as in seconds, and the new year follows the old one."""

import json
from contextlib import suppress
from datetime import datetime
from itertools import pairwise

import pytest

from crdtviz import FAMILIES, ScheduleError, ScheduleWarning, Trace, read_schedule
from crdtviz.cli.entry import main
from tests import says

LOG = "{} server: set note to old\n{} server -> phone\n{} phone: set note to new\n{} phone -> server"
TIMES = ["14:18:00", "14:18:10", "14:19:00", "14:19:10"]
UNIX = [1781878680, 1781878690, 1781878740, 1781878750]
OWN = "set server note old {0}\nmerge server phone\nset phone note new {2}\nmerge phone server"
LOGS = {  # the text, the ticks in a second, and the second in which the phone writes
    "seconds": (LOG.format(*(f"2026-06-19T{time}Z" for time in TIMES)), 1, UNIX[2]),
    "milliseconds": (LOG.format(*(f"2026-06-19T{time}.250Z" for time in TIMES)), 10**3, UNIX[2]),
    "microseconds": (LOG.format(*(f"2026-06-19 {time},250001" for time in TIMES)), 10**6, UNIX[2]),
    "times of day": (LOG.format(*(f"[{time}.5]" for time in TIMES)), 10**3, 51540),
    "no year": (LOG.format(*(f"Jan 1 {time}.000001" for time in TIMES)), 10**6, 63123540),
    "nanoseconds": (LOG.format(*(f"2026-06-19T{time}.0000001Z" for time in TIMES)), 10**9, UNIX[2]),
    "Unix seconds with a fraction": (LOG.format(*(f"{time}.75" for time in UNIX)), 10**3, UNIX[2]),
    "Unix milliseconds": (LOG.format(*(time * 10**3 for time in UNIX)), 10**3, UNIX[2]),
    "Unix microseconds": (OWN.format(*(time * 10**6 for time in UNIX)), 10**6, UNIX[2]),
    "Unix nanoseconds": (OWN.format(*(time * 10**9 for time in UNIX)), 10**9, UNIX[2]),
    "plain times in a log": (OWN.replace("set ", "9:00:00.250 set ").format(400, 0, 460), 1, 460),
}
LOST, KEPT = [["note: old"]] * 2, [["note: new"]] * 2


@pytest.fixture
def run(tmp_path, capsys):
    def call(text, *flags):
        (tmp_path / "log.txt").write_text(text, encoding="utf-8")
        assert main(["run", "lww_map", "fixed", str(tmp_path / "log.txt"), *flags]) == 0
        return capsys.readouterr().out

    return call


def end(output):
    return json.loads(output)["shows"][-1]


@pytest.mark.everyday
@pytest.mark.parametrize("log", LOGS)
def test_a_duration_means_the_same_in_every_unit(run, log):
    text, ticks, _ = LOGS[log]
    assert end(run(text, "--clocks", "phone=-61s", "--json")) == LOST
    assert end(run(text, "--clocks", "phone=-59s", "--json")) == KEPT
    assert says(run(text, "--clocks", "phone=-5min"), f"phone's clock … {300 * ticks:,} behind")


@pytest.mark.parametrize("log", LOGS)
def test_a_number_without_a_unit_counts_as_the_times_do(run, log):
    text, ticks, _ = LOGS[log]
    assert end(run(text, "--clocks", f"phone=-{61 * ticks}", "--json")) == LOST
    assert end(run(text, "--clocks", f"phone=-{59 * ticks}", "--json")) == KEPT


@pytest.mark.everyday
@pytest.mark.parametrize("log", LOGS)
def test_a_clock_is_set_back_at_a_time_in_seconds_or_in_ticks(run, log):
    text, ticks, second = LOGS[log]
    for unit in {1, ticks}:
        for later, shown in ((-100, LOST), (0, LOST), (1, KEPT), (100, KEPT)):
            assert end(run(text, "--clocks", f"phone=-5min@{(second + later) * unit}", "--json")) == shown


@pytest.mark.parametrize("log", LOGS)
def test_json_output_keeps_its_clocks_and_its_unit(run, log):
    text, _, second = LOGS[log]
    output = run(text, "--clocks", f"phone=-5min@{second}", "--json")
    assert run(output, "--json") == output
    assert run(run(text, "--json"), "--clocks", f"phone=-5min@{second}", "--json") == output


@pytest.mark.parametrize("duration", ["+500ms", "+0.5s", "500000us", "500 ms"])
@pytest.mark.parametrize("log", ["milliseconds", "microseconds", "Unix nanoseconds"])
def test_a_duration_can_be_a_part_of_a_second(run, log, duration):
    text, ticks, _ = LOGS[log]
    output = run(text, "--clocks", f"phone={duration}", "--json")
    assert json.loads(output)["clocks"] == {"phone": [ticks // 2, 0]}


def test_a_duration_that_is_finer_than_the_times_is_not_rounded(tmp_path, capsys):
    log = tmp_path / "log.txt"
    log.write_text(LOGS["milliseconds"][0], encoding="utf-8")
    assert main(["run", "lww_map", "fixed", str(log), "--clocks", "phone=-0.5ms"]) == 2
    assert says(capsys.readouterr().err, "phone … 0.001s")


@pytest.mark.parametrize(("duration", "advice"), [("500ms", "1s"), ("0.5", "ms"), ("500millis", "ms")])
def test_the_advice_on_a_duration_has_a_unit(capsys, duration, advice):
    with suppress(SystemExit):
        main(["hunt", "lww_map", "fixed", "--clocks", f"a={duration}"])
    assert says(capsys.readouterr().err, f"--clocks: … {advice}")


def test_draw_converts_a_duration_too(tmp_path):
    log, page = tmp_path / "log.txt", tmp_path / "page.html"
    log.write_text(LOGS["milliseconds"][0], encoding="utf-8")
    assert main(["draw", "lww_map", "--schedule", str(log), "--out", str(page), "--clocks", "phone=-5min"]) == 0
    assert "300,000 behind" in page.read_text(encoding="utf-8")


def test_a_hunt_counts_in_seconds_and_its_result_can_be_run(run, capsys):
    assert main(["hunt", "lww_map", "fixed", "--clocks", "a=-5min", "--json"]) == 0
    assert "300 behind" in run(capsys.readouterr().out)


def times_of(*dates):
    text = "\n".join(f"{date} a adds x" for date in dates)
    return [event[-1] for event in read_schedule(text, ["a"], FAMILIES["lww_element_set"].events)[0]]


@pytest.mark.parametrize(
    "form",
    [
        "a sets k to new at {0}\nb sets k to old at {1}\nb -> a\na -> b",
        "{0} set a k new\n{1} set b k old\n{0} b -> a\n{0} a -> b",
        "op,who,key,value,time\nset,a,k,new,{0}\nset,b,k,old,{1}\nb -> a\na -> b",
        '[["set", "a", "k", "new", {0}], ["set", "b", "k", "old", {1}], "b -> a", "a -> b"]',
    ],
)
@pytest.mark.parametrize(
    ("later", "earlier"),
    [
        ("2026-03-25T10:00:00.123456400Z", "2026-03-25T10:00:00.123456100Z"),
        ("10:00:00.1234561", "10:00:00.123456"),
        ("1774432800.75", "1774432800.7"),
        ("1774432801", "1774432800.75"),
        ("1774432800.123456402", "1774432800.123456401"),
    ],
)
def test_the_later_write_wins_however_small_its_lead(run, form, later, earlier):
    if form.startswith("[") and ":" in later:
        later, earlier = json.dumps(later), json.dumps(earlier)
    assert end(run(form.format(later, earlier), "--json")) == [["k: new"]] * 2
    assert end(run(form.format(earlier, later), "--json")) == [["k: old"]] * 2


def test_zeros_at_the_end_do_not_change_the_unit():
    assert times_of("10:00:00.123456000") == [36_000_123_456]
    assert times_of("1774432800.0", "1774432801.00") == [1774432800, 1774432801]


def test_a_value_that_looks_like_a_time_does_not_change_the_unit():
    events = [["set", "a", "seen", "1774432800.75", 1774432801], ["rem", "a", "seen", 1774432802000]]
    assert [list(event) for event in Trace("lww_map", "fixed", json.dumps(events)).schedule] == events
    assert Trace("lww_map", "fixed", "a sets seen to 1774432800.75 at 1774432801").schedule == [tuple(events[0])]


def test_json_does_not_compare_a_fraction_with_microseconds():
    with pytest.raises(ScheduleError, match="cannot be compared"):
        time_of('[["add", "a", "x", 1774432800750000], ["rem", "a", "x", 1774432800.9]]')


def test_a_data_type_without_times_ignores_a_fraction():
    assert Trace("or_set", "fixed", "a adds x at 1774432800.75").schedule == [("add", "a", "x")]


def test_a_python_literal_can_have_a_unix_time_with_a_fraction():
    assert time_of("[('add', 'a', 'x', 1774432800.75)]") == 1774432800750


@pytest.mark.parametrize(
    ("times", "said"),
    [
        (["10:00:00.1234567891"], "nine decimal places"),
        (["1774432800.1234567891"], "nine decimal places"),
        (["1774432800.123456", "1774432800999"], "cannot be compared"),
        (["1774432800.75", "2026-03-25T10:00:01Z"], "cannot be compared"),
    ],
)
def test_a_time_is_refused_rather_than_cut_or_compared_in_another_unit(times, said):
    with pytest.raises(ScheduleError, match=said):
        times_of(*times)


def test_an_edit_in_the_new_year_wins(run):
    text = """
    Dec 31 23:58:00 phone: set note to old
    Dec 31 23:59:00 phone -> tablet
    Jan 1 00:01:00 tablet: set note to new
    Jan 1 00:02:00 tablet -> phone
    """
    assert end(run(text, "--json")) == KEPT


@pytest.mark.parametrize(
    ("dates", "days"),
    [
        (["31.12. 9:00", "1.1. 9:00"], [1]),
        (["20 Nov 9:00", "3 Feb 9:00"], [75]),
        (["2025-12-31 9:00", "Jan 2 9:00"], [2]),
        (["Dec 31 9:00", "Jan 1 9:00", "Dec 31 9:00", "Jan 2 9:00"], [1, -1, 2]),
        (["Jan 1 9:00", "Dec 31 9:00"], [-1]),
        (["Dec 1 9:00", "Apr 1 9:00", "Oct 1 9:00", "Jan 1 9:00"], [121, 183, 92]),
        (["Jan 5 9:00", "Nov 5 9:00"], [305]),
        (["Mar 5 9:00", "Feb 29 9:00"], [-5]),
    ],
)
def test_a_date_without_a_year_follows_the_one_before(dates, days):
    assert [(later - earlier) / 86_400 for earlier, later in pairwise(times_of(*dates))] == days


@pytest.mark.parametrize(
    ("dates", "said"),
    [(["Dec 31 9:00", "Feb 29 9:00"], "line 2 … year"), (["03/04/2024 9:00"], "line 1 … 03/04/2024 … two days")],
)
def test_an_unclear_date_is_named_as_the_cause(dates, said):
    with pytest.raises(ScheduleError) as caught:
        times_of(*dates)
    assert says(str(caught.value), said)


def test_dates_with_milliseconds_are_not_compared_with_unix_seconds():
    schedule = "set a k old 2026-06-19T14:18:00{}Z\nset b k new 1781878740"
    events, _ = read_schedule(schedule.format(""), ["a", "b"], FAMILIES["lww_map"].events)
    assert events[1][-1] - events[0][-1] == 60
    with pytest.raises(ScheduleError, match="cannot be compared"):
        read_schedule(schedule.format(".250"), ["a", "b"], FAMILIES["lww_map"].events)


def time_of(text):
    [(*_, time)], _ = read_schedule(text, ["a"], FAMILIES["lww_element_set"].events)
    return time


@pytest.mark.parametrize(
    "time",
    ["9:75", "9:05:61", "24:10", "13:00 am", "2024-12-31T10:75:00", "2024-02-30 10:00", "2024-12-31T10:00:00+01:75"],
)
@pytest.mark.parametrize("form", ["a adds x at {}", "{} a adds x"])
def test_a_time_that_does_not_exist_is_refused(form, time):
    with pytest.raises(ScheduleError) as refused:
        time_of(form.format(time))
    assert says(str(refused.value), f"{time} … not a valid")


@pytest.mark.parametrize("zone", ["Z", "+01", "-08", "+0530", "-03:30"])
@pytest.mark.parametrize("form", ["a adds x at {}", "{} a adds x", "time,event,replica,item\n{},add,a,x"])
def test_a_time_zone_means_what_it_does_in_python(form, zone):
    time = f"2024-12-31 10:00:00{zone}"
    assert time_of(form.format(time)) == datetime.fromisoformat(time).timestamp()


def test_a_leap_second_is_a_time():
    assert time_of("2016-12-31T23:59:60Z a adds x") == time_of("2017-01-01T00:00:00Z a adds x")


@pytest.mark.parametrize("clock", ["phone=-5min", "phone=+1h@1781878700"])
def test_the_output_for_a_wrong_clock_can_be_pasted(run, tmp_path, capsys, clock):
    log, *_ = LOGS["seconds"]
    printed = run(log, "--clocks", clock)
    (tmp_path / "pasted.txt").write_text(printed, encoding="utf-8")
    command = ["run", "lww_map", "fixed", str(tmp_path / "pasted.txt")]
    assert main([*command, "--clocks", clock]) == 0
    assert Trace("lww_map", "fixed", printed, clocks={"phone": -300})
    assert capsys.readouterr() == (printed, "")
    with pytest.warns(ScheduleWarning, match="--clocks"):
        Trace("lww_map", "fixed", printed)
