"""No line is misread silently: it is read correctly, or a message names it. Clear forms get no message."""

import json
from pathlib import Path

import pytest

from crdtviz import FAMILIES, Player, ScheduleError, ScheduleWarning, show_schedule
from crdtviz.cli.entry import main
from crdtviz.schedules.reading import named_replicas
from crdtviz.widgets.playground.playground import Playground
from crdtviz.widgets.walkthrough.typed_steps import read_steps
from tests import says
from tests.schedules.forms import FORMS, OWN
from tests.schedules.messages import read, refusal

MISREAD, TYPED = (
    json.loads(Path(__file__).with_name(name).read_text("utf-8")) for name in ("misread.json", "typed.json")
)
START = "add phone milk\nmerge phone server\n"


@pytest.mark.parametrize("case", MISREAD, ids=lambda case: case["kind"])
def test_what_was_misread_is_read_correctly_or_named(case):
    events, messages = read(case["text"], case["family"])
    if case["expect"] == "message":
        assert messages and all(message.startswith("event ") for message in messages)
    else:
        assert (events, messages) == (case["expect"], [])


@pytest.mark.parametrize("case", TYPED, ids=lambda case: case["name"])
def test_what_people_type_is_read_quietly_or_rejected(case):
    events, messages = read(case["text"], case["family"])
    if "same_as" in case:
        assert events and (events, messages) == (read(case["same_as"], case["family"])[0], [])
    else:
        assert events is None and all(name in messages[0] for name in case["message_names"])


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("Add oat milk\nRemove oat milk", '"oat" … nowhere else'),
        ("add bread, eggs", '"bread" … nowhere else'),
        ("user deletes milk", 'rem user milk … "user" … nowhere else'),
        ("rem user milk\nphone adds tea", '"user" … nowhere else'),
        ("phone pulls from cloud", '"cloud" … nowhere else'),
        ("phone.merge(tablet)", '"tablet" … nowhere else'),
        ("Sync phone tablet", '"tablet" … nowhere else'),
        ("phone adds server", '"server" … replica'),
        ("phone adds tablet\nphone -> tablet", '"tablet" … element'),
        ("phone adds rejected", '"rejected" … ended'),
        ("phone adds Milk", '"Milk" … "milk"'),
        ("phone deletes tea", '"tea" … never added'),
    ],
)
def test_a_natural_reading_is_used_with_a_warning(line, said):
    events, [message] = read(START + line)
    assert events and says(message, f"event … line … {said}")


@pytest.mark.parametrize(
    ("line", "said"),
    [
        ("phone pushes later", 'phone -> later … "later" … nowhere else'),
        ("phone pushes later\nphone pushes later", '"later" … nowhere else'),
        ("phone merges her state", '"state" … nowhere else'),
        ("Sync phone failed", '"failed" … nowhere else'),
        ("Sync phone later", '"later" … nowhere else'),
        ("9:05 add milk", '"9:05" … nowhere else'),
        ("milk -> server", '"milk" … element'),
        ("phone creates server", '"server" … replica'),
        ("my phone: add tea\nmy phone: add eggs", '"my phone" … "phone"'),
        ("my old phone: add tea\nmy old phone: add eggs", '"my old phone" … same replica as "phone"'),
        ("1 adds tea", '"1 adds tea" … "1" … nowhere else'),
        ("ERROR 1. phone -> server", "ERROR"),
        ("nobody merges phone's copy", '"nobody" … name'),
        ("phone adds something", '"something" … name'),
        ("phone -> server?", '"server?" … marks'),
        ("phone: add Wait...", '"Wait..." … marks'),
        ("phone add item=tea", '"item=tea" … marks'),
        ("phone: add queued", '"queued" … ended'),
        ("phone syncs server", "phone -> server … who sends"),
        ("phone sync fails", "phone -> fails … who sends"),
        ("server gets phone's removal", "phone -> server … not one part"),
        ("ERROR phone -> server", "phone -> server … ERROR"),
        ("WARNING:root:phone -> server", "phone -> server … WARNING"),
        ("CRITICAL phone: add tea", "add phone tea … CRITICAL"),
        ("ERROR t3: phone -> server", "phone -> server … ERROR"),
        ("phone deletes milk:", "phone deletes milk … heading"),
        ("3. phone syncs server. server shows milk.", "who sends"),
        ("ERROR 3. phone adds tea. phone shows milk, tea.", "ERROR"),
        ("phone removes it. phone shows nothing.", '"it" … name'),
    ],
)
def test_a_step_whose_meaning_is_in_doubt_is_refused_with_the_reason(line, said):
    assert says(refusal(START + line), f"line 3 … {said}")


@pytest.mark.parametrize(
    ("family", "text", "own"),
    [
        ("or_set", "ana: add seaweed", "add ana seaweed"),
        ("or_set", "ana adds seaweed", "add ana seaweed"),
        ("or_set", "sync ana ahmed\nahmed adds tea\nana adds jam", "merge ana ahmed\nadd ahmed tea\nadd ana jam"),
        ("text", "ana inserts tired at 0", "insert ana 0 tired"),
        ("text", "ana types ok at 0", "insert ana 0 ok"),
        ("lww_map", "phone sets done to true at 5", "set phone done true 5"),
        (
            "lww_map",
            "phone: set timeout to 30 at 5\nphone: rem timeout 6",
            "set phone timeout 30 5\nrem phone timeout 6",
        ),
        ("mv_register", "mia wrote Untitled", "write mia Untitled"),
        ("mv_register", "mia wrote rejected", "write mia rejected"),
        ("mv_register", "mia: set to pending", "write mia pending"),
        ("mv_register", 'tablet write "failed"', "write tablet failed"),
    ],
)
def test_neither_the_ending_of_a_word_nor_a_clear_object_reports_a_failure(family, text, own):
    assert read(text, family) == (read(own, family)[0], [])


def test_a_replica_whose_name_ends_like_failed_is_read_like_any_other():
    events, messages = read("sync ana ahmed")
    assert events == [["merge", "ana", "ahmed"]]
    assert len(messages) == len(read("sync ana ben")[1])


@pytest.mark.parametrize("word", ["failed", "FAILED", "rejected", "denied", "aborted", "dropped", "timeout", "lost"])
@pytest.mark.parametrize(
    ("family", "form"),
    [
        ("mv_register", "tablet write {}"),
        ("mv_register", "9:05 tablet: write: {}"),
        ("mv_register", "tablet edits {}"),
        ("mv_register", "write {} on tablet"),
        ("mv_register", "{} write on tablet"),
        ("or_set", "Add phone {}"),
        ("or_set", "sync phone {}"),
        ("lww_element_set", "phone delete {} at 5"),
        ("lww_map", "phone update {}: offline at 5"),
        ("text", "phone insert {} at 0"),
    ],
)
def test_a_step_that_reports_a_failure_is_refused(family, form, word):
    assert says(refusal(form.format(word), family), f'"{word}" … "…" around')


def test_an_update_that_failed_to_do_something_sets_no_key():
    assert says(refusal("phone update failed to save at 5", "lww_map"), '"failed" … ended')


def test_two_devices_with_one_name_cannot_merge():
    with pytest.raises(ScheduleError, match="event 3.*two replicas"):
        Player("or_set", f"{START}phone -> the phone")


def test_a_warning_about_a_name_does_not_hide_a_later_guess():
    assert says(refusal(f"{START}phone adds server\nphone deletes server"), 'line 4 … "server"')


def test_all_doubtful_steps_are_named_at_once():
    assert says(refusal(f"{START}phone pushes later\nphone syncs server"), "line 3 … line 4")


@pytest.mark.parametrize(
    ("family", "text", "said"),
    [
        ("or_set", "phone adds milk\nuser deletes milk", 'line 2 … "user"'),
        ("mv_register", "ana writes failed", '"failed" … ended'),
        ("or_set", "add milk to phone", '"phone" … nowhere else'),
        ("or_set", "phone adds tea\nphone -> server\nadd oat milk", 'line 3 … "oat"'),
        ("text", "a types b at 0\na -> b", 'line 2 … "b"'),
        ("text", "a types a at 0", 'line 1 … "a"'),
        ("text", "a inserts ! at 0", 'line 1 … "!"'),
    ],
)
def test_a_name_that_may_be_a_mistake_gets_a_warning(family, text, said):
    events, [message] = read(text, family)
    assert events and says(message, said)


@pytest.mark.parametrize(
    ("family", "text", "said"),
    [
        ("lww_map", "phone edits shopping list at 5", "line 1 … set phone shopping list 5 … key"),
        ("lww_map", "merge phone server\nset title final at 4", 'line 2 … "at" … "title"'),
        ("lww_map", "rem title at 4", 'event 1 … "at" … element … "title"'),
        ("lww_element_set", "add milk at 4", 'event 1 … "at" … element … "milk"'),
        ("mv_register", "tablet write failed", '"failed" … ended'),
        ("or_set", '1 adds "it"', '"1" … nowhere else'),
        ("or_set", "op,from,to,status\nsync,a,b,ok\nsync,a,b,failed", 'line 3 … "status": "failed"'),
        ("or_set", "op,from,to,status\nsync,a,b,200\nsync,a,b,500", 'line 3 … "status": "500"'),
        ("or_set", '{"op": "add", "device": "a", "item": "x", "error": true}', '"error": True'),
        ("or_set", "op,from,to,way\nsync,a,b,down\nsync,a,b,up\nsync,a,b,down", 'line 3 … "way": "up"'),
        ("or_set", '{"op": "add", "device": "a", "item": "x", "noteId": "y"}', 'event 1 … "noteId"'),
        ("lww_map", "phone saves draft as title at 5", "line 1 … key"),
        ("lww_map", "phone sets title to the end at 5", "line 1 … set phone title end 5 … left out"),
        ("or_set", '["phone adds milk", "phone deletes it"]', 'event 2 … "phone deletes it"'),
        ("or_set", "phone -> server\n```\nphone adds milk\nmerge server phone\n```", "line 1 … remark"),
        ("or_set", "add phone tea\nop,device,item\nadd,phone,milk", "line 1 … heading"),
        ("or_set", "device,op,item\nphone,sync,server", 'line 2 … phone -> server … "from" and "to"'),
        ("or_set", '{"op": "sync", "device": "a", "peer": "b"}', 'event 1 … a -> b … "from" and "to"'),
        ("or_set", "op,from,to,direction\nsync,a,b,up\nsync,a,b,down\nsync,a,b,up", 'line 3 … "direction": "down"'),
        ("or_set", "op,from,to,success\nsync,a,b,true\nsync,a,b,false", 'line 3 … "success": "false"'),
        ("or_set", "op,from,to,item\nsync,a,b,milk", 'line 2 … "item": "milk"'),
        ("or_set", "op,device,item\nadd,phone,milk,eggs", 'line 2 … "column 4": "eggs"'),
        ("or_set", "op,device,item,\nadd,phone,milk,failed", 'line 2 … "column 4": "failed"'),
        ("or_set", "op,device,item,item\nadd,phone,milk,eggs", 'line 2 … "column 4": "eggs"'),
        ("or_set", '{"op": "add", "device": "a", "item": "x", "valid": false}', '"valid": False'),
    ],
)
def test_what_would_be_ignored_or_is_left_open_is_refused(family, text, said):
    assert says(refusal(text, family), said)


@pytest.mark.parametrize(
    ("column", "value"),
    [("status", "Successful"), ("success", "TRUE"), ("ok", "1"), ("error", "none"), ("HTTP status", "200")],
)
def test_a_column_whose_values_all_mean_success_is_ignored(column, value):
    assert read(f"op,from,to,{column}\nsync,a,b,{value}") == ([["merge", "a", "b"]], [])


@pytest.mark.parametrize("column", ["notes", "Comments", "description", "remarks"])
def test_a_column_of_remarks_is_ignored_unless_it_reports_a_failure(column):
    table = f"op,device,item,to,{column}\nadd,ana,tea,,while offline\nsync,ana,,ben,"
    events = [["add", "ana", "tea"], ["merge", "ana", "ben"]]
    assert read(table + "here the tea gets lost") == (events, [])
    assert read(json.dumps({"op": "add", "device": "ana", "item": "tea", column: "first"})) == (events[:1], [])
    for remark in ("failed", "Sync failed.", "rejected by the server", "the sync to ben failed", "never arrived"):
        assert says(refusal(table + remark), f"line 3 … {remark} … remove that column")


def test_a_note_is_no_remark_because_it_can_be_an_item():
    assert says(refusal("op,device,note,to\nadd,ana,list,\nsync,ana,list,ben"), 'line 3 … "note": "list"')


@pytest.mark.parametrize(
    ("family", "text"),
    [
        ("or_set", "add oat milk\nmerge milk fails\nadd it the"),  # our own format
        ("or_set", "phone: add milk"),
        ("or_set", "add at milk\nmerge at phone"),
        ("or_set", f"{START}phone syncs laptop:"),
        ("or_set", "add phone milk\nadd laptop tea\nphone -> server"),
        ("or_set", "op,device,item\nadd,phone,milk\npush,phone,server"),
        ("or_set", "device,op,item\nphone,add,milk"),
        ("or_set", f"{START}add laptop eggs\nserver deletes milk"),
        ("lww_map", show_schedule([("set", "a", word, word, 5) for word in ("to", "as", "=", "at")])),
        ("or_set", "phone adds milk\ntablet adds eggs"),
        ("or_set", "phone adds milk\nphone deletes milk\nserver -> tablet"),
        ("tombstone_gc", "phone purges"),
        ("or_set", f'{START}phone pushes "later"\n"user" deletes "it"'),
        ("or_set", f"{START}phone syncs to tablet\nlaptop merges phone's copy\nphone -> watch\nrem phone milk"),
        ("or_set", "Add phone milk\nSync phone tablet\nSync tablet phone"),
        ("or_set", f"Sync test steps:\n{START}phone -> server"),
        ("lww_map", "ana sets owner to ben at 5\nana -> ben\nana sets name to owner at 6\nana: set a 1 7"),
        ("mv_register", "ana writes red\nana writes Red\nwrite ana closed\nana writes closed"),
        ("or_set", ",id,requestId,No.,time,user,op,device,item,status\n0,a7,b8,1,5,ana,add,phone,milk,OK"),
        ("or_set", "device,op,item\nphone,push,server"),
        ("or_set", "device,op,to\nphone,sync,server"),
    ],
)
def test_clear_forms_are_quiet(family, text):
    events, messages = read(text, family)
    assert events and not messages


@pytest.mark.parametrize("form", FORMS)
def test_every_documented_form_is_quiet(form):
    assert read(FORMS[form](OWN, FAMILIES["or_set"].events)) == ([[*event] for event in OWN], [])


@pytest.mark.parametrize("form", [form for form in FORMS if form not in ("curly quotes", "method calls")])
@pytest.mark.parametrize(("item", "said"), [("mlik", '"mlik" … never added'), ("Milk", '"Milk" … "milk"')])
def test_a_misspelled_element_gets_the_same_warning_in_every_form(form, item, said):
    schedule = [*OWN[:2], ("rem", "tablet", item)]
    events, [message] = read(FORMS[form](schedule, FAMILIES["or_set"].events))
    assert events == [[*event] for event in schedule]
    assert says(message, f"event 3 … {said}")
    assert ("around" in message) == ("line" in message), "JSON has quotes already"


@pytest.mark.parametrize("text", ['rem ana "tea"', "rem ana 'tea'", "ana removes “tea”", 'op,who,item\nrem,ana,"tea"'])
def test_quotes_end_the_warning_about_an_element(text):
    assert read(text) == ([["rem", "ana", "tea"]], [])


@pytest.mark.parametrize(
    ("text", "quoted"),
    [
        ("add Daniel tea\nmerge Daniela Daniel", 'add Daniel tea\nmerge "Daniela" Daniel'),
        ("Carla adds tea\nCarla -> Carola", '"Carla" adds tea\n"Carla" -> "Carola"'),
        ("Phone -> phone", "'Phone' -> 'phone'"),
        ("add cleo ben\nmerge ana ben", 'add cleo "ben"\nmerge ana ben'),
    ],
)
def test_a_refusal_of_a_name_says_how_to_insist_and_quotes_do_it(text, quoted):
    assert says(refusal(text), '"…" around … --replicas')
    events, messages = read(quoted)
    assert not messages
    assert read(text, replicas=named_replicas(events, FAMILIES["or_set"].events)) == (events, [])


def test_in_json_a_similar_name_is_taken_as_it_stands_with_a_warning():
    schedule = [["add", "Daniel", "tea"], ["merge", "Daniela", "Daniel"]]
    events, [message] = read(json.dumps(schedule))
    assert events == schedule and says(message, '"Daniel" … "Daniela" … --replicas')


def test_an_item_in_quotes_that_somebody_gets_does_not_become_a_replica():
    assert says(refusal('ana adds "oat milk"\nana -> ben\nben gets "oat milk"'), "line 3 … oat milk … arrow")


def test_a_listed_replica_is_not_in_doubt_but_an_element_still_is():
    replicas = ["phone", "server", "backup"]
    assert read(f"{START}phone pushes backup", replicas=replicas)[1] == []
    message = refusal(f"{START}phone pushes backup\nphone deletes it", replicas=replicas)
    assert says(message, 'line 4 … "it"') and "backup" not in message


def test_a_python_warning_points_to_the_line_of_the_caller():
    with pytest.warns(ScheduleWarning, match="line 3") as caught:
        Player("or_set", f"{START}phone removes tea", ["phone", "server"])
    assert {warning.filename for warning in caught} == {__file__}


def test_the_command_line_warns_on_standard_error_and_keeps_its_output_clean(tmp_path, capsys):
    (file := tmp_path / "report.txt").write_text(f"{START}phone pulls from cloud", encoding="utf-8")
    assert main(["run", "or_set", "fixed", str(file), "--json"]) == 0
    output, errors = capsys.readouterr()
    assert json.loads(output)["schedule"][-1] == ["merge", "cloud", "phone"]
    assert says(errors, 'warning … line 3 … "cloud"') and len(errors.splitlines()) == 1
    assert main(["run", "or_set", "fixed", str(file), "--replicas", "phone,server,cloud"]) == 0
    assert capsys.readouterr().err == ""


@pytest.mark.parametrize("replicas", [[], ["--replicas", "phone,server"]])
def test_the_command_line_prints_no_result_for_a_doubtful_step(tmp_path, capsys, replicas):
    file = tmp_path / "report.txt"
    file.write_text(f"{START}ERROR phone -> server", encoding="utf-8")
    assert main(["run", "or_set", "fixed", str(file), "--json", *replicas]) == 2
    output, errors = capsys.readouterr()
    assert not output and says(errors, "line 3 … ERROR")


@pytest.mark.parametrize("text", [f"{START}phone sync fails", f"{START}phone deletes it", "ana syncs ben"])
def test_the_playground_refuses_a_doubtful_step_and_keeps_the_text(text):
    edited = Playground("or_set", "add ana tea")
    edited.story.value = text
    for playground in (edited, Playground("or_set", text)):
        assert not playground.good and playground.text == text
        assert playground.says.value.count("could be read") == 1
        assert playground.draft.listed() == ["ana", "ben"]


def test_the_playground_reads_a_doubtful_name_once_it_takes_part():
    playground = Playground("or_set", "ana adds tea\nana pushes backup")
    playground.names.value = "ana, ben, backup"
    assert playground.good and playground.draft.read()[0][-1] == ("merge", "ana", "backup")


def test_the_playground_warns_and_keeps_the_doubtful_line_as_a_comment():
    playground = Playground("or_set", "add ana tea")
    playground.story.value = f"{START}phone deletes tea"
    playground.new_names.click()
    assert says(playground.says.value, "⚠ … line 3 … rem phone tea")
    assert says(playground.story.value, "rem phone tea … # phone deletes tea")
    assert says(Playground("or_set", "ana adds <b>").says.value, "line 1 … &lt;b&gt; … marks")


def test_the_playground_does_not_call_an_item_never_added_if_its_add_is_malformed():
    playground = Playground("lww_element_set", "add ana tea 1")
    playground.story.value = "add ana tea\nrem ana tea 2"
    assert "✗" in playground.says.value and "⚠" not in playground.says.value


def test_the_playground_warns_when_only_another_data_type_can_read_the_text():
    playground = Playground("mv_register", "write ana tea")
    playground.story.value = "ana removes milk"
    playground.kind.value = "or_set"
    assert says(playground.says.value, "⚠ … line 1 … milk")


@pytest.mark.parametrize("separator", ",;\t")
@pytest.mark.parametrize(
    ("table", "row"),
    [
        ("time,device,action,item,to\n1,kiosk,add,map,", "#DIV/0!,kiosk,add,ticket,"),
        ("time,device,action,item,to\n1,kiosk,add,map,", "#####,kiosk,add,ticket"),
        ("action,device,item\nadd,kiosk,map", "#N/A,kiosk,ticket"),
        ("item,action,device\nmap,add,kiosk", "#12,add,kiosk"),
    ],
)
def test_a_row_that_looks_like_a_comment_is_named(table, row, separator):
    message = refusal(f"{table}\n{row}".replace(",", separator))
    assert says(message, f"line 3 … {row[:3]} … comment")


@pytest.mark.parametrize("comment", ["# 2,kiosk,add,ticket", "#2,kiosk,add,ticket", "#later, at noon", "#"])
def test_a_comment_in_a_table_gets_no_message(comment):
    text = f"#from,the,old,log\ntime,device,action,item\n1,kiosk,add,map\n{comment}"
    assert read(text) == ([["add", "kiosk", "map"]], [])


def test_a_first_cell_in_quotes_is_no_comment():
    assert read('item,action,device\n"#12",add,kiosk') == ([["add", "kiosk", "#12"]], [])


@pytest.mark.parametrize("line", ["server purges tombstones", "the server purged its tombstones"])
def test_a_purge_may_name_what_it_drops(line):
    assert read(START + line, "tombstone_gc") == read(START + "purge server", "tombstone_gc")


@pytest.mark.parametrize(("line", "item"), [("phone deletes a record", "record"), ("phone removed an egg", "egg")])
def test_an_item_with_an_indefinite_article_is_refused(line, item):
    assert says(refusal(f"add phone {item}\n{line}"), f"{line} … article")


@pytest.mark.parametrize(("cell", "time"), [("3E+00", 3), ("1.20e+01", 12), ("1.7E+09", None), ("2.5E+00", None)])
def test_a_time_in_scientific_notation_is_read_only_if_it_is_exact(cell, time):
    events, messages = read(f"time,device,action,item\n1,kiosk,add,map\n{cell},kiosk,rem,map", "lww_element_set")
    if time:
        assert (events[-1], messages) == (["rem", "kiosk", "map", time], [])
    else:
        assert events is None
        assert cell in messages[0]


@pytest.mark.parametrize(
    "line",
    [
        "add ana x; add cleo y; merge ana ben",
        "add ana x; add cleo y; ana -> ben",
        "add ana x; rem cleo y; merge ana ben;",
        "add ana x; cleo adds y; ana -> ben",
        "add ana x; ana pushes later",
    ],
)
def test_steps_with_semicolons_get_as_many_warnings_as_separate_lines(line):
    events, messages = read(line)
    separate_events, separate_messages = read(line.replace(";", "\n"))
    assert events == separate_events
    assert len(messages) == len(separate_messages)


@pytest.mark.parametrize("line", ["ana adds a, b", "ana adds a again", "ana removes a,'b'", "ana deleted a twice"])
def test_an_item_called_a_is_not_taken_for_an_article(line):
    events, (message,) = read(f"add ana a\n{line}")
    assert events is None
    assert "event 2" in message


RENAMED = [["increment", "ben"], ["reset", "ben"], ["increment", "ben\u2032"]]


@pytest.mark.parametrize(
    "schedule", [RENAMED, json.dumps(RENAMED), show_schedule(RENAMED), "ana -> ben; reset ben; ana -> ben\u2032"]
)
def test_a_step_with_the_name_after_a_reset_is_told_to_keep_the_old_name(schedule):
    with pytest.raises(ScheduleError, match='write "ben"'):
        Player("counter", schedule)
    assert Player("counter", schedule, ["ana", "ben", "ben\u2032"])


def test_a_walkthrough_doubts_a_name_with_a_prime_only_after_a_reset():
    def question(steps):
        with pytest.raises(ScheduleError) as asked:
            read_steps(steps, ["ben"], FAMILIES["counter"], [])
        return str(asked.value)

    assert says(question("reset ben; increment ben\u2032"), "reset … old name")
    assert "reset" not in question("increment ben; increment ben\u2032")


@pytest.mark.parametrize("line", ["ben gets pills", "ben receives pills", "ben gets delta"])
@pytest.mark.parametrize("family", ["causal_context", "or_set"])
def test_the_label_of_a_delta_gets_the_step_that_delivers_it(family, line):
    _, (message,) = read(f"add ana pills\nana -> ben\n{line}", family)
    assert ("delta ana ben 1" in message) == (family == "causal_context")


@pytest.mark.parametrize("replicas", [None, ["ana", "ben"]])
@pytest.mark.parametrize("family", ["causal_context", "or_set"])
@pytest.mark.parametrize(
    "text",
    [
        "ana adds pills\nben gets pills",
        "add ana pills; ben receives the pills",
        'ana adds "oat milk"\nben gets "oat milk"',
        "ana.add('pills')\nben.get('pills')",
        '["ana adds pills", "ben gets pills"]',
    ],
)
def test_a_step_that_gets_an_item_is_blamed_and_not_the_add(text, family, replicas):
    message = refusal(text, family, replicas)
    assert message.startswith("event 2")
    assert ("delta ana ben 1" in message) == (family == "causal_context")


@pytest.mark.parametrize(
    ("family", "change"), [("mv_register", "ana writes draft"), ("lww_map", "ana sets draft to old at 1")]
)
def test_a_step_that_reads_a_value_is_blamed_and_not_the_write(family, change):
    assert says(refusal(f"{change}\nben reads draft", family), 'line 2 … "draft"')


def test_the_command_blames_the_step_that_gets_an_item(tmp_path, capsys):
    (tmp_path / "steps.txt").write_text("ana adds pills\nben gets pills\n")
    assert main(["run", "causal_context", "fixed", str(tmp_path / "steps.txt")]) == 2
    assert says(capsys.readouterr().err, "line 2 … delta ana ben 1")


@pytest.mark.parametrize(
    "steps",
    [
        "ana -> ben",
        "ben merges ana",
        "ben gets changes from ana",
        "ana -> ben; cleo gets ana",
        "add food ben; ben gets ana",
    ],
)
def test_an_add_with_its_item_first_is_still_blamed(steps):
    assert says(refusal(f"add pills ana\n{steps}", "causal_context"), 'line 1 … add "ana" "pills"')


@pytest.mark.parametrize(
    ("family", "steps", "said"),
    [
        ("or_set", "add milk ana\nben gets ana", 'line 2 … line 1 … add "ana" "milk" … ana -> ben'),
        ("causal_context", "add milk ana\nben gets ana", 'line 2 … line 1 … add "ana" "milk" … delta ana ben 1'),
        ("mv_register", "write draft ana\nben gets ana", 'line 2 … line 1 … write "ana" "draft"'),
        ("or_set", "add tea cleo\nadd milk ana\nben gets ana\nben gets cleo", 'line 3 … line 2 … add "ana" "milk"'),
    ],
)
def test_if_the_names_of_a_change_may_be_swapped_the_message_gives_both_readings(family, steps, said):
    assert says(refusal(steps, family), said)


def test_a_step_before_any_add_is_not_taken_to_get_an_item():
    assert says(refusal("ben gets ana\nadd pills ana", "causal_context"), 'line 2 … add "ana" "pills"')


@pytest.mark.parametrize("line", ["anna -> ben", "bne gets ana"])
def test_a_misspelled_replica_gets_no_advice_on_deltas(line):
    assert "delta" not in refusal(f"add ana pills\n{line}", "causal_context", ["ana", "ben"])


def test_a_walkthrough_refuses_a_step_that_gets_an_item():
    def doubts(step, known=("ana", "ben")):
        return read_steps(f"add ana pills; {step}", known, FAMILIES["causal_context"], []).doubts

    with pytest.raises(ScheduleError, match="delta ana ben 1"):
        doubts("ben gets pills")
    assert not doubts("ben gets ana's list")
    assert not doubts("ben gets pills", known=("ana", "ben", "pills"))
