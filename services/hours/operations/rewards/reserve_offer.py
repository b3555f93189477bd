"""Redeem a reward: pay for one item now and reserve it for collection.

A purse is a time-credit wallet. An offer is a reward that volunteers can buy with time credits.
"""

from datetime import datetime, timedelta, tzinfo

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.journals import volunteer_account
from services.hours.domain.ledger.currency import (
    REDEEM,
    build_currency_journal,
    shop_wallet,
    volunteer_wallet,
)
from services.hours.domain.rewards.shop import (
    RESERVED,
    NotEnoughService,
    OfferNotForVolunteer,
    PriceChanged,
    SoldOut,
    collection_deadline,
    must_be_open,
    new_code,
)
from services.hours.operations.ledger.post_currency import post_currency
from services.hours.store import Store
from shared.auth import Identity
from shared.contracts.hours_rewards import OfferReserved
from shared.ids import command_id
from shared.refusal import NotYet
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, outbox_entry


def reserve_offer(
    offer_id: str, minutes: int | None = None, *, by: Identity, context: Context
) -> Document:
    """Create and return the reservation.

    Stock, wallet and reservation change in one transaction, which prevents overselling and
    overdrafts. ``minutes`` is the price the volunteer saw.

    Raises NotYet (the caller's data has not been replicated), NotActive, NoSuchOffer,
    OfferNotForVolunteer (another organisation's reward), NotOnOffer, PriceChanged,
    NotEnoughService, SoldOut, InsufficientBalance, WalletFrozen.
    """
    key, code = command_id(), new_code()
    person = context.store.copies.person(by.volunteer_id)
    if person is None:
        raise NotYet

    def write(session: ClientSession) -> Document:
        if existing := context.store.reservations.find(key, session):
            return existing
        context.store.copies.must_be_active(by.volunteer_id, session)
        offer, at = context.store.offers.get(offer_id, session), context.clock()
        _must_be_eligible(offer, person, context.store)
        must_be_open(offer, at)
        if minutes not in (None, offer["minutes"]):
            raise PriceChanged(minutes=offer["minutes"])
        _must_have_enough_hours(person, at, context, session)
        if not context.store.offers.adjust_stock(offer_id, -1, session):
            raise SoldOut
        row = _build_reservation(key, code, offer, person, at, context.zone)
        _pay(row, context.store, session)
        return context.store.reservations.add(row, session)

    return context.store.transaction(write)


def _must_be_eligible(offer: Document, person: Document, store: Store) -> None:
    if not person["organisation_path"].startswith(store.copies.path_of(offer)):
        raise OfferNotForVolunteer


def _must_have_enough_hours(
    person: Document, at: datetime, context: Context, session: ClientSession
) -> None:
    """Require the minimum service for redeeming (100 hours under the 2012 practice)."""
    day = at.astimezone(context.zone).date()
    required = context.store.rules.book().value("redeem_from", person["organisation_path"], day)
    key = volunteer_account(person["_id"])
    served = context.store.accounts.get_many([key], session).get(key, {}).get("minutes", 0)
    if served < required:
        raise NotEnoughService(asked=required, minutes=served)


def _build_reservation(
    key: str, code: str, offer: Document, person: Document, at: datetime, zone: tzinfo
) -> Document:
    until = collection_deadline(at, offer["keep_days"], zone)
    shared = {name: offer[name] for name in ("title", "place", "minutes")}
    event_data = {
        "volunteer_id": person["_id"],
        "reservation_id": key,
        **shared,
        "code": code,
        "last_day": (until - timedelta(days=1)).date().isoformat(),
    }
    return {
        "_id": key,
        "offer_id": offer["_id"],
        "organisation_id": offer["organisation_id"],
        "organisation_path": offer["organisation_path"],
        "volunteer_id": person["_id"],
        **shared,
        "code": code,
        "until": until,
        "at": at,
        "status": RESERVED,
        "handed": None,
        "back": None,
        FIELD: [outbox_entry(OfferReserved, key, event_data, at=at)],
    }


def _pay(row: Document, store: Store, session: ClientSession) -> None:
    wallet, shop = volunteer_wallet(row["volunteer_id"]), shop_wallet(row["organisation_id"])
    payment = build_currency_journal(
        f"redeem:{row['_id']}",
        REDEEM,
        {wallet: -row["minutes"], shop: row["minutes"]},
        at=row["at"],
        by=row["volunteer_id"],
        reason=row["title"],
        refers=row["_id"],
    )
    post_currency([payment], store=store, session=session, at=row["at"])
