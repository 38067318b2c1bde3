"""An installation goes on if a pinned version is not available."""

import os
from importlib.metadata import distributions

import pytest

from tests.cases import everyday, slow
from tests.project.requirements import distribution, pinned_versions
from tests.tools.wheels import write_wheel
from tools import install


@pytest.fixture
def mirror(tmp_path, monkeypatch):
    """pip's arguments for a folder with versions 1 and 2 of tea, and of the oat milk that it needs."""
    monkeypatch.setenv("PIP_CONFIG_FILE", os.devnull)
    monkeypatch.setenv("PIP_QUIET", "1")
    for version in (1, 2):
        write_wheel(tmp_path, "tea", version, "Oat.Milk")
        write_wheel(tmp_path, "oat_milk", version)
    (tmp_path / "oat_milk-3.tar.gz").touch()  # it has no wheel, and cannot be built
    return ["--no-index", "--find-links", str(tmp_path), "--target", str(tmp_path / "installed")]


@pytest.mark.parametrize(
    ("tea", "milk"), [slow("1", "1"), everyday("1", "3"), slow("1", "9"), slow("9", "1"), slow("9", "9")]
)
def test_only_a_version_that_is_not_available_is_replaced_and_named(mirror, tmp_path, capsys, tea, milk):
    file = tmp_path / "constraints.txt"
    file.write_text(f"# a comment\noat-milk=={milk} ; python_version >= '3'\ntea=={tea}\n")
    assert install.main(file, [*mirror, "tea"]) == 0
    installed = {distribution(one.name): one.version for one in distributions(path=[mirror[-1]])}
    messages = capsys.readouterr().err
    for name, version in (("tea", tea), ("oat-milk", milk)):
        is_available = version == "1"
        assert installed[name] == ("1" if is_available else "2")
        assert (name in pinned_versions(file)) == is_available
        assert (f"{name}=={version}" in messages) != is_available


@pytest.mark.slow
def test_a_mirror_that_lacks_many_versions_does_not_take_a_run_of_pip_for_each(mirror, tmp_path, capsys):
    names = [f"jam{number}" for number in range(10)]
    for name in names:
        write_wheel(tmp_path, name, 1)
    file = tmp_path / "constraints.txt"
    file.write_text("".join(f"{name}==9\n" for name in names))
    assert install.main(file, [*mirror, *names]) == 0
    assert capsys.readouterr().err.count("==9") == install.MOST_FAILURES
    assert len([*distributions(path=[mirror[-1]])]) == len(names)


@pytest.mark.slow
def test_if_no_version_is_available_pip_says_so_and_the_constraints_stay(mirror, tmp_path, capsys):
    file = tmp_path / "constraints.txt"
    file.write_text("jam==1\n")
    assert install.main(file, [*mirror, "jam"]) != 0
    assert "No matching distribution found for jam" in capsys.readouterr().err
    assert pinned_versions(file) == {"jam": "1"}


@pytest.mark.slow
def test_a_missing_version_of_a_build_tool_is_replaced_too(mirror, tmp_path, capsys):
    project = tmp_path / "project"
    project.mkdir()
    build_system = '[build-system]\nrequires = ["tea"]\nbuild-backend = "backend"\nbackend-path = ["."]'
    (project / "pyproject.toml").write_text(build_system)
    wheel = tmp_path / "oat_milk-1-py3-none-any.whl"
    backend = f"import shutil\ndef build_wheel(to, *_):\n    shutil.copy('{wheel}', to)\n    return '{wheel.name}'"
    (project / "backend.py").write_text(backend)
    file = tmp_path / "constraints.txt"
    file.write_text("tea==9\n")
    assert install.main(file, [*mirror, str(project)]) == 0
    assert "tea==9" in capsys.readouterr().err
