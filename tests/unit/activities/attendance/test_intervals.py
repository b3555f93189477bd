"""Opening, closing and correcting an interval: never negative, overlapping or self-recorded.

An interval is the time from a check-in to its check-out. ``row()`` is VOLUNTEER's accepted sign-up
for a four-hour shift from START to END. ``make_open_check_in(30)`` is a check-in and ``interval(0,
60)`` a finished interval, in minutes after START. ``Correction`` takes the reason, then the new
check-in and check-out; ``correct`` applies it as ORGANISER and returns None if nothing changes.
"""

from datetime import timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.core.attendance.domain.corrections import (
    CheckOutBeforeCheckIn,
    Correction,
    NoSuchAttendance,
    NotOverYet,
    OutsideShift,
    OverlapsAnother,
    apply_correction,
)
from services.activities.core.sign_ups.domain.attendance_payloads import attendance_data
from services.activities.core.sign_ups.domain.intervals import (
    CheckOutForgotten,
    NotCheckedIn,
    OwnAttendance,
    auto_close_interval,
    close_interval,
    may_check_out,
)
from shared.contracts.activities import AttendanceRecorded
from shared.refusal import Changed, Refusal
from tests.unit.activities.sign_up_rows import (
    END,
    START,
    VOLUNTEER,
    ZONE,
    interval,
    make_open_check_in,
    row,
)

MINUTE = timedelta(minutes=1)
LATER = END + timedelta(days=1)
MINUTES = st.integers(-120, 400)
ORGANISER = "9" * 24


def correct(sign_up: dict[str, Any], correction: Correction, by: str = ORGANISER) -> Any:
    return apply_correction(sign_up, "f" * 24, correction, by=by, now=LATER, zone=ZONE)


def test_check_out_is_allowed_repeated_or_refused_by_state() -> None:
    assert may_check_out(row(open=make_open_check_in(0)), END) is True
    assert may_check_out(row(intervals=[interval(0, 60)]), END) is False
    with pytest.raises(NotCheckedIn):
        may_check_out(row(), END)
    with pytest.raises(CheckOutForgotten):
        may_check_out(row(open=make_open_check_in(0)), END + 61 * MINUTE)
    with pytest.raises(CheckOutForgotten):
        may_check_out(row(intervals=[interval(0, 240, checked_out_by="system")]), LATER)


def test_interval_across_midnight_keeps_its_length() -> None:
    closed = close_interval(make_open_check_in(0), START + 200 * MINUTE, "qr", None)
    assert closed["check_out_at"] - closed["check_in_at"] == 200 * MINUTE


@given(MINUTES, MINUTES)
def test_an_interval_is_never_negative(begin: int, end: int) -> None:
    closed = close_interval(make_open_check_in(begin), START + end * MINUTE, "qr", None)
    assert closed["check_out_at"] >= closed["check_in_at"] == START + begin * MINUTE


@pytest.mark.parametrize(
    ("by_opener", "by_closer", "recorded_by"),
    [(None, None, None), ("x", None, "x"), (None, "y", "y"), ("x", "y", "y")],
)
def test_interval_names_the_organiser_who_recorded_it(
    by_opener: Any, by_closer: Any, recorded_by: Any
) -> None:
    closed = close_interval(
        make_open_check_in(0, recorded_by=by_opener), END, "roll_call", by_closer
    )
    assert closed["recorded_by"] == recorded_by


def test_forgotten_check_out_closes_at_shift_end_with_a_valid_event() -> None:
    forgetful = row(open=make_open_check_in(30))
    closed = auto_close_interval(forgetful)
    assert (closed["check_out_at"], closed["checked_out_by"]) == (END, "system")
    assert AttendanceRecorded().validate(attendance_data(forgetful, closed)) == {}


@given(MINUTES, MINUTES, MINUTES, MINUTES)
def test_accepted_correction_is_inside_the_window_and_overlaps_nothing(
    begin: int, end: int, other_begin: int, other_length: int
) -> None:
    other = interval(other_begin, other_begin + abs(other_length), "0" * 24)
    sign_up = row(intervals=[interval(0, 60), other])
    correction = Correction("点错", START + begin * MINUTE, START + end * MINUTE)
    try:
        new = correct(sign_up, correction)
    except Refusal:
        return
    if new is None:
        assert (begin, end) == (0, 60)
        return
    assert sign_up["opens_at"] <= new["check_in_at"] <= new["check_out_at"] <= sign_up["closes_at"]
    assert (
        new["check_out_at"] <= other["check_in_at"] or other["check_out_at"] <= new["check_in_at"]
    )
    assert (new["revision"], new["recorded_by"], new["reason"]) == (2, ORGANISER, "点错")
    assert new["history"][0]["check_out_at"] == START + 60 * MINUTE


def test_only_the_changed_time_is_marked_as_corrected() -> None:
    new = correct(row(intervals=[interval(0, 60)]), Correction("忘记签退", check_out_at=END))
    assert (new["checked_in_by"], new["checked_out_by"]) == ("qr", "correction")


def test_correction_voids_and_restores_an_interval() -> None:
    void = correct(row(intervals=[interval(0, 60)]), Correction("认错人", void=True))
    assert (void["void"], void["revision"], void["check_out_at"]) == (True, 2, START + 60 * MINUTE)
    assert correct(row(intervals=[void]), Correction("再说一遍", void=True)) is None
    back = correct(row(intervals=[void]), Correction("没认错"))
    assert (back["void"], back["revision"], len(back["history"])) == (False, 3, 2)


@pytest.mark.parametrize(
    ("correction", "refusal"),
    [
        (Correction("x", START, START - MINUTE), CheckOutBeforeCheckIn),
        (Correction("x", START - 61 * MINUTE, START), OutsideShift),
        (Correction("x", START, END + 61 * MINUTE), OutsideShift),
        (Correction("x", START + 90 * MINUTE, START + 110 * MINUTE), OverlapsAnother),
        (Correction("x", START, START + 30 * MINUTE, revision=7), Changed),
    ],
)
def test_invalid_correction_times_are_refused(
    correction: Correction, refusal: type[Refusal]
) -> None:
    sign_up = row(intervals=[interval(0, 60), interval(100, 120, "0" * 24)])
    with pytest.raises(refusal) as error:
        correct(sign_up, correction)
    assert "{" not in error.value.text("zh") + error.value.text("en")


def test_own_future_unknown_and_overlapping_corrections_are_refused() -> None:
    sign_up = row(intervals=[interval(0, 60)], open=make_open_check_in(100))
    with pytest.raises(OwnAttendance):
        correct(sign_up, Correction("x", void=True), by=VOLUNTEER)
    with pytest.raises(NotOverYet):
        apply_correction(
            sign_up, "f" * 24, Correction("x", check_out_at=END), by="x", now=START, zone=ZONE
        )
    with pytest.raises(NoSuchAttendance):
        apply_correction(sign_up, "e" * 24, Correction("x"), by="x", now=LATER, zone=ZONE)
    with pytest.raises(OverlapsAnother):
        correct(sign_up, Correction("x", check_out_at=START + 101 * MINUTE))
