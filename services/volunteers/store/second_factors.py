"""TOTP secrets (RFC 6238), stored in the volunteer's ``second_factor`` field."""

import secrets
from base64 import b32encode
from datetime import datetime
from typing import cast
from urllib.parse import quote

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from pymongo.client_session import ClientSession

from services.volunteers.domain.records import EncryptedSecret, SecondFactor, Volunteer
from services.volunteers.store.encryption import Vault
from services.volunteers.store.people import People
from shared.storage.mongo import Document

_SECRET_BYTES, _DIGITS, _STEP_SECONDS = 20, 6, 30


class SecondFactors:
    """The TOTP secret store. A secret is revealed only once, during set-up."""

    def __init__(self, people: People, vault: Vault) -> None:
        self._rows, self._vault = people.collection, vault

    def create_pending(self, person: Volunteer) -> str:
        """Store a pending secret and return it in base32. Any active secret stays valid for now."""
        secret = secrets.token_bytes(_SECRET_BYTES)
        factor: SecondFactor = {**self._encrypt(secret, person["_id"]), "since": None, "last": 0}
        self._rows.update_one({"_id": person["_id"]}, {"$set": {"second_factor_offered": factor}})
        return b32encode(secret).decode()

    def confirm(self, person: Volunteer, code: str, at: datetime, session: ClientSession) -> bool:
        """Activate the pending secret if ``code`` matches it, and return whether it did."""
        pending = person.get("second_factor_offered")
        step = self._find_time_step(pending, person["_id"], code, at) if pending else None
        if pending is None or step is None:
            return False
        change: Document = {
            "$set": {"second_factor": {**pending, "since": at, "last": step}},
            "$unset": {"second_factor_offered": ""},
        }
        unchanged = {"_id": person["_id"], "second_factor_offered.sealed": pending["sealed"]}
        return bool(self._rows.update_one(unchanged, change, session=session).matched_count)

    def consume_code(self, person: Volunteer, code: str, at: datetime) -> bool:
        """Consume a code and return whether it was valid and unused."""
        factor = person["second_factor"]
        step = self._find_time_step(factor, person["_id"], code, at) if factor else None
        if step is None:
            return False
        unused = {"_id": person["_id"], "second_factor.last": {"$lt": step}}
        return bool(
            self._rows.update_one(unused, {"$set": {"second_factor.last": step}}).matched_count
        )

    def renew_keys(self) -> int:
        """Re-encrypt secrets with the newest identity key and return the count."""
        count, version = 0, self._vault.version
        for name in ("second_factor", "second_factor_offered"):
            outdated = {f"{name}.key_version": {"$exists": True, "$ne": version}}
            for person in self._rows.find(outdated, {name: 1}):
                sealed = cast(SecondFactor, person[name])["sealed"]
                secret = self._vault.decrypt_file(sealed, _encryption_label(person["_id"]))
                updates = {
                    f"{name}.{key}": value
                    for key, value in self._encrypt(secret, person["_id"]).items()
                }
                unchanged = {"_id": person["_id"], f"{name}.sealed": sealed}
                count += self._rows.update_one(unchanged, {"$set": updates}).modified_count
        return count

    def _encrypt(self, secret: bytes, person_id: str) -> EncryptedSecret:
        sealed = self._vault.encrypt_file(secret, _encryption_label(person_id))
        return {"sealed": sealed, "key_version": self._vault.version}

    def _find_time_step(
        self, factor: SecondFactor, person_id: str, code: str, at: datetime
    ) -> int | None:
        """Return the time step that matches the code, allowing one step of clock drift."""
        secret = self._vault.decrypt_file(factor["sealed"], _encryption_label(person_id))
        totp = TOTP(secret, _DIGITS, SHA1(), _STEP_SECONDS)  # noqa: S303 (apps expect SHA-1)
        now = int(at.timestamp()) // _STEP_SECONDS
        for step in (now, now - 1, now + 1):
            if secrets.compare_digest(totp.generate(step * _STEP_SECONDS), code.encode()):
                return step
        return None


def provisioning_uri(secret: str, number: str) -> str:
    """Build the otpauth URI that an authenticator app reads from the QR code."""
    label = quote(f"爱心计时 Kindhours:{number}")
    return f"otpauth://totp/{label}?secret={secret}&issuer=Kindhours"


def _encryption_label(person_id: str) -> str:
    return f"second factor/{person_id}"
