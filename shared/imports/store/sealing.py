"""Encrypt uploads for an importer whose keys have no versions, and may be absent.

A marker tells encrypted data from data that was stored while the importer had no key.
"""

from collections.abc import Sequence
from contextlib import suppress

from cryptography.exceptions import InvalidTag

from shared.security import keyring

_MARKER = b"\0sealed\0"


def seal(keys: Sequence[bytes], data: bytes, job_id: str) -> bytes:
    """Encrypt with the first key, if there is one."""
    return _MARKER + keyring.encrypt(keys[0], data, job_id) if keys else data


def unseal(keys: Sequence[bytes], data: bytes, job_id: str) -> bytes:
    """Reverse ``seal`` with whichever key fits. Raises KeyMissing."""
    if not data.startswith(_MARKER):
        return data
    for key in keys:
        with suppress(InvalidTag):
            return keyring.decrypt(key, data.removeprefix(_MARKER), job_id)
    raise keyring.KeyMissing(f"no key opens the upload {job_id}")
