"""Run `pip install` with pinned versions, and take other versions where pip cannot get them.

python -m tools.install .venv/constraints.txt -e .

Afterwards, the file has only the constraints that were kept. This runs before any package is installed, so it imports
only the standard library.
"""

from __future__ import annotations

import os
import subprocess
import sys
from pathlib import Path
from tempfile import TemporaryDirectory

from .pip_log import MISLEADING, index_problem, replaceable_pins

# pip reports only one or two missing versions at a time, but an outdated mirror can lack dozens.
# After this many failures, all constraints are dropped.
MOST_FAILURES = 3


def _pip_install(constraints: list[str], arguments: list[str], **settings: str) -> tuple[int, str]:
    """Run pip, and return its exit status and its output. A pinned version has to have a wheel."""
    names = [line.partition("==")[0] for line in constraints]
    command = [sys.executable, "-m", "pip", "install", "--disable-pip-version-check", "--prefer-binary"]
    command += [f"--only-binary={name}" for name in names]
    with TemporaryDirectory() as folder:
        file = Path(folder, "constraints.txt")
        file.write_text("\n".join(constraints), encoding="utf-8")
        environment = os.environ | {
            "PIP_BUILD_CONSTRAINT": file.as_uri(),  # an old pip ignores this, but would reject it as an option
            "PIP_QUIET": "0",  # a quiet pip does not name the constraint
        }
        return _run([*command, "--constraint", str(file), *arguments], environment | settings)


def _run(command: list[str], environment: dict[str, str]) -> tuple[int, str]:
    """Return the exit status and the output of a command. Show its warnings at once, because they explain a wait."""
    output = ""
    with subprocess.Popen(
        command,
        env=environment,
        stdin=subprocess.DEVNULL,  # nobody would see a prompt; pip's --no-input would also switch off the keyring
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
    ) as pip:
        assert pip.stdout
        for line in pip.stdout:
            if _is_warning(line):
                print(line, end="", file=sys.stderr)
            output += line
    return pip.returncode, output


def _is_warning(line: str) -> bool:
    return line.lstrip().startswith("WARNING")


def _pin(constraint: str) -> str:
    """Return a constraint without its condition, such as `numpy==2.4.0`."""
    return constraint.partition(";")[0].strip()


def main(file: Path, arguments: list[str]) -> int:
    """Install, and return pip's exit status. If the installation fails, the file stays as it is."""
    lines = file.read_text(encoding="utf-8").splitlines()
    constraints = [line for line in lines if line and not line.startswith("#")]
    # A log slows pip down, and pip waits for a busy index in silence. So the first run has no log, and gives up early.
    status, _ = _pip_install(constraints, arguments, PIP_RETRIES="1")
    if status != 0:
        print("pip failed, so it runs again. It may wait some minutes for the package index ...", file=sys.stderr)
        status = _try_again(constraints, arguments, file.with_name("pip.log"))
    if status == 0:
        file.write_text("\n".join(constraints), encoding="utf-8")
    return status


def _try_again(constraints: list[str], arguments: list[str], log_file: Path) -> int:
    """Install, and remove from the list the constraints that cannot be met. Return pip's exit status."""
    failures = 0
    while True:
        log_file.write_text("")  # pip appends to it
        status, output = _pip_install(constraints, [*arguments, "--log", str(log_file)])
        if status == 0:
            log_file.unlink()
            return 0
        log = log_file.read_text(encoding="utf-8", errors="replace") + output
        pins = replaceable_pins(log)
        unmet = [line for line in constraints if _pin(line) in pins]
        if not unmet:
            print(f"The details of this failure are in {log_file}.", file=sys.stderr)
            print(_explanation(output, log), file=sys.stderr)
            return status
        for line in unmet:
            print(f"pip cannot install {_pin(line)} here. Trying the versions that are available ...", file=sys.stderr)
            constraints.remove(line)
        failures += 1
        if failures == MOST_FAILURES:
            print("Several pinned versions are not available, so pip now chooses all versions.", file=sys.stderr)
            constraints.clear()


def _explanation(output: str, log: str) -> str:
    """Return pip's output and any problem with the package index, without errors that would blame a version for it."""
    problem = index_problem(log)
    if problem and MISLEADING.search(log):
        return problem
    not_yet_shown = [line for line in output.splitlines() if not _is_warning(line)]
    return "\n".join([*not_yet_shown, problem]).strip()
