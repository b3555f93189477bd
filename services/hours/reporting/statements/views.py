"""Build a volunteer's statement, and the history of one attendance.

A statement has one explained entry per journal, and lists imported hours apart. A history shows the
attendance's credits, reversals, objections and corrections. After an undone merge, both leave out
the other person's entries, which cancel each other.
"""

from collections import Counter
from collections.abc import Sequence
from datetime import datetime
from typing import Any, NamedTuple, NotRequired, TypedDict

from services.hours.benefits.certificates.domain.lines import ImportedLine, build_imported_line
from services.hours.context import Context
from services.hours.core.access.views import authorise_read
from services.hours.core.ledger.domain.blocks import BLOCK
from services.hours.core.ledger.domain.imported import held_minutes
from services.hours.core.ledger.domain.journal_types import Evidence
from services.hours.core.ledger.domain.journals import entry_number
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.domain.refusals import NoSuchJournal
from services.hours.core.ledger.views import (
    StatementEntry,
    clean_records,
    name_people,
    serialise_entry,
)
from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.public_notices.views import get_notice_states
from services.hours.store import Store
from shared.language.stored_texts import MERGED, UNMERGED, localise
from shared.security.auth import Identity
from shared.storage import paging
from shared.storage.mongo import Document

_PAGE_SIZE = 20


class ImportedEntry(ImportedLine):
    kind: str
    import_id: str
    organisation_id: str
    overlap_minutes: int
    held_minutes: int
    reason: str | None
    at: datetime


class StatementPage(paging.CursorPage[StatementEntry]):
    imported: NotRequired[list[ImportedEntry]]


def read_statement(
    volunteer_id: str,
    cursor: str | None,
    limit: int,
    *,
    context: Context,
    language: str,
    is_own: bool = False,
) -> StatementPage:
    """Return a page of entries, latest check-in first, each credit right after its reversal.

    The first page also lists any ``imported`` hours. If it ``is_own``, the volunteer reads it
    herself, and hidden names stay hidden. Raises CursorInvalid.
    """
    origins = context.store.replicas.profile_ids(volunteer_id)
    page, next_cursor = context.store.journals.statement(volunteer_id, origins, cursor, limit)
    imported = [] if cursor else list_imported(volunteer_id, context.store)
    if is_own:
        cleaned: list[Any] = clean_records([*page, *imported], context)
        imported = cleaned[len(page) :]
        page = cleaned[: len(page)]
    notice_states = get_notice_states(page, context=context)
    lines = [
        serialise_entry(row, context.zone, language, notice_states.get(row["_id"])) for row in page
    ]
    statement: StatementPage = {"items": lines, "next_cursor": next_cursor}
    if imported:
        statement["imported"] = imported
    return statement


class ImportedPage(NamedTuple):
    """One page of entries, with the net minutes of all pages by source."""

    entries: Sequence[ImportedEntry]
    sources: dict[str, int]
    number: int
    has_more: bool


def list_imported(volunteer_id: str, store: Store) -> list[ImportedEntry]:
    """List the credits and reversals, latest date first."""
    origins = store.replicas.profile_ids(volunteer_id)
    return [
        {
            **build_imported_line(journal),
            "kind": journal["kind"],
            "import_id": journal["import_id"],
            "organisation_id": journal["organisation_id"],
            "overlap_minutes": journal.get("overlap", 0) - held_minutes(journal),
            "held_minutes": held_minutes(journal),
            "reason": journal.get("reason"),
            "at": journal["at"],
        }
        for journal in store.imported.list_for_volunteer(volunteer_id)
        if origin_of(journal) in origins
    ]


def imported_page(entries: Sequence[ImportedEntry], number: int, language: str) -> ImportedPage:
    """Return the page ``number``, counted from 1, or the nearest that exists."""
    sources: Counter[str] = Counter()
    for entry in entries:
        sources[entry["source"]] += entry["minutes"]
    # ``-(-a // b)`` divides and rounds up.
    number = max(1, min(number, -(-len(entries) // _PAGE_SIZE)))
    end = number * _PAGE_SIZE
    shown = [_with_shown_reason(entry, language) for entry in entries[end - _PAGE_SIZE : end]]
    # Unary plus drops the sources whose hours have all been reversed.
    return ImportedPage(shown, +sources, number, end < len(entries))


def _with_shown_reason(entry: ImportedEntry, language: str) -> ImportedEntry:
    """Translate the reason, or drop it if a profile merge or its undo only moved the hours."""
    reason = entry["reason"]
    if not reason or (reason in (MERGED, UNMERGED) and entry["minutes"] > 0):
        return {**entry, "reason": None}
    return {**entry, "reason": localise(reason, language)}


class AttendanceHistory(TypedDict):
    volunteer_id: str
    steps: list[StatementEntry]  # oldest first
    stands: StatementEntry | None  # the active credit
    minutes_now: int  # the current total
    organisation: str  # name of the recording organisation
    staff_names: list[str]  # who back-entered the hours and who approved them, if anybody did
    objections: list[Document]  # callers must not reveal who raised them
    corrections: Sequence[Submission]


def _name_staff(evidence: Evidence | None, context: Context, *, is_own: bool) -> list[str]:
    """Name a back-entry's submitter and approver, by number if a profile has no name any more."""
    if evidence is None:
        return []
    ids = {evidence["filed_by"], evidence["approved_by"]}
    if is_own:
        names = name_people(ids, context)
    else:
        names = {key: person["name"] for key, person in context.store.replicas.people(ids).items()}
    return [
        names.get(evidence["filed_by"]) or evidence["filed_number"],
        names.get(evidence["approved_by"]) or evidence["approved_number"],
    ]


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
    # After a profile merge, the attendance has journals of both profiles. Show only this one's.
    chain = [row for row in chain if row["volunteer_id"] == volunteer_id]
    authorise_read(volunteer_id, by, context=context)
    if origin_of(chain[0]) not in context.store.replicas.profile_ids(volunteer_id):
        raise NoSuchJournal
    if is_own := volunteer_id == by.volunteer_id:
        chain = clean_records(chain, context)
    notice_states = get_notice_states(chain, context=context)
    steps = [
        serialise_entry(row, context.zone, language, notice_states.get(row["_id"])) for row in chain
    ]
    last = steps[-1]
    objections = context.store.objections.objections_to([row["_id"] for row in chain])
    organisation = context.store.replicas.organisation(last["organisation_id"]) or {}
    return {
        "volunteer_id": volunteer_id,
        "steps": steps,
        "stands": last if last["kind"] == "credit" else None,
        "minutes_now": sum(step["minutes"] for step in steps),
        "organisation": organisation.get("name", ""),
        "staff_names": _name_staff(chain[-1].get("evidence"), context, is_own=is_own),
        "objections": objections,
        "corrections": context.store.corrections.list_for_attendance(volunteer_id, attendance),
    }
