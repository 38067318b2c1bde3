"""make keeps to the pinned versions, repairs its environment, and removes only one that it has created."""

import os
import signal
import subprocess
import sys

import pytest

from tests import REPOSITORY, says
from tests.project.pythons import NEWEST, OLDEST
from tests.project.repository import outside_make

# A fake Python, which records each call of pip and then runs the shell code in PIP_DOES.
PYTHON = f"""#!/bin/sh
case "$*" in
  *flock*) exec "{sys.executable}" "$@" ;;
  "-m venv "*) mkdir -p .venv/bin && cp "$0" .venv/bin/python ;;
  "-m pip "*) echo "$*" >> calls; eval "$PIP_DOES" ;;
esac
"""
# The real Python, which takes itself for version 3.13.
OLD_PYTHON = f"""#!/bin/sh
[ "$1" = -V ] && echo "Python 3.13.5" && exit
exec "{sys.executable}" -c "import sys; sys.version_info = (3, 13, 5); $2"
"""
LACKS_A_PIN = 'case "$*" in *--constraint*) echo DistributionNotFound; exit 1 ;; esac'
FAILS_ONCE = "[ -e failed ] || { touch failed; exit 1; }"
IS_INTERRUPTED = "trap 'exit 1' INT; kill -INT 0"  # as with Ctrl+C, which reaches make too. pip then exits with 1.


@pytest.fixture
def clone(tmp_path):
    folder = tmp_path / "my clone"
    folder.mkdir()
    for name in ("Makefile", "pyproject.toml", "package.json", "package-lock.json", "crdtviz", "binder"):
        (folder / name).symlink_to(REPOSITORY / name)
    for name in ("notebooks", "tests", "tools"):
        (folder / name).mkdir()
    (folder / "python").write_text(PYTHON)
    (folder / "python").chmod(0o755)
    return folder


def run(clone, *arguments, pip=""):
    """Run make as a terminal would, and return how it ended, and the calls of pip."""
    (clone / "calls").write_text("")
    done = subprocess.run(
        ["make", *arguments, "PYTHON=./python"],
        cwd=clone,
        env=outside_make() | {"PIP_DOES": pip},
        capture_output=True,
        text=True,
        start_new_session=True,
        preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL),  # a background job would ignore it
    )
    return done, (clone / "calls").read_text().splitlines()


def own_environment(clone, python=PYTHON):
    """Create an environment as a user would, and return a file that they have installed there."""
    (clone / ".venv/bin").mkdir(parents=True)
    (clone / ".venv/bin/python").write_text(python)
    (clone / ".venv/bin/python").chmod(0o755)
    return add_package(clone)


def add_package(clone):
    (clone / ".venv/mine.py").touch()
    return clone / ".venv/mine.py"


def repairs(calls, extras):
    return any("--force-reinstall" in call and f".[{extras}]" in call for call in calls)


def test_the_pinned_versions_are_installed_once(clone):
    done, calls = run(clone, "lab")
    assert done.returncode == 0 and not done.stderr
    assert calls and all("--constraint binder/constraints.txt" in call for call in calls)
    _, calls = run(clone, "lab")
    assert calls == []


def test_without_a_pinned_version_make_says_so_and_takes_others(clone):
    done, calls = run(clone, "lab", pip=LACKS_A_PIN)
    assert done.returncode == 0 and says(done.stderr, "constraints.txt … without")
    assert ".[lessons]" in calls[-1] and "--constraint" not in calls[-1]


def test_the_pins_stay_if_pip_fails_once(clone):
    done, calls = run(clone, "lab", pip=FAILS_ONCE)
    again, more_calls = run(clone, "lab", pip=FAILS_ONCE)
    assert done.returncode != 0 and again.returncode == 0
    assert all("--constraint" in call for call in calls + more_calls)


def test_after_a_failed_installation_the_lessons_open_without_pip(clone):
    run(clone, "lab")
    done, _ = run(clone, "test", pip="exit 1")
    again, calls = run(clone, "lab")
    assert done.returncode != 0 and again.returncode == 0 and calls == []


@pytest.mark.everyday
@pytest.mark.parametrize("shell", ["sh", "bash"])  # on macOS, sh is bash, which goes on if pip handles the interrupt
@pytest.mark.parametrize("stage", ["first", "update", "tools"])
def test_after_an_interrupt_the_packages_are_installed_again(clone, stage, shell):
    if stage != "first":
        run(clone, "lab")
    if stage == "update":
        os.utime(clone / ".venv/.installed-lessons", (0, 0))
    goal = "test" if stage == "tools" else "lab"
    done, calls = run(clone, goal, f"SHELL={shell}", pip=IS_INTERRUPTED)
    assert done.returncode != 0 and len(calls) == 1
    package = add_package(clone)
    run(clone, "lab", pip="exit 1")  # a repair that fails is tried again
    done, calls = run(clone, "lab")
    assert done.returncode == 0 and repairs(calls, "lessons") and package.exists()
    _, calls = run(clone, "lab")
    assert calls == []
    _, calls = run(clone, "test")
    assert repairs(calls, "lessons,nbval") == (stage == "tools")


@pytest.mark.everyday
@pytest.mark.parametrize("goal", ["lab", "test", "clean"])
def test_a_second_make_leaves_alone_what_the_first_is_installing(clone, goal):
    second = f"[ -e said ] || {{ touch said .venv/mine.py; make {goal} PYTHON=./python 2> said; }}; true"
    done, calls = run(clone, "lab", pip=second)
    assert says((clone / "said").read_text(), "Another make … wait")
    assert done.returncode == 0 and len(calls) == len(set(calls)) and (clone / ".venv/mine.py").exists()


@pytest.mark.everyday
def test_make_installs_into_a_users_own_environment_and_never_removes_it(clone):
    package = own_environment(clone)
    run(clone, "lab", pip=IS_INTERRUPTED)
    for _ in range(2):
        done, calls = run(clone, "lab")
        assert done.returncode == 0 and any(".[lessons]" in call for call in calls)
        done, _ = run(clone, "clean")
        assert done.returncode == 0 and package.exists()


def test_a_users_own_environment_with_an_old_python_gets_one_sentence(clone):
    package = own_environment(clone, OLD_PYTHON)
    done, _ = run(clone, "lab")
    sentence, _from_make = done.stderr.splitlines()
    assert done.returncode != 0 and says(sentence, f".venv … {OLDEST} … rename") and package.exists()


def test_make_clean_removes_the_environment_that_make_has_created(clone):
    run(clone, "lab")
    run(clone, "clean")
    assert not (clone / ".venv").exists()


@pytest.mark.everyday
@pytest.mark.parametrize(("built_for", "is_stale"), [("my clone", False), ("link", False), ("elsewhere", True)])
def test_an_environment_for_another_folder_is_built_again(clone, tmp_path, built_for, is_stale):
    run(clone, "lab")
    (tmp_path / "link").symlink_to(clone)
    (clone / ".venv/.installed").write_text(f"{tmp_path / built_for}\n")
    _, calls = run(clone, "lab")
    assert bool(calls) == is_stale


def test_an_environment_with_an_old_python_is_built_again(clone):
    run(clone, "lab")
    (clone / ".venv/bin/python").write_text(OLD_PYTHON)
    done, calls = run(clone, "lab")
    assert done.returncode == 0 and calls
    assert (clone / ".venv/bin/python").read_text() == PYTHON


def test_an_environment_that_is_new_enough_is_updated_whichever_python_make_would_choose(clone):
    run(clone, "lab")
    os.utime(clone / ".venv/.installed-lessons", (0, 0))
    (clone / "python").write_text(OLD_PYTHON)
    done, calls = run(clone, "lab")
    assert done.returncode == 0 and calls


@pytest.mark.everyday
@pytest.mark.parametrize("goal", ["lab", "test", "links"])
def test_an_old_python_gets_one_sentence_and_keeps_its_environment(clone, goal):
    run(clone, "lab")
    for python in ("python", ".venv/bin/python"):
        (clone / python).write_text(OLD_PYTHON)
    done, _ = run(clone, goal)
    sentence, _from_make = done.stderr.splitlines()
    assert done.returncode != 0 and says(sentence, f"{OLDEST} … 3.13.5 … install Python {NEWEST}")
    assert (clone / ".venv/.installed").exists()


def test_a_missing_python_gets_one_sentence(clone):
    (clone / "python").unlink()
    done, _ = run(clone, "lab")
    sentence, _from_make = done.stderr.splitlines()
    assert done.returncode != 0 and says(sentence, f"missing … install Python {NEWEST}")


@pytest.mark.parametrize("goal", ["eslint", "site", "test-all"])
def test_an_old_node_gets_one_sentence_before_anything_is_installed(clone, goal, monkeypatch):
    (clone / "node").write_text("#!/bin/sh\necho v24.1.0\n")
    (clone / "node").chmod(0o755)
    monkeypatch.setenv("PATH", str(clone), prepend=os.pathsep)
    done, calls = run(clone, goal)
    sentence, _from_make = done.stderr.splitlines()
    assert done.returncode != 0 and says(sentence, "Node.js 26 … v24.1.0 … install")
    assert calls == []
