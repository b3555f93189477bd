"""The profiles that belong to one person after merges."""

from collections.abc import Iterable, Mapping
from datetime import datetime, tzinfo
from operator import itemgetter
from typing import Any, NamedTuple


class HeldCredit(NamedTuple):
    """A credit that a kept profile has: the profile that earned it, and when it came to her."""

    origin: str
    at: datetime | None = None  # may be None for her own


def merged_profile_ids(person: Mapping[str, Any]) -> set[str]:
    """Return a replica's id, the ids merged into it, and those that it is merged into."""
    return {person["_id"], *person.get("merged_ids", ()), *person.get("merge_chain", ())}


def choose_home_profile(kept_id: str, held: Iterable[HeldCredit], year: int, zone: tzinfo) -> str:
    """Return the profile whose village counts for a merged volunteer's credits of a year.

    A volunteer has one row, and so one village. That is the kept profile's, unless a later merge
    brought all her hours of the year. Suppose that she served in village A in 2026, registers
    again in village B in 2027, and the old profile is merged into the new one. Her hours of 2026
    stay with A. If the new profile has hours of 2026 too, the row stays with B.
    """
    earlier_ids = {
        origin if at and at.astimezone(zone).year > year else kept_id for origin, at in held
    }
    return kept_id if kept_id in earlier_ids else min(earlier_ids, default=kept_id)


def find_first_home(person: Mapping[str, Any]) -> str | None:
    """Return the id of the first organisation that she has left, if any.

    Her former organisations also include those where she only held a role. If her next one lies
    below the first, she was filed under her town while her village was unknown. That is no move,
    so the village counts for the earlier years too.
    """
    office_ids = {loss["organisation_id"] for loss in person.get("role_losses") or ()}
    ties = [tie for tie in person.get("former_organisations") or () if tie["id"] not in office_ids]
    return min(ties, key=itemgetter("until"))["id"] if ties else None
