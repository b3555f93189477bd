"""Sync the check-ins and check-outs ("taps") that an organiser's phone recorded offline.

Each tap is applied as a roll-call entry at its corrected time and has its own outcome. Its
idempotency key is saved in the same write, so resending it changes nothing.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain.check_in_rules import NotSignedUp, shares_a_day
from services.activities.domain.lifecycle import find_shift
from services.activities.domain.office_keys import read_under
from services.activities.domain.preparations import read_note
from services.activities.domain.roll import Outcome, refused
from services.activities.domain.taps import Clocks, SentTooLate, Tap, Visit, visits
from services.activities.operations.oversee_activity import overseen
from services.activities.operations.presence.name_tapped import name_tapped
from services.activities.operations.presence.prove_presence import rules_of
from services.activities.operations.presence.settle_check_out import Desk
from services.activities.operations.presence.settle_visit import settle_visit
from shared.auth import Identity
from shared.refusal import Refusal
from shared.storage.mongo import Busy

MOST_TAPS = 200
_ATTEMPTS = 3


@dataclass(frozen=True, slots=True)
class Batch:
    """An upload of taps, with the roster token (``prepared``) and the phone's clock readings."""

    shift_id: str
    prepared: str
    phone_prepared_at: datetime
    phone_sent_at: datetime
    taps: Sequence[Tap]
    by: Identity


@dataclass(frozen=True, slots=True)
class Settled:
    """A tap's outcome. ``at`` is its server time, or None if its time was rejected."""

    tap_id: str
    outcome: Outcome
    at: datetime | None


@dataclass(frozen=True, slots=True)
class Synced:
    """The tap results, with the phone's clock offset (``ahead``) and stability (``steady``)."""

    settled: list[Settled]
    ahead: timedelta
    steady: bool


def sync_taps(batch: Batch, *, context: Context) -> Synced:
    """Apply a batch and return one result per tap, in order.

    Raises NoSuchShift, OutOfScope, NoPreparation, PreparedByAnother, Busy.
    """
    now = context.clock()
    activity = overseen(batch.shift_id, batch.by, context.store)
    download = read_under(context.settings.code_keys, lambda key: read_note(batch.prepared, key))
    download.must_be(batch.shift_id, batch.by.volunteer_id)
    clocks = Clocks(download.at, batch.phone_prepared_at, now, batch.phone_sent_at)
    early, rules = (
        timedelta(minutes=context.settings.check_in_opens_minutes),
        rules_of(context.settings),
    )
    shared_day = shares_a_day(batch.shift_id, activity["shifts"], early, rules)
    sync = Desk(
        context.store,
        rules,
        batch.shift_id,
        activity["_id"],
        batch.by.volunteer_id,
        now,
        shared_day,
    )
    deadline = context.settings.kept_until(find_shift(activity, batch.shift_id))
    deadline_error = SentTooLate(hours=context.settings.offline_hours) if now > deadline else None
    outcomes: dict[str, Settled] = {}
    taps_by_sign_up: dict[str, list[tuple[Tap, datetime]]] = {}
    for tap in {tap.tap_id: tap for tap in batch.taps}.values():
        at = None
        try:
            at = clocks.counted(tap)
            if deadline_error and tap.walk_in:
                raise deadline_error
            resolved_id = name_tapped(tap, at, sync, batch.by, context=context)
        except Refusal as error:
            outcomes[tap.tap_id] = Settled(tap.tap_id, refused(error), at)
        else:
            taps_by_sign_up.setdefault(resolved_id, []).append((tap, at))
    for sign_up_id, taps in taps_by_sign_up.items():
        for visit in visits(taps):
            outcomes |= _settled(sign_up_id, visit, sync, deadline_error)
    results = [outcomes[tap.tap_id] for tap in batch.taps]
    return Synced(results, clocks.ahead, clocks.steady)


def _settled(
    sign_up_id: str, visit: Visit, sync: Desk, deadline_error: Refusal | None
) -> dict[str, Settled]:
    """Apply a visit and return its results by tap id."""
    first, second = _outcomes(sign_up_id, visit, sync, deadline_error)
    results = {visit.tap.tap_id: Settled(visit.tap.tap_id, first, visit.at)}
    if visit.out and second:
        results[visit.out.tap_id] = Settled(visit.out.tap_id, second, visit.left_at)
    return results


def _outcomes(
    sign_up_id: str, visit: Visit, sync: Desk, deadline_error: Refusal | None
) -> tuple[Outcome, Outcome | None]:
    def work(session: ClientSession | None) -> tuple[Outcome, Outcome | None] | None:
        row = sync.store.sign_ups.get(sign_up_id, session)
        if row is None or row["shift_id"] != sync.shift_id:
            outcome = refused(NotSignedUp())
            return outcome, outcome
        return settle_visit(visit, row, sync, deadline_error, session)

    for _ in range(_ATTEMPTS):
        outcomes = sync.store.transaction(work) if sync.shared else work(None)
        if outcomes is not None:
            return outcomes
    raise Busy(seconds=1)
