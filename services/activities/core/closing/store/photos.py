"""The ``photos`` collection: photos in activity archives, with their images as attachments.

``add_photo`` resizes and re-encodes them first, so they have no metadata such as location.

_id           str
activity_id   str
place         int, position from 0; unique within the activity, which enforces the photo limit
digest        str, SHA-256 of the uploaded file, to detect duplicates
file_id       the JPEG in the ``photo_files`` bucket
width, height int, pixels
about         str, alt text; may be empty
added_by, added_at
"""

from datetime import datetime
from functools import partial

from gridfs.errors import NoFile
from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from shared.storage.attachments import Attachments
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document, transaction
from shared.time.clock import system_clock

COLLECTION = "photos"
FILES = "photo_files"
INDEXES = [
    IndexModel([("activity_id", ASCENDING), ("place", ASCENDING)], unique=True),
    IndexModel([("activity_id", ASCENDING), ("digest", ASCENDING)], unique=True),
]


class Photos:
    """Repository of activity photos."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._rows = database[COLLECTION]
        self._files = Attachments(database, FILES, None)

    def list_for_activity(self, activity_id: str) -> list[Document]:
        """Return an activity's photos in order, without the image data."""
        photos = self._rows.find({"activity_id": activity_id})
        return list(photos.sort("place", ASCENDING))

    def get_by_digest(self, activity_id: str, digest: str) -> Document | None:
        """Return the activity's photo with this file digest, if any."""
        return self._rows.find_one({"activity_id": activity_id, "digest": digest})

    def get(self, activity_id: str, photo_id: str) -> Document | None:
        """Return a photo with its image in ``data``."""
        photo = self._rows.find_one({"_id": photo_id, "activity_id": activity_id})
        try:
            return photo and {**photo, "data": b"".join(self._files.read(photo["file_id"]))}
        except NoFile:  # removed meanwhile
            return None

    def insert(self, photo: Document) -> bool:
        """Insert a photo with its ``data``. Return False if its position, digest or id is used."""
        record = self.stage(photo)
        try:
            transaction(self._database, partial(self.link, record))
        except DuplicateKeyError:
            self._files.discard(record["file_id"])
            return False
        return True

    def stage(self, photo: Document) -> Document:
        """Store a photo's ``data`` as a pending file, and return the record for ``link``."""
        record = dict(photo)
        self._files.discard_abandoned(photo["added_at"])
        record["file_id"] = self._files.save(record.pop("data"), {}, photo["added_at"])
        return record

    def link(self, record: Document, session: ClientSession) -> None:
        self._rows.insert_one({**record}, session=session)
        self._files.record_link(record["file_id"], None, record["added_at"], session)

    def set_alt_text(self, activity_id: str, photo_id: str, alt_text: str) -> bool:
        """Set a photo's alt text. Return False if the photo does not exist."""
        result = self._rows.update_one(
            {"_id": photo_id, "activity_id": activity_id}, {"$set": {"about": alt_text}}
        )
        return result.matched_count == 1

    def remove(self, activity_id: str, photo_id: str, at: datetime) -> None:
        def unlink(session: ClientSession) -> Document | None:
            query = {"_id": photo_id, "activity_id": activity_id}
            if photo := self._rows.find_one_and_delete(query, session=session):
                self._files.queue_deletion(photo["file_id"], at, session)
            return photo

        if photo := transaction(self._database, unlink):
            self._files.discard(photo["file_id"])


def move_images_to_attachments(database: Db, progress: Progress) -> None:
    """Migration: move each inline image. An interruption leaves at most one pending copy."""
    photos = database[COLLECTION]
    inline = {"data": {"$exists": True}}
    total = photos.count_documents(inline)
    for done, photo in enumerate(photos.find(inline, batch_size=20), 1):
        _move_image(database, photo)
        progress(done, total)


def _move_image(database: Db, photo: Document) -> None:
    files = Attachments(database, FILES, None)
    now = system_clock()
    file_id = files.save(photo["data"], {}, now)

    def link(session: ClientSession) -> None:
        update = {"$set": {"file_id": file_id}, "$unset": {"data": ""}}
        database[COLLECTION].update_one({"_id": photo["_id"]}, update, session=session)
        files.record_link(file_id, None, now, session)

    transaction(database, link)
