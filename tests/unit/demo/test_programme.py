"""The demo's programme covers its scenarios with valid activities.

``PROGRAMME`` lists the activities that `kindhours demo` simulates. Each has a ``scenario``, the
feature it exercises ("" for an ordinary activity), and its numbers of places and sign-ups scale
with the number of volunteers.
"""

from datetime import UTC, datetime

import pytest

from deploy.demo.programme import (
    MIN_PLACES_FOR_LOCATION,
    PROGRAMME,
    build_draft,
    places_per_shift,
    sign_ups_per_shift,
)
from services.activities.core.programme.schemas import NewActivity

FIRST_DAY = datetime(2026, 11, 22, tzinfo=UTC)
TOWNS = [f"镇{number}" for number in range(12)]
SCENARIOS = {"launch", "roll", "choose", "oversubscribed", "location", "two_shifts", "night"}
SCENARIOS |= {"camp", "pairs", "qualified", "cancelled", "team", "changed"}


def test_there_are_33_activities_that_cover_every_scenario() -> None:
    assert len(PROGRAMME) == 33
    assert {script.scenario for script in PROGRAMME} == SCENARIOS | {""}
    assert len({script.title for script in PROGRAMME}) == 33


@pytest.mark.parametrize("volunteers", [60, 300, 3_000])
def test_the_api_accepts_every_draft(volunteers: int) -> None:
    for script in PROGRAMME:
        body = build_draft(script, FIRST_DAY, "0" * 24, volunteers, TOWNS)
        assert NewActivity().validate(body) == {}
        places = sum(role["places"] for role in body["shifts"][0]["roles"])
        assert places >= places_per_shift(script, volunteers)
        if script.scenario == "location":
            assert places >= MIN_PLACES_FOR_LOCATION


def test_oversubscribed_activities_have_a_waitlist() -> None:
    popular = [script for script in PROGRAMME if script.scenario == "oversubscribed"]
    assert all(sign_ups_per_shift(script, 60) > places_per_shift(script, 60) for script in popular)


def test_the_camp_is_long_enough_for_a_star() -> None:
    """A volunteer earns the first star rating at 100 hours."""
    [camp] = [script for script in PROGRAMME if script.scenario == "camp"]
    assert sum(hours for _, hours in camp.shifts) > 100
