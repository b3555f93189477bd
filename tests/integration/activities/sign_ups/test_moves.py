"""Changes after sign-up: a volunteer is moved, the person in charge leaves, or the date changes.

``move`` is the organiser's request to move a sign-up to another role or shift. ORGANISER (王组织)
is the person in charge of each activity. A sign-up's ``open`` is its current check-in. A
volunteer's ``busy`` list holds the times for which she has a place. The sign-up window runs from
``opens_at`` to ``closes_at``.
"""

from typing import Any

from shared.contracts.volunteers import VolunteerChanged
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    ORGANISER,
    TOWN,
    event_names,
    role_id_of,
    shift_body,
    shift_fields,
    shift_id_of,
    volunteer_state,
)
from tests.integration.activities.scenario import ShiftScenario

ROLES = [{"name": "引导", "places": 1}, {"name": "打扫", "places": 1}]


def move(scenario: ShiftScenario, sign_up_id: str, **to: Any) -> Any:
    return scenario.service.request(
        "POST", f"/sign-ups/{sign_up_id}/move", to, by=scenario.organiser_headers()
    )


def two_parallel_shifts(service: ActivitiesService) -> tuple[ShiftScenario, list[str], str]:
    """Check a volunteer in to the first of two parallel shifts; return shift and sign-up ids."""
    two = [shift_fields(service) | {"roles": ROLES}, shift_fields(service, length=3)]
    scenario = ShiftScenario(service, people=0, shifts=two)
    volunteer_id = service.put_volunteer()
    first, second = (shift["shift_id"] for shift in scenario.activity["shifts"])
    row = service.sign_up(first, volunteer_id, role_id_of(scenario.activity)).json["sign_up_id"]
    service.clock.now = service.get_sign_up(row)["start"]
    scenario.check_in(volunteer_id)
    service.publish_events()
    return scenario, [first, second], row


def test_checked_in_volunteer_changes_role_and_stays_checked_in(service: ActivitiesService) -> None:
    scenario, _, row = two_parallel_shifts(service)
    other = role_id_of(scenario.activity, role=1)
    assert move(scenario, row, role_id=other).json["role"] == "打扫"
    assert service.get_sign_up(row)["open"]
    [event] = service.publish_events()
    assert (event["data"]["done_by"], event["data"]["changes"]) == ("organiser", ["role"])
    taken = [r["taken"] for r in get_activity(service, scenario)["shifts"][0]["roles"]]
    assert taken == [0, 1]


def test_checked_in_volunteer_changes_shift_without_a_gap(service: ActivitiesService) -> None:
    scenario, (_, second), row = two_parallel_shifts(service)
    scenario.advance(minutes=30)
    moved = move(scenario, row, shift_id=second)
    assert moved.status_code == 200, moved.json
    old, new = service.get_sign_up(row), service.get_sign_up(moved.json["sign_up_id"])
    assert (old["status"], old["open"], new["status"]) == ("withdrawn", None, "accepted")
    assert old["intervals"][0]["check_out_at"] == new["open"]["at"] == service.clock.now
    assert sorted(event_names(service.publish_events())) == [
        "attendance_recorded",
        "sign_up_rescheduled",
    ]
    scenario.advance(minutes=60)
    out = scenario.roll_call({"sign_up_id": new["_id"], "action": "out"}, shift_id=second)
    assert out.json["rows"][0]["outcome"] == "done", out.json
    busy = service.store.people.require(new["volunteer_id"])["busy"]
    assert [entry["shift_id"] for entry in busy] == [second]


def test_move_to_a_full_role_needs_the_organisers_override(service: ActivitiesService) -> None:
    scenario, (_, second), row = two_parallel_shifts(service)
    assert service.sign_up(second, service.put_volunteer()).status_code in (201, 409)
    service.store.places.rows.update_many({"shift_id": second}, {"$set": {"taken": 1}})
    assert move(scenario, row, shift_id=second).status_code == 409
    assert move(scenario, row, shift_id=second, over_places=True).status_code == 200
    assert move(scenario, row, shift_id=second).status_code == 409, "already moved"


def get_activity(service: ActivitiesService, scenario: ShiftScenario) -> Any:
    return service.request("GET", f"/activities/{scenario.activity_id}").json


def test_contact_of_a_departed_person_in_charge_is_hidden(service: ActivitiesService) -> None:
    without_contact = service.publish_activity()
    with_contact = service.publish_activity(
        contact="138 0013 8000", shifts=[shift_fields(service, hours=73)]
    )
    volunteer_id = service.put_volunteer()
    rows = [
        service.sign_up(shift_id_of(item), volunteer_id).json["sign_up_id"]
        for item in (without_contact, with_contact)
    ]
    gone = volunteer_state(ORGANISER, name="王组织", status="left", revision=9)
    service.deliver(VolunteerChanged, gone)
    for activity in (without_contact, with_contact):
        details = service.request("GET", f"/activities/{activity['activity_id']}").json
        assert (details["person_in_charge"]["name"], details["contact"]) == ("", None)
    contact = service.request("GET", f"/sign-ups/{rows[0]}", by=volunteer_id).json["contact"]
    assert "13800138000" not in str(contact)
    path = f"/{without_contact['organisation_id']}/"
    assert service.store.overview.count_without_person_in_charge([path]) == 0
    above = service.store.activities.require(without_contact["activity_id"])["organisation_path"]
    assert service.store.overview.count_without_person_in_charge([above]) == 2
    new = service.put_volunteer(name="李接手")
    now = service.request("GET", f"/activities/{without_contact['activity_id']}").json
    assert service.edit_activity(now, person_in_charge_id=new).status_code == 200
    assert service.store.overview.count_without_person_in_charge([above]) == 1


def test_roster_date_filter_includes_an_overnight_shift_on_both_days(
    service: ActivitiesService,
) -> None:
    scenario = ShiftScenario(service, people=2, hours=61, length=6)  # 22:00 to 04:00
    path = f"/rosters?organisation_id={TOWN}"
    for since, until, people in (
        ("2026-11-24T00:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 2),
        ("2026-11-23T00:00:00%2B08:00", "2026-11-24T00:00:00%2B08:00", 2),
        ("2026-11-24T04:00:00%2B08:00", "2026-11-25T00:00:00%2B08:00", 0),
        ("2026-11-22T00:00:00%2B08:00", "2026-11-23T00:00:00%2B08:00", 0),
    ):
        url = f"{path}&from={since}&to={until}"
        response = service.request("GET", url, by=scenario.organiser_headers())
        assert len(response.json["items"]) == people, (since, response.json)


def test_sign_up_window_moves_with_a_postponed_activity(service: ActivitiesService) -> None:
    closes = service.from_now(hours=30).isoformat()
    old = service.publish_activity(closes_at=closes)
    shift = shift_body(old["shifts"][0])
    later = {
        "start": service.from_now(days=9).isoformat(),
        "end": service.from_now(days=9.1).isoformat(),
    }
    moved = service.edit_activity(old, shifts=[shift | later], closes_at=closes)
    assert moved.status_code == 200
    service.clock.advance(days=3)
    assert service.sign_up(shift_id_of(old), service.put_volunteer()).status_code == 201


def test_sign_up_window_moves_with_an_activity_brought_forward(service: ActivitiesService) -> None:
    old = service.publish_activity(
        shifts=[shift_fields(service, hours=200)], opens_at=service.from_now(days=5).isoformat()
    )
    shift = shift_body(old["shifts"][0])
    sooner = {
        "start": service.from_now(days=3).isoformat(),
        "end": service.from_now(days=3.1).isoformat(),
    }
    assert service.edit_activity(old, shifts=[shift | sooner]).status_code == 200
    service.clock.advance(days=2)
    assert service.sign_up(shift_id_of(old), service.put_volunteer()).status_code == 201
