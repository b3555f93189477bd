"""Withdrawal and promotion from the waitlist.

The county's organiser (王组织) manages the activities, which by default have one shift that starts
in 49 hours and has one place.
``shift_fields(service, 50, 2)`` starts in 50 hours and lasts 2. A volunteer's ``busy`` list holds
the times for which she has a place. The sweep is the job that fills free places from waitlists.
"""

from services.activities.core.sign_ups.operations.waitlist import (
    promote_waitlisted,
    sweep_waitlists,
)
from services.activities.store import Store
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import (
    problem_type,
    shift_and_role_ids,
    shift_body,
    shift_fields,
    shift_id_of,
)
from tests.support.contexts import make_context
from tests.support.database_commands import record_commands


def test_withdrawal_promotes_the_first_waitlisted_volunteer(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    people = service.put_volunteers(3)
    rows = [service.sign_up(shift_id, person).json["sign_up_id"] for person in people]
    service.publish_events()
    given = service.request("POST", f"/sign-ups/{rows[0]}/withdraw", by=people[0])
    assert (given.status_code, given.json["status"]) == (200, "withdrawn")
    assert [service.get_sign_up(row)["status"] for row in rows] == [
        "withdrawn",
        "accepted",
        "waitlisted",
    ]
    items = service.request("GET", "/sign-ups/mine", by=people[2]).json["items"]
    assert [item["position"] for item in items] == [1]
    kinds = [e["type"].split(".")[1] for e in service.publish_events()]
    assert sorted(kinds) == ["sign_up_moved_up", "sign_up_withdrawn"]
    again = service.sign_up(shift_id, people[0])
    assert (again.json["status"], again.json["position"]) == ("waitlisted", 2)


def test_late_withdrawal_says_whom_to_call(service: ActivitiesService) -> None:
    activity = service.publish_activity(withdrawal_minutes=60, contact="010-5550 1234")
    shift_id, _ = shift_and_role_ids(activity)
    taker, waiter = service.put_volunteers(2)
    rows = [service.sign_up(shift_id, p).json["sign_up_id"] for p in (taker, waiter)]
    service.clock.advance(hours=48, seconds=1)
    late = service.request("POST", f"/sign-ups/{rows[0]}/withdraw", by=taker)
    assert (late.status_code, problem_type(late)) == (409, "too-late-to-withdraw")
    assert "王组织" in late.json["detail"]
    assert "010-5550 1234" in late.json["detail"]
    english = service.request(
        "POST", f"/sign-ups/{rows[0]}/withdraw", by=taker, **{"Accept-Language": "en"}
    )
    assert "23 Nov 2026, 09:00" in english.json["detail"]
    waiting = service.request("POST", f"/sign-ups/{rows[1]}/withdraw", by=waiter)
    assert waiting.status_code == 200


def test_volunteer_can_withdraw_only_their_own_sign_up_and_only_once(
    service: ActivitiesService,
) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity())
    person, other = service.put_volunteers(2)
    sign_up_id = service.sign_up(shift_id, person).json["sign_up_id"]
    assert service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=other).status_code == 404
    assert service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=person).status_code == 200
    again = service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=person)
    assert (again.status_code, problem_type(again)) == (409, "not-live")


def test_checked_in_volunteer_cannot_withdraw(service: ActivitiesService) -> None:
    shift_id, _ = shift_and_role_ids(service.publish_activity(withdrawal_minutes=0))
    person = service.put_volunteer()
    sign_up_id = service.sign_up(shift_id, person).json["sign_up_id"]
    service.store.sign_ups.rows.update_one(
        {"_id": sign_up_id}, {"$set": {"open": {"at": service.from_now()}}}
    )
    response = service.request("POST", f"/sign-ups/{sign_up_id}/withdraw", by=person)
    assert problem_type(response) == "has-attendance"


def test_promotion_skips_a_volunteer_with_a_clashing_shift(service: ActivitiesService) -> None:
    full = service.publish_activity(shifts=[shift_fields(service, 50, 2)])
    elsewhere = service.publish_activity(title="讲座", shifts=[shift_fields(service, 51, 2)])
    first, busy, third = service.put_volunteers(3)
    rows = [service.sign_up(shift_id_of(full), p).json["sign_up_id"] for p in (first, busy, third)]
    other = service.sign_up(shift_id_of(elsewhere), busy)
    assert other.json["status"] == "accepted"
    service.request("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    assert [service.get_sign_up(r)["status"] for r in rows] == [
        "withdrawn",
        "waitlisted",
        "accepted",
    ]
    assert service.request("GET", "/sign-ups/mine", by=busy).json["items"][0]["position"] == 1


def test_long_waitlist_is_read_with_few_queries(service: ActivitiesService, mongo_uri: str) -> None:
    """One query per volunteer would time out the transaction on a waitlist of 3,000."""
    full = service.publish_activity(shifts=[shift_fields(service, 50, 2)])
    first, *busy = service.put_volunteers(40)
    rows = [
        service.sign_up(shift_id_of(full), person).json["sign_up_id"] for person in (first, *busy)
    ]
    place = service.get_sign_up(rows[0])
    taken = {"sign_up_id": "x", "start": place["start"], "end": place["end"], "title": "讲座"}
    service.store.people.rows.update_many({"_id": {"$in": busy}}, {"$set": {"busy": [taken]}})
    service.request("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    with record_commands(mongo_uri, service.store.database.name) as (database, commands):
        place_id = f"{place['shift_id']}:{place['role_id']}"
        assert (
            promote_waitlisted(
                place_id,
                context=make_context(
                    store=Store(database), clock=service.clock, settings=service.activity_settings
                ),
            )
            == 0
        )
    assert len(commands.names) < 12


def test_sweep_promotes_a_volunteer_whose_clash_has_gone(service: ActivitiesService) -> None:
    full = service.publish_activity(shifts=[shift_fields(service, 50, 2)])
    elsewhere = service.publish_activity(title="讲座", shifts=[shift_fields(service, 51, 2)])
    first, busy = service.put_volunteers(2)
    rows = [service.sign_up(shift_id_of(full), p).json["sign_up_id"] for p in (first, busy)]
    other = service.sign_up(shift_id_of(elsewhere), busy).json["sign_up_id"]
    service.request("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    assert service.get_sign_up(rows[1])["status"] == "waitlisted"
    service.request("POST", f"/sign-ups/{other}/withdraw", by=busy)
    sweep_waitlists(context=service.context)
    assert service.get_sign_up(rows[1])["status"] == "accepted"


def test_new_sign_up_does_not_jump_the_waitlist(service: ActivitiesService) -> None:
    """A place was added, and the edit has not yet promoted the first waitlisted volunteer."""
    activity = service.publish_activity()
    first, second, newcomer = service.put_volunteers(3)
    for person in (first, second):
        service.sign_up(shift_id_of(activity), person)
    shift = shift_body(activity["shifts"][0])
    shift["roles"][0]["places"] = 2
    assert service.edit_activity(activity, shifts=[shift]).status_code == 200
    came = service.sign_up(shift_id_of(activity), newcomer)
    assert (came.json["status"], came.json["position"]) == ("waitlisted", 1)
    accepted = [r["volunteer_id"] for r in service.sign_ups() if r["status"] == "accepted"]
    assert sorted(accepted) == sorted([first, second])
