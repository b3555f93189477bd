"""Build the immutable double-entry journals of the hours ledger.

An attendance's journals form a chain, numbered from 0 in their ids: credit, reversal, credit… Only
the last can be an active (unreversed) credit, so an attendance never counts twice.
"""

from collections.abc import Iterable, Mapping
from datetime import datetime
from typing import Any

from services.hours.domain.allocation import Posting
from services.hours.domain.claims import Claim, Count, Session
from services.hours.domain.rules.terms import Terms
from services.hours.domain.times import to_epoch_minute

Journal = dict[str, Any]
OVERLAP_REASON = (
    "与另一次服务重叠的时间重新计算 / time shared with another service was counted anew"
)
CORRECTED_REASON = "考勤已更正 / the attendance was corrected"
_JOURNAL_ONLY_FIELDS = {
    "_id", "kind", "lines", "overlap", "short", "at", "reverses", "commands",
    "rest", "travel", "held", "limit",
}  # fmt: skip
_OPTIONAL_FIELDS = ("rest", "travel", "held", "limit")


def journal_id(attendance_id: str, entry: int) -> str:
    """Return an id that sorts by attendance and then by sequence number."""
    return f"{attendance_id}-{entry:03d}"


def entry_number(journal: Mapping[str, Any]) -> int:
    """Return the journal's sequence number in its attendance's chain."""
    return int(journal["_id"].rpartition("-")[2])


def volunteer_account(volunteer_id: str) -> str:
    return f"volunteer:{volunteer_id}"


def minutes_of(journal: Mapping[str, Any]) -> int:
    """Return the minutes added to the volunteer's hours; negative for a reversal."""
    return int(journal["lines"][0]["minutes"])


def credit(claim: Claim, count: Count, entry: int, at: datetime) -> Journal:
    """Build the journal that moves a claim's minutes from the organisation to the volunteer.

    A claim worth zero minutes also gets a journal, which records why.
    """
    journal = {
        "_id": journal_id(claim.attendance_id, entry),
        "kind": "credit",
        **claim.record,
        "overlap": count.overlap,
        "short": count.short,
        "lines": _lines(claim, count.minutes),
        "at": at,
    }
    return (
        journal | _optional_fields(count) if count.rest or count.travel or count.held else journal
    )


def build_reversal(claim: Claim, reason: str, at: datetime) -> Journal:
    """Build the journal that reverses an active credit."""
    return {
        "_id": journal_id(claim.attendance_id, claim.entry + 1),
        "kind": "reversal",
        **claim.record,
        "overlap": claim.count.overlap,
        "short": claim.count.short,
        **_optional_fields(claim.count),
        "lines": _lines(claim, -claim.count.minutes),
        "reverses": journal_id(claim.attendance_id, claim.entry),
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
        journals.append(credit(posting.credited, posting.counted, next_entry, at))
    return journals


def reversal_reason(posting: Posting) -> str:
    """Return the default reason for a posting's reversal."""
    if not posting.asked or posting.credited is None:
        return OVERLAP_REASON
    return posting.credited.record["reason"] or CORRECTED_REASON


def unreversed_claims(journals: Iterable[Journal]) -> list[Claim]:
    """Return the claims of the unreversed credits. ``journals`` must include their reversals."""
    all_journals = list(journals)
    reversed_ids = {
        journal["reverses"] for journal in all_journals if journal["kind"] == "reversal"
    }
    return [
        claim_from_journal(journal)
        for journal in all_journals
        if journal["kind"] == "credit" and journal["_id"] not in reversed_ids
    ]


def claim_from_journal(journal: Mapping[str, Any]) -> Claim:
    """Rebuild a credit's claim, with the rules that applied when it was posted."""
    source = journal["lines"][1]["account"]
    window = journal["window"]
    return Claim(
        journal["attendance_id"],
        journal["volunteer_id"],
        journal["attendance_revision"],
        to_epoch_minute(journal["check_in_at"]),
        to_epoch_minute(window["start"]),
        to_epoch_minute(window["end"]),
        journal["void"],
        Session(source, journal["shift_id"], journal["day"]),
        journal["rules"]["needed"],
        Terms.from_snapshot(journal["rules"]),
        {key: value for key, value in journal.items() if key not in _JOURNAL_ONLY_FIELDS},
        entry_number(journal),
        Count(
            minutes_of(journal),
            journal["overlap"],
            journal["short"],
            *(journal.get(name, 0) for name in _OPTIONAL_FIELDS),
        ),
    )


def _optional_fields(count: Count) -> dict[str, int]:
    """Return the count's optional fields that are not zero."""
    return {name: value for name in _OPTIONAL_FIELDS if (value := getattr(count, name))}


def _lines(claim: Claim, minutes: int) -> list[dict[str, Any]]:
    return [
        {"account": volunteer_account(claim.volunteer_id), "minutes": minutes},
        {"account": claim.session.account, "minutes": -minutes},
    ]
