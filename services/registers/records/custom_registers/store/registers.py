"""The collections of custom registers.

custom_registers  see Register; ``writes`` makes every write to a row conflict with a definition's
custom_rows       register_id, and the fields in domain/rows.py
custom_sums       register_id, the fields of a SumKey, and ``amounts`` by column key
custom_reads      the log of registers that name people: register_id, action, row_id
"""

from collections.abc import Mapping, Sequence
from typing import cast

from bson import Decimal128
from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.registers import ROW_COUNT
from services.registers.core.figures.store.register_sums import SUMS
from services.registers.records.custom_registers.domain.definitions import (
    MAX_ROWS,
    Register,
    is_about_people,
)
from services.registers.records.custom_registers.domain.errors import RegisterFull
from services.registers.records.custom_registers.domain.past import Row
from services.registers.records.custom_registers.domain.rows import sum_changes
from shared.cases.indexes import HISTORY, HISTORY_LENGTH
from shared.cases.refusals import NoSuchCase
from shared.refusal import Changed
from shared.storage.audit import RETENTION_SECONDS, AuditLog
from shared.storage.expiry import ExpiryIndex
from shared.storage.format import Progress
from shared.storage.indexes import Indexes
from shared.storage.joint_reads import Read, read_together
from shared.storage.mongo import Db, Document
from shared.storage.rows import NEWEST_FIRST, indexes_by
from shared.storage.subtrees import in_subtrees

REGISTERS = "custom_registers"
ROWS = "custom_rows"
READS = "custom_reads"
INDEXES: Indexes = {
    REGISTERS: [*indexes_by("organisation_id"), IndexModel("deleted_keys", name="deleted")],
    ROWS: [
        IndexModel(
            ["register_id", *NEWEST_FIRST, "organisation_id", "status", "day"], name="newest"
        ),
        IndexModel(["register_id", "organisation_id", *NEWEST_FIRST, "title"], name="titled"),
        IndexModel(["title", "register_id"], name="title"),
        IndexModel("organisation_path", name="path"),
        IndexModel("_digests", name="digests"),
        IndexModel("_people.volunteer_id", name="people", sparse=True),
    ],
    SUMS: [IndexModel(["register_id", "period", "organisation_id"], name="period")],
    READS: [
        IndexModel(["register_id", ("_id", -1)], name="register"),
        ExpiryIndex("at", RETENTION_SECONDS, name="expiry"),
    ],
}


class CustomRegisters:
    """Definitions, bulk work on rows and the upkeep of their sums. It checks no permissions."""

    def __init__(self, database: Db) -> None:
        self._registers = database[REGISTERS]
        self._rows = database[ROWS]
        self._sums = database[SUMS]
        self.reads = AuditLog(database, READS)

    def get(self, register_id: str, session: ClientSession | None = None) -> Register:
        if register := self._registers.find_one({"_id": register_id}, session=session):
            return cast(Register, register)
        raise NoSuchCase

    def defined_by(
        self, organisation_ids: Sequence[str], session: ClientSession | None = None
    ) -> list[Register]:
        """List these organisations' registers, oldest first, also retired ones."""
        rows = self._registers.find({"organisation_id": {"$in": organisation_ids}}, session=session)
        return cast(list[Register], [*rows.sort([("at", 1), ("_id", 1)])])

    def find_rows(
        self, query: Document, limit: int = 0, session: ClientSession | None = None
    ) -> list[Document]:
        return [*self._rows.find(query, limit=limit, session=session)]

    def count_rows(self, organisation_ids: Mapping[str, Sequence[str]]) -> dict[str, int]:
        """Count each register's valid rows in its given organisations, in one round trip."""
        reads = []
        for key, ids in organisation_ids.items():
            query = {"register_id": key, "organisation_id": {"$in": ids}, "status": {"$ne": "void"}}
            reads.append(Read(ROWS, [{"$match": query}, {"$count": "rows"}]))
        results = read_together(self._rows.database, reads)
        return {
            key: sum(group["rows"] for group in groups)
            for key, groups in zip(organisation_ids, results, strict=True)
        }

    def find_titled(self, query: Document, limit: int) -> list[Document]:
        """Search some registers and organisations, comparing titles within the index."""
        return [*self._rows.find(query, limit=limit, hint="titled")]

    def insert_rows(
        self, register: Register, rows: Sequence[Document], session: ClientSession
    ) -> None:
        self.count_change(register, (), rows, session)
        self._rows.insert_many(rows, session=session)

    def delete_rows(self, register: Register, ids: Sequence[str], session: ClientSession) -> None:
        """Delete rows without files. A register that is left empty can be redefined freely."""
        query = {"_id": {"$in": [*ids]}}
        rows = self.find_rows(query, session=session)
        self.count_change(register, rows, (), session)
        self._rows.delete_many(query, session=session)
        if edited := [f"{ROWS}/{row['_id']}/" for row in rows if row[HISTORY_LENGTH]]:
            self._rows.database[HISTORY].delete_many(in_subtrees("_id", edited), session=session)
        own = {"register_id": register["_id"]}
        if not self.find_rows(own, 1, session):
            self._sums.delete_many(own, session=session)
            unused: Document = {"$set": {"used_keys": []}}
            self._registers.update_one({"_id": register["_id"]}, unused, session=session)

    def count_change(
        self,
        register: Register,
        before: Sequence[Row],
        after: Sequence[Row],
        session: ClientSession,
    ) -> None:
        """Update the row count, used columns and sums for rows replaced by ``after``.

        Raises RegisterFull, or Changed if the definition has changed since ``register`` was read.
        """
        old, new = (sum(row["status"] != "void" for row in rows) for rows in (before, after))
        keys = (column["key"] for column in register["columns"])
        used = [ROW_COUNT, *(key for key in keys if any(row.get(key) for row in after))]
        stored = self._registers.find_one_and_update(
            {"_id": register["_id"], "revision": register["revision"]},
            {
                "$inc": {"row_count": new - old, "writes": 1},
                "$addToSet": {"used_keys": {"$each": used}},
            },
            ["row_count"],
            session=session,
        )
        if stored is None:
            raise Changed
        if stored["row_count"] + new - old > MAX_ROWS:
            raise RegisterFull(limit=f"{MAX_ROWS:,}")
        writes = [
            UpdateOne(
                {"_id": "/".join((register["_id"], *key))},
                {
                    "$setOnInsert": {"register_id": register["_id"], **key._asdict()},
                    "$inc": {f"amounts.{name}": Decimal128(amounts[name]) for name in amounts},
                },
                upsert=True,
            )
            for key, amounts in sum_changes(register, before, after).items()
        ]
        if writes:
            self._sums.bulk_write(writes, ordered=False, session=session)


def mark_registers_about_people(database: Db, _: Progress) -> None:
    """Migration: mark what saving would mark, such as an older register with a column 被走访人."""
    registers = database[REGISTERS]
    for register in [*registers.find({"names_people": False}, ["columns"])]:
        if any(map(is_about_people, register["columns"])):
            registers.update_one({"_id": register["_id"]}, {"$set": {"names_people": True}})
