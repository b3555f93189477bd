"""Store training records from course events alongside manual ones (order 67, article 8).

Order 67 is China's regulation on volunteer service records and certificates.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.hours.store import Store
from shared.contracts.envelope import Event

_LAPSED_REASON = "考勤更正后未达到到课比例 · too few lessons after a correction"


def keep_training(events: Sequence[Event], *, store: Store) -> None:
    """Store the highest revision of each record, regardless of arrival order."""
    store.copies.kept["trainings"].keep(_to_training_record(event) for event in events)


def _to_training_record(event: Event) -> Mapping[str, Any]:
    data, at = event["data"], datetime.fromisoformat(event["time"])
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
