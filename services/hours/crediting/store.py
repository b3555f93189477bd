"""The ``unidentified`` collection: attendances held until staff complete the person's identity.

_id            the attendance id
volunteer_id
minutes        time attended
event          the event with the attendance's latest revision
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import cast

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.ledger.domain.merges import origin_of
from shared.contracts.envelope import Event
from shared.storage.mongo import Db, Document

COLLECTION = "unidentified"
INDEXES = [IndexModel([("volunteer_id", ASCENDING)], name="volunteer_id")]


class Unidentified:
    """Repository of held attendances, which are not yet in the ledger."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def save(self, events: Sequence[Event], session: ClientSession | None = None) -> None:
        """Store the latest revision of each attendance."""
        writes = []
        for event in events:
            row: Document = {"volunteer_id": origin_of(event["data"]), "event": dict(event)}
            row["minutes"] = 0 if event["data"]["void"] else _minutes(event)
            older = {"$lt": [{"$ifNull": ["$event.data.revision", 0]}, event["data"]["revision"]]}
            new = {"$mergeObjects": ["$$ROOT", {"$literal": row}]}
            change = [{"$replaceWith": {"$cond": [older, new, "$$ROOT"]}}]
            key = {"_id": event["data"]["attendance_id"]}
            writes.append(UpdateOne(key, change, upsert=True))
        if writes:
            self._rows.bulk_write(writes, ordered=False, session=session)

    def hold_again(self, data: Document, session: ClientSession) -> None:
        """Hold an attendance whose credit was reversed when a merge was undone."""
        self.save([cast(Event, {"data": data, "requestid": ""})], session)

    def list_for_volunteers(self, volunteer_ids: Iterable[str]) -> list[Document]:
        """Return these volunteers' held attendances."""
        return list(self._rows.find({"volunteer_id": {"$in": list(volunteer_ids)}}))

    def minutes(self, volunteer_id: str) -> int:
        """Return a volunteer's total held minutes."""
        return sum(row["minutes"] for row in self.list_for_volunteers([volunteer_id]))

    def drop(self, rows: Iterable[Document]) -> None:
        """Delete rows that have been credited, unless a newer revision has arrived."""
        for row in rows:
            query = {"_id": row["_id"], "event.data.revision": row["event"]["data"]["revision"]}
            self._rows.delete_one(query)


def _minutes(event: Event) -> int:
    times = (
        datetime.fromisoformat(event["data"][f"check_{direction}_at"])
        for direction in ("in", "out")
    )
    first, last = (moment.replace(second=0, microsecond=0) for moment in times)
    return int((last - first).total_seconds() // 60)
