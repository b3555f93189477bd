"""Decide whose hours are held: by who recorded them, and by the rule ``identity_required``.

*Held* hours wait outside the ledger. That happens if the volunteer recorded her own attendance as
staff (she is her *own witness*). It also happens if she has no ID number, and either is not on the
office's list yet or served where the rule requires one. A *host* is the organisation that held the
activity.
"""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from services.hours.context import Context
from services.hours.ledger.domain.witnesses import involved_ids, is_own_witness
from shared.replicas.identity_rule import HoldReason, hold_reason
from shared.storage.mongo import Document


def find_requiring_hosts(records: Iterable[Mapping[str, Any]], context: Context) -> set[str]:
    """Return the ids of those of the records' organisations that require an ID first, today."""
    paths = {row["organisation_id"]: row["organisation_path"] for row in records}
    paths |= {key: row["path"] for key, row in context.store.copies.organisations(paths).items()}
    book = context.store.rules.book()
    today = context.today
    return {key for key, path in paths.items() if book.rules_for(path, today).identity_required}


def list_hold_reasons(records: Sequence[Document], context: Context) -> list[HoldReason | None]:
    """Return why each attendance is held, or None. Each names a volunteer and its organisation.

    After a merge the kept profile decides. Hours wait for a profile that has not arrived yet.
    """
    if not records:
        return []
    copies = context.store.copies
    requiring = find_requiring_hosts(records, context)
    people = copies.people({row["volunteer_id"] for row in records})
    holder_ids = {key: person.get("merged_into") or key for key, person in people.items()}
    people |= copies.people(set(holder_ids.values()) - people.keys())
    return [
        hold_reason(
            people.get(holder_ids.get(row["volunteer_id"], ""), {"identified": False}),
            is_id_required=row["organisation_id"] in requiring,
        )
        for row in records
    ]


def find_own_witnesses(records: Sequence[Document], context: Context) -> list[bool]:
    """Return for each attendance whether its own volunteer recorded it as staff.

    Attendances that no staff recorded, such as QR check-ins, cost no query.
    """
    people = context.store.copies.people({key for row in records for key in involved_ids(row)})
    return [is_own_witness(row, people) for row in records]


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
    person = context.store.copies.person(volunteer_id) or {}
    return [volunteer_id, *person.get("merged_ids", ())]


def sum_held_minutes(volunteer_id: str, context: Context) -> dict[HoldReason, int]:
    """Return a volunteer's held minutes by their reason."""
    held = context.store.unidentified.list_for_volunteers(list_profile_ids(volunteer_id, context))
    rows = [row for row in held if row["minutes"]]
    reasons = explain_held_rows(rows, context)
    totals: dict[HoldReason, int] = {}
    for row, reason in zip(rows, reasons, strict=True):
        if reason:
            totals[reason] = totals.get(reason, 0) + row["minutes"]
    return totals
