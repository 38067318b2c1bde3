"""With the real pip, make gives up its pins if a pinned version is missing, and not if the index fails to answer."""

import subprocess
import sys
from http.server import BaseHTTPRequestHandler, HTTPServer
from threading import Thread

import pytest

from tests import REPOSITORY
from tests.project.repository import outside_make
from tools.site.browser_python import write_wheel

pytestmark = pytest.mark.slow
STAGE = f"""
include {REPOSITORY / "Makefile"}
stamp:
\t@$(START); add --target installed example; $(FINISH)
"""


class Index(BaseHTTPRequestHandler):
    """An index without any package. It answers with the status that its path begins with; with 0, it hangs up."""

    def do_GET(self):
        if status := int(self.path.split("/")[1]):
            self.send_error(status)

    def log_message(self, *_):
        pass


@pytest.fixture
def index():
    with HTTPServer(("127.0.0.1", 0), Index) as server:
        Thread(target=server.serve_forever).start()
        yield f"http://127.0.0.1:{server.server_port}"
        server.shutdown()


@pytest.mark.parametrize(("status", "drops_pins"), [(404, True), (503, False), (403, False), (0, False)])
def test_pins_are_dropped_only_if_the_index_says_that_it_lacks_the_version(tmp_path, index, status, drops_pins):
    wheel = [("example-2.0.dist-info/WHEEL", b"Wheel-Version: 1.0\n"), ("example-2.0.dist-info/RECORD", b"")]
    write_wheel(tmp_path, "example", "2.0", wheel)  # only this version is to be had, in a folder
    (tmp_path / "pins.txt").write_text("example==1.0\n")
    (tmp_path / "Makefile").write_text(STAGE)
    sources = {"PIP_INDEX_URL": f"{index}/{status}", "PIP_FIND_LINKS": str(tmp_path), "PIP_RETRIES": "0"}
    command = ["make", "stamp", f"BIN={sys.executable}", "CONSTRAINTS=pins.txt"]
    done = subprocess.run(command, cwd=tmp_path, env=outside_make() | sources, capture_output=True, text=True)
    assert (done.returncode == 0) == drops_pins, done.stderr
    assert (tmp_path / "installed/example-2.0.dist-info").exists() == drops_pins
