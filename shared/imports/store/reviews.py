"""Store the parts of reviews. They quote cells, so they are encrypted like the uploaded file.

    imports_reviews: {_id: <review id>:<part>, job_id, until, data}

Each check writes under a new review id, which the job names once the check has succeeded.
"""

import json
import zlib
from collections.abc import Iterable
from datetime import datetime
from itertools import islice
from typing import Any

from pymongo import ASCENDING, IndexModel

from shared.imports.importer import Importer
from shared.security.keyring import KeyMissing
from shared.storage.mongo import Db, Document

COLLECTION = "imports_reviews"
INDEXES = [IndexModel([("job_id", ASCENDING)]), IndexModel([("until", ASCENDING)])]
_BATCH_SIZE = 100


def pack(value: object) -> bytes:
    return zlib.compress(json.dumps(value, ensure_ascii=False).encode(errors="replace"), 1)


def unpack(data: bytes) -> Any:
    return json.loads(zlib.decompress(data))


def save(
    database: Db,
    importer: Importer,
    job_id: str,
    review_id: str,
    parts: Iterable[tuple[str, object]],
    until: datetime,
) -> None:
    documents = (
        {"_id": f"{review_id}:{name}", "job_id": job_id, "until": until}
        | {"data": importer.seal(pack(value), job_id)}
        for name, value in parts
    )
    while batch := list(islice(documents, _BATCH_SIZE)):
        database[COLLECTION].insert_many(batch)


def read(database: Db, importer: Importer, job: Document, part: str, now: datetime) -> Any:
    """Return a part of the job's review, or None if there is none or it has expired.

    A review also ends when its key is removed.
    """
    query = {"_id": f"{job.get('review')}:{part}", "until": {"$gt": now}}
    stored = database[COLLECTION].find_one(query) if job.get("review") else None
    try:
        return stored and unpack(importer.unseal(stored["data"], job["_id"]))
    except KeyMissing:
        return None


def read_several(
    database: Db, importer: Importer, job: Document, parts: Iterable[str], now: datetime
) -> dict[str, Any]:
    """Return by name those of the parts that exist, with one query."""
    names = {f"{job.get('review')}:{part}": part for part in parts}
    query = {"_id": {"$in": [*names]}, "until": {"$gt": now}}
    return {
        names[stored["_id"]]: unpack(importer.unseal(stored["data"], job["_id"]))
        for stored in database[COLLECTION].find(query)
    }


def delete(database: Db, job_id: str, review_id: str = "") -> None:
    """Delete a job's reviews, or only one of them."""
    # ";" follows ":" in ASCII, so the range holds the ids that start with "<review id>:".
    only = {"_id": {"$gt": f"{review_id}:", "$lt": f"{review_id};"}} if review_id else {}
    database[COLLECTION].delete_many({"job_id": job_id, **only})


def delete_expired(database: Db, now: datetime) -> None:
    database[COLLECTION].delete_many({"until": {"$lte": now}})
