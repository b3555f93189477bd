"""Envelope encryption for files: each has its own key, stored encrypted under the master key.

Rotating the master key therefore re-encrypts 32 bytes per file instead of the whole file.
"""

import os
from typing import Any

from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from services.hours.store.certificates.keys import MasterKeyMissing
from shared.settings import Keys

_NONCE_BYTES = 12
WrappedKey = dict[str, Any]
"""{"version": the master key version, "key": the encrypted file key}"""


class EnvelopeCipher:
    """An envelope cipher. ``master`` maps versions to 32-byte keys; the newest encrypts."""

    def __init__(self, master: Keys) -> None:
        self._master = {version: AESGCM(key) for version, key in master.items()}

    @property
    def version(self) -> int:
        """Return the newest master key version. Raises MasterKeyMissing."""
        if not self._master:
            raise MasterKeyMissing("HOURS_KEYS_MASTER is not configured")
        return max(self._master)

    def encrypt(self, data: bytes, name: str) -> tuple[bytes, WrappedKey]:
        """Return the ciphertext, bound to ``name``, and its key. Raises MasterKeyMissing."""
        key = AESGCM.generate_key(256)
        return _encrypt(AESGCM(key), data, name), self._wrap(key, name)

    def decrypt(self, data: bytes, wrapped_key: WrappedKey, name: str) -> bytes:
        """Decrypt a file. Raises MasterKeyMissing, or InvalidTag if it was tampered with."""
        return _decrypt(AESGCM(self._unwrap(wrapped_key, name)), data, name)

    def rewrap(self, wrapped_key: WrappedKey, name: str) -> WrappedKey:
        """Re-encrypt a file key with the newest master key."""
        return self._wrap(self._unwrap(wrapped_key, name), name)

    def _wrap(self, key: bytes, name: str) -> WrappedKey:
        version = self.version
        return {"version": version, "key": _encrypt(self._master[version], key, f"{name}/key")}

    def _unwrap(self, wrapped_key: WrappedKey, name: str) -> bytes:
        if wrapped_key["version"] not in self._master:
            raise MasterKeyMissing(f"HOURS_KEYS_MASTER has no version {wrapped_key['version']}")
        return _decrypt(self._master[wrapped_key["version"]], wrapped_key["key"], f"{name}/key")


def _encrypt(key: AESGCM, data: bytes, name: str) -> bytes:
    nonce = os.urandom(_NONCE_BYTES)
    return nonce + key.encrypt(nonce, data, name.encode())


def _decrypt(key: AESGCM, data: bytes, name: str) -> bytes:
    return key.decrypt(data[:_NONCE_BYTES], data[_NONCE_BYTES:], name.encode())
