"""Applications, the organiser's decisions and walk-ins."""

from typing import Any

import pytest

from services.activities.sign_ups.domain.rules import ShiftFull, TimesOverlap
from services.activities.sign_ups.operations.sign_up import SignUpRequest, sign_up
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ORGANISER, ids, problem, shift_fields


@pytest.fixture
def chosen(office: Office) -> dict[str, Any]:
    return office.published(mode="organiser_chooses")


def decide(office: Office, row: str, step: str, **body: Any) -> Any:
    sent = body if step == "decline" else None
    return office.ask("POST", f"/sign-ups/{row}/{step}", sent, by=office.organiser())


def test_organiser_accepts_applicants_up_to_the_places(
    office: Office, chosen: dict[str, Any]
) -> None:
    people = office.volunteers(3)
    answers = [office.sign_up(ids(chosen)[0], person) for person in people]
    assert [a.json["status"] for a in answers] == ["applied"] * 3
    rows = [a.json["sign_up_id"] for a in answers]
    assert decide(office, rows[1], "accept").json["status"] == "accepted"
    full = decide(office, rows[0], "accept")
    assert (full.status_code, problem(full)) == (409, "shift-full")
    assert problem(decide(office, rows[1], "accept")) == "not-an-application"
    declined = decide(office, rows[2], "decline", reason="名额有限")
    assert (declined.json["status"], declined.json["reason"]) == ("declined", "名额有限")
    assert problem(office.sign_up(ids(chosen)[0], people[2])) == "was-declined"
    counter = office.store.places.list_for_activities([chosen["activity_id"]])[0]
    assert {k: counter[k] for k in ("taken", "applied", "waiting")} == {
        "taken": 1, "applied": 1, "waiting": 0,
    }  # fmt: skip
    kinds = [e["type"].split(".")[1] for e in office.publish_events()][1:]
    assert kinds == ["sign_up_received"] * 3 + ["sign_up_accepted", "sign_up_declined"]


def test_clash_is_checked_on_acceptance_and_not_on_application(
    office: Office, chosen: dict[str, Any]
) -> None:
    person = office.volunteer()
    row = office.sign_up(ids(chosen)[0], person).json["sign_up_id"]
    other = office.published(title="讲座", shifts=[shift_fields(office, 50)])
    assert office.sign_up(ids(other)[0], person).status_code == 201
    refused = decide(office, row, "accept")
    assert (refused.status_code, problem(refused)) == (409, "times-overlap")


def test_declining_an_accepted_volunteer_promotes_the_waitlist(office: Office) -> None:
    shift_id, _ = ids(office.published())
    rows = [office.sign_up(shift_id, p).json["sign_up_id"] for p in office.volunteers(2)]
    assert decide(office, rows[0], "decline").json["status"] == "declined"
    assert office.row(rows[1])["status"] == "accepted"


def test_a_suspended_applicant_is_not_accepted(office: Office, chosen: dict[str, Any]) -> None:
    person = office.volunteer()
    row = office.sign_up(ids(chosen)[0], person).json["sign_up_id"]
    office.store.people.rows.update_one({"_id": person}, {"$set": {"status": "suspended"}})
    assert problem(decide(office, row, "accept")) == "not-active"


def test_walk_in_needs_a_free_place_or_the_organisers_override(
    office: Office, chosen: dict[str, Any]
) -> None:
    first, second = office.volunteers(2)
    office.clock.advance(hours=49, minutes=5)
    shift_id, _ = ids(chosen)

    def enter(person: str, **more: Any) -> Any:
        message = SignUpRequest(shift_id, person, signed_up_by=ORGANISER, walk_in=True, **more)
        return sign_up(message, context=office.context)

    row = enter(first)
    assert (row["status"], row["marks"], row["signed_up_by"]) == (
        "accepted",
        ["walk_in"],
        ORGANISER,
    )
    with pytest.raises(ShiftFull):
        enter(second)
    assert enter(second, over_places=True)["marks"] == ["walk_in", "over_places"]


def test_walk_in_with_a_clashing_shift_is_refused(office: Office, chosen: dict[str, Any]) -> None:
    other = office.published(title="讲座", shifts=[shift_fields(office, 50)])
    person = office.volunteer()
    office.sign_up(ids(other)[0], person)
    office.clock.advance(hours=49)
    message = SignUpRequest(ids(chosen)[0], person, signed_up_by=ORGANISER, walk_in=True)
    with pytest.raises(TimesOverlap):
        sign_up(message, context=office.context)
