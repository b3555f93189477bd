"""Build the journals of the hours ledger, and the ids and counters of its accounts.

An attendance's journals form a chain, numbered from 0 in their ids: credit, reversal, credit… Only
the last can be an active (unreversed) credit, so an attendance never counts twice.

Correcting "abc-000" from 120 to 90 minutes is one posting with two journals: "abc-001" (-120) and
"abc-002" (+90).
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any, Final, cast

from services.hours.core.ledger.domain.allocation import Posting
from services.hours.core.ledger.domain.journal_types import (
    AttendanceSnapshot,
    Journal,
    JournalLine,
    OptionalFields,
)
from services.hours.core.ledger.domain.stints import BACK_ENTRY, Session, Stint
from services.hours.core.ledger.domain.times import to_epoch_minute
from shared.hour_counting import Count, Terms
from shared.language import stored_texts

_JOURNAL_ONLY_FIELDS = Journal.__annotations__.keys() - AttendanceSnapshot.__annotations__.keys()
# Minutes deducted for breaks, added for travel and held over the daily limit, and that limit.
_OPTIONAL_FIELDS: Final = ("rest", "travel", "held", "limit")

OPTIONAL_COUNTERS = ("back_minutes", "imported_minutes", "timed_imports")
"""Counters that most account documents omit."""


def journal_id(attendance_id: str, entry: int) -> str:
    """Return an id that sorts by attendance and then by sequence number."""
    return f"{attendance_id}-{entry:03d}"


def entry_number(journal: Journal) -> int:
    """Return the journal's sequence number in its attendance's chain."""
    return int(journal["_id"].rpartition("-")[2])


def volunteer_account(volunteer_id: str) -> str:
    return f"volunteer:{volunteer_id}"


def minutes_of(journal: Journal) -> int:
    """Return the minutes added to the volunteer's hours; negative for a reversal."""
    return journal["lines"][0]["minutes"]


def build_credit(stint: Stint, count: Count, entry: int, at: datetime) -> Journal:
    """Build the journal that moves a stint's minutes from the organisation to the volunteer.

    A stint worth zero minutes also gets a journal, which records why.
    """
    is_adjusted = count.rest or count.travel or count.held
    adjustments: OptionalFields = _optional_fields(count) if is_adjusted else {}
    return {
        "_id": journal_id(stint.attendance_id, entry),
        "kind": "credit",
        **stint.record,
        "overlap": count.overlap,
        "short": count.short,
        "lines": _lines(stint, count.minutes),
        "at": at,
        **adjustments,
    }


def build_reversal(stint: Stint, reason: str, at: datetime) -> Journal:
    """Build the journal that reverses an active credit."""
    return {
        "_id": journal_id(stint.attendance_id, stint.entry + 1),
        "kind": "reversal",
        **stint.record,
        "overlap": stint.count.overlap,
        "short": stint.count.short,
        **_optional_fields(stint.count),
        "lines": _lines(stint, -stint.count.minutes),
        "reverses": journal_id(stint.attendance_id, stint.entry),
        "reason": reason,
        "at": at,
    }


def journals_for_posting(
    posting: Posting, next_entry: int, reason: str, at: datetime
) -> list[Journal]:
    """Return the one or two journals of a posting, the reversal first.

    ``next_entry`` is the next sequence number in the attendance's chain; ``reason`` is recorded on
    the reversal.
    """
    journals = []
    if posting.reversed:
        journals.append(build_reversal(posting.reversed, reason, at))
        next_entry = posting.reversed.entry + 2
    if posting.credited:
        journals.append(build_credit(posting.credited, posting.counted, next_entry, at))
    return journals


def reversal_reason(posting: Posting) -> str:
    """Return the reason for a posting's reversal, for when nobody has given one."""
    before = posting.reversed
    after = posting.credited
    if after is None:
        return stored_texts.REVERSED_REASON
    if before and before.record == after.record:
        return _recount_reason(before.count, posting.counted)
    return after.record["reason"] or stored_texts.CORRECTED_REASON


def _recount_reason(before: Count, after: Count) -> str:
    """Return why an unchanged attendance counts differently.

    The rules are tried in the order in which they apply, because each can change the later ones.
    For example, an attendance that gains an hour of overlap may also fall below the daily limit.
    """
    if before.short != after.short:
        return stored_texts.MINIMUM_REASON
    if before.overlap != after.overlap:
        return stored_texts.OVERLAP_REASON
    if before.travel != after.travel:
        return stored_texts.TRAVEL_REASON
    return stored_texts.DAILY_LIMIT_REASON


def unreversed_stints(journals: Iterable[Journal]) -> list[Stint]:
    """Return the stints of the unreversed credits. ``journals`` must include their reversals."""
    all_journals = list(journals)
    reversed_ids = {
        journal["reverses"] for journal in all_journals if journal["kind"] == "reversal"
    }
    return [
        stint_from_journal(journal)
        for journal in all_journals
        if journal["kind"] == "credit" and journal["_id"] not in reversed_ids
    ]


def stint_from_journal(journal: Journal) -> Stint:
    """Rebuild a credit's stint, with the rules that applied when it was posted."""
    issuing_account = journal["lines"][1]["account"]
    window = journal["window"]
    attendance = {key: value for key, value in journal.items() if key not in _JOURNAL_ONLY_FIELDS}
    return Stint(
        attendance_id=journal["attendance_id"],
        volunteer_id=journal["volunteer_id"],
        revision=journal["attendance_revision"],
        check_in=to_epoch_minute(journal["check_in_at"]),
        start=to_epoch_minute(window["start"]),
        end=to_epoch_minute(window["end"]),
        void=journal["void"],
        session=Session(issuing_account, journal["shift_id"], journal["day"]),
        needed=journal["rules"]["needed"],
        terms=Terms.from_snapshot(journal["rules"]),
        record=cast("AttendanceSnapshot", attendance),
        entry=entry_number(journal),
        count=Count(
            minutes=minutes_of(journal),
            overlap=journal["overlap"],
            short=journal["short"],
            rest=journal.get("rest", 0),
            travel=journal.get("travel", 0),
            held=journal.get("held", 0),
            limit=journal.get("limit", 0),
        ),
    )


def _optional_fields(count: Count) -> OptionalFields:
    """Return the count's optional fields that are not zero."""
    adjustments: OptionalFields = {}
    for name in _OPTIONAL_FIELDS:
        if value := getattr(count, name):
            adjustments[name] = value
    return adjustments


def _lines(stint: Stint, minutes: int) -> list[JournalLine]:
    return [
        {"account": volunteer_account(stint.volunteer_id), "minutes": minutes},
        {"account": stint.session.account, "minutes": -minutes},
    ]


def imported_part(*rows: Mapping[str, Any]) -> dict[str, int]:
    """Return the rows' total ``imported_minutes`` as a field, which is left out if it is 0."""
    minutes = sum(row.get("imported_minutes", 0) for row in rows)
    return {"imported_minutes": minutes} if minutes else {}


def parse_account_id(key: str) -> dict[str, str]:
    """Return the organisation and month encoded in an "issued:" account id, otherwise {}."""
    if not key.startswith("issued:"):
        return {}
    organisation_id, _, month = key.removeprefix("issued:").rpartition(":")
    return {"organisation_id": organisation_id, "month": month}


def back_minutes_of(journal: Journal, minutes: int) -> int:
    """Return ``minutes`` if the journal is for a back-entry, otherwise 0."""
    return minutes if journal["checked_in_by"] == BACK_ENTRY else 0
