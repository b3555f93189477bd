"""Keep our copy of the activities: what certificates name, and what is due after they end."""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.hours.store import Store
from shared.contracts.envelope import Event


def keep_activity(events: Sequence[Event], *, store: Store) -> None:
    """Keep the highest revision of each activity, in whatever order they come."""
    store.copies.kept["activities"].keep(_state(event["data"]) for event in events)


def _state(data: Mapping[str, Any]) -> dict[str, Any]:
    shifts = [
        {
            "shift_id": one["shift_id"],
            "start": datetime.fromisoformat(one["start"]),
            "end": datetime.fromisoformat(one["end"]),
            **({"gives": one["gives"]} if "gives" in one else {}),
        }
        for one in data["shifts"]
    ]
    return {
        **data,
        "place": data.get("place"),
        "course": data.get("course"),
        "void_reason": data.get("reason", "") if data.get("voided") else None,
        "shifts": shifts,
        "start": min((one["start"] for one in shifts), default=None),
        "end": max((one["end"] for one in shifts), default=None),
    }
