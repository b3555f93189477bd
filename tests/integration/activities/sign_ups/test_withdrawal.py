"""Withdrawal and promotion from the waitlist."""

from services.activities.sign_ups.operations.waitlist import promote_waitlisted, sweep_waitlists
from services.activities.store import Store
from tests.contexts import context_of
from tests.database_commands import counted
from tests.integration.activities.harness import Office
from tests.integration.activities.samples import ids, kept, problem, shift_fields


def test_withdrawal_promotes_the_first_waitlisted_volunteer(office: Office) -> None:
    shift_id, _ = ids(office.published())
    people = office.volunteers(3)
    rows = [office.sign_up(shift_id, person).json["sign_up_id"] for person in people]
    office.publish_events()
    given = office.ask("POST", f"/sign-ups/{rows[0]}/withdraw", by=people[0])
    assert (given.status_code, given.json["status"]) == (200, "withdrawn")
    assert [office.row(row)["status"] for row in rows] == ["withdrawn", "accepted", "waitlisted"]
    mine = office.ask("GET", "/sign-ups/mine", by=people[2]).json["items"]
    assert [item["position"] for item in mine] == [1]
    kinds = [e["type"].split(".")[1] for e in office.publish_events()]
    assert sorted(kinds) == ["sign_up_moved_up", "sign_up_withdrawn"]
    again = office.sign_up(shift_id, people[0])
    assert (again.json["status"], again.json["position"]) == ("waitlisted", 2)


def test_late_withdrawal_says_whom_to_call(office: Office) -> None:
    activity = office.published(withdrawal_minutes=60, contact="010-5550 1234")
    shift_id, _ = ids(activity)
    taker, waiter = office.volunteers(2)
    rows = [office.sign_up(shift_id, p).json["sign_up_id"] for p in (taker, waiter)]
    office.clock.advance(hours=48, seconds=1)
    late = office.ask("POST", f"/sign-ups/{rows[0]}/withdraw", by=taker)
    assert (late.status_code, problem(late)) == (409, "too-late-to-withdraw")
    assert "王组织" in late.json["detail"]
    assert "010-5550 1234" in late.json["detail"]
    english = office.ask(
        "POST", f"/sign-ups/{rows[0]}/withdraw", by=taker, **{"Accept-Language": "en"}
    )
    assert "2026-11-23 09:00" in english.json["detail"]
    waiting = office.ask("POST", f"/sign-ups/{rows[1]}/withdraw", by=waiter)
    assert waiting.status_code == 200


def test_volunteer_can_withdraw_only_their_own_sign_up_and_only_once(office: Office) -> None:
    shift_id, _ = ids(office.published())
    person, other = office.volunteers(2)
    row = office.sign_up(shift_id, person).json["sign_up_id"]
    assert office.ask("POST", f"/sign-ups/{row}/withdraw", by=other).status_code == 404
    assert office.ask("POST", f"/sign-ups/{row}/withdraw", by=person).status_code == 200
    again = office.ask("POST", f"/sign-ups/{row}/withdraw", by=person)
    assert (again.status_code, problem(again)) == (409, "not-live")


def test_checked_in_volunteer_cannot_withdraw(office: Office) -> None:
    shift_id, _ = ids(office.published(withdrawal_minutes=0))
    person = office.volunteer()
    row = office.sign_up(shift_id, person).json["sign_up_id"]
    office.store.sign_ups.rows.update_one({"_id": row}, {"$set": {"open": {"at": office.at()}}})
    answer = office.ask("POST", f"/sign-ups/{row}/withdraw", by=person)
    assert problem(answer) == "has-attendance"


def test_promotion_skips_a_volunteer_with_a_clashing_shift(office: Office) -> None:
    full = office.published(shifts=[shift_fields(office, 50, 2)])
    elsewhere = office.published(title="讲座", shifts=[shift_fields(office, 51, 2)])
    first, busy, third = office.volunteers(3)
    rows = [office.sign_up(ids(full)[0], p).json["sign_up_id"] for p in (first, busy, third)]
    other = office.sign_up(ids(elsewhere)[0], busy)
    assert other.json["status"] == "accepted"
    office.ask("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    assert [office.row(r)["status"] for r in rows] == ["withdrawn", "waitlisted", "accepted"]
    assert office.ask("GET", "/sign-ups/mine", by=busy).json["items"][0]["position"] == 1


def test_long_waitlist_is_read_with_few_queries(
    office: Office, mongo_uri: str
) -> None:
    """What takes a round trip for each of 3,000 who wait outgrows a transaction's time."""
    full = office.published(shifts=[shift_fields(office, 50, 2)])
    first, *busy = office.volunteers(40)
    rows = [office.sign_up(ids(full)[0], person).json["sign_up_id"] for person in (first, *busy)]
    place = office.row(rows[0])
    taken = {"sign_up_id": "x", "start": place["start"], "end": place["end"], "title": "讲座"}
    office.store.people.rows.update_many({"_id": {"$in": busy}}, {"$set": {"busy": [taken]}})
    office.ask("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    with counted(mongo_uri, office.store.database.name) as (database, commands):
        place_id = f"{place['shift_id']}:{place['role_id']}"
        assert (
            promote_waitlisted(
                place_id,
                context=context_of(store=Store(database), clock=office.clock, settings=office.own),
            )
            == 0
        )
    assert len(commands.names) < 12


def test_sweep_promotes_a_volunteer_whose_clash_has_gone(office: Office) -> None:
    full = office.published(shifts=[shift_fields(office, 50, 2)])
    elsewhere = office.published(title="讲座", shifts=[shift_fields(office, 51, 2)])
    first, busy = office.volunteers(2)
    rows = [office.sign_up(ids(full)[0], p).json["sign_up_id"] for p in (first, busy)]
    other = office.sign_up(ids(elsewhere)[0], busy).json["sign_up_id"]
    office.ask("POST", f"/sign-ups/{rows[0]}/withdraw", by=first)
    assert office.row(rows[1])["status"] == "waitlisted"
    office.ask("POST", f"/sign-ups/{other}/withdraw", by=busy)
    sweep_waitlists(context=office.context)
    assert office.row(rows[1])["status"] == "accepted"


def test_new_sign_up_does_not_jump_the_waitlist(office: Office) -> None:
    """Places were added and the sign-ups have not followed yet: the place is the first one's."""
    activity = office.published()
    first, second, newcomer = office.volunteers(3)
    for person in (first, second):
        office.sign_up(ids(activity)[0], person)
    shift = kept(activity["shifts"][0])
    shift["roles"][0]["places"] = 2
    assert office.change(activity, shifts=[shift]).status_code == 200
    came = office.sign_up(ids(activity)[0], newcomer)
    assert (came.json["status"], came.json["position"]) == ("waitlisted", 1)
    held = [r["volunteer_id"] for r in office.rows() if r["status"] == "accepted"]
    assert sorted(held) == sorted([first, second])
