"""Store access token revocations in the collection ``endings``.

_id       a volunteer id, a session id or ``EVERYBODY``
before    tokens issued before this time are revoked
until     when the last revoked token expires
gone_at   the same by the system clock, for the expiry index
command   id of the revoking command, if any; a revoked token may still retry that command
"""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import NamedTuple

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from shared.context import command_key
from shared.json_types import JsonDict
from shared.storage.expiry import ExpiryIndex
from shared.storage.mongo import Db
from shared.time.clock import TOLERANCE, system_clock

COLLECTION = "endings"
EVERYBODY = "everybody"
INDEXES = [
    IndexModel([("until", ASCENDING)], name="until"),
    ExpiryIndex("gone_at", name="gone"),
]


class Revocation(NamedTuple):
    before: float  # in Unix seconds
    command: str


def save_revocations(
    database: Db, revocations: Iterable[JsonDict], session: ClientSession | None = None
) -> None:
    """Store the data of ``AccessEnded`` events. Idempotent and independent of order."""
    writes = []
    for revocation in revocations:
        before, until = (datetime.fromisoformat(revocation[name]) for name in ("before", "until"))
        latest = {"before": before, "until": until, "gone_at": system_clock() + (until - before)}
        subject_id = revocation["session_id"] or revocation["volunteer_id"]
        change = {"$max": latest, "$set": {"command": command_key.get()}}
        writes.append(UpdateOne({"_id": subject_id}, change, upsert=True))
    if writes:
        database[COLLECTION].bulk_write(writes, session=session)


def revoke_all(database: Db, now: datetime) -> None:
    """Revoke every token that was issued before this second, also those of unknown people."""
    before = now.replace(microsecond=0)
    until = before + timedelta(days=1)  # outlasts any likely ACCESS_TOKEN_MINUTES
    row = {"before": before, "until": until, "gone_at": until, "command": None}
    database[COLLECTION].replace_one({"_id": EVERYBODY}, row, upsert=True)


def redate_future(database: Db, now: datetime) -> None:
    """Move revocations made by a fast clock to now, as they would reject every new token."""
    until = {"$add": [now, {"$subtract": ["$until", "$before"]}]}
    future = {"$gt": now + TOLERANCE}
    database[COLLECTION].update_many(
        {"until": future, "before": future},
        [{"$set": {"before": now, "until": until, "gone_at": until}}],
    )


def load_active(database: Db, now: datetime) -> dict[str, Revocation]:
    """Return the active revocations by volunteer or session id."""
    # The same query at any time, so that it can be cached. Expired ones are soon deleted.
    rows = database[COLLECTION].find({"until": {"$type": "date"}}, ["before", "until", "command"])
    return {
        row["_id"]: Revocation(row["before"].timestamp(), row["command"])
        for row in rows
        if row["until"] > now
    }
