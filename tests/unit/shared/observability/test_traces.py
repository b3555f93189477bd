"""Tracing costs nothing when off, and keeps each event in its own trace when on.

A ``traceparent`` is version-trace-span-flags. ``star_event(trace)`` is a valid event in the trace
whose id repeats that digit.
"""

import json
import os
import socket
import subprocess
import sys
from datetime import UTC, datetime

import pytest
from click.testing import CliRunner
from opentelemetry.sdk.trace.export import SimpleSpanProcessor
from opentelemetry.sdk.trace.export.in_memory_span_exporter import InMemorySpanExporter

from deploy.commands import check_settings
from services.hours.core.ledger.operations.events import star_reached_event
from shared.contracts.envelope import Event
from shared.contracts.hours import StarReached
from shared.messaging.batch import Batch, Handler, validate_event
from shared.messaging.outcomes import Hold
from shared.messaging.spans import trace_processing
from shared.observability import otel, traces
from shared.storage.outbox import outbox_entry, pack_events, unpack_events

AT = datetime(2026, 5, 3, tzinfo=UTC)
WHOLE_BATCHES = "notifications.tell_volunteer"


def star_event(trace: int, flags: str = "01") -> Event:
    event = star_reached_event(f"v{trace}", 1, 6000, AT, "one-request-id")
    return {**event, "traceparent": f"00-{str(trace) * 32}-{'a' * 16}-{flags}"}


def process(name: str, work, *events: Event) -> None:
    trace_processing(name)(Handler(work), [validate_event(WHOLE_BATCHES, e) for e in events])


def run_python(code: str, **environment: str) -> subprocess.CompletedProcess[str]:
    clean = {name: value for name, value in os.environ.items() if not name.startswith("OTEL_")}
    command, variables = [sys.executable, "-c", code], clean | environment | {"no_proxy": "*"}
    return subprocess.run(command, env=variables, capture_output=True, text=True, check=True)


@pytest.fixture
def exporter(monkeypatch: pytest.MonkeyPatch) -> InMemorySpanExporter:
    """Turn tracing on, with the spans kept in memory."""
    memory = InMemorySpanExporter()
    monkeypatch.setattr(otel, "OTLPSpanExporter", lambda **_: memory)
    monkeypatch.setattr(otel, "BatchSpanProcessor", SimpleSpanProcessor)
    monkeypatch.setattr(traces, "tracer", otel.Tracer("hours"))
    return memory


def test_without_an_endpoint_nothing_is_imported_started_wrapped_or_added():
    code = """
import sys, threading
from shared.messaging import batch, spans
from shared.web.spans import trace_requests
from shared.storage.outbox import pack_events
assert trace_requests("hours", print) is print and spans.trace_publishing(print) is print
assert spans.trace_processing("hours.credit_attendance") is batch.process_received
assert threading.active_count() == 1
assert not [name for name in sys.modules if name.startswith(("opentelemetry", "google"))]
print(pack_events([{"id": "1", "type": "t", "requestid": "r"}])[0]["body"])
"""
    printed = run_python(code, OTEL_EXPORTER_OTLP_ENDPOINT="").stdout
    assert printed == '{"id":"1","type":"t","requestid":"r"}\n'


def test_a_batch_that_passes_on_request_ids_continues_each_events_trace(exporter):
    batches = []

    def work(batch: Batch) -> None:
        caused = [star_reached_event("v", 2, 1, AT, event["requestid"]) for event in batch.events]
        batches.append(unpack_events(pack_events(caused)))

    process(WHOLE_BATCHES, work, star_event(1), star_event(2))
    [published] = batches
    assert [event["traceparent"] for event in published] == [
        f"00-{str(trace) * 32}-{span.context.span_id:016x}-01"
        for trace, span in zip((1, 2), exporter.get_finished_spans(), strict=True)
    ]
    assert [event["requestid"] for event in published] == ["one-request-id"] * 2


def test_any_other_handler_is_called_once_per_sampled_trace_and_continues_it(exporter):
    calls = []

    def work(batch: Batch) -> None:
        [event] = unpack_events([outbox_entry(StarReached, "v", batch.events[0]["data"], at=AT)])
        _, trace, _, flags = event["traceparent"].split("-")
        calls.append((len(batch.events), trace[0], flags))

    sampled = star_event(1), star_event(1), star_event(2)
    process("hours.keep_team", work, *sampled, star_event(3, "00"), star_event(4, "00"))
    assert calls == [(2, "1", "01"), (1, "2", "01"), (2, "3", "00")]
    assert len(exporter.get_finished_spans()) == 2


def test_a_failure_is_traced_as_an_outcome_without_its_text(exporter):
    def work(batch: Batch) -> None:
        raise (ValueError if batch.events[0]["subject"] == "v1" else OSError)("13905750001")

    odd = {**star_event(3), "type": "13905750001", "traceparent": ["not", "text"]}
    process(WHOLE_BATCHES, work, star_event(1), odd)
    with pytest.raises(Hold):
        process(WHOLE_BATCHES, work, star_event(2))
    spans = exporter.get_finished_spans()
    assert [span.attributes["kindhours.outcome"] for span in spans] == ["poison", "poison", "retry"]
    assert "13905750001" not in "".join(span.to_json() for span in spans)


def test_a_dead_collector_causes_one_warning():
    code = """
from shared.observability import logs, otel, traces
logs.configure("hours")
otel._TIMEOUT_SECONDS = 0.1
traces.start("hours")
for _ in range(5000):  # more than the queue holds
    traces.tracer.begin("SERVER", "").end("GET /", {}, has_failed=False)
"""
    with socket.socket() as dead:
        dead.bind(("127.0.0.1", 0))  # reserved, but refuses connections
        endpoint = f"http://127.0.0.1:{dead.getsockname()[1]}"
        logged = run_python(code, OTEL_EXPORTER_OTLP_ENDPOINT=endpoint).stderr
    assert [json.loads(line)["level"] for line in logged.splitlines()] == ["info", "warning"]


def test_the_settings_check_says_what_to_install(monkeypatch):
    monkeypatch.setattr(traces, "_PACKAGES", ("not_installed.sdk",))
    settings = {"OTEL_EXPORTER_OTLP_ENDPOINT": "http://127.0.0.1:4318"}  # is not contacted
    result = CliRunner().invoke(check_settings.command, env=settings)
    assert result.exit_code == 1
    assert "Install kindhours[traces]" in result.output
