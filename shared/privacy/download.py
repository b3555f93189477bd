"""Collect a person's data from one service, and encrypt it for the bus.

Each request has its own key pair. Deleting the private key makes the copies in event histories and
dead letters unreadable.
"""

import json
import zlib
from base64 import b64decode, b64encode
from collections.abc import Sequence
from datetime import datetime
from typing import Any, TypedDict

from nacl.public import PrivateKey, PublicKey, SealedBox

from shared.contracts.envelope import format_instant
from shared.json_types import JsonDict
from shared.storage.inventory import Inventory
from shared.storage.mongo import Db

_INTERNAL_FIELDS = ("outbox", "commands", "_history")


class Section(TypedDict):
    """The person's documents in one collection."""

    name: str  # "service.collection"
    zh: str
    en: str
    records: list[JsonDict]


def collect(
    service: str, database: Db, inventory: Inventory, record_ids: Sequence[str]
) -> list[Section]:
    """Return a section for each exported collection that has documents about the person."""
    sections: list[Section] = []
    for entry in inventory.personal:
        if not entry.exported:
            continue
        projection = dict.fromkeys((*_INTERNAL_FIELDS, *entry.hidden), 0)
        if records := list(database[entry.collection].find(entry.query(record_ids), projection)):
            if entry.describe:
                records = [entry.describe(database, record, record_ids) for record in records]
            name = f"{service}.{entry.collection}"
            sections.append({"name": name, "zh": entry.zh, "en": entry.en, "records": records})
    return sections


def new_private_key() -> bytes:
    return bytes(PrivateKey.generate())


def public_key_of(private_key: bytes) -> str:
    return b64encode(bytes(PrivateKey(private_key).public_key)).decode()


def encrypt(items: Sequence[object], public_key: str) -> str:
    content = zlib.compress(json.dumps(items, default=_to_json).encode())
    return b64encode(SealedBox(PublicKey(b64decode(public_key))).encrypt(content)).decode()


def decrypt(content: str, private_key: bytes) -> list[Any]:
    compressed = SealedBox(PrivateKey(private_key)).decrypt(b64decode(content))
    return list(json.loads(zlib.decompress(compressed)))


def _to_json(value: object) -> str:
    if isinstance(value, datetime):
        return format_instant(value)
    return value.hex() if isinstance(value, bytes) else str(value)
