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
from typing import Any

from services.hours.ledger.domain.allocation import Posting
from services.hours.ledger.domain.journal_types import AttendanceSnapshot, Journal, OptionalFields
from services.hours.ledger.domain.journals import entry_number, journal_id, minutes_of
from services.hours.ledger.domain.stints import ZERO_COUNT, Stint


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


def list_moves(
    lasts: Iterable[Journal], holder_id: str, *, must_withhold: Callable[[Journal], bool]
) -> list[tuple[Journal, str | None]]:
    """Return the last journal and the new holder (None to withhold) of each misplaced credit."""
    moves = []
    for last in lasts:
        present_holder = None if is_withheld(last) else last["volunteer_id"]
        new_holder = None if must_withhold(last) else holder_id
        if new_holder != present_holder:
            moves.append((last, new_holder))
    return sorted(moves, key=lambda move: (move[0]["check_in_at"], move[0]["_id"]))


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
    fields: dict[str, OptionalFields] = {}
    for key in {posting.attendance_id for posting in postings}:
        old = last[key]
        entry = next_credit_entry(last[key])
        # A withheld attendance gets no new credit, so no certificate that lists it stays valid.
        ids = merged_ids[origin_of(old)] if key in minutes else []
        reversal: OptionalFields = {"merged_ids": ids}
        credit: OptionalFields = {"merged_ids": ids}
        if old["kind"] == "credit" and minutes.get(key) == minutes_of(old):
            reversal["continued"] = True
            credit["continues"] = noticed_id(old)
        fields |= {journal_id(key, entry - 1): reversal, journal_id(key, entry): credit}
    return fields


def active_successor(key: str, chain: Iterable[Journal]) -> Journal | None:
    """Return the credit with id ``key`` or, if a merge moved it, its replacement.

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
        if name in AttendanceSnapshot.__required_keys__ or name in ("api_key", "also_recorded_by")
    }
    return data | {
        "volunteer_id": origin_of(journal),
        "revision": journal["attendance_revision"],
        "kind": journal["activity_kind"],
    }
