"""Birth dates, age limits and volunteer numbers."""

import random
from datetime import date

import pytest
from hypothesis import given
from hypothesis import strategies as st

from services.volunteers.core.people.domain.documents import (
    AgeLimits,
    CompanionNeeded,
    GuardianNeeded,
    TooYoung,
    check_age,
    must_be_accompanied,
)
from services.volunteers.core.records.domain.formats import (
    DayInFuture,
    NoSuchDay,
    check_digit,
    is_volunteer_number,
    new_number,
    parse_date,
)
from shared.time.dates import age_on

TODAY = date(2026, 11, 21)
GUARDIAN = {"accompanies": False}


@pytest.mark.parametrize(
    "text",
    ["1980-02-01", "1980/2/1", "1980.02.01", "1980年2月1日", "19800201", "１９８０－０２－０１"],
)
def test_common_date_formats_are_parsed(text: str) -> None:
    assert parse_date(text) == date(1980, 2, 1)


@pytest.mark.parametrize(
    "text", ["1980-02-30", "1899-12-31", "75-12-24", "1980-13-01", "", "tomorrow", "1980-02-01T00"]
)
def test_invalid_date_is_refused_without_echoing_it(text: str) -> None:
    with pytest.raises(NoSuchDay) as error:
        parse_date(text)
    assert error.value.field == "birth_date"
    assert not text or text not in error.value.text("en") + error.value.text("zh")


def test_age_counts_completed_years() -> None:
    assert age_on(date(2012, 11, 21), TODAY) == 14
    assert age_on(date(2012, 11, 22), TODAY) == 13
    assert age_on(date(2012, 2, 29), date(2026, 2, 28)) == 13
    assert age_on(date(2012, 2, 29), date(2026, 3, 1)) == 14


def test_age_limits_require_a_guardian_or_a_companion() -> None:
    check_age(date(2012, 11, 21), TODAY, None, AgeLimits())
    with pytest.raises(GuardianNeeded):
        check_age(date(2012, 11, 22), TODAY, None, AgeLimits())
    check_age(date(2012, 11, 22), TODAY, GUARDIAN, AgeLimits())
    with pytest.raises(CompanionNeeded):
        check_age(date(2016, 11, 22), TODAY, GUARDIAN, AgeLimits())
    check_age(date(2016, 11, 22), TODAY, {"accompanies": True}, AgeLimits())
    with pytest.raises(TooYoung):
        check_age(date(2020, 11, 22), TODAY, {"accompanies": True}, AgeLimits())
    with pytest.raises(DayInFuture):
        check_age(date(2026, 11, 22), TODAY, None, AgeLimits())
    check_age(date(2020, 11, 22), TODAY, None, AgeLimits(minimum=3, accompanied=3, guardian=5))


def test_companion_is_not_needed_from_the_tenth_birthday() -> None:
    born = date(2016, 11, 22)
    assert must_be_accompanied(born, TODAY, AgeLimits())
    assert not must_be_accompanied(born, date(2026, 11, 22), AgeLimits())


@given(st.integers(0, 2**32))
def test_check_digit_detects_any_single_wrong_digit(seed: int) -> None:
    number = new_number(random.Random(seed).randrange)
    assert len(number) == 12
    assert number[0] != "0"
    assert is_volunteer_number(number)
    for place, digit in enumerate(number):
        wrong = number[:place] + str((int(digit) + 1) % 10) + number[place + 1 :]
        assert not is_volunteer_number(wrong)


def test_check_digit_matches_the_iso_example() -> None:
    assert check_digit("0794") == "5"  # ISO 7064, MOD 11,10
    assert not is_volunteer_number("１２３４５６７８９０１２")
    assert not is_volunteer_number("12")
