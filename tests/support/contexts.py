"""Build a service context for tests, with defaults for whatever a test does not set."""

from datetime import UTC, datetime
from typing import Any
from zoneinfo import ZoneInfo

from shared.context import Context
from shared.time.clock import Clock

INDEX_KEYS = {1: b"b" * 32}
NOW = datetime(2026, 11, 21, 1, 0, tzinfo=UTC)  # 09:00 in Shanghai


def make_context(
    store: Any,
    clock: Clock = lambda: NOW,
    settings: Any = None,
    zone: Any = "Asia/Shanghai",
    url: str = "http://kindhours.test",
) -> Context[Any, Any]:
    """Return a context for this store."""
    where = ZoneInfo(zone) if isinstance(zone, str) else zone
    return Context(store, clock, settings, where, url)


# The earlier name, which scripts outside this repository still import.
context_of = make_context
