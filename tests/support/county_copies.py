"""Turn one county's data into that of many, to see which costs grow with it."""

import re
from collections.abc import Iterable
from functools import partial

from bson.raw_bson import RawBSONDocument
from pymongo import IndexModel

from shared.storage import cache_version
from shared.storage.mongo import Db
from shared.storage.writes import ignoring_duplicates
from tests.support.databases import Snapshot

_ID = re.compile(rb"(?<![0-9a-f])[0-9a-f]{24}(?![0-9a-f])")


def add_copies(database: Db, snapshot: Snapshot, numbers: Iterable[int]) -> None:
    """Insert the documents once more for each number, with ids that only that copy has.

    Copies share their phone numbers and codes, so the database's indexes cease to be unique.
    """
    renamings = [partial(_rename, number) for number in numbers]
    for name, rows in snapshot.items():
        _allow_duplicates(database, name)
        copies = [
            RawBSONDocument(_ID.sub(new, bytes(row.raw))) for new in renamings for row in rows
        ]
        with ignoring_duplicates():  # such as the site's settings, whose id is a word
            database[name].insert_many(copies, ordered=False)
    cache_version.renew(database)


def _rename(number: int, found: re.Match[bytes]) -> bytes:
    """Change digits in the middle of an id, which keeps its time and the document's length."""
    old = found[0]
    return b"%s%04x%s" % (old[:8], int(old[8:12], 16) ^ number, old[12:])


def _allow_duplicates(database: Db, name: str) -> None:
    for index in [dict(index) for index in database[name].list_indexes()]:
        if index.pop("unique", False):
            database[name].drop_index(index["name"])
            database[name].create_indexes([IndexModel([*index.pop("key").items()], **index)])
