"""The ``roster_views`` collection: roster filters that a user has saved under a name.

_id        str, id_from("roster view", volunteer_id, name)
owner      str, volunteer id of the only user who can see the view
name       str, at most 40 characters
words      {parameter: text}, the filters as URL query parameters; parsed on each use
"""

from collections.abc import Mapping

from pymongo import ASCENDING, IndexModel

from shared.ids import id_from
from shared.storage.mongo import Db, Document

COLLECTION = "roster_views"
INDEXES = [IndexModel([("owner", ASCENDING), ("name", ASCENDING)])]


class RosterViews:
    """Repository of saved roster views. Each method takes one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_for_owner(self, owner: str) -> list[Document]:
        """Return a user's saved views, sorted by name."""
        return list(self._rows.find({"owner": owner}).sort("name", ASCENDING))

    def save(self, owner: str, name: str, words: Mapping[str, str]) -> Document:
        """Save the filters, replacing any view of the same name."""
        view = {"owner": owner, "name": name, "words": dict(words)}
        key = id_from("roster view", owner, name)
        self._rows.replace_one({"_id": key}, view, upsert=True)
        return view | {"_id": key}

    def delete(self, owner: str, view_id: str) -> None:
        """Delete one of the owner's views, if it exists."""
        self._rows.delete_one({"_id": view_id, "owner": owner})
