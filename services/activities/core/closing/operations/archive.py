"""Edit an activity's archive: its summary, results and photos.

Photos are resized and stripped of metadata.

The archive can be edited from the activity's start until it is closed, and for about 30 days more
if ending it by hand closed it. A photo stores its position from 0 as ``place``, and its caption as
``about``.
"""

import hashlib
from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.core.closing.domain import archive as closing_domain
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import (
    require_managed_activity,
    retry_on_conflict,
)
from services.activities.core.programme.store.writer import Announcement
from services.activities.store import Store
from shared.contracts.activities import ActivityClosed
from shared.ids import command_id, id_from
from shared.pictures import resize_photo
from shared.refusal import Changed
from shared.security.auth import Identity
from shared.storage.mongo import Document
from shared.storage.repeats import is_retry

_ATTEMPTS = 5


@dataclass(frozen=True, slots=True)
class SaveSummary:
    """A request to save the summary. ``seen`` is the revision that the caller last read."""

    activity_id: str
    summary: str
    by: Identity
    seen: int | None = None


@retry_on_conflict
def save_activity_summary(message: SaveSummary, *, context: Context) -> Activity:
    """Save the summary, if changed, and return the activity.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotBegun, Changed.
    """
    activity: Activity = {"summary": ""} | require_managed_activity(
        message.activity_id, message.by, store=context.store
    )
    if is_retry(activity) or activity["summary"] == message.summary:
        return activity
    lifecycle.check_archive_editable(activity, context.clock())
    changes = archive_changes(activity, None, message.summary, message.seen)
    return _save(activity, changes, context)


@retry_on_conflict
def save_activity_results(
    activity_id: str,
    results: Mapping[str, Any] | None,
    by: Identity,
    seen: int | None = None,
    *,
    summary: str | None = None,
    context: Context,
) -> Activity:
    """Save the results, and optionally the summary, and return the activity.

    ``results`` is {guests: people reached, goods: {name: quantity}, fen: amount in fen}. They are
    published when the activity closes, and again if corrected later. ``seen`` is the revision that
    the caller last read. With None for ``results``, the stored ones stay.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotBegun, Changed.
    """
    activity = require_managed_activity(activity_id, by, store=context.store)
    now = context.clock()
    changes = {} if is_retry(activity) else archive_changes(activity, results, summary, seen)
    if not changes:
        return activity
    # The results of a closed activity can be corrected at any time, unlike its summary.
    if activity["status"] != "closed" or "summary" in changes:
        lifecycle.check_archive_editable(activity, now)
    return _save(activity, changes, context)


def _save(activity: Activity, changes: ActivityChanges, context: Context) -> Activity:
    """Save changes to the archive, and publish a closed activity again. Raises Changed."""
    announcement = Announcement(ActivityClosed) if activity["status"] == "closed" else None
    return context.store.activities.apply(activity, changes, context.clock(), announcement)


def archive_changes(
    activity: Activity, results: Mapping[str, Any] | None, summary: str | None, seen: int | None
) -> ActivityChanges:
    """Return the updates for the results and summary, where given and changed. Raises Changed.

    Each of the two records the activity's revision that last wrote it, which is the next one here.
    An edit of any other field since ``seen`` is therefore no conflict.
    """
    changes: ActivityChanges = {}
    if results is not None and results != activity.get("results"):
        _check_not_written_since(seen, activity.get("results_revision", 0))
        changes |= {"results": dict(results), "results_revision": activity["revision"] + 1}
    if summary is not None and summary != activity.get("summary", ""):
        _check_not_written_since(seen, activity.get("summary_revision", 0))
        changes |= {"summary": summary, "summary_revision": activity["revision"] + 1}
    return changes


def _check_not_written_since(seen: int | None, written: int) -> None:
    """Raise Changed if a field was written after the revision that the caller last read."""
    if seen is not None and seen < written:
        raise Changed()


def get_editable_archive(
    activity_id: str, by: Identity, now: datetime, *, store: Store
) -> Activity:
    """Return the activity if the caller may edit its archive now.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotBegun.
    """
    activity = require_managed_activity(activity_id, by, store=store)
    lifecycle.check_archive_editable(activity, now)
    return activity


def describe_photo(
    activity_id: str, photo_id: str, about: str, by: Identity, *, context: Context
) -> None:
    """Set a photo's caption. Raises NoSuchPhoto and the archive access errors."""
    get_editable_archive(activity_id, by, context.clock(), store=context.store)
    if not context.store.photos.set_alt_text(activity_id, photo_id, about):
        raise closing_domain.NoSuchPhoto()


def remove_photo(activity_id: str, photo_id: str, by: Identity, *, context: Context) -> None:
    """Delete a photo if it exists. Raises the archive access errors."""
    get_editable_archive(activity_id, by, context.clock(), store=context.store)
    context.store.photos.remove(activity_id, photo_id, context.clock())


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
    data, (width, height) = resize_photo(message.data, closing_domain.LONGEST_SIDE)
    picture = {"digest": digest, "data": data, "width": width, "height": height}
    # ``place`` is unique within an activity, which enforces the photo limit. If a concurrent
    # upload takes it, the insert fails, and the next free one is tried.
    for _ in range(_ATTEMPTS):
        photo = _build_photo_record(message, picture, now, context)
        if context.store.photos.insert(photo):
            return {name: value for name, value in photo.items() if name != "data"}
        if existing := context.store.photos.get_by_digest(message.activity_id, digest):
            return existing
    raise Changed()


def prepare_photos(
    activity_id: str, files: Sequence[bytes], by: Identity, context: Context
) -> list[Document]:
    """Build the photos of an activity that is not stored yet. A repeated file counts once.

    Raises NotAPhoto, PhotoTooLarge, PhotosFull.
    """
    by_digest = {hashlib.sha256(data).hexdigest(): data for data in files}
    if len(by_digest) > context.settings.photos:
        raise closing_domain.PhotosFull(field="photo", maximum=context.settings.photos)
    photos = []
    for position, (digest, original) in enumerate(by_digest.items()):
        data, (width, height) = resize_photo(original, closing_domain.LONGEST_SIDE, field="photo")
        photos.append(
            {
                "_id": id_from(activity_id, digest),
                "activity_id": activity_id,
                "place": position,
                "about": "",
                "added_by": by.volunteer_id,
                "added_at": context.clock(),
                "digest": digest,
                "data": data,
                "width": width,
                "height": height,
            }
        )
    return photos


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
        raise closing_domain.PhotosFull(maximum=context.settings.photos)
    return {
        "_id": id_from(command_id(), picture["digest"]),  # one request can upload several
        "activity_id": message.activity_id,
        "place": free_slot,
        "about": message.about,
        "added_by": message.by.volunteer_id,
        "added_at": now,
        **picture,
    }
