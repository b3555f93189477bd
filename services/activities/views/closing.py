"""Data for closing an activity: missing check-outs, no-shows and attendance totals."""

from datetime import datetime
from typing import TypedDict

from services.activities.domain.records import Activity, Interval, SignUp
from services.activities.domain.roster_rows import format_phone
from services.activities.store import Store
from shared.storage.mongo import Document

MAX_REVIEW_ROWS = 200


class ReviewRow(TypedDict):
    sign_up_id: str
    shift_id: str
    volunteer_id: str
    name: str
    number: str
    phone: str | None
    role: str
    start: datetime
    end: datetime
    check_in_at: datetime | None  # if still checked in
    interval: Interval | None  # the attendance that was closed automatically


class ClosingReview(TypedDict):
    numbers: dict[str, int]  # see OrganiserQueries.attendance_totals
    photos: list[Document]
    still_in: list[ReviewRow]  # not checked out
    forgotten: list[ReviewRow]  # checked out automatically
    absent: list[ReviewRow]


def load_closing_review(activity: Activity, *, store: Store, now: datetime) -> ClosingReview:
    """Return what an organiser reviews before closing an activity that they manage.

    Each list has up to 200 people, sorted by name.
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
        "still_in": [_serialise_row(row) for row in rows["still_in"]],
        "forgotten": [_serialise_row(row) for row in rows["forgotten"]],
        "absent": [_serialise_row(row) for row in rows["absent"]],
    }


def _serialise_row(row: SignUp) -> ReviewRow:
    by_system = [
        interval for interval in row["intervals"] if interval["checked_out_by"] == "system"
    ]
    return {
        "shift_id": row["shift_id"],
        "volunteer_id": row["volunteer_id"],
        "name": row["name"],
        "number": row["number"],
        "role": row["role"],
        "start": row["start"],
        "end": row["end"],
        "sign_up_id": row["_id"],
        "phone": format_phone(row["phone"], whole=True),
        "check_in_at": row["open"]["at"] if row["open"] else None,
        "interval": by_system[-1] if by_system else None,
    }
