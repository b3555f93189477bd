"""The indicators that offices define (collection ``indicators``), and their values as fact rows.

title, english, unit, kind, numerator, denominator, confidential: see ``Indicator``
is_used   values have been written, so the unit and kind are fixed

The presets are not stored. A record that supplies values, such as the answer to a notice, is their
source, and its rows have the ids "<source id>-<indicator key>".

A value's row has ``what`` "reported" and the indicator's key as ``kind``. An office's indicator has
its record's id as its key.
"""

from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime
from decimal import Decimal

from pymongo.client_session import ClientSession

from services.registers.core.figures.domain.entries import Entry, entry_row
from services.registers.core.figures.domain.figures import Figure, Period
from services.registers.core.figures.domain.indicators import CONFIDENTIAL, INDICATORS, Indicator
from services.registers.core.figures.domain.rows import Line
from services.registers.core.figures.store import rows
from services.registers.core.figures.store.rollups import field_expression
from shared.contracts.envelope import format_instant
from shared.storage.joint_reads import Read, find, read_together
from shared.storage.mongo import Db, Document
from shared.storage.rows import indexes_by
from shared.storage.subtrees import in_subtrees

COLLECTION = "indicators"
INDEXES = {COLLECTION: indexes_by("organisation_id")}
_ENTRY_FIELDS = (
    *("kind", "day", "path", "people", "fen", "value", "meaning", "first", "is_total"),
    *("at", "url", "includes_merged"),
)


def at_paths(paths: Iterable[str]) -> Document:
    """Return the filter for the rows of exactly these organisations."""
    return {"path": {"$in": sorted(paths)}}


def spanning(roots: Sequence[str]) -> Document:
    """Return a filter for these subtrees and those between them. One range is quicker than many."""
    # A path ends with "/" and "0" is the next character, so "/a/b0" sorts after all of "/a/b/".
    return {"path": {"$gte": min(roots), "$lt": max(roots)[:-1] + "0"}}


class Indicators:
    """Definitions by key or organisation, and the fact rows that hold their values."""

    def __init__(self, database: Db) -> None:
        self._definitions = database[COLLECTION]
        self._rows = database[rows.COLLECTION]
        self._lines = rows.Lines(database)

    def get_many(
        self, keys: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Indicator]:
        """Return the presets and definitions with these keys, also retired ones."""
        wanted = list(keys)
        own = [key for key in wanted if key not in INDICATORS]
        defined = self._find({"_id": {"$in": own}}, session) if own else []
        known = INDICATORS | {indicator.key: indicator for indicator in defined}
        return {key: known[key] for key in wanted if key in known}

    def defined_by(
        self, organisation_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[Indicator]:
        """List these organisations' definitions, oldest first, also retired ones."""
        return self._find({"organisation_id": {"$in": [*organisation_ids]}}, session)

    def confidential_keys(self, session: ClientSession | None = None) -> frozenset[str]:
        """Return the keys of all indicators whose entries are confidential."""
        defined = self._definitions.distinct("_id", {"confidential": True}, session=session)
        return CONFIDENTIAL.union(defined)

    def _find(self, query: Document, session: ClientSession | None) -> list[Indicator]:
        records = list(self._definitions.find(query, session=session).sort([("at", 1), ("_id", 1)]))
        has_ratios = any(record["kind"] == "ratio" for record in records)
        confidential = self.confidential_keys(session) if has_ratios else frozenset()
        return [
            Indicator(
                key=record["_id"],
                zh=record["title"],
                en=record.get("english") or record["title"],
                unit=record["unit"],
                kind=record["kind"],
                confidential=bool(record.get("confidential"))
                or bool({record.get("numerator"), record.get("denominator")} & confidential),
                numerator=record.get("numerator") or "",
                denominator=record.get("denominator") or "",
                organisation_id=record["organisation_id"],
                is_retired=record["status"] == "retired",
                register_id=record.get("register_id", ""),
                column=record.get("column", ""),
            )
            for record in records
        ]

    def set_used(self, keys: Iterable[str], session: ClientSession) -> None:
        """Fix the unit and kind of these indicators, because values or targets now rely on them."""
        if own := [key for key in keys if key not in INDICATORS]:
            unused = {"_id": {"$in": own}, "is_used": {"$ne": True}}
            self._definitions.update_many(unused, {"$set": {"is_used": True}}, session=session)

    def put_values(
        self,
        source_id: str,
        values: Mapping[str, Decimal | None],
        *,
        path: str,
        period: Period,
        is_total: bool,
        at: datetime,
        session: ClientSession,
        url: str = "",
    ) -> None:
        """Replace a source's values, by indicator key, within the caller's transaction.

        Each is the whole figure of the organisation at ``path`` for the period, or its stock on the
        last day. A total includes the organisations below and the records; the organisation's own
        work is added to those. None and ratios write nothing. ``url`` is the source's page.
        """
        indicators = self.get_many(values, session)
        new_year = f"{period.last[:4]}-01-01"
        after: dict[str, Line | None] = {}
        for key, value in values.items():
            indicator = indicators[key]
            row_id = f"{source_id}-{key}"
            if value is not None and indicator.kind != "ratio":
                # A period from 1 January is a running total, even for an indicator of amounts.
                # ``span`` is the entry's (meaning, first day).
                meaning = "running" if period.first <= new_year else "amount"
                span = ("stock", "") if indicator.kind == "stock" else (meaning, period.first)
                entry = Entry(path, period.last, value, *span, is_total, format_instant(at))
                after[row_id] = entry_row(row_id, indicator, entry) | {"url": url}
        self.set_used(indicators, session)
        before = self._source_rows(source_id, session)
        self._lines.put(before, dict.fromkeys(before) | after, session)

    def withdraw_values(self, source_id: str, session: ClientSession) -> None:
        """Delete what ``put_values`` wrote for a source."""
        before = self._source_rows(source_id, session)
        self._lines.put(before, dict.fromkeys(before), session)

    def _source_rows(self, source_id: str, session: ClientSession) -> dict[str, Line]:
        # "." is the character after "-", so the range is all ids that start with "<source id>-".
        query = {"_id": {"$gt": f"{source_id}-", "$lt": f"{source_id}."}, "what": "reported"}
        found = self._rows.find(query, session=session)
        # Leave out the rows of another source whose id merely starts with this one's.
        return {row["_id"]: row for row in found if row["_id"] == f"{source_id}-{row['kind']}"}

    def lock(self, name: str, session: ClientSession) -> None:
        """Make concurrent transactions that lock the same name conflict, so that one retries.

        Call it before checking for records that another transaction may be inserting. MongoDB
        detects only writes to the same document, so both insert and delete one.
        """
        lock = {"_id": f"indicators-lock-{name}"}
        self._rows.insert_one(lock, session=session)
        self._rows.delete_one(lock, session=session)

    def unstated_rows(self, paths: Iterable[str]) -> list[Line]:
        """Return these subtrees' rows without a meaning, except those of preset amounts."""
        amounts = [key for key, preset in INDICATORS.items() if preset.kind == "amount"]
        query = {"what": "reported", "kind": {"$nin": amounts}, "meaning": {"$in": [None, ""]}}
        return list(self._rows.find(query | in_subtrees("path", paths), ["kind", "day", "path"]))

    def entry_rows(
        self,
        keys: Iterable[str],
        days: Period,
        organisations: Document,
        session: ClientSession | None = None,
    ) -> list[Line]:
        """Return the rows of these indicators, including confidential ones."""
        query = _match_entries(keys, days, organisations)
        return list(self._rows.find(query, _ENTRY_FIELDS, session=session))

    def entry_rows_together(
        self, requests: Iterable[tuple[set[str], Period]], organisations: Document
    ) -> list[Line]:
        """Return the ``entry_rows`` of several sets of indicators, in one round trip."""
        fields = dict.fromkeys(_ENTRY_FIELDS, 1)
        reads = [
            find(self._rows.name, _match_entries(keys, days, organisations), fields)
            for keys, days in requests
            if keys
        ]
        return [row for rows in read_together(self._rows.database, reads) for row in rows]

    def record_sums(self, queries: Sequence[tuple[Figure, Document]]) -> list[list[Document]]:
        """Sum each figure's matching rows as {path, day, value}, in one round trip.

        A distinct count is also grouped by ``who``.
        """
        reads = []
        for figure, match in queries:
            aggregate, _, field = figure.aggregate.partition(":")
            group = {"path": "$path", "day": "$day"}
            group |= {"who": "$who"} if aggregate == "different" else {}
            value = {"$sum": field_expression(field) if aggregate == "sum" else 1}
            pipeline = [{"$match": match}, {"$group": {"_id": group, "value": value}}]
            reads.append(Read(self._rows.name, pipeline))
        return [
            [{**row["_id"], "value": row["value"]} for row in sums]
            for sums in read_together(self._rows.database, reads)
        ]

    def closing_days(self, organisation_ids: Iterable[str]) -> dict[str, str]:
        """Return the day on which each of these organisations was closed, if it was."""
        # Each organisation has a fact row under its own id, in which ``until`` is its closing day.
        query = {"_id": {"$in": [*organisation_ids]}, "until": {"$exists": True}}
        return {row["_id"]: row["until"] for row in self._rows.find(query, ["until"])}


def _match_entries(keys: Iterable[str], days: Period, organisations: Document) -> Document:
    period = {"$gte": days.first, "$lte": days.last}
    return {"what": "reported", "kind": {"$in": [*keys]}, **organisations, "day": period}
