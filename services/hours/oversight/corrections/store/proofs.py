"""The ``proofs`` bucket: the encrypted files that prove submissions and batches."""

from collections.abc import Iterable

from bson import ObjectId
from pymongo.client_session import ClientSession

from services.hours.oversight.corrections.store.batches import BATCHES
from services.hours.oversight.corrections.store.submissions import BACK_ENTRIES, CORRECTIONS
from shared.security.keyring import KeyRing
from shared.settings import Keys
from shared.storage import attachments
from shared.storage.mongo import Db, Document

BUCKET = "proofs"
INDEXES = attachments.indexes(BUCKET)
_LINKS = {BATCHES: "photos.file_id", BACK_ENTRIES: "proof.file_id", CORRECTIONS: "proof.file_id"}


class Proofs(attachments.Attachments):
    """Repository of proof files."""

    def __init__(self, database: Db, master: Keys) -> None:
        super().__init__(database, BUCKET, KeyRing("HOURS_KEYS_MASTER", master))

    def list_unencrypted(self, limit: int) -> list[Document]:
        """Return {_id, metadata} of linked files that are stored unencrypted."""
        pending = self._pending.distinct("_id")
        query = {"metadata.sealed": {"$exists": False}, "_id": {"$nin": pending}}
        return list(self._files.find(query, {"metadata": 1}, limit=limit))

    def list_uploaded_by(
        self, uploader_id: str, file_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[Document]:
        """Return {_id, metadata} of those of the files that this person uploaded for a batch."""
        ids = [ObjectId(key) for key in file_ids if ObjectId.is_valid(key)]
        query = {"_id": {"$in": ids}, "metadata.uploaded_by": uploader_id}
        return list(self._files.find(query, {"metadata": 1}, session=session).sort("_id"))

    def _is_linked(self, file_id: ObjectId) -> bool:
        return any(
            self._database[name].find_one({field: file_id}, {"_id": 1})
            for name, field in _LINKS.items()
        )
