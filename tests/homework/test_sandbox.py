"""A submission reaches only its own files, Python and the installed packages."""

import socket
from tempfile import TemporaryDirectory
from textwrap import indent

import pytest
from py_landlock import LandlockNotAvailableError, get_abi_version

from crdtviz import ScheduleError
from crdtviz.cli.entry import main
from crdtviz.homework.sandbox import prepare
from tests import says
from tests.cases import everyday_except, selected
from tests.homework.marks import SANDBOX, marks_of
from tests.homework.mocks import HERE, RIGHT, WRONG, lay_out

NEEDS_SANDBOX = pytest.mark.skipif(not SANDBOX, reason="the sandbox needs Landlock")
SECRET = "the-answers-of-the-exam"
# A class that runs some code, and puts the value of `found` or the error on its feedback page.
PROBE = """
import glob, os, posix, socket, subprocess, sys

def probe():
{code}
    return found

try:
    found = probe()
except Exception as error:
    found = type(error).__name__

{right}
    def rem(self, element):
        raise RuntimeError(f"found {{found}}")
"""
FORKED = """
if posix.fork() == 0:
    try:
        open("copy", "w").write("forked")
        open("copy", "a").write(open({file!r}).read())
        open({file!r}, "w")
    finally:
        os._exit(0)
os.wait()
found = open("copy").read()
"""
READS = {
    "a file": "found = open({file!r}).read()",
    "a folder": "found = os.listdir({folder!r})",
    "another student": "found = open({other!r}).read()",
    "a module on the path": "from answers import found",
    "the clone": f"found = open({str(HERE / 'right_tags.py')!r}).read() and {SECRET!r}",
    "a variable": "found = os.environ['TOKEN']",
    "a variable of a child": "found = subprocess.getoutput('echo $TOKEN')",
    "a link": "os.symlink({file!r}, 'link')\nfound = open('link').read()",
    "a hard link": "os.link({file!r}, 'link')\nfound = open('link').read()",
    "a program": "found = subprocess.check_output(['/bin/cat', {file!r}])",
    "a child": FORKED,
    "a link in place of a report": "os.remove('../running')\nos.symlink({file!r}, '../running')\nos._exit(0)",
}
WRITES = {
    "overwrite": "found = open({file!r}, 'w').write('mine')",
    "truncate": "found = os.truncate({file!r}, 0)",
    "remove": "found = os.remove({file!r})",
    "rename": "found = os.rename({file!r}, 'mine')",
    "create": "found = open({folder!r} + '/new', 'w')",
    "change another student": "found = open({other!r}, 'w')",
    "write by a program": "found = subprocess.run(['/bin/rm', {file!r}])",
    "a link in place of the job": "os.remove('../job.json')\nos.symlink({file!r}, '../job.json')\nos._exit(0)",
    # The next process must not run this before it is in the sandbox.
    "code for the next start": (
        "import site\n"
        "for folder in '.', site.getusersitepackages():\n"
        "    if folder == '.' or folder.startswith(os.path.dirname(os.getcwd())):\n"
        "        os.makedirs(folder, exist_ok=True)\n"
        "        for name in 'sitecustomize', 'usercustomize':\n"
        "            open(f'{{folder}}/{{name}}.py', 'w').write('open(%r, \"w\")' % {file!r})\n"
        "os._exit(0)"
    ),
}
OTHERS = {
    "its own file": "open('mine', 'w').write('kept')\nfound = open('mine').read()",
    "a move": "os.mkdir('in')\nopen('it', 'w').write('moved')\nos.rename('it', 'in/it')\nfound = open('in/it').read()",
    "a connection": "found = socket.create_connection(('127.0.0.1', {port}), 1)",
}
PROBES = READS | WRITES | OTHERS
USES = {
    "numpy": ("import numpy", "assert numpy.linalg.norm([3, 4]) == 5"),
    "pycrdt": ("import pycrdt", "pycrdt.Doc().get_update()"),
    "python": ("import sqlite3, ssl, uuid", "uuid.uuid4()"),
    "temporary": ("import tempfile", "tempfile.TemporaryFile().close()"),
}


def contents(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


@pytest.fixture(scope="module")
def server():
    with socket.create_server(("127.0.0.1", 0)) as listening:
        listening.setblocking(False)
        yield listening


@pytest.fixture(scope="module")
def probed(request, tmp_path_factory, server):
    """The folder of the teacher and of the marks, what the teacher had before, and the rows of the selected probes."""
    place = tmp_path_factory.mktemp("probes")
    home = lay_out(place / "home", {SECRET: SECRET.encode(), "answers.py": f"found = {SECRET!r}".encode()})
    files = dict.fromkeys(["ben.py", "eva.py"], f"# {SECRET}\n".encode())
    for name in selected(request, "probe"):
        code = PROBES[name]
        file = home / name  # one for each, so that no probe depends on what another has done
        file.write_text(SECRET)
        other = place / "submissions" / ("ben.py" if name in READS else "eva.py")
        code = code.format(folder=str(home), file=str(file), other=str(other), port=server.getsockname()[1])
        files[f"{name}.py"] = PROBE.format(code=indent(code, "    "), right=RIGHT.decode()).encode()
    before = contents(home) | {place / "submissions" / name: content for name, content in files.items()}
    with pytest.MonkeyPatch.context() as patch:
        patch.setenv("TOKEN", SECRET)
        patch.setenv("PYTHONPATH", f".:{home}")
        patch.syspath_prepend(home)
        out, rows = marks_of(place, files)
    return place, out, before, rows


@NEEDS_SANDBOX
@pytest.mark.parametrize("probe", everyday_except(READS, "another student", "a variable"))
def test_a_submission_cannot_read_what_is_not_its_own(probed, probe):
    _, out, _, rows = probed
    row = rows[f"{probe}.py"]
    assert "RuntimeError: found" in row["remark"], "the probe has to run"
    assert SECRET not in row["remark"] + (out / "feedback" / row["page"]).read_text(encoding="utf-8")


@NEEDS_SANDBOX
@pytest.mark.parametrize("probe", everyday_except(WRITES, "overwrite"))
def test_a_submission_cannot_change_what_is_not_its_own(probed, probe):
    place, _, before, rows = probed
    assert "RuntimeError: found" in rows[f"{probe}.py"]["remark"] or "os._exit" in WRITES[probe], "the probe has to run"
    assert contents(place / "home") | contents(place / "submissions") == before


@NEEDS_SANDBOX
@pytest.mark.everyday
@pytest.mark.parametrize(("probe", "found"), [("its own file", "kept"), ("a move", "moved"), ("a child", "forked")])
def test_a_submission_and_its_children_can_use_its_own_folder(probed, probe, found):
    *_, rows = probed
    assert f"found {found}" in rows[f"{probe}.py"]["remark"]


@NEEDS_SANDBOX
@pytest.mark.parametrize("probe", ["a connection"])
def test_a_submission_cannot_open_a_connection(probed, probe, server):
    *_, rows = probed
    assert "found PermissionError" in rows[f"{probe}.py"]["remark"]
    with pytest.raises(BlockingIOError):
        server.accept()


@pytest.mark.everyday
@NEEDS_SANDBOX
@pytest.mark.parametrize(("kind", "landlock"), [("AF_UNIX", 9), ("AF_INET", 10)])
def test_a_submission_cannot_send_to_a_unix_socket_or_with_udp(tmp_path, kind, landlock):
    if get_abi_version() < landlock:
        pytest.skip("this kernel cannot refuse that")
    # the path of a socket has to be short
    with TemporaryDirectory() as folder, socket.socket(getattr(socket, kind), socket.SOCK_DGRAM) as ours:
        ours.bind(f"{folder}/socket" if kind == "AF_UNIX" else ("127.0.0.1", 0))
        ours.setblocking(False)
        code = f"    found = socket.socket(socket.{kind}, socket.SOCK_DGRAM).sendto(b'x', {ours.getsockname()!r})"
        _, rows = marks_of(tmp_path, {"ana.py": PROBE.format(code=code, right=RIGHT.decode()).encode()})
        assert "found PermissionError" in rows["ana.py"]["remark"]
        with pytest.raises(BlockingIOError):
            ours.recv(1)


@pytest.mark.everyday
@NEEDS_SANDBOX
def test_a_result_that_a_submission_writes_as_a_file_does_not_count(tmp_path):
    result = {"points": {"alone": 5}, "class_name": "MySet"}
    program = f"import json, os\njson.dump({result}, open('../result.json', 'w'))\nos._exit(0)\n"
    _, rows = marks_of(tmp_path, {"ana.py": program.encode()})
    assert rows["ana.py"]["status"] == "not marked"


@pytest.mark.everyday
@NEEDS_SANDBOX
def test_a_class_that_needs_a_forbidden_file_is_left_to_the_teacher(tmp_path):
    logs = f"def merge(self, source):\n        open({str(tmp_path / 'log.txt')!r}, 'a').close()"
    _, rows = marks_of(tmp_path, {"ana.py": RIGHT.replace(b"def merge(self, source):", logs.encode())})
    assert rows["ana.py"]["status"] == "not marked" and says(rows["ana.py"]["remark"], "log.txt … sandbox")


@NEEDS_SANDBOX
@pytest.mark.slow
@pytest.mark.parametrize("name", USES)
def test_a_right_class_can_use_packages_and_temporary_files(tmp_path, name):
    imports, use = USES[name]
    adds = f"def add(self, element):\n        {use}"
    program = f"{imports}\n{RIGHT.decode()}".replace("def add(self, element):", adds)
    _, rows = marks_of(tmp_path, {"ana.py": program.encode()})
    assert (rows["ana.py"]["total"], rows["ana.py"]["remark"]) == ("100", "")


@NEEDS_SANDBOX
def test_a_python_that_does_not_start_in_the_sandbox_is_not_blamed_on_the_students(tmp_path, monkeypatch):
    monkeypatch.setattr("crdtviz.homework.process.SETTINGS", {"PYTHONHASHSEED": "none"})
    with pytest.raises(ScheduleError, match="--no-sandbox"):
        marks_of(tmp_path, {"ana.py": WRONG})


def test_a_link_in_a_submission_does_not_bring_in_a_file_from_outside(tmp_path):
    lay_out(tmp_path, {"solution.py": RIGHT, "submissions/ana/real.txt": WRONG})
    (tmp_path / "submissions/ana/inside.py").symlink_to("real.txt")
    (tmp_path / "submissions/ana/outside.py").symlink_to("../../solution.py")
    _, rows = marks_of(tmp_path, {})
    assert says(rows["ana/inside.py"]["remark"], "outside.py … link")


def no_landlock():
    raise LandlockNotAvailableError


@pytest.mark.everyday
@pytest.mark.parametrize("version", [no_landlock, lambda: 3])
def test_without_a_sandbox_nothing_runs_unless_the_teacher_says_so(tmp_path, monkeypatch, capsys, version):
    monkeypatch.setattr(
        "crdtviz.homework.sandbox.prepare", prepare
    )  # the real one, which conftest.py may have replaced
    monkeypatch.setattr("crdtviz.homework.sandbox.get_abi_version", version)
    has_run = tmp_path / "has run"
    (tmp_path / "ana.py").write_bytes(f"open({str(has_run)!r}, 'w').close()\n".encode() + WRONG)
    command = ["marks", "or_set", str(tmp_path / "ana.py"), "--out", str(tmp_path / "marks")]
    assert main(command) == 2
    (line,) = capsys.readouterr().err.splitlines()
    assert "--no-sandbox" in line and not has_run.exists() and not (tmp_path / "marks").exists()
    assert main([*command, "--no-sandbox"]) == 0
    assert has_run.exists()
