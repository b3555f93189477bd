"""List likely duplicate volunteers, and a record's merge history."""

from collections.abc import Sequence
from itertools import combinations
from typing import TypedDict

from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.people.views import VolunteerSummary, serialise_summary
from services.volunteers.core.records.domain.types import MergeStep, Volunteer
from services.volunteers.membership.duplicates.domain import duplicate_reasons, survivor_rank
from services.volunteers.membership.duplicates.store import iter_namesakes
from services.volunteers.store import Store
from shared.storage import paging

_ORDER = paging.Keyset(-1, {"key": str})


class DuplicatePair(TypedDict):
    duplicate: VolunteerSummary
    survivor: VolunteerSummary  # the record that is better to keep
    reasons: list[str]


class MergeHistoryEntry(MergeStep):
    other_number: str
    by_name: str


def list_duplicates(
    paths: Sequence[str], cursor: str | None, limit: int, store: Store
) -> paging.CountedPage[DuplicatePair]:
    """Return a page of likely pairs, those with the most evidence first. Raises CursorInvalid."""
    after = _ORDER.position(cursor)
    # The key "<number of reasons> <id> <id>" serves as both sort key and cursor.
    pairs = {
        f"{len(reasons)} {first['_id']} {second['_id']}": reasons
        for group in iter_namesakes(store.people, paths)
        for first, second in combinations(group, 2)
        if "active" in (first["status"], second["status"])
        and (reasons := duplicate_reasons(first, second))
    }
    keys = sorted((key for key in pairs if after is None or key < after["key"]), reverse=True)
    page, next_cursor = _ORDER.split([{"key": key} for key in keys], limit)
    items: list[DuplicatePair] = []
    for key in (row["key"] for row in page):
        people = sorted(map(store.people.get, key.split()[1:]), key=survivor_rank)
        duplicate, survivor = map(serialise_summary, people)
        items.append({"duplicate": duplicate, "survivor": survivor, "reasons": pairs[key]})
    return {"items": items, "next_cursor": next_cursor, "total": len(pairs)}


def listed_ids(page: paging.CountedPage[DuplicatePair]) -> list[str]:
    """Return the ids of the volunteers on a page, for the access log."""
    people = (person for pair in page["items"] for person in (pair["duplicate"], pair["survivor"]))
    return sorted({person["volunteer_id"] for person in people})


def merge_history(person: Volunteer, store: Store) -> list[MergeHistoryEntry]:
    """Return the record's merges and undos, oldest first."""
    steps = person.get("merge_history", [])
    ids = [key for step in steps for key in (step["other_id"], step["by"])]
    rows = store.people.find_many(ids, "name", "number", "number_exchange") if ids else []
    people = {row["_id"]: row for row in rows}
    return [
        {
            **step,
            "other_number": get_own_number(people[step["other_id"]]),
            "by_name": people[step["by"]]["name"],
        }
        for step in steps
    ]
