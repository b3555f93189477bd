"""A worker's log does not show when somebody asked for help."""

from types import SimpleNamespace

from structlog.testing import capture_logs

from shared.messaging import batch_handler


def test_confidential_events_leave_no_line_count_or_request_id(monkeypatch):
    monkeypatch.setattr(batch_handler, "trace_processing", lambda _: lambda *_: [])
    kinds = ("registers.danger_reported", "notifications.alert_delivery_changed", "hours.credited")
    received = [SimpleNamespace(event={"type": kind, "requestid": kind}) for kind in kinds]
    handler = SimpleNamespace(gathers=False)
    with capture_logs() as lines:
        method = batch_handler.consumer_method(
            "notifications.any",
            handler,
            connect=None,
            max_events=9,
            on_processed=int,
            accepts_writes=bool,
        )
        method(None, received[:2])
        method(None, received)
    assert [(line["events"], line["request_ids"]) for line in lines] == [(1, ["hours.credited"])]
