"""Style sheets and templates are written to be read, and their layout stays out of the pages."""

import re
import shutil
import subprocess
import sys

import pytest
from jinja2 import TemplateSyntaxError, UndefinedError

from crdtviz import Quiz
from crdtviz.pictures.player.pages import FOLDERS, PAGES, SHEETS, environment, shrink
from tests import REPOSITORY

SOURCES = [
    *(REPOSITORY / "crdtviz" / "pictures").glob("*/templates/*"),
    REPOSITORY / "crdtviz" / "homework" / "feedback.html",
    *(REPOSITORY / "tools").rglob("*.css"),
    *(REPOSITORY / "tools").rglob("*.j2"),
]


@pytest.mark.parametrize("path", sorted(SOURCES), ids=lambda path: f"{path.parent.name}/{path.name}")
def test_lines_have_at_most_120_characters(path):
    assert [line for line in path.read_text(encoding="utf-8").splitlines() if len(line) > 120] == []


@pytest.mark.parametrize(
    ("sheet", "shrunk"),
    [
        ("", ""),
        ("/* only\n a comment */\n", ""),
        ("a,\nb {\n  top: 0;\n  left: 0 !important;\n}\n\ni { top: 0 }", "a,b{top:0;left:0!important}i{top:0}"),
        ("/* Ana's { */ a { margin: 0/* Ben's ; */1px; }", "a{margin:0 1px}"),
        ("a > b + i:has( ~ p ) { top: 0; }", "a>b+i:has(~p){top:0}"),
        ("a\n  b { top: calc((1em + 2px) * -1 / 2 - 3px); }", "a b{top:calc((1em + 2px)*-1/2 - 3px)}"),
        ("a { margin: -0.5em 0.5em 10.5em 1.05em; }", "a{margin:-.5em .5em 10.5em 1.05em}"),
        ("@media print {\n  a { top: 0; }\n  b { top: 0; }\n}", "@media print{a{top:0}b{top:0}}"),
        ("@container phone (width >= 5em) { a { top: 0; } }", "@container phone (width>=5em){a{top:0}}"),
    ],
)
def test_comments_and_needless_space_are_dropped(sheet, shrunk):
    assert shrink(sheet) == shrunk


@pytest.mark.parametrize(
    "rule",
    [
        "a :is(b,i) [hidden] * .c ::after{top:0}",
        r'a{content:"\2717  "}',
        'a{content:"/* a , 0.5 ;} */"}',
        r"""a{content:"\" , " ' " , '}""",
        'a[title="b > c"]{top:0}',
        "a{background:url(data:image/*;a,0.5/*/)}",
        r".a\: b,.\31  b{top:0}",
        "@media screen and (width<calc(1em + 2px)){a{top:0}}",
        "@supports not selector(a * :has(b)){a{top:0}}",
    ],
)
def test_what_has_a_meaning_stays(rule):
    assert shrink(rule) == rule


def test_no_template_hides_one_with_the_same_name_in_another_folder():
    names = [file.name for folder in FOLDERS for file in folder.glob("[!.]*")]
    assert sorted(names) == sorted(set(names))


def test_the_sheets_of_the_player_are_shrunk():
    assert {name: shrink(sheet) for name, sheet in SHEETS.items()} == SHEETS


@pytest.mark.everyday
@pytest.mark.parametrize(("sheet", "changed_lines"), [("editors", 0), ("steps", 0), ("quiz", 3), ("page", 3)])
def test_a_changed_sheet_changes_the_style_and_scope_of_only_the_outputs_that_use_it(sheet, changed_lines, tmp_path):
    shutil.copytree(REPOSITORY / "crdtviz", tmp_path / "crdtviz")
    (file,) = tmp_path.rglob(f"{sheet}.css")
    file.write_bytes(file.read_bytes() + b".cz a { top: 1px; }")
    program = "from crdtviz import Quiz; print(Quiz('later-time').html())"
    after = subprocess.check_output([sys.executable, "-c", program], cwd=tmp_path, text=True)
    before = Quiz("later-time").html()
    assert len(set(before.splitlines()) - set(after.splitlines())) == changed_lines


def test_no_selector_expects_another_output_to_have_the_same_scope():
    assert re.findall(r"\.cz\b[^{,]*\.cz\b", "".join(SHEETS.values())) == []


def test_css_in_a_template_is_shrunk_and_not_escaped():
    template = PAGES.from_string('{% filter shrink %}a > b { content: "&"; }{% endfilter %}')
    assert template.render() == 'a>b{content:"&"}'


def test_indentation_is_dropped_and_a_backslash_joins_lines():
    template = PAGES.from_string("<p>\\\n  <b>a</b> \\\n  {% if true %}\n    b\n\n  {% endif %}\n</p>")
    assert template.render() == "<p><b>a</b> b\n\n</p>"


def test_values_and_scripts_keep_their_layout(tmp_path):
    code = "a \\\n  b"
    (tmp_path / "code.js").write_text(code, encoding="utf-8")
    template = environment(tmp_path).from_string('  <pre>{{ code }}</pre>{% include "code.js" %}')
    assert template.render(code=code) == f"<pre>{code}</pre>{code}"


def test_an_error_after_joined_lines_names_its_own_line():
    with pytest.raises(TemplateSyntaxError) as raised:
        PAGES.from_string("a\\\n  b\\\n  {% unknown %}")
    assert raised.value.lineno == 3


def test_an_included_script_loses_only_its_comment_lines(tmp_path):
    code = 'if (a) {\n  open("file:///a");\n}'
    (tmp_path / "a.js").write_text(f"// one\n  // two\n{code}")
    assert environment(tmp_path).get_template("a.js").render() == code


@pytest.mark.parametrize("made", [PAGES, environment()], ids=["ours", "new"])
@pytest.mark.parametrize(
    "source",
    ["{{ stpe }}", "{{ step.events }}", "{% if step.lats %}late{% endif %}", "{% for _ in step.mraks %}{% endfor %}"],
)
def test_a_misspelled_name_is_an_error(made, source):
    with pytest.raises(UndefinedError):
        made.from_string(source).render(step={"event": "Start", "late": False, "marks": []})
