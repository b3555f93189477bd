"""TOTP secrets (RFC 6238), codes sent by SMS or email (``own_codes``) and channels (``sending``).

Fields of a channel: _id ("email", "sms" or "group"), codes (whether it can deliver codes), by
(who configured it), revision.
"""

import secrets
from base64 import b32encode
from collections.abc import Sequence
from datetime import datetime
from typing import NotRequired, TypedDict, cast
from urllib.parse import quote

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.people.store.encryption import Vault
from services.volunteers.core.people.store.people import People
from services.volunteers.core.records.domain.types import EncryptedSecret, SecondFactor, Volunteer
from shared.context import command_key
from shared.replicas.replica import Replica
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

_SECRET_BYTES = 20
_DIGITS = 6
_STEP_SECONDS = 30

COLLECTION = "own_codes"
INDEXES = [
    IndexModel([("volunteer_ids", ASCENDING)], name="whose"),
    ExpiryIndex("expires_at", name="over"),
]


class SecondFactors:
    """The TOTP secret store. A secret is revealed only once, during set-up."""

    def __init__(self, people: People, vault: Vault) -> None:
        self._rows = people.collection
        self._vault = vault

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
        count = 0
        version = self._vault.version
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


class StoredCode(TypedDict):
    _id: str
    volunteer_ids: list[str]  # the profiles that share the phone
    subject: str | None  # None or absent for a password reset
    by: str  # "sms" or "email"
    hash: str
    tries: int  # the attempts remaining
    expires_at: datetime
    used_by: NotRequired[str]  # the command that signed in with it


class ResetCodes:
    """The repository of sent codes. Each volunteer has at most one code per subject."""

    def __init__(self, database: Db) -> None:
        self._codes = cast(Collection[StoredCode], database[COLLECTION])

    def put(self, code: StoredCode, session: ClientSession) -> None:
        """Store a new code, replacing earlier ones."""
        earlier = {"volunteer_ids": {"$in": code["volunteer_ids"]}, "subject": code["subject"]}
        self._codes.delete_many(earlier, session=session)
        self._codes.insert_one(code, session=session)

    def consume_attempts(
        self, ids: Sequence[str], subject: str | None, at: datetime
    ) -> list[StoredCode]:
        """Return these volunteers' valid codes, using up one attempt on each before comparison."""
        codes = []
        valid = {"tries": {"$gt": 0}, "expires_at": {"$gt": at}}
        query = {"volunteer_ids": {"$in": list(ids)}, "subject": subject}
        for row in self._codes.find(query, {"_id": 1}):
            code = self._codes.find_one_and_update(
                {"_id": row["_id"], **valid}, {"$inc": {"tries": -1}}
            )
            codes += [code] if code else []
        return codes

    def refund_attempt(self, code_id: str) -> None:
        self._codes.update_one({"_id": code_id}, {"$inc": {"tries": 1}})

    def delete(self, code_id: str, session: ClientSession) -> bool:
        """Delete a code; return False if it has been used or replaced."""
        return bool(self._codes.delete_one({"_id": code_id}, session=session).deleted_count)

    def use(self, code_id: str) -> bool:
        """Use a code up; return False if it has been, except by this same command."""
        key = command_key.get()
        unused: Document = {"_id": code_id, "used_by": {"$in": [None, key]}}
        if key:
            return bool(self._codes.update_one(unused, {"$set": {"used_by": key}}).matched_count)
        return bool(self._codes.delete_one(unused).deleted_count)

    def withdraw_unused(self, volunteer_id: str, session: ClientSession) -> None:
        """Delete a volunteer's unused codes. A used one stays for its command's retry."""
        self._codes.delete_many({"volunteer_ids": volunteer_id, "used_by": None}, session=session)

    def invalidate(self, volunteer_id: str, session: ClientSession | None = None) -> None:
        """Invalidate a volunteer's codes after a change of password, phone or email."""
        self.invalidate_many([volunteer_id], session)

    def invalidate_many(self, volunteer_ids: list[str], session: ClientSession | None) -> None:
        self._codes.delete_many({"volunteer_ids": {"$in": volunteer_ids}}, session=session)


class WeChatAccount(TypedDict):
    id: str
    app_id: str
    public_key: str


class ChannelReplica(Replica):
    """The replica of notification channel settings."""

    def __init__(self, database: Db) -> None:
        super().__init__(database, "sending", "channel", ("codes", "by", "account"))

    def wechat_account(self) -> WeChatAccount | None:
        """Return the office's WeChat service account, if it is set up."""
        return (self.get("wechat") or {}).get("account")

    def codes(self) -> dict[str, bool]:
        """Map each configured channel to whether it can deliver reset codes."""
        return {row["_id"]: row["codes"] for row in self.rows.find()}
