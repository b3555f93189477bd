"""Store cases, their history and their access log. This module checks no permissions.

<collection>    _id, by, at, status, the organisation, the fields, one summary per transition,
                outbox, commands; where declared: number, deadlines, next_due, own, locked_at,
                destroyed_at. No view contains _encrypted (all encrypted values), _lookups (blind
                hashes), _history (the number of entries), _files, _access_requests, _facts or
                _retention.
case_history    _id "<collection>/<case id>/<sequence>", the fields of a HistoryEntry, command;
                in a confidential case, ``encrypted`` replaces ``values`` and ``previous``
case_counters   _id "<collection>/<prefix><year>", last
case_accesses   by, at, collection, case_id, action, field, encrypted (the reason),
                destroyed_at (of the case)

``own`` holds the office's custom fields. ``commands`` and ``command`` identify requests, to detect
retries. Each of ``_facts`` is {day, indicator, category, value}.
"""

from collections.abc import Collection, Iterable, Sequence
from dataclasses import asdict
from datetime import datetime
from operator import itemgetter
from typing import Literal

from pymongo import ASCENDING, DESCENDING, InsertOne, ReturnDocument, UpdateOne
from pymongo.client_session import ClientSession

from shared.cases import indexes
from shared.cases.case_type import CaseType
from shared.cases.context import CaseContext, Filter, Record
from shared.cases.custom_fields import CUSTOM_VALUES
from shared.cases.encryption import CaseCipher
from shared.cases.facts import FACTS, FactTotal
from shared.cases.fields import walk_values
from shared.cases.indexes import HISTORY_LENGTH, LOOKUPS
from shared.cases.views import AccessLogEntry, AccessLogPage, HistoryEntry
from shared.storage import joint_reads, outbox, paging, repeats
from shared.storage.audit import AuditLog
from shared.storage.mongo import Document
from shared.storage.scans import list_ids
from shared.storage.subtrees import ANY_VALUE

ENCRYPTED = "_encrypted"
FILES = indexes.ATTACHMENTS
Order = Literal["newest", "due", "waiting"]
ORDERS = {
    "newest": paging.by_time("at", DESCENDING, single_scan=True),
    "due": paging.by_time("next_due", ASCENDING, single_scan=True),
    "waiting": paging.by_time(indexes.WAITING_SINCE, ASCENDING, single_scan=True),
}
_HAS_DEADLINE = {"next_due": {"$type": "date"}}
_WITHOUT_OUTBOX = {outbox.FIELD: 0}
_LAST_SEQUENCE = 999_999_999


class CaseStorage:
    """The stored cases of one type."""

    def __init__(
        self, case_type: CaseType, context: CaseContext, session: ClientSession | None
    ) -> None:
        self._type = case_type
        self._session = session
        self._database = context.store.database
        self._cases = self._database[case_type.collection]
        self._history = self._database[indexes.HISTORY]
        self._access_log = AuditLog(self._database, indexes.ACCESS_LOG)
        self.cipher = CaseCipher(case_type.collection, context, session)

    def find(
        self,
        filters: Sequence[Filter],
        limit: int,
        order: Order = "newest",
        after: Document | None = None,
    ) -> list[Document]:
        """Return the documents that match all filters. ``after`` is the previous page's end."""
        query = self._page_query(filters, order, after)
        documents = self._cases.find(query, _WITHOUT_OUTBOX, limit=limit, session=self._session)
        return list(documents.sort(ORDERS[order].sort))

    def find_each(
        self,
        alternatives: Sequence[Sequence[Filter]],
        limit: int,
        order: Order = "newest",
        after: Document | None = None,
    ) -> Iterable[list[Document]]:
        """Return ``find`` of each alternative in one round trip or, in a transaction, lazily."""
        if self._session or len(alternatives) < 2:
            return (self.find(filters, limit, order, after) for filters in alternatives)
        reads = [
            joint_reads.find(
                self._type.collection,
                self._page_query(filters, order, after),
                _WITHOUT_OUTBOX,
                sort=ORDERS[order].sort,
                limit=limit,
            )
            for filters in alternatives
        ]
        return joint_reads.read_together(self._database, reads)

    def _page_query(
        self, filters: Sequence[Filter], order: Order, after: Document | None
    ) -> Document:
        conditions = [*filters]
        if order == "due":
            conditions.append(_HAS_DEADLINE)
        elif order == "newest":
            conditions.append({"at": ANY_VALUE})
        if after:
            conditions.append(ORDERS[order].after(after))
        return self._query(conditions)

    def exist_each(self, alternatives: Sequence[Filter]) -> list[bool]:
        """Return for each filter whether a case matches it."""
        if self._session or len(alternatives) < 2:
            return [bool(self.find_ids(where, 1)) for where in alternatives]
        name = self._type.collection
        reads = [joint_reads.exists(name, self._query([where])) for where in alternatives]
        return [bool(rows) for rows in joint_reads.read_together(self._database, reads)]

    def list_ids_by_deadline(self, where: Filter) -> list[str]:
        """Return the ids of the matching cases with a running deadline, the earliest first."""
        return list_ids(self._cases, self._query([where, _HAS_DEADLINE]), "next_due")

    def count(self, filters: Sequence[Filter]) -> int:
        return self._cases.count_documents(self._query(filters), session=self._session)

    def find_ids(self, where: Filter, limit: int) -> list[str]:
        """Return some matching ids, in no order."""
        rows = self._cases.find(self._query([where]), ["_id"], limit=limit, session=self._session)
        return [row["_id"] for row in rows]

    def sum_facts(self, filters: Sequence[Filter], first: str, last: str) -> list[FactTotal]:
        days = {"$gte": first, "$lte": last}
        group = {
            "organisation_id": f"${self._type.organisation.id}",
            "month": {"$substrBytes": [f"${FACTS}.day", 0, 7]},
            **{name: f"${FACTS}.{name}" for name in ("indicator", "category")},
        }
        pipeline: list[Document] = [
            {"$match": self._query([*filters, {FACTS: {"$elemMatch": {"day": days}}}])},
            {"$unwind": f"${FACTS}"},
            {"$match": {f"{FACTS}.day": days}},
            {"$group": {"_id": group, "value": {"$sum": f"${FACTS}.value"}}},
        ]
        rows = self._cases.aggregate(pipeline, session=self._session)
        return [FactTotal(**row["_id"], value=row["value"]) for row in rows]

    def decrypt(self, document: Record) -> Document:
        record = without_encrypted_values(document)
        if ENCRYPTED in document:
            record |= self.cipher.decrypt(document["_id"], "fields", document[ENCRYPTED])
        return record

    def insert(self, record: Record, events: list[outbox.OutboxEntry]) -> Document:
        if self._type.confidential:
            self.cipher.create_key(record["_id"])
        document = {**self._encrypt(record), HISTORY_LENGTH: 0, **repeats.command_id_field()}
        pending = {outbox.FIELD: events} if events else {}
        self._cases.insert_one(document | pending, session=self._session)
        return document

    def update(
        self, document: Document, record: Record, events: list[outbox.OutboxEntry]
    ) -> Document:
        """Write the differences from ``document``. A locked case's ciphertext stays as it is."""
        if document.get("locked_at"):
            # A locked record was never decrypted, so encrypting it again would lose its content. On
            # destruction the ciphertext is left out, and ``$unset`` below removes it.
            retained = {name: document[name] for name in (ENCRYPTED, LOOKUPS) if name in document}
            new = self.clear_values(record) | ({} if record.get("destroyed_at") else retained)
        else:
            new = self._encrypt(record)
        pending = {outbox.FIELD: {"$each": events}} if events else {}
        operators = {
            "$set": {name: value for name, value in new.items() if document.get(name) != value},
            "$unset": dict.fromkeys(document.keys() - new.keys(), ""),
            "$push": pending | repeats.push_command_id(),
        }
        if not any(operators.values()):
            return document
        saved = self._cases.find_one_and_update(
            {"_id": document["_id"]},
            {operator: operand for operator, operand in operators.items() if operand},
            _WITHOUT_OUTBOX,
            return_document=ReturnDocument.AFTER,
            session=self._session,
        )
        return saved or document

    def delete(self, case_id: str, at: datetime) -> list[outbox.OutboxEntry]:
        """Delete a case with its history and key, and return its unpublished events."""
        if self._type.confidential:
            self.destroy_content(case_id, at)
        self._history.delete_many(self._entries_of(case_id), session=self._session)
        deleted = self._cases.find_one_and_delete(
            {"_id": case_id}, [outbox.FIELD], session=self._session
        )
        return list((deleted or {}).get(outbox.FIELD, ()))

    def load_with_events(self, ids: Sequence[str]) -> dict[str, Document]:
        """Return documents by id, with their unpublished events."""
        rows = self._cases.find({"_id": {"$in": [*ids]}}, session=self._session)
        return {row["_id"]: row for row in rows}

    def stored_history(self, ids: Sequence[str]) -> list[Document]:
        query = {"$or": [*map(self._entries_of, ids)]}
        return [*self._history.find(query, session=self._session)]

    def histories(self, ids: Sequence[str]) -> dict[str, list[HistoryEntry]]:
        """Return the whole decrypted history of each case, newest first."""
        histories: dict[str, list[HistoryEntry]] = {case_id: [] for case_id in ids}
        rows = self.stored_history(ids) if ids else []
        for row in sorted(rows, key=itemgetter("sequence"), reverse=True):
            case_id = row["_id"].split("/")[1]
            histories[case_id].append(self._read_entry(case_id, row))
        return histories

    def write_in_bulk(
        self, operations: Sequence[InsertOne[Document] | UpdateOne], history: Sequence[Document]
    ) -> None:
        if operations:
            self._cases.bulk_write(operations, ordered=False, session=self._session)
        if history:
            self._history.insert_many(history, session=self._session)

    def clear_values(self, record: Record) -> Document:
        """Return the part of a record that is stored unencrypted."""
        if not self._type.confidential:
            return dict(record)
        encrypted = {CUSTOM_VALUES, FILES} | {
            field.stored_name for field in self._type.fields if self._type.is_encrypted(field)
        }
        return {name: value for name, value in record.items() if name not in encrypted}

    def next_number(self, year: int) -> str:
        """Take the year's next case number. An aborted transaction leaves no gap."""
        series = f"{self._type.number_prefix}{year}"
        counter = self._database[indexes.COUNTERS].find_one_and_update(
            {"_id": f"{self._type.collection}/{series}"},
            {"$inc": {"last": 1}},
            upsert=True,
            session=self._session,
        )
        # ``counter`` is the document from before the increment, so None for the year's first case.
        return f"{series}-{counter['last'] + 1 if counter else 1:04}"

    def append_history(self, record: Document, entry: HistoryEntry, command: str = "") -> None:
        """Append an entry and count it in ``record``, whose update serialises concurrent writes."""
        sequence = record[HISTORY_LENGTH] = self.last_sequence(record["_id"]) + 1
        row = asdict(entry) | {"sequence": sequence, "command": command}
        if self._type.confidential and (entry.values or entry.previous):
            content = {name: row.pop(name) for name in ("values", "previous")}
            row["encrypted"] = self.cipher.encrypt(record["_id"], f"history/{sequence}", content)
        row["_id"] = self._entry_id(record["_id"], sequence)
        self._history.insert_one(row, session=self._session)

    def last_sequence(self, case_id: str) -> int:
        """Return the history's length, even if a job has replaced the case's document."""
        last = self._history.find_one(
            self._entries_of(case_id), {"sequence": 1}, sort=[("_id", -1)], session=self._session
        )
        return int(last["sequence"]) if last else 0

    def history(
        self,
        case_id: str,
        limit: int,
        before: int | None = None,
        transitions: Collection[str] | None = None,
    ) -> list[HistoryEntry]:
        """Return entries newest first, optionally only the uses of some transitions."""
        query = self._entries_of(case_id, before)
        if transitions is not None:
            query["transition"] = {"$in": [*transitions]}
        rows = self._history.find(query, session=self._session)
        return [self._read_entry(case_id, row) for row in rows.sort("_id", -1).limit(limit)]

    def _read_entry(self, case_id: str, row: Document) -> HistoryEntry:
        values = {name: row[name] for name in row.keys() - {"_id", "command", "encrypted"}}
        if encrypted := row.get("encrypted"):
            values |= self.cipher.decrypt(case_id, f"history/{row['sequence']}", encrypted)
        return HistoryEntry(**values)

    def has_command(self, case_id: str, command: str) -> bool:
        query = {**self._entries_of(case_id), "command": command}
        return self._history.find_one(query, {"_id": 1}, session=self._session) is not None

    def destroy_content(self, case_id: str, at: datetime) -> None:
        """Delete the case's key and ciphertexts, and start the expiry of its access log."""
        self.cipher.destroy_key(case_id)
        erase: Document = {"$unset": {"encrypted": "", "command": ""}}
        self._history.update_many(self._entries_of(case_id), erase, session=self._session)
        self._access_log.collection.update_many(
            self._log_key(case_id), erase | {"$set": {"destroyed_at": at}}, session=self._session
        )

    def log_access(
        self, case_id: str, by: str, at: datetime, action: str, field: str, reason: str
    ) -> None:
        details = {**self._log_key(case_id), "action": action, "field": field}
        if reason:
            details["encrypted"] = self.cipher.encrypt(case_id, "access", {"reason": reason})
        self._access_log.append(by, at, details, self._session)

    def access_log(self, case_id: str, cursor: str | None, limit: int) -> AccessLogPage:
        rows, next_cursor = self._access_log.newest(self._log_key(case_id), cursor, limit)
        entries = [
            AccessLogEntry(
                by=row["by"],
                at=row["at"],
                action=row["action"],
                field=row["field"],
                reason=self._decrypt_reason(row),
            )
            for row in rows
        ]
        return {"items": entries, "next_cursor": next_cursor}

    def _decrypt_reason(self, row: Record) -> str:
        if "encrypted" not in row:
            return ""
        return str(self.cipher.decrypt(row["case_id"], "access", row["encrypted"])["reason"])

    def _encrypt(self, record: Record) -> Document:
        document = self.clear_values(record)
        if self._type.confidential:
            secrets = {name: value for name, value in record.items() if name not in document}
            hashes = {
                self.cipher.blind_hash(item.field.blind_index, str(item.value))
                for item in walk_values(self._type.fields, record)
                if item.field.blind_index
            }
            document[ENCRYPTED] = self.cipher.encrypt(record["_id"], "fields", secrets)
            document[LOOKUPS] = sorted(hashes)
        return document

    def _query(self, filters: Sequence[Filter]) -> Document:
        # Never merge the filters as dicts: one on "_id" would replace the requested id.
        return {"$and": [self._type.discriminator, *filters]}

    def _entry_id(self, case_id: str, sequence: int) -> str:
        # Zero-padded, so that ids sort by sequence and a case's entries form one range of ids.
        return f"{self._type.collection}/{case_id}/{sequence:09}"

    def _entries_of(self, case_id: str, before: int | None = None) -> Document:
        end = _LAST_SEQUENCE if before is None else min(before, _LAST_SEQUENCE)
        return {"_id": {"$gt": self._entry_id(case_id, 0), "$lt": self._entry_id(case_id, end)}}

    def _log_key(self, case_id: str) -> Document:
        return {"collection": self._type.collection, "case_id": case_id}


def without_encrypted_values(document: Record) -> Document:
    return {name: value for name, value in document.items() if name not in (ENCRYPTED, LOOKUPS)}
