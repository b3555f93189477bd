"""An activity's requirements and sign-up window."""

from typing import Any

import pytest

from shared.ids import new_id
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_and_role_ids,
    shift_id_of,
)


@pytest.mark.parametrize(
    ("limits", "person", "expected"),
    [
        ({"minimum_age": 18}, {"birth_date": "2008-11-24"}, "too-young"),
        ({"minimum_age": 18}, {"birth_date": "2008-11-23"}, None),
        ({"maximum_age": 60}, {"birth_date": "1965-11-23"}, "too-old"),
        ({"maximum_age": 60}, {"birth_date": "1965-11-24"}, None),
        ({}, {"birth_date": "2021-01-01"}, "too-young"),
        ({"qualifications": ["急救证"]}, {}, "qualification-missing"),
        ({"qualifications": ["急救证"]}, {"qualifications": ["急救证", "律师证"]}, None),
        ({"team_ids": ["7e" * 12]}, {}, "teams-only"),
        ({"team_ids": ["7e" * 12]}, {"team_ids": ["7e" * 12]}, None),
        ({}, {"status": "suspended"}, "not-active"),
        ({}, {"status": "left"}, "not-active"),
    ],
)
def test_sign_up_checks_age_qualification_team_and_status(
    service: ActivitiesService, limits: dict[str, Any], person: dict[str, Any], expected: str | None
) -> None:
    """The shift is on 2026-11-23 in Shanghai."""
    service.put_team("7e" * 12)
    shift_id, _ = shift_and_role_ids(service.publish_activity(**limits))
    response = service.sign_up(shift_id, service.put_volunteer(**person))
    if expected is None:
        assert response.status_code == 201, response.json
    else:
        assert problem_type(response) == expected


def test_sign_up_is_allowed_only_within_the_window(service: ActivitiesService) -> None:
    activity = service.publish_activity(
        opens_at=service.from_now(hours=1).isoformat(),
        closes_at=service.from_now(hours=2).isoformat(),
    )
    shift_id, _ = shift_and_role_ids(activity)
    person = service.put_volunteer()
    early = service.sign_up(shift_id, person)
    assert problem_type(early) == "window-not-open"
    assert "2026年11月21日 10:00" in early.json["detail"]
    service.clock.advance(hours=2)
    assert problem_type(service.sign_up(shift_id, person)) == "window-closed"
    service.clock.advance(minutes=-1)
    assert service.sign_up(shift_id, person).status_code == 201


def test_sign_up_is_refused_after_the_shift_begins(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    service.clock.advance(hours=49)
    assert problem_type(service.sign_up(shift_id, service.put_volunteer())) == "shift-begun"


def test_draft_or_unknown_shift_gives_404(service: ActivitiesService) -> None:
    person = service.put_volunteer()
    for shift_id in (shift_id_of(service.create_draft()), new_id(), "nonsense"):
        response = service.sign_up(shift_id, person)
        assert (response.status_code, problem_type(response)) == (404, "no-such-shift")


def test_volunteer_not_yet_replicated_gets_503(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    response = service.sign_up(shift_id, new_id())
    assert (response.status_code, response.headers["Retry-After"]) == (503, "1")
