"""The collection ``downloads``: files that wait a few minutes for another browser to fetch them.

A file is encrypted with a key derived from its link's token. The token is not stored, so neither
the database nor a backup reveals the file.

file, part  hash of the token; part 0 describes the file, the following parts hold it
data        encrypted bytes
owner       volunteer id
gone_at     when MongoDB deletes it, by the machine's clock
"""

import json
import secrets
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from datetime import timedelta
from hashlib import sha256

from nacl.secret import SecretBox
from pymongo import DESCENDING, IndexModel

from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.time.clock import system_clock

COLLECTION = "downloads"
INDEXES = [
    IndexModel(["file", "part"], name="file"),
    ExpiryIndex("gone_at", name="gone"),
]
LINK_MINUTES = 5
MAX_FILES_PER_PERSON = 5
_PART_BYTES = 1024 * 1024
_RETENTION = timedelta(minutes=2 * LINK_MINUTES)  # lets a download begun late finish


@dataclass(frozen=True, slots=True)
class Download:
    """A stored file's response headers and owner. Times are seconds since 1970."""

    headers: dict[str, str]
    owner: str
    session_id: str
    token_issued_at: int
    expires_at: float


def save(database: Db, download: Download, content: bytes) -> str:
    """Store a file, dropping its owner's oldest beyond the limit, and return its token."""
    rows = database[COLLECTION]
    token = secrets.token_urlsafe(32)
    common = {
        "file": _file_id(token),
        "owner": download.owner,
        "gone_at": system_clock() + _RETENTION,
    }
    box = _box(token)
    for part, start in enumerate(range(0, len(content), _PART_BYTES), 1):
        data = box.encrypt(content[start : start + _PART_BYTES])
        rows.insert_one({**common, "part": part, "data": bytes(data)})
    description = box.encrypt(json.dumps(asdict(download)).encode())
    rows.insert_one({**common, "part": 0, "data": bytes(description)})
    owned = rows.find({"owner": download.owner, "part": 0}, ["file"]).sort("gone_at", DESCENDING)
    rows.delete_many({"file": {"$in": [row["file"] for row in owned.skip(MAX_FILES_PER_PERSON)]}})
    return token


def find(database: Db, token: str) -> Download | None:
    """Return the description of the token's file, if it is still stored."""
    row = database[COLLECTION].find_one({"file": _file_id(token), "part": 0})
    return Download(**json.loads(_box(token).decrypt(row["data"]))) if row else None


def read(database: Db, token: str) -> Iterator[bytes]:
    """Yield the content of the token's file."""
    query = {"file": _file_id(token), "part": {"$gt": 0}}
    for row in database[COLLECTION].find(query, batch_size=4).sort("part"):
        yield _box(token).decrypt(row["data"])


def _file_id(token: str) -> str:
    return sha256(f"id:{token}".encode()).hexdigest()


def _box(token: str) -> SecretBox:
    return SecretBox(sha256(f"key:{token}".encode()).digest())
