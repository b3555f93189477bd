"""Submit a form over a connection that closes before the response, as a closed tab's does."""

import socket
from collections.abc import Iterator
from contextlib import contextmanager
from typing import Any
from urllib.parse import urljoin, urlsplit

import requests

from tests.benchmarks.office.staff import Staff


class ClosingStaff(Staff):
    """A member of staff who can leave before the response."""

    _share: float | None = None

    @contextmanager
    def closing_tab(self, share: float = 1) -> Iterator[None]:
        """Close each connection as soon as this share of the request's body is sent."""
        self._share = share
        try:
            yield
        finally:
            self._share = None

    def _send(self, method: str, path: str, **options: Any) -> requests.Response:
        if self._share is None:
            return super()._send(method, path, **options)
        request = requests.Request(method, urljoin(self._url, path), **options)
        _send_and_close(self._session.prepare_request(request), self._share)
        return requests.Response()


def _send_and_close(request: requests.PreparedRequest, share: float) -> None:
    url = urlsplit(str(request.url))
    body = request.body.encode() if isinstance(request.body, str) else request.body or b""
    lines = [f"{request.method} {request.path_url} HTTP/1.1", f"Host: {url.netloc}"]
    lines += [f"{name}: {value!s}" for name, value in request.headers.items()]
    head = "\r\n".join([*lines, "", ""]).encode()
    with socket.create_connection((url.hostname, url.port)) as connection:
        connection.sendall(head + body[: int(len(body) * share)])
