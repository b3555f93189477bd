"""Request an anomaly scan, which the worker runs within a minute."""

from datetime import datetime

from services.hours.context import Context
from shared.storage.repeats import is_retry


def request_scan(*, context: Context) -> datetime:
    """Record the request and return its time. Concurrent requests share one scan."""
    scan_state = context.store.findings.scan_state()
    if is_retry(scan_state):
        requested_at: datetime = scan_state["asked_at"]
        return requested_at
    now = context.clock()
    context.store.findings.request_scan(now)
    return now
