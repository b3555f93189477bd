"""Detect retried commands by storing command ids in the records that they write.

The idempotent response is stored separately, after the write (shared/web/idempotency.py). If the
process crashes in between, the retry finds its own id in the record and returns the record
unchanged. Nothing is stored for requests without an ``Idempotency-Key``.
"""

from collections.abc import Mapping
from typing import Any

from shared.context import command_key
from shared.storage.mongo import Document

FIELD = "commands"


def is_retry(record: Mapping[str, Any]) -> bool:
    """Return whether the current command has already written ``record``.

    Call this after permission checks and before business rules.
    """
    return command_key.get() in record.get(FIELD, ())


def push_command_id() -> Document:
    """Return the ``$push`` clause that records the current command id, keeping the last eight."""
    return {FIELD: {"$each": [key], "$slice": -8}} if (key := command_key.get()) else {}


def command_id_field() -> Document:
    """Return the field that records the current command id in a new document."""
    return {FIELD: [key]} if (key := command_key.get()) else {}
