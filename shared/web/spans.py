"""A span for each request, while tracing is on."""

from collections.abc import Callable
from http import HTTPMethod, HTTPStatus
from typing import Any

from shared.context import request_id
from shared.observability import traces

WsgiApp = Callable[[dict[str, Any], Any], Any]
_PROBES = ("/healthz", "/readyz", "/metrics")


def trace_requests(service: str, app: WsgiApp) -> WsgiApp:
    """Start tracing and wrap ``app``, or return it unchanged if tracing is off."""
    traces.start(service)
    if not (tracer := traces.tracer):
        return app

    def traced_app(environ: dict[str, Any], start_response: Any) -> Any:
        if environ["PATH_INFO"].endswith(_PROBES):
            return app(environ, start_response)
        span = tracer.begin("SERVER", environ.get("HTTP_TRACEPARENT", ""))
        request_id.set(traces.attach(request_id.get(), span.traceparent))
        route = "none"
        status = HTTPStatus.INTERNAL_SERVER_ERROR.value

        def note_response(line: str, *arguments: Any) -> Any:
            nonlocal route, status
            rule = environ["werkzeug.request"].url_rule
            if rule:
                route = rule.rule
            status = int(line[:3])  # the status line is "200 OK"
            return start_response(line, *arguments)

        try:
            return app(environ, note_response)
        finally:
            method = environ["REQUEST_METHOD"]
            method = method if method in HTTPMethod.__members__ else "_OTHER"
            span.end(
                f"{method} {route}",
                {"method": method, "route": route, "status": status},
                has_failed=status >= HTTPStatus.INTERNAL_SERVER_ERROR,
            )

    return traced_app
