"""An activity's public picture, shown on its cards and page.

Each activity stores its own, so a copy or another week is unaffected when one is removed. The
picture can be changed in any status, because a person shown in it may withdraw consent at any time.
"""

from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope, list_later_weeks
from services.activities.store import Store
from shared.context import command_key
from shared.ids import id_from
from shared.pictures import resize_photo
from shared.security.auth import Identity
from shared.storage.repeats import is_retry

LONGEST_SIDE = 1600  # pixels: enough for an A4 poster; pages show small copies


@dataclass(frozen=True, slots=True)
class ChangePicture:
    """A request to set ``picture``, a result of prepare_picture, or to remove it if empty.

    With ``whole_series``, later weeks that showed the same picture change too.
    """

    activity_id: str
    picture: bytes
    by: Identity
    whole_series: bool = False


def prepare_picture(upload: bytes) -> bytes:
    """Return a small JPEG without metadata. Raises the errors of resize_photo."""
    return resize_photo(upload, LONGEST_SIDE, "picture")[0]


def change_picture(message: ChangePicture, *, context: Context) -> Activity:
    """Save the change and return the activity. Raises NoSuchActivity, OutOfScope."""
    store = context.store

    def work(session: ClientSession) -> Activity:
        activity = get_activity_in_scope(message.activity_id, message.by, store, session)
        if is_retry(activity):
            return activity
        before = read_picture(activity, store, session)
        later = list_later_weeks(activity, store) if message.whole_series else []
        for week in (activity, *later):
            is_in_scope = message.by.reaches("organiser", week["organisation_path"])
            if is_in_scope and read_picture(week, store, session) == before:
                picture_id = store_picture(week["_id"], message.picture, store, session)
                store.activities.set_picture_id(week["_id"], picture_id, session)
        return store.activities.require(activity["_id"], session)

    # A derived idempotency key, because the form's other fields have used the command's own.
    key = command_key.get()
    token = command_key.set(id_from(key, "picture") if key else "")
    try:
        return store.transaction(work)
    finally:
        command_key.reset(token)


def read_picture(activity: Activity, store: Store, session: ClientSession | None = None) -> bytes:
    picture_id = activity.get("picture_id")
    return (store.news.picture(picture_id, session) if picture_id else None) or b""


def store_picture(
    activity_id: str, picture: bytes, store: Store, session: ClientSession
) -> str | None:
    """Replace the stored image, or delete it if ``picture`` is empty, and return its id."""
    return store.news.set_picture(f"activity/{activity_id}", picture or None, session)
