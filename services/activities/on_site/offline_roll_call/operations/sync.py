"""Sync the check-ins and check-outs ("taps") that an organiser's phone recorded offline.

Each tap is applied as a roll-call entry at its corrected time and has its own outcome. Its
idempotency key is saved in the same write, so resending it changes nothing.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from functools import partial

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.attendance.domain.check_in_rules import NotSignedUp, shares_a_day
from services.activities.core.attendance.domain.codes import read_with_any_key
from services.activities.core.attendance.domain.roll_call import (
    Outcome,
    RollCallEntry,
    refused_outcome,
)
from services.activities.core.attendance.operations.proofs import get_check_in_rules
from services.activities.core.attendance.operations.walk_ins import resolve_roll_call
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from services.activities.on_site.offline_roll_call.domain.personal_codes import (
    PersonalCodeNotOurs,
    PersonalCodes,
)
from services.activities.on_site.offline_roll_call.domain.roster_tokens import read_roster_token
from services.activities.on_site.offline_roll_call.domain.taps import (
    ClockReadings,
    SentTooLate,
    Tap,
    Visit,
    pair_into_visits,
)
from services.activities.on_site.offline_roll_call.operations.visits import (
    SyncContext,
    apply_offline_visit,
    tap_command_id,
)
from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Busy

MAX_TAPS = 200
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
class TapResult:
    """A tap's outcome. ``at`` is its server time, or None if its time was rejected."""

    tap_id: str
    outcome: Outcome
    at: datetime | None


@dataclass(frozen=True, slots=True)
class SyncResult:
    """The tap results, with the phone's clock offset (``ahead``) and stability (``steady``)."""

    results: list[TapResult]
    ahead: timedelta
    steady: bool


def sync_taps(batch: Batch, *, context: Context) -> SyncResult:
    """Apply a batch and return one result per tap, in order.

    Raises NoPreparation if the roster token is invalid, PreparedByAnother if another organiser
    downloaded the roster, and NoSuchShift, OutOfScope, Busy.
    """
    now = context.clock()
    activity = get_managed_activity_by_shift(batch.shift_id, batch.by, context.store)
    download = read_with_any_key(
        context.settings.code_keys, lambda key: read_roster_token(batch.prepared, key)
    )
    download.check_matches(batch.shift_id, batch.by.volunteer_id)
    # The server's and the phone's times, at the download and now, give the phone's clock error.
    clocks = ClockReadings(download.at, batch.phone_prepared_at, now, batch.phone_sent_at)
    early = timedelta(minutes=context.settings.check_in_opens_minutes)
    rules = get_check_in_rules(context.settings)
    # This becomes ``sync.shared``: the daily limit on check-ins spans several shifts.
    shared_day = shares_a_day(batch.shift_id, activity["shifts"], early, rules)
    sync = SyncContext(
        context.store,
        rules,
        batch.shift_id,
        activity["_id"],
        batch.by.volunteer_id,
        now,
        shared_day,
    )
    deadline = context.settings.offline_deadline(find_shift(activity, batch.shift_id))
    deadline_error = SentTooLate(hours=context.settings.offline_hours) if now > deadline else None
    outcomes: dict[str, TapResult] = {}
    taps_by_sign_up: dict[str, list[tuple[Tap, datetime]]] = {}
    # A tap that is in the batch twice is applied once, and both copies get its result.
    for tap in {tap.tap_id: tap for tap in batch.taps}.values():
        at = None
        try:
            at = clocks.to_server_time(tap)
            # Stop a late walk-in before resolve_tap signs her up. Other taps are checked later,
            # so that one which was applied before the deadline still reports success.
            if deadline_error and tap.walk_in:
                raise deadline_error
            resolved_id = resolve_tap(tap, at, sync, batch.by, context=context)
        except Refusal as error:
            outcomes[tap.tap_id] = TapResult(
                tap.tap_id, refused_outcome(error.word_for_staff()), at
            )
        else:
            taps_by_sign_up.setdefault(resolved_id, []).append((tap, at))
    for sign_up_id, taps in taps_by_sign_up.items():
        for visit in pair_into_visits(taps):
            outcomes |= _sync_visit(sign_up_id, visit, sync, deadline_error)
    results = [outcomes[tap.tap_id] for tap in batch.taps]
    return SyncResult(results, clocks.ahead, clocks.steady)


def _sync_visit(
    sign_up_id: str, visit: Visit, sync: SyncContext, deadline_error: Refusal | None
) -> dict[str, TapResult]:
    """Apply a visit and return its results by tap id."""
    first, second = _apply_with_retries(sign_up_id, visit, sync, deadline_error)
    results = {visit.tap.tap_id: TapResult(visit.tap.tap_id, first, visit.at)}
    if visit.out and second:
        results[visit.out.tap_id] = TapResult(visit.out.tap_id, second, visit.left_at)
    return results


def _apply_with_retries(
    sign_up_id: str, visit: Visit, sync: SyncContext, deadline_error: Refusal | None
) -> tuple[Outcome, Outcome | None]:
    """Return the outcomes of the visit's first tap and of its check-out, if any. Raises Busy."""

    def work(session: ClientSession | None) -> tuple[Outcome, Outcome | None] | None:
        # A merge of profiles since the download may have given the sign-up another id.
        row = sync.store.sign_ups.get(sign_up_id, session) or sync.store.sign_ups.get(
            sync.store.merged_sign_ups.current_id(sync.shift_id, sign_up_id), session
        )
        if row is None or row["shift_id"] != sync.shift_id:
            outcome = refused_outcome(NotSignedUp().word_for_staff())
            return outcome, outcome
        return apply_offline_visit(visit, row, sync, deadline_error, session)

    for _ in range(_ATTEMPTS):
        # Only a daily check-in limit that spans several shifts needs a transaction.
        # None means that the sign-up changed meanwhile.
        outcomes = sync.store.transaction(work) if sync.shared else work(None)
        if outcomes is not None:
            return outcomes
    raise Busy(seconds=1)


def resolve_tap(
    tap: Tap, at: datetime, sync: SyncContext, by: Identity, *, context: Context
) -> str:
    """Return the tap's sign-up id. A personal code must be valid at the server time ``at``.

    A walk-in is signed up here, under an idempotency key that derives from the tap.
    Raises PersonalCodeNotOurs, PersonalCodeOver, NotSignedUp, NoSuchVolunteer and, for a walk-in,
    the errors of sign_up.
    """
    # A tap names its person by a scanned personal QR code, a volunteer id, a sign-up id or a
    # volunteer number. Only a number or a walk-in needs the roll call's look-up below.
    volunteer_id = read_personal_code(tap.code, at, context) if tap.code else tap.volunteer_id
    sign_up_id = id_from(sync.shift_id, volunteer_id) if volunteer_id else tap.sign_up_id
    if tap.sign_up_id and tap.sign_up_id != sign_up_id:
        raise PersonalCodeNotOurs(field="code")  # valid, but another volunteer's
    if sign_up_id and not tap.walk_in:
        return sign_up_id
    if tap.sign_up_id and volunteer_id is None:
        volunteer_id = _get_volunteer_id(tap.sign_up_id, sync)
    call = _to_roll_call_entry(tap, volunteer_id, at)
    token = command_key.set(id_from("walk_in", tap_command_id(tap, sync)))
    try:
        resolved = resolve_roll_call(sync.shift_id, [call], by, context=context)[0]
    finally:
        command_key.reset(token)
    if isinstance(resolved, Refusal):
        raise resolved
    return resolved


def read_personal_code(code: str, at: datetime, context: Context) -> str:
    """Return the owner of a code presented at ``at``, even if the code has ended since.

    Raises PersonalCodeNotOurs, PersonalCodeOver.
    """
    settings = context.settings
    # A code signs its account's generation, a number that rises to revoke it. Any generation that
    # has been current since ``at`` is accepted.
    generations = partial(context.store.generations.list_since, at=at, now=context.clock())
    return read_with_any_key(
        settings.code_keys,
        lambda key: PersonalCodes(key, settings.zone).read(code, at, generations),
    )


def _get_volunteer_id(sign_up_id: str, sync: SyncContext) -> str:
    """Return the sign-up's volunteer id. Raises NotSignedUp unless it is for the synced shift."""
    row = sync.store.sign_ups.get(sign_up_id)
    if row is None or row["shift_id"] != sync.shift_id:
        raise NotSignedUp()
    return str(row["volunteer_id"])


def _to_roll_call_entry(tap: Tap, volunteer_id: str | None, at: datetime) -> RollCallEntry:
    return RollCallEntry(
        tap.action,
        volunteer_id=volunteer_id,
        number=None if volunteer_id else tap.number,
        walk_in=tap.walk_in,
        role_id=tap.role_id,
        over_places=tap.over_places,
        came_at=at,
    )
