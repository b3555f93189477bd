"""Add a photo to an activity's archive, resized and stripped of metadata."""

import hashlib
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.domain import photos
from services.activities.operations.publishing.edit_archive import get_editable_archive
from shared.auth import Identity
from shared.ids import command_id, id_from
from shared.pictures import resize_photo
from shared.refusal import Changed
from shared.storage.mongo import Document

_ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class AddPhoto:
    """A photo upload: ``data`` is the file and ``about`` is an optional caption."""

    activity_id: str
    data: bytes
    about: str
    by: Identity


def add_photo(message: AddPhoto, *, context: Context) -> Document:
    """Store the photo and return its record without the image. Duplicates return the original.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotBegun, NoPhoto, NotAPhoto, PhotoTooLarge,
    PhotosFull.
    """
    now = context.clock()
    get_editable_archive(message.activity_id, message.by, now, store=context.store)
    digest = hashlib.sha256(message.data).hexdigest()
    if existing := context.store.photos.get_by_digest(message.activity_id, digest):
        return existing
    data, (width, height) = resize_photo(message.data, photos.LONGEST_SIDE)
    picture = {"digest": digest, "data": data, "width": width, "height": height}
    for _ in range(_ATTEMPTS):
        photo = _build_photo_record(message, picture, now, context)
        if context.store.photos.insert(photo):
            return {name: value for name, value in photo.items() if name != "data"}
        if existing := context.store.photos.get_by_digest(message.activity_id, digest):
            return existing
    raise Changed()


def _build_photo_record(
    message: AddPhoto, picture: dict[str, Any], now: datetime, context: Context
) -> Document:
    used_slots = {
        photo["place"] for photo in context.store.photos.list_for_activity(message.activity_id)
    }
    free_slot = next(
        (slot for slot in range(context.settings.photos) if slot not in used_slots), None
    )
    if free_slot is None:
        raise photos.PhotosFull(most=context.settings.photos)
    return {
        "_id": id_from(command_id(), picture["digest"]),  # one request can upload several
        "activity_id": message.activity_id,
        "place": free_slot,
        "about": message.about,
        "added_by": message.by.volunteer_id,
        "added_at": now,
        **picture,
    }
