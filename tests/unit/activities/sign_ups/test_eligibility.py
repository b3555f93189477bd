"""Eligibility rules: age on the local date, the sign-up window and the choice of role."""

from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from services.activities.sign_ups.domain import eligibility
from shared.refusal import Refusal
from shared.time.dates import age_on
from tests.unit.activities.activity_records import NOW, activity, at, shift

ZONE = ZoneInfo("Asia/Shanghai")
ADULT = {"status": "active", "birth_date": "1980-05-04", "qualifications": [], "team_ids": []}


@pytest.mark.parametrize(
    ("born", "day", "age"),
    [
        ("2008-11-23", "2026-11-23", 18),
        ("2008-11-24", "2026-11-23", 17),
        ("2008-02-29", "2026-02-28", 17),
        ("2008-02-29", "2026-03-01", 18),
        ("2008-02-29", "2028-02-29", 20),
        ("2000-01-01", "1999-01-01", -1),
    ],
)
def test_age_counts_completed_years(born: str, day: str, age: int) -> None:
    assert age_on(date.fromisoformat(born), date.fromisoformat(day)) == age


def test_age_uses_the_local_date_of_the_shift() -> None:
    """16:30 UTC is after midnight in Shanghai, where the volunteer has turned 18."""
    late = {"shift_id": "late", "start": datetime(2026, 11, 22, 16, 30, tzinfo=UTC)}
    person = ADULT | {"birth_date": "2008-11-23"}
    published = activity(minimum_age=18)
    eligibility.Requirements(published, ZONE, youngest=6).check(person, late)
    with pytest.raises(eligibility.TooYoung):
        eligibility.Requirements(published, ZoneInfo("Europe/London"), youngest=6).check(
            person, late
        )


def test_young_children_are_flagged_as_accompanied() -> None:
    child = ADULT | {"birth_date": "2018-01-01"}
    assert eligibility.initial_flags({"start": NOW}, child, ZONE, 10) == ["accompanied"]
    assert eligibility.initial_flags({"start": NOW}, ADULT, ZONE, 10) == []


@pytest.mark.parametrize(
    ("published", "now", "refusal"),
    [
        (activity(), at(48.99), None),
        (activity(), at(49), eligibility.ShiftBegun),
        (activity(closes_at=at(10)), at(10), eligibility.WindowClosed),
        (activity(closes_at=at(10)), at(9.99), None),
        (activity(opens_at=at(10)), at(9.99), eligibility.WindowNotOpen),
        (activity(opens_at=at(10)), at(10), None),
        (activity(status="cancelled"), NOW, eligibility.NotOpen),
        (activity(status="ended"), NOW, eligibility.NotOpen),
        (activity(shift(cancelled="雨"), shift(60, 61)), NOW, eligibility.NotOpen),
    ],
)
def test_sign_up_is_allowed_only_within_the_window(
    published: dict, now: datetime, refusal: type[Refusal] | None
) -> None:  # type: ignore[type-arg]
    if refusal is None:
        eligibility.check_window(published, published["shifts"][0], now, ZONE)
    else:
        with pytest.raises(refusal):
            eligibility.check_window(published, published["shifts"][0], now, ZONE)


def test_walk_in_is_allowed_from_check_in_opening_until_shift_end() -> None:
    published, early = activity(), timedelta(minutes=30)
    first = published["shifts"][0]
    for come in (first["start"] - early, first["end"] - timedelta(minutes=1)):
        eligibility.check_walk_in(published, first, come, early)
    for come in (first["start"] - early - timedelta(minutes=1), first["end"]):
        with pytest.raises(eligibility.NotOpen):
            eligibility.check_walk_in(published, first, come, early)


def test_role_is_optional_only_when_the_shift_has_one() -> None:
    first, two = {"role_id": "1"}, {"role_id": "2"}
    assert eligibility.choose_role({"roles": [first]}, None) == first
    assert eligibility.choose_role({"roles": [first, two]}, "2") == two
    with pytest.raises(eligibility.ChooseRole):
        eligibility.choose_role({"roles": [first, two]}, None)
    with pytest.raises(eligibility.UnknownRole):
        eligibility.choose_role({"roles": [first]}, "2")
