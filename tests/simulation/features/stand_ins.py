"""Volunteers offer their places, and others take them."""

from datetime import timedelta

from services.activities.core.sign_ups.domain.stand_ins import is_offered
from tests.simulation.feature import Feature
from tests.simulation.features.activities import edit_deadline
from tests.simulation.features.intentions import give_up_cancelled, track
from tests.simulation.features.notified import deadline_of, reminders_precede_the_deadline
from tests.simulation.features.programme import (
    build_shift,
    find_activities,
    find_sign_ups,
    pick_host,
    pick_volunteer,
    publish,
    upcoming_shifts,
)
from tests.simulation.features.responses import Form
from tests.simulation.features.sign_ups import cancel_own, sign_up

feature = Feature(needs=["sign_ups"])

_WEEK_MINUTES = 7 * 24 * 60


def _pick_offer(county, turn):
    query = {"stand_in_offer.bound_at": {"$type": "date"}, "start": {"$gt": county.now}}
    rows = find_sign_ups(county, "accepted", **query)
    return turn.pick("offer", [row for row in rows if is_offered(row.row)])


@feature.action(weight=0.5)
def publish_with_early_deadline(county, turn):
    organiser, host = pick_host(county, turn)
    turn.say(f"{organiser} publishes a shift in six days that can no longer be cancelled")
    shifts = [build_shift(county.from_now(days=6), places=2)]
    publish(county, organiser, host, shifts=shifts, withdrawal_minutes=_WEEK_MINUTES)


def _pick_next_deadline(county, turn):
    rows = find_sign_ups(county, "accepted")
    rows = [row for row in rows if deadline_of(row) > county.from_now(hours=1)]
    return turn.pick("sign-up", sorted(rows, key=deadline_of)[:1])


@feature.action(weight=0.5)
def move_next_deadline(county, turn):
    (activity,) = find_activities(county, _id=_pick_next_deadline(county, turn)["activity_id"])
    edit_deadline(county, turn, activity)


@feature.action(weight=0.5)
def approach_deadline(county, turn):
    row = _pick_next_deadline(county, turn)
    turn.say(f"The clock advances until {row} has an hour left to cancel")
    county.wait_until(deadline_of(row) - timedelta(hours=1))
    county.bus.pass_time(["activities"])
    for violation in reminders_precede_the_deadline(county):
        county.report(violation)


@feature.action(weight=0.7)
def cancel_late(county, turn):
    """Cancel a place that was given so recently that the deadline may not apply."""
    cancel_own(county, turn, bound_at={"$gt": county.from_now(minutes=-40)})


@feature.action(weight=2)
def join_past_the_deadline(county, turn):
    person = pick_volunteer(county, turn)
    shift = turn.pick("shift", upcoming_shifts(county, withdrawal_minutes=_WEEK_MINUTES))
    sign_up(county, turn, person, shift)


@feature.action(weight=2)
def offer_place(county, turn):
    """Offer a place, mostly once the time for cancelling a late sign-up has passed."""
    soon = {"$gt": county.now, "$lt": county.from_now(days=7)}
    row = turn.pick("sign-up", find_sign_ups(county, "accepted", start=soon))
    person, is_later = county.person(row["volunteer_id"]), turn.chance("later", 0.8)
    shift = county.label_of(row["shift_id"])
    turn.say(f"{person} looks for a stand-in for {shift}{' an hour later' * is_later}")
    if is_later:
        county.wait_until(county.from_now(hours=1))
    county.call(person, f"POST sign-ups/{row.id}/stand-in-offer")


@feature.action(weight=0.5)
def withdraw_offer(county, turn):
    row = _pick_offer(county, turn)
    person = county.person(row["volunteer_id"])
    turn.say(f"{person} keeps her place in {county.label_of(row['shift_id'])} after all")
    county.call(person, f"DELETE sign-ups/{row.id}/stand-in-offer")


@feature.action(weight=3)
def take_place(county, turn):
    row, person = _pick_offer(county, turn), pick_volunteer(county, turn)
    form = Form(county, person, row.activity, ())
    is_waiting = find_sign_ups(
        county, "waitlisted", "applied", shift_id=row["shift_id"], volunteer_id=person.id
    )
    texts = {} if is_waiting else {topic: form.write(topic) for topic in form.topics}
    body = form.as_body(texts)
    if (versions := row.activity.get("agreements")) and versions[-1]:
        body["agreement_version"] = len(versions)
    turn.say(f"{person} stands in for {row}")
    offer_id = row["stand_in_offer"]["offer_id"]
    with track(county, "signs up", [person], texts):
        county.call(
            person, f"POST shifts/{row['shift_id']}/stand-in-offers/{offer_id}/take", **body
        )
    give_up_cancelled(county, [county.db.activities["sign_ups"].find_one({"_id": row.id})])
