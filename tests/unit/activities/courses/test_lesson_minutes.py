"""A lesson counts the minutes that its attendance shows."""

from datetime import timedelta

from services.activities.core.courses.domain import minutes_attended
from services.activities.core.sign_ups.domain.intervals import interval_minutes
from tests.support.moments import START


def test_a_scan_some_seconds_after_the_start_costs_no_minute():
    lesson = {"start": START, "end": START + timedelta(hours=1)}
    interval = {
        "check_in_at": START + timedelta(seconds=20),
        "check_out_at": lesson["end"] + timedelta(seconds=5),
        "void": False,
    }

    assert minutes_attended(lesson, {"intervals": [interval]}) == interval_minutes(interval) == 60
