"""Encrypt ID numbers with AES-256-GCM and make them searchable with a blind index.

Associated data binds each ciphertext to its record and field, so a copy elsewhere fails to decrypt.
The blind index is an HMAC-SHA256 with a separate key. Each record has one index per active key
version, all covered by a unique database index, so duplicates are detected during key rotation.
"""

from collections.abc import Mapping

from services.volunteers.core.people.domain.documents import IdentityDocument
from services.volunteers.core.records.domain.types import EncryptedIdentity
from shared.security.keyring import KeyRing


class Vault:
    """Encryption and blind indexing for ID numbers, using versioned 32-byte keys."""

    def __init__(self, keys: Mapping[int, bytes], index_keys: Mapping[int, bytes]) -> None:
        self.keys = KeyRing("IDENTITY_KEYS", keys)
        self._index_keys = KeyRing("BLIND_INDEX_KEYS", index_keys)
        self.version = self.keys.version

    def seal(self, document: IdentityDocument, person_id: str) -> EncryptedIdentity:
        """Encrypt a document and return the value for the volunteer's ``identity`` field."""
        cipher = self.keys.encrypt(document.number.encode(), _label(person_id, self.version))
        return {
            "kind": document.kind,
            "country": document.country,
            "cipher": cipher,
            "key_version": self.version,
            "indexes": self.indexes(document),
        }

    def decrypt(self, sealed: EncryptedIdentity, person_id: str) -> IdentityDocument:
        """Decrypt a document.

        Raises KeyMissing, and cryptography's InvalidTag if the record was tampered with.
        """
        version = sealed["key_version"]
        number = self.keys.decrypt(sealed["cipher"], version, _label(person_id, version))
        return IdentityDocument(sealed["kind"], sealed["country"], number.decode())

    def indexes(self, document: IdentityDocument) -> list[str]:
        """Return a "version:digest" blind index for each active key, newest first."""
        ring = self._index_keys
        return [
            f"{version}:{ring.keyed_hash(document.key(), version)}" for version in ring.versions
        ]

    def hash_ip(self, address: str) -> str:
        """Pseudonymise an IP address with a keyed hash."""
        return self._index_keys.keyed_hash(f"place/{address}", self._index_keys.version)[:16]

    def encrypt_file(self, data: bytes, name: str) -> bytes:
        """Encrypt a file, bound to its name. The layout is key version, nonce, ciphertext."""
        return self.version.to_bytes(4, "big") + self.keys.encrypt(data, f"file/{name}")

    def decrypt_file(self, encrypted: bytes, name: str) -> bytes:
        """Decrypt a file. Raises KeyMissing, and InvalidTag if it was tampered with."""
        version = int.from_bytes(encrypted[:4], "big")
        return self.keys.decrypt(encrypted[4:], version, f"file/{name}")

    def index_versions(self) -> set[str]:
        """Return the active index key versions as they appear in index prefixes."""
        return {str(version) for version in self._index_keys.versions}

    def is_current(self, encrypted: EncryptedIdentity) -> bool:
        """Return whether a record uses the newest encryption key and all active index keys."""
        stored = {index.split(":", 1)[0] for index in encrypted["indexes"]}
        return encrypted["key_version"] == self.version and stored == self.index_versions()


def _label(person_id: str, version: int) -> str:
    return f"people/{person_id}/identity.number/{version}"
