"""Sessions with hashed, single-use refresh tokens, and revoking access tokens early.

Access tokens dated before an account's cutoff are rejected. The cutoff is written atomically to the
volunteer record (``not_before``), so that new tokens are dated no earlier; to this service's
revocation list; and to an event for the other services.

A parameter named ``session`` is always the MongoDB transaction, not a user's session.
"""

import base64
import hashlib
import hmac
import secrets
from datetime import datetime, timedelta

from pymongo import ASCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.volunteers.core.accounts.store.codes import ResetCodes
from services.volunteers.core.accounts.store.pending import PendingSignIns
from services.volunteers.core.accounts.store.wechat_links import WeChatLinks
from services.volunteers.core.people.store.people import People
from shared.context import command_key
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import AccessEnded, GenerationStarted
from shared.ids import new_id
from shared.security.generations import next_generation
from shared.storage import revocations
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db, Document
from shared.storage.outbox import outbox_entry
from shared.time.clock import TOLERANCE

COLLECTION = "sessions"
INDEXES = [
    IndexModel([("volunteer_id", ASCENDING)], name="volunteer"),
    ExpiryIndex("expires_at", name="over"),
]
WECHAT = "wechat"
SMS = "sms"
"""The ``method`` of a limited session. A password session has none."""
_RETRY_WINDOW = timedelta(seconds=30)
_PART_BYTES = 16  # bytes

_COMMIT_MARGIN = timedelta(seconds=2)
"""Safety margin: until a revocation commits, tokens can still be issued from the old record."""


class TokenRevocations:
    """Token revocations, written in the same transaction as the change that causes them."""

    def __init__(self, database: Db, people: People, minutes: int) -> None:
        self._database = database
        self._people = people
        self._minutes = timedelta(minutes=minutes)

    def revoke(
        self,
        volunteer_id: str,
        at: datetime,
        session: ClientSession | None,
        *,
        session_id: str | None = None,
    ) -> None:
        """Revoke all access tokens of a volunteer, or only those of ``session_id``."""
        cutoff = at.replace(microsecond=0) + _COMMIT_MARGIN
        payload = {
            "volunteer_id": volunteer_id,
            "session_id": session_id,
            "before": format_instant(cutoff),
            "until": format_instant(cutoff + self._minutes),
        }
        revocations.save_revocations(self._database, [payload], session)
        event = outbox_entry(AccessEnded, volunteer_id, payload, at=at)
        self._people.append_event(
            volunteer_id, event, session, **({} if session_id else {"not_before": cutoff})
        )


class Sessions:
    """The session repository. A refresh token has the form "<session id>.<secret>".

    Only the SHA-256 of the current secret is stored. A secret is 16 random bytes and a 16-byte HMAC
    under ``key`` that binds it to the session, so reuse of any old token can be detected without
    storing it.
    """

    def __init__(self, database: Db, days: int, key: str, revocations: TokenRevocations) -> None:
        self.collection = database[COLLECTION]
        self._lifetime = timedelta(days=days)
        self._key = key.encode()
        self._revocations = revocations
        self._links = WeChatLinks(database)
        self._pending = PendingSignIns(database)
        self._people = People(database)
        self._codes = ResetCodes(database)

    def begin(self, volunteer_id: str, device: str, at: datetime, method: str | None = None) -> str:
        """Create a session and return its first refresh token. With ``method`` it is limited."""
        session_id = new_id()
        secret = self._build_secret(session_id, secrets.token_bytes(_PART_BYTES))
        self.collection.insert_one(
            {
                "_id": session_id,
                "volunteer_id": volunteer_id,
                "secret": _hash(secret),
                "device": device,
                **({"method": method} if method else {}),
                "began_at": at,
                "rotated_at": at,
                "expires_at": at + self._lifetime,
            }
        )
        return f"{session_id}.{secret}"

    def rotate(self, token: str, at: datetime) -> tuple[Document, str] | None:
        """Return the session and its next token, or None if ``token`` is not current.

        An idempotent retry within 30 seconds gets the same next token.
        """
        session_id, _, secret = token.partition(".")
        next_secret = self._next_secret(session_id, secret)
        active: Document = {"_id": session_id, "expires_at": {"$gt": at}}
        change: Document = {"$set": {"secret": _hash(next_secret), "rotated_at": at}}
        if not self._was_issued_for(session_id, secret):  # first-release tokens have no HMAC
            change["$push"] = {"spent": _hash(secret)}
        record = self.collection.find_one_and_update(
            {**active, "secret": _hash(secret)}, change
        ) or self.collection.find_one(
            {**active, "secret": _hash(next_secret), "rotated_at": {"$gte": at - _RETRY_WINDOW}}
        )
        return (record, f"{session_id}.{next_secret}") if record else None

    def record_action(self, session_id: str, at: datetime) -> None:
        """Restart the session's idle limit."""
        self.collection.update_one({"_id": session_id}, {"$set": {"active_at": at}})

    def find_own(self, session_id: str, volunteer_id: str) -> Document | None:
        """Return the session if it belongs to this volunteer."""
        return self.collection.find_one({"_id": session_id, "volunteer_id": volunteer_id})

    def find_by_token(self, token: str) -> Document | None:
        """Return the session that issued this token, even if it has since been rotated."""
        session_id, _, secret = token.partition(".")
        hash_filter = {"$or": [{"secret": _hash(secret)}, {"spent": _hash(secret)}]}
        return self.collection.find_one(
            {"_id": session_id, **({} if self._was_issued_for(session_id, secret) else hash_filter)}
        )

    def get_start_time(self, session_id: str) -> datetime | None:
        """Return the session's sign-in time, or None if it has ended."""
        record = self.collection.find_one({"_id": session_id}, {"began_at": 1})
        return record["began_at"] if record else None

    def list_for_volunteer(self, volunteer_id: str, at: datetime) -> list[Document]:
        """List a volunteer's active sessions, most recently used first."""
        active = {"volunteer_id": volunteer_id, "expires_at": {"$gt": at}}
        return list(self.collection.find(active, {"secret": 0, "spent": 0}).sort("rotated_at", -1))

    def end(self, user_session: Document, at: datetime, session: ClientSession) -> None:
        """End a session and its access tokens."""
        self.collection.delete_one({"_id": user_session["_id"]}, session=session)
        self._revocations.revoke(
            user_session["volunteer_id"], at, session, session_id=user_session["_id"]
        )

    def end_by_method(
        self, volunteer_id: str, method: str, at: datetime, session: ClientSession
    ) -> None:
        """End the volunteer's limited sessions that began in this way."""
        query = {"volunteer_id": volunteer_id, "method": method}
        for limited in list(self.collection.find(query, {"volunteer_id": 1}, session=session)):
            self.end(limited, at, session)

    def mark_as_tour(self, token: str) -> None:
        """Record that the guided tour opened this token's session, without a typed password."""
        self.collection.update_one({"_id": token.partition(".")[0]}, {"$set": {"is_tour": True}})

    def list_of_tour(self) -> list[Document]:
        return self.collection.find({"is_tour": True}, {"volunteer_id": 1}).to_list()

    def unlink_wechat(self, volunteer_id: str, at: datetime, session: ClientSession) -> None:
        """Remove the volunteer's WeChat link and end the sessions that it opened."""
        self._links.unlink(volunteer_id, at, session)
        self.end_by_method(volunteer_id, WECHAT, at, session)

    def end_all(self, volunteer_id: str, at: datetime, session: ClientSession) -> None:
        """End all of a volunteer's sessions and revoke their access tokens.

        The WeChat link goes too, or a lost phone would sign itself in again.
        """
        self._links.unlink(volunteer_id, at, session)
        self._pending.withdraw([volunteer_id], session)
        self.collection.delete_many({"volunteer_id": volunteer_id}, session=session)
        self._revocations.revoke(volunteer_id, at, session)

    def start_generation(
        self,
        volunteer_id: str,
        at: datetime,
        session: ClientSession,
        disowned_since: datetime | None = None,
    ) -> None:
        """End all sessions, and the account's links and codes in every service.

        Call this whenever the account may have changed hands. It does not raise the record's
        revision, so the caller may save its own changes before or afterwards. ``disowned_since``
        is when the wrong person took the account over, if that is known.
        """
        last_cutoff = self._people.get(volunteer_id, session).get("not_before")
        if last_cutoff and at < last_cutoff < at + TOLERANCE:
            # Tokens issued since that revocation bear its cutoff as their date, and must end too.
            at = max(at, last_cutoff - _COMMIT_MARGIN + timedelta(seconds=1))
        self.end_all(volunteer_id, at, session)
        self._codes.withdraw_unused(volunteer_id, session)
        self._advance_generations([volunteer_id], at, session, disowned_since)

    def end_phone_access(
        self, volunteer_ids: list[str], at: datetime, session: ClientSession
    ) -> None:
        """After a change of number, end the phone's sessions and the links that they could copy.

        WeChat stays linked, and signs its owner in again by itself.
        """
        query = {"volunteer_id": {"$in": volunteer_ids}, "method": {"$in": [SMS, WECHAT]}}
        for limited in list(self.collection.find(query, {"volunteer_id": 1}, session=session)):
            self.end(limited, at, session)
        self._pending.withdraw(volunteer_ids, session)
        self._advance_generations(volunteer_ids, at, session)

    def _advance_generations(
        self,
        volunteer_ids: list[str],
        at: datetime,
        session: ClientSession,
        disowned_since: datetime | None = None,
    ) -> None:
        query = {"_id": {"$in": volunteer_ids}}
        people = self._people.collection.find(query, ["generation", "not_before"], session=session)
        additions = []
        for person in people:
            generation = next_generation(person.get("generation", 0), at)
            not_before = person.get("not_before")
            payload = {
                "volunteer_id": person["_id"],
                "generation": generation,
                "not_before": format_instant(not_before) if not_before else None,
                **({"disowned_since": format_instant(disowned_since)} if disowned_since else {}),
            }
            event = outbox_entry(GenerationStarted, person["_id"], payload, at=at)
            additions.append((person["_id"], event, {"generation": generation}))
        self._people.append_events(additions, session)

    def end_others(
        self, volunteer_id: str, kept_id: str, at: datetime, session: ClientSession
    ) -> None:
        """End a volunteer's sessions and their access tokens, except the session ``kept_id``."""
        query = {"volunteer_id": volunteer_id, "_id": {"$ne": kept_id}}
        for other in list(self.collection.find(query, {"volunteer_id": 1}, session=session)):
            self.end(other, at, session)

    def _next_secret(self, session_id: str, secret: str) -> str:
        """Generate the next secret, deterministically if there is an idempotency key."""
        nonce = secrets.token_bytes(_PART_BYTES)
        if command := command_key.get():
            nonce = self._mac(f"refresh\x1f{secret}\x1f{command}".encode())
        return self._build_secret(session_id, nonce)

    def _build_secret(self, session_id: str, nonce: bytes) -> str:
        mac = self._mac(f"session\x1f{session_id}\x1f".encode() + nonce)
        return base64.urlsafe_b64encode(nonce + mac).decode().rstrip("=")

    def _was_issued_for(self, session_id: str, secret: str) -> bool:
        """Return whether the secret's HMAC shows that it was issued for this session."""
        try:
            nonce = base64.urlsafe_b64decode(secret + "=")[:_PART_BYTES]
        except ValueError:
            return False
        return hmac.compare_digest(self._build_secret(session_id, nonce).encode(), secret.encode())

    def _mac(self, message: bytes) -> bytes:
        return hmac.digest(self._key, message, "sha256")[:_PART_BYTES]


def build_ending_sessions(database: Db) -> Sessions:
    """Return a repository that can only end sessions, for code that has no settings or secrets."""
    minutes = 24 * 60  # ACCESS_TOKEN_MINUTES is unknown here, so outlast any likely value
    token_revocations = TokenRevocations(database, People(database), minutes)
    return Sessions(database, days=0, key="", revocations=token_revocations)


def _hash(secret: str) -> str:
    """Hash a secret. A fast hash is enough for 128 random bits."""
    return hashlib.sha256(secret.encode()).hexdigest()
