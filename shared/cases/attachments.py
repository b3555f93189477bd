"""The files of "file" fields.

Each file is encrypted with a key that only its case's record holds. In a confidential case that key
is itself encrypted, so destroying the case's key also erases its files.

A file is stored before the case's transaction, which then flags it as linked. Discarding a file
deletes it only if it has not been linked.
"""

import hashlib
from collections.abc import Iterable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import PurePath
from typing import TypedDict

from bson import ObjectId
from marshmallow import ValidationError
from pymongo.client_session import ClientSession

from shared.cases.changes import CaseChange
from shared.cases.context import CaseContext, Record
from shared.cases.fields import CaseField
from shared.cases.indexes import ATTACHMENTS, FILES
from shared.cases.refusals import FileNotAccepted
from shared.pictures import resize_photo
from shared.refusal import Refusal
from shared.security.keyring import KeyRing, generate_key
from shared.storage.attachments import Attachments

MAX_MEGABYTES = 10
MAX_FILES = 100
EXTENSIONS = (
    *(".pdf", ".ofd", ".doc", ".docx", ".wps", ".xls", ".xlsx", ".txt"),
    *(".jpg", ".jpeg", ".png", ".webp", ".heic", ".mp3", ".m4a", ".amr", ".wav", ".mp4"),
)


@dataclass(frozen=True, slots=True, repr=False)
class File:
    """An uploaded or downloaded file. Files may be evidence, so only portraits are converted."""

    name: str
    content: bytes

    @property
    def extension(self) -> str:
        return PurePath(self.name).suffix.lower()

    @property
    def digest(self) -> str:
        return hashlib.sha256(self.content).hexdigest()


class FileReference(TypedDict):
    """The stored value of a "file" field."""

    attachment_id: str
    name: str
    size: int


class StoredFile(TypedDict):
    reference: FileReference
    key: bytes


class CaseFiles:
    """The attachment store of a service's cases. It checks no permissions."""

    def __init__(self, context: CaseContext) -> None:
        self._context = context

    @contextmanager
    def upload(self, values: Record) -> Iterator[dict[str, StoredFile]]:
        """Store the files among ``values``, and afterwards discard those that were not linked.

        Enter this before the transaction. After a crash, a later upload removes the leftovers,
        whose keys were never stored. Raises FileNotAccepted.
        """
        files = {name: value for name, value in values.items() if isinstance(value, File)}
        for name, file in files.items():
            _validate(name, file)
        stored = {name: self._save(file) for name, file in files.items()}
        try:
            yield stored
        except (Refusal, ValidationError):  # after other errors, the write may still commit
            self._discard(map(_id_of, stored.values()))
            raise
        self._discard(map(_id_of, stored.values()))

    def link(self, file: StoredFile, session: ClientSession) -> None:
        self._bucket().record_link(_id_of(file), None, self._context.clock(), session)

    def read(self, file: StoredFile) -> File:
        content = b"".join(self._bucket(file["key"]).read(_id_of(file)))
        return File(file["reference"]["name"], content)

    def delete(self, file: StoredFile) -> None:
        self._bucket().delete(_id_of(file))

    def _save(self, file: File) -> StoredFile:
        key = generate_key()
        now = self._context.clock()
        self._bucket().discard_abandoned(now)
        file_id = str(self._bucket(key).save(file.content, {}, now))
        reference = FileReference(attachment_id=file_id, name=file.name, size=len(file.content))
        return {"reference": reference, "key": key}

    def _discard(self, file_ids: Iterable[ObjectId]) -> None:
        for file_id in file_ids:
            self._bucket().discard(file_id)

    def _bucket(self, key: bytes | None = None) -> Attachments:
        ring = KeyRing("the attachment's key", {1: key} if key else {})
        return Attachments(self._context.store.database, FILES, ring)


def convert_photos(fields: Iterable[CaseField], values: Record) -> Record:
    """Replace each photo with a small JPEG without metadata. Raises as ``resize_photo`` does."""
    photos = {}
    for field in fields:
        if field.photo_side and (file := values.get(field.stored_name)):
            jpeg, _ = resize_photo(file.content, field.photo_side, field.name)
            photos[field.stored_name] = File(f"{PurePath(file.name).stem}.jpg", jpeg)
    return {**values, **photos}


def attach(change: CaseChange, files: Mapping[str, StoredFile]) -> None:
    """Add uploads, by attachment id, that belong to no single "file" field. Saving links them."""
    change.record[ATTACHMENTS] = {**change.record.get(ATTACHMENTS, {}), **files}


def _validate(name: str, file: File) -> None:
    if file.extension not in EXTENSIONS or not 0 < len(file.content) <= MAX_MEGABYTES * 2**20:
        raise FileNotAccepted(field=name, megabytes=MAX_MEGABYTES, types=" ".join(EXTENSIONS))


def _id_of(file: StoredFile) -> ObjectId:
    return ObjectId(file["reference"]["attachment_id"])
