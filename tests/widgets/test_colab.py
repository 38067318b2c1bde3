"""What differs in Colab, apart from its versions: tests/browser/test_installed.py has those."""

from types import SimpleNamespace

from crdtviz import Playground


def test_a_playground_keeps_its_schedule_when_its_cell_runs_again(monkeypatch):
    def run_cell(message):
        request = {"header": {"msg_id": message}, "metadata": {"colab": {"cell_id": "in Colab"}}}
        monkeypatch.setattr("IPython.get_ipython", lambda: SimpleNamespace(parent_header=request))
        return Playground("or_set", "add ana milk")

    first = run_cell("1")
    first.append(("add", "ben", "eggs"))
    assert "add ben eggs" in run_cell("2").text
    assert first.comm is None
