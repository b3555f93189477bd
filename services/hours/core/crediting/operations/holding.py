"""Hold the attendances that cannot be credited yet, and credit them once they can.

The attendances of someone without an ID number are held until a coordinator has put her on the
office's list and, where the rule ``identity_required`` is on, her ID is added. The minutes for
which only the volunteer vouches are held until a revision names another witness.

The outcome of a held event is ``Done``, as for a credited one.
"""

from collections.abc import Callable, Iterable, Sequence

from services.hours.context import Context
from services.hours.core.crediting.operations.attendances import credit_attendance
from services.hours.core.held_hours.operations import (
    explain_held_rows,
    find_own_witnesses,
    held_attendance,
    list_hold_reasons,
)
from services.hours.core.ledger.domain.merges import (
    last_journals,
    origin_of,
)
from services.hours.core.ledger.domain.witnesses import vouched_window, witness_ids
from services.hours.core.profile_merges.operations.moves import assign_credits, follow_merges
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Done, Outcome
from shared.replicas.identity_rule import RULE_ID, RuleState
from shared.storage.mongo import Document

_RELEASE_BATCH = 20  # volunteers in one transaction

Credit = Callable[..., list[Outcome]]
"""``credit_attendance`` with its context bound."""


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
    """Return the events of minutes that only their volunteer vouches for. Learners earn none."""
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
    own_rows = [row for row, reason in zip(rows, reasons, strict=True) if reason == "own_witness"]
    _credit_vouched_parts(own_rows, credit, context)


def _credit_vouched_parts(rows: Sequence[Document], credit: Credit, context: Context) -> None:
    """Credit the part of each held attendance that somebody else vouches for. The rest waits."""
    own_words = find_own_witnesses([row["event"]["data"] for row in rows], context)
    other_reasons = list_hold_reasons(list(map(held_attendance, rows)), context)
    for row, own_word, other_reason in zip(rows, own_words, other_reasons, strict=True):
        vouched = vouched_window(own_word)
        if vouched is None or vouched == row.get("vouched") or other_reason:
            continue
        data = row["event"]["data"]
        credit([{**row["event"], "data": {**data, "vouched": vouched}}])
        # ``credit`` has ignored a revision that the ledger already has.
        assign_credits([row["volunteer_id"]], context=context)
        context.store.held_attendances.set_vouched(data, vouched)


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
