"""The profiles that belong to one person after merges."""

from collections.abc import Mapping
from typing import Any


def merged_profile_ids(person: Mapping[str, Any]) -> set[str]:
    """Return a replica's id, the ids merged into it, and those that it is merged into."""
    return {person["_id"], *person.get("merged_ids", ()), *person.get("merge_chain", ())}
