"""The ``signing_keys`` collection: one active Ed25519 key pair per issuing organisation.

_id              key id: 16 hex digits of the public key's SHA-256
organisation_id  the owner
public           32 bytes, never deleted, so that old signatures stay verifiable
cipher           nonce and private key, AES-256-GCM encrypted under master key ``version``
                 and bound to this document by associated data
in_use           True for the current key; absent for retired keys
"""

import hashlib
from typing import NamedTuple

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from pymongo import ASCENDING, IndexModel
from pymongo.errors import DuplicateKeyError

from shared.security.keyring import KeyRing
from shared.settings import Keys as MasterKeys
from shared.storage.mongo import Db, Document

COLLECTION = "signing_keys"
# Unique, so that concurrent attempts to create an organisation's first key end up with the same
# one.
INDEXES = [
    IndexModel(
        [("organisation_id", ASCENDING)],
        name="in_use",
        unique=True,
        partialFilterExpression={"in_use": True},
    )
]


class Signer(NamedTuple):
    """An organisation's private signing key and its id."""

    key_id: str
    key: Ed25519PrivateKey


class Keys:
    """Encrypted signing keys. ``master`` maps versions to 32-byte keys; the newest encrypts."""

    def __init__(self, database: Db, master: MasterKeys) -> None:
        self._rows = database[COLLECTION]
        self._master = KeyRing("HOURS_KEYS_MASTER", master)

    def signer(self, organisation_id: str) -> Signer:
        """Return the organisation's signing key, generating it on first use.

        Raises KeyMissing, and cryptography's InvalidTag when the record was tampered with.
        """
        query = {"organisation_id": organisation_id, "in_use": True}
        row = self._rows.find_one(query)
        while row is None:
            generated = self._generate(organisation_id)
            try:
                self._rows.insert_one(generated)
                row = generated
            except DuplicateKeyError:
                row = self._rows.find_one(query)
        return Signer(row["_id"], self._decrypt(row))

    def public(self, key_id: str) -> Ed25519PublicKey | None:
        """Return the public key, active or retired, or None if the id is unknown."""
        row = self._rows.find_one({"_id": key_id}, {"public": 1})
        return Ed25519PublicKey.from_public_bytes(row["public"]) if row else None

    def owner(self, key_id: str) -> str | None:
        """Return the id of the organisation that owns the key."""
        row = self._rows.find_one({"_id": key_id}, {"organisation_id": 1})
        return str(row["organisation_id"]) if row else None

    def reencrypt(self, limit: int = 500) -> int:
        """Re-encrypt up to ``limit`` keys with the newest master key and return the count.

        0 means older master keys can be removed. Raises KeyMissing.
        """
        if not self._master.versions:
            return 0
        done = 0
        outdated = {"version": {"$ne": self._master.version}}
        for row in self._rows.find(outdated, limit=limit):
            encrypted = self._encrypt(row["_id"], self._decrypt(row))
            query = {"_id": row["_id"], "version": row["version"]}
            done += self._rows.update_one(query, {"$set": encrypted}).modified_count
        return done

    def _generate(self, organisation_id: str) -> Document:
        key = Ed25519PrivateKey.generate()
        public = key.public_key().public_bytes_raw()
        key_id = key_id_of(public)
        row = {"_id": key_id, "organisation_id": organisation_id, "public": public, "in_use": True}
        return {**row, **self._encrypt(key_id, key)}

    def _encrypt(self, key_id: str, key: Ed25519PrivateKey) -> Document:
        version = self._master.version
        cipher = self._master.encrypt(key.private_bytes_raw(), _label(key_id, version))
        return {"cipher": cipher, "version": version}

    def _decrypt(self, row: Document) -> Ed25519PrivateKey:
        version = row["version"]
        private = self._master.decrypt(row["cipher"], version, _label(row["_id"], version))
        return Ed25519PrivateKey.from_private_bytes(private)


def key_id_of(public: bytes) -> str:
    """Derive a key id from the raw public key, so that one key cannot pose as another."""
    return hashlib.sha256(public).hexdigest()[:16]


def _label(key_id: str, version: int) -> str:
    return f"{COLLECTION}/{key_id}/private/{version}"
