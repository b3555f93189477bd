"""The ``photos`` collection: photos in activity archives, stored inline.

``add_photo`` resizes and re-encodes them first, so each is far below the 16 MB document limit and
has no metadata such as location or serial number.

_id           str
activity_id   str
place         int, position from 0; unique within the activity, which enforces the photo limit
digest        str, SHA-256 of the uploaded file, to detect duplicates
data          bytes, JPEG
width, height int, pixels
about         str, alt text; may be empty
added_by, added_at
"""

from pymongo import ASCENDING, IndexModel
from pymongo.errors import DuplicateKeyError

from shared.storage.mongo import Db, Document

COLLECTION = "photos"
INDEXES = [
    IndexModel([("activity_id", ASCENDING), ("place", ASCENDING)], unique=True),
    IndexModel([("activity_id", ASCENDING), ("digest", ASCENDING)], unique=True),
]


class Photos:
    """Repository of activity photos."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_for_activity(self, activity_id: str) -> list[Document]:
        """Return an activity's photos in order, without the image data."""
        photos = self._rows.find({"activity_id": activity_id}, {"data": 0})
        return list(photos.sort("place", ASCENDING))

    def get_by_digest(self, activity_id: str, digest: str) -> Document | None:
        """Return the activity's photo with this file digest, if any."""
        return self._rows.find_one({"activity_id": activity_id, "digest": digest}, {"data": 0})

    def get(self, activity_id: str, photo_id: str) -> Document | None:
        return self._rows.find_one({"_id": photo_id, "activity_id": activity_id})

    def insert(self, photo: Document) -> bool:
        """Insert a photo. Return False if its position, digest or id is already used."""
        try:
            self._rows.insert_one(photo)
        except DuplicateKeyError:
            return False
        return True

    def set_alt_text(self, activity_id: str, photo_id: str, alt_text: str) -> bool:
        """Set a photo's alt text. Return False if the photo does not exist."""
        result = self._rows.update_one(
            {"_id": photo_id, "activity_id": activity_id}, {"$set": {"about": alt_text}}
        )
        return result.matched_count == 1

    def remove(self, activity_id: str, photo_id: str) -> None:
        self._rows.delete_one({"_id": photo_id, "activity_id": activity_id})
