"""Organisers and suspensions remove sign-ups; events name the actor and the reason."""

from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kinds, shift_fields
from tests.integration.activities.scenario import Site


def test_removed_volunteer_may_sign_up_again(office: Office) -> None:
    shift_id, _ = ids(office.published())
    her = office.volunteer()
    row = office.sign_up(shift_id, her).json["sign_up_id"]
    office.publish_events()
    reason = {"reason": "她来电：孩子病了"}
    assert (
        office.ask("POST", f"/sign-ups/{row}/decline", reason, by=office.organiser()).json["status"]
        == "declined"
    )
    [event] = office.publish_events()
    told = {
        name: event["data"][name] for name in ("was", "done_by", "done_by_name", "reason", "again")
    }
    assert (
        told
        == {"was": "accepted", "done_by": "organiser", "done_by_name": "王组织", "again": True}
        | reason
    )
    assert office.sign_up(shift_id, her).json["status"] == "accepted"


def test_organiser_can_bar_a_removed_volunteer_from_signing_up_again(office: Office) -> None:
    shift_id, _ = ids(office.published())
    her = office.volunteer()
    path = f"/sign-ups/{office.sign_up(shift_id, her).json['sign_up_id']}"
    office.ask("POST", f"{path}/decline", {"again": False}, by=office.organiser())
    assert office.sign_up(shift_id, her).status_code == 409
    assert office.ask("POST", f"{path}/accept", by=office.organiser()).json["status"] == "accepted"


def test_declined_applicant_can_be_accepted_later(office: Office) -> None:
    activity = office.published(mode="organiser_chooses")
    her = office.volunteer()
    path = f"/sign-ups/{office.sign_up(ids(activity)[0], her).json['sign_up_id']}"
    office.ask("POST", f"{path}/decline", {}, by=office.organiser())
    assert office.sign_up(ids(activity)[0], her).status_code == 409
    office.publish_events()
    assert office.ask("POST", f"{path}/accept", by=office.organiser()).json["status"] == "accepted"
    [event] = office.publish_events()
    assert (event["type"], event["data"]["restored"]) == ("activities.sign_up_accepted", True)
    counter = office.store.places.list_for_activities([activity["activity_id"]])[0]
    assert (counter["taken"], counter["applied"]) == (1, 0)


def test_organiser_withdraws_for_a_volunteer_after_the_deadline(office: Office) -> None:
    """Also after the deadline: whoever calls in time is no absentee."""
    shift_id, _ = ids(office.published(shifts=[shift_fields(office, 30)]))
    her = office.volunteer()
    row = office.sign_up(shift_id, her).json["sign_up_id"]
    office.publish_events()
    office.clock.advance(hours=29)
    body = {"reason": "孩子病了"}
    answer = office.ask("POST", f"/sign-ups/{row}/withdraw", body, by=office.organiser())
    assert answer.json["status"] == "withdrawn"
    [event] = office.publish_events()
    assert (event["data"]["done_by"], event["data"]["reason"]) == ("organiser", "孩子病了")


def test_suspension_withdraws_the_place_and_return_restores_it(office: Office) -> None:
    shift_id, _ = ids(office.published())
    her = office.volunteer()
    row = office.sign_up(shift_id, her).json["sign_up_id"]
    office.publish_events()
    why = {"change": "suspended", "reason": "材料不全"}
    office.volunteer(her, status="suspended", revision=2, **why)
    [event] = office.publish_events()
    assert (event["data"]["done_by"], event["data"]["reason"]) == ("suspension", "材料不全")
    office.volunteer(her, status="active", change="returned", revision=3)
    office.volunteer(her, status="active", change="details", revision=4)
    [event] = office.publish_events()
    assert (event["type"], event["data"]["restored"]) == ("activities.sign_up_accepted", True)
    assert office.row(row)["status"] == "accepted"


def test_volunteer_suspended_on_site_is_credited_until_then(office: Office) -> None:
    site = Site(office, people=1, length=4)
    her = site.people[0]
    site.come(her)
    site.later(hours=1)
    office.volunteer(her, status="suspended", change="suspended", revision=2)
    events = office.publish_events()
    assert sorted(kinds(events)) == ["attendance_recorded", "sign_up_withdrawn"]
    assert (site.row()["open"], site.row()["status"]) == (None, "withdrawn")
    assert site.row()["intervals"][0]["check_out_at"] == office.clock.now
