"""Revoke access tokens before they expire.

The cutoff is written atomically to three places: the volunteer record (``not_before``), so that new
tokens are dated no earlier; this service's revocation list; and an event for the other services.
"""

from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.volunteers.store.people import People
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import AccessEnded
from shared.storage import revocations
from shared.storage.mongo import Db
from shared.storage.outbox import outbox_entry

_COMMIT_MARGIN = timedelta(seconds=2)
"""Safety margin: until a revocation commits, tokens can still be issued from the old record."""


class TokenRevocations:
    """Token revocations, written in the same transaction as the change that causes them."""

    def __init__(self, database: Db, people: People, minutes: int) -> None:
        self._database, self._people = database, people
        self._minutes = timedelta(minutes=minutes)

    def revoke(
        self,
        volunteer_id: str,
        at: datetime,
        session: ClientSession,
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
