"""Busy times, withdrawal deadlines and repeated sign-ups."""

from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.sign_ups.domain import rules
from tests.unit.activities.activity_records import NOW, activity, at

ZONE = ZoneInfo("Asia/Shanghai")
GRACE = timedelta(minutes=30)


def row(start: float, end: float, name: str = "r", **overrides: Any) -> dict[str, Any]:
    return {
        "_id": name,
        "shift_id": "s" + name,
        "activity_title": "讲座",
        "start": at(start),
        "end": at(end),
        "status": "accepted",
        "open": None,
        "intervals": [],
    } | overrides


@pytest.mark.parametrize(
    ("start", "end", "clashes"),
    [(1, 2, False), (2, 4, True), (3, 3.5, True), (0, 9, True), (4, 5, False), (1, 2.01, True)],
)
def test_overlapping_shifts_clash_and_adjacent_shifts_do_not(
    start: float, end: float, clashes: bool
) -> None:
    busy = rules.add_busy_time([], row(2, 4, "other"), NOW)
    assert (rules.find_clash(busy, row(start, end)) is not None) is clashes


def test_clash_refusal_names_the_other_activity() -> None:
    busy = rules.add_busy_time([], row(2, 4, "other"), NOW)
    with pytest.raises(rules.TimesOverlap) as refusal:
        rules.reserve_busy_time(busy, row(3, 5), NOW, ZONE)
    assert (
        refusal.value.text("zh")
        == "时间与已报名的“讲座”（2026-11-21 11:00至2026-11-21 13:00）重叠。"
    )


def test_sign_up_does_not_clash_with_itself() -> None:
    busy = rules.add_busy_time([], row(2, 4), NOW)
    assert rules.reserve_busy_time(busy, row(3, 5), NOW, ZONE)[0]["start"] == at(3)
    assert rules.remove_busy_time(busy, row(2, 4)) == []


def test_past_busy_times_are_dropped() -> None:
    busy = rules.add_busy_time([], row(-3, 0, "old"), NOW)
    busy = rules.add_busy_time(busy, row(-3, 0.1, "now"), NOW)
    remaining = rules.add_busy_time(busy, row(5, 6), NOW)
    assert [entry["sign_up_id"] for entry in remaining] == ["now", "r"]


@given(
    st.lists(
        st.tuples(st.integers(0, 200), st.integers(1, 20), st.booleans()), min_size=1, max_size=40
    )
)
def test_reserved_busy_times_never_overlap(requests: list[tuple[int, int, bool]]) -> None:
    busy: list[Any] = []
    for number, (start, length, leave) in enumerate(requests):
        candidate = row(start, start + length, str(number))
        try:
            busy = rules.reserve_busy_time(busy, candidate, datetime(2020, 1, 1, tzinfo=UTC), ZONE)
        except rules.TimesOverlap:
            assert any(
                e["start"] < candidate["end"] and candidate["start"] < e["end"] for e in busy
            )
            continue
        if leave:
            busy = rules.remove_busy_time(busy, candidate)
    periods = sorted((entry["start"], entry["end"]) for entry in busy)
    assert all(earlier[1] <= later[0] for earlier, later in pairwise(periods))


@pytest.mark.parametrize(
    ("status", "minutes_before", "is_allowed"),
    [
        ("accepted", 60, True),
        ("accepted", 59, False),
        ("waitlisted", 59, True),
        ("applied", 0, True),
        ("waitlisted", -1, False),
    ],
)
def test_withdrawal_deadline_applies_only_to_accepted_volunteers(
    status: str, minutes_before: int, is_allowed: bool
) -> None:
    now = at(49) - timedelta(minutes=minutes_before)
    sign_up = row(49, 51, status=status)
    call = {"name": "王", "phone": "123"}
    until = rules.withdraw_until(activity(), sign_up, GRACE)
    if is_allowed:
        rules.check_withdrawal(sign_up, until, call, now, ZONE)
    else:
        with pytest.raises(rules.TooLateToWithdraw) as refusal:
            rules.check_withdrawal(sign_up, until, call, now, ZONE)
        assert "王" in refusal.value.text("en")


@pytest.mark.parametrize(
    ("old", "walk_in", "refusal"),
    [
        (None, False, None),
        ("withdrawn", False, None),
        ("declined", False, rules.WasDeclined),
        ("declined", True, None),
        ("accepted", False, rules.AlreadySignedUp),
        ("waitlisted", False, rules.AlreadySignedUp),
        ("waitlisted", True, None),
        ("applied", True, None),
        ("accepted", True, rules.AlreadySignedUp),
        ("cancelled", False, None),
        ("no_show", False, rules.AlreadySignedUp),
    ],
)
def test_earlier_status_decides_whether_a_volunteer_can_sign_up_again(
    old: str | None, walk_in: bool, refusal: type[Exception] | None
) -> None:
    before = None if old is None else row(1, 2, status=old)
    if refusal is None:
        rules.check_can_sign_up_again(before, walk_in=walk_in)
    else:
        with pytest.raises(refusal):
            rules.check_can_sign_up_again(before, walk_in=walk_in)
