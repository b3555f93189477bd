"""Verify signed values against several keys during key rotation (see docs/operate.md)."""

from collections.abc import Callable, Sequence
from typing import TypeVar

from shared.refusal import Refusal

T = TypeVar("T")


def read_with_any_key(keys: Sequence[bytes], read: Callable[[bytes], T]) -> T:
    """Return ``read(key)`` for the first key that works, or raise the newest key's error."""
    first_error: Refusal | None = None
    for key in keys:
        try:
            return read(key)
        except Refusal as error:
            first_error = first_error or error
    raise first_error or ValueError("there is no key")
