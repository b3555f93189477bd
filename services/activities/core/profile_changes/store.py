"""Rewrite sign-ups for a merge of volunteer records.

A sign-up's id derives from its volunteer, so a merge deletes one row and writes another. The
``merged_sign_ups`` collection lists each id that a merge deleted or created: {_id, volunteer_id}.
"""

from collections.abc import Sequence
from dataclasses import replace
from datetime import datetime
from typing import cast

from pymongo import ReplaceOne
from pymongo.client_session import ClientSession

from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from services.activities.core.sign_ups.store.changes import (
    Change,
)
from services.activities.core.sign_ups.store.writer import SignUpWriter
from shared.ids import id_from
from shared.storage.mongo import Db

COLLECTION = "merged_sign_ups"
_OWN_FIELDS = ("revision", "changed_at", "reassignments")  # never copied from another row


def _count_reassignments(change: Change) -> dict[str, int]:
    """Return how often each attendance has moved between rows, including this change."""
    own_ids = {interval["attendance_id"] for interval in change.row["intervals"]}
    own, brought = (row.get("reassignments", {}) for row in (change.row, change.source or {}))
    keys = (interval["attendance_id"] for interval in change.fields["intervals"])
    counts = {key: own.get(key, 0) if key in own_ids else brought.get(key, 0) + 1 for key in keys}
    return {key: count for key, count in counts.items() if count}


def _as_replacement(change: Change) -> Change:
    """Make the change also remove the stored fields that it does not have."""
    fields = {name: value for name, value in change.fields.items() if name not in _OWN_FIELDS}
    if counts := _count_reassignments(change):
        fields["reassignments"] = counts
    unset = tuple(change.row.keys() - {*fields, "revision", "changed_at"})
    return replace(change, fields=cast(SignUp, fields), unset=unset)


class MergedSignUps:
    """Repository for moving sign-ups between volunteer records."""

    def __init__(self, database: Db) -> None:
        self._writer = SignUpWriter(database)
        self._rows = database[sign_ups.COLLECTION]
        self._ids = database[COLLECTION]
        self._people = database["people"]

    def list_for_people(
        self, volunteer_ids: Sequence[str], session: ClientSession | None = None
    ) -> list[SignUp]:
        query = {"volunteer_id": {"$in": list(volunteer_ids)}}
        return cast(list[SignUp], list(self._rows.find(query, {"outbox": 0}, session=session)))

    def replace(
        self,
        changes: Sequence[Change],
        emptied: Sequence[SignUp],
        now: datetime,
        session: ClientSession,
    ) -> None:
        """Give each row exactly its change's fields, and delete the rows whose content has moved.

        The rows must have been read with this session, or be new.
        """
        self._writer.move_in_transaction([*map(_as_replacement, changes)], emptied, now, session)
        created = [change.fields for change in changes if change.is_new]
        owners = [
            ReplaceOne({"_id": row["_id"]}, {"volunteer_id": row["volunteer_id"]}, upsert=True)
            for row in (*created, *emptied)
        ]
        if owners:
            self._ids.bulk_write(owners, session=session)

    def current_id(self, shift_id: str, sign_up_id: str) -> str:
        """Return the id of the row that replaced this one, for a roster saved before a merge."""
        moved = self._ids.find_one({"_id": sign_up_id})
        if moved is None or id_from(shift_id, moved["volunteer_id"]) != sign_up_id:
            return sign_up_id
        person = self._people.find_one({"_id": moved["volunteer_id"]}, ["merged_into"]) or {}
        return id_from(shift_id, person.get("merged_into") or moved["volunteer_id"])
