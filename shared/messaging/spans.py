"""Spans for publishing and processing events, while tracing is on.

A message mixes the events of many traces. Each trace gets its own span for the message, and its
events go on with that span as their ``traceparent``.
"""

from collections.abc import Callable, Sequence
from contextvars import copy_context
from functools import partial
from itertools import groupby
from typing import TYPE_CHECKING, Any

from shared.context import request_id
from shared.contracts.envelope import compress_batch, parse_body, serialise_batch
from shared.messaging.batch import Handler, ReceivedEvent, process_received
from shared.messaging.outcomes import Outcome, Poison
from shared.messaging.publisher import OutgoingMessage
from shared.observability import traces

if TYPE_CHECKING:
    from shared.observability.otel import Span, Tracer

Publish = Callable[[list[OutgoingMessage]], None]
Process = Callable[[Handler, list[ReceivedEvent]], list[Outcome]]
_NOT_SAMPLED = ("-00", "-02")  # the flags that end a traceparent

# Other handlers are called once per trace, so that whatever they publish continues it. These need
# whole batches in a rush, and either publish nothing or pass on each event's own ``requestid``.
WHOLE_BATCH_HANDLERS = frozenset(
    {
        "activities.keep_credit",
        "hours.credit_attendance",
        "notifications.queue_webhooks",
        "notifications.tell_volunteer",
        "registers.count_attendance",
        "registers.count_hours",
        "volunteers.replicate_service",
    }
)


def trace_publishing(publish: Publish) -> Publish:
    """Wrap ``publish``, or return it unchanged if tracing is off."""
    return partial(_publish, traces.tracer, publish) if traces.tracer else publish


def trace_processing(name: str) -> Process:
    """Return ``process_received``, with spans for the handler ``name`` if tracing is on."""
    return partial(_process, traces.tracer, name) if traces.tracer else process_received


def _parent_of(event: object) -> str:
    """Return the event's ``traceparent``, if any. An invalid event can have any shape."""
    parent = event.get("traceparent") if isinstance(event, dict) else None
    return parent if isinstance(parent, str) else ""


def _publish(tracer: "Tracer", publish: Publish, messages: list[OutgoingMessage]) -> None:
    begun: list[tuple[Span, str, int]] = []
    outgoing = []
    for exchange, event_type, body, headers in messages:
        try:
            events = [{**event} for event in parse_body(body)]
        except (ValueError, TypeError):  # its consumers make it a dead letter
            outgoing.append(OutgoingMessage(exchange, event_type, body, headers))
            continue
        by_parent: dict[str, list[dict[str, Any]]] = {}
        for event in events:
            by_parent.setdefault(_parent_of(event), []).append(event)
        for parent, siblings in by_parent.items():
            span = tracer.begin("PRODUCER", parent)
            begun.append((span, event_type, len(siblings)))
            for event in siblings:
                event["traceparent"] = span.traceparent
        batch = serialise_batch(events)  # type: ignore[arg-type]
        outgoing.append(OutgoingMessage(exchange, event_type, compress_batch(batch), headers))
    outcome = "retry"
    try:
        publish(outgoing)
        outcome = "done"
    finally:
        for span, event_type, count in begun:
            span.end(
                f"publish {event_type}",
                {"event_type": event_type, "events": count, "outcome": outcome},
                has_failed=outcome != "done",
            )


def _process(
    tracer: "Tracer", name: str, handler: Handler, received: list[ReceivedEvent]
) -> list[Outcome]:
    def recorded_parent(item: ReceivedEvent) -> str | None:
        """Return None for all events whose traces are not sampled, which may stay together."""
        parent = _parent_of(item.event)
        return None if parent.endswith(_NOT_SAMPLED) else parent

    runs = [received]
    if name not in WHOLE_BATCH_HANDLERS:
        runs = [list(run) for _, run in groupby(received, recorded_parent)]
    return [
        outcome
        for run in runs
        for outcome in copy_context().run(_process_together, tracer, name, handler, run)
    ]


def _process_together(
    tracer: "Tracer", name: str, handler: Handler, received: list[ReceivedEvent]
) -> list[Outcome]:
    """Call the handler once, with a span for each parent among the events."""
    parents = [_parent_of(item.event) for item in received]
    spans = {parent: tracer.begin("CONSUMER", parent) for parent in dict.fromkeys(parents)}
    if len(spans) == 1 or not any(span.is_sampled for span in spans.values()):
        request_id.set(traces.attach(request_id.get(), spans[parents[0]].traceparent))
    pairs = list(zip(received, parents, strict=True))
    outcomes: Sequence[Outcome | None] = [None] * len(received)
    try:
        outcomes = processed = process_received(
            handler, [_caused_by(item, spans[parent]) for item, parent in pairs]
        )
        return processed
    finally:
        results: dict[str, list[tuple[ReceivedEvent, Outcome | None]]] = {}
        for (item, parent), outcome in zip(pairs, outcomes, strict=True):
            results.setdefault(parent, []).append((item, outcome))
        for parent, span in spans.items():
            _end(span, name, results[parent])


def _caused_by(item: ReceivedEvent, span: "Span") -> ReceivedEvent:
    """Return a copy whose request id carries the span. A retry starts from the original."""
    if item.fault or not isinstance(cause := item.event.get("requestid"), str):
        return item
    return ReceivedEvent({**item.event, "requestid": traces.attach(cause, span.traceparent)}, None)


def _end(span: "Span", name: str, results: Sequence[tuple[ReceivedEvent, Outcome | None]]) -> None:
    """End a consumer's span. An event has no outcome if its batch will be retried."""
    first, first_outcome = results[0]
    if first_outcome is None:
        outcome = "retry"
    elif any(isinstance(result, Poison) for _, result in results):
        outcome = "poison"
    else:
        outcome = "done"
    event_type = "invalid" if first.fault else first.event["type"]
    span.end(
        f"process {name}",
        {"handler": name, "event_type": event_type, "events": len(results), "outcome": outcome},
        has_failed=outcome != "done",
    )
