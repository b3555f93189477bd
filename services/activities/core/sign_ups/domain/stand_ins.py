"""Rules for offering a place to a stand-in.

The people on the waitlist come first, in order. If two are waiting at 9:00, the first may take the
place at once, the second from 9:15, and anybody from 9:30. ``queues`` are their waitlist numbers.

The offer is stored on the giver's sign-up with a copy of ``bound_at``, the time when she got the
place or was last notified of a change. It is valid only while the sign-up still matches. So a
check-in, a withdrawal, a move, a notified change or a merge into another profile closes it without
writing to it. So does raising her account's generation, which revokes all her links. Only undoing
the shift's cancellation renews an offer.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta

from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.sign_ups.domain import rules
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges, StandInOffer
from shared.refusal import Conflict

STAND_IN = "stand_in"
"""The roster flag of someone who took, or applied for, an offered place."""
# The states of an offer that is not yet taken. "applied": a taker awaits the organiser's approval.
OPEN_STEPS = ("offered", "applied")
MAX_TURNS = 10  # the most people on the waitlist who get a first claim
MAX_OFFERS = 3  # each one notifies the waitlist, possibly by SMS
_TURN = timedelta(minutes=15)
_LONGEST_TURNS = timedelta(hours=1)


class NotOfferable(Conflict):
    zh = "只有已通过、未签到且尚未开始的场次可以找人替班，课程不能替班。"
    en = (
        "You can only offer a place that you hold, before check-in and before the shift starts. "
        "A lesson cannot be offered."
    )


class FamilyStaysTogether(Conflict):
    zh = "您是与家人一起报名的，不能单独找人替班。请联系负责人。"
    en = "A family that is signed up together cannot use stand-ins. Contact the organiser."


class OfferedTooOften(Conflict):
    zh = "同一名额最多发起{limit}次替班，请联系负责人。"
    en = "You can offer a place at most {limit} times. Contact the organiser."


class OfferClosed(Conflict):
    zh = "这个名额已有人接替，或不再需要替班。"
    en = "This place has been taken or is no longer on offer."


class WaitlistGoesFirst(Conflict):
    zh = "这个名额先留给候补的人。如无人接替，您可从{time:date}起替班。"
    en = (
        "People on the waitlist have first claim. If none of them takes the place, you can from "
        "{time:date}."
    )


def can_be_offered(row: SignUp, now: datetime) -> bool:
    is_held = row["status"] == "accepted" and not rules.has_attendance(row)
    return is_held and now < row["start"] and get_credit_type(row) != TRAINING


def is_offered(row: SignUp) -> bool:
    """Return whether the volunteer still holds the place that they offered."""
    offer = row.get("stand_in_offer")
    return (
        offer is not None
        and (offer["offered_by"], offer["bound_at"]) == (row["volunteer_id"], _bound_at(row))
        and row["status"] == "accepted"
        and not rules.has_attendance(row)
    )


def renewed_offer(row: SignUp, restored: SignUpChanges) -> SignUpChanges:
    """Return the update that keeps a cancelled sign-up's offer, if it returns at the same time.

    Otherwise the shift would look covered by a volunteer who has said that she cannot come.
    """
    after: SignUp = {**row, **restored}
    # Restoring sets a new ``bound_at``, so test the offer against the old one.
    was_offered = is_offered({**after, "bound_at": _bound_at(row)})
    if not was_offered or (after["start"], after["end"]) != (row["start"], row["end"]):
        return {}
    return {"stand_in_offer": {**row["stand_in_offer"], "bound_at": after["bound_at"]}}


def is_open(row: SignUp, now: datetime, generation: int) -> bool:
    """Return whether the place can be taken. ``generation`` is that of the giver's account."""
    return is_offered(row) and now < row["start"] and _is_current(row["stand_in_offer"], generation)


def _is_current(offer: StandInOffer, generation: int) -> bool:
    return offer.get("generation", 0) >= generation


def get_offer_id(taker: SignUp) -> str | None:
    """Return the offer that a stand-in took or applied for."""
    return taker.get("stands_in_for") if STAND_IN in taker["marks"] else None


def build_offer(
    row: SignUp, new_id: str, generation: int, queues: Sequence[int], now: datetime
) -> StandInOffer:
    """Build an offer. The turns take at most half the time left. Raises OfferedTooOften."""
    # ``times`` counts her offers of this place. It restarts for another profile or generation.
    earlier = row.get("stand_in_offer")
    if earlier and not (
        earlier["offered_by"] == row["volunteer_id"] and _is_current(earlier, generation)
    ):
        earlier = None
    if earlier and earlier["times"] >= MAX_OFFERS:
        raise OfferedTooOften(limit=MAX_OFFERS)
    turns = min(_TURN * len(queues), _LONGEST_TURNS, (row["start"] - now) / 2)
    return {
        "offer_id": new_id,
        "generation": generation,
        "offered_by": row["volunteer_id"],
        "bound_at": _bound_at(row),
        "offered_at": now,
        "open_at": _whole_minute(now + turns),
        "queues": [*queues],
        "times": earlier["times"] + 1 if earlier else 1,
    }


def may_take_at(giver: SignUp, taker: SignUp | None) -> datetime:
    """Return when someone with this sign-up for the shift, or with none, may take the place."""
    offer = giver["stand_in_offer"]
    is_waiting = taker and taker["status"] == "waitlisted" and taker["role_id"] == giver["role_id"]
    queue = taker["queue"] if taker and is_waiting else None
    if queue is None or queue not in offer["queues"]:
        return offer["open_at"]
    turn = (offer["open_at"] - offer["offered_at"]) / len(offer["queues"])
    return _whole_minute(offer["offered_at"] + turn * offer["queues"].index(queue))


def _bound_at(row: SignUp) -> datetime:
    return row.get("bound_at") or row["signed_up_at"]


def _whole_minute(moment: datetime) -> datetime:
    """Round down, so that a place can be taken at the time that pages and messages state."""
    return moment.replace(second=0, microsecond=0)
