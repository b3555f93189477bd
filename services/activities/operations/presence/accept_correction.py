"""Apply attendance corrections approved in the hours service.

The volunteer requests a correction, one person checks it and another approves it (Order 67,
articles 12 and 13).
"""

from collections.abc import Mapping, Sequence
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.domain.attendance import attendance_data
from services.activities.domain.corrections import Correction, apply_correction, find_interval
from shared.contracts.activities import AttendanceRecorded
from shared.contracts.envelope import Event
from shared.messaging.outcomes import Done, Hold, Outcome, Poison
from shared.refusal import Refusal
from shared.storage.outbox import outbox_entry

_ATTEMPTS = 3


def accept_correction(events: Sequence[Event], *, context: Context) -> list[Outcome]:
    """Apply each correction once; an interval stores the ids of those already applied.

    An impossible correction (missing attendance, overlapping times) is dead-lettered with the
    reason.
    """
    return [_apply_event(event["data"], context) for event in events]


def _apply_event(data: Mapping[str, Any], context: Context) -> Outcome:
    begin, end = (datetime.fromisoformat(data[name]) for name in ("check_in_at", "check_out_at"))
    correction = Correction(data["reason"], begin, end)
    key, by = data["attendance_id"], data["decided_by"]
    for _ in range(_ATTEMPTS):
        row = context.store.attendance.get_by_attendance_id(key)
        if row is None:
            return Poison(f"there is no attendance {key} to correct")
        applied_ids = find_interval(row, key).get("corrections", [])
        if data["correction_id"] in applied_ids:
            return Done()
        now = context.clock()
        try:
            interval = apply_correction(row, key, correction, by=by, now=now, zone=context.zone)
        except Refusal as error:
            return Poison(f"attendance {key} cannot be corrected: {error}")
        if interval is None:
            return Done()
        interval["corrections"] = [*applied_ids, data["correction_id"]]
        event = outbox_entry(AttendanceRecorded, row["_id"], attendance_data(row, interval), at=now)
        if context.store.attendance.correct(row, interval, event):
            return Done()
    raise Hold(f"attendance {key} is being corrected concurrently")
