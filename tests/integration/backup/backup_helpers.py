"""Helpers that test_backup.py shares with other test files."""

import io
from collections.abc import Iterator
from contextlib import contextmanager

from pymongo import MongoClient

from deploy.backup.contents import Document, read
from deploy.backup.encryption import decrypt_blocks
from deploy.backup.loader import load, require_empty
from deploy.backup.writer import write

Client = MongoClient[Document]
KEYS = {1: b"k" * 32}
_WINDOW = "minSnapshotHistoryWindowInSeconds"


def ignore(*_: object) -> None:
    return


def backup(client: Client) -> bytes:
    out = io.BytesIO()
    write(out, client, KEYS, {}, ignore)
    return out.getvalue()


def restore(client: Client, data: bytes) -> None:
    require_empty(client)
    load(client, *read(decrypt_blocks(io.BytesIO(data), KEYS)), ignore)


@contextmanager
def short_snapshot_history(client: Client) -> Iterator[None]:
    before = window(client)
    client.admin.command({"setParameter": 1, _WINDOW: 4})
    try:
        yield
    finally:
        client.admin.command({"setParameter": 1, _WINDOW: before})


def window(client: Client) -> int:
    return int(client.admin.command({"getParameter": 1, _WINDOW: 1})[_WINDOW])
