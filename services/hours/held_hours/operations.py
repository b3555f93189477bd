"""Decide whose hours are held, by the replicas of people and the rule ``identity_required``."""

from collections.abc import Iterable, Mapping, Sequence
from typing import Any

from services.hours.context import Context
from shared.replicas.identity_rule import HoldReason, hold_reason
from shared.storage.mongo import Document


def find_requiring_hosts(records: Iterable[Mapping[str, Any]], context: Context) -> set[str]:
    """Return the ids of those of the records' organisations that require an ID first, today."""
    paths = {row["organisation_id"]: row["organisation_path"] for row in records}
    paths |= {key: row["path"] for key, row in context.store.copies.organisations(paths).items()}
    book, today = context.store.rules.book(), context.today
    return {key for key, path in paths.items() if book.rules_for(path, today).identity_required}


def list_hold_reasons(records: Sequence[Document], context: Context) -> list[HoldReason | None]:
    """Return why each attendance is held, or None. Each names a volunteer and its organisation.

    After a merge the kept profile decides. Hours wait for a profile that has not arrived yet.
    """
    if not records:
        return []
    copies, requiring = context.store.copies, find_requiring_hosts(records, context)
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


def held_attendance(row: Document) -> Document:
    """Return a held row's attendance, as that of the volunteer it was first recorded for."""
    return {**row["event"]["data"], "volunteer_id": row["volunteer_id"]}


def sum_held_minutes(volunteer_id: str, context: Context) -> dict[HoldReason, int]:
    """Return a volunteer's held minutes by their reason."""
    held = context.store.unidentified.list_for_volunteers([volunteer_id])
    rows = [row for row in held if row["minutes"]]
    reasons = list_hold_reasons(list(map(held_attendance, rows)), context)
    totals: dict[HoldReason, int] = {}
    for row, reason in zip(rows, reasons, strict=True):
        if reason:
            totals[reason] = totals.get(reason, 0) + row["minutes"]
    return totals
