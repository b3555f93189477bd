"""The ``staff_invitations`` collection, which is also the log of invitations."""

import base64
import hashlib
import hmac
from collections.abc import Sequence
from datetime import datetime
from typing import Literal, cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.organisations.store.tree import Organisations
from services.volunteers.core.people.store.people import People
from services.volunteers.staff.staff_invitations.domain import Invitation, status_of
from shared.refusal import NotFound
from shared.storage.mongo import Db, Document

COLLECTION = "staff_invitations"
INDEXES = [
    IndexModel("token_hash", name="token", unique=True),
    IndexModel("organisation_id", name="organisation"),
    IndexModel("hand_over.predecessor_id", name="predecessor", sparse=True),
    IndexModel("hand_over.successor_id", name="successor", sparse=True),
]
_TOKEN_BYTES = 24
_NEWEST_FIRST = [("at", DESCENDING), ("_id", DESCENDING)]


class Invitations:
    """The repository. It stores only hashes of tokens, so a backup holds no usable link."""

    def __init__(self, database: Db, key: str) -> None:
        self._rows = cast(Collection[Invitation], database[COLLECTION])
        self._key = key.encode()
        self._people = People(database)
        self._organisations = Organisations(database)

    def derive_token(self, invitation_id: str) -> str:
        """Derive the token with the service's secret, so that a retry returns the same link."""
        digest = hmac.digest(self._key, f"staff invitation:{invitation_id}".encode(), "sha256")
        return base64.urlsafe_b64encode(digest[:_TOKEN_BYTES]).decode()

    def add(self, invitation: Invitation) -> Invitation:
        """Store an invitation, or return the one that an earlier attempt stored."""
        key = {"_id": invitation["_id"]}
        self._rows.update_one(key, {"$setOnInsert": invitation}, upsert=True)
        return self._rows.find_one(key) or invitation

    def find(self, invitation_id: str, session: ClientSession) -> Invitation | None:
        return self._rows.find_one({"_id": invitation_id, "hand_over": None}, session=session)

    def find_by_token(self, token: str, session: ClientSession | None) -> Invitation | None:
        return self._rows.find_one({"token_hash": hash_token(token)}, session=session)

    def end(
        self,
        invitation_id: str,
        field: Literal["used_by", "revoked_by"],
        by: str,
        at: datetime,
        session: ClientSession,
    ) -> None:
        """Record the use or revocation. Of two transactions that do, one is retried."""
        change = {"$set": {field: by, "ended_at": at}}
        self._rows.update_one({"_id": invitation_id}, change, session=session)

    def record_void(self, session: ClientSession | None, inviter_id: str | None = None) -> None:
        """Store which unused invitations are void now, so that no later change revives them.

        Call it before changing an inviter or the tree, as the status is otherwise computed from
        their present state.
        """
        query = {"ended_at": None, "is_void": None, **({"by": inviter_id} if inviter_id else {})}
        for invitation in self._rows.find(query, session=session).to_list():
            if self._is_void(invitation, session):
                change = {"$set": {"is_void": True}}
                self._rows.update_one({"_id": invitation["_id"]}, change, session=session)

    def _is_void(self, invitation: Invitation, session: ClientSession | None) -> bool:
        try:
            inviter = self._people.get(invitation["by"], session)
            organisation = self._organisations.get(invitation["organisation_id"], session)
        except NotFound:  # deleted together with the example data
            return True
        # Passing the time of issue as the present keeps "expired" from hiding "void".
        return status_of(invitation, inviter, organisation, invitation["at"]) == "void"

    def organisation_ids(self) -> list[str]:
        return self._rows.distinct("organisation_id")

    def newest(self, organisation_ids: Sequence[str]) -> list[Invitation]:
        query = {"organisation_id": {"$in": organisation_ids}, "hand_over": None}
        return self._rows.find(query, sort=_NEWEST_FIRST).to_list()

    # Hand-overs of work

    def add_hand_over(self, invitation: Invitation, session: ClientSession) -> None:
        """Store a hand-over, and keep the predecessor's earlier ones from ever reviving."""
        predecessor_id = invitation["hand_over"]["predecessor_id"]
        earlier = {"hand_over.predecessor_id": predecessor_id, "ended_at": None}
        self._rows.update_many(earlier, {"$set": {"is_void": True}}, session=session)
        self._rows.insert_one(invitation, session=session)

    def find_hand_over(self, invitation_id: str, session: ClientSession) -> Invitation | None:
        query = {"_id": invitation_id, "hand_over": {"$ne": None}}
        return self._rows.find_one(query, session=session)

    def find_latest_hand_over(
        self, predecessor_id: str, session: ClientSession | None
    ) -> Invitation | None:
        """Return the one that has not ended, if there is one, even among several of one instant."""
        query = {"hand_over.predecessor_id": predecessor_id}
        order = [("at", DESCENDING), ("ended_at", ASCENDING), ("is_void", ASCENDING)]
        return self._rows.find_one(query, sort=order, session=session)

    def find_latest_hand_over_to(self, successor_id: str) -> Invitation | None:
        return self._rows.find_one({"hand_over.successor_id": successor_id}, sort=_NEWEST_FIRST)

    def list_hand_overs(
        self, now: datetime, *, successor_id: str | None = None, awaiting_approval: bool = False
    ) -> list[Invitation]:
        """Return the hand-overs that are within their period of validity, newest first."""
        query: Document = {"hand_over": {"$ne": None}, "expires_at": {"$gt": now}}
        if successor_id:
            query["hand_over.successor_id"] = successor_id
        if awaiting_approval:
            query |= {"hand_over.accepted_at": {"$ne": None}, "ended_at": None}
        return self._rows.find(query, sort=_NEWEST_FIRST).to_list()

    def record_acceptance(
        self, invitation_id: str, successor_id: str, at: datetime, session: ClientSession
    ) -> None:
        accepted = {"hand_over.successor_id": successor_id, "hand_over.accepted_at": at}
        self._rows.update_one({"_id": invitation_id}, {"$set": accepted}, session=session)


def hash_token(token: str) -> str:
    return hashlib.sha256(token.encode()).hexdigest()
