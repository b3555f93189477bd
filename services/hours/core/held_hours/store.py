"""The ``unidentified`` collection: attendances that are held outside the ledger.

_id            the attendance id
volunteer_id
minutes        time attended, less any ``vouched`` part
event          the event with the attendance's latest revision
is_own_witness True while it waits because only its volunteer vouches for it
vouched        the part that somebody else vouches for, once the ledger has credited it

It holds hours for any reason: a missing ID number, a profile that is not on the
office's list, or ``is_own_witness``. ``volunteer_id`` is the profile that the attendance was first
recorded for, even after a merge.
"""

from collections.abc import Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, cast

from pymongo import ASCENDING, IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.hours.core.held_hours.domain import OWN_APPROVAL, HeldRecord, own_approval_base
from services.hours.core.ledger.domain.journal_types import Window
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.domain.witnesses import ApprovedRecord, Approver
from shared.contracts.envelope import Event
from shared.contracts.hours_people import IdentityRuleChanged
from shared.replicas.identity_rule import RULE_ID, HoldReason, IdentityRule, RuleState
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, outbox_entry

COLLECTION = "unidentified"
OWN_WITNESS = {"is_own_witness": True}
INDEXES = [
    IndexModel([("volunteer_id", ASCENDING)], name="volunteer_id"),
    IndexModel("is_own_witness", name="own_witness", partialFilterExpression=OWN_WITNESS),
]


class Unidentified:
    """Repository of held attendances, which are not yet in the ledger."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def save(self, events: Sequence[Event], session: ClientSession | None = None) -> None:
        """Store the latest revision of each attendance."""
        writes = []
        for event in events:
            row: Document = {"volunteer_id": origin_of(event["data"]), "event": dict(event)}
            row["minutes"] = 0 if event["data"]["void"] else _minutes(event["data"])
            row["vouched"] = None
            # Overwrite the stored row only if its revision is lower, in one atomic update.
            older = {"$lt": [{"$ifNull": ["$event.data.revision", 0]}, event["data"]["revision"]]}
            new = {"$mergeObjects": ["$$ROOT", {"$literal": row}]}
            change = [{"$replaceWith": {"$cond": [older, new, "$$ROOT"]}}]
            key = {"_id": event["data"]["attendance_id"]}
            writes.append(UpdateOne(key, change, upsert=True))
        if writes:
            self._rows.bulk_write(writes, ordered=False, session=session)

    def hold_again(
        self,
        data: Document,
        session: ClientSession,
        *,
        is_own_witness: bool = False,
        vouched: Window | None = None,
    ) -> None:
        """Hold an attendance whose credit was reversed by a merge, or by its undoing."""
        self.save([cast(Event, {"data": data, "requestid": ""})], session)
        self.set_vouched(data, vouched, session)
        if is_own_witness:
            self._rows.update_one(
                {"_id": data["attendance_id"]}, {"$set": OWN_WITNESS}, session=session
            )

    def set_vouched(
        self, data: Document, vouched: Window | None, session: ClientSession | None = None
    ) -> None:
        """Record which part of a held revision the ledger has credited."""
        minutes = 0 if data["void"] else _minutes(data)
        if vouched:
            minutes -= (vouched["end"] - vouched["start"]) // timedelta(minutes=1)
        query = {"_id": data["attendance_id"], "event.data.revision": data["revision"]}
        change = {"$set": {"vouched": vouched, "minutes": minutes}}
        self._rows.update_one(query, change, session=session)

    def note_reasons(self, rows: Sequence[Document], reasons: Sequence[HoldReason | None]) -> None:
        """Update ``is_own_witness`` on the rows that are still held, given one reason per row."""
        for row, reason in zip(rows, reasons, strict=True):
            is_own_witness = reason == "own_witness"
            if reason and is_own_witness != row.get("is_own_witness", False):
                change = {"$set": {"is_own_witness": is_own_witness}}
                self._rows.update_one({"_id": row["_id"]}, change)

    def list_own_witness(self, host_ids: Sequence[str]) -> list[Document]:
        """Return the attendances at these organisations that their own volunteer recorded."""
        query = {**OWN_WITNESS, "event.data.organisation_id": {"$in": host_ids}}
        return list(self._rows.find(query, hint="own_witness"))

    def list_awaiting_identity(self, host_ids: Sequence[str]) -> list[Document]:
        """Return the attendances at these organisations that wait for a confirmation or an ID."""
        query = {
            "event.data.organisation_id": {"$in": host_ids},
            "is_own_witness": {"$ne": True},
            "minutes": {"$gt": 0},
        }
        return list(self._rows.find(query))

    def drop_superseded(self, revisions: Mapping[str, int]) -> None:
        """Delete the rows that are older than these revisions, by attendance id."""
        older = [
            {"_id": key, "event.data.revision": {"$lt": revision}}
            for key, revision in revisions.items()
        ]
        if older:
            self._rows.delete_many({"$or": older})

    def find_many(self, attendance_ids: Iterable[str], session: ClientSession) -> list[Document]:
        return list(self._rows.find({"_id": {"$in": list(attendance_ids)}}, session=session))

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

    def minutes(self, *volunteer_ids: str) -> int:
        """Return the total held minutes of these profiles."""
        return sum(row["minutes"] for row in self.list_for_volunteers(volunteer_ids))

    def drop(self, rows: Iterable[Document]) -> None:
        """Delete rows that have been credited, unless a newer revision has arrived."""
        for row in rows:
            query = {"_id": row["_id"], "event.data.revision": row["event"]["data"]["revision"]}
            self._rows.delete_one(query)


class PublishedIdentityRule(IdentityRule):
    """The state of the rule ``identity_required``, as last published to other services."""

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


def _minutes(data: Mapping[str, Any]) -> int:
    times = (datetime.fromisoformat(data[f"check_{direction}_at"]) for direction in ("in", "out"))
    first, last = (moment.replace(second=0, microsecond=0) for moment in times)
    return int((last - first).total_seconds() // 60)


class OwnApprovalFindings:
    """The findings about hours that their own volunteer approved, which a merge raises.

    They are stored with the other anomalies, as anomalies/store.py describes.
    """

    def __init__(self, database: Db) -> None:
        self._rows = database["findings"]
        self._back_entries = database["back_entries"]

    def list_back_entries(self, keys: Collection[str], session: ClientSession) -> list[Document]:
        """Return who approved these back-entries, and whether they were taken back."""
        if not keys:
            return []
        fields = ["activity_id", "decision", "is_reversed", "is_replaced"]
        return list(self._back_entries.find({"_id": {"$in": [*keys]}}, fields, session=session))

    def list_for_profiles(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[Document]:
        """Return the findings about what was approved for these profiles, in any state."""
        # ";" follows ":" in ASCII, so each range matches one prefix.
        ranges = [
            {"base": {"$gt": f"{OWN_APPROVAL}:{key}:", "$lt": f"{OWN_APPROVAL}:{key};"}}
            for key in volunteer_ids
        ]
        return list(self._rows.find({"$or": ranges}, session=session))

    def list_confirmers(self, record: ApprovedRecord, session: ClientSession) -> list[Approver]:
        """Return those who confirmed the record by dismissing a finding about it."""
        query = {"base": own_approval_base(record), "status": "dismissed"}
        decisions = (row["decision"] for row in self._rows.find(query, session=session))
        return [Approver(row["by"], row.get("decided_alone", False)) for row in decisions]

    def save_open(
        self,
        key: str,
        record: ApprovedRecord,
        details: HeldRecord,
        *,
        holder_id: str,
        path: str,
        now: datetime,
        session: ClientSession,
    ) -> None:
        """Insert a finding, or update whom it names and what it says."""
        evidence = [details.journal_id] if details.journal_id else []
        facts = {
            "source": details.source,
            "title": details.title,
            "minutes": details.minutes,
            "balance": details.balance,
        }
        changing = {"people": [holder_id], "recorders": [holder_id], "facts": facts}
        fixed = {
            "base": own_approval_base(record),
            "again_after": None,
            "kind": OWN_APPROVAL,
            "organisation_id": details.organisation_id,
            "organisation_path": path,
            "evidence": evidence,
            "size": len(evidence),
            "latest": now,
            "found_at": now,
            "status": "open",
            "decision": None,
        }
        write = {"$set": changing, "$setOnInsert": fixed}
        self._rows.update_one({"_id": key}, write, upsert=True, session=session)

    def delete_open(self, bases: Sequence[str], session: ClientSession) -> None:
        """Delete the undecided findings about records that wait no longer."""
        if bases:
            self._rows.delete_many({"base": {"$in": bases}, "status": "open"}, session=session)
