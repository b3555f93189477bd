"""Encrypted proof files in the GridFS bucket ``proofs``.

A file is uploaded in chunks and then linked to its record. A process may crash in between, so the
file is listed in ``proofs.pending`` ({_id: file id, at}) until it is linked, and stale pending
files are deleted. Each file's wrapped key is in metadata.sealed; a background job encrypts the
files of the first release.

A proof is the evidence uploaded with a request to add or correct hours.
"""

from collections.abc import Iterator
from contextlib import suppress
from datetime import datetime

from bson import ObjectId
from gridfs import GridFSBucket
from gridfs.errors import NoFile
from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.hours.store.amendments.encryption import EnvelopeCipher
from services.hours.store.amendments.submissions import BACK_ENTRIES, CORRECTIONS
from shared.settings import Keys
from shared.storage.mongo import Db, Document

BUCKET = "proofs"
PENDING = f"{BUCKET}.pending"
_FILES, _CHUNKS = f"{BUCKET}.files", f"{BUCKET}.chunks"
INDEXES = {
    PENDING: [IndexModel([("at", ASCENDING)], name="at")],
    # The same indexes that GridFS would create.
    _FILES: [IndexModel([("filename", ASCENDING), ("uploadDate", ASCENDING)])],
    _CHUNKS: [IndexModel([("files_id", ASCENDING), ("n", ASCENDING)], unique=True)],
}
_CHUNK_BYTES = 255 * 1024


class Proofs:
    """Repository of proof files."""

    def __init__(self, database: Db, master: Keys) -> None:
        self._database = database
        self._envelopes = EnvelopeCipher(master)
        self._pending = database[PENDING]

    def save(self, data: bytes, metadata: Document, at: datetime) -> ObjectId:
        """Encrypt and store a file, which stays pending until it is linked to a record."""
        file_id = ObjectId()
        ciphertext, key = self._envelopes.encrypt(data, str(file_id))
        self._pending.insert_one({"_id": file_id, "at": at})
        self._bucket().upload_from_stream_with_id(
            file_id, metadata["sha256"], ciphertext, metadata={**metadata, "sealed": key}
        )
        return file_id

    def mark_linked(
        self, file_id: ObjectId, old_file_id: ObjectId | None, at: datetime, session: ClientSession
    ) -> None:
        """Mark the file as linked, and queue the file it replaces for deletion."""
        self._pending.delete_one({"_id": file_id}, session=session)
        if old_file_id:
            self._pending.insert_one({"_id": old_file_id, "at": at}, session=session)

    def pending_since(self, at: datetime, limit: int) -> list[ObjectId]:
        """Return the ids of files pending since ``at`` or earlier, oldest first."""
        rows = self._pending.find({"at": {"$lte": at}}, limit=limit).sort("at", ASCENDING)
        return [row["_id"] for row in rows]

    def discard(self, file_id: ObjectId) -> None:
        """Delete a pending file, even a partial one, unless a record links to it."""
        linked_query = {"proof.file_id": file_id}
        if not any(
            self._database[name].find_one(linked_query, {"_id": 1})
            for name in (BACK_ENTRIES, CORRECTIONS)
        ):
            with suppress(NoFile):  # orphaned chunks are deleted even then
                self._bucket().delete(file_id)
        self._pending.delete_one({"_id": file_id})

    def read(self, file_id: ObjectId) -> Iterator[bytes]:
        """Yield the decrypted file in chunks."""
        with self._bucket().open_download_stream(file_id) as stream:
            data = stream.read()
            wrapped_key = (stream.metadata or {}).get("sealed")
        content = self._envelopes.decrypt(data, wrapped_key, str(file_id)) if wrapped_key else data
        for start in range(0, len(content), _CHUNK_BYTES):
            yield content[start : start + _CHUNK_BYTES]

    def list_unencrypted(self, limit: int) -> list[Document]:
        """Return {_id, metadata} of linked files that are still unencrypted."""
        pending = self._pending.distinct("_id")
        query = {"metadata.sealed": {"$exists": False}, "_id": {"$nin": pending}}
        return list(self._database[_FILES].find(query, {"metadata": 1}, limit=limit))

    def renew_keys(self, limit: int = 500) -> int:
        """Re-encrypt up to ``limit`` file keys with the newest master key; return the count."""
        files, done = self._database[_FILES], 0
        outdated = {"metadata.sealed.version": {"$exists": True, "$ne": self._envelopes.version}}
        for file in files.find(outdated, {"metadata.sealed": 1}, limit=limit):
            wrapped_key = file["metadata"]["sealed"]
            renewed = self._envelopes.rewrap(wrapped_key, str(file["_id"]))
            query = {"_id": file["_id"], "metadata.sealed.version": wrapped_key["version"]}
            done += files.update_one(query, {"$set": {"metadata.sealed": renewed}}).modified_count
        return done

    def _bucket(self) -> GridFSBucket:
        return GridFSBucket(self._database, bucket_name=BUCKET)
