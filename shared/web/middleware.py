"""WSGI middleware for request ids, access logging, metrics and security headers."""

import re
import time
from functools import cache
from typing import Any

from flask import Flask

from shared.context import request_id
from shared.ids import new_id
from shared.live_work import announce_live_work
from shared.observability import logs
from shared.observability.metrics import REQUESTS
from shared.storage.primary_wait import waiting_once
from shared.storage.read_cache import cached_reads
from shared.web.request_log import HELP_PATH
from shared.web.spans import trace_requests

Environ = dict[str, Any]
MAX_BODY_BYTES = 1024 * 1024
MAX_UPLOAD_BODY_BYTES = 32 * 1024 * 1024  # a photo and its form; nginx's client_max_body_size
_HEADERS = (
    ("X-Content-Type-Options", "nosniff"),
    ("Cache-Control", "no-store"),
    ("Referrer-Policy", "same-origin"),
    ("X-Frame-Options", "DENY"),
)
_API_POLICY = ("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
_HSTS = ("Strict-Transport-Security", "max-age=31536000")
_READING_METHODS = ("GET", "HEAD", "OPTIONS")
_VALID_REQUEST_ID = re.compile(r"[A-Za-z0-9_-]{8,64}")
_histogram = cache(REQUESTS.labels)


def is_https(app: Flask, environ: Environ) -> bool:
    """Return whether the client uses HTTPS, according to PUBLIC_URL or nginx."""
    public_url: str = app.extensions["kindhours"].settings.public_url
    scheme = environ.get("HTTP_X_FORWARDED_PROTO", environ["wsgi.url_scheme"])
    return public_url.lower().startswith("https:") or scheme == "https"


class RequestMiddleware:
    """The middleware that wraps every request of a Flask application."""

    def __init__(self, app: Flask) -> None:
        self._app = app
        self._logs_addresses = "request_log" in app.extensions
        self._wsgi_app = trace_requests(app.name, app.wsgi_app)
        self._log = logs.logger().bind()  # cached: binding costs more than logging a line

    def __call__(self, environ: Environ, start_response: Any) -> Any:
        started = time.perf_counter()
        supplied_id = environ.get("HTTP_X_REQUEST_ID", "")
        current_id = supplied_id if _VALID_REQUEST_ID.fullmatch(supplied_id) else new_id()
        request_id.set(current_id)
        if _is_live_work(environ):
            announce_live_work()

        def start_with_headers(line: str, headers: list[tuple[str, str]], *exc_info: Any) -> Any:
            self._log_request(environ, int(line[:3]), time.perf_counter() - started)
            present = {key for key, _ in headers}
            headers.append(("X-Request-Id", current_id))
            headers += [pair for pair in self._default_headers(environ) if pair[0] not in present]
            return start_response(line, headers, *exc_info)

        with cached_reads(), waiting_once():
            response = self._wsgi_app(environ, start_with_headers)
        _drain_body(environ)
        return response

    def _default_headers(self, environ: Environ) -> list[tuple[str, str]]:
        headers = [*_HEADERS]
        if environ["PATH_INFO"].startswith("/api/"):  # pages set their own policy
            headers.append(_API_POLICY)
        if is_https(self._app, environ):
            headers.append(_HSTS)
        return headers

    def _log_request(self, environ: Environ, status: int, seconds: float) -> None:
        method = environ["REQUEST_METHOD"]
        rule = environ["werkzeug.request"].url_rule
        route = rule.rule if rule else "none"
        _histogram(route, method, status).observe(seconds)
        # Nobody may learn who opened the page for confidential help requests.
        if self._logs_addresses and HELP_PATH.match(environ["PATH_INFO"]):
            return  # its time could be matched with the visitor's previous page in the request log
        milliseconds = round(seconds * 1000, 1)
        self._log.info(
            "request", method=method, route=route, status=status, milliseconds=milliseconds
        )


def _is_live_work(environ: Environ) -> bool:
    """Check for a user's action, for which bulk work such as an import should slow down.

    Reads do not count, as an unattended page repeats them. Nor do an import's own commands.
    """
    is_read = environ["REQUEST_METHOD"] in _READING_METHODS
    return not (is_read or environ["PATH_INFO"].startswith("/api/v1/imports/"))


def _drain_body(environ: Environ) -> None:
    """Drain the unread body of a rejected request.

    Otherwise nginx sees a broken connection and reports the service as unavailable.
    """
    remaining = MAX_UPLOAD_BODY_BYTES if environ.get("wsgi.input_terminated") else 0
    while remaining > 0 and (chunk := environ["wsgi.input"].read(MAX_BODY_BYTES)):
        remaining -= len(chunk)
