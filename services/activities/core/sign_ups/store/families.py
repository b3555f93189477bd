"""Queries for the sign-ups of children who come with a guardian.

``"$gt": ""`` matches any id, and so leaves out the sign-ups whose ``guardian_id`` is None or
absent.
"""

from collections.abc import Iterable, Iterator, Sequence
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.core.sign_ups.domain.families import ACCOMPANIED, GUARDIAN_STATUSES
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.terminations import (
    ending_cause,
    status_unless_cancelled,
)
from services.activities.core.sign_ups.store.sign_ups import COLLECTION, LIVE
from shared.ids import id_from
from shared.storage.mongo import Db, Document


class Families:
    """Read access to sign-ups by their guardian."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def list_children(
        self, guardian: SignUp, session: ClientSession | None = None, *, live: bool = True
    ) -> list[SignUp]:
        """Return the sign-ups of the children in this volunteer's care on the same shift."""
        query: Document = {
            "guardian_id": guardian["volunteer_id"],
            "shift_id": guardian["shift_id"],
            "volunteer_id": {"$ne": guardian["volunteer_id"]},
            **({"status": {"$in": LIVE}} if live else {}),
        }
        rows = self._rows.find(query, {"outbox": 0}, session=session, hint="families")
        return cast(list[SignUp], list(rows))

    def list_ever_in_care(
        self, guardians: Sequence[SignUp], session: ClientSession
    ) -> list[SignUp]:
        """Return the sign-ups of these guardians' children on their shifts, also ended ones."""
        pairs = {(row["volunteer_id"], row["shift_id"]) for row in guardians}
        query = {
            "guardian_id": {"$in": [*{guardian_id for guardian_id, _ in pairs}]},
            "shift_id": {"$in": [*{shift_id for _, shift_id in pairs}]},
        }
        rows = self._rows.find(query, {"outbox": 0}, session=session, hint="families")
        return [
            cast(SignUp, row)
            for row in rows
            if (row["guardian_id"], row["shift_id"]) in pairs
            and row["volunteer_id"] != row["guardian_id"]
        ]

    def list_unaccompanied(self) -> Iterator[SignUp]:
        """Yield the young children who are still expected, although their guardian is not."""
        query: Document = {
            "guardian_id": {"$gt": ""},
            "marks": ACCOMPANIED,
            "status": "accepted",
            "open": None,
            "intervals": [],
        }
        for child in self._rows.find(query, {"outbox": 0}):
            guardian = self._rows.find_one(id_from(child["shift_id"], child["guardian_id"]))
            if guardian and ending_cause(cast(SignUp, guardian)) == "excuse":
                continue  # the lesson was over before her absence was excused
            status = guardian and status_unless_cancelled(cast(SignUp, guardian))
            if status not in GUARDIAN_STATUSES["accepted"]:
                yield cast(SignUp, child)

    def list_unfinished(self, guardian_ids: Iterable[str], now: datetime) -> list[SignUp]:
        """Return the live sign-ups of these guardians' families for shifts that are not over."""
        query = {
            "guardian_id": {"$in": list(guardian_ids), "$gt": ""},
            "status": {"$in": LIVE},
            "end": {"$gt": now},
        }
        return cast(list[SignUp], list(self._rows.find(query, {"outbox": 0}, hint="families")))
