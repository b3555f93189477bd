"""Reserve, hand over and refund rewards.

A reservation is paid for at once. A refund restores the stock and the wallet balance, and is
automatic if the reward is not collected in time.

A payment moves time credits from the volunteer's wallet to the organisation's shop wallet, and
leaves her hours unchanged. The stored fields are described in store.py.
"""

from collections.abc import Iterable, Iterator
from datetime import datetime, timedelta, tzinfo
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.benefits.rewards.domain import (
    GIVEN_BACK,
    HANDED_OVER,
    RESERVED,
    NotEnoughService,
    NotReserved,
    OfferNotForVolunteer,
    OwnReservation,
    PayerFrozen,
    PaymentReclaimed,
    PriceChanged,
    ReasonMissing,
    ServiceNowTooLow,
    SoldOut,
    WrongCode,
    code_matches,
    collection_deadline,
    must_be_open,
    new_code,
)
from services.hours.context import Context
from services.hours.core.ledger.domain.journals import volunteer_account
from services.hours.core.ledger.domain.merges import origin_field, origin_of
from services.hours.core.time_credits.domain.journals import (
    REDEEM,
    REFUND,
    build_time_credit_journal,
    shop_wallet,
    volunteer_wallet,
)
from services.hours.core.time_credits.operations.posting import post_time_credits
from services.hours.store import Store
from shared.conditions import Unmet, as_warnings, require, status_conditions
from shared.contracts.hours_rewards import OfferFetched, OfferReserved, OfferReturned
from shared.ids import command_id
from shared.language import stored_texts
from shared.refusal import NotYet
from shared.replicas.conditions import kept_profile, membership_conditions
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.mongo import Document
from shared.storage.outbox import FIELD, outbox_entry
from shared.storage.repeats import is_retry

_BATCH_SIZE = 200
NOT_COLLECTED_REASON = stored_texts.NOT_COLLECTED


def reserve_offer(
    offer_id: str, minutes: int | None = None, *, by: Identity, context: Context
) -> Document:
    """Create and return the reservation.

    Stock, wallet and reservation change in one transaction, which prevents overselling and
    overdrafts. ``minutes`` is the price the volunteer saw.

    Raises NotYet (the caller's data has not been replicated), NotActive, ConfirmationNeeded,
    NoSuchOffer, OfferNotForVolunteer (another organisation's reward), NotOnOffer, PriceChanged,
    NotEnoughService, SoldOut, InsufficientBalance, WalletFrozen.
    """
    key = command_id()
    code = new_code()
    person = context.store.replicas.person(by.volunteer_id)
    if person is None:
        raise NotYet

    def write(session: ClientSession) -> Document:
        if existing := context.store.reservations.find(key, session):
            return existing
        context.store.replicas.require_spender(by, session)
        offer = context.store.offers.get(offer_id, session)
        at = context.clock()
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
    """Require a member of the offering organisation's subtree or, if merged, its successor's."""
    if not person["organisation_path"].startswith(store.replicas.successor_path(offer)):
        raise OfferNotForVolunteer


def _must_have_enough_hours(
    person: Document, at: datetime, context: Context, session: ClientSession
) -> None:
    """Require the minimum service for redeeming (100 hours under the 2012 practice)."""
    required = _required_minutes(person["organisation_path"], at, context)
    if (served := _served_minutes(person["_id"], context.store, session)) < required:
        raise NotEnoughService(asked=required / 60, served=_whole_tenths(served))


def _required_minutes(path: str, at: datetime, context: Context) -> int:
    day = at.astimezone(context.zone).date()
    return int(context.store.rules.book().value("redeem_from", path, day))


def _served_minutes(volunteer_id: str, store: Store, session: ClientSession | None) -> int:
    key = volunteer_account(volunteer_id)
    return int(store.accounts.get_many([key], session).get(key, {}).get("minutes", 0))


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
        # ``until`` is the midnight after the last day for collecting.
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
    wallet = volunteer_wallet(row["volunteer_id"])
    shop = shop_wallet(row["organisation_id"])
    payment = build_time_credit_journal(
        f"redeem:{row['_id']}",
        REDEEM,
        {wallet: -row["minutes"], shop: row["minutes"]},
        at=row["at"],
        by=row["volunteer_id"],
        reason=row["title"],
        refers=row["_id"],
    )
    post_time_credits([payment], store=store, session=session, at=row["at"])


def collection_conditions(
    row: Document, context: Context, session: ClientSession | None = None
) -> Iterator[Unmet]:
    """Yield what stands against handing over. A later move or stricter rule is only a warning."""
    if row["status"] != RESERVED:
        return
    store = context.store
    person = kept_profile(store.replicas, row["volunteer_id"], session)
    yield from status_conditions(person)
    wallet = store.wallets.find(volunteer_wallet(person["_id"]), session)
    if wallet.get("frozen"):
        yield Unmet(PayerFrozen())
    # A wallet goes negative if time credits are taken back after they were spent.
    if wallet["minutes"] < 0:
        yield Unmet(PaymentReclaimed(minutes=-wallet["minutes"]))
    path = person.get("organisation_path") or row["organisation_path"]
    served = _served_minutes(person["_id"], store, session)
    if served < (required := _required_minutes(path, context.clock(), context)):
        # Block only if the hours also fall short of the rule on the day of the reservation.
        was_required = served < _required_minutes(path, row["at"], context)
        too_low = ServiceNowTooLow(asked=required / 60, served=_whole_tenths(served))
        yield Unmet(too_low, blocks=was_required)
    yield from as_warnings(membership_conditions(store.replicas, person, row["organisation_id"]))


def with_conditions(reservations: Iterable[Document], context: Context) -> list[Document]:
    """Add what stands against handing each reward over."""
    return [
        {**row, "unmet_conditions": [*collection_conditions(row, context)]} for row in reservations
    ]


def hand_over(reservation_id: str, code: str, *, by: Identity, context: Context) -> Document:
    """Check the collection code, then record the collection and return the reservation.

    Raises NoSuchReservation, OutOfScope, OwnReservation, NotReserved, WrongCode and the errors of
    ``collection_conditions``.
    """

    def write(session: ClientSession) -> Document:
        row = context.store.reservations.get(reservation_id, session)
        path = context.store.replicas.path_of(row)
        is_owner = row["volunteer_id"] == by.volunteer_id
        by.must_reach("organiser", path)
        waiver = waive(OwnReservation(), by, path, context) if is_owner else None
        if is_retry(row):
            return row
        require(collection_conditions(row, context, session))
        at = context.clock()
        if row["status"] != RESERVED:
            raise NotReserved
        if not code_matches(row["code"], code):
            raise WrongCode(field="code")
        names = ("volunteer_id", "title", "place", "minutes")
        data = {"reservation_id": row["_id"], **{name: row[name] for name in names}}
        changes = {
            "status": HANDED_OVER,
            "handed": {
                "by": by.volunteer_id,
                "at": at,
                **decide_alone(waiver, "reservation", reservation_id, session),
            },
        }
        event = outbox_entry(OfferFetched, reservation_id, data | origin_field(row), at=at)
        return context.store.reservations.close(reservation_id, changes, event, session) or row

    return context.store.transaction(write)


def refund_reservation(
    reservation_id: str, reason: str | None = None, *, by: Identity, context: Context
) -> Document:
    """Refund and return the reservation.

    A volunteer may cancel before collection. A coordinator may also refund someone else's after
    collection, with a reason. Raises NoSuchReservation, OutOfScope, OwnReservation, ReasonMissing,
    NotReserved.
    """

    def write(session: ClientSession) -> Document:
        row = context.store.reservations.get(reservation_id, session)
        is_owner = row["volunteer_id"] == by.volunteer_id
        if not is_owner:
            by.must_reach("coordinator", context.store.replicas.path_of(row))
        if is_retry(row):
            return row
        # ``waive`` raises the error for an ordinary volunteer, who cannot refund what she has
        # collected.
        if is_owner and row["status"] == HANDED_OVER:
            waiver = waive(OwnReservation(), by, context.store.replicas.path_of(row), context)
            decide_alone(waiver, "reservation", reservation_id, session)
        if not is_owner and not reason:
            raise ReasonMissing(field="reason")
        return refund_in_transaction(
            row, by.volunteer_id, reason, context.clock(), store=context.store, session=session
        )

    return context.store.transaction(write)


def refund_in_transaction(
    row: Document,
    by: str | None,
    reason: str | None,
    at: datetime,
    *,
    store: Store,
    session: ClientSession,
) -> Document:
    """Refund in the open transaction; ``by`` is None for an expiry. Raises NotReserved."""
    if row["status"] not in (RESERVED, HANDED_OVER):
        raise NotReserved
    # Refund the profile that paid. If it has been merged since, its wallet forwards the amount.
    wallet = volunteer_wallet(origin_of(row))
    shop = shop_wallet(row["organisation_id"])
    lines = {wallet: row["minutes"], shop: -row["minutes"]}
    key = f"give_back:{row['_id']}"
    refund = build_time_credit_journal(
        key, REFUND, lines, at=at, by=by, reason=row["title"], refers=row["_id"]
    )
    post_time_credits([refund], store=store, session=session, at=at)
    store.offers.adjust_stock(row["offer_id"], 1, session)
    names = ("volunteer_id", "title", "place", "minutes")
    data = {"reservation_id": row["_id"], **{name: row[name] for name in names}, "reason": reason}
    changes = {"status": GIVEN_BACK, "back": {"by": by, "at": at, "reason": reason}}
    event = outbox_entry(OfferReturned, row["_id"], data | origin_field(row), at=at)
    return store.reservations.close(row["_id"], changes, event, session) or row


def expire_reservations(*, context: Context) -> int:
    """Refund each overdue reservation in its own transaction and return the count."""
    now = context.clock()
    refunded = 0

    def write(key: str, session: ClientSession) -> int:
        row = context.store.reservations.get(key, session)
        if row["status"] != RESERVED:
            return 0
        refund_in_transaction(
            row, None, NOT_COLLECTED_REASON, now, store=context.store, session=session
        )
        return 1

    while keys := context.store.reservations.overdue(now, _BATCH_SIZE):
        refunded += sum(context.store.transaction(partial(write, key)) for key in keys)
    return refunded


def _whole_tenths(minutes: int) -> float:
    """Convert to hours, rounding down so that 5,999 minutes never read as the required 100."""
    return minutes // 6 / 10
