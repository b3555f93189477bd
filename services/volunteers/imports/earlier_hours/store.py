"""Imports of earlier hours (``hour_imports``) and each volunteer's rows (``earlier_hours``).

See earlier_hours/domain.py for the documents. They hold no names, phones or ID numbers.

A row's key is "<content hash>.<position among identical rows>". A parameter ``records`` maps a
volunteer's id to the ids of all profiles merged with hers. ``bank`` is the balance from a time
bank's file, which becomes time credits.

FIELD is a document's outbox of events. ``_credits`` is this service's replica of the hours ledger,
with the latest journal of each entry.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence, Set
from itertools import filterfalse
from typing import NamedTuple, TypedDict, cast

from pymongo import ASCENDING, DESCENDING, IndexModel, InsertOne, UpdateOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.volunteers.core.people.store import people
from services.volunteers.core.people.store.service_records import CREDITS
from services.volunteers.imports.earlier_hours.domain import (
    CarriedAccount,
    Decision,
    EarlierRow,
    HoursImport,
    Repeat,
    Spans,
    Status,
    VolunteerRows,
    is_empty,
    spans_of,
)
from shared.hour_counting import imported_entry_id
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.outbox import FIELD, OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id

IMPORTS = "hour_imports"
ROWS = "earlier_hours"
INDEXES = {
    IMPORTS: [IndexModel("status"), IndexModel("depends_on.import_id", sparse=True)],
    ROWS: [
        IndexModel([("import_id", ASCENDING), ("status", ASCENDING)]),
        IndexModel("volunteer_id"),
        IndexModel("written_as", sparse=True),
        outbox_index(),
    ],
}
_RUNNING = {"status": {"$in": ["approving", "reversing"]}}
_PERSON_FIELDS = (
    *("number", "name", "phone", "birth_date", "identity.kind", "identity.indexes"),
    *("organisation_path", "by_name_only", "merged_into", "merged_ids", "merge_targets"),
    *("status", "closed", "died_on", "number_exchange"),
)


def _is_reversal(journal_id: str) -> bool:
    """Check for a reversal, whose id ends in an odd number, as in "<entry id>-001".

    Zero minutes would not prove it, since a merge credits 0 for a row that both profiles had.
    """
    return int(journal_id.rpartition("-")[2]) % 2 == 1


def _begin_group(import_id: str, volunteer_id: str) -> VolunteerRows:
    return {
        "_id": f"{import_id}:{volunteer_id}",
        "import_id": import_id,
        "volunteer_id": volunteer_id,
        "status": "pending",
        "approved_by": None,
        "rows": [],
    }


def _extend(known: list[str], more: Set[str]) -> list[str]:
    return known + sorted(more - set(known))


class StoredRow(NamedTuple):
    """An amount that an import has credited, or that awaits approval."""

    key: str
    period: str
    title: str
    minutes: int
    import_id: str
    volunteer_id: str
    is_approved: bool
    captions: Sequence[str]
    """Hashes of the titles of the import's tables. Empty if they are unknown."""
    spans: Spans = ()
    approver_id: str | None = None
    """None while it awaits approval, and after a logged sole decision."""

    @property
    def group_id(self) -> str:
        return f"{self.import_id}:{self.volunteer_id}"

    @property
    def entry_id(self) -> str:
        return imported_entry_id(self.import_id, self.volunteer_id, self.key)

    @property
    def content(self) -> str:
        return self.key.rpartition(".")[0]

    @property
    def position(self) -> int:
        return int(self.key.rpartition(".")[2])


class EarlierGroup(NamedTuple):
    """The hours and balance that an import gave one profile, or will give once it is approved."""

    import_id: str
    volunteer_id: str
    source: str
    is_approved: bool
    has_earned: bool
    """True if the rows earned time credits."""
    rows: Sequence[EarlierRow]
    carried: CarriedAccount | None
    is_banked: bool = False
    is_summary: bool = False
    """True if the approval works out the rows from a time bank's total."""
    is_being_approved: bool = False
    compared_with: Container[str] = ()
    """The ids of the groups that the upload was compared with."""

    @property
    def group_id(self) -> str:
        return f"{self.import_id}:{self.volunteer_id}"


class GroupDetails(TypedDict, total=False):
    """The fields of ``VolunteerRows`` that an upload sets beside the rows."""

    compared_with: dict[str, bool]
    is_banked: bool
    bank: CarriedAccount
    total: EarlierRow


class EarlierHours:
    """The repository of imported hours, from submission to reversal."""

    def __init__(self, database: Db) -> None:
        self._imports = cast("Collection[HoursImport]", database[IMPORTS])
        self._rows = cast("Collection[VolunteerRows]", database[ROWS])
        self._people = database[people.COLLECTION]
        self._credits = database[CREDITS]

    def find_people(
        self, numbers: Sequence[str], phones: Sequence[str], indexes: Sequence[str]
    ) -> list[Document]:
        """Find the records with any of these keys, and those whose numbers they bear.

        ``holder`` is the survivor of any merges.

        ``indexes`` are keyed hashes of ID numbers. Two merged profiles may have swapped their
        volunteer numbers (``number_exchange``), so the partner is loaded too.
        """
        keys = {"number": numbers, "phone": phones, "identity.indexes": indexes}
        alternatives = [{name: {"$in": values}} for name, values in keys.items() if values]
        query = {"$or": alternatives, "closed": {"$ne": "erased"}}
        records = [*self._with_holders(query)] if alternatives else []
        exchanges = filter(None, (record.get("number_exchange") for record in records))
        if partner_ids := {row["with_id"] for row in exchanges} - {row["_id"] for row in records}:
            records += self._with_holders({"_id": {"$in": sorted(partner_ids)}})
        return [record for record in records if record["holder"].get("closed") != "erased"]

    def kept_profiles(
        self, volunteer_ids: Sequence[str], session: ClientSession | None = None
    ) -> dict[str, Document]:
        """Map each volunteer to the profile that survives any merges."""
        records = self._with_holders({"_id": {"$in": volunteer_ids}}, session)
        return {record["_id"]: record["holder"] for record in records}

    def record_ids(self, volunteer_ids: Sequence[str]) -> dict[str, list[str]]:
        """Map each volunteer to all records of the same person. Erased people are left out."""
        return {
            key: [holder["_id"], *holder.get("merged_ids", ())]
            for key, holder in self.kept_profiles(volunteer_ids).items()
            if holder.get("closed") != "erased"
        }

    def _with_holders(
        self, query: Document, session: ClientSession | None = None
    ) -> Iterator[Document]:
        for record in self._people.find(query, _PERSON_FIELDS, session=session):
            holder: Document | None = record
            while holder and (survivor := holder.get("merged_into")):
                holder = self._people.find_one({"_id": survivor}, _PERSON_FIELDS, session=session)
            if holder:
                yield {**record, "holder": holder}

    def recorded_days(self, volunteer_ids: Sequence[str]) -> dict[str, dict[str, list[str]]]:
        """Return the ids of these volunteers' check-ins and back-entries, by volunteer and day."""
        query = {"volunteer_id": {"$in": volunteer_ids}, "imported": False, "minutes": {"$gt": 0}}
        group = {"_id": "$volunteer_id", "days": {"$push": "$day"}, "ids": {"$push": "$_id"}}
        recorded: dict[str, dict[str, list[str]]] = {}
        for row in aggregate_in_memory(self._credits, [{"$match": query}, {"$group": group}]):
            days = recorded[row["_id"]] = {}
            for day, key in sorted(zip(row["days"], row["ids"], strict=True)):
                days.setdefault(day, []).append(key)
        return recorded

    def known_ledger_entries(self, journal_ids: Sequence[str]) -> dict[str, str]:
        """Map those ids that name entries of this installation's ledger to their volunteers.

        Reversed imports are left out, because a corrected file may bring those hours again. The id
        "<volunteer id>-wallet" names a balance of time credits.
        """
        entry_ids = {key: key.rpartition("-")[0] for key in journal_ids}
        rows = self._credits.find({"_id": {"$in": list(entry_ids.values())}}) if entry_ids else ()
        owners = {
            row["_id"]: row["volunteer_id"]
            for row in rows
            if not (row["imported"] and _is_reversal(row["journal_id"]))
        }
        if wallet_ids := [entry for key, entry in entry_ids.items() if key.endswith("-wallet")]:
            known_ids = self._people.distinct("_id", {"_id": {"$in": wallet_ids}})
            owners |= {volunteer_id: volunteer_id for volunteer_id in known_ids}
        return {key: owners[entry] for key, entry in entry_ids.items() if entry in owners}

    def stored_rows(
        self,
        records: Mapping[str, Sequence[str]],
        import_id: str,
        session: ClientSession | None = None,
    ) -> dict[str, list[StoredRow]]:
        """Return the approved and pending rows that other imports have for each volunteer.

        They include those of the volunteer's other ``records`` and earlier, deleted accounts.
        """
        records = self._with_deleted_accounts(records)
        stored: dict[str, list[StoredRow]] = {key: [] for ids in records.values() for key in ids}
        query = {
            "volunteer_id": {"$in": list(stored)},
            "status": {"$ne": "reversed"},
            "import_id": {"$ne": import_id},
        }
        for group in self._rows.find(query, {FIELD: 0}, session=session):
            stored[group["volunteer_id"]] += (
                StoredRow(
                    key=row["key"],
                    period=row["date"] or "",
                    title=row["title"] or "",
                    minutes=row["minutes"],
                    import_id=group["import_id"],
                    volunteer_id=group["volunteer_id"],
                    is_approved=group["status"] == "approved",
                    captions=group.get("captions", ()),
                    spans=spans_of(row),
                    approver_id=None if group.get("decided_alone") else group["approved_by"],
                )
                for row in group["rows"]
            )
        return {key: [row for item in ids for row in stored[item]] for key, ids in records.items()}

    def earlier_groups(
        self,
        records: Mapping[str, Sequence[str]],
        import_id: str,
        session: ClientSession | None = None,
    ) -> dict[str, list[EarlierGroup]]:
        """Return what other imports have for each volunteer's profiles, as ``stored_rows`` does."""
        records = self._with_deleted_accounts(records)
        found: dict[str, list[EarlierGroup]] = {key: [] for ids in records.values() for key in ids}
        query = {
            "volunteer_id": {"$in": list(found)},
            "status": {"$ne": "reversed"},
            "import_id": {"$ne": import_id},
        }
        groups = list(self._rows.find(query, {FIELD: 0}, session=session))
        import_query = {"_id": {"$in": list({group["import_id"] for group in groups})}}
        listed = self._imports.find(
            import_query, ["source", "decisions", "status"], session=session
        )
        imports = {record["_id"]: record for record in listed}
        for group in groups:
            record = imports[group["import_id"]]
            # An import can have several approvals with different terms. Each group follows its
            # approver's. A time bank's rows (``is_banked``) earn nothing, because their balance is
            # carried over instead.
            awarding = {item["by"] for item in record["decisions"] if item.get("time_credits")}
            earlier = EarlierGroup(
                import_id=group["import_id"],
                volunteer_id=group["volunteer_id"],
                source=record["source"],
                is_approved=group["status"] == "approved",
                has_earned=group["approved_by"] in awarding and not group.get("is_banked"),
                rows=group["rows"],
                carried=group.get("bank") or group.get("uncarried"),
                is_banked=group.get("is_banked", False),
                is_summary="total" in group,
                is_being_approved=record["status"] == "approving",
                compared_with=group.get("compared_with", ()),
            )
            found[group["volunteer_id"]].append(earlier)
        return {key: [row for item in ids for row in found[item]] for key, ids in records.items()}

    def list_banked_volunteers(self) -> list[str]:
        """List the profiles that have approved rows or a balance from a time bank."""
        return self._rows.distinct("volunteer_id", {"is_banked": True, "status": "approved"})

    def list_chosen(self, import_id: str) -> list[VolunteerRows]:
        """List the other imports' approved and pending groups that have ``written_as``."""
        query = {
            "written_as": {"$exists": True},
            "status": {"$ne": "reversed"},
            "import_id": {"$ne": import_id},
        }
        return list(self._rows.find(query, ["volunteer_id", "written_as", "rows"]))

    def undated_rows(self, import_id: str) -> Iterator[tuple[str, int]]:
        """Yield the title and minutes of an import's undated rows."""
        for group in self._rows.find({"import_id": import_id}, ["rows"]):
            undated = (row for row in group["rows"] if not row["date"])
            yield from ((row["title"] or "", row["minutes"]) for row in undated)

    def _with_deleted_accounts(self, records: Mapping[str, Sequence[str]]) -> dict[str, list[str]]:
        """Add each person's erased accounts, so that their hours are not imported again."""
        record_ids = [key for ids in records.values() for key in ids]
        query = {"_id": {"$in": record_ids}, "former_account_ids": {"$exists": True}}
        returned = self._people.find(query, ["former_account_ids"])
        deleted = {
            row["_id"]: [
                key
                for account in self._people.find(
                    {"_id": {"$in": row["former_account_ids"]}, "closed": "erased"},
                    ["merged_ids"],
                )
                for key in (account["_id"], *account.get("merged_ids", ()))
            ]
            for row in returned
        }
        return {
            volunteer_id: [*ids, *(account for key in ids for account in deleted.get(key, ()))]
            for volunteer_id, ids in records.items()
        }

    def submit(
        self,
        record: HoursImport,
        rows: Mapping[str, list[EarlierRow]],
        captions: Mapping[str, Set[str]],
        spellings: Mapping[str, Set[str]],
        details: Mapping[str, GroupDetails],
        session: ClientSession,
    ) -> None:
        """Append rows by volunteer, creating the import with its first batch."""
        key = record["_id"]
        self._imports.update_one(
            {"_id": key}, {"$setOnInsert": record}, upsert=True, session=session
        )
        # MongoDB inserts in bulk but upserts one by one, so look for the groups that exist.
        begun = self.find_groups(key, rows, session)
        writes: list[InsertOne[VolunteerRows] | UpdateOne] = []
        for volunteer_id, own_rows in rows.items():
            earlier = begun.get(volunteer_id) or _begin_group(key, volunteer_id)
            group = cast(VolunteerRows, {**earlier, **details[volunteer_id]})
            group["rows"] = earlier["rows"] + own_rows
            group["captions"] = _extend(earlier.get("captions", []), captions[volunteer_id])
            if volunteer_id in spellings:
                group["written_as"] = _extend(
                    earlier.get("written_as", []), spellings[volunteer_id]
                )
            if volunteer_id in begun:
                writes.append(UpdateOne({"_id": group["_id"]}, {"$set": group}))
            else:
                writes.append(InsertOne(group))
        self._rows.bulk_write(writes, session=session)

    def note_repeats(self, repeats: Iterable[tuple[str, Repeat]], session: ClientSession) -> None:
        """Add each note to the group with that id."""
        writes = [
            UpdateOne({"_id": group_id}, {"$push": {"repeated_by": repeat}})
            for group_id, repeat in repeats
        ]
        if writes:
            self._rows.bulk_write(writes, session=session)

    def list_dependent(self, import_id: str, session: ClientSession | None) -> list[HoursImport]:
        """List the imports that left out more than this one's equal rows, newest first."""
        query = {"depends_on": {"$elemMatch": {"import_id": import_id, "keeps_rows": None}}}
        return list(self._imports.find(query, session=session).sort("submitted_at", DESCENDING))

    def find_groups(
        self, import_id: str, volunteer_ids: Iterable[str], session: ClientSession
    ) -> dict[str, VolunteerRows]:
        query = {"_id": {"$in": [f"{import_id}:{key}" for key in volunteer_ids]}}
        groups = self._rows.find(query, {FIELD: 0}, session=session)
        return {group["volunteer_id"]: group for group in groups}

    def find_overlaps(self, import_id: str, session: ClientSession | None = None) -> dict[str, int]:
        """Return the minutes that the ledger leaves out as other service has them, by entry id."""
        rows = self._credits.find({"overlap.import_id": import_id}, ["overlap"], session=session)
        return {row["_id"]: row["overlap"]["minutes"] for row in rows}

    def list_overlapped_elsewhere(
        self, import_id: str, volunteer_ids: Sequence[str], session: ClientSession
    ) -> list[Document]:
        """List these volunteers' entries of other imports that have an ``overlap``."""
        query = {
            "overlap.import_id": {"$exists": True, "$ne": import_id},
            "volunteer_id": {"$in": volunteer_ids},
        }
        return list(self._credits.find(query, ["volunteer_id", "overlap"], session=session))

    def find_uncounted(self, entry_ids: Iterable[str], session: ClientSession | None) -> set[str]:
        """Return those of the entries that the ledger credits with no minutes."""
        query = {"_id": {"$in": list(entry_ids)}, "minutes": 0}
        return set(self._credits.distinct("_id", query, session=session))

    def find(self, import_id: str, session: ClientSession | None = None) -> HoursImport | None:
        return self._imports.find_one({"_id": import_id}, session=session)

    def find_many(
        self, import_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[HoursImport]:
        return list(self._imports.find({"_id": {"$in": list(import_ids)}}, session=session))

    def list_imports(self, status: Status | None = None) -> list[HoursImport]:
        """List the imports, newest first."""
        rows = self._imports.find({"status": status} if status else {})
        return list(rows.sort([("submitted_at", DESCENDING), ("_id", DESCENDING)]))

    def rows_of(self, import_id: str, after: str = "", limit: int = 0) -> Iterator[VolunteerRows]:
        """Yield an import's rows in the order of volunteer ids, starting ``after`` one."""
        # Ids are "<import id>:<volunteer id>", and ";" is the character after ":".
        query = {"_id": {"$gt": f"{import_id}:{after}", "$lt": f"{import_id};"}}
        return self._rows.find(query, {FIELD: 0}, limit=limit).sort("_id")

    def with_status(
        self,
        import_id: str,
        status: str,
        excluding: Sequence[str],
        limit: int,
        session: ClientSession | None = None,
    ) -> list[VolunteerRows]:
        """Return the groups with this status, except some volunteers'. A limit of 0 means all."""
        query = {"import_id": import_id, "status": status, "volunteer_id": {"$nin": excluding}}
        return list(self._rows.find(query, {FIELD: 0}, limit=limit, session=session))

    def has_pending_rows(self, import_id: str, volunteer_ids: Sequence[str]) -> bool:
        query = {
            "import_id": import_id,
            "status": "pending",
            "volunteer_id": {"$in": volunteer_ids},
        }
        return self._rows.find_one(query, ["_id"]) is not None

    def decide(
        self, import_id: str, status: Status, decision: Decision, session: ClientSession
    ) -> None:
        update = {"$set": {"status": status}, "$push": {"decisions": decision, **push_command_id()}}
        self._imports.update_one({"_id": import_id}, update, session=session)

    def delete_pending(self, import_id: str, session: ClientSession) -> None:
        self._rows.delete_many({"import_id": import_id, "status": "pending"}, session=session)

    def has_running(self) -> bool:
        return self._imports.find_one(_RUNNING, ["_id"]) is not None

    def lock_running(self, session: ClientSession) -> HoursImport | None:
        """Return the next import to publish, reversals first.

        Writing to all running imports makes concurrent workers conflict, so that two imports never
        credit the same row.
        """
        self._imports.update_many(_RUNNING, {"$inc": {"locks": 1}}, session=session)
        # In descending order, "reversing" comes before "approving".
        order = [("status", DESCENDING), ("_id", ASCENDING)]
        return self._imports.find_one(_RUNNING, sort=order, session=session)

    def save_step(
        self,
        record: HoursImport,
        groups: Sequence[VolunteerRows],
        events: Mapping[str, OutboxEntry],
        session: ClientSession,
    ) -> None:
        """Save a locked import and its changed rows. A group with nothing left is deleted.

        ``events`` has one for each group that is not pending, by group id. An approval may drop a
        group's ``bank``, which ``$set`` alone would leave in the stored document.
        """
        self._imports.replace_one({"_id": record["_id"]}, record, session=session)
        if emptied := [group["_id"] for group in groups if is_empty(group)]:
            self._rows.delete_many({"_id": {"$in": emptied}}, session=session)
        writes = []
        for group in filterfalse(is_empty, groups):
            update: Document = {"$set": group}
            if event := events.get(group["_id"]):
                update["$push"] = {FIELD: event}
            if "is_banked" in group and "bank" not in group:
                update["$unset"] = {"bank": ""}
            writes.append(UpdateOne({"_id": group["_id"]}, update, upsert=True))
        if writes:
            self._rows.bulk_write(writes, session=session)
