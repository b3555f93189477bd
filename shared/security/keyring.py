"""Encryption at rest: AES-256-GCM under versioned keys, and keyed hashes for exact look-ups.

Every ciphertext is bound to a ``label`` that names its record and field, so a copy placed elsewhere
fails to decrypt. Labels are part of the stored format and must never change.
"""

import hashlib
import hmac
import os
from typing import TypedDict

from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from shared.settings import KEY_BYTES, Keys

_NONCE_BYTES = 12


class KeyMissing(Exception):
    """Raised when a key setting is empty, or lacks the version that encrypted a record."""


class WrappedKey(TypedDict):
    """A record's own key, encrypted under one ``version`` of a key ring."""

    version: int
    key: bytes


def generate_key() -> bytes:
    return os.urandom(KEY_BYTES)


def encrypt(key: bytes, data: bytes, label: str) -> bytes:
    """Return a random nonce followed by the ciphertext."""
    nonce = os.urandom(_NONCE_BYTES)
    return nonce + AESGCM(key).encrypt(nonce, data, label.encode())


def decrypt(key: bytes, data: bytes, label: str) -> bytes:
    """Reverse ``encrypt``. Raises InvalidTag if the key, the label or the data differs."""
    return AESGCM(key).decrypt(data[:_NONCE_BYTES], data[_NONCE_BYTES:], label.encode())


def keyed_hash(key: bytes, text: str) -> str:
    """Return the HMAC-SHA256 in hex, which finds equal values without revealing them."""
    return hmac.new(key, text.encode(), hashlib.sha256).hexdigest()


class KeyRing:
    """The versions of the key in one ``setting``. The newest encrypts; all of them decrypt.

    Methods that need an absent key raise KeyMissing.
    """

    def __init__(self, setting: str, keys: Keys) -> None:
        self._setting = setting
        self._keys = dict(keys)
        self.versions = tuple(sorted(keys, reverse=True))

    @property
    def version(self) -> int:
        """Return the newest version, which the caller stores beside a ciphertext."""
        if not self.versions:
            raise KeyMissing(f"{self._setting} is not configured")
        return self.versions[0]

    def up_to(self, version: int | None) -> "KeyRing":
        """Return the ring as it was when ``version`` was the newest, if it has that version."""
        if version is None or version not in self._keys:
            return self
        earlier = {number: key for number, key in self._keys.items() if number <= version}
        return KeyRing(self._setting, earlier)

    def encrypt(self, data: bytes, label: str) -> bytes:
        return encrypt(self._key(self.version), data, label)

    def decrypt(self, data: bytes, version: int, label: str) -> bytes:
        return decrypt(self._key(version), data, label)

    def keyed_hash(self, text: str, version: int) -> str:
        return keyed_hash(self._key(version), text)

    def wrap(self, key: bytes, name: str) -> WrappedKey:
        """Encrypt a record's own key. Rotation then rewrites 32 bytes instead of the record."""
        return {"version": self.version, "key": self.encrypt(key, f"{name}/key")}

    def unwrap(self, wrapped: WrappedKey, name: str) -> bytes:
        return self.decrypt(wrapped["key"], wrapped["version"], f"{name}/key")

    def rewrap(self, wrapped: WrappedKey, name: str) -> WrappedKey:
        """Re-encrypt a record's key with the newest version."""
        return self.wrap(self.unwrap(wrapped, name), name)

    def _key(self, version: int) -> bytes:
        if version not in self._keys:
            raise KeyMissing(f"{self._setting} has no version {version}")
        return self._keys[version]
