"""Read the history of one attendance: its credits, reversals, objections and corrections.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from collections.abc import Sequence
from typing import TypedDict

from services.hours.context import Context
from services.hours.domain.journals import entry_number
from services.hours.domain.ledger.blocks import BLOCK
from services.hours.domain.refusals import NoSuchJournal
from services.hours.views.access import authorise_read
from services.hours.views.notice.notice_state import get_notice_states
from services.hours.views.statement import StatementEntry, serialise_entry
from shared.auth import Identity
from shared.storage.mongo import Document


class AttendanceHistory(TypedDict):
    volunteer_id: str
    steps: list[StatementEntry]  # oldest first
    stands: StatementEntry | None  # the active credit
    minutes_now: int  # the current total
    organisation: str  # name of the recording organisation
    objections: list[Document]  # callers must not reveal who raised them
    corrections: Sequence[Document]


def get_attendance_history(
    journal_id: str, by: Identity, *, context: Context, language: str
) -> AttendanceHistory:
    """Return the history for the volunteer or one of their coordinators.

    Raises NoSuchJournal, OutOfScope.
    """
    attendance, _, entry = journal_id.rpartition("-")
    rows = context.store.journals.chains([attendance]) if attendance and entry.isdigit() else []
    chain = sorted((row for row in rows if row["kind"] != BLOCK), key=entry_number)
    if not any(row["_id"] == journal_id for row in chain):
        raise NoSuchJournal
    volunteer_id = next(row["volunteer_id"] for row in chain if row["_id"] == journal_id)
    chain = [row for row in chain if row["volunteer_id"] == volunteer_id]  # a merge spans two
    authorise_read(volunteer_id, by, context=context)
    notice_states = get_notice_states(chain, context=context)
    steps = [
        serialise_entry(row, context.zone, language, notice_states.get(row["_id"])) for row in chain
    ]
    last = steps[-1]
    objections = context.store.objections.objections_to([row["_id"] for row in chain])
    organisation = context.store.copies.organisation(last["organisation_id"]) or {}
    return {
        "volunteer_id": volunteer_id,
        "steps": steps,
        "stands": last if last["kind"] == "credit" else None,
        "minutes_now": sum(step["minutes"] for step in steps),
        "organisation": organisation.get("name", ""),
        "objections": objections,
        "corrections": context.store.corrections.list_for_attendance(volunteer_id, attendance),
    }
