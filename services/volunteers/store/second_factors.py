"""One-time codes (RFC 6238) beside the password: in the field ``second_factor`` of a person.

sealed       the secret, sealed as files are (``sealing.py``)
key_version  of the identity key it is sealed with
since        when it was confirmed; None: it was offered, and nobody has shown a code of it yet
last         the step of the last code that was taken: each is good once
"""

import secrets
from base64 import b32encode
from datetime import datetime
from typing import Any
from urllib.parse import quote

from cryptography.hazmat.primitives.hashes import SHA1
from cryptography.hazmat.primitives.twofactor.totp import TOTP
from pymongo.client_session import ClientSession

from services.volunteers.store.people import People
from services.volunteers.store.sealing import Vault
from shared.storage.mongo import Document

_SECRET_BYTES, _DIGITS, _STEP_SECONDS = 20, 6, 30


class SecondFactors:
    """Secrets are made here, and leave once: to the phone that shows the codes."""

    def __init__(self, people: People, vault: Vault) -> None:
        self._rows, self._vault = people.collection, vault

    def offer(self, person: Document) -> str:
        """A new secret in base32; what was confirmed before holds until this one is."""
        secret = secrets.token_bytes(_SECRET_BYTES)
        kept = {**self._sealed(secret, person["_id"]), "since": None, "last": 0}
        self._rows.update_one({"_id": person["_id"]}, {"$set": {"second_factor_offered": kept}})
        return b32encode(secret).decode()

    def confirm(self, person: Document, code: str, at: datetime, session: ClientSession) -> bool:
        """Whether ``code`` is of the secret that was offered: it is asked for from now on."""
        offered: Document = person.get("second_factor_offered") or {}
        step = self._step_of(offered, person["_id"], code, at) if offered else None
        if step is None:
            return False
        change: Document = {
            "$set": {"second_factor": {**offered, "since": at, "last": step}},
            "$unset": {"second_factor_offered": ""},
        }
        same = {"_id": person["_id"], "second_factor_offered.sealed": offered["sealed"]}
        return bool(self._rows.update_one(same, change, session=session).matched_count)

    def take(self, person: Document, code: str, at: datetime) -> bool:
        """Whether ``code`` is one of now, and comes for the first time."""
        step = self._step_of(person["second_factor"], person["_id"], code, at)
        if step is None:
            return False
        unused = {"_id": person["_id"], "second_factor.last": {"$lt": step}}
        return bool(
            self._rows.update_one(unused, {"$set": {"second_factor.last": step}}).matched_count
        )

    def renew_keys(self) -> int:
        """Seal secrets with the newest identity key; returns how many."""
        done, version = 0, self._vault.version
        for name in ("second_factor", "second_factor_offered"):
            other = {f"{name}.key_version": {"$exists": True, "$ne": version}}
            for one in self._rows.find(other, {name: 1}):
                secret = self._vault.open_file(one[name]["sealed"], _name(one["_id"]))
                new = {
                    f"{name}.{key}": value
                    for key, value in self._sealed(secret, one["_id"]).items()
                }
                same = {"_id": one["_id"], f"{name}.sealed": one[name]["sealed"]}
                done += self._rows.update_one(same, {"$set": new}).modified_count
        return done

    def _sealed(self, secret: bytes, person_id: str) -> dict[str, Any]:
        sealed = self._vault.seal_file(secret, _name(person_id))
        return {"sealed": sealed, "key_version": self._vault.version}

    def _step_of(self, kept: Document, person_id: str, code: str, at: datetime) -> int | None:
        """The step whose code this is: that of now or, as phones' clocks differ, its neighbours."""
        secret = self._vault.open_file(kept["sealed"], _name(person_id))
        codes = TOTP(secret, _DIGITS, SHA1(), _STEP_SECONDS)  # noqa: S303 (what phones know)
        now = int(at.timestamp()) // _STEP_SECONDS
        for step in (now, now - 1, now + 1):
            if secrets.compare_digest(codes.generate(step * _STEP_SECONDS), code.encode()):
                return step
        return None


def address_of(secret: str, number: str) -> str:
    """What the phone reads from the QR."""
    label = quote(f"爱心计时 Kindhours:{number}")
    return f"otpauth://totp/{label}?secret={secret}&issuer=Kindhours"


def _name(person_id: str) -> str:
    return f"second factor/{person_id}"
