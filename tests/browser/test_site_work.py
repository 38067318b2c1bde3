"""Whatever a student does on the web site, what they typed is in the lesson or in a copy."""

import json
import os
import re
import shutil
import subprocess
import sys
from pathlib import Path

import nbformat
import pytest
from playwright.sync_api import expect

from crdtviz import FAMILIES
from tests import REPOSITORY, says
from tests.browser.lab import PATIENCE
from tests.browser.servers import PLAIN_HOST, python_server
from tests.browser.site import EXERCISE, READY
from tests.browser.student import BAR, CHOSEN, FIRST, LESSON, LIVE_STEPS, MODEL, SECOND, Student, add_scripts
from tests.project.repository import committed
from tools.site.browser_python import TOOLS

pytestmark = pytest.mark.slow

PLAYGROUND = "06_playground.ipynb"
BOTH_BROWSERS = ["chromium", "webkit"]


def without_https(address: str) -> str:
    return address.replace("127.0.0.1", PLAIN_HOST)


@pytest.fixture
def student(phone, without_python):
    """A student in lesson 01, on a site without HTTPS. Python never starts."""
    visitor = Student(phone, without_https(without_python))
    visitor.open()
    return visitor


@pytest.mark.parametrize("window", BOTH_BROWSERS, indirect=True)
def test_what_is_typed_into_two_tabs_is_all_in_the_lesson(window, without_python):
    student = Student(window, without_python)
    student.open()
    window.new_tab()
    student.open()
    student.add(FIRST, "my solution")
    window.switch_to(0)
    student.add(SECOND, "a line in the other tab")
    student.add(FIRST, "goes on")
    (lesson,) = student.stored()
    assert "my solution goes on" in lesson and "a line in the other tab" in lesson


# The tab learns nothing of other tabs before it saves, as if it had been frozen.
UNAWARE = """(() => {
  Object.defineProperty(document, "hidden", { value: true });
  addEventListener("visibilitychange", event => event.stopImmediatePropagation(), true);
})()"""


@pytest.mark.parametrize("window", ["chromium", "webkit"], indirect=True)
def test_if_two_tabs_change_the_same_cell_one_version_becomes_a_copy(window, without_python):
    student = Student(window, without_python)
    student.open()
    window.run(UNAWARE)
    window.new_tab()
    student.open()
    student.add(FIRST, "my solution")
    window.switch_to(0)
    student.add(FIRST, "a line in the other tab")
    student.see("My copy 1")
    lesson, copy = student.stored()
    assert "a line in the other tab" in lesson and "my solution" in copy


@pytest.mark.parametrize("window", ["chromium", "webkit"], indirect=True)
def test_nothing_is_lost_by_leaving_at_once_or_by_going_back(window, without_python):
    student = Student(window, without_python)
    student.open()
    student.put_cursor(FIRST)
    student.write(" hasty")
    window.goto(f"{without_python}index.html")
    student.open()
    student.see("hasty")
    student.add(FIRST, "second visit")
    window.run("(window.isSecondVisit = true, history.go(-2))")
    student.wait("!window.isSecondVisit")
    student.wait_for_lesson()
    student.add(SECOND, "after going back")
    lesson, *_ = student.stored()
    assert "hasty second visit" in lesson and "after going back" in lesson


# Starts a transaction that never ends by itself.
ENDLESS = """void import("./live/storage.js").then(({ withFiles }) => withFiles(async files => {
  for (;;) window.isBusy = !(await files.get("nothing"));
}))"""


@pytest.mark.parametrize("window", ["webkit"], indirect=True)
def test_a_page_that_was_left_while_it_saved_does_not_block_the_next_one(window, without_python):
    student = Student(window, without_python)
    window.goto(without_python)
    window.run(ENDLESS)
    student.wait("window.isBusy")
    student.open()


def test_a_tab_that_missed_a_reset_loses_nothing(student):
    student.add(FIRST, "before")
    student.window.run(UNAWARE)
    student.window.new_tab()
    student.open()
    student.tap("Reset lesson")
    student.see("My copy 1")
    student.add(FIRST, "afresh")
    student.window.switch_to(0)
    student.add(SECOND, "stale")
    lesson, copy = student.stored()
    assert "afresh" in lesson and "stale" in lesson and "Workshop before" in copy


# Another transaction keeps the database busy for a second at a time, as on a slow phone.
SLOWLY = """indexedDB.databases().then(([{ name }]) => {
  indexedDB.open(name).onsuccess = function block({ target }) {
    const store = target.result.transaction("files", "readwrite").objectStore("files"), end = Date.now() + 1000;
    const wait = () => (store.count().onsuccess = () => Date.now() < end ? wait() : window.isFast || block({ target }));
    wait();
  };
})"""


def test_what_is_written_while_a_slow_device_saves_is_saved_too(student):
    student.window.run(SLOWLY)
    student.put_cursor(FIRST)
    student.type(" one two three four five six")
    student.window.run("window.isFast = true")
    student.wait(f"!{MODEL}.dirty")
    (lesson,) = student.stored()
    assert "one two three four five six" in lesson


def test_a_copy_can_become_the_lesson_and_back_never_leads_to_a_deleted_one(student):
    student.add(FIRST, "earlier")
    student.tap("Reset lesson")
    student.see("My copy 1")
    student.add(FIRST, "later")
    student.tap("My copy 1")
    student.tap("Use as the lesson")
    student.see("My copy 2")
    lesson, copy = student.stored()
    assert "Workshop earlier" in lesson and "Workshop later" in copy

    student.tap("Delete this copy")
    student.see("Reset lesson")
    student.window.page.go_back()
    student.see("does not have that copy")
    student.see("Workshop earlier")
    assert not student.window.run("document.querySelector('.jp-Dialog')")


def test_leaving_full_screen_resets_nothing_and_shows_no_menus(student):
    page = student.window.page
    page.set_viewport_size({"width": 1366, "height": 768})
    student.add(FIRST, "mine")
    student.tap("Full screen")
    student.wait("document.fullscreenElement")
    student.tap("Exit")
    student.wait("!document.fullscreenElement")
    box = page.get_by_role("button", name="Reset lesson").bounding_box()
    page.mouse.move(box["x"] + 20, box["y"] + 10)
    page.mouse.down(click_count=2)  # the second click of a double click
    page.mouse.up(click_count=2)
    expect(page.get_by_role("menubar")).to_be_hidden()
    student.window.run("window.confirm = () => false")
    student.tap("Reset lesson")
    student.add(FIRST, "still")
    (lesson,) = student.stored()
    assert "mine still" in lesson


@pytest.mark.parametrize("window", ["chromium"], indirect=True)
def test_with_a_full_storage_the_page_says_so_and_downloads_what_is_on_the_screen(window, without_python, tmp_path):
    student, page = Student(window, without_python), window.page
    window.goto(without_python)
    quota = {"origin": page.evaluate("origin"), "quotaSize": 1}
    page.context.new_cdp_session(page).send("Storage.overrideQuotaForOrigin", quota)
    student.open()
    student.put_cursor(FIRST)
    student.type(" not stored")
    student.see("Your work is not saved")
    student.type(" at all")
    assert "not stored at all" in student.download(tmp_path / LESSON).read_text(encoding="utf-8")


def test_a_file_replaces_nothing_without_a_copy_and_runs_no_script_in_another_tab(student, tmp_path):
    file = Path(shutil.copy(REPOSITORY / "notebooks" / LESSON, tmp_path))  # as JupyterLab saves it
    add_scripts(file)
    student.add(FIRST, "mine")
    student.window.new_tab()
    student.open("02_or_set.ipynb")
    student.choose(file)
    student.see("My copy 1")
    assert "updated" not in student.window.run(BAR)
    student.window.switch_to(0)
    student.see("a stored result")
    assert not student.window.run("window.hasRun")
    lesson, copy = student.stored()
    assert "Workshop mine" in copy and "Workshop mine" not in lesson


def test_a_file_that_is_no_lesson_gets_one_sentence_and_changes_nothing(student, tmp_path):
    student.add(FIRST, "mine")
    whole = (REPOSITORY / "notebooks" / LESSON).read_bytes()
    files = {
        "empty.ipynb": b"",
        "<b>picture.png": b"\x89PNG\r\n\x1a\n\0",
        "list.json": b"[1, null]",
        "cut off.ipynb": whole[: len(whole) // 2],
        LESSON: json.dumps(nbformat.v4.new_notebook(cells=[nbformat.v4.new_code_cell("1")])).encode(),
    }
    for name, content in files.items():
        (tmp_path / name).write_bytes(content)
        student.choose(tmp_path / name)
        student.see(name)
        assert says(student.window.run(BAR), "not a lesson … Download")
    (lesson,) = student.stored()
    assert "Workshop mine" in lesson


def test_after_a_reload_an_accepted_name_takes_part_and_any_other_is_asked_about_again(phone, address):
    student, page = Student(phone, address), phone.page
    field = page.get_by_role("textbox", name="Steps")
    button = page.get_by_role("button", name="Add Anna")
    steps = page.locator(LIVE_STEPS)

    def open_controls():
        student.open()
        student.tap("What if", ".views button")
        expect(field).to_be_editable(timeout=PATIENCE)

    open_controls()
    field.fill("add Anna tea at 1; Anna -> ana")
    field.press("Enter")
    expect(button).to_be_visible()
    open_controls()
    expect(button).to_be_visible()
    student.wait_for_saved_steps()
    button.click()
    expect(steps).to_have_count(3)
    open_controls()
    expect(steps).to_have_count(3)
    expect(button).to_be_hidden()


def playground_of(page):
    return page.locator(".jp-CodeCell").filter(has=page.locator(".cm-content", has_text=re.compile(r"Playground\(\)")))


def wait_until_saved(student, text):
    student.wait(f"!{MODEL}.dirty && JSON.stringify({MODEL}.toJSON().cells.map(c => c.metadata)).includes('{text}')")


def test_a_playground_gets_its_data_type_back_after_a_reload_or_a_stop_and_changed_code_wins(phone, address):
    student, page = Student(phone, address), phone.page
    cell = playground_of(page)
    field, kind = cell.locator("textarea"), cell.get_by_label("Data type", exact=True).locator("option:checked")

    def run():
        cell.locator(".run-cell").click()
        expect(field).to_be_visible(timeout=PATIENCE)

    student.open(PLAYGROUND)
    student.wait(READY)
    assert PLAYGROUND not in phone.run("Object.values(localStorage).join()"), "opening a lesson saves nothing"
    run()
    cell.get_by_text("Data type, public reports").click()
    cell.get_by_label("Data type", exact=True).select_option(label=FAMILIES["or_set"].title)
    cell.get_by_role("button", name="New schedule").click()
    expect(field).to_have_value("")
    cell.get_by_title("ben adds milk").click()
    wait_until_saved(student, "add ben milk")
    student.open(PLAYGROUND)
    run()
    expect(field).to_have_value("add ben milk")
    expect(cell.locator("[name=step]")).to_have_count(2)

    former = field.element_handle()
    student.stop_python()
    run()
    former.wait_for_element_state("hidden")
    expect(field).to_have_value("add ben milk")

    student.open(PLAYGROUND)
    cell.locator(".cm-content").fill('from crdtviz import Playground\nPlayground("counter")  # not Playground()')
    run()
    expect(field).to_have_value(re.compile("increment"))
    student.wait_for_saved_steps()
    expect(field).to_have_value(re.compile("increment"))
    cell.get_by_role("button", name="Undo").click()
    expect(field).to_have_value("add ben milk")
    cell.get_by_text("Data type, public reports").click()
    expect(kind).to_have_text(FAMILIES["or_set"].title)


def test_a_story_that_was_changed_in_the_code_wins_over_saved_steps(phone, address):
    code = 'from crdtviz import Walkthrough\nWalkthrough("or_set", "add ana {}", ["ana", "ben"])'
    student, page = Student(phone, address), phone.page
    cell = page.locator(EXERCISE).first
    field = cell.get_by_role("textbox", name="Steps")

    def run(item):
        student.open()
        cell.locator(".cm-content").fill(code.format(item))
        cell.locator(".run-cell").click()
        expect(field).to_be_editable(timeout=PATIENCE)

    run("tea")
    field.fill("add ana tea; ana -> ben")
    field.press("Enter")
    wait_until_saved(student, "ana -> ben")
    run("jam")
    student.wait_for_saved_steps()
    expect(field).to_have_value("add ana jam")
    expect(cell.locator(".crdtviz-live [name=step], .crdtviz-refused")).to_have_count(0)
    run("tea")
    expect(field).to_have_value("add ana tea; ana -> ben")


WALKTHROUGH = f"""[...{MODEL}.cells].find(cell => cell.sharedModel.getSource().includes("Walkthrough("))"""


@pytest.mark.parametrize("window", BOTH_BROWSERS, indirect=True)
def test_a_picture_whose_cell_has_not_finished_is_still_there_after_a_reload(window, without_python):
    student = Student(window, without_python)
    student.open()
    student.tap("What if", ".views button")
    student.wait(f"{WALKTHROUGH}.outputs.length == 0 && !{MODEL}.dirty")
    student.add(FIRST, "mine")
    student.open()
    student.see("Workshop mine")
    student.tap("What if", ".views button")


def test_an_output_from_a_file_is_not_trusted_because_its_cell_has_begun_to_run(phone, without_python, tmp_path):
    file = Path(shutil.copy(REPOSITORY / "notebooks" / LESSON, tmp_path))
    add_scripts(file)
    student = Student(phone, without_python)
    student.open()
    student.choose(file)
    student.see("from your file")
    student.wait_for_lesson()
    cell = phone.page.locator(EXERCISE).first
    cell.locator(".run-cell").click()
    expect(cell.get_by_text("a stored result")).to_have_count(0)
    student.add(SECOND, "more")
    student.open()
    expect(cell.get_by_text("a stored result")).to_have_count(1)
    assert not phone.run("window.hasRun")


@pytest.mark.parametrize("window", BOTH_BROWSERS, indirect=True)
def test_chosen_answers_go_into_the_copy_of_a_reset_and_come_back_with_it(window, without_python):
    student = Student(window, without_python)
    student.open()
    student.tap("nobody", ".jp-Notebook label")
    window.run("void (window.confirm = () => true)")
    student.tap("Reset lesson")
    student.see("My copy 1")
    student.wait_for_lesson()
    assert not window.run(CHOSEN)
    student.tap("My copy 1")
    student.see("Use as the lesson")
    assert "nobody" in student.wait(CHOSEN)
    student.tap("Use as the lesson")
    student.see("Your copy is now the lesson")
    assert "nobody" in student.wait(CHOSEN)


def test_answers_that_are_chosen_in_two_tabs_all_stay(student):
    def guesses():
        return student.window.page.locator(".jp-Notebook form:has([name=guess])")

    def answer(question, option):
        guesses().nth(question).locator("label:has([name=guess])").nth(option).click()

    student.window.new_tab()
    student.open()
    answer(0, 0)
    answer(1, 1)
    student.window.switch_to(0)
    answer(2, 1)
    answer(1, 0)  # the later answer to the same question counts
    student.open()
    for question, option in enumerate([0, 0, 1]):
        expect(guesses().nth(question).locator("[name=guess]").nth(option)).to_be_checked()


def test_ticks_that_were_cleared_do_not_come_back_after_a_reload(student):
    student.open("04_causal_context.ipynb")
    form = student.window.page.locator(".jp-Notebook form:has([type=reset])").first
    choices, ticked = form.locator("label:has([type=checkbox]):visible"), form.locator("label:has(:checked)")
    choices.first.click()
    form.locator("[type=reset]").click()
    choices.last.click()
    (chosen,) = ticked.all_text_contents()
    student.open("04_causal_context.ipynb")
    expect(ticked).to_have_text([chosen])


def test_a_download_can_be_edited_and_so_can_ones_own_text_on_the_site(student, tmp_path):
    file = student.download(tmp_path / LESSON)
    notebook = nbformat.read(file, as_version=4)
    assert all(cell.metadata.get(key, True) for cell in notebook.cells for key in ("editable", "deletable"))
    notebook.cells.insert(1, nbformat.v4.new_markdown_cell("My argument", metadata={"editable": False}))
    nbformat.write(notebook, file)
    student.choose(file)
    student.see("from your file")
    student.wait_for_lesson()
    student.window.page.locator(".jp-RenderedMarkdown").get_by_text("My argument").dblclick()
    student.add("My argument", "goes on")
    assert student.window.run(f"{MODEL}.cells.get(0).getMetadata('editable')") is False
    (lesson,) = student.stored()
    assert "My argument goes on" in lesson


@pytest.fixture(scope="module")
def next_site(site, tmp_path_factory):
    """A later build, in which lesson 01 has another title, the bar another link, and Python's library another file."""
    clone = committed(tmp_path_factory.mktemp("clone"))
    (clone / ".venv").symlink_to(TOOLS.parent)
    for name, old in [(f"notebooks/{LESSON}", "one list, two phones"), ("tools/site/live/lesson.js", "All lessons")]:
        text = (clone / name).read_text(encoding="utf-8")
        (clone / name).write_text(text.replace(old, f"{old} anew"), encoding="utf-8")
    bytecode = clone / "tools/site/bytecode.py"
    bytecode.write_text(bytecode.read_text().replace('"tarfile",', '"tarfile", "wave",'))
    subprocess.run([sys.executable, "-m", "tools.site.build", "site"], cwd=clone, check=True, capture_output=True)
    return clone / "site"


def test_if_a_file_of_pyodide_changes_none_keeps_its_address(site, next_site):
    for name in ("pyodide.mjs.js", "pyodide.asm.mjs.js", "pyodide.asm.wasm", "python_stdlib.zip"):
        (old,), (new,) = site.rglob(name), next_site.rglob(name)
        assert old.relative_to(site) != new.relative_to(next_site)


def publish(build: Path, folder: Path, days_ago: int) -> None:
    """Replace a folder by a build with its file times, as if it had been made some days earlier."""
    shutil.rmtree(folder, ignore_errors=True)
    shutil.copytree(build, folder)
    for path in folder.rglob("*"):
        then = path.stat().st_mtime - days_ago * 24 * 60 * 60
        os.utime(path, (then, then))


@pytest.mark.parametrize(
    ("window", "has_https"), [("chromium", False), ("chromium", True), ("webkit", True)], indirect=["window"]
)
def test_a_returning_browser_gets_the_new_pages_with_its_old_work(window, has_https, site, next_site, tmp_path):
    folder = tmp_path / "public"
    publish(site, folder, days_ago=100)
    with python_server(folder) as server:
        student = Student(window, server if has_https else without_https(server))
        pages = [student.address + name for name in ("", "01_lww_element_set.html")]
        for page in pages:
            window.goto(page)
        student.open()
        student.add(FIRST, "mine")

        publish(next_site, folder, days_ago=0)
        for page in pages:
            window.goto(page)
            student.see("two phones anew", seconds=30)
        student.tap("Continue live")
        for text in ("All lessons anew", "was updated", "Workshop mine"):
            student.see(text, seconds=60)
        student.tap("Open the new one")
        student.see("two phones anew", seconds=60)
        student.tap("My copy 1")
        student.see("Workshop mine")
