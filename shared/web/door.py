"""The door of every web application: plain WSGI, before the framework and after it.

Each request gets its id here, is timed, counted and logged, and each answer its headers.
"""

import re
import time
from collections.abc import Iterator
from typing import Any

from flask import Flask

from shared import logs
from shared.context import request_id
from shared.ids import new_id
from shared.metrics import REQUESTS

Environ = dict[str, Any]
LARGEST_BODY = 1024 * 1024
LARGEST_UPLOAD = 32 * 1024 * 1024  # a photo and its form; nginx's client_max_body_size
_HEADERS = (
    ("X-Content-Type-Options", "nosniff"),
    ("Cache-Control", "no-store"),
    ("Referrer-Policy", "same-origin"),
    ("X-Frame-Options", "DENY"),
)
_API_POLICY = ("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
_HSTS = ("Strict-Transport-Security", "max-age=31536000")
_GOOD_ID = re.compile(r"[A-Za-z0-9_-]{8,64}")


def is_https(app: Flask, environ: Environ) -> bool:
    """Return whether the client uses HTTPS, according to PUBLIC_URL or nginx."""
    public_url: str = app.extensions["kindhours"].settings.public_url
    scheme = environ.get("HTTP_X_FORWARDED_PROTO", environ["wsgi.url_scheme"])
    return public_url.lower().startswith("https:") or scheme == "https"


class Door:
    """The application as the server sees it."""

    def __init__(self, app: Flask) -> None:
        self._app = app
        self._inside = app.wsgi_app
        self._log = logs.logger().bind()  # made once: making one costs more than writing a line

    def __call__(self, environ: Environ, start_response: Any) -> Any:
        started = time.perf_counter()
        given = environ.get("HTTP_X_REQUEST_ID", "")
        name = given if _GOOD_ID.fullmatch(given) else new_id()
        request_id.set(name)

        def answer(line: str, headers: list[tuple[str, str]], *trouble: Any) -> Any:
            self._note(environ, int(line[:3]), time.perf_counter() - started)
            own = {key for key, _ in headers}
            defaults = self._default_headers(environ)
            headers += [("X-Request-Id", name), *(pair for pair in defaults if pair[0] not in own)]
            return start_response(line, headers, *trouble)

        answered = self._inside(environ, answer)
        _take_the_rest(environ)
        return answered

    def _default_headers(self, environ: Environ) -> Iterator[tuple[str, str]]:
        yield from _HEADERS
        if environ["PATH_INFO"].startswith("/api/"):  # pages set their own policy
            yield _API_POLICY
        if is_https(self._app, environ):
            yield _HSTS

    def _note(self, environ: Environ, status: int, seconds: float) -> None:
        method, rule = environ["REQUEST_METHOD"], environ["werkzeug.request"].url_rule
        route = rule.rule if rule else "none"
        REQUESTS.labels(route, method, status).observe(seconds)
        milliseconds = round(seconds * 1000, 1)
        self._log.info(
            "request", method=method, route=route, status=status, milliseconds=milliseconds
        )


def _take_the_rest(environ: Environ) -> None:
    """Read what is left of a body that was refused early. nginx would find its connection cut in
    the middle of it, and say that the service is away."""
    left = LARGEST_UPLOAD if environ.get("wsgi.input_terminated") else 0
    while left > 0 and (part := environ["wsgi.input"].read(LARGEST_BODY)):
        left -= len(part)
