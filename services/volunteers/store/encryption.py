"""Encrypt ID numbers with AES-256-GCM and make them searchable with a blind index.

Associated data binds each ciphertext to its record and field, so a copy elsewhere fails to decrypt.
The blind index is an HMAC-SHA256 with a separate key. Each record has one index per active key
version, all covered by a unique database index, so duplicates are detected during key rotation.
"""

import hashlib
import hmac
import os
from collections.abc import Mapping

from cryptography.hazmat.primitives.ciphers.aead import AESGCM

from services.volunteers.domain.documents import IdentityDocument
from services.volunteers.domain.records import EncryptedIdentity

_NONCE_BYTES = 12


class KeyRetired(Exception):
    """Raised when a record was encrypted with a key version that is no longer configured."""


class Vault:
    """Encryption and blind indexing for ID numbers, using versioned 32-byte keys."""

    def __init__(self, keys: Mapping[int, bytes], index_keys: Mapping[int, bytes]) -> None:
        self._keys = {version: AESGCM(key) for version, key in keys.items()}
        self._index_keys = dict(index_keys)
        self.version = max(keys)

    def seal(self, document: IdentityDocument, person_id: str) -> EncryptedIdentity:
        """Encrypt a document and return the value for the volunteer's ``identity`` field."""
        nonce = os.urandom(_NONCE_BYTES)
        associated_data = _associated_data(person_id, self.version)
        cipher = self._keys[self.version].encrypt(nonce, document.number.encode(), associated_data)
        return {
            "kind": document.kind,
            "country": document.country,
            "cipher": nonce + cipher,
            "key_version": self.version,
            "indexes": self.indexes(document),
        }

    def decrypt(self, sealed: EncryptedIdentity, person_id: str) -> IdentityDocument:
        """Decrypt a document.

        Raises KeyRetired, and cryptography's InvalidTag if the record was tampered with.
        """
        version = sealed["key_version"]
        if version not in self._keys:
            raise KeyRetired(f"identity key version {version} is not configured")
        nonce, cipher = sealed["cipher"][:_NONCE_BYTES], sealed["cipher"][_NONCE_BYTES:]
        number = self._keys[version].decrypt(nonce, cipher, _associated_data(person_id, version))
        return IdentityDocument(sealed["kind"], sealed["country"], number.decode())

    def indexes(self, document: IdentityDocument) -> list[str]:
        """Return a "version:digest" blind index for each active key, newest first."""
        key = document.key().encode()
        return [
            f"{version}:{hmac.new(self._index_keys[version], key, hashlib.sha256).hexdigest()}"
            for version in sorted(self._index_keys, reverse=True)
        ]

    def hash_ip(self, address: str) -> str:
        """Pseudonymise an IP address with a keyed hash."""
        key = self._index_keys[max(self._index_keys)]
        return hmac.new(key, f"place/{address}".encode(), hashlib.sha256).hexdigest()[:16]

    def encrypt_file(self, data: bytes, name: str) -> bytes:
        """Encrypt a file, bound to its name. The layout is key version, nonce, ciphertext."""
        nonce, head = os.urandom(_NONCE_BYTES), self.version.to_bytes(4, "big")
        return head + nonce + self._keys[self.version].encrypt(nonce, data, f"file/{name}".encode())

    def decrypt_file(self, encrypted: bytes, name: str) -> bytes:
        """Decrypt a file. Raises KeyRetired, and InvalidTag if it was tampered with."""
        version, nonce = int.from_bytes(encrypted[:4], "big"), encrypted[4 : 4 + _NONCE_BYTES]
        if version not in self._keys:
            raise KeyRetired(f"identity key version {version} is not configured")
        associated_data = f"file/{name}".encode()
        return self._keys[version].decrypt(nonce, encrypted[4 + _NONCE_BYTES :], associated_data)

    def index_versions(self) -> set[str]:
        """Return the active index key versions as they appear in index prefixes."""
        return {str(version) for version in self._index_keys}

    def is_current(self, encrypted: EncryptedIdentity) -> bool:
        """Return whether a record uses the newest encryption key and all active index keys."""
        stored = {index.split(":", 1)[0] for index in encrypted["indexes"]}
        return encrypted["key_version"] == self.version and stored == self.index_versions()


def _associated_data(person_id: str, version: int) -> bytes:
    return f"people/{person_id}/identity.number/{version}".encode()
