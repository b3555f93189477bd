"""Applications, the organiser's decisions and walk-ins.

``activity`` has one place, for which volunteers apply; its shift starts in 49 hours. ``decide``
accepts or declines a sign-up, given by id, as the organiser. A walk-in is a volunteer whom the
organiser accepts on site; ``over_places`` allows it when the shift is full.
"""

from typing import Any

import pytest

from services.activities.core.sign_ups.domain.rules import ShiftFull, TimesOverlap
from services.activities.core.sign_ups.operations.sign_up import sign_up
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from shared.security.auth import Identity
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    problem_type,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)


@pytest.fixture
def activity(service: ActivitiesService) -> dict[str, Any]:
    return service.publish_activity(mode="organiser_chooses")


def decide(service: ActivitiesService, row: str, step: str, **body: Any) -> Any:
    sent = body if step == "decline" else None
    return service.request("POST", f"/sign-ups/{row}/{step}", sent, by=service.organiser_headers())


def test_organiser_accepts_applicants_up_to_the_places(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    people = service.put_volunteers(3)
    responses = [service.sign_up(shift_id_of(activity), person) for person in people]
    assert [a.json["status"] for a in responses] == ["applied"] * 3
    rows = [a.json["sign_up_id"] for a in responses]
    assert decide(service, rows[1], "accept").json["status"] == "accepted"
    full = decide(service, rows[0], "accept")
    assert (full.status_code, problem_type(full)) == (409, "shift-full")
    assert problem_type(decide(service, rows[1], "accept")) == "not-an-application"
    declined = decide(service, rows[2], "decline", reason="名额有限")
    assert (declined.json["status"], declined.json["reason"]) == ("declined", "名额有限")
    assert problem_type(service.sign_up(shift_id_of(activity), people[2])) == "was-declined"
    counter = service.store.places.list_for_activities([activity["activity_id"]])[0]
    assert {k: counter[k] for k in ("taken", "applied", "waiting")} == {
        "taken": 1, "applied": 1, "waiting": 0,
    }  # fmt: skip
    kinds = [e["type"].split(".")[1] for e in service.publish_events()][1:]
    assert kinds == ["sign_up_received"] * 3 + ["sign_up_accepted", "sign_up_declined"]


def test_clash_is_checked_on_acceptance_and_not_on_application(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    person = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), person).json["sign_up_id"]
    other = service.publish_activity(title="讲座", shifts=[shift_fields(service, 50)])
    assert service.sign_up(shift_id_of(other), person).status_code == 201
    refused = decide(service, sign_up_id, "accept")
    assert (refused.status_code, problem_type(refused)) == (409, "times-overlap")


def test_declining_an_accepted_volunteer_promotes_the_waitlist(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    rows = [service.sign_up(shift_id, p).json["sign_up_id"] for p in service.put_volunteers(2)]
    assert decide(service, rows[0], "decline").json["status"] == "declined"
    assert service.get_sign_up(rows[1])["status"] == "accepted"


def test_a_suspended_applicant_is_not_accepted(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    person = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id_of(activity), person).json["sign_up_id"]
    service.store.people.rows.update_one({"_id": person}, {"$set": {"status": "suspended"}})
    assert problem_type(decide(service, sign_up_id, "accept")) == "not-active"


def test_walk_in_needs_a_free_place_or_the_organisers_override(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    first, second = service.put_volunteers(2)
    service.clock.advance(hours=49, minutes=5)
    shift_id, _ = shift_and_role_ids(activity)

    def enter(person: str, **overrides: Any) -> Any:
        message = SignUpRequest(
            shift_id, person, organiser=Identity(ORGANISER, ""), walk_in=True, **overrides
        )
        return sign_up(message, context=service.context)

    row = enter(first)
    assert (row["status"], row["marks"], row["signed_up_by"]) == (
        "accepted",
        ["walk_in"],
        ORGANISER,
    )
    with pytest.raises(ShiftFull):
        enter(second)
    assert enter(second, over_places=True)["marks"] == ["walk_in", "over_places"]


def test_walk_in_with_a_clashing_shift_is_refused(
    service: ActivitiesService, activity: dict[str, Any]
) -> None:
    other = service.publish_activity(title="讲座", shifts=[shift_fields(service, 50)])
    person = service.put_volunteer()
    service.sign_up(shift_id_of(other), person)
    service.clock.advance(hours=49)
    message = SignUpRequest(
        shift_id_of(activity), person, organiser=Identity(ORGANISER, ""), walk_in=True
    )
    with pytest.raises(TimesOverlap):
        sign_up(message, context=service.context)
