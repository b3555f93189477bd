"""The load generator reads every kind of response, and counts refusals and retries.

``open_loop`` sends at a fixed rate without retries; ``closed_loop`` waits for each response. In the
outcome, ``statuses`` counts responses by status (``BROKEN`` for a dropped connection), ``answered``
is keyed by the positions of the requests that got 2xx, and ``good`` is their number.
"""

import threading
from collections.abc import Iterator
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest

from tests.benchmarks.load import BROKEN, closed_loop, open_loop, request

RESPONSES = {
    "/plain": b"HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok",
    "/chunked": b"HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2\r\nok\r\n0\r\n\r\n",
    "/busy": b"HTTP/1.1 503 Busy\r\nRetry-After: 2\r\nContent-Length: 0\r\n\r\n",
    "/no-retry-after": b"HTTP/1.1 429 Busy\r\nContent-Length: 0\r\n\r\n",
    "/dropped": b"",
}


class Handler(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.wfile.write(RESPONSES[self.path])
        self.close_connection = not RESPONSES[self.path]


@pytest.fixture(scope="module")
def port() -> Iterator[int]:
    with ThreadingHTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever).start()
        yield server.server_port
        server.shutdown()


def test_responses_are_counted_by_status(port: int) -> None:
    requests = [request("GET", path, {}) for path in RESPONSES] * 2
    outcome = open_loop(port, requests, rate=1_000, connections=1)
    assert outcome.statuses == {200: 4, 503: 2, 429: 2, BROKEN: 2}
    assert sorted(outcome.answered) == [0, 1, 5, 6]
    assert outcome.without_retry_after == 2


def test_only_refused_requests_are_retried(port: int) -> None:
    requests = [request("GET", path, {}) for path in ("/busy", "/plain")]
    outcome = closed_loop(port, requests, connections=1, attempts=2)
    assert (outcome.retries, outcome.statuses) == (1, {503: 1, 200: 1})


def test_no_request_starts_after_the_time_limit(port: int) -> None:
    assert closed_loop(port, [request("GET", "/plain", {})] * 9, connections=2, seconds=0).good == 2
