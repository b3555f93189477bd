"""Serialise a journal as a statement entry, with its explanation and public notice state."""

from datetime import datetime, tzinfo
from typing import NamedTuple, TypedDict

from services.hours.ledger.domain.explanations import explain
from services.hours.ledger.domain.journal_types import Evidence, Journal
from services.hours.ledger.domain.journals import minutes_of

NOTICE = "notice"
HELD = "held"
FINAL = "final"


class NoticeState(NamedTuple):
    """A credit's notice state. ``until`` is the notice's end; None until the notice is opened."""

    state: str
    until: datetime | None = None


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
    api_key: str | None
    reason: str | None
    at: datetime
    minutes: int  # negative for a reversal
    back_entry: Evidence | None
    reverses: str | None
    rules_version: str
    state: str  # in the public notice
    notice_until: datetime | None
    explanation: str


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
        "api_key": journal.get("api_key"),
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
