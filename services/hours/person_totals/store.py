"""Query the data for the table of hours by person.

Hours come from the running counts, which statistics/domain/counts.py describes. A volunteer's home
is the organisation to which she belongs.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from typing import Literal, NamedTuple

from services.hours.certificates.domain.period import DateRange
from services.hours.corrections.store.submissions import BACK_ENTRIES
from services.hours.held_hours.store import COLLECTION as HELD_ATTENDANCES
from services.hours.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.ledger.domain.times import to_epoch_minute
from services.hours.ledger.store.accounts import COLLECTION as ACCOUNTS
from services.hours.ledger.store.approvals import COLLECTION as APPROVALS
from services.hours.ledger.store.journals import COLLECTION as JOURNALS
from services.hours.person_totals.domain.periods import bounds
from services.hours.person_totals.domain.table import Sums
from services.hours.person_totals.domain.tree import host_of
from services.hours.public_notices.store import LISTED, NOTICES
from services.hours.statistics.domain.counts import Amounts
from services.hours.statistics.store.counts import SUBJECTS
from services.hours.statistics.store.memberships import REGISTRATIONS
from shared.contracts.envelope import format_instant
from shared.office.outstanding.backlogs import OFFICE_LEVELS
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_BATCH_SIZE = 50_000
_PERSON = (
    *("name", "number", "organisation_id", "organisation_path", "team_ids", "closed"),
    *("birth_date", "adult", "stated_age", "merged_ids", "merge_chain"),
)


class Selection(NamedTuple):
    """The hours of some hosts, or of some volunteers."""

    field: Literal["organisation_id", "volunteer_id"]
    ids: Sequence[str]
    host_paths: Sequence[str] = ()
    """The hosts' current paths, by which an index skips other offices' records."""

    @property
    def is_of_hosts(self) -> bool:
        return self.field == "organisation_id"

    def query(self, prefix: str = "") -> Document:
        return {prefix + self.field: {"$in": list(self.ids)}}


class Part(NamedTuple):
    """A part of one volunteer's sums at one host."""

    volunteer_id: str
    host_id: str
    sums: Sums


class LeftOut(NamedTuple):
    waiting: int
    """Held attendances, undecided back-entries and hours over a daily limit, in the period."""
    filed: int
    """The part of ``waiting`` that is back-entries."""
    undated: int
    """Imported hours that have no date."""


def _read_undated(selection: Selection) -> Document:
    """Build the ``$unionWith`` argument that reads the imported minutes without a date."""
    if selection.is_of_hosts:
        accounts = {"month": "undated", **selection.query()}
        issued = {"undated": {"$multiply": ["$minutes", -1]}}
        return {"coll": ACCOUNTS, "pipeline": [{"$match": accounts}, {"$project": issued}]}
    journals = {"volume": IMPORTED_VOLUME, "date": None, **selection.query()}
    credited = {"undated": {"$first": "$lines.minutes"}}
    return {"coll": JOURNALS, "pipeline": [{"$match": journals}, {"$project": credited}]}


class PersonTotals:
    """Read-only queries."""

    def __init__(self, database: Db) -> None:
        self._database = database
        self._journals = database[JOURNALS]

    def counted_subjects(self, selection: Selection, year: int) -> Iterator[tuple[str, Amounts]]:
        """Yield the id and amounts of each selected volunteer's year, with those of other hosts."""
        subjects = self._database[SUBJECTS]
        if selection.is_of_hosts:
            hosts = set(selection.ids)
            locations = [
                location
                for location in subjects.distinct("places")
                if location.startswith(str(year)) and host_of(location) in hosts
            ]
            if not locations:
                return
            query: Document = {"places": {"$in": locations}, "volunteer_id": {"$exists": True}}
        else:
            query = {"_id": {"$in": [f"{year}|volunteer|{key}" for key in selection.ids]}}
        for row in subjects.find(query, ["amounts"], batch_size=_BATCH_SIZE):
            yield row["_id"], row["amounts"]

    def on_notice(
        self, selection: Selection, days: DateRange, zone: tzinfo, now: datetime
    ) -> Iterator[Part]:
        """Yield the ``notice_due`` of each credit whose public notice has not ended."""
        query: Document = {"waiting": None, "due": {"$gt": now}, **LISTED}
        if selection.is_of_hosts:
            query["organisation_path"] = {"$in": list(selection.host_paths)}
            index = "subtree"  # a cached plan with "due" would read every county's notices
        else:
            query |= selection.query("lines.")
            index = "due"
        batches = self._database[NOTICES].find(query, ["due", "lines.journal_id"], hint=index)
        ends = {line["journal_id"]: batch["due"] for batch in batches for line in batch["lines"]}
        if not ends:
            return
        start, end = map(to_epoch_minute, bounds(days, zone))
        query = {"_id": {"$in": list(ends)}, "day": {"$gte": start, "$lt": end}}
        fields = ["volunteer_id", "organisation_id"]
        for row in self._journals.find(query | selection.query(), fields, batch_size=_BATCH_SIZE):
            sums = Sums(notice_due=ends[row["_id"]])
            yield Part(row["volunteer_id"], row["organisation_id"], sums)

    def left_out_minutes(self, selection: Selection, days: DateRange, zone: tzinfo) -> LeftOut:
        """Sum in one query the minutes that a table leaves out."""
        start, end = bounds(days, zone)
        instants = {"$gte": format_instant(start), "$lt": format_instant(end)}
        held = {"event.data.shift_start": instants, **selection.query("event.data.")}
        filed = {"decision.at": None, "status": "filed", **selection.query()}
        filed["corrects"] = None  # the hours that such a line corrects are in the table
        filed["shift_start"] = {"$gte": start, "$lt": end}
        length = {"startDate": "$check_in_at", "endDate": "$check_out_at", "unit": "minute"}
        long_days = {"waiting": True, "date": {"$gte": str(days.first), "$lte": str(days.last)}}
        stints = selection.query("claims." if selection.is_of_hosts else "")
        extra: list[Document] = [{"$match": long_days}, {"$unwind": "$claims"}, {"$match": stints}]
        back_entries = [{"$match": filed}, {"$project": {"filed": {"$dateDiff": length}}}]
        over_limit = [*extra, {"$project": {"minutes": "$claims.held"}}]
        stages: list[Document] = [
            {"$match": held},
            {"$project": {"minutes": 1}},
            {"$unionWith": {"coll": BACK_ENTRIES, "pipeline": back_entries}},
            {"$unionWith": {"coll": APPROVALS, "pipeline": over_limit}},
        ]
        sums = {name: {"$sum": f"${name}"} for name in ("minutes", "filed", "undated")}
        stages += [{"$unionWith": _read_undated(selection)}, {"$group": {"_id": None, **sums}}]
        row: Document = next(self._database[HELD_ATTENDANCES].aggregate(stages), {})
        filed_minutes = row.get("filed", 0)
        return LeftOut(row.get("minutes", 0) + filed_minutes, filed_minutes, row.get("undated", 0))

    def has_towns(self, path: str) -> bool:
        """Return whether offices below the organisation make tables of their own."""
        below = in_subtrees("path", [path])["path"] | {"$ne": path}
        query = {"path": below, "level": {"$in": OFFICE_LEVELS}}
        return self._database["organisations"].find_one(query, ["_id"]) is not None

    def people(self, volunteer_ids: Sequence[str]) -> dict[str, Document]:
        query = {"_id": {"$in": list(volunteer_ids)}}
        rows = self._database["people"].find(query, _PERSON, batch_size=_BATCH_SIZE)
        return {row["_id"]: row for row in rows}

    def current_members(self, organisation_ids: Sequence[str]) -> dict[str, str]:
        """Return the id of the organisation of each of these organisations' volunteers."""
        query = {"organisation_id": {"$in": list(organisation_ids)}}
        rows = self._database["people"].find(query, ["organisation_id"], batch_size=_BATCH_SIZE)
        return {row["_id"]: row["organisation_id"] for row in rows}

    def homes_of(self, volunteer_ids: Sequence[str], year: int) -> dict[str, str]:
        """Return the id of each volunteer's organisation at the end of ``year``."""
        earlier_ids = self._earlier_profile_ids(year)
        profile_ids = {key: earlier_ids.get(key, key) for key in volunteer_ids}
        homes = self._homes({"_id": {"$in": [*profile_ids.values()]}}, year, {})
        return {key: homes[profile] for key, profile in profile_ids.items() if profile in homes}

    def members_of(self, organisation_ids: Sequence[str], year: int) -> dict[str, str]:
        """Return ``homes_of`` everyone who belonged to these organisations."""
        members = self._homes({}, year, {"home": {"$in": list(organisation_ids)}})
        for kept_id, earlier_id in self._earlier_profile_ids(year).items():
            members.pop(kept_id, None)
            if earlier_id in members:
                members[kept_id] = members[earlier_id]
        return members

    def _earlier_profile_ids(self, year: int) -> dict[str, str]:
        """Map each kept profile that is newer than ``year`` to the duplicate that she had before.

        Suppose that a volunteer of village A registers again in village B in 2027, and her old
        profile is merged into the new one. Her hours of 2026 move with it, but stay in A's table.
        """
        merged = {"status": "left", "merge_chain.0": {"$exists": True}}
        duplicates = self._database["people"].find(merged, ["merge_chain"], batch_size=_BATCH_SIZE)
        # A chain lists the profiles that a duplicate is merged into, ending with the kept one.
        chains = {row["_id"]: row["merge_chain"] for row in duplicates}
        if not chains:
            return {}
        query = {"_id": {"$in": [*chains, *(chain[-1] for chain in chains.values())]}}
        rows = self._database[REGISTRATIONS].find(query, ["at", "year"], batch_size=_BATCH_SIZE)

        def precedence(row: Document) -> tuple[bool, int, float]:
            """Prefer profiles that existed in ``year``, nearest to the kept one, then by age."""
            is_newer = row.get("year", 0) > year
            distance = 0 if is_newer else len(chains.get(row["_id"], ()))
            return is_newer, distance, row["at"].timestamp() if row.get("at") else 0

        chosen: dict[str, str] = {}
        for row in sorted(rows, key=precedence):
            kept_id = chains.get(row["_id"], [row["_id"]])[-1]
            chosen.setdefault(kept_id, row["_id"])
        return {kept_id: key for kept_id, key in chosen.items() if key != kept_id}

    def _homes(self, people: Document, year: int, homes: Document) -> dict[str, str]:
        """Read the membership history. Before her first year, a volunteer has her first home."""
        # ``years`` maps a year to her membership. The {k, v} pairs compare by year first, so
        # ``$max`` picks the latest one up to ``year``.
        states = {"$objectToArray": "$years"}
        so_far = {"$filter": {"input": states, "cond": {"$lte": ["$$this.k", str(year)]}}}
        first = {"$cond": ["$first", {"v": "$first"}, None]}
        pipeline: list[Document] = [
            {"$match": people},
            {"$project": {"state": {"$ifNull": [{"$max": so_far}, first, {"$min": states}]}}},
            {"$project": {"home": "$state.v.organisation_id"}},
            {"$match": homes},
        ]
        rows = self._database[REGISTRATIONS].aggregate(pipeline, batchSize=_BATCH_SIZE)
        return {row["_id"]: row["home"] for row in rows if "home" in row}
