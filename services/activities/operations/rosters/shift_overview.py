"""Load a shift's overview for the organisers on site."""

from typing import Any

from services.activities.context import Context
from services.activities.domain.lifecycle import find_shift
from services.activities.operations.permissions import get_managed_activity
from shared.auth import Identity


def get_shift_overview(shift_id: str, identity: Identity, *, context: Context) -> dict[str, Any]:
    """Return the shift's details, check-in window, offline sync deadline and attendance counts.

    Raises NoSuchShift, OutOfScope.
    """
    activity = get_managed_activity(shift_id, identity, context.store)
    shift = find_shift(activity, shift_id)
    opens, closes = context.settings.window_of(shift)
    return {
        **{name: shift[name] for name in ("shift_id", "start", "end", "cancelled", "roles")},
        **{name: activity[name] for name in ("title", "address", "status")},
        "activity_id": activity["_id"],
        "opens_at": opens,
        "closes_at": closes,
        "kept_until": context.settings.offline_deadline(shift),
        "counts": context.store.on_site.counts(shift_id),
    }
