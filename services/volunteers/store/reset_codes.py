"""The ``own_codes`` collection: password reset codes sent by SMS or email.

Fields: _id, volunteer_ids (the accounts sharing the phone), by ("sms" or "email"), hash, tries
(attempts remaining), expires_at.
"""

from collections.abc import Sequence
from datetime import datetime

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.ids import new_id
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

COLLECTION = "own_codes"
INDEXES = [
    IndexModel([("volunteer_ids", ASCENDING)], name="whose"),
    ExpiryIndex("expires_at", name="over"),
]


class ResetCodes:
    """The reset code repository. Each volunteer has at most one code."""

    def __init__(self, database: Db) -> None:
        self._codes = database[COLLECTION]

    def put(
        self,
        ids: Sequence[str],
        by: str,
        hashed: str,
        tries: int,
        until: datetime,
        session: ClientSession,
    ) -> None:
        """Store a new code, replacing earlier ones."""
        self._codes.delete_many({"volunteer_ids": {"$in": list(ids)}}, session=session)
        record = {"_id": new_id(), "volunteer_ids": list(ids), "by": by, "hash": hashed}
        self._codes.insert_one({**record, "tries": tries, "expires_at": until}, session=session)

    def consume_attempts(self, ids: Sequence[str], at: datetime) -> list[Document]:
        """Return these volunteers' valid codes, using up one attempt on each before comparison."""
        codes = []
        valid = {"tries": {"$gt": 0}, "expires_at": {"$gt": at}}
        for row in self._codes.find({"volunteer_ids": {"$in": list(ids)}}, {"_id": 1}):
            code = self._codes.find_one_and_update(
                {"_id": row["_id"], **valid}, {"$inc": {"tries": -1}}
            )
            codes += [code] if code else []
        return codes

    def invalidate(self, volunteer_id: str, session: ClientSession | None = None) -> None:
        """Invalidate a volunteer's codes after a change of password, phone or email."""
        self._codes.delete_many({"volunteer_ids": volunteer_id}, session=session)
