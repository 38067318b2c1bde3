"""Web servers for a folder, on a free port of this computer. Each gives its address to a `with` block."""

import socket
import subprocess
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

NGINX = Path("/usr/sbin/nginx")
# Browsers trust 127.0.0.1 as they trust HTTPS. The tests' browsers know this name for it, which they do not trust.
PLAIN_HOST = "course.test"
# The types of files are those that nginx comes with. All else only keeps it away from the system's folders.
NGINX_SETTINGS = """
daemon off;
master_process off;
pid nginx.pid;
events {}
http {
    include /etc/nginx/mime.types;
    default_type application/octet-stream;
    access_log off;
    client_body_temp_path temp; fastcgi_temp_path temp; proxy_temp_path temp; scgi_temp_path temp; uwsgi_temp_path temp;
    server { listen 127.0.0.1:%d; root "%s"; }
}
"""


def free_port() -> int:
    """A port that the system chooses, so that two workers never meet. A server takes it a moment later."""
    with socket.socket() as probe:
        probe.bind(("127.0.0.1", 0))
        return probe.getsockname()[1]


def stop(process: subprocess.Popen) -> None:
    """Ask a program to end, and kill it if it does not. Jupyter Server sometimes hangs as it exits."""
    process.terminate()
    try:
        process.wait(timeout=10)
    except subprocess.TimeoutExpired:
        process.kill()
        process.wait()


class Quiet(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        pass


@contextmanager
def python_server(root: Path, handler: type[Quiet] = Quiet) -> Iterator[str]:
    """Python's own server, as in `python3 -m http.server`."""
    with ThreadingHTTPServer(("127.0.0.1", 0), partial(handler, directory=str(root))) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}/"
        finally:
            server.shutdown()


@contextmanager
def plain_nginx(root: Path, work: Path) -> Iterator[str]:
    """Debian's nginx, over plain HTTP: a page has no service worker there."""
    port = free_port()
    (work / "nginx.conf").write_text(NGINX_SETTINGS % (port, root))
    process = subprocess.Popen([NGINX, "-p", work, "-c", "nginx.conf"])
    try:
        while not (work / "nginx.pid").exists():  # it is written once the port is open
            assert process.poll() is None, "nginx did not start"
            time.sleep(0.05)
        yield f"http://{PLAIN_HOST}:{port}/"
    finally:
        stop(process)
