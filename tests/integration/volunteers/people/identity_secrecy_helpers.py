"""Helpers that test_identity_secrecy.py shares with other test files."""

from collections.abc import Iterator
from typing import Any

from shared.contracts.envelope import ZLIB_PREFIX, decode_body


def unpacked(value: Any) -> Iterator[bytes]:
    """Yield the decompressed outbox entries and archived messages within a value."""
    if isinstance(value, dict | list):
        for item in value.values() if isinstance(value, dict) else value:
            yield from unpacked(item)
    elif isinstance(value, bytes) and value.startswith(ZLIB_PREFIX):
        try:
            yield decode_body(value).encode()
        except ValueError:  # it only looks packed
            return
