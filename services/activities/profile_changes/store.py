"""Rewrite sign-ups for a merge of volunteer records.

A sign-up's id derives from its volunteer, so a merge deletes one row and writes another. The
``merged_sign_ups`` collection lists each id that a merge deleted or created: {_id, volunteer_id}.
"""

from collections.abc import Sequence
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.sign_ups.domain.records import SignUp
from services.activities.sign_ups.store import sign_ups
from shared.ids import id_from
from shared.messaging.outcomes import Hold
from shared.storage.mongo import Db
from shared.storage.outbox import OutboxEntry

COLLECTION = "merged_sign_ups"


class MergedSignUps:
    """Repository for moving sign-ups between volunteer records."""

    def __init__(self, database: Db) -> None:
        self._rows, self._ids = database[sign_ups.COLLECTION], database[COLLECTION]
        self._people = database["people"]

    def list_for_people(
        self, volunteer_ids: Sequence[str], session: ClientSession | None = None
    ) -> list[SignUp]:
        query = {"volunteer_id": {"$in": list(volunteer_ids)}}
        return cast(list[SignUp], list(self._rows.find(query, {"outbox": 0}, session=session)))

    def put(self, row: SignUp, events: Sequence[OutboxEntry], session: ClientSession) -> None:
        """Insert or replace a row, preserving the stored row's revision and unpublished events."""
        key = {"_id": row["_id"]}
        stored = self._rows.find_one(key, session=session)
        if stored is None:
            self._rows.insert_one({**row, "revision": 1, "outbox": []}, session=session)
            self._record_owner(row, session)
        change = {
            "$set": {name: row.get(name) for name in row.keys() - {"revision", "changed_at"}},
            "$unset": dict.fromkeys((stored or {}).keys() - {*row, "outbox", "changed_at"}, ""),
            "$push": {"outbox": {"$each": list(events)}},
            "$currentDate": {"changed_at": True},
        }
        self._rows.update_one(key, change, session=session)

    def delete(self, row: SignUp, session: ClientSession) -> None:
        """Delete a row. Raises Hold (retry later) while it has unpublished events."""
        query = {"_id": row["_id"], "outbox.0": {"$exists": False}}
        if not self._rows.delete_one(query, session=session).deleted_count:
            raise Hold(f"sign-up {row['_id']} has unpublished events")
        self._record_owner(row, session)

    def _record_owner(self, row: SignUp, session: ClientSession) -> None:
        owner = {"volunteer_id": row["volunteer_id"]}
        self._ids.replace_one({"_id": row["_id"]}, owner, upsert=True, session=session)

    def current_id(self, shift_id: str, sign_up_id: str) -> str:
        """Return the id of the row that replaced this one, for a roster saved before a merge."""
        moved = self._ids.find_one({"_id": sign_up_id})
        if moved is None or id_from(shift_id, moved["volunteer_id"]) != sign_up_id:
            return sign_up_id
        person = self._people.find_one({"_id": moved["volunteer_id"]}, ["merged_into"]) or {}
        return id_from(shift_id, person.get("merged_into") or moved["volunteer_id"])
