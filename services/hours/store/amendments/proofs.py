"""Proofs: the evidence uploaded with a request to add or correct hours."""

from bson import ObjectId

from services.hours.store.amendments.submissions import BACK_ENTRIES, CORRECTIONS
from shared.keyring import KeyRing
from shared.settings import Keys
from shared.storage import attachments
from shared.storage.mongo import Db, Document

BUCKET = "proofs"
INDEXES = attachments.indexes(BUCKET)


class Proofs(attachments.Attachments):
    """Repository of proof files."""

    def __init__(self, database: Db, master: Keys) -> None:
        super().__init__(database, BUCKET, KeyRing("HOURS_KEYS_MASTER", master))

    def list_unencrypted(self, limit: int) -> list[Document]:
        """Return {_id, metadata} of linked files that the first release stored unencrypted."""
        pending = self._pending.distinct("_id")
        query = {"metadata.sealed": {"$exists": False}, "_id": {"$nin": pending}}
        return list(self._files.find(query, {"metadata": 1}, limit=limit))

    def _is_linked(self, file_id: ObjectId) -> bool:
        return any(
            self._database[name].find_one({"proof.file_id": file_id}, {"_id": 1})
            for name in (BACK_ENTRIES, CORRECTIONS)
        )
