"""The collections ``kiosks``, ``kiosk_codes`` and ``kiosk_attempts``.

Each code is stored twice: encrypted, to show it again, and hashed, to find its owner.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import cast

from pymongo import DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.on_site.kiosks.domain import CodeState, Kiosk, KioskCode, hash_digits
from shared.security.keyring import decrypt, encrypt, keyed_hash
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.repeats import command_id_field
from shared.storage.scans import scan

INDEXES: dict[str, list[IndexModel]] = {
    "kiosks": [
        IndexModel("place_id"),
        IndexModel("created_by", name="creator"),
        IndexModel("pairing_hash"),
        IndexModel("token_hash", sparse=True),
    ],
    "kiosk_codes": [IndexModel("code_hash", unique=True)],
    "kiosk_attempts": [ExpiryIndex("expires_at")],
}
_NOT_REVOKED = {"revoked_at": {"$exists": False}}


class Kiosks:
    """Repository of kiosks. Nothing is cached, so that a revocation applies at once."""

    def __init__(self, database: Db) -> None:
        self.rows = database["kiosks"]

    def _find(self, query: Document) -> Kiosk | None:
        return cast(Kiosk | None, self.rows.find_one(query, sort=[("created_at", DESCENDING)]))

    def get(self, kiosk_id: str) -> Kiosk | None:
        return self._find({"_id": kiosk_id})

    def get_by_pairing_hash(self, pairing_hash: str) -> Kiosk | None:
        return self._find({"pairing_hash": pairing_hash, **_NOT_REVOKED})

    def get_by_token_hash(self, token_hash: str) -> Kiosk | None:
        return self._find({"token_hash": token_hash, **_NOT_REVOKED})

    def list_venue_ids(self) -> list[str]:
        return self.rows.distinct("place_id")

    def list_at(self, place_ids: Iterable[str]) -> list[Kiosk]:
        """Return these venues' kiosks, the newest first."""
        rows = self.rows.find({"place_id": {"$in": list(place_ids)}})
        return cast(list[Kiosk], list(rows.sort("created_at", DESCENDING)))

    def list_added_by(self, volunteer_id: str) -> list[Kiosk]:
        """Return the paired kiosks that this person added, the newest first."""
        query = {"created_by": volunteer_id, "token_hash": {"$exists": True}, **_NOT_REVOKED}
        rows = self.rows.find(query, hint="creator").sort("created_at", DESCENDING)
        return cast(list[Kiosk], list(rows))

    def insert_if_missing(self, kiosk: Kiosk) -> None:
        self.rows.update_one({"_id": kiosk["_id"]}, {"$setOnInsert": dict(kiosk)}, upsert=True)

    def pair(self, kiosk_id: str, token_hash: str, now: datetime) -> bool:
        """Store the token's hash. Return False if the kiosk is already paired or revoked."""
        result = self.rows.update_one(
            {"_id": kiosk_id, "token_hash": {"$exists": False}, **_NOT_REVOKED},
            {"$set": {"token_hash": token_hash, "paired_at": now}},
        )
        return result.matched_count == 1

    def revoke(self, kiosk_id: str, by: str, now: datetime) -> None:
        change = {"$set": {"revoked_by": by, "revoked_at": now}}
        self.rows.update_one({"_id": kiosk_id, **_NOT_REVOKED}, change)

    def revoke_all(self, now: datetime) -> int:
        """Revoke every kiosk in nobody's name, and return their number."""
        return self.rows.update_many(_NOT_REVOKED, {"$set": {"revoked_at": now}}).modified_count

    def set_used(self, kiosk_id: str, now: datetime) -> None:
        self.rows.update_one({"_id": kiosk_id}, {"$max": {"last_used_at": now}})


class KioskCodes:
    """Repository of kiosk codes, one for each volunteer at most.

    ``keys`` are the settings' ``code_keys``, the newest first. A code under any other key is lost,
    and counts as not issued.
    """

    def __init__(self, database: Db) -> None:
        self.rows = database["kiosk_codes"]

    def get(self, volunteer_id: str, session: ClientSession | None = None) -> KioskCode | None:
        return cast(KioskCode | None, self.rows.find_one({"_id": volunteer_id}, session=session))

    def get_digits(
        self, volunteer_id: str, keys: Sequence[bytes], session: ClientSession | None = None
    ) -> str | None:
        row = self.get(volunteer_id, session)
        return _decrypt(row, keys) if row else None

    def get_state(self, volunteer_id: str, generation: int, keys: Sequence[bytes]) -> CodeState:
        """Return the code, which has ended if the account's ``generation`` has risen since."""
        row = self.get(volunteer_id)
        if row and row.get("generation", 0) < generation:
            return CodeState(None, has_ended=True)
        return CodeState(_decrypt(row, keys) if row else None, has_ended=False)

    def delete(self, volunteer_id: str) -> None:
        self.rows.delete_one({"_id": volunteer_id})

    def find_owner(
        self, code: str, keys: Sequence[bytes], session: ClientSession | None = None
    ) -> str | None:
        query = {"code_hash": {"$in": [hash_digits(key, code) for key in keys]}}
        row = self.rows.find_one(query, ["_id"], session=session)
        return row["_id"] if row else None

    def replace(
        self,
        volunteer_id: str,
        code: str,
        generation: int,
        key: bytes,
        now: datetime,
        session: ClientSession,
    ) -> None:
        document = {
            **_protect(volunteer_id, code, key),
            "generation": generation,
            "created_at": now,
            **command_id_field(),
        }
        self.rows.replace_one({"_id": volunteer_id}, document, upsert=True, session=session)

    def reencrypt(self, keys: Sequence[bytes]) -> None:
        """Move the codes to the newest key, so that printed cards outlast a key rotation."""
        for key in keys[1:]:
            for row in scan(self.rows, {"key_id": _key_id(key)}):
                if code := _decrypt(cast(KioskCode, row), [key]):
                    unchanged = {"_id": row["_id"], "code_hash": row["code_hash"]}
                    self.rows.update_one(unchanged, {"$set": _protect(row["_id"], code, keys[0])})


def _key_id(key: bytes) -> str:
    return keyed_hash(key, "kiosk key id")[:16]


def _encryption_key(key: bytes) -> bytes:
    return bytes.fromhex(keyed_hash(key, "kiosk encryption"))


def _protect(volunteer_id: str, code: str, key: bytes) -> Document:
    return {
        "encrypted": encrypt(_encryption_key(key), code.encode(), f"{volunteer_id}/kiosk code"),
        "code_hash": hash_digits(key, code),
        "key_id": _key_id(key),
    }


def _decrypt(row: KioskCode, keys: Sequence[bytes]) -> str | None:
    for key in keys:
        if _key_id(key) == row["key_id"]:
            label = f"{row['_id']}/kiosk code"
            return decrypt(_encryption_key(key), row["encrypted"], label).decode()
    return None
