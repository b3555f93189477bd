"""Check-outs are traced across the real web and worker processes, to a collector on loopback.

A ``Walkthrough`` makes the API calls of one new volunteer and the organiser. A span's path is the
names from its trace's root down to it, so a path proves every parent on the way.
"""

import os
import threading
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

import pytest
from opentelemetry.proto.collector.trace.v1.trace_service_pb2 import ExportTraceServiceRequest
from rich.console import Console

from deploy.county.waiting import wait_for
from deploy.demo.temporary_stack import open_demo_stack
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.catalogue import SUBSCRIPTIONS
from shared.contracts.hours import HoursCredited
from tests.journeys.api_walkthrough import MINUTES, Walkthrough
from tests.support.moments import START

REQUEST = "POST /api/v1/check-outs"
CALLERS_TRACE, CALLERS_SPAN = "4bf92f3577b34da6a3ce929d0e0e4736", "00f067aa0ba902b7"


class Collector(BaseHTTPRequestHandler):
    """An OTLP/HTTP receiver, which keeps the bodies that carry its token."""

    bodies: list[bytes]

    def do_POST(self) -> None:
        body = self.rfile.read(int(self.headers["Content-Length"]))
        if (self.path, self.headers["X-Token"]) == ("/v1/traces", "letmein"):
            self.bodies.append(body)
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_: object) -> None:
        """Print nothing."""


@pytest.fixture
def exported(monkeypatch: pytest.MonkeyPatch) -> Iterator[list[bytes]]:
    """The bodies that the collector has received. The launcher finds it in the environment."""
    Collector.bodies = []
    with ThreadingHTTPServer(("127.0.0.1", 0), Collector) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        for name in [name for name in os.environ if name.startswith("OTEL_")]:
            monkeypatch.delenv(name)
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_ENDPOINT", f"http://127.0.0.1:{server.server_port}")
        monkeypatch.setenv("OTEL_EXPORTER_OTLP_HEADERS", "x-token=letmein")
        yield Collector.bodies
        server.shutdown()


def check_out_traces(bodies: list[bytes]) -> dict[str, list[tuple[str, ...]]]:
    """Return the sorted paths of the spans in each check-out's trace, by trace id."""
    spans = {
        (span.trace_id, span.span_id): span
        for body in list(bodies)
        for resource in ExportTraceServiceRequest.FromString(body).resource_spans
        for scope in resource.scope_spans
        for span in scope.spans
    }

    def path_of(key: tuple[bytes, bytes]) -> tuple[str, ...]:
        span = spans.get(key)
        return (*path_of((span.trace_id, span.parent_span_id)), span.name) if span else ()

    return {
        trace_id.hex(): sorted(path_of(key) for key in spans if key[0] == trace_id)
        for (trace_id, _), span in spans.items()
        if span.name == REQUEST
    }


def expected_paths() -> list[tuple[str, ...]]:
    """Return the request, the two publications, and every consumer of either event."""
    recorded = (REQUEST, "publish activities.attendance_recorded")
    credited = (*recorded, "process hours.credit_attendance", "publish hours.hours_credited")
    consumers = [
        (*published, f"process {handler}")
        for published, contract in ((recorded, AttendanceRecorded), (credited, HoursCredited))
        for handler, contracts in SUBSCRIPTIONS.items()
        if contract in contracts
    ]
    return sorted([(REQUEST,), recorded, credited, *consumers])


def test_two_simultaneous_check_outs_are_two_whole_traces_without_personal_data(
    exported: list[bytes],
) -> None:
    # With two web workers, gunicorn forks after loading the application.
    settings = {"WEB_WORKERS": "2", "OTEL_BSP_SCHEDULE_DELAY": "200"}
    with open_demo_stack(
        1, Console(quiet=True), begins=START, settings=settings, is_disposable=True
    ) as system:
        people = [Walkthrough(system, number) for number in (1, 2)]
        client, clock = people[0].client, people[0].clock
        shift_id = people[0].publish()["shifts"][0]["shift_id"]
        for person in people:
            person.register()
            person.sign_up(shift_id)
        clock.move_to(clock.now() + timedelta(hours=1))
        for person in people:
            person.check_in(shift_id)
        clock.move_to(clock.now() + timedelta(minutes=MINUTES))
        code = client.get(f"/api/v1/shifts/{shift_id}/code", people[0].organiser)["url"]

        def check_out(person: Walkthrough, traceparent: str) -> None:
            headers = {"traceparent": traceparent, "X-Request-Id": "the-same-for-both"}
            headers |= {"baggage": "phone=13905750001", "tracestate": "phone=13905750001"}
            path, body = "/api/v1/check-outs", {"token": code}
            client.send_ok("POST", path, body, token=person.volunteer, headers=headers)

        valid, malformed = f"00-{CALLERS_TRACE}-{CALLERS_SPAN}-01", f"00-{CALLERS_TRACE}-xyz-01"
        with ThreadPoolExecutor(2) as threads:
            list(threads.map(check_out, people, (valid, malformed)))

        def has_all_spans() -> bool:
            return sum(map(len, check_out_traces(exported).values())) >= 2 * len(expected_paths())

        wait_for(has_all_spans, "the spans of both check-outs", seconds=30)

    traces, everything = check_out_traces(exported), b"".join(exported)
    assert list(traces.values()) == [expected_paths()] * 2
    assert CALLERS_TRACE in traces
    assert bytes.fromhex(CALLERS_SPAN) in everything
    assert b"kindhours-notifications" in everything
    personal = ["王小芳", "1390575", "127.0.0.1", "the-same-for-both", shift_id]
    personal += [person.volunteer_id for person in people]
    assert [text for text in personal if text.encode() in everything] == []
