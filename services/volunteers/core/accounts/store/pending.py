"""The ``pending_sign_ins`` collection: sign-ins that span requests. Each works once, briefly.

The step "authorise" waits for the browser to return from WeChat. The step "choose" waits for the
user to pick one of several profiles. A request with an idempotency key marks the record with
``used_by`` instead of deleting it, so that its own retry still finds it.
"""

import secrets
from datetime import datetime, timedelta
from typing import Literal, TypedDict, cast

from pymongo.client_session import ClientSession

from shared.context import command_key
from shared.security.wechat_tickets import state_of
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document

COLLECTION = "pending_sign_ins"
INDEXES = [ExpiryIndex("expires_at", name="over")]
LIFETIME = timedelta(minutes=10)

Step = Literal["authorise", "choose"]


class PendingSignIn(TypedDict, total=False):
    next_url: str
    volunteer_id: str
    session_id: str
    """With ``volunteer_id``: the session that asked to link WeChat."""
    method: str
    subject: str
    """With ``method``: the proof whose profiles are offered to choose from."""
    volunteer_ids: list[str]
    """The profiles that the proof concerns."""


class PendingSignIns:
    """The repository. A record's id is the hash of a secret that only one browser holds."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def add(self, step: Step, pending: PendingSignIn, at: datetime) -> str:
        """Store the record and return the browser's secret."""
        secret = secrets.token_urlsafe(24)
        key = {"_id": state_of(secret), "step": step, "expires_at": at + LIFETIME}
        self._rows.insert_one({**key, **pending})
        return secret

    def find(self, step: Step, secret: str, at: datetime) -> PendingSignIn | None:
        return cast("PendingSignIn | None", self._rows.find_one(_query(step, secret, at)))

    def consume(self, step: Step, secret: str, at: datetime) -> PendingSignIn | None:
        """Use the record up. Only a retry of the same command finds it again."""
        query = _query(step, secret, at)
        if key := command_key.get():
            row = self._rows.find_one_and_update(query, {"$set": {"used_by": key}})
        else:
            row = self._rows.find_one_and_delete(query)
        return cast("PendingSignIn | None", row)

    def withdraw(self, volunteer_ids: list[str], session: ClientSession) -> None:
        """Delete the choices that could open these profiles, except one that this command made."""
        # Without ``or ""``, a command with no key would spare every record that lacks ``used_by``.
        query = {
            "volunteer_ids": {"$in": volunteer_ids},
            "used_by": {"$ne": command_key.get() or ""},
        }
        self._rows.delete_many(query, session=session)


def _query(step: Step, secret: str, at: datetime) -> Document:
    unused = {"$in": [None, command_key.get()]}
    return {"_id": state_of(secret), "step": step, "expires_at": {"$gt": at}, "used_by": unused}
