"""The OpenTelemetry SDK behind a narrow interface. Imported only while tracing is on.

Spans hold a name, times and the attributes below. Exceptions, ``tracestate`` and baggage are never
read, because they may hold personal data.
"""

import logging
import time
from collections.abc import Sequence
from typing import Literal, TypedDict

from opentelemetry import trace
from opentelemetry.context import Context
from opentelemetry.exporter.otlp.proto.http.trace_exporter import OTLPSpanExporter
from opentelemetry.sdk.resources import OTELResourceDetector, Resource
from opentelemetry.sdk.trace import ReadableSpan, TracerProvider
from opentelemetry.sdk.trace.export import BatchSpanProcessor, SpanExporter, SpanExportResult
from opentelemetry.trace.propagation.tracecontext import TraceContextTextMapPropagator

from shared.observability.logs import logger
from shared.outgoing import http

_TIMEOUT_SECONDS = 3
_PAUSE_SECONDS = 30
_PROPAGATOR = TraceContextTextMapPropagator()


class Attributes(TypedDict, total=False):
    """Everything that a span may say. No value may come from a user."""

    method: str
    route: str
    status: int
    event_type: str
    events: int
    handler: str
    outcome: str


_EXPORTED_NAMES = {
    "method": "http.request.method",
    "route": "http.route",
    "status": "http.response.status_code",
    "event_type": "cloudevents.event_type",
    "events": "messaging.batch.message_count",
    "handler": "messaging.destination.subscription.name",
    "outcome": "kindhours.outcome",
}


class Span:
    """A span in progress. ``traceparent`` names it as the parent of further spans."""

    def __init__(self, span: trace.Span) -> None:
        self._span = span
        ids = span.get_span_context()
        self.is_sampled = ids.trace_flags.sampled
        self.traceparent = f"00-{ids.trace_id:032x}-{ids.span_id:016x}-{ids.trace_flags:02x}"

    def end(self, name: str, attributes: Attributes, *, has_failed: bool) -> None:
        self._span.update_name(name)
        for key, value in attributes.items():
            if isinstance(value, str | int):
                self._span.set_attribute(_EXPORTED_NAMES[key], value)
        if has_failed:
            self._span.set_status(trace.StatusCode.ERROR)
        self._span.end()


class Tracer:
    """The source of a process's spans. A thread exports them; the SDK restarts it after a fork."""

    def __init__(self, service: str) -> None:
        # The SDK would log every failed attempt, and quote a malformed secret header.
        logging.getLogger("opentelemetry").setLevel(logging.CRITICAL)
        own = Resource({"service.name": f"kindhours-{service}", "kindhours.service": service})
        provider = TracerProvider(resource=own.merge(OTELResourceDetector().detect()))
        exporter = _PausingExporter(
            OTLPSpanExporter(timeout=_TIMEOUT_SECONDS, session=http.session())
        )
        provider.add_span_processor(BatchSpanProcessor(exporter))
        self._tracer = provider.get_tracer("kindhours")

    def begin(self, kind: Literal["SERVER", "PRODUCER", "CONSUMER"], traceparent: str) -> Span:
        """Begin a child of ``traceparent``, or a new trace if that is empty or malformed."""
        parent = _PROPAGATOR.extract({"traceparent": traceparent}, Context())
        return Span(self._tracer.start_span(kind, parent, trace.SpanKind[kind]))


class _PausingExporter(SpanExporter):
    """An exporter that drops spans for a while after a failure, and logs once per outage."""

    def __init__(self, exporter: SpanExporter) -> None:
        self._exporter = exporter
        self._paused_until: float | None = None

    def export(self, spans: Sequence[ReadableSpan]) -> SpanExportResult:
        if self._paused_until and time.monotonic() < self._paused_until:
            return SpanExportResult.FAILURE
        try:
            result = self._exporter.export(spans)
        except Exception:
            result = SpanExportResult.FAILURE
        has_failed = result is SpanExportResult.FAILURE
        if has_failed and not self._paused_until:
            logger().warning("the trace collector is unreachable or refuses spans")
        elif self._paused_until and not has_failed:
            logger().info("the trace collector accepts spans again")
        self._paused_until = time.monotonic() + _PAUSE_SECONDS if has_failed else None
        return result

    def shutdown(self) -> None:
        self._exporter.shutdown()
