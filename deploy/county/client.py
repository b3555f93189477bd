"""An HTTP client that retries as a volunteer's phone would.

After a timeout or a 5xx, it resends the request with the same ``Idempotency-Key`` and relies on
that response alone to learn the outcome. Check-in and check-out need no key.
"""

import json
import random
import threading
import time
from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

import urllib3

from shared.ids import id_from
from shared.json_types import JsonDict

_STILL_RUNNING = "/problems/still-running"


class RequestFailed(RuntimeError):
    """Raised when a request times out or gets an unexpected response."""


@dataclass(frozen=True, slots=True)
class Response:
    """An HTTP response: ``data`` is its JSON body and ``tries`` the number of attempts.

    ``problem`` is the last path segment of an error's problem type.
    """

    status: int
    data: Any
    tries: int = 1

    @property
    def ok(self) -> bool:
        return 200 <= self.status < 300

    @property
    def problem(self) -> str:
        kind = self.data.get("type", "") if isinstance(self.data, dict) else ""
        return str(kind).rpartition("/")[2]

    def checked(self, request: str) -> JsonDict:
        """Return the body of a 2xx response. Raises RequestFailed, naming ``request``."""
        if not self.ok:
            raise RequestFailed(f"{request}: {self.status} {self.data}")
        data: JsonDict = self.data
        return data


class Client:
    """A thread-safe HTTP client with a shared connection pool.

    ``refusals`` counts 4xx responses by problem type, ``retries`` repeated attempts, and
    ``requests`` all requests.
    """

    def __init__(self, url: str, *, connections: int, patience: float = 60) -> None:
        parsed = urllib3.util.parse_url(url)
        self._pool = urllib3.HTTPConnectionPool(
            parsed.host or "",
            parsed.port,
            maxsize=connections,
            block=False,
            retries=False,
            timeout=urllib3.Timeout(connect=3, read=20),
        )
        self._patience = patience
        self._lock = threading.Lock()
        self.refusals: Counter[str] = Counter()
        self.requests = 0
        self.retries = 0

    def close(self) -> None:
        """Close the pool and stop retrying, so that pending requests return soon."""
        self._patience = 0
        self._pool.close()

    def get(self, path: str, token: str | None = None) -> JsonDict:
        """Return the body of a successful GET. Raises RequestFailed otherwise."""
        return self.send_ok("GET", path, token=token)

    def send_ok(self, method: str, path: str, body: Any = None, **options: Any) -> JsonDict:
        """Return the body of a 2xx response. Raises RequestFailed otherwise."""
        return self.send(method, path, body, **options).checked(f"{method} {path}")

    def upload(
        self, path: str, file: tuple[str, bytes, str], *, token: str, key: str, **fields: str
    ) -> JsonDict:
        """Upload a file (name, content, media type) as a multipart form. Raises RequestFailed."""
        body, kind = urllib3.encode_multipart_formdata({"file": file, **fields}, boundary="demo")
        return self.send_ok(
            "POST", path, body, token=token, key=key, headers={"Content-Type": kind}
        )

    def send(
        self,
        method: str,
        path: str,
        body: Any = None,
        *,
        token: str | None = None,
        key: str | None = None,
        headers: Mapping[str, str] | None = None,
    ) -> Response:
        """Send a request, retrying transient failures, and return the response even if it is a 4xx.

        The ``Idempotency-Key`` is derived from ``key``, any text. Raises RequestFailed on timeout.
        """
        request_headers = {"Accept-Language": "zh", **(headers or {})}
        if token:
            request_headers["Authorization"] = f"Bearer {token}"
        if key:
            request_headers["Idempotency-Key"] = id_from("demo", key)
        data = body if isinstance(body, bytes) else None
        if body is not None and data is None:
            data = json.dumps(body).encode()
            request_headers["Content-Type"] = "application/json"
        began = time.monotonic()
        pause = 0.1
        tries = 0
        while True:
            tries += 1
            response, error = self._send_once(method, path, data, request_headers)
            if response is not None and not _is_retryable(response):
                self._count(response, tries)
                return replace(response, tries=tries)
            if time.monotonic() - began > self._patience:
                raise RequestFailed(f"{method} {path} after {tries} tries: {error}")
            time.sleep(random.uniform(pause / 2, pause))
            pause = min(pause * 2, 2.0)

    def _send_once(
        self, method: str, path: str, data: bytes | None, headers: Mapping[str, str]
    ) -> tuple[Response | None, str]:
        try:
            response = self._pool.urlopen(method, path, body=data, headers=headers)
        except urllib3.exceptions.HTTPError as error:
            return None, f"{type(error).__name__}: {error}"
        kind = response.headers.get("Content-Type", "")
        content = json.loads(response.data) if "json" in kind and response.data else response.data
        return Response(response.status, content), f"{response.status} {content!r}"[:300]

    def _count(self, response: Response, tries: int) -> None:
        with self._lock:
            self.requests += 1
            self.retries += tries - 1
            if not response.ok:
                self.refusals[f"{response.status} {response.problem}"] += 1


def _is_retryable(response: Response) -> bool:
    """Check for a server error, rate limiting, or a first attempt that is still running."""
    still_running = response.status == 409 and str(response.data.get("type", "")) == _STILL_RUNNING
    return response.status >= 500 or response.status == 429 or still_running
