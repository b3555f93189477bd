"""Decide whose hours are held: by who recorded them, and by the rule ``identity_required``.

Minutes are held if only the volunteer herself vouches for them. They are also held if she has
no ID number, and either is not on the office's list yet or served where the rule requires one.

Approved hours are held if a merge shows that only she approved them. Each such record gets an
anomaly (a finding), and a colleague who dismisses it counts as a further approver.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any, NamedTuple

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.core.held_hours.domain import own_approval_base
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import is_withheld, origin_of
from services.hours.core.ledger.domain.witnesses import (
    ApprovedRecord,
    Approver,
    check_attendance,
    involved_ids,
    is_own_approval,
)
from services.hours.store import Store
from shared.replicas.identity_rule import HoldReason, hold_reason
from shared.storage.mongo import Document
from shared.witnesses import OwnWord


def find_requiring_hosts(records: Iterable[Mapping[str, Any]], context: Context) -> set[str]:
    """Return the ids of those of the records' organisations that require an ID first, today."""
    paths = {row["organisation_id"]: row["organisation_path"] for row in records}
    paths |= {key: row["path"] for key, row in context.store.replicas.organisations(paths).items()}
    book = context.store.rules.book()
    today = context.today
    return {key for key, path in paths.items() if book.rules_for(path, today).identity_required}


def list_hold_reasons(records: Sequence[Document], context: Context) -> list[HoldReason | None]:
    """Return why each attendance is held, or None. Each names a volunteer and its organisation.

    After a merge the kept profile decides. Hours wait for a profile that has not arrived yet.
    """
    if not records:
        return []
    replicas = context.store.replicas
    requiring = find_requiring_hosts(records, context)
    people = replicas.people({row["volunteer_id"] for row in records})
    holder_ids = {key: person.get("merged_into") or key for key, person in people.items()}
    people |= replicas.people(set(holder_ids.values()) - people.keys())
    return [
        hold_reason(
            people.get(holder_ids.get(row["volunteer_id"], ""), {"identified": False}),
            is_id_required=row["organisation_id"] in requiring,
        )
        for row in records
    ]


def find_own_witnesses(records: Sequence[Document], context: Context) -> list[OwnWord | None]:
    """Return for each attendance what still counts, if only its volunteer vouches for any of it."""
    ids = {key for row in records for key in involved_ids(row)}
    people = context.store.replicas.merged_people(ids)
    return [check_attendance(row, people) for row in records]


def explain_held_rows(rows: Sequence[Document], context: Context) -> list[HoldReason | None]:
    """Return why each held row still waits, or None if it can be credited."""
    own_witnesses = find_own_witnesses([row["event"]["data"] for row in rows], context)
    reasons = list_hold_reasons(list(map(held_attendance, rows)), context)
    return [
        "own_witness" if is_own else reason
        for is_own, reason in zip(own_witnesses, reasons, strict=True)
    ]


def held_attendance(row: Document) -> Document:
    """Return a held row's attendance, as that of the volunteer it was first recorded for."""
    return {**row["event"]["data"], "volunteer_id": row["volunteer_id"]}


def list_profile_ids(volunteer_id: str, context: Context) -> list[str]:
    """Return the volunteer's id and those of her merged duplicates, which may have held hours."""
    person = context.store.replicas.person(volunteer_id) or {}
    return [volunteer_id, *person.get("merged_ids", ())]


def sum_held_minutes(volunteer_id: str, context: Context) -> dict[HoldReason, int]:
    """Return a volunteer's held minutes by their reason."""
    profile_ids = list_profile_ids(volunteer_id, context)
    held = context.store.held_attendances.list_for_volunteers(profile_ids)
    rows = [row for row in held if row["minutes"]]
    reasons = explain_held_rows(rows, context)
    totals: dict[HoldReason, int] = {}
    for row, reason in zip(rows, reasons, strict=True):
        if reason:
            totals[reason] = totals.get(reason, 0) + row["minutes"]
    if unconfirmed := sum_unconfirmed_minutes(profile_ids, context.store):
        totals["own_approval"] = unconfirmed
    return totals


def find_own_approvals(
    approvers: Mapping[ApprovedRecord, Approver], store: Store, session: ClientSession
) -> set[ApprovedRecord]:
    """Return the records that nobody but their own volunteer has approved or confirmed."""
    if not approvers:
        return set()
    volunteer_ids = {record.origin_id for record in approvers}
    approver_ids = {approver.volunteer_id for approver in approvers.values()}
    people = store.replicas.people(volunteer_ids | approver_ids, session)
    own_approvals = set()
    for record, approver in approvers.items():
        if not is_own_approval(record.origin_id, [approver], people):
            continue
        confirmers = store.own_approvals.list_confirmers(record, session)
        people |= store.replicas.people([row.volunteer_id for row in confirmers], session)
        if is_own_approval(record.origin_id, [approver, *confirmers], people):
            own_approvals.add(record)
    return own_approvals


class UncountedBackEntries(NamedTuple):
    """The ids of the back-entries that no profile may have."""

    own: set[str]  # only the volunteer approved them
    cancelled: set[str]  # reversed, replaced or voided while a merge withheld them


def back_entry_record(journal: Journal) -> ApprovedRecord:
    return ApprovedRecord(origin_of(journal), journal["attendance_id"])


def find_uncounted_back_entries(
    lasts: Iterable[Journal], store: Store, session: ClientSession
) -> UncountedBackEntries:
    """Check the back-entries among the last journals of credited or withheld attendances."""
    journals = {last["attendance_id"]: last for last in lasts if "evidence" in last}
    entries = store.own_approvals.list_back_entries(journals, session)
    approvers = {}
    cancelled = set()
    for entry in entries:
        last = journals[entry["_id"]]
        # A withheld entry has no credit to reverse, so the ledger does not show what ended it.
        if is_withheld(last):
            is_voided = store.replicas.lock_void_reason(entry["activity_id"], session) is not None
            if is_voided or entry.get("is_reversed") or entry.get("is_replaced"):
                cancelled.add(entry["_id"])
                continue
        decision = entry["decision"]
        approver = Approver(decision["by"], decision.get("decided_alone", False))
        approvers[back_entry_record(last)] = approver
    own = {record.record_id for record in find_own_approvals(approvers, store, session)}
    return UncountedBackEntries(own, cancelled)


def close_findings(withheld: Iterable[Journal], store: Store, session: ClientSession) -> None:
    """Take withheld back-entries off the list to confirm, as they are reversed or replaced."""
    bases = [own_approval_base(back_entry_record(last)) for last in withheld]
    store.own_approvals.delete_open(bases, session)


def sum_unconfirmed_minutes(profile_ids: Sequence[str], store: Store) -> int:
    """Return the self-approved minutes that await a colleague, given all of a woman's profiles."""
    if len(profile_ids) == 1:  # only a merge holds such hours
        return 0
    findings = store.own_approvals.list_for_profiles(profile_ids)
    return sum(row["facts"]["minutes"] for row in findings if row["status"] == "open")
