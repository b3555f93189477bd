"""Notify the person in charge of late vacancies, and of offers that ended without a handover.

A drop-out or an offer flags the role's counter as watched. The counter's ``cover`` is what has been
reported, and ``taken_before`` is present after a drop-out that is not yet reviewed. The rules, with
an example, are in sign_ups/domain/cover.py.
"""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from datetime import timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import (
    Activity,
    PlaceCounter,
    Role,
    Shift,
    counter_id,
    required,
)
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain import cover, stand_ins
from services.activities.core.sign_ups.domain.edit_effects import get_cancellation
from shared.contracts.activities_sign_ups import CoverChanged, StandInChanged
from shared.json_types import JsonDict
from shared.observability.logs import logger
from shared.storage.mongo import Busy
from shared.storage.outbox import outbox_entry


def report_cover(*, context: Context) -> bool:
    """Find outdated reports with plain reads, then correct each in a transaction.

    Return whether an offer is open, which can end without a write to its counter.
    """
    if not (counters := context.store.places.list_watched()):
        return False
    activities = context.store.activities.get_many({row["activity_id"] for row in counters})
    offers = _list_open_offers(counters, context, None)
    for counter in counters:
        activity = activities[counter["activity_id"]]
        review = _review(counter, activity, offers[counter["_id"]], context)
        if "taken_before" in counter or review.cover != counter.get("cover"):
            try:
                context.store.transaction(partial(_report, counter["_id"], context))
            except Busy:
                logger().info("counter busy, will retry", place=counter["_id"])
    return any(offers.values())


def _report(place_id: str, context: Context, session: ClientSession) -> None:
    """Save the review and send its messages. ``place_id`` is the counter's id."""
    store = context.store
    if (counter := store.places.get(place_id, session)) is None:
        return
    activity = store.activities.require(counter["activity_id"], session)
    offers = _list_open_offers([counter], context, session)[place_id]
    review = _review(counter, activity, offers, context)
    # This also clears ``taken_before``. A cover of None stops the counter from being watched.
    store.places.save_cover(place_id, review.cover, session)
    for data in _event_data(review, counter, activity):
        # OPEN_STEPS are "offered" and "applied". The rest are "vacant", "filled" and "offer_ended".
        contract = StandInChanged if data["change"] in stand_ins.OPEN_STEPS else CoverChanged
        event = outbox_entry(contract, activity["_id"], data, at=context.clock())
        store.people.push_events([(data["volunteer_id"], event)], session)


def _review(
    counter: PlaceCounter, activity: Activity, offers: dict[str, str], context: Context
) -> cover.Review:
    """Return what to store and report. Removed roles, begun shifts and lessons are dropped."""
    if (place := _find_role(counter, activity)) is None:
        return cover.Review(None, [])
    shift, role = place
    now = context.clock()
    if shift["start"] <= now or get_credit_type(role) == TRAINING:
        return cover.Review(None, [])
    if get_cancellation(activity, shift):  # kept in case that is undone
        return cover.Review(counter.get("cover"), [])
    state = cover.RoleState(
        places=counter["places"],
        taken=counter["taken"],
        taken_before=counter.get("taken_before", 0),
        offers=offers,
        is_late=shift["start"] - timedelta(minutes=activity["withdrawal_minutes"]) < now,
        recipient_id=None if activity.get("in_charge_gone") else activity["person_in_charge_id"],
    )
    return cover.review(counter.get("cover"), state)


def _find_role(counter: PlaceCounter, activity: Activity) -> tuple[Shift, Role] | None:
    for shift in activity["shifts"]:
        for role in shift["roles"]:
            if counter_id(shift["shift_id"], role["role_id"]) == counter["_id"]:
                return shift, role
    return None


def _list_open_offers(
    counters: Sequence[PlaceCounter], context: Context, session: ClientSession | None
) -> defaultdict[str, dict[str, str]]:
    """Return the step that each open offer has reached, by counter and offer id."""
    store = context.store
    now = context.clock()
    offers: defaultdict[str, dict[str, str]] = defaultdict(dict)
    shift_ids = {
        row["shift_id"] for row in counters if "cover" in row and row["cover"].get("offers")
    }
    if not shift_ids:
        return offers
    rows = store.sign_ups.list_givers_and_applicants(shift_ids, session)
    applied_for = {stand_ins.get_offer_id(row) for row in rows if row["status"] == "applied"}
    # An account's generation is a number that rises to revoke its links, and so its offers.
    generations = store.generations.get_many(row["volunteer_id"] for row in rows)
    for row in rows:
        if stand_ins.is_open(row, now, generations.get(row["volunteer_id"], 0)):
            offer_id = row["stand_in_offer"]["offer_id"]
            step = "applied" if offer_id in applied_for else "offered"
            offers[counter_id(row["shift_id"], row["role_id"])][offer_id] = step
    return offers


def _event_data(
    review: cover.Review, counter: PlaceCounter, activity: Activity
) -> Iterator[JsonDict]:
    for change in review.changes:
        shift, role = required(_find_role(counter, activity))
        yield {
            "activity_id": activity["_id"],
            "activity_title": activity["title"],
            "shift_id": shift["shift_id"],
            "role": role["name"],
            "start": format_timestamp(shift["start"]),
            "end": format_timestamp(shift["end"]),
            "volunteer_id": activity["person_in_charge_id"],  # the message's recipient
            "change": change,
            **(
                {"vacant": required(review.cover)["vacancy"]["count"]} if change == "vacant" else {}
            ),
        }
