"""Rules for moving hours from a duplicate volunteer profile to the one that is kept, and back.

A credit's origin is the profile that earned it, and its holder the profile that should have it now.

A credit moves by a reversal for one profile and a new credit for the other. If its minutes stay the
same, the new credit *continues* the old one: it inherits its public notice (the period for
objections), objections and time credits. A credit that no profile may hold is *withheld*: it is
reversed, and credited again once a profile may.

Every journal that a merge writes has ``merged_ids``: the profiles whose certificates stay valid.
The key identifies a merge even if its list is empty.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from typing import Any, NamedTuple

from services.hours.core.ledger.domain.allocation import Posting
from services.hours.core.ledger.domain.journal_types import (
    AttendanceSnapshot,
    Journal,
    OptionalFields,
    Window,
)
from services.hours.core.ledger.domain.journals import entry_number, journal_id, minutes_of
from services.hours.core.ledger.domain.stints import ZERO_COUNT, Stint

_OPTIONAL_EVENT_FIELDS = (
    "api_key",
    "also_recorded_by",
    "witness_ids",
    "earlier_testimonies",
    "has_overtime",
)


def origin_of(record: Mapping[str, Any]) -> str:
    """Return the id of the volunteer record that a journal, event or row was first written for."""
    return str(record.get("merged_from") or record["volunteer_id"])


def origin_field(record: Mapping[str, Any]) -> dict[str, str]:
    """Return the event field that names the duplicate from which a merge brought a record."""
    return {"merged_from": record["merged_from"]} if "merged_from" in record else {}


def noticed_id(credit: Journal) -> str:
    """Return the credit's id before any merge, to which its notice and time credits refer."""
    return credit.get("continues", credit["_id"])


def last_journals(journals: Iterable[Journal]) -> dict[str, Journal]:
    """Return the latest of the journals of each attendance."""
    return {journal["attendance_id"]: journal for journal in sorted(journals, key=entry_number)}


def reassign(stint: Stint, volunteer_id: str) -> Stint:
    """Return a copy of the stint for another volunteer, with no minutes counted yet."""
    origin = origin_of(stint.record)
    record: AttendanceSnapshot = {**stint.record, "volunteer_id": volunteer_id}
    record["merged_from"] = origin
    if origin == volunteer_id:
        del record["merged_from"]
    # An ``entry`` of -1 means that the stint has no credit yet.
    return replace(stint, volunteer_id=volunteer_id, record=record, entry=-1, count=ZERO_COUNT)


def with_current_holders(stints: Sequence[Stint], journals: Iterable[Journal]) -> list[Stint]:
    """Assign each corrected stint to the record that has its attendance's latest journal."""
    holders = {key: last["volunteer_id"] for key, last in last_journals(journals).items()}
    return [
        stint
        if holders.get(stint.attendance_id, stint.volunteer_id) == stint.volunteer_id
        else reassign(stint, holders[stint.attendance_id])
        for stint in stints
    ]


def is_withheld(last: Journal) -> bool:
    """Return whether an attendance's last journal is a merge's reversal, which can be undone."""
    return last["kind"] == "reversal" and "merged_ids" in last


def list_movable(journals: Iterable[Journal]) -> list[Journal]:
    """Return the last journal of each attendance that is credited or withheld."""
    lasts = last_journals(journals).values()
    return [last for last in lasts if last["kind"] == "credit" or is_withheld(last)]


class Assignment(NamedTuple):
    """The profile that should have an attendance's credit, and how much of it."""

    last: Journal
    holder_id: str | None  # None to withhold the credit
    vouched: Window | None = None  # the part that counts, if the rest is withheld


def list_moves(
    lasts: Iterable[Journal], assign: Callable[[Journal], Assignment]
) -> list[Assignment]:
    """Return the assignment of each credit that is not as it should be, the earliest first."""
    moves = []
    for last in lasts:
        if is_withheld(last):
            present = Assignment(last, None)
        else:
            present = Assignment(last, last["volunteer_id"], last.get("vouched"))
        if (assignment := assign(last)) != present:
            moves.append(assignment)
    return sorted(moves, key=lambda move: (move.last["check_in_at"], move.last["_id"]))


def next_credit_entry(last: Journal) -> int:
    """Return the sequence number of an attendance's next credit, given its latest journal.

    Credits have even numbers, and each leaves the following odd number to its reversal.

    >>> next_credit_entry({"_id": "a-000", "kind": "credit"})
    2
    >>> next_credit_entry({"_id": "a-001", "kind": "reversal"})
    2
    """
    return entry_number(last) + (2 if last["kind"] == "credit" else 1)


def next_reversal_id(reversal_id: str) -> str:
    """Return the id that the reversal of the following credit would have.

    >>> next_reversal_id("a-001")
    'a-003'
    """
    attendance_id, _, entry = reversal_id.rpartition("-")
    return journal_id(attendance_id, int(entry) + 2)


def merge_fields(
    postings: Sequence[Posting], last: Mapping[str, Journal], merged_ids: Mapping[str, list[str]]
) -> dict[str, OptionalFields]:
    """Return the fields that mark the postings' journals as part of a merge, by journal id.

    ``merged_ids`` maps each origin to itself and the records that it is merged into.
    """
    minutes = {post.attendance_id: post.counted.minutes for post in postings if post.credited}
    limited = {
        post.attendance_id
        for post in postings
        if post.credited and "vouched" in post.credited.record
    }
    fields: dict[str, OptionalFields] = {}
    for key in {posting.attendance_id for posting in postings}:
        old = last[key]
        entry = next_credit_entry(last[key])
        # No certificate stays valid that lists minutes which are now withheld.
        is_withheld_now = key not in minutes or (key in limited and minutes[key] < minutes_of(old))
        ids = [] if is_withheld_now else merged_ids[origin_of(old)]
        reversal: OptionalFields = {"merged_ids": ids}
        credit: OptionalFields = {"merged_ids": ids}
        if old["kind"] == "credit" and minutes.get(key) == minutes_of(old):
            reversal["continued"] = True
            credit["continues"] = noticed_id(old)
        fields |= {journal_id(key, entry - 1): reversal, journal_id(key, entry): credit}
    return fields


def active_successor(key: str, chain: Iterable[Journal]) -> Journal | None:
    """Return the credit with id ``key`` or, if a merge moved it, its reassignment.

    Return None if it has been corrected or reversed.

    Here ``chain`` is all the journals of the credit's attendance.
    """
    ordered = sorted((journal for journal in chain if journal["_id"] >= key), key=entry_number)
    is_corrected = any("merged_ids" not in journal for journal in ordered[1:])
    return ordered[-1] if ordered and ordered[-1]["kind"] == "credit" and not is_corrected else None


def attendance_data(journal: Journal) -> dict[str, Any]:
    """Rebuild a journal's attendance event, to credit it once it need wait no longer."""
    data = {
        name: value.isoformat() if isinstance(value, datetime) else value
        for name, value in journal.items()
        if name in AttendanceSnapshot.__required_keys__ or name in _OPTIONAL_EVENT_FIELDS
    }
    return data | {
        "volunteer_id": origin_of(journal),
        "revision": journal["attendance_revision"],
        "kind": journal["activity_kind"],
    }


def is_removed(last: Journal) -> bool:
    """Return whether the attendance with this last journal was voided or reversed by a person."""
    return last["void"] or (last["kind"] == "reversal" and "merged_ids" not in last)
