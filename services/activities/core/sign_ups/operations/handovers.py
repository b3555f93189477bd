"""End a giver's sign-up in the transaction that gives the place to a stand-in.

The person in charge is notified of each *step* of the offer: "offered", "applied" (a stand-in
awaits approval), "taken" or "withdrawn".
"""

from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, counter_id
from services.activities.core.sign_ups.domain import stand_ins
from services.activities.core.sign_ups.domain.cover import ReportedOffer
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import VOLUNTEER, Termination
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.withdrawal import list_party, release_one
from shared.contracts.activities_sign_ups import StandInChanged
from shared.json_types import JsonDict
from shared.storage.outbox import outbox_entry


def find_giver(activity_id: str, offer_id: str, transaction: TransactionContext) -> SignUp | None:
    """Return the sign-up behind an open offer, unless a child has since come to depend on it."""
    store = transaction.store
    session = transaction.session
    now = transaction.now
    for row in store.sign_ups.list_with_offers(activity_id, now, session):
        if row["stand_in_offer"]["offer_id"] == offer_id:
            is_open = stand_ins.is_open(row, now, store.generations.get(row["volunteer_id"]))
            return row if is_open and not list_party(row, store, session)[1:] else None
    return None


def hand_over(giver: SignUp, activity: Activity, transaction: TransactionContext) -> None:
    """Free the giver's place. The caller must fill it or abort."""
    release_one(giver, Termination("withdrawn", VOLUNTEER, handed_over=True), 1, transaction)
    notify_organiser(giver, activity, "taken", transaction)


def notify_organiser(
    giver: SignUp, activity: Activity, change: str, transaction: TransactionContext
) -> None:
    """Report a step of an offer. ``report_cover`` follows up on whatever outdates the message."""
    if activity.get("charge_ended"):
        return
    reported: ReportedOffer = {"change": change, "recipient_id": activity["person_in_charge_id"]}
    transaction.store.places.note_offer(
        counter_id(giver["shift_id"], giver["role_id"]),
        giver["stand_in_offer"]["offer_id"],
        reported if change in stand_ins.OPEN_STEPS else None,
        transaction.session,
    )
    data = {**offer_data(giver), "volunteer_id": activity["person_in_charge_id"], "change": change}
    event = outbox_entry(StandInChanged, giver["_id"], data, at=transaction.now)
    transaction.store.sign_ups.push_events([(giver["_id"], event)], transaction.session)


def offer_data(giver: SignUp) -> JsonDict:
    """Return the event fields that describe an offered place. They do not name the giver."""
    return {
        "activity_id": giver["activity_id"],
        "activity_title": giver["activity_title"],
        "shift_id": giver["shift_id"],
        "role": giver["role"],
        "start": format_timestamp(giver["start"]),
        "end": format_timestamp(giver["end"]),
    }
