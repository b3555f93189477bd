"""Request whole pages through nginx, and measure their time and cost."""

import gzip
import time
from typing import NamedTuple

import click
import urllib3
from pymongo import MongoClient

from shared.storage.mongo import Document
from tests.benchmarks.installation import Installation

_GAP_TEXT = "not responding"
_STATUS_PAGE = "/office/health"
"""It holds that text, hidden, for each service."""


class Page(NamedTuple):
    """A page, with a text from each fragment that it must contain."""

    title: str
    path: str
    texts: tuple[str, ...]


class Sample(NamedTuple):
    """A page's response times and compressed size, and the use of the machine per request."""

    milliseconds: list[float]
    size: int
    cpu_ms: float
    operations: float
    examined: float


class Visitor:
    """Requests pages with a session token, and checks every response."""

    def __init__(self, system: Installation, mongo: MongoClient[Document], token: str) -> None:
        self._system, self._mongo = system, mongo
        headers = {"Cookie": f"session={token}; language=en", "Accept-Encoding": "gzip"}
        self._pool = urllib3.PoolManager(headers=headers, retries=False)

    def fetch(self, page: Page) -> tuple[float, int]:
        """Return the milliseconds to the last byte, and the compressed size."""
        started = time.perf_counter()
        response = self._pool.request("GET", self._system.url + page.path, decode_content=False)
        elapsed = 1000 * (time.perf_counter() - started)
        if response.status != 200:
            raise click.ClickException(f"{page.title}: status {response.status}")
        html = gzip.decompress(response.data).decode()
        faults = [f"lacks {text!r}" for text in page.texts if text not in html]
        if _GAP_TEXT in html and page.path != _STATUS_PAGE:
            faults.append("reports a missing service")
        if faults:
            raise click.ClickException(f"{page.title} {', '.join(faults)}")
        return elapsed, len(response.data)

    def sample(self, page: Page, requests: int) -> Sample:
        before = self._usage()
        milliseconds, sizes = zip(*(self.fetch(page) for _ in range(requests)), strict=True)
        used = (after - earlier for after, earlier in zip(self._usage(), before, strict=True))
        return Sample(list(milliseconds), max(sizes), *(total / requests for total in used))

    def _usage(self) -> tuple[float, int, int]:
        """Return the CPU milliseconds, database operations and documents examined so far."""
        status = self._mongo.admin.command("serverStatus")
        return (
            1000 * self._system.cpu_seconds().total(),
            sum(status["opcounters"].values()),
            status["metrics"]["queryExecutor"]["scannedObjects"],
        )
