"""List and read batches of back-entries.

A line's ``minutes`` are as submitted, and ``credited`` is what the ledger gave under the hour
rules.
"""

from collections.abc import Sequence
from datetime import datetime
from typing import NamedTuple

from services.hours.context import Context
from services.hours.core.access.views import log_read
from services.hours.core.ledger.domain.journals import minutes_of
from services.hours.core.ledger.domain.merges import is_withheld, last_journals
from services.hours.core.ledger.domain.witnesses import are_one_person
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.views.submissions import READER
from services.hours.store import Store
from shared.people.namesakes import Namesakes
from shared.security.auth import Identity
from shared.storage.mongo import Document


class LineView(NamedTuple):
    """A line of a batch. ``credited`` is set once it is approved."""

    back_entry_id: str
    volunteer_id: str
    name: str
    activity_title: str
    shift_id: str
    shift_start: datetime
    shift_end: datetime
    check_in_at: datetime
    check_out_at: datetime
    minutes: int
    status: str
    is_own: bool  # the submitter's
    reason: str | None  # of its rejection
    credited: int | None
    held: int  # minutes over the daily limit
    record: Submission


class BatchView(NamedTuple):
    """A batch with its lines. ``names`` has the submitter, the decider and the reverser."""

    batch: Batch
    lines: list[LineView]
    names: dict[str, str]


def list_batches(
    organisation_id: str | None,
    status: str | None,
    cursor: str | None,
    limit: int,
    *,
    by: Identity,
    context: Context,
) -> Document:
    """Return a page of the batches in the caller's scope, newest first.

    Raises NoSuchOrganisation, OutOfScope, CursorInvalid.
    """
    paths: Sequence[str] = by.paths(READER)
    if organisation_id:
        paths = [context.store.replicas.known_organisation(organisation_id)["path"]]
        by.must_reach(READER, paths[0])
    rows, next_cursor = context.store.batches.list_page(paths, status, cursor, limit)
    return {"items": rows, "next_cursor": next_cursor}


def name_single_lines(rows: Sequence[Batch], store: Store) -> dict[str, str]:
    """Return the volunteer's name for each batch that has one line, by the batch's id."""
    batch_ids = [batch["_id"] for batch in rows if batch["line_count"] == 1]
    volunteer_ids = store.back_entries.find_volunteers_by_batch(batch_ids)
    people = store.replicas.people(volunteer_ids.values())
    namesakes = Namesakes(people.values())
    return {
        batch_id: namesakes.label(people[volunteer_id])
        for batch_id, volunteer_id in volunteer_ids.items()
        if volunteer_id in people
    }


def read_batch(key: str, *, by: Identity, context: Context) -> BatchView:
    """Return a batch to an organiser in scope, and log the read.

    Raises NoSuchBackEntry, OutOfScope.
    """
    store = context.store
    batch = store.batches.get(key)
    by.must_reach(READER, store.replicas.path_of(batch))
    lines = store.back_entries.list_for_batch(key)
    volunteer_ids = {line["volunteer_id"] for line in lines}
    log_read(sorted(volunteer_ids), by, context=context)
    steps = filter(None, (batch["decision"], batch["reversal"]))
    staff_ids = {batch["filed_by"], *(step["by"] for step in steps)}
    people = store.replicas.people(volunteer_ids | staff_ids)
    namesakes = Namesakes(people.values())
    names = {key: namesakes.label(person) for key, person in people.items()}
    approved = [line for line in lines if batches.status_of(line) == "approved"]
    attendance_ids = [line["_id"] for line in approved]
    # The latest ledger entry of each approved line, by attendance id: a credit or its reversal.
    journals = last_journals(store.journals.chains(attendance_ids)) if approved else {}
    views = []
    for line in lines:
        status = batches.status_of(line)
        decision = line["decision"]
        journal = journals.get(line["_id"])
        credit = journal if journal and journal["kind"] == "credit" else None
        if journal and not credit:
            # A single credit can be reversed in the ledger without its line being updated.
            status = "withheld" if is_withheld(journal) else "reversed"
        views.append(
            LineView(
                back_entry_id=line["_id"],
                volunteer_id=line["volunteer_id"],
                name=names.get(line["volunteer_id"], ""),
                activity_title=line["activity_title"],
                shift_id=line["shift_id"],
                shift_start=line["shift_start"],
                shift_end=line["shift_end"],
                check_in_at=line["check_in_at"],
                check_out_at=line["check_out_at"],
                minutes=batches.minutes_of(line),
                status=status,
                is_own=are_one_person(line["volunteer_id"], batch["filed_by"], people),
                reason=decision["reason"] if decision and status == "declined" else None,
                credited=minutes_of(credit) if credit else None,
                held=credit.get("held", 0) if credit else 0,
                record=line,
            )
        )
    return BatchView(batch, views, {key: names.get(key, "") for key in staff_ids})
