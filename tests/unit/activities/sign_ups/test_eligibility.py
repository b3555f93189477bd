"""Eligibility rules: age on the local date, the sign-up window and the choice of role.

``at(n)`` is n hours after NOW (2026-11-21). ``activity()`` is published, with a shift from hour 49
to 51; ``shift(60, 61)`` is another. Nobody under 6 may sign up, and children under 10 are flagged
as accompanied. A walk-in is a volunteer whom the organiser signs up on site; ``word`` records the
consent of a volunteer whom an organiser added.
"""

from datetime import UTC, date, datetime, timedelta
from typing import Any
from zoneinfo import ZoneInfo

import pytest

from services.activities.core.sign_ups.domain import eligibility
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
        (activity(opens_at=at(10)), at(11), None),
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


SIGN_UP = {"shift_id": "1"}  # for the shift of ``activity()``, on 2026-11-23


def requirements(**limits: Any) -> eligibility.Requirements:
    return eligibility.Requirements(activity(**limits), ZONE, 6, frozenset({"dissolved"}))


@pytest.mark.parametrize(
    ("limits", "details", "unmet"),
    [
        ({}, {"birth_date": "2020-11-23"}, []),
        ({}, {"birth_date": "2020-11-24"}, ["too_young"]),
        ({"minimum_age": 3}, {"birth_date": "2020-11-24"}, ["too_young"]),
        ({"minimum_age": 18}, {"birth_date": "2008-11-23"}, []),
        ({"minimum_age": 18}, {"birth_date": "2012-01-01"}, ["too_young"]),
        ({"maximum_age": 60}, {}, []),
        ({}, {"birth_date": ""}, ["age_unknown"]),
        ({"maximum_age": 60}, {"birth_date": "1970"}, []),
        ({"maximum_age": 60}, {"birth_date": "1965-11"}, ["age_unknown"]),
        ({"minimum_age": 18}, {"birth_date": "2008"}, ["age_unknown"]),
        ({"minimum_age": 18}, {"birth_date": "2009"}, ["too_young"]),
        ({"maximum_age": 60}, {"birth_date": "1965-11-24"}, []),
        ({"maximum_age": 60}, {"birth_date": "1965-11-23"}, ["too_old"]),
        ({"team_ids": ["a", "b"]}, {"team_ids": ["b"]}, []),
        ({"team_ids": ["a"]}, {"team_ids": ["b"]}, ["not_in_team"]),
        ({"team_ids": ["dissolved"]}, {"team_ids": ["dissolved"]}, ["not_in_team"]),
        ({"team_ids": ["a"]}, {"team_ids": ["dissolved"]}, ["not_in_team"]),
        ({"qualifications": ["急救"]}, {"qualifications": ["急救"]}, []),
        (
            {"qualifications": ["急救", "驾驶"]},
            {"qualifications": ["急救"]},
            ["qualification_missing"],
        ),
        ({"team_ids": ["a"], "maximum_age": 30}, {}, ["not_in_team", "too_old"]),
    ],
)
def test_unmet_requirements_are_listed(
    limits: dict[str, Any], details: dict[str, Any], unmet: list[str]
) -> None:
    assert requirements(**limits).unmet(ADULT | details, SIGN_UP) == unmet
    assert requirements(**limits).are_met(ADULT | details, SIGN_UP) is (not unmet)


@pytest.mark.parametrize("status", ["suspended", "left"])
def test_inactive_volunteer_is_not_eligible(status: str) -> None:
    assert not requirements().are_met(ADULT | {"status": status}, SIGN_UP)
    with pytest.raises(eligibility.NotActive):
        requirements().check(ADULT | {"status": status}, SIGN_UP)


@pytest.mark.parametrize(
    ("fields", "unmet"),
    [
        ({"team_waived": True}, []),
        ({"word": "电话中同意"}, []),
        ({"marks": ["walk_in"]}, []),
        ({"team_waived": False, "marks": ["walk_in"]}, ["not_in_team"]),
    ],
)
def test_organiser_can_waive_the_team_requirement(fields: dict[str, Any], unmet: list[str]) -> None:
    assert requirements(team_ids=["a"]).unmet(ADULT, SIGN_UP | fields) == unmet


def test_age_is_checked_on_the_current_date_of_the_chosen_shift() -> None:
    limits = requirements(minimum_age=18, shifts=[shift(), shift(73, 75), shift(97, 99)])
    turns_18_on_second_day = ADULT | {"birth_date": "2008-11-24"}
    assert [
        limits.are_met(turns_18_on_second_day, {"shift_id": chosen["shift_id"], "start": NOW})
        for chosen in limits.activity["shifts"]
    ] == [False, True, True]


def test_volunteer_is_too_young_for_a_shift_listed_after_a_later_one() -> None:
    shifts = [shift(73, 75) | {"shift_id": "2"}, shift() | {"shift_id": "1"}]
    limits = eligibility.Requirements(activity(minimum_age=18) | {"shifts": shifts}, ZONE, 6)
    assert limits.unmet(ADULT | {"birth_date": "2008-11-24"}, SIGN_UP) == ["too_young"]


def test_child_is_unaccompanied_from_the_threshold_birthday() -> None:
    ten_today = ADULT | {"birth_date": "2016-11-21"}
    assert eligibility.initial_flags({"start": NOW}, ten_today, ZONE, 10) == []


@pytest.mark.parametrize(
    ("published", "now", "refusal"),
    [
        (activity(), at(50), eligibility.ShiftBegun),
        (activity(closes_at=at(10)), at(11), eligibility.WindowClosed),
        (activity(status="draft"), NOW, eligibility.NotOpen),
    ],
)
def test_sign_up_stays_closed_after_the_window_and_for_drafts(
    published: dict[str, Any], now: datetime, refusal: type[Refusal]
) -> None:
    with pytest.raises(refusal):
        eligibility.check_window(published, published["shifts"][0], now, ZONE)


def test_walk_in_is_allowed_for_an_ended_activity_but_not_a_cancelled_one() -> None:
    def check(stored: dict[str, Any], hours: float = 50) -> None:
        eligibility.check_walk_in(stored, stored["shifts"][0], at(hours), timedelta())

    check(activity(status="ended"))
    for stored in (
        activity(status="cancelled"),
        activity(shift(cancelled="雨"), shift(60, 61), status="ended"),
    ):
        with pytest.raises(eligibility.NotOpen):
            check(stored)
    with pytest.raises(eligibility.NotOpen):
        check(activity(), hours=52)


def test_volunteer_can_be_added_only_until_the_shift_ends() -> None:
    eligibility.check_not_ended(shift(), at(50.99))
    for now in (at(51), at(52)):
        with pytest.raises(eligibility.ShiftOver):
            eligibility.check_not_ended(shift(), now)
