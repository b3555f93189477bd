"""The date filters of the activity list, in the office's time zone."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest

from services.activities.core.browsing.pages.search import parse_period

ZONE = ZoneInfo("Asia/Shanghai")
SUNDAY = datetime(2026, 11, 22, 23, 30, tzinfo=ZONE)
MONDAY = datetime(2026, 11, 23, 0, 0, tzinfo=ZONE)


def local(text: str) -> datetime:
    return datetime.fromisoformat(text).replace(tzinfo=ZONE)


@pytest.mark.parametrize(
    ("now", "period", "begin", "end"),
    [
        (SUNDAY, "today", "2026-11-22T23:30", "2026-11-23T00:00"),
        (SUNDAY, "week", "2026-11-22T23:30", "2026-11-23T00:00"),
        (SUNDAY, "saturday", "2026-11-28T00:00", "2026-11-29T00:00"),
        (SUNDAY, "weekend", "2026-11-22T23:30", "2026-11-23T00:00"),
        (MONDAY, "saturday", "2026-11-28T00:00", "2026-11-29T00:00"),
        (MONDAY, "weekend", "2026-11-28T00:00", "2026-11-30T00:00"),
        (SUNDAY, "next", "2026-11-23T00:00", "2026-11-30T00:00"),
        (MONDAY, "today", "2026-11-23T00:00", "2026-11-24T00:00"),
        (MONDAY, "week", "2026-11-23T00:00", "2026-11-30T00:00"),
        (MONDAY, "next", "2026-11-30T00:00", "2026-12-07T00:00"),
        (MONDAY, "month", "2026-11-23T00:00", "2026-12-23T00:00"),
        (MONDAY, "2026-12-01", "2026-12-01T00:00", "2026-12-02T00:00"),
    ],
)
def test_period_name_gives_its_start_and_end(
    now: datetime, period: str, begin: str, end: str
) -> None:
    assert parse_period(period, now) == (local(begin), local(end))


@pytest.mark.parametrize("period", ["", "x", "2026-02-30", "0001-01-01", "9999-12-31", "$gt"])
def test_unknown_period_applies_no_filter(period: str) -> None:
    assert parse_period(period, MONDAY) is None
