"""Query the data for the table of hours by person.

Hours come from the running counts, which statistics/domain/counts.py describes. A volunteer's home
is the organisation to which she belongs.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, tzinfo
from typing import Literal, NamedTuple

from services.hours.benefits.certificates.domain.period import DateRange
from services.hours.core.held_hours.store import COLLECTION as HELD_ATTENDANCES
from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.core.ledger.store.accounts import COLLECTION as ACCOUNTS
from services.hours.core.ledger.store.approvals import COLLECTION as APPROVALS
from services.hours.core.ledger.store.journals import COLLECTION as JOURNALS
from services.hours.oversight.corrections.store.submissions import (
    BACK_ENTRIES,
    SKIP_VOIDED_ACTIVITIES,
)
from services.hours.oversight.public_notices.store import LISTED, UnopenedNotices
from services.hours.reporting.person_totals.domain.periods import bounds
from services.hours.reporting.person_totals.domain.table import Sums
from services.hours.reporting.statistics.domain.counts import Amounts
from services.hours.reporting.statistics.store.counts import SUBJECTS, match_volunteers_at
from shared.contracts.envelope import format_instant
from shared.office.outstanding.backlogs import OFFICE_LEVELS
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_BATCH_SIZE = 50_000
_PERSON = (
    *("name", "number", "organisation_id", "organisation_path", "team_ids", "closed"),
    *("birth_date", "adult", "stated_age", "merged_ids", "merge_chain", "team_periods"),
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
            query = match_volunteers_at(subjects, selection.ids, [year])
            if query is None:
                return
        else:
            query = {"_id": {"$in": [f"{year}|volunteer|{key}" for key in selection.ids]}}
        for row in subjects.find(query, ["amounts"], batch_size=_BATCH_SIZE):
            yield row["_id"], row["amounts"]

    def on_notice(
        self,
        selection: Selection,
        days: DateRange,
        zone: tzinfo,
        now: datetime,
        unopened: UnopenedNotices,
    ) -> Iterator[Part]:
        """Yield the ``notice_due`` of each credit whose public notice has not ended."""
        query: Document = {"waiting": None, "due": {"$gt": now}, **LISTED}
        query["organisation_path"] = {"$in": list(selection.host_paths)}
        if not selection.is_of_hosts:
            query |= selection.query("lines.")
        ends = {key: due for key, due in unopened.find_all_ends(query, zone).items() if due > now}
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
        extra: list[Document] = [
            {"$match": long_days | stints},
            {"$unwind": "$claims"},
            {"$match": stints},  # a day may also have claims of other hosts
        ]
        back_entries = [
            {"$match": filed},
            *SKIP_VOIDED_ACTIVITIES,
            {"$project": {"filed": {"$dateDiff": length}}},
        ]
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
