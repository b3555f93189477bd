"""Helpers that test_nginx.py shares with other test files."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Thread

from deploy.local import nginx, ports
from deploy.local.processes import wait_until
from shared.contracts.catalogue import SERVICES


class Echo(BaseHTTPRequestHandler):
    """A fake service that echoes the request, or returns a page."""

    page: str | None = None

    def do_GET(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        body = json.dumps({"path": self.path, **self.headers}).encode()
        if self.page and self.path.endswith("/page"):
            body = self.page.encode()
        self.send_response(200)
        self.send_header("Content-Type", "text/html")
        self.end_headers()
        self.wfile.write(body)

    do_POST = do_PUT = do_GET

    def log_message(self, *_: object) -> None:
        return


@contextmanager
def start_nginx(service: str | None, folder: Path, **settings: str) -> Iterator[str]:
    """Yield the URL of an nginx with a fake ``service`` behind it; all the others are down."""
    webs = {service: ports.free_port() for service in SERVICES}
    port = ports.free_port()
    answering = ThreadingHTTPServer(("127.0.0.1", webs[service] if service else 0), Echo)
    Thread(target=answering.serve_forever, daemon=True).start()
    process = nginx.process(folder, folder / "log", port, webs, settings)
    process.start()
    try:
        wait_until(lambda: ports.accepts(port), process)
        yield f"http://127.0.0.1:{port}"
    finally:
        process.end()
        answering.shutdown()
        ports.release([port, *webs.values()])
