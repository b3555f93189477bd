"""Running counts of the ledger, which follow its blocks and so add no cost to crediting.

counted_subjects   _id (see domain/counts.py), amounts, places (their keys), and any volunteer_id
counted_blocks     _id = a chain; number, its last block that is in the subjects and the series

A reader adds the few blocks that are not counted yet, so the figures are always the ledger's.
"""

from collections.abc import Container, Iterable, Iterator, Mapping, Sequence
from functools import cache
from itertools import chain, islice
from typing import cast

from pymongo import IndexModel, InsertOne, ReplaceOne
from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.core.ledger.domain.blocks import Block, block_id, block_journal_ids
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.store.chains import RECORD
from services.hours.oversight.ledger_audit.store.scans import MATCH_HEADS, as_heads, heads
from services.hours.reporting.statistics.domain.counts import (
    JOURNAL_FIELDS,
    Amounts,
    Subjects,
    combine,
    count_journals,
    host_of,
    tally_changes,
)
from shared.office.overview.series import Tally
from shared.office.overview.store import COLLECTION as SERIES
from shared.office.overview.store import StoredSeries, find_outdated, locator
from shared.replicas.moves import current_paths
from shared.storage import joint_reads
from shared.storage.format import Progress
from shared.storage.mongo import Db, Document, transaction

SUBJECTS = "counted_subjects"
POSITIONS = "counted_blocks"
INDEXES = {SUBJECTS: [IndexModel("places", name="places")]}
_BATCH_SIZE = 500

Changes = Mapping[str, tuple[Amounts, Amounts]]
"""Subjects' old and new amounts."""


class LedgerCounts:
    """Keeps the subjects and the series equal to the journals."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._journals = database[RECORD.journals]
        self._subjects = database[SUBJECTS]
        self._positions = database[POSITIONS]
        self.series = StoredSeries(database)

    def catch_up(self) -> int:
        """Count the blocks written so far, and return their number. Safe to interrupt."""
        done = 0
        for blocks in self._uncounted_blocks():
            self._count_blocks(blocks)
            done += len(blocks)
        return done

    def _uncounted_blocks(self) -> Iterator[list[Block]]:
        """Yield runs of one chain's blocks, each with about a batch of journals."""
        reads = [joint_reads.find(POSITIONS, {}), joint_reads.find(RECORD.accounts, MATCH_HEADS)]
        positions, head_rows = joint_reads.read_together(self._database, reads)
        counted = {row["_id"]: row["number"] for row in positions}
        for name, head in as_heads(head_rows).items():
            for after in range(counted.get(name, 0), head.number, _BATCH_SIZE):
                last = min(after + _BATCH_SIZE, head.number)
                query = {"_id": {"$gt": block_id(name, after), "$lte": block_id(name, last)}}
                rows = self._journals.find(query, ["chain", "number", "count", "names"])
                yield from _in_runs(cast("list[Block]", list(rows.sort("_id"))))

    def _count_blocks(self, blocks: Sequence[Block]) -> None:
        added = self._count(self._journals_in(blocks, {}))
        key = {"_id": blocks[0]["chain"]}

        def save(session: ClientSession) -> None:
            position = self._positions.find_one(key, session=session) or {"number": 0}
            if position["number"] == blocks[0]["number"] - 1:  # else another worker was quicker
                last = {"number": blocks[-1]["number"]}
                self._positions.replace_one(key, last, upsert=True, session=session)
                self._save(self._with_stored(added, session), session)

        transaction(self._database, save)

    def _journals_in(self, blocks: Sequence[Block], match: Document) -> Iterable[Document]:
        ids = [key for block in blocks for key in block_journal_ids(block)]
        query = {"_id": {"$in": ids}, **match}
        return self._journals.find(query, JOURNAL_FIELDS, batch_size=len(ids) + 1)

    def _count(self, journals: Iterable[Document]) -> Subjects:
        locate = locator(self._database)
        paths = dict[str, str]()

        def with_known_paths(rows: Iterator[Document]) -> Iterator[Document]:
            while batch := list(islice(rows, _BATCH_SIZE)):
                unknown = {row["organisation_path"] for row in batch} - paths.keys()
                paths.update(current_paths(self._database, unknown))
                yield from batch

        # A journal has the path at the time of writing. Map it to today's path, and that to the
        # path in the journal's year, which is the location's first four characters.
        location_of = cache(lambda location: locate(location[:4] + paths[location[4:]]))
        return count_journals(with_known_paths(iter(journals)), location_of)

    def _with_stored(self, added: Subjects, session: ClientSession | None = None) -> Changes:
        stored: Subjects = {key: {} for key in added}
        keys = iter(added)
        while batch := list(islice(keys, _BATCH_SIZE)):
            rows = self._subjects.find({"_id": {"$in": batch}}, ["amounts"], session=session)
            stored |= {row["_id"]: row["amounts"] for row in rows}
        return {
            key: (old, combine([*old.items(), *added[key].items()])) for key, old in stored.items()
        }

    def _save(self, changes: Changes, session: ClientSession | None) -> None:
        writes = (_build_write(key, old, new) for key, (old, new) in changes.items() if new)
        while batch := list(islice(writes, _BATCH_SIZE)):
            self._subjects.bulk_write(batch, ordered=False, session=session)
        if emptied := [key for key, (_, new) in changes.items() if not new]:
            self._subjects.delete_many({"_id": {"$in": emptied}}, session=session)
        self.series.add(tally_changes(changes.values()), session)

    def count_latest(self, match: Document) -> Subjects:
        """Sum the matching journals that ``catch_up`` has yet to count."""
        runs = (self._journals_in(blocks, match) for blocks in self._uncounted_blocks())
        return self._count(chain.from_iterable(runs))

    def tally_latest(self, organisation_ids: Sequence[str]) -> Tally:
        """Return what these organisations' series still lack. Read both in one snapshot."""
        latest = self.count_latest({"organisation_id": {"$in": organisation_ids}})
        return tally_changes(self._with_stored(latest).values())

    def list_volunteer_ids(
        self, host_ids: Sequence[str], first_year: int, last_year: int
    ) -> list[str]:
        """List everyone who has an unreversed credit at these organisations in these years.

        The ledger is indexed by volunteer, so these ids lead to the organisations' journals. The
        list may include others.
        """
        # Read the latest first: ``catch_up`` may move them into the subjects meanwhile.
        latest = self.count_latest({"organisation_id": {"$in": host_ids}})
        ids = {key.partition("|volunteer|")[2] for key in latest} - {""}
        if query := match_volunteers_at(self._subjects, host_ids, range(first_year, last_year + 1)):
            ids.update(self._subjects.distinct("volunteer_id", query))
        return sorted(ids)

    def follow_moves(self) -> int:
        """Count subjects where each year's tree now puts them, and return how many moved."""
        locations = find_outdated(self._database, self._subjects.distinct("places"))
        total = 0

        def relocate(old: Amounts) -> tuple[Amounts, Amounts]:
            return old, combine(
                (locations.get(location, location), old[location]) for location in old
            )

        def move_batch(session: ClientSession) -> int:
            query = {"places": {"$in": [*locations]}}
            rows = self._subjects.find(query, ["amounts"], limit=_BATCH_SIZE, session=session)
            self._save(changes := {row["_id"]: relocate(row["amounts"]) for row in rows}, session)
            return len(changes)

        while locations and (moved := transaction(self._database, move_batch)):
            total += moved
        return total

    def list_years(self) -> list[str]:
        """List the years in which the ledger has issued hours."""
        months = self._database[RECORD.accounts].distinct("month")
        return sorted({month[:4] for month in months if month[:4].isdigit()})

    def recount(self, year: str) -> Subjects:
        """Sum all of a year's journals. Their check-ins are at most a month outside it."""
        # A volume is the UTC month of the check-in. For 2026, read 202512 to 202701.
        volumes = {"$gte": (int(year) - 1) * 100 + 12, "$lte": (int(year) + 1) * 100 + 1}
        query = {
            "$or": [{"volume": volumes}, {"volume": IMPORTED_VOLUME}],
            "lines.account": {"$regex": f"^issued:.*:{year}"},
        }
        return self._count(self._journals.find(query, JOURNAL_FIELDS))

    def rebuild_series(self, progress: Progress) -> None:
        """Derive the series afresh from the subjects. Nothing else may write meanwhile."""
        self._database[SERIES].delete_many({})
        years = self.list_years()
        for done, year in enumerate(years, 1):
            query = {"_id": {"$regex": f"^{year}[|]"}}
            rows = self._subjects.find(query, ["amounts"], batch_size=_BATCH_SIZE)
            self.series.add(tally_changes(({}, row["amounts"]) for row in rows), None)
            progress(done, len(years))

    def rebuild(self, progress: Progress = lambda _, __: None) -> None:
        """Count everything afresh. Nothing else may write meanwhile."""
        for name in (SUBJECTS, POSITIONS, SERIES):
            self._database[name].delete_many({})
        for done, year in enumerate(years := self.list_years(), 1):
            self._save({key: ({}, new) for key, new in self.recount(year).items()}, None)
            progress(done, len(years))
        for name, head in heads(self._database, RECORD).items():
            self._positions.insert_one({"_id": name, "number": head.number})


def match_volunteers_at(
    subjects: Collection[Document], host_ids: Iterable[str], years: Container[int]
) -> Document | None:
    """Build the filter for the subjects of those who served at these hosts, or None if none did."""
    hosts = set(host_ids)
    locations = [
        location
        for location in subjects.distinct("places")
        if int(location[:4]) in years and host_of(location) in hosts
    ]
    if not locations:
        return None
    return {"places": {"$in": locations}, "volunteer_id": {"$exists": True}}


def _in_runs(blocks: Sequence[Block]) -> Iterator[list[Block]]:
    run = []
    size = 0
    for block in blocks:
        run.append(block)
        size += block["count"]
        if size >= _BATCH_SIZE or block is blocks[-1]:
            yield run
            run = []
            size = 0


def _build_write(
    key: str, old: Amounts, new: Amounts
) -> InsertOne[Document] | ReplaceOne[Document]:
    row: Document = {"_id": key, "places": sorted(new), "amounts": new}
    if volunteer_id := key.partition("|volunteer|")[2]:
        row["volunteer_id"] = volunteer_id
    return ReplaceOne({"_id": key}, row) if old else InsertOne(row)
