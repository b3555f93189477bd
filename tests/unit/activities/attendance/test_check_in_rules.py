"""The rules for checking in, and the reason given for each refusal.

``row()`` is an accepted sign-up for a shift from START (22:00 in Shanghai) to END (02:00).
``make_open_check_in(0)`` is a check-in 0 minutes after START, and ``interval(0, 1)`` a finished
attendance in the same unit. ``pairs`` counts check-ins per local date and ``tries`` counts wrong
six-digit codes; RULES allows 3 check-ins a day and locks out after 5 wrong codes in 10 minutes.
"""

from datetime import timedelta
from typing import Any

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.activities.core.attendance.domain.check_in_rules import (
    NotAccepted,
    NotSignedUp,
    PairsUsed,
    ShiftCancelled,
    TooEarly,
    TooLate,
    TooManyTries,
    check_in_refusal,
    count_check_ins,
    lockout_refusal,
    own_code_refusal,
    shares_a_day,
)
from tests.unit.activities.sign_up_rows import END, RULES, START, interval, make_open_check_in, row

MINUTE = timedelta(minutes=1)


@pytest.mark.parametrize(
    ("sign_up", "refusal"),
    [
        (None, NotSignedUp),
        (row(status="applied"), NotAccepted),
        (row(status="waitlisted"), NotAccepted),
        (row(status="declined"), NotAccepted),
        (row(status="withdrawn"), NotAccepted),
        (row(status="cancelled"), ShiftCancelled),
        (row(status="no_show"), TooLate),
        (row(opens_at=START + MINUTE), TooEarly),
        (row(end=START), TooLate),
        (row(pairs={"2025-11-22": 3}), PairsUsed),
    ],
)
def test_each_refusal_has_a_message_in_both_languages(
    sign_up: Any, refusal: type[Exception]
) -> None:
    error = check_in_refusal(sign_up, START, RULES)
    assert type(error) is refusal
    assert "{" not in error.text("zh") + error.text("en")  # type: ignore[union-attr]


@given(st.integers(-60, 239))
def test_check_in_is_open_from_an_hour_before_the_start_until_the_end(minute: int) -> None:
    assert check_in_refusal(row(), START + minute * MINUTE, RULES) is None


@given(st.integers(-10_000, -61) | st.integers(240, 10_000))
def test_check_in_is_refused_outside_the_window(minute: int) -> None:
    refusal = check_in_refusal(row(), START + minute * MINUTE, RULES)
    assert type(refusal) is (TooEarly if minute < 0 else TooLate)


def test_refusal_shows_local_time() -> None:
    refusal = check_in_refusal(row(), START - 61 * MINUTE, RULES)
    assert refusal is not None
    assert "2025年11月22日 21:00" in refusal.text("zh")


def test_repeated_check_in_is_not_refused_after_the_end() -> None:
    assert check_in_refusal(row(open=make_open_check_in(0)), END + MINUTE, RULES) is None


def test_daily_limit_counts_by_local_date() -> None:
    full_before_midnight = row(pairs={"2025-11-22": 3})
    assert isinstance(check_in_refusal(full_before_midnight, START, RULES), PairsUsed)
    after_midnight = START + timedelta(hours=2)  # 00:00 on the 23rd in Shanghai
    assert isinstance(
        check_in_refusal(full_before_midnight, after_midnight - MINUTE, RULES), PairsUsed
    )
    assert check_in_refusal(full_before_midnight, after_midnight, RULES) is None
    assert count_check_ins(full_before_midnight, "2025-11-23") == 0


def test_daily_limit_includes_other_shifts() -> None:
    assert check_in_refusal(row(pairs={"2025-11-22": 1}), START, RULES, pairs=2) is None
    assert isinstance(check_in_refusal(row(), START, RULES, pairs=3), PairsUsed)


def test_wrong_digits_cause_a_temporary_lockout() -> None:
    guessed = row(tries={"since": START, "count": 5})
    refusal = lockout_refusal(guessed, START + 4 * MINUTE, RULES)
    assert isinstance(refusal, TooManyTries)
    assert refusal.seconds == 360
    assert lockout_refusal(guessed, START + 10 * MINUTE, RULES) is None
    assert lockout_refusal(row(tries={"since": START, "count": 4}), START, RULES) is None
    assert lockout_refusal(row(), START, RULES) is None


def test_volunteer_who_displays_the_code_cannot_use_it() -> None:
    assert own_code_refusal(row()) is None
    assert own_code_refusal(row(shows_code=True)) is not None


def test_shifts_on_the_same_local_date_are_detected() -> None:
    def shift(name: str, begin: int, end: int) -> dict[str, Any]:
        hour = timedelta(hours=1)
        return {"shift_id": name, "start": START + begin * hour, "end": START + end * hour}

    over_midnight, morning_after, two_days_on = (
        shift("a", 0, 4),
        shift("b", 10, 12),
        shift("c", 40, 42),
    )
    hour = timedelta(hours=1)
    assert shares_a_day("a", [over_midnight, morning_after], hour, RULES)
    assert shares_a_day("b", [over_midnight, morning_after], hour, RULES)
    assert not shares_a_day("a", [over_midnight, two_days_on], hour, RULES)
    assert not shares_a_day("a", [over_midnight], hour, RULES)
    just_after_midnight = shift("d", 26, 28)  # opens an hour before, on the day before
    assert shares_a_day("d", [shift("e", 22, 24), just_after_midnight], hour, RULES)


def test_daily_limit_uses_the_counter_and_not_the_intervals() -> None:
    been = row(intervals=[interval(0, 1)] * 3, pairs={"2025-11-22": 2})
    assert check_in_refusal(been, START, RULES) is None
