"""Recognise a file that was imported before, and recover the choices that it was imported with.

The choices name people, so they are encrypted under a hash of the file, and then sealed like an
upload. Only the identical file opens them, and no hash is stored. They expire with their job,
or when an account is deleted. ``file_proof``, an empty text encrypted alike, then still recognises
the file.
"""

import hashlib
import json
from collections.abc import Iterator, Mapping
from contextlib import suppress
from datetime import datetime
from typing import NamedTuple

from cryptography.exceptions import InvalidTag
from pymongo.collection import Collection

from shared.imports.importer import Importer
from shared.security import keyring
from shared.storage.mongo import Document

_LABELS = b"\x1e"
"""Starts a line of JSON before the mapping, with the wording of its answers."""


class EarlierImport(NamedTuple):
    job_id: str
    at: datetime
    mapping: bytes | None
    labels: Mapping[str, list[str]]


def seal_choices(
    importer: Importer,
    job_id: str,
    file: bytes,
    mapping: bytes | None,
    labels: Mapping[str, list[str]],
) -> Document:
    """Return the fields that the job of an imported file keeps."""
    wording = _LABELS + json.dumps(dict(labels)).encode() + b"\n" if labels else b""
    key = hashlib.sha256(file).digest()

    def seal(content: bytes) -> bytes:
        return importer.seal(keyring.encrypt(key, content, job_id), job_id)

    return {
        "file_size": len(file),
        "file_proof": seal(b""),
        "sealed_choices": seal(wording + (mapping or b"")),
    }


def find_imports(
    importer: Importer, file: bytes, jobs: Collection[Document], **query: object
) -> Iterator[EarlierImport]:
    """Yield the jobs that match the query and imported this file, the latest first."""
    key = hashlib.sha256(file).digest()
    query = query | {"state": "done", "file_size": len(file)}
    for job in jobs.find(query, ["sealed_choices", "file_proof", "finished_at"]).sort("_id", -1):
        sealed = job.get("sealed_choices") or job.get("file_proof")
        if not sealed:  # without a proof, the files cannot be compared
            continue
        with suppress(InvalidTag, keyring.KeyMissing):  # another file, or a retired key
            encrypted = importer.unseal(sealed, job["_id"])
            mapping = keyring.decrypt(key, encrypted, job["_id"])
            labels = b"{}"
            if mapping.startswith(_LABELS):
                labels, _, mapping = mapping.removeprefix(_LABELS).partition(b"\n")
            yield EarlierImport(job["_id"], job["finished_at"], mapping or None, json.loads(labels))
