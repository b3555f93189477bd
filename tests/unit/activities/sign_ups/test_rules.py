"""Busy times, withdrawal deadlines and repeated sign-ups.

A busy time is a period for which a volunteer has a place; two that overlap clash. ``at(n)`` is n
hours from now, and ``row(2, 4, "other")`` is the accepted sign-up "other" from hour 2 to 4.
``activity()`` allows withdrawal until 60 minutes before the start, and GRACE is the time allowed
after getting a place late (at ``bound_at``). A walk-in is signed up on site by the organiser.
"""

from datetime import UTC, datetime, timedelta
from itertools import pairwise
from typing import Any
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.core.sign_ups.domain import rules
from tests.unit.activities.activity_records import NOW, activity, at
from tests.unit.activities.sign_ups.rules_helpers import row

ZONE = ZoneInfo("Asia/Shanghai")
GRACE = timedelta(minutes=30)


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
    assert refusal.value.text("zh") == "时间与已报名的“讲座”（11月21日 周六 11:00–13:00）重叠。"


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


def test_volunteer_declined_with_permission_can_sign_up_again() -> None:
    rules.check_can_sign_up_again(row(1, 2, status="declined", ended={"again": True}))
    with pytest.raises(rules.WasDeclined):
        rules.check_can_sign_up_again(row(1, 2, status="declined", ended={"again": False}))
    with pytest.raises(rules.AlreadySignedUp):
        rules.check_can_sign_up_again(row(1, 2, status="waitlisted"))


def test_busy_times_are_identified_by_sign_up_id() -> None:
    busy = [rules.busy_entry(row(2, 4, name)) for name in ("id-a", "id-b", "id-c")]
    middle = row(2, 4, "ID-B".lower())  # equal to the stored id, but another object
    assert rules.remove_busy_time(busy, middle) == [busy[0], busy[2]]
    assert [rules.find_clash([entry], middle) for entry in busy] == [busy[0], None, busy[2]]


def test_busy_time_that_ended_earlier_is_dropped() -> None:
    busy = [rules.busy_entry(row(-3, -1, "old"))]
    assert rules.add_busy_time(busy, row(5, 6), NOW) == [rules.busy_entry(row(5, 6))]


def make_attended_sign_up(
    check_out: float, *, void: bool = False, **overrides: Any
) -> dict[str, Any]:
    return row(49, 51, intervals=[{"check_out_at": at(check_out), "void": void}], **overrides)


@pytest.mark.parametrize(
    ("sign_up", "refusal"),
    [
        (row(49, 51, status="withdrawn"), rules.NotLive),
        (row(49, 51, open={"at": at(49)}), rules.HasAttendance),
        (make_attended_sign_up(50), rules.HasAttendance),
        (make_attended_sign_up(50, opens_at=at(48)), rules.HasAttendance),
        (make_attended_sign_up(48, opens_at=at(48)), rules.HasAttendance),
    ],
)
def test_inactive_or_attended_sign_up_cannot_be_withdrawn(
    sign_up: dict[str, Any], refusal: type[Exception]
) -> None:
    assert rules.withdraw_until(activity(), sign_up, GRACE) is None
    with pytest.raises(refusal):
        rules.check_withdrawal(sign_up, None, {}, NOW, ZONE)


def test_void_attendance_or_one_before_a_postponement_does_not_block_withdrawal() -> None:
    assert rules.may_be_released(make_attended_sign_up(50, void=True))
    assert rules.may_be_released(make_attended_sign_up(47, opens_at=at(48)))


@pytest.mark.parametrize(
    ("overrides", "deadline"),
    [
        ({}, 48),
        ({"withdrawal_minutes": 120}, 47),
        ({"bound_at": at(0)}, 48),
        ({"bound_at": at(48)}, 48.5),
        ({"bound_at": at(48.75)}, 49),
    ],
)
def test_late_acceptance_extends_the_withdrawal_deadline_up_to_the_start(
    overrides: dict[str, Any], deadline: float
) -> None:
    assert rules.withdraw_until(activity(), row(49, 51, **overrides), GRACE) == at(deadline)


def test_clashing_sign_up_can_be_withdrawn_until_the_start() -> None:
    busy = [rules.busy_entry(row(50, 52, "other"))]
    assert rules.withdraw_until(activity(), row(49, 51), GRACE, busy) == at(49)


def test_withdrawal_before_the_deadline_is_allowed() -> None:
    contact = {"name": "王", "phone": "123"}
    rules.check_withdrawal(row(49, 51), at(48), contact, at(47), ZONE)
    with pytest.raises(rules.TooLateToWithdraw):
        rules.check_withdrawal(row(49, 51), at(48), contact, at(48.5), ZONE)


def test_only_pending_or_declined_sign_ups_can_be_accepted() -> None:
    for status in ("applied", "declined"):
        rules.check_application(row(1, 2, status=status))
    for status in ("accepted", "waitlisted", "withdrawn", "cancelled"):
        with pytest.raises(rules.NotAnApplication):
            rules.check_application(row(1, 2, status=status))


def test_active_count_adds_accepted_waitlisted_and_pending() -> None:
    assert rules.count_active_sign_ups({"taken": 3, "waiting": 5, "applied": 9}) == 17
