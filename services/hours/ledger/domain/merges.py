"""Rules for moving hours from a duplicate volunteer profile to the one that is kept, and back.

A credit's *origin* is the profile that earned it, and its *holder* the profile that should have
it now.

A credit moves by a reversal for one profile and a new credit for the other. If its minutes stay the
same, the new credit *continues* the old one: it inherits its public notice (the period for
objections), objections and time credits. A credit that no profile may hold is *withheld*: it is
reversed, and credited again once a profile may.

A *journal* is a ledger entry, and a *claim* is an attendance's time, submitted for crediting. Every
journal that a merge writes has ``merged_ids``: the profiles whose certificates stay valid. The key
marks a merge even if its list is empty.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import replace
from datetime import datetime
from types import MappingProxyType
from typing import Any

from services.hours.ledger.domain.allocation import Posting
from services.hours.ledger.domain.journal_types import AttendanceSnapshot, Journal, OptionalFields
from services.hours.ledger.domain.journals import entry_number, journal_id, minutes_of
from services.hours.ledger.domain.time_claims import ZERO_COUNT, TimeClaim
from services.hours.ledger.domain.witnesses import is_own_witness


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


def reassign(claim: TimeClaim, volunteer_id: str) -> TimeClaim:
    """Return a copy of the claim for another volunteer, with no minutes counted yet."""
    origin = origin_of(claim.record)
    record: AttendanceSnapshot = {**claim.record, "volunteer_id": volunteer_id}
    record["merged_from"] = origin
    if origin == volunteer_id:
        del record["merged_from"]
    # An ``entry`` of -1 means that the claim has no credit yet.
    return replace(claim, volunteer_id=volunteer_id, record=record, entry=-1, count=ZERO_COUNT)


def with_current_holders(
    claims: Sequence[TimeClaim], journals: Iterable[Journal]
) -> list[TimeClaim]:
    """Assign each corrected claim to the record that has its attendance's latest journal."""
    holders = {key: last["volunteer_id"] for key, last in last_journals(journals).items()}
    return [
        claim
        if holders.get(claim.attendance_id, claim.volunteer_id) == claim.volunteer_id
        else reassign(claim, holders[claim.attendance_id])
        for claim in claims
    ]


def plan_moves(
    journals: Iterable[Journal],
    origin: str,
    chain: Sequence[str],
    *,
    is_held: Callable[[Journal], bool],
    people: Mapping[str, Mapping[str, Any]] = MappingProxyType({}),
) -> list[tuple[Journal, str | None]]:
    """Return the last journal and the new holder (None to withhold) of each misplaced credit.

    ``chain`` lists the records that ``origin`` is merged into. Nobody gains hours that they
    recorded or approved themselves, under any of the profiles in ``people``, and the holder gets
    none that ``is_held`` for her.

    With the origin A and the chain [B, C], the holder is C; with an empty chain it is A again.
    ``is_held`` says whether a credit must wait for the holder's confirmation or ID number.
    """
    moves = []
    for last in last_journals(journals).values():
        is_active = last["kind"] == "credit"
        # A reversal with ``merged_ids`` only withheld the credit. Any other reversal is left alone.
        if origin_of(last) != origin or not (is_active or "merged_ids" in last):
            continue
        approver = last["evidence"]["approved_by"] if "evidence" in last else None
        is_own_entry = last["recorded_by"] in chain or approver in chain
        is_own_entry = is_own_entry or is_own_witness(last, people)
        # Only a back-entry has an approver, and a back-entry is not held.
        is_allowed = (approver or not is_held(last)) and not is_own_entry
        holder = [origin, *chain][-1] if is_allowed else None
        if holder != (last["volunteer_id"] if is_active else None):
            moves.append((last, holder))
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
