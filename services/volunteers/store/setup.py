"""The collection ``setup``: open set-up links, and the record that set-up was completed.

a link        _id: SHA-256 of its token; expires_at
completion    _id: "completed"; administrator_id; at
"""

import hashlib
import secrets
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from shared.storage.mongo import Db

COLLECTION = "setup"
LINK_HOURS = 24
_COMPLETED = "completed"


class Setup:
    """Set-up state. Tokens are stored as hashes, so a backup holds no usable link."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def add_link(self, public_url: str, at: datetime) -> str:
        """Create a link and return its URL. Earlier links stay valid until they expire."""
        token = secrets.token_urlsafe(24)
        self._rows.delete_many({"expires_at": {"$lte": at}})
        self._rows.insert_one({"_id": _hash(token), "expires_at": at + timedelta(hours=LINK_HOURS)})
        return f"{public_url.rstrip('/')}/setup?token={token}"

    def is_valid(self, token: str, at: datetime, session: ClientSession | None = None) -> bool:
        query = {"_id": _hash(token), "expires_at": {"$gt": at}}
        return self._rows.find_one(query, session=session) is not None

    def revoke_links(self, session: ClientSession | None = None) -> None:
        self._rows.delete_many({"_id": {"$ne": _COMPLETED}}, session=session)

    def complete(self, administrator_id: str, at: datetime, session: ClientSession) -> None:
        self.revoke_links(session)
        record = {"administrator_id": administrator_id, "at": at}
        self._rows.replace_one({"_id": _COMPLETED}, record, upsert=True, session=session)

    def completed_by(self, session: ClientSession | None = None) -> str | None:
        """Return the id of the administrator whom the set-up page created, if it was used."""
        record = self._rows.find_one({"_id": _COMPLETED}, session=session)
        return record["administrator_id"] if record else None


def _hash(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()
