"""Organisers and suspensions remove sign-ups; events name the actor and the reason.

The organiser (王组织) removes a volunteer with /decline, where ``again`` says whether the volunteer
may sign up again. ``put_volunteer`` with a higher ``revision`` delivers a change from the
volunteers service, such as a suspension. ``publish_events`` returns the events since its last call.
"""

from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    event_names,
    shift_and_role_ids,
    shift_fields,
    shift_id_of,
)
from tests.integration.activities.scenario import ShiftScenario


def test_removed_volunteer_may_sign_up_again(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id, volunteer_id).json["sign_up_id"]
    service.publish_events()
    reason = {"reason": "她来电：孩子病了"}
    assert (
        service.request(
            "POST", f"/sign-ups/{sign_up_id}/decline", reason, by=service.organiser_headers()
        ).json["status"]
        == "declined"
    )
    [event] = service.publish_events()
    data = {
        name: event["data"][name] for name in ("was", "done_by", "done_by_name", "reason", "again")
    }
    assert (
        data
        == {"was": "accepted", "done_by": "organiser", "done_by_name": "王组织", "again": True}
        | reason
    )
    assert service.sign_up(shift_id, volunteer_id).json["status"] == "accepted"


def test_organiser_can_bar_a_removed_volunteer_from_signing_up_again(
    service: ActivitiesService,
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    volunteer_id = service.put_volunteer()
    path = f"/sign-ups/{service.sign_up(shift_id, volunteer_id).json['sign_up_id']}"
    service.request("POST", f"{path}/decline", {"again": False}, by=service.organiser_headers())
    assert service.sign_up(shift_id, volunteer_id).status_code == 409
    assert (
        service.request("POST", f"{path}/accept", by=service.organiser_headers()).json["status"]
        == "accepted"
    )


def test_declined_applicant_can_be_accepted_later(service: ActivitiesService) -> None:
    activity = service.publish_activity(mode="organiser_chooses")
    volunteer_id = service.put_volunteer()
    path = f"/sign-ups/{service.sign_up(shift_id_of(activity), volunteer_id).json['sign_up_id']}"
    service.request("POST", f"{path}/decline", {}, by=service.organiser_headers())
    assert service.sign_up(shift_id_of(activity), volunteer_id).status_code == 409
    service.publish_events()
    assert (
        service.request("POST", f"{path}/accept", by=service.organiser_headers()).json["status"]
        == "accepted"
    )
    [event] = service.publish_events()
    assert (event["type"], event["data"]["restored"]) == ("activities.sign_up_accepted", True)
    counter = service.store.places.list_for_activities([activity["activity_id"]])[0]
    assert (counter["taken"], counter["applied"]) == (1, 0)


def test_organiser_withdraws_for_a_volunteer_after_the_deadline(service: ActivitiesService) -> None:
    """A volunteer who phones the organiser is not marked as a no-show."""
    shift_id, _ = shift_and_role_ids(service.publish_activity(shifts=[shift_fields(service, 30)]))
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id, volunteer_id).json["sign_up_id"]
    service.publish_events()
    service.clock.advance(hours=29)
    body = {"reason": "孩子病了"}
    response = service.request(
        "POST", f"/sign-ups/{sign_up_id}/withdraw", body, by=service.organiser_headers()
    )
    assert response.json["status"] == "withdrawn"
    [event] = service.publish_events()
    assert (event["data"]["done_by"], event["data"]["reason"]) == ("organiser", "孩子病了")


def test_suspension_withdraws_the_place_and_return_restores_it(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    volunteer_id = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id, volunteer_id).json["sign_up_id"]
    service.publish_events()
    why = {"change": "suspended", "reason": "材料不全"}
    service.put_volunteer(volunteer_id, status="suspended", revision=2, **why)
    [event] = service.publish_events()
    assert (event["data"]["done_by"], event["data"]["reason"]) == ("suspension", "材料不全")
    service.put_volunteer(volunteer_id, status="active", change="returned", revision=3)
    service.put_volunteer(volunteer_id, status="active", change="details", revision=4)
    [event] = service.publish_events()
    assert (event["type"], event["data"]["restored"]) == ("activities.sign_up_accepted", True)
    assert service.get_sign_up(sign_up_id)["status"] == "accepted"


def test_volunteer_suspended_on_site_is_credited_until_then(service: ActivitiesService) -> None:
    scenario = ShiftScenario(service, people=1, length=4)
    volunteer_id = scenario.people[0]
    scenario.check_in(volunteer_id)
    scenario.advance(hours=1)
    service.put_volunteer(volunteer_id, status="suspended", change="suspended", revision=2)
    events = service.publish_events()
    assert sorted(event_names(events)) == ["attendance_recorded", "sign_up_withdrawn"]
    assert (scenario.row()["open"], scenario.row()["status"]) == (None, "withdrawn")
    assert scenario.row()["intervals"][0]["check_out_at"] == service.clock.now
