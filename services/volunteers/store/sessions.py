"""The collection ``sessions``: refresh tokens as hashes, each good for one use."""

import base64
import hashlib
import hmac
import secrets
from datetime import datetime, timedelta

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.volunteers.store.endings import Endings
from shared.context import command_key
from shared.ids import new_id
from shared.storage.mongo import Db, Document

COLLECTION = "sessions"
INDEXES = [
    IndexModel([("volunteer_id", ASCENDING)], name="volunteer"),
    IndexModel([("expires_at", ASCENDING)], name="over", expireAfterSeconds=0),
]
_ANSWER_LOST = timedelta(seconds=30)
_HALF = 16  # bytes


class Sessions:
    """A refresh token is "<session id>.<secret>"; of the secret that is due the SHA-256 is kept.

    A secret is 16 random bytes and as many that prove, under ``key``, that this session had it. So
    a spent one betrays itself however old it is, and nothing is kept of it.
    """

    def __init__(self, database: Db, days: int, key: str, endings: Endings) -> None:
        self.collection = database[COLLECTION]
        self._days = timedelta(days=days)
        self._key = key.encode()
        self._endings = endings

    def begin(self, volunteer_id: str, device: str, at: datetime) -> str:
        """A new session on ``device``; returns its first refresh token."""
        session_id = new_id()
        secret = self._secret(session_id, secrets.token_bytes(_HALF))
        self.collection.insert_one(
            {
                "_id": session_id,
                "volunteer_id": volunteer_id,
                "secret": _hash(secret),
                "device": device,
                "began_at": at,
                "rotated_at": at,
                "expires_at": at + self._days,
            }
        )
        return f"{session_id}.{secret}"

    def rotate(self, token: str, at: datetime) -> tuple[Document, str] | None:
        """The session and its next token; None when ``token`` is not the one that is due.

        A command whose answer was lost may ask again for seconds: it gets the same next token.
        """
        session_id, _, secret = token.partition(".")
        following = self._following(session_id, secret)
        alive: Document = {"_id": session_id, "expires_at": {"$gt": at}}
        change: Document = {"$set": {"secret": _hash(following), "rotated_at": at}}
        if not self._is_own(session_id, secret):  # of the first release, whose prove nothing
            change["$push"] = {"spent": _hash(secret)}
        found = self.collection.find_one_and_update(
            {**alive, "secret": _hash(secret)}, change
        ) or self.collection.find_one(
            {**alive, "secret": _hash(following), "rotated_at": {"$gte": at - _ANSWER_LOST}}
        )
        return (found, f"{session_id}.{following}") if found else None

    def of(self, token: str) -> Document | None:
        """The session that has, or ever had, this token."""
        session_id, _, secret = token.partition(".")
        known = {"$or": [{"secret": _hash(secret)}, {"spent": _hash(secret)}]}
        return self.collection.find_one(
            {"_id": session_id, **({} if self._is_own(session_id, secret) else known)}
        )

    def began(self, session_id: str) -> datetime | None:
        """When somebody signed in there; None where the session is over."""
        found = self.collection.find_one({"_id": session_id}, {"began_at": 1})
        return found["began_at"] if found else None

    def of_person(self, volunteer_id: str, at: datetime) -> list[Document]:
        """Where a volunteer is signed in, the latest used first."""
        alive = {"volunteer_id": volunteer_id, "expires_at": {"$gt": at}}
        return list(self.collection.find(alive, {"secret": 0, "spent": 0}).sort("rotated_at", -1))

    def end(self, ended: Document, at: datetime, session: ClientSession) -> None:
        """End a session and its access tokens."""
        self.collection.delete_one({"_id": ended["_id"]}, session=session)
        self._endings.note(ended["volunteer_id"], at, session, session_id=ended["_id"])

    def end_all(self, volunteer_id: str, at: datetime, session: ClientSession) -> None:
        """End all sessions of a volunteer and all her access tokens."""
        self.collection.delete_many({"volunteer_id": volunteer_id}, session=session)
        self._endings.note(volunteer_id, at, session)

    def end_others(
        self, volunteer_id: str, kept_id: str, at: datetime, session: ClientSession
    ) -> None:
        """End a volunteer's sessions and their access tokens, except the session ``kept_id``."""
        query = {"volunteer_id": volunteer_id, "_id": {"$ne": kept_id}}
        for other in list(self.collection.find(query, {"volunteer_id": 1}, session=session)):
            self.end(other, at, session)

    def _following(self, session_id: str, secret: str) -> str:
        """The next secret: random, or the same again for the same secret and command."""
        chance = secrets.token_bytes(_HALF)
        if command := command_key.get():
            chance = self._proof(f"refresh\x1f{secret}\x1f{command}".encode())
        return self._secret(session_id, chance)

    def _secret(self, session_id: str, chance: bytes) -> str:
        proof = self._proof(f"session\x1f{session_id}\x1f".encode() + chance)
        return base64.urlsafe_b64encode(chance + proof).decode().rstrip("=")

    def _is_own(self, session_id: str, secret: str) -> bool:
        """Whether this session was given this secret at any time."""
        try:
            chance = base64.urlsafe_b64decode(secret + "=")[:_HALF]
        except ValueError:
            return False
        return hmac.compare_digest(self._secret(session_id, chance).encode(), secret.encode())

    def _proof(self, told: bytes) -> bytes:
        return hmac.digest(self._key, told, "sha256")[:_HALF]


def _hash(secret: str) -> str:
    """A fast hash is enough: the secret is 128 random bits."""
    return hashlib.sha256(secret.encode()).hexdigest()
