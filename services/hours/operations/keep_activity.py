"""Replicate activities from events, for use in certificates and deadlines.

A replica is this service's local copy of another service's record.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.hours.store import Store
from shared.contracts.envelope import Event


def keep_activity(events: Sequence[Event], *, store: Store) -> None:
    """Store the highest revision of each activity, regardless of arrival order."""
    store.copies.kept["activities"].keep(_to_replica(event["data"]) for event in events)


def _to_replica(data: Mapping[str, Any]) -> dict[str, Any]:
    shifts = [
        {
            "shift_id": shift["shift_id"],
            "start": datetime.fromisoformat(shift["start"]),
            "end": datetime.fromisoformat(shift["end"]),
            **({"gives": shift["gives"]} if "gives" in shift else {}),
        }
        for shift in data["shifts"]
    ]
    return {
        **data,
        "place": data.get("place"),
        "course": data.get("course"),
        "void_reason": data.get("reason", "") if data.get("voided") else None,
        "shifts": shifts,
        "start": min((shift["start"] for shift in shifts), default=None),
        "end": max((shift["end"] for shift in shifts), default=None),
    }
