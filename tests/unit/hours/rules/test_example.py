"""The worked example of the rules' pages agrees with the ledger."""

from datetime import UTC

import pytest

from services.hours.core.ledger.domain.daily_limits import DailyLimits
from services.hours.core.ledger.domain.stints import build_stint
from services.hours.core.rules.domain.example import work_example
from services.hours.core.rules.domain.values import Rules
from shared.hour_counting import count_all

NAMES = ("attendance_id", "volunteer_id", "activity_id", "activity_title", "kind", "shift_id")
ATTENDANCE = {
    **dict.fromkeys((*NAMES, "organisation_id", "role", "recorded_by"), "x"),
    "organisation_path": "/x/",
    "shift_start": "2026-05-03T09:00:00+00:00",
    "shift_end": "2026-05-03T11:30:00+00:00",
    "check_in_at": "2026-05-03T08:38:00+00:00",
    "check_out_at": "2026-05-03T11:47:00+00:00",
    "checked_in_by": "qr",
    "checked_out_by": "qr",
    "revision": 1,
    "void": False,
    "reason": None,
}


@pytest.mark.parametrize(
    ("rules", "credited"),
    [
        (Rules(), 165),
        (Rules(grace_before=60, grace_after=60), 189),
        (Rules(step=30), 150),
        (Rules(step=30, rounding="nearest", minimum_share=100), 180),
        (Rules(break_after=120, break_minutes=20, step=10, travel_minutes=15), 155),
        (Rules(travel_minutes=30, day_limit=120), 120),
    ],
)
def test_steps_add_up_to_what_the_ledger_credits(rules: Rules, credited: int) -> None:
    stint = build_stint(ATTENDANCE, rules, UTC)
    *steps, total = work_example(rules)
    assert count_all([stint], DailyLimits(rules, UTC))["x"].minutes == credited
    assert sum(steps) == total == credited
