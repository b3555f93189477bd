"""Filters for the manually reported figures."""

from collections.abc import Iterable, Mapping
from typing import Any

from shared.security.auth import Identity
from shared.storage.mongo import Document


def reported_read_filter(by: Identity, confidential: Iterable[str]) -> Document:
    """Return the filter for the manually reported statistics that a user may read.

    Counts of people who sought help could identify them in a village, so only their author and
    that organisation's own coordinators read the entries of ``confidential`` indicators.
    """
    return {
        "$or": [
            {"fact": {"$nin": sorted(confidential)}},
            {"organisation_path": {"$in": by.paths("coordinator")}},
            {"by": by.volunteer_id},
        ]
    }


def restated_entries(entry: Mapping[str, Any], entry_id: str) -> Document:
    """Match the organisation's other entries that give the whole figure up to the same day."""
    return {
        "_id": {"$ne": entry_id},
        **{name: entry[name] for name in ("organisation_id", "fact", "day")},
        "status": "open",
        "$or": [{"meaning": {"$in": ["running", "stock"]}}, {"first": f"{entry['day'][:4]}-01-01"}],
    }


def undecided_entries(entry: Mapping[str, Any]) -> Document:
    """Match the entries of the same organisation, indicator and year without a stated meaning."""
    year = entry["day"][:4]
    return {
        "organisation_id": entry["organisation_id"],
        "fact": entry["fact"],
        "status": "open",
        "day": {"$gte": f"{year}-01-01", "$lte": f"{year}-12-31"},
        "$or": [{"meaning": {"$in": [None, ""]}}, {"is_assumed": True}],
    }
