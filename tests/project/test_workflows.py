"""A teacher's web site waits only for nbval, and the maintainers' tests run beside it."""

import pytest
import yaml

from tests import REPOSITORY, says
from tests.browser.lab import RESULTS as SCREENSHOTS
from tests.notebooks.nbval_figures import RESULTS as FIGURES
from tests.project.repository import make

TEACHERS, MAINTAINERS = "pages.yml", "tests.yml"


def workflow(name):
    return yaml.safe_load((REPOSITORY / ".github" / "workflows" / name).read_text(encoding="utf-8"))


def commands(name):
    """The commands of a workflow that run our own code."""
    steps = [step for job in workflow(name)["jobs"].values() for step in job["steps"]]
    return [step["run"] for step in steps if step.get("run", "").startswith(("make", ".ci/"))]


def test_the_site_waits_only_for_the_replay_of_the_lessons():
    jobs = workflow(TEACHERS)["jobs"]
    assert [*jobs] == ["build", "publish"], f"{TEACHERS} has to build the web site and to publish it"
    assert jobs["publish"]["needs"] == "build"
    replay, build = commands(TEACHERS)
    assert says(make("-n", *replay.split()[1:]), "pytest … --nbval notebooks") and build == "make site"


def test_the_maintainers_run_all_tests_on_a_schedule():
    *tests, newest = commands(MAINTAINERS)
    assert tests == [".ci/run", ".ci/run all"]
    replay = make("--dry-run", "--always-make", *newest.split()[1:])
    assert "--nbval" in replay and "binder/constraints.txt" not in replay
    assert "schedule" in workflow(MAINTAINERS)[True]  # YAML reads the key `on` as True


@pytest.mark.parametrize("name", [TEACHERS, MAINTAINERS])
def test_a_workflow_has_few_permissions_and_ends(name):
    settings = workflow(name)
    assert settings.get("permissions") == {"contents": "read"}, "only the job that publishes may write"
    assert "concurrency" in settings
    assert all("timeout-minutes" in job for job in settings["jobs"].values())


@pytest.mark.parametrize(
    ("name", "job", "folders"),
    [(TEACHERS, "build", [FIGURES]), (MAINTAINERS, "test", [FIGURES, SCREENSHOTS]), (MAINTAINERS, "newest", [FIGURES])],
)
def test_a_job_that_fails_keeps_its_changed_figures_and_screenshots(name, job, folders):
    steps = workflow(name)["jobs"][job]["steps"]
    (upload,) = [step for step in steps if step.get("uses", "").startswith("actions/upload-artifact")]
    assert upload["if"] == "failure()"
    assert all(folder.is_relative_to(upload["with"]["path"]) for folder in folders)
