"""Build a volunteer's hours statement: one entry per journal, each with an explanation.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from datetime import datetime, tzinfo
from typing import NotRequired, TypedDict

from services.hours.context import Context
from services.hours.domain.explanations import explain
from services.hours.domain.journal_types import Evidence, Journal
from services.hours.domain.journals import minutes_of
from services.hours.views.imported import ImportedEntry, list_imported
from services.hours.views.notice.notice_state import FINAL, NoticeState, get_notice_states
from shared import paging

_YEARS = range(1990, 2200)


class StatementEntry(TypedDict):
    """A journal as pages and API responses receive it."""

    journal_id: str
    volunteer_id: str
    kind: str
    attendance_id: str
    activity_id: str
    activity_title: str
    activity_kind: str
    organisation_id: str
    shift_id: str
    role: str
    shift_start: datetime
    shift_end: datetime
    check_in_at: datetime
    check_out_at: datetime
    checked_in_by: str
    checked_out_by: str
    reason: str | None
    at: datetime
    minutes: int  # negative for a reversal
    back_entry: Evidence | None
    reverses: str | None
    rules_version: str
    state: str  # in the public notice
    notice_until: datetime | None
    explanation: str


class Statement(paging.CursorPage[StatementEntry]):
    imported: NotRequired[list[ImportedEntry]]


def read_statement(
    volunteer_id: str, cursor: str | None, limit: int, *, context: Context, language: str
) -> Statement:
    """Return a page of entries, latest check-in first, each credit right after its reversal.

    The first page also lists any ``imported`` hours. Raises CursorInvalid.
    """
    rows = context.store.journals.statement(volunteer_id, _decode_cursor(cursor), limit + 1)
    page = rows[:limit]
    next_cursor = None
    if len(rows) > limit:
        next_cursor = paging.encode([page[-1]["check_in_at"], page[-1]["_id"]])
    notice_states = get_notice_states(page, context=context)
    lines = [
        serialise_entry(row, context.zone, language, notice_states.get(row["_id"])) for row in page
    ]
    statement: Statement = {"items": lines, "next_cursor": next_cursor}
    if not cursor and (imported := list_imported(volunteer_id, context.store)):
        statement["imported"] = imported
    return statement


def serialise_entry(
    journal: Journal, zone: tzinfo, language: str, progress: NoticeState | None = None
) -> StatementEntry:
    """Serialise a journal as a statement entry.

    ``progress`` is its public notice state, if it has one.
    """
    state, until = progress or NoticeState(FINAL)
    return {
        "journal_id": journal["_id"],
        "volunteer_id": journal["volunteer_id"],
        "kind": journal["kind"],
        "attendance_id": journal["attendance_id"],
        "activity_id": journal["activity_id"],
        "activity_title": journal["activity_title"],
        "activity_kind": journal["activity_kind"],
        "organisation_id": journal["organisation_id"],
        "shift_id": journal["shift_id"],
        "role": journal["role"],
        "shift_start": journal["shift_start"],
        "shift_end": journal["shift_end"],
        "check_in_at": journal["check_in_at"],
        "check_out_at": journal["check_out_at"],
        "checked_in_by": journal["checked_in_by"],
        "checked_out_by": journal["checked_out_by"],
        "reason": journal["reason"],
        "at": journal["at"],
        "minutes": minutes_of(journal),
        "back_entry": journal.get("evidence"),
        "reverses": journal.get("reverses"),
        "rules_version": journal["rules"]["version"],
        "state": state,
        "notice_until": until,
        "explanation": explain(journal, zone, language),
    }


def _decode_cursor(cursor: str | None) -> tuple[datetime, str] | None:
    if cursor is None:
        return None
    moment, key = paging.decode(cursor, 2)
    if not isinstance(moment, datetime) or moment.tzinfo is None or moment.year not in _YEARS:
        raise paging.CursorInvalid(field="cursor")
    if not isinstance(key, str):
        raise paging.CursorInvalid(field="cursor")
    return moment, key
