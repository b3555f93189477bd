"""Replicate volunteers with their membership history, activities and course training from events.

Training from courses is stored alongside manual training records (order 67, article 8).

``store.replicas.kept[name]`` is a collection of replicas, and its ``keep`` stores a state unless a
later revision is there. ``with_current_paths`` corrects the paths of organisations that have moved
since the event.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, tzinfo
from typing import Any

from services.hours.store import Store
from shared.contracts.envelope import Event
from shared.language import stored_texts
from shared.replicas.moves import with_current_paths

_LAPSED_REASON = stored_texts.TOO_FEW_LESSONS


def replicate_volunteers(events: Sequence[Event], *, store: Store, zone: tzinfo) -> None:
    """Update the volunteer replicas; events may arrive in any order."""
    store.left_off_names.keep_choices(event["data"] for event in events)
    store.replicas.kept["people"].keep(event["data"] for event in events)
    store.memberships.record(events, zone)


def replicate_activities(events: Sequence[Event], *, store: Store) -> None:
    """Store the highest revision of each activity, regardless of arrival order."""
    states = (_to_replica(event["data"]) for event in events)
    store.replicas.kept["activities"].keep(with_current_paths(store.database, states))


def _to_replica(data: Mapping[str, Any]) -> dict[str, Any]:
    """Convert an activity's event data to its replica.

    ``gives`` lists what a shift's roles earn, such as "service". If the event lacks it, it must
    stay absent: readers then assume that everything but a course earns hours. ``place`` has the
    coordinates and the check-in radius, and ``duty_id`` is set on a day of a standing duty.
    """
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
        "duty_id": data.get("duty_id"),
        # None means not voided; "" means voided without a stated reason.
        "void_reason": data.get("reason", "") if data.get("voided") else None,
        "shifts": shifts,
        "start": min((shift["start"] for shift in shifts), default=None),
        "end": max((shift["end"] for shift in shifts), default=None),
    }


def replicate_training(events: Sequence[Event], *, store: Store) -> None:
    """Store the highest revision of each record, regardless of arrival order."""
    store.replicas.kept["trainings"].keep(_to_training_record(event) for event in events)


def _to_training_record(event: Event) -> Mapping[str, Any]:
    """Convert a course pass. An empty ``by`` marks what a course did, rather than staff.

    ``lapsed`` is set if the pass is void because too few lessons were attended.
    """
    data = event["data"]
    at = datetime.fromisoformat(event["time"])
    # The stored text is Chinese: "attended 5/6 lessons, obtained <qualification>".
    lessons = f"到课{data['attended']}/{data['lessons']}节"
    qualification = f"，获得{data['qualification']}" if data["qualification"] else ""
    return {
        **data,
        "title": data["activity_title"],
        "content": lessons + qualification,
        "by": "",
        "at": at,
        "lapsed": {"by": "", "at": at, "reason": _LAPSED_REASON} if data["void"] else None,
    }
