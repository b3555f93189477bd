"""Credit attendances, hold those of unidentified people, and follow voided activities.

A check-out enters at ``credit_or_hold``. ``credit_attendance`` turns its event into a stint,
``_allocate`` works out what the stint changes, and ``post_journals`` writes the journals. For
example, an attendance from 09:00 to 11:00 gets a journal of +120 minutes. If its end is corrected
to 10:30, revision 2 arrives and adds two more: -120 and +90.

Crediting ``attendance_recorded`` and ``visit_hours_decided`` events is idempotent: journals store
each attendance's revision, so duplicates and older revisions are ignored.

The attendances of someone without an ID number are held outside the ledger until a coordinator has
put her on the office's list and, where the rule ``identity_required`` is on, her ID is added. An
attendance that its own volunteer recorded is held until a revision names another witness.

Voiding an activity reverses its back-entries and evaluations, and a restore reinstates them. Such a
back-entry is flagged ``voided``, so a restore leaves other reversals alone. Checked-in hours need
nothing: the activities service publishes a revision of each attendance.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Mapping, Sequence
from functools import partial

from pymongo.client_session import ClientSession

from services.hours.anomalies.domain.evidence import DeviceTrace, extract_device_trace
from services.hours.context import Context
from services.hours.corrections.operations.back_entries import credit_back_entries
from services.hours.crediting.domain import interacting_stints, newer_stints, next_entry_numbers
from services.hours.held_hours.operations import (
    explain_held_rows,
    find_own_witnesses,
    list_hold_reasons,
)
from services.hours.ledger.domain.daily_limits import DailyLimits
from services.hours.ledger.domain.journal_types import Journal
from services.hours.ledger.domain.journals import entry_number, unreversed_stints
from services.hours.ledger.domain.merges import (
    is_withheld,
    last_journals,
    origin_of,
    with_current_holders,
)
from services.hours.ledger.domain.stints import Impossible, Stint, build_stint
from services.hours.ledger.domain.visits import visit_attendance
from services.hours.ledger.domain.witnesses import witness_ids
from services.hours.ledger.operations.posting import Entry, allocate_all, post_journals
from services.hours.ledger.operations.reversal import reverse_in_transaction
from services.hours.profile_merges.operations.moves import assign_credits, follow_merges
from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.contracts.registers_visits import VisitHoursDecided
from shared.messaging.outcomes import Done, Outcome, Poison
from shared.replicas.identity_rule import RULE_ID, RuleState

_DONE = Done()
_RELEASE_BATCH = 20  # volunteers in one transaction

Credit = Callable[..., list[Outcome]]
"""``credit_attendance`` with its context bound."""


def credit_attendance(events: Sequence[Event], *, context: Context) -> list[Outcome]:
    """Credit a batch of attendances in one transaction, then store any device data.

    Beside the check of the cached rules, takes five round trips, up to three more if stints
    interact with earlier ones, and two more if a day is over its limit. Learners and other
    participants earn no hours; whether a role earns hours never changes.
    """
    book = context.store.rules.book()
    days = DailyLimits(book, context.zone)
    outcomes: list[Outcome] = []
    newest: dict[str, Stint] = {}  # by attendance id; a batch may hold several revisions
    requests: dict[str, str] = {}  # the id of the request behind each of those, for tracing
    traces: list[DeviceTrace] = []
    for event in events:
        data = event["data"]
        if event.get("type") == VisitHoursDecided.type:  # a held attendance has no type
            data = visit_attendance(data)
        # ``gives`` is what the volunteer's role earns. Only "service" earns hours.
        if data.get("gives", "service") != "service":
            outcomes.append(_DONE)
            continue
        try:
            stint = build_stint(data, days.source, days.zone)
        except Impossible as error:
            outcomes.append(Poison(str(error)))
            continue
        outcomes.append(_DONE)
        if trace := extract_device_trace(data):
            traces.append(trace)
        previous = newest.get(stint.attendance_id)
        if previous is None or stint.revision > previous.revision:
            newest[stint.attendance_id] = stint
            requests[stint.attendance_id] = event["requestid"]

    def write(session: ClientSession) -> None:
        at = context.clock()
        entries = _allocate(list(newest.values()), requests, days, context.store, session)
        post_journals(entries, context=context, session=session, at=at, book=book)

    if newest:
        context.store.transaction(write)
    context.store.traces.save(traces)
    return outcomes


def _allocate(
    stints: Sequence[Stint],
    requests: Mapping[str, str],
    days: DailyLimits,
    store: Store,
    session: ClientSession,
) -> list[Entry]:
    """Compute each volunteer's postings from the new stints and the existing credits."""
    # Most stints touch no earlier credit. Small summaries are enough to show that, so whole
    # journals are loaded only for the volunteers whose stints do.
    summaries = store.journals.nearby_summaries(stints, session)
    fresh = with_current_holders(newer_stints(stints, summaries), summaries)
    interacting = interacting_stints(fresh, summaries, days)
    journals = _load_affected_journals(interacting, store, session) if interacting else []
    if journals and (moved := with_current_holders(fresh, journals)) != fresh:
        # A merge of profiles has moved a corrected attendance, so count it with its new holder.
        fresh = moved
        journals = _load_affected_journals(moved, store, session)
    credited: defaultdict[str, dict[str, Stint]] = defaultdict(dict)
    for active in unreversed_stints(journals):
        credited[active.volunteer_id][active.attendance_id] = active
    changes: defaultdict[str, dict[str, Stint | None]] = defaultdict(dict)
    # Check the revisions again: the summaries may have lacked an attendance's later journals.
    for stint in newer_stints(fresh, journals):
        changes[stint.volunteer_id][stint.attendance_id] = stint
    next_entries = next_entry_numbers(journals)
    allocations = allocate_all(changes, credited, days, store=store, session=session)
    # Events that no single stint caused, such as a new star, get the volunteer's last request id.
    latest = {stint.volunteer_id: requests[stint.attendance_id] for stint in stints}
    return [
        Entry(person, allocation, next_entries, latest.get(person, ""), requests=requests)
        for person, allocation in allocations.items()
    ]


def _load_affected_journals(
    stints: Sequence[Stint], store: Store, session: ClientSession
) -> Iterable[Journal]:
    """Load every journal that the stints may affect.

    A correction can move an attendance by days, so journals near its old time are included.
    """
    journals = {journal["_id"]: journal for journal in store.journals.near(stints, session)}
    attendance_ids = {journal["attendance_id"] for journal in journals.values()}
    if corrected := {stint.attendance_id for stint in stints} & attendance_ids:
        journals |= {
            journal["_id"]: journal for journal in store.journals.chains(corrected, session)
        }
        old_stints = [
            stint
            for stint in unreversed_stints(journals.values())
            if stint.attendance_id in corrected
        ]
        if old_stints:
            journals |= {
                journal["_id"]: journal for journal in store.journals.near(old_stints, session)
            }
    return journals.values()


def is_unidentified(event: Event) -> bool:
    """Return whether the event marks the person as unidentified; the replica may be newer."""
    return event["data"].get("identified") is False


def volunteer_ids_in(events: Iterable[Event]) -> set[str]:
    return {event["data"]["volunteer_id"] for event in events}


def credit_or_hold(events: Sequence[Event], credit: Credit, *, context: Context) -> list[Outcome]:
    """Credit the events whose hours need not wait and hold the rest. Returns one outcome each."""
    doubtful = [event for event in events if _may_be_held(event)]
    if not doubtful:
        outcomes = credit(events)
        # An earlier revision may still be held: undoing what staff recorded can leave only the
        # volunteer's own QR scans. Such a revision has a reason.
        _drop_superseded([event for event in events if event["data"].get("reason")], [], context)
        return outcomes
    waiting_ids = _find_unidentified(doubtful, context)
    own_witnessed = _find_own_witnessed(doubtful, context)
    held = [
        event in own_witnessed
        or (is_unidentified(event) and event["data"]["attendance_id"] in waiting_ids)
        for event in events
    ]
    to_hold = [event for event, is_held in zip(events, held, strict=True) if is_held]
    to_credit = [event for event, is_held in zip(events, held, strict=True) if not is_held]
    credit_outcomes = iter(credit(to_credit) if to_credit else [])
    context.store.held_attendances.save(to_hold)
    _drop_superseded(to_credit, to_hold, context)

    # Another worker may have stored a merge or a confirmation since the first reads.
    own_witnessed = _find_own_witnessed(doubtful, context)
    # Reverse any credits of these profiles that now count as recorded by the volunteer herself.
    assign_credits({origin_of(event["data"]) for event in own_witnessed}, context=context)
    to_review = [*to_hold, *filter(is_unidentified, doubtful)]
    if to_review:
        credit_held({origin_of(event["data"]) for event in to_review}, credit, context=context)
    return [Done() if is_held else next(credit_outcomes) for is_held in held]


def _may_be_held(event: Event) -> bool:
    return is_unidentified(event) or bool(witness_ids(event["data"]))


def _find_unidentified(events: Sequence[Event], context: Context) -> set[str]:
    """Return the ids of the attendances that wait for a confirmation or an ID number."""
    attendances = [event["data"] for event in events if is_unidentified(event)]
    reasons = list_hold_reasons(attendances, context)
    waiting = {
        attendance["attendance_id"]
        for attendance, reason in zip(attendances, reasons, strict=True)
        if reason
    }
    if waiting:  # a credit from before the rule was switched on still follows its corrections
        last = last_journals(context.store.journals.chains(waiting))
        waiting -= {key for key, journal in last.items() if journal["kind"] == "credit"}
    return waiting


def _find_own_witnessed(events: Sequence[Event], context: Context) -> list[Event]:
    """Return the events of hours that their own volunteer recorded. Learners earn none."""
    witnessed = [
        event
        for event in events
        if witness_ids(event["data"]) and event["data"].get("gives", "service") == "service"
    ]
    findings = find_own_witnesses([event["data"] for event in witnessed], context)
    return [event for event, is_own in zip(witnessed, findings, strict=True) if is_own]


def _drop_superseded(credited: Sequence[Event], held: Sequence[Event], context: Context) -> None:
    """Delete held attendances of which the ledger has a later revision, in either arrival order."""
    revisions: dict[str, int] = {}
    if held:
        chains = context.store.journals.chains({event["data"]["attendance_id"] for event in held})
        last = last_journals(chains)
        revisions = {key: journal["attendance_revision"] for key, journal in last.items()}
    for event in credited:
        key = event["data"].get("attendance_id")  # a visit has none
        # The default of 1 skips first revisions, which cannot supersede anything.
        if key and event["data"]["revision"] > revisions.get(key, 1):
            revisions[key] = event["data"]["revision"]
    context.store.held_attendances.drop_superseded(revisions)


def credit_held(volunteer_ids: Iterable[str], credit: Credit, *, context: Context) -> None:
    """Credit those of the volunteers' held attendances that need wait no longer. Safe to rerun.

    A duplicate is credited if the kept profile would be; the merge then moves the credit.
    """
    store = context.store
    rows = store.held_attendances.list_for_volunteers(volunteer_ids)
    reasons = explain_held_rows(rows, context)
    store.held_attendances.note_reasons(rows, reasons)
    if ready := [row for row, reason in zip(rows, reasons, strict=True) if not reason]:
        credit([row["event"] for row in ready])
        # If a merge reversed the credit, the ledger already has this revision, and ``credit`` has
        # ignored it. ``assign_credits`` credits it again.
        withheld = {row["volunteer_id"] for row in ready if "is_own_witness" in row}
        assign_credits(withheld, context=context)
        store.held_attendances.drop(ready)


def release_held_hours(*, context: Context) -> None:
    """Publish today's ``identity_required``, and credit the hours that it no longer holds."""
    store = context.store
    book = context.store.rules.book()

    def credit(events: Sequence[Event]) -> list[Outcome]:
        outcomes = credit_attendance(events, context=context)
        follow_merges({origin_of(event["data"]) for event in events}, context=context)
        return outcomes

    state = RuleState(
        default=book.defaults.identity_required,
        organisations=book.own_values(RULE_ID, context.today),
    )
    store.identity_rule.publish(state, context.clock())
    # One row for each pair of a volunteer and a host organisation with held hours.
    hosts = store.held_attendances.list_hosts()
    reasons = list_hold_reasons(hosts, context)
    ids = [*{row["volunteer_id"] for row, reason in zip(hosts, reasons, strict=True) if not reason}]
    for start in range(0, len(ids), _RELEASE_BATCH):
        credit_held(ids[start : start + _RELEASE_BATCH], credit, context=context)


def apply_voiding(events: Sequence[Event], *, context: Context) -> None:
    """Match the stored state of each voided or restored activity. Safe to rerun in any order."""
    store = context.store
    for key in {event["data"]["activity_id"] for event in events if "voided" in event["data"]}:
        entry_ids = store.back_entries.approved_ids(key)
        for entry_id in entry_ids:
            store.transaction(partial(_update_back_entry, entry_id, context))
        if entry_ids:
            _assign_back_entries(entry_ids, context)
        store.transaction(partial(_update_evaluations, key, context))


def _assign_back_entries(entry_ids: Sequence[str], context: Context) -> None:
    """Apply the merges of profiles to back-entries that were just voided or restored."""
    lasts = last_journals(context.store.journals.chains(entry_ids)).values()
    # A withheld entry counts again if its merge was undone while the activity was voided.
    assign_credits({origin_of(last) for last in lasts if is_withheld(last)}, context=context)
    # A restored one may be her own approval, and nobody need confirm a voided one.
    follow_merges(set(map(origin_of, lasts)), context=context)


def _update_back_entry(entry_id: str, context: Context, session: ClientSession) -> None:
    """Reverse a voided activity's back-entry, or credit it again after a restore.

    ``reason`` is None unless the activity is voided, and may then be "".
    """
    store = context.store
    now = context.clock()
    entry = store.back_entries.get(entry_id, session)
    reason = store.copies.lock_void_reason(entry["activity_id"], session)
    last = max(store.journals.chains([entry_id], session), key=entry_number)
    if reason is not None and last["kind"] == "credit":
        reverse_in_transaction(session, last, reason, context=context, at=now)
    elif reason is None and entry.get("voided"):
        next_entries = {entry_id: entry_number(last) + 1}
        credit_back_entries(
            [entry], context=context, session=session, at=now, next_entries=next_entries
        )
    else:
        return
    store.back_entries.set_voided(entry_id, reason is not None, session)


def _update_evaluations(activity_id: str, context: Context, session: ClientSession) -> None:
    reason = context.store.copies.lock_void_reason(activity_id, session)
    context.store.evaluations.apply_voiding(activity_id, reason, context.clock(), session)
