"""Find what closed or protected a record between two backups. Nothing here grants access."""

from typing import TypedDict

from services.registers.casework.families.store import CONFIRMED, REGRANTS, SUSPENDED
from services.registers.core.case_forms.store.collections import DESK_MEMBERS
from shared.cases.retention import RETENTION, RetentionState
from shared.storage.mongo import Document

EXCLUSIONS = {"excluded_people": "person_id", "excluded_organisations": "organisation_id"}
"""The lists of a case's exclusions, each with the key of the id in its rows."""
_PAIRINGS = "pairings"
_IN_FORCE = {DESK_MEMBERS: "active", _PAIRINGS: "open"}


class CaseEnding(TypedDict):
    collection: str
    case_id: str
    has_ended: bool  # a seat or a pairing
    removed_adviser_ids: list[str]
    suspended_ids: list[str]  # visitors and advisers who need a confirmation to go on
    exclusions: dict[str, list[str]]  # the ids that were added, by list
    retention: RetentionState | None  # after a legal hold, or a cancelled destruction


def may_have_ending(collection: str, later: Document) -> bool:
    return collection in _IN_FORCE or RETENTION in later or "advisers" in later


def is_in_force(collection: str, record: Document) -> bool:
    """Check for a confirmed seat or a current pairing."""
    return collection in _IN_FORCE and record["status"] == _IN_FORCE[collection]


def find_ending(collection: str, restored: Document, later: Document) -> CaseEnding | None:
    """Compare the unencrypted values of a record's two states."""
    if restored.get("destroyed_at"):
        return None
    ending = CaseEnding(
        collection=collection,
        case_id=restored["_id"],
        has_ended=is_in_force(collection, restored) and not is_in_force(collection, later),
        removed_adviser_ids=sorted(_list_advisers(restored).keys() - _list_advisers(later).keys()),
        suspended_ids=sorted(_find_suspended(collection, restored, later)),
        exclusions={
            name: sorted(added)
            for name, key in EXCLUSIONS.items()
            if (added := list_ids(later, name, key) - list_ids(restored, name, key))
        },
        retention=_find_protection(restored, later),
    )
    changes = (value for name, value in ending.items() if name not in ("collection", "case_id"))
    return ending if any(changes) else None


def _find_suspended(collection: str, restored: Document, later: Document) -> set[str]:
    """Return who was suspended, was replaced in a pairing, or got a shorter invitation."""
    before = _list_advisers(restored)
    after = _list_advisers(later)
    invited = before.keys() & after.keys()
    shortened = {key for key in invited if after[key] < before[key]}
    visitors = _list_visitors(restored) if collection == _PAIRINGS else set()
    suspended = (invited | visitors).intersection(later.get(SUSPENDED, ()))
    replaced = visitors - _list_visitors(later)
    return (suspended | shortened | replaced).difference(restored.get(SUSPENDED, ()))


def _find_protection(restored: Document, later: Document) -> RetentionState | None:
    before = restored.get(RETENTION, {}).get("stage")
    state: RetentionState = later.get(RETENTION, {})
    is_newly_held = state.get("stage") == "held" and before != "held"
    is_spared = state.get("stage") == "kept" and before in ("proposed", "locked")
    return state if is_newly_held or is_spared else None


def _list_advisers(case: Document) -> dict[str, str]:
    """Return the last day of each adviser's invitation, by her id."""
    return {row["id"]: row["until"] for row in case.get("advisers") or ()}


def _list_visitors(case: Document) -> set[str]:
    """Return the people to whom a pairing was granted in person."""
    named = list_ids(case, "visitors", "volunteer_id") | list_ids(case, REGRANTS, "to_id")
    return named.union(filter(None, [case.get("volunteer_id")]), case.get(CONFIRMED, ()))


def list_ids(case: Document, name: str, key: str) -> set[str]:
    return {row[key] for row in case.get(name) or ()}
