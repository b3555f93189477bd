"""Encrypt channel secrets at rest with AES-256-GCM, bound to their record."""

import json
import os
from collections.abc import Mapping
from typing import Any

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from services.notifications.domain.channel_config import Secrets
from shared.settings import Keys

_NONCE_BYTES = 12


class KeyMissing(Exception):
    """Raised when no key is configured, or the key that encrypted a record is missing."""


class Vault:
    """A set of 32-byte keys by version; the highest version encrypts."""

    def __init__(self, keys: Keys) -> None:
        self._keys = {version: AESGCM(key) for version, key in keys.items()}

    @property
    def version(self) -> int:
        """Return the current key's version. Raises KeyMissing."""
        if not self._keys:
            raise KeyMissing("SENDING_KEYS is not configured")
        return max(self._keys)

    def encrypt(self, secrets: Secrets, name: str) -> dict[str, Any]:
        """Encrypt secrets into the ``cipher`` and ``version`` fields of the record ``name``."""
        version, nonce = self.version, os.urandom(_NONCE_BYTES)
        cipher = self._keys[version].encrypt(
            nonce, json.dumps(secrets).encode(), _associated_data(name, version)
        )
        return {"cipher": nonce + cipher, "version": version}

    def decrypt(self, record: Mapping[str, Any], name: str) -> Secrets:
        """Decrypt a record's secrets. Raises KeyMissing."""
        version, cipher = record["version"], record["cipher"]
        if version not in self._keys:
            raise KeyMissing(f"SENDING_KEYS has no version {version}")
        nonce, ciphertext = cipher[:_NONCE_BYTES], cipher[_NONCE_BYTES:]
        try:
            secrets: Secrets = json.loads(
                self._keys[version].decrypt(nonce, ciphertext, _associated_data(name, version))
            )
        except InvalidTag:
            raise KeyMissing(f"SENDING_KEYS has a different key for version {version}") from None
        return secrets


def _associated_data(name: str, version: int) -> bytes:
    return f"sending/{name}/{version}".encode()
