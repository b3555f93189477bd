"""Files in a GridFS bucket. An encrypted one has its own key in ``metadata.sealed``.

A file is uploaded in chunks and then linked to its record. A process may crash in between, so the
file is listed in ``<bucket>.pending`` until it is linked, and its service discards stale ones.
"""

from collections.abc import Iterator, Sequence
from datetime import UTC, datetime, timedelta

from bson import ObjectId
from gridfs import GridFSBucket
from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from shared.security.keyring import KeyRing, decrypt, encrypt, generate_key
from shared.storage.clock_guard import is_trusted
from shared.storage.mongo import Db, Document

_CHUNK_BYTES = 255 * 1024


def indexes(bucket: str) -> dict[str, list[IndexModel]]:
    """Return a bucket's indexes by collection, including those that GridFS would create."""
    return {
        f"{bucket}.pending": [IndexModel([("at", ASCENDING)], name="at")],
        f"{bucket}.files": [IndexModel([("filename", ASCENDING), ("uploadDate", ASCENDING)])],
        f"{bucket}.chunks": [IndexModel([("files_id", ASCENDING), ("n", ASCENDING)], unique=True)],
    }


class Attachments:
    """The files of one bucket, encrypted with keys that ``ring`` protects, or plain without one."""

    def __init__(self, database: Db, bucket: str, ring: KeyRing | None) -> None:
        self._database = database
        self._name = bucket
        self._ring = ring or KeyRing(bucket, {})
        self._encrypts = ring is not None
        self._files = database[f"{bucket}.files"]
        self._chunks = database[f"{bucket}.chunks"]
        self._pending = database[f"{bucket}.pending"]

    def save(self, data: bytes, metadata: Document, at: datetime) -> ObjectId:
        """Store a file as pending. ``metadata`` is not encrypted."""
        [file_id] = self.save_many([data], metadata, at)
        return file_id

    def save_many(
        self, contents: Sequence[bytes], metadata: Document, at: datetime
    ) -> list[ObjectId]:
        """Store files as pending, in three writes. GridFS's own upload needs four for each."""
        files = []
        chunks = []
        for data in contents:
            file, stored = self._seal(data, metadata)
            files.append(file)
            chunks += [
                {"files_id": file["_id"], "n": number, "data": stored[start : start + _CHUNK_BYTES]}
                for number, start in enumerate(range(0, len(stored), _CHUNK_BYTES))
            ]
        self._pending.insert_many({"_id": file["_id"], "at": at} for file in files)
        if chunks:
            self._chunks.insert_many(chunks)
        self._files.insert_many(files)
        return [file["_id"] for file in files]

    def _seal(self, data: bytes, metadata: Document) -> tuple[Document, bytes]:
        """Return a new file's GridFS document, and its bytes as they are stored."""
        file_id = ObjectId()
        name = str(file_id)
        if self._encrypts:
            key = generate_key()
            metadata = {**metadata, "sealed": self._ring.wrap(key, name)}
            data = encrypt(key, data, name)
        file = {
            "_id": file_id,
            "filename": name,
            "metadata": metadata,
            "length": len(data),
            "chunkSize": _CHUNK_BYTES,
            "uploadDate": datetime.now(UTC),
        }
        return file, data

    def record_link(
        self, file_id: ObjectId, old_file_id: ObjectId | None, at: datetime, session: ClientSession
    ) -> None:
        """Record that the file is linked, and queue the file it replaces for deletion."""
        self.record_links([file_id], session)
        if old_file_id:
            self.queue_deletion(old_file_id, at, session)

    def record_links(self, file_ids: Sequence[ObjectId], session: ClientSession) -> None:
        self._pending.delete_many({"_id": {"$in": file_ids}}, session=session)

    def queue_deletion(self, file_id: ObjectId, at: datetime, session: ClientSession) -> None:
        self._pending.insert_one({"_id": file_id, "at": at}, session=session)

    def discard_abandoned(self, now: datetime) -> None:
        """Delete a few of the files that a crash left pending over a day ago."""
        file_ids = self.pending_since(now - timedelta(days=1), limit=10)
        if file_ids and is_trusted(self._database, now):
            for file_id in file_ids:
                self.discard(file_id)

    def pending_since(self, at: datetime, limit: int = 0) -> list[ObjectId]:
        """Return the ids of files pending since ``at`` or earlier, oldest first."""
        rows = self._pending.find({"at": {"$lte": at}}, limit=limit).sort("at", ASCENDING)
        return [row["_id"] for row in rows]

    def discard(self, file_id: ObjectId) -> None:
        """Delete a pending file, even a partial one. A linked file stays."""
        if not self._is_linked(file_id):
            self.delete(file_id)
        self._pending.delete_one({"_id": file_id})

    def delete(self, file_id: ObjectId, session: ClientSession | None = None) -> None:
        """Delete a file or its orphaned chunks. Unlike GridFS, this can join a transaction."""
        self.delete_many([file_id], session)

    def delete_many(
        self, file_ids: Sequence[ObjectId], session: ClientSession | None = None
    ) -> None:
        self._files.delete_many({"_id": {"$in": file_ids}}, session=session)
        self._chunks.delete_many({"files_id": {"$in": file_ids}}, session=session)

    def read(self, file_id: ObjectId) -> Iterator[bytes]:
        """Yield the decrypted file in chunks. A file without a key is not encrypted yet."""
        with self._bucket().open_download_stream(file_id) as stream:
            data = stream.read()
            if wrapped := (stream.metadata or {}).get("sealed"):
                data = decrypt(self._ring.unwrap(wrapped, str(file_id)), data, str(file_id))
        for start in range(0, len(data), _CHUNK_BYTES):
            yield data[start : start + _CHUNK_BYTES]

    def renew_keys(self, limit: int = 500) -> int:
        """Re-encrypt up to ``limit`` file keys with the ring's newest version; return the count."""
        done = 0
        outdated = {"metadata.sealed.version": {"$exists": True, "$ne": self._ring.version}}
        for file in self._files.find(outdated, {"metadata.sealed": 1}, limit=limit):
            wrapped = file["metadata"]["sealed"]
            change = {"$set": {"metadata.sealed": self._ring.rewrap(wrapped, str(file["_id"]))}}
            unchanged = {"_id": file["_id"], "metadata.sealed.version": wrapped["version"]}
            done += self._files.update_one(unchanged, change).modified_count
        return done

    def _is_linked(self, file_id: ObjectId) -> bool:
        return self._pending.find_one({"_id": file_id}) is None

    def _bucket(self) -> GridFSBucket:
        return GridFSBucket(self._database, bucket_name=self._name)
