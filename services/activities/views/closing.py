"""Data for closing an activity: missing check-outs, no-shows and attendance totals."""

from datetime import datetime
from typing import Any, Final

from services.activities.domain.records import Activity, SignUp
from services.activities.domain.roster_rows import format_phone
from services.activities.store import Store

MAX_REVIEW_ROWS = 200


def load_closing_review(activity: Activity, *, store: Store, now: datetime) -> dict[str, Any]:
    """Return what an organiser reviews before closing an activity that they manage.

    The keys are ``numbers`` (attendance totals), ``photos`` and three lists: ``still_in`` (not
    checked out), ``forgotten`` (checked out automatically) and ``absent`` (no-shows). Each list has
    up to 200 people, sorted by name. A person's ``interval`` is the attendance that was closed
    automatically.
    """
    activity_id = activity["_id"]
    totals = store.organiser_queries.attendance_totals(activity_id, now)
    rows = store.organiser_queries.list_for_review(
        activity_id, now, MAX_REVIEW_ROWS, absent=totals["absent"] > 0
    )
    if len(rows["still_in"]) < MAX_REVIEW_ROWS:
        totals["still_in"] = len(rows["still_in"])
    return {
        "numbers": totals,
        "photos": store.photos.list_for_activity(activity_id),
        **{group: [_serialise_row(row) for row in sign_ups] for group, sign_ups in rows.items()},
    }


def _serialise_row(row: SignUp) -> dict[str, Any]:
    fields: Final = ("shift_id", "volunteer_id", "name", "number", "role", "start", "end")
    by_system = [
        interval for interval in row["intervals"] if interval["checked_out_by"] == "system"
    ]
    return {name: row[name] for name in fields} | {
        "sign_up_id": row["_id"],
        "phone": format_phone(row["phone"], whole=True),
        "check_in_at": row["open"]["at"] if row["open"] else None,
        "interval": by_system[-1] if by_system else None,
    }
