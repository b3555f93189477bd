"""Load a shift's overview for the organisers on site."""

from datetime import datetime

from services.activities.context import Context
from services.activities.core.attendance.operations.arrival_list import count_waiting
from services.activities.core.programme.domain.lifecycle import find_shift
from services.activities.core.programme.domain.records import Shift
from services.activities.core.programme.operations import get_managed_activity_by_shift
from shared.security.auth import Identity


class ShiftOverview(Shift):
    activity_id: str
    title: str
    address: str
    status: str  # of the activity
    opens_at: datetime  # check-in opens
    closes_at: datetime  # check-out closes
    kept_until: datetime  # offline sync deadline
    counts: dict[str, int]
    waiting: int  # at the door, for the organiser


def get_shift_overview(shift_id: str, identity: Identity, *, context: Context) -> ShiftOverview:
    """Return the shift's details, check-in window, offline sync deadline and attendance counts.

    Raises NoSuchShift, OutOfScope.
    """
    activity = get_managed_activity_by_shift(shift_id, identity, context.store)
    shift = find_shift(activity, shift_id)
    opens, closes = context.settings.window_of(shift)
    return {
        "shift_id": shift["shift_id"],
        "start": shift["start"],
        "end": shift["end"],
        "cancelled": shift["cancelled"],
        "roles": shift["roles"],
        "title": activity["title"],
        "address": activity["address"],
        "status": activity["status"],
        "activity_id": activity["_id"],
        "opens_at": opens,
        "closes_at": closes,
        "kept_until": context.settings.offline_deadline(shift),
        "counts": context.store.on_site.counts(shift_id),
        "waiting": count_waiting([shift_id], context)[shift_id],
    }
