"""Serve the image's locked packages over plain HTTP to the private engine, which has no network.

It holds nothing else, so a build that needs a tool outside the lock fails.
"""

import hashlib
import sys
import threading
import tomllib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from functools import partial
from http.server import SimpleHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

from packaging import tags
from packaging.utils import parse_wheel_filename

from deploy import bootstrap
from shared.json_types import JsonDict
from tests.containers.commands import CACHE, run

_FOLDER = CACHE / "packages"
_PORT = 8000  # fixed, because another address would invalidate the cached layers
_TAGS = {*tags.cpython_tags((3, 11), ["cp311"]), *tags.compatible_tags((3, 11), "cp311")}


class _QuietHandler(SimpleHTTPRequestHandler):
    def log_message(self, *_: object) -> None:
        """Log nothing."""


def download() -> None:
    """Fetch the files that the cache lacks."""
    options = ["--frozen", "--no-hashes", "--no-default-groups", "--group=build"]
    options += ["--extra=sms", "--extra=traces"]
    requirements = run(Path(sys.executable).with_name("uv"), "export", *options)
    names = {"uv"} | {line.partition("==")[0] for line in requirements.splitlines()}
    locked = tomllib.loads(bootstrap.LOCK.read_text())["package"]
    with ThreadPoolExecutor(4) as pool:
        list(pool.map(_download, (package for package in locked if package["name"] in names)))


@contextmanager
def serve(address: str) -> Iterator[str]:
    """Yield the index's URL."""
    with ThreadingHTTPServer((address, _PORT), partial(_QuietHandler, directory=_FOLDER)) as server:
        server.socket.listen(128)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://{address}:{_PORT}"
        finally:
            server.shutdown()


def _download(package: JsonDict) -> None:
    for file in package.get("wheels") or [package["sdist"]]:
        path = _FOLDER / package["name"] / file["url"].rpartition("/")[2]
        if path.suffix == ".whl" and _TAGS.isdisjoint(parse_wheel_filename(path.name)[3]):
            continue
        if path.exists() and file["hash"].endswith(hashlib.sha256(path.read_bytes()).hexdigest()):
            continue
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(bootstrap.fetch(bootstrap._address(package["name"], file["url"])))
