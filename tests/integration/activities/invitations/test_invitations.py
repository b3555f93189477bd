"""Suggestions for a shift, invitations and replies.

``invite`` and ``listed`` act as the organiser on the activity's first shift. ``notified`` returns
the volunteers to whom invitations were sent since the last call. A volunteer gets at most five
invitations in a week.
"""

from concurrent.futures import ThreadPoolExecutor

from services.activities.staffing.invitations.domain import weekly_slots
from shared.contracts.activities_invitations import InvitationSent
from tests.integration.activities.samples import (
    OTHER,
    PATHS,
    shift_fields,
    shift_id_of,
)
from tests.support.pages import open_browser


def invite(service, activity, *people):
    path = f"/shifts/{shift_id_of(activity)}/invitations"
    return service.request("POST", path, {"volunteer_ids": people}, by=service.organiser_headers())


def listed(service, activity, name):
    path = f"/shifts/{shift_id_of(activity)}/{name}"
    return service.request("GET", path, by=service.organiser_headers()).json["items"]


def notified(service):
    events = service.publish_events()
    return sorted(e["data"]["volunteer_id"] for e in events if e["type"] == InvitationSent.type)


def browser(service, headers):
    return open_browser(service.client.application, headers["Authorization"].split()[1], "en")


def test_only_eligible_and_free_people_are_suggested_or_invited(service):
    activity = service.publish_activity(
        qualifications=["急救"],
        minimum_age=18,
        maximum_age=60,
        shifts=[shift_fields(service, places=5)],
    )
    [shift] = service.store.activities.get(activity["activity_id"])["shifts"]
    slots = sorted(weekly_slots(shift, service.context.zone))

    def person(**fields):
        return service.put_volunteer(qualifications=["急救"], **fields)

    expires_today = [{"name": "急救", "until": service.context.today.isoformat()}]
    unsuitable = {
        "qualification_missing": person(qualification_expiry=expires_today),
        "too_young": person(birth_date="2012-01-01"),
        "too_old": person(birth_date="1940-01-01"),
        "not_active": person(status="suspended"),
        "opted_out": person(accepts_invitations=False),
        "unavailable": person(availability=["thu_evening"]),
        "unknown": person(organisation_id=OTHER, organisation_path=PATHS[OTHER]),
        "no_account": person(identified=False),
        "busy": person(),
        "signed_up": person(),
    }
    service.sign_up(shift_id_of(service.publish_activity()), unsuitable["busy"])
    service.sign_up(shift["shift_id"], unsuitable["signed_up"])
    plain, available = person(), person(availability=slots)

    suggestions = listed(service, activity, "suggestions")
    assert [row["volunteer_id"] for row in suggestions] == [available, plain]
    assert suggestions[0]["reasons"] == ["qualified", "available", "same_organisation", "no_clash"]
    result = invite(service, activity, plain, plain, available, *unsuitable.values()).json
    assert {row["reason"]: row["volunteer_id"] for row in result["skipped"]} == unsuitable
    assert result["invited"] == notified(service) == sorted([plain, available])
    assert listed(service, activity, "suggestions") == []
    refused = service.sign_up(shift["shift_id"], unsuitable["qualification_missing"])
    assert refused.status_code == 409


def test_a_listed_person_is_suggested_and_joins_once_she_is_known_to_be_an_adult(service):
    activity = service.publish_activity(minimum_age=18)
    on_list = {"identified": False, "listed": True, "birth_date": "", "sex": ""}
    adult, unknown = service.put_volunteer(**on_list, adult=True), service.put_volunteer(**on_list)
    service.put_volunteer(**on_list | {"birth_date": "2015"}, adult=True)
    assert [row["volunteer_id"] for row in listed(service, activity, "suggestions")] == [adult]
    assert service.sign_up(shift_id_of(activity), adult).status_code == 201
    assert service.sign_up(shift_id_of(activity), unknown).status_code == 409


def test_concurrent_invitations_respect_the_limits(service):
    person, activities = service.put_volunteer(), [service.publish_activity() for _ in range(6)]
    twice_each = [activity for activity in activities for _ in range(2)]
    with ThreadPoolExecutor(4) as pool:
        results = list(
            pool.map(lambda activity: invite(service, activity, person).json, twice_each)
        )
    reasons = sorted(row["reason"] for result in results for row in result["skipped"])
    assert reasons == ["already_invited"] * 5 + ["limit_reached"] * 2
    assert notified(service) == [person] * 5
    service.clock.now = service.from_now(days=7)
    assert invite(service, service.publish_activity(), person).json["invited"] == [person]


def test_invitations_are_sent_and_answered_on_pages(service):
    activity = service.publish_activity(shifts=[shift_fields(service, places=1)])
    people = first, second, third = service.put_volunteers(3)
    page = browser(service, service.organiser_headers()).get(f"/organise/{activity['activity_id']}")
    page = page.click("Invite volunteers", index=0)
    form = next(form for form in page.forms.values() if "note" in form.fields)
    form["volunteer_ids"] = []
    assert "Select at least one person" in form.submit(status=422)
    form["volunteer_ids"], form["note"] = people, "<b>{note}"
    assert "Invitations sent: 3." in form.submit().follow()

    def reply(person, action):
        page = browser(service, service.bearer(person)).get("/my/shifts")
        assert "&lt;b&gt;{note}" in page
        next(form for form in page.forms.values() if form.action.endswith(action)).submit(
            status=303
        )
        assert service.request("GET", "/sign-ups/invitations", by=person).json["items"] == []
        return page

    reply(first, "sign-up")
    reply(second, "decline")
    assert "now full" in reply(third, "sign-up")
    assert [row["status"] for row in service.sign_ups()] == ["accepted", "waitlisted"]
    replies = {
        row["volunteer_id"]: row["status"] for row in listed(service, activity, "invitations")
    }
    assert replies == {first: "signed_up", second: "declined", third: "signed_up"}
    assert invite(service, activity, service.put_volunteer()).status_code == 409


def test_cancelling_an_activity_ends_its_invitations(service):
    activity, person = service.publish_activity(), service.put_volunteer()
    invite(service, activity, person)
    assert len(service.request("GET", "/sign-ups/invitations", by=person).json["items"]) == 1
    service.post_action(activity, "cancel", {"reason": "台风"})
    assert service.request("GET", "/sign-ups/invitations", by=person).json["items"] == []
    assert invite(service, activity, service.put_volunteer()).status_code == 409
