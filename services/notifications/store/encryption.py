"""Encrypt channel secrets at rest with AES-256-GCM, bound to their record."""

import json
from collections.abc import Mapping
from typing import Any

from cryptography.exceptions import InvalidTag

from services.notifications.domain.channel_config import Secrets
from shared.keyring import KeyMissing, KeyRing
from shared.settings import Keys


class Vault:
    """Encrypts and decrypts the secrets of a channel's settings."""

    def __init__(self, keys: Keys) -> None:
        self._ring = KeyRing("SENDING_KEYS", keys)

    @property
    def version(self) -> int:
        """Return the current key's version. Raises KeyMissing."""
        return self._ring.version

    def encrypt(self, secrets: Secrets, name: str) -> dict[str, Any]:
        """Encrypt secrets into the ``cipher`` and ``version`` fields of the record ``name``."""
        cipher = self._ring.encrypt(json.dumps(secrets).encode(), _label(name, self.version))
        return {"cipher": cipher, "version": self.version}

    def decrypt(self, record: Mapping[str, Any], name: str) -> Secrets:
        """Decrypt a record's secrets. Raises KeyMissing."""
        version = record["version"]
        try:
            text = self._ring.decrypt(record["cipher"], version, _label(name, version))
        except InvalidTag:
            raise KeyMissing(f"SENDING_KEYS has a different key for version {version}") from None
        secrets: Secrets = json.loads(text)
        return secrets


def _label(name: str, version: int) -> str:
    return f"sending/{name}/{version}"
