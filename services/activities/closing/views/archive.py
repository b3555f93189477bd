"""An activity's archive."""

from datetime import datetime
from typing import Any

from services.activities.closing.domain.archive import NoSuchPhoto
from services.activities.programme.domain.records import Activity
from services.activities.programme.views import get_managed_activity
from services.activities.store import Store
from shared.security.auth import Identity
from shared.storage.mongo import Document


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
    """Return the photos, summary and attendance totals (``numbers``).

    The caller must check access first.
    """
    activity_id = activity["_id"]
    return {
        "photos": store.photos.list_for_activity(activity_id),
        "numbers": store.organiser_queries.attendance_totals(activity_id, now),
        "head_count": sum(session["count"] for session in activity.get("head_counts", ())),
        "summary": activity.get("summary", ""),
    }
