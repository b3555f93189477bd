"""The ``unidentified`` collection: attendances held for a confirmation or an ID number.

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
from shared.contracts.hours_people import IdentityRuleChanged
from shared.replicas.identity_rule import RULE_ID, IdentityRule, RuleState
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, outbox_entry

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

    def list_hosts(self) -> list[Document]:
        """Return each volunteer and host organisation that has held attendances."""
        key = {
            "volunteer_id": "$volunteer_id",
            "organisation_id": "$event.data.organisation_id",
            "organisation_path": "$event.data.organisation_path",
        }
        return [row["_id"] for row in aggregate_in_memory(self._rows, [{"$group": {"_id": key}}])]

    def minutes(self, volunteer_id: str) -> int:
        """Return a volunteer's total held minutes."""
        return sum(row["minutes"] for row in self.list_for_volunteers([volunteer_id]))

    def drop(self, rows: Iterable[Document]) -> None:
        """Delete rows that have been credited, unless a newer revision has arrived."""
        for row in rows:
            query = {"_id": row["_id"], "event.data.revision": row["event"]["data"]["revision"]}
            self._rows.delete_one(query)


class PublishedIdentityRule(IdentityRule):
    """The rule's published state, in the service that owns the rule."""

    def publish(self, state: RuleState, at: datetime) -> None:
        """Publish the state if it differs from the last published one."""

        def write(session: ClientSession) -> None:
            last = self.rows.find_one({"_id": RULE_ID}, ["revision"], session=session)
            fields = {**state, "revision": last["revision"] + 1 if last else 1}
            data = {"rule_id": RULE_ID, **fields}
            event = outbox_entry(IdentityRuleChanged, RULE_ID, data, at=at)
            change = {"$set": fields, "$push": {FIELD: event}}
            self.rows.update_one({"_id": RULE_ID}, change, upsert=True, session=session)

        if state != self.state():
            transaction(self.rows.database, write)


def _minutes(event: Event) -> int:
    times = (
        datetime.fromisoformat(event["data"][f"check_{direction}_at"])
        for direction in ("in", "out")
    )
    first, last = (moment.replace(second=0, microsecond=0) for moment in times)
    return int((last - first).total_seconds() // 60)
