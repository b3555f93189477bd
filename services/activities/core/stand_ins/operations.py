"""Offer a place to a stand-in, withdraw the offer, list offers and take one.

One transaction ends the giver's sign-up and makes the taker's by the ordinary rules, so a refusal
leaves the place with the giver, and of two takers one gets it.

sign_ups/domain/stand_ins.py says when each person on the waitlist may take the place, and what
closes an offer.

``list_party`` returns a sign-up followed by those of its family, so ``list_party(...)[1:]`` asks
whether family members come too.

Unlike ``is_offered``, ``is_open`` requires that the shift has not started and that the giver's
account has the same generation.
"""

import secrets
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from itertools import islice

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.not_found import NoSuchSignUp
from services.activities.core.programme.domain.payloads import format_timestamp
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.sign_ups.domain import eligibility, rules, stand_ins
from services.activities.core.sign_ups.domain.covering import pass_on
from services.activities.core.sign_ups.domain.edit_effects import active_shift_ids
from services.activities.core.sign_ups.domain.originals import best_origin
from services.activities.core.sign_ups.domain.records import SignUp, StandInOffer
from services.activities.core.sign_ups.operations import handovers
from services.activities.core.sign_ups.operations.preparation import needs_approval
from services.activities.core.sign_ups.operations.requirements import load_requirements
from services.activities.core.sign_ups.operations.sign_up import (
    get_shift_activity,
    sign_up_in_transaction,
)
from services.activities.core.sign_ups.operations.sign_up_request import SignUpRequest
from services.activities.core.sign_ups.operations.transaction import TransactionContext
from services.activities.core.sign_ups.operations.withdrawal import list_party
from services.activities.core.sign_ups.store.changes import Change
from shared.contracts.activities_sign_ups import PlaceOffered
from shared.ids import id_from
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class OfferView:
    """An open offer as one caller sees it. ``claim_at`` is when the caller may take it."""

    offer_id: str
    activity_id: str
    shift_id: str
    role_id: str
    role: str
    start: datetime
    end: datetime
    open_at: datetime
    claim_at: datetime
    needs_approval: bool
    own_status: str | None  # of the caller's sign-up for the shift


def offer_place(sign_up_id: str, caller: Identity, *, context: Context) -> SignUp:
    """Offer the caller's place, and notify the waitlist and the person in charge.

    Raises NoSuchSignUp, NotOpen, NotOfferable, FamilyStaysTogether, OfferedTooOften,
    TokenOutdated.
    """
    store = context.store
    volunteer_id = caller.volunteer_id
    generation = store.generations.get_for_caller(caller)

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(store, context.settings, context.clock(), session)
        row = _get_own(sign_up_id, volunteer_id, transaction)
        now = transaction.now
        if is_retry(row) or stand_ins.is_open(row, now, generation):
            return row
        activity = store.activities.require(row["activity_id"], session)
        _check_offerable(row, activity, transaction)
        waiting = _list_first_in_line(row, activity, transaction)
        # The offer identifies them by their waitlist numbers.
        queues = [required(other["queue"]) for other in waiting]
        offer = stand_ins.build_offer(row, secrets.token_hex(12), generation, queues, now)
        offered: SignUp = {**row, "stand_in_offer": offer}
        _save(row, offer, transaction)
        events = []
        for other in waiting:
            data = handovers.offer_data(row) | {
                "volunteer_id": other["volunteer_id"],
                "sign_up_id": other["_id"],
                "claim_at": format_timestamp(stand_ins.may_take_at(offered, other)),
                "open_at": format_timestamp(offer["open_at"]),
            }
            events.append((row["_id"], outbox_entry(PlaceOffered, row["_id"], data, at=now)))
        store.sign_ups.push_events(events, session)
        handovers.notify_organiser(offered, activity, "offered", transaction)
        return offered

    return store.transaction(work)


def _check_offerable(row: SignUp, activity: Activity, transaction: TransactionContext) -> None:
    store = transaction.store
    session = transaction.session
    now = transaction.now
    eligibility.check_shift_active(activity, find_shift(activity, row["shift_id"]))
    if not stand_ins.can_be_offered(row, now):
        raise stand_ins.NotOfferable()
    if list_party(row, store, session)[1:]:
        raise stand_ins.FamilyStaysTogether()


def _list_first_in_line(
    giver: SignUp, activity: Activity, transaction: TransactionContext
) -> list[SignUp]:
    """Return the first people on the role's waitlist who could take a single place."""
    store = transaction.store
    session = transaction.session
    requirements = load_requirements(activity, transaction)
    able = (
        row
        for row in store.sign_ups.list_waitlisted(giver["shift_id"], giver["role_id"], session)
        if (person := store.people.get(row["volunteer_id"], session))
        and requirements.are_met(person, row)
        and not rules.find_clash(person["busy"], row)
        and not list_party(row, store, session)[1:]
    )
    return list(islice(able, stand_ins.MAX_TURNS))


def withdraw_offer(sign_up_id: str, volunteer_id: str, *, context: Context) -> None:
    """Keep the place after all. Raises NoSuchSignUp, and OfferClosed if it is gone."""

    def work(session: ClientSession) -> None:
        transaction = TransactionContext(context.store, context.settings, context.clock(), session)
        row = _get_own(sign_up_id, volunteer_id, transaction)
        if is_retry(row):
            return
        if row["status"] != "accepted":
            raise stand_ins.OfferClosed()
        if stand_ins.is_offered(row):
            # ``bound_at`` None marks the offer as withdrawn.
            _save(row, {**row["stand_in_offer"], "bound_at": None}, transaction)
            activity = context.store.activities.require(row["activity_id"], session)
            handovers.notify_organiser(row, activity, "withdrawn", transaction)

    context.store.transaction(work)


def _get_own(sign_up_id: str, volunteer_id: str, transaction: TransactionContext) -> SignUp:
    row = transaction.store.sign_ups.get(sign_up_id, transaction.session)
    if row is None or row["volunteer_id"] != volunteer_id:
        raise NoSuchSignUp()
    return row


def _save(row: SignUp, offer: StandInOffer, transaction: TransactionContext) -> None:
    change = Change(row, {"stand_in_offer": offer}, transaction.now)
    transaction.store.sign_ups.apply(change, transaction.session)


def take_place(offer_id: str, message: SignUpRequest, *, context: Context) -> SignUp:
    """Take an offered place on the request's shift, or apply for it if the organiser chooses.

    Raises NoSuchShift, OfferClosed, WaitlistGoesFirst, FamilyStaysTogether and the errors of
    ``sign_up``.
    """
    store = context.store
    activity_id = get_shift_activity(message.shift_id, store)["_id"]

    def work(session: ClientSession) -> SignUp:
        transaction = TransactionContext(store, context.settings, context.clock(), session)
        own = store.sign_ups.get(id_from(message.shift_id, message.volunteer_id), session)
        if own and is_retry(own):
            return own
        giver = handovers.find_giver(activity_id, offer_id, transaction)
        if giver is None or giver["shift_id"] != message.shift_id:
            raise stand_ins.OfferClosed()
        _check_taker(giver, own, transaction)
        activity = store.activities.require(activity_id, session)
        # If the organiser must approve the taker, the giver keeps her place for now. Otherwise
        # ``hand_over`` ends her sign-up, which frees the place for the taker's below.
        if needs_approval(activity, own):
            handovers.notify_organiser(giver, activity, "applied", transaction)
        else:
            handovers.hand_over(giver, activity, transaction)
        covering = pass_on(giver)
        is_own_shift = covering["for_id"] in (message.volunteer_id, own and best_origin(own))
        request = replace(
            message,
            role_id=giver["role_id"],
            stands_in_for=offer_id,
            covering=None if is_own_shift else covering,
        )
        return sign_up_in_transaction(request, context, session)

    return store.transaction(work, lock_key=message.shift_id)


def _check_taker(giver: SignUp, own: SignUp | None, transaction: TransactionContext) -> None:
    if own and own["status"] in rules.ACTIVE_STATUSES:
        has_applied = (
            own["status"] == "applied"
            and stand_ins.get_offer_id(own) == (giver["stand_in_offer"]["offer_id"])
        )
        if own["status"] == "accepted" or has_applied:
            raise rules.AlreadySignedUp()
        if list_party(own, transaction.store, transaction.session)[1:]:
            raise stand_ins.FamilyStaysTogether()
    if transaction.now < (claim_at := stand_ins.may_take_at(giver, own)):
        time = eligibility.format_local_time(claim_at, transaction.settings.zone)
        raise stand_ins.WaitlistGoesFirst(time=time)


def list_offers(
    activity: Activity,
    volunteer_id: str | None,
    context: Context,
    *,
    link_id: str | None = None,
    may_be_waiting: bool = False,
) -> list[OfferView]:
    """Return the open offers that the caller may see, oldest first. They do not name the givers.

    Until the cancellation deadline an offer shows only to the waitlist, and to whoever has its
    link. ``link_id`` is the offer id from such a link, and limits the result to that offer. Pass
    ``may_be_waiting`` if the caller could be on a waitlist. Without either of the two, an activity
    before its deadline gives an empty list and costs no query.
    """
    store = context.store
    now = context.clock()
    # A shift that starts before this time is past its cancellation deadline.
    public_until = now + timedelta(minutes=activity["withdrawal_minutes"])
    is_due = any(now < shift["start"] < public_until for shift in activity["shifts"])
    if not (is_due or link_id or may_be_waiting) or activity["status"] != "published":
        return []
    rows = store.sign_ups.list_with_offers(activity["_id"], now)
    if not (rows := [row for row in rows if stand_ins.is_offered(row)]):
        return []
    generations = store.generations.get_many(row["volunteer_id"] for row in rows)
    own = store.own_sign_ups.in_activity(volunteer_id, activity["_id"]) if volunteer_id else {}
    offers = []
    for row in rows:
        # An offer ends when the giver's account starts a new generation.
        is_open = stand_ins.is_open(row, now, generations.get(row["volunteer_id"], 0))
        if not is_open or row["shift_id"] not in active_shift_ids(activity):
            continue
        has_family_along = len(list_party(row, store)) > 1
        if not has_family_along:
            offers.append(_view(row, own.get(row["shift_id"]), activity))
    if link_id:
        return [offer for offer in offers if offer.offer_id == link_id]
    return [
        offer for offer in offers if offer.start < public_until or offer.own_status == "waitlisted"
    ]


def build_link(giver: SignUp, context: Context) -> str:
    offer_id = giver["stand_in_offer"]["offer_id"]
    return f"{context.url}/activities/{giver['activity_id']}/stand-in/{offer_id}"


def _view(giver: SignUp, own: SignUp | None, activity: Activity) -> OfferView:
    offer = giver["stand_in_offer"]
    return OfferView(
        offer_id=offer["offer_id"],
        activity_id=giver["activity_id"],
        shift_id=giver["shift_id"],
        role_id=giver["role_id"],
        role=_get_role_name(giver, activity),
        start=giver["start"],
        end=giver["end"],
        open_at=offer["open_at"],
        claim_at=stand_ins.may_take_at(giver, own),
        needs_approval=needs_approval(activity, own),
        own_status=own["status"] if own else None,
    )


def _get_role_name(giver: SignUp, activity: Activity) -> str:
    """Return the name in the cleaned activity, because the sign-up has it as it was typed."""
    roles = (role for shift in activity["shifts"] for role in shift["roles"])
    return next((role["name"] for role in roles if role["role_id"] == giver["role_id"]), "")
