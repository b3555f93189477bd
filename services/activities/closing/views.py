"""The attendance to review before closing an activity, and the activity's archive."""

from datetime import datetime
from typing import Any, TypedDict

from services.activities.closing.domain import NoSuchPhoto
from services.activities.programme.domain.records import Activity
from services.activities.programme.views import get_managed_activity
from services.activities.sign_ups.domain.records import Interval, SignUp
from services.activities.sign_ups.domain.roster_rows import format_phone
from services.activities.store import Store
from shared.security.auth import Identity
from shared.storage.mongo import Document

MAX_REVIEW_ROWS = 200

_MAX_MESSAGES = 100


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


def list_archive_photos(activity_id: str, identity: Identity, *, store: Store) -> list[Document]:
    """List an activity's photos without image data. Raises NoSuchActivity, OutOfScope."""
    return store.photos.list_for_activity(
        get_managed_activity(activity_id, identity, store=store)["_id"]
    )


def get_archive_photo(
    activity_id: str, photo_id: str, identity: Identity, *, store: Store
) -> Document:
    """Return a photo with its image data. Raises NoSuchActivity, OutOfScope, NoSuchPhoto."""
    get_managed_activity(activity_id, identity, store=store)
    row = store.photos.get(activity_id, photo_id)
    if row is None:
        raise NoSuchPhoto()
    return row


def load_archive(activity: Activity, *, store: Store, now: datetime) -> dict[str, Any]:
    """Return the photos, messages, summary and attendance totals (``numbers``).

    The caller must check access first.
    """
    activity_id = activity["_id"]
    return {
        "photos": store.photos.list_for_activity(activity_id),
        "numbers": store.organiser_queries.attendance_totals(activity_id, now),
        "messages": store.messages.list_for_activity(activity_id, _MAX_MESSAGES),
        "head_count": sum(session["count"] for session in activity.get("head_counts", ())),
        "summary": activity.get("summary", ""),
    }
