"""Queries for organisers: their activities, attendance totals and outstanding tasks.

To *lead* an activity is to be its person in charge. ``holder_id`` is the caller's volunteer id, or
None if she cannot act as one, as with an API key. Each day of a standing duty is an activity. All
but one are *folded*, so that lists show the duty once.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Any, Literal, NamedTuple, cast

from pymongo import ASCENDING, DESCENDING, IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.charge import led_by
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.activities import BY_STATUS
from services.activities.core.programme.store.search import text_filter
from services.activities.core.sign_ups.store.count_cache import TOTALS_TTL, CountCache, is_large
from shared.storage.aggregation import aggregate_in_memory
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees
from shared.time.clock import Clock, system_clock

FORGOTTEN = "forgotten_check_out"
EXPECTED_STATUSES = ("accepted", "no_show")  # of the volunteers who were expected to attend
_IS_NO_SHOW = {"$eq": ["$status", "no_show"]}
_IS_RECORDED = {"$or": [_IS_NO_SHOW, {"$not": ["$unrecorded"]}]}
"""False if ``unrecorded`` explains the missing attendance, which is then no absence."""
Stage = Literal["running", "draft", "coming", "to_close", "finished", "closed", "cancelled"]
INDEXES = {
    "activities": [
        IndexModel([("person_in_charge_id", ASCENDING), ("starts_at", ASCENDING)]),
        IndexModel([("created_by", ASCENDING), ("starts_at", ASCENDING)]),
        IndexModel(["team_ids", "starts_at", "_id"], name="of_team"),
        IndexModel(
            [("organisation_id", ASCENDING), ("kind", ASCENDING), ("starts_at", DESCENDING)],
            name="results",
            partialFilterExpression={"results": {"$exists": True}},
        ),
    ],
    "sign_ups": [
        IndexModel(
            [("activity_id", ASCENDING)],
            name="forgotten",
            partialFilterExpression={"marks": FORGOTTEN},
        )
    ],
}
_FORGOTTEN: Document = {"$and": [{"marks": FORGOTTEN}, {"marks": {"$ne": "corrected"}}]}
_COUNTED = {"$in": ["published", "ended", "closed"]}
_DUTY_ONCE: Document = {"is_folded": {"$ne": True}}
_OPEN = {"open.at": {"$exists": True}}
_VALID_INTERVALS: Document = {"$filter": {"input": "$intervals", "cond": {"$not": "$$this.void"}}}
_LENGTH: Document = {"startDate": "$$this.check_in_at", "endDate": "$$this.check_out_at"}
_MINUTES: dict[str, Document] = {
    # Both times are truncated to the minute, as in domain.intervals.interval_minutes.
    "minutes": {"$dateDiff": {**_LENGTH, "unit": "minute"}},
    "credited": {"$ifNull": ["$$this.credited", 0]},
}


class StageQuery(NamedTuple):
    """Activities in a stage. A running one has an unfinished shift starting by ``starts_by``."""

    stage: Stage
    now: datetime
    starts_by: datetime
    text: str = ""
    kind: str = ""
    synonyms: tuple[str, ...] = ()  # further texts that count as a match
    nature: str = ""
    organisation_path: str = ""
    since: datetime | None = None  # it ended after this instant
    until: datetime | None = None  # it started before this instant

    def filter(self) -> Document:
        shift = {"cancelled": None, "start": {"$lte": self.starts_by}, "end": {"$gt": self.now}}
        unfinished = {"status": "published", "ends_at": {"$gt": self.now}}
        started = {"starts_at": {"$lte": self.starts_by}}  # implied, but bounds the index scan
        over = {"status": "published", "ends_at": {"$lte": self.now}}
        stages: dict[Stage, Document] = {
            "running": {**unfinished, **started, "shifts": {"$elemMatch": shift}},
            "draft": {"status": "draft"},
            "coming": {**unfinished, "shifts": {"$not": {"$elemMatch": shift}}},
            "to_close": {"$or": [{"status": "ended"}, over]},
            "finished": {"status": {"$in": ["closed", "cancelled"]}},
            "closed": {"status": "closed"},
            "cancelled": {"status": "cancelled"},
        }
        conditions = [stages[self.stage]]
        if self.stage == "to_close":
            conditions.append({"duty_id": None})  # its days close by themselves
        elif self.stage != "running":
            conditions.append(_DUTY_ONCE)
        if self.text:
            conditions.append(text_filter(self.text, *self.synonyms))
        if self.kind:
            conditions.append({"kind": self.kind})
        if self.nature:
            conditions.append({"nature": self.nature})
        if self.organisation_path:
            conditions.append(in_subtrees("organisation_path", [self.organisation_path]))
        if self.since:
            # An activity that was imported with only its day may start and end at midnight.
            has_reached = [{"starts_at": {"$gte": self.since}}, {"ends_at": {"$gt": self.since}}]
            conditions.append({"$or": has_reached})
        if self.until:
            conditions.append({"starts_at": {"$lt": self.until}})
        return {"$and": conditions}


class ShiftTotals(NamedTuple):
    """The numbers of a volunteer's shifts. ``missed`` were accepted and ended without them."""

    attended: int = 0
    missed: int = 0
    upcoming: int = 0
    unconfirmed: int = 0  # over, and waiting for the office to confirm or approve who came


class OrganiserQueries:
    """Read-only queries for the organiser pages."""

    def __init__(self, database: Db, clock: Clock = system_clock) -> None:
        self._cache = CountCache(clock, TOTALS_TTL)
        self._activities = database["activities"]
        self._rows = database["sign_ups"]

    def owner_filter(self, holder_id: str | None, paths: Sequence[str] | None) -> Document:
        """Build a filter for activities the volunteer leads or created.

        If ``paths`` is given, match all activities in those subtrees instead.
        """
        if paths is not None:
            return in_subtrees("organisation_path", paths)
        # The empty id matches nobody, whereas None would match activities without a creator.
        created = {"created_by": holder_id or "", "person_in_charge_id": {"$ne": holder_id}}
        return {"$or": [led_by(holder_id), created]}

    def office_filter(self, paths: Sequence[str], leader_id: str | None) -> Document:
        """Build a filter for the activities in these subtrees, and any that ``leader_id`` leads."""
        subtrees = in_subtrees("organisation_path", paths)
        return {"$or": [subtrees, led_by(leader_id)]} if leader_id else subtrees

    def leads_elsewhere(self, person_id: str, paths: Sequence[str]) -> bool:
        """Check whether the person is in charge of an activity outside these subtrees."""
        led = self._activities.distinct("organisation_path", {"person_in_charge_id": person_id})
        return any(not path.startswith(tuple(paths)) for path in led)

    def list_in_charge(
        self,
        volunteer_id: str,
        paths: Sequence[str],
        session: ClientSession | None = None,
    ) -> list[Activity]:
        """Return the person's drafts and published activities in these subtrees, soonest first."""
        editable = {"person_in_charge_id": volunteer_id, "status": {"$in": ["draft", "published"]}}
        query = self.owner_filter(None, paths) | editable
        rows = self._activities.find(query, {"outbox": 0}, session=session)
        return cast(list[Activity], list(rows.sort([("starts_at", ASCENDING), ("_id", ASCENDING)])))

    def list_in_stage(
        self, owner_filter: Document, query: StageQuery, limit: int, *, skip: int = 0
    ) -> list[Activity]:
        """Return the activities in a stage: coming ones soonest first, others latest first."""
        newest = query.stage != "coming"
        return self._find_activities(owner_filter, query.filter(), limit, newest=newest, skip=skip)

    def count_in_stage(self, owner_filter: Document, query: StageQuery) -> int:
        return self._activities.count_documents({"$and": [owner_filter, query.filter()]})

    def has_any(self, owner_filter: Document) -> bool:
        return self._activities.find_one(owner_filter, {"_id": 1}) is not None

    def list_recent(self, owner_filter: Document, limit: int) -> list[Activity]:
        """Return the latest activities other than drafts and the days of duties."""
        query = {"status": {"$ne": "draft"}, "duty_id": None}
        return self._find_activities(owner_filter, query, limit, newest=True)

    def list_for_team(
        self, team_id: str, now: datetime, limit: int, *, past: bool
    ) -> list[Activity]:
        """Return a team's upcoming or past activities, nearest to now first."""
        query = {"status": _COUNTED, "starts_at": {"$lte" if past else "$gt": now}}
        return self._find_activities(
            {"team_ids": team_id}, query, limit, newest=past, index="of_team"
        )

    def _find_activities(
        self,
        owner_filter: Document,
        query: Document,
        limit: int,
        *,
        newest: bool = False,
        skip: int = 0,
        index: str | None = None,
    ) -> list[Activity]:
        """Return up to ``limit`` activities matching both filters, by start time."""
        order = DESCENDING if newest else ASCENDING
        rows = self._activities.find({"$and": [owner_filter, query]}, {"outbox": 0}, hint=index)
        return cast(
            list[Activity],
            list(rows.sort([("starts_at", order), ("_id", order)]).skip(skip).limit(limit)),
        )

    def list_running(
        self, owner_filter: Document, now: datetime, starts_by: datetime, limit: int
    ) -> list[Activity]:
        """Find published activities with a shift that starts by ``starts_by`` and is not over."""
        query = StageQuery("running", now, starts_by).filter()
        index = BY_STATUS if "organisation_path" in owner_filter else None  # trying others is slow
        return self._find_activities(owner_filter, query, limit, newest=True, index=index)

    def kinds(self, paths: Sequence[str]) -> list[str]:
        """Return the 30 most used kinds in a sample of 2,000 activities of these subtrees."""
        match = self.owner_filter("", paths)
        pipeline: list[Document] = [
            {"$match": match},
            {"$limit": 2000},
            {"$group": {"_id": "$kind", "often": {"$sum": 1}}},
            {"$sort": {"often": -1, "_id": 1}},
            {"$limit": 30},
        ]
        return [row["_id"] for row in self._activities.aggregate(pipeline)]

    def count_still_checked_in(self, activity_ids: Iterable[str], now: datetime) -> dict[str, int]:
        """Count, per activity, the volunteers still checked in to a finished shift."""
        overdue = {**_OPEN, "closes_at": {"$gte": now}, "end": {"$lte": now}}
        return self._count_by_activity(
            {**overdue, "activity_id": {"$in": list(activity_ids)}}, "open"
        )

    def count_forgotten_check_outs(self, activity_ids: Iterable[str]) -> dict[str, int]:
        """Count, per activity, the automatic check-outs not yet reviewed."""
        return self._count_by_activity(
            {**_FORGOTTEN, "activity_id": {"$in": list(activity_ids)}}, "forgotten"
        )

    def count_attended(self, activity_ids: Iterable[str]) -> dict[str, int]:
        """Count, per activity, the sign-ups with a check-in or a back-entry."""
        attended = {"status": {"$in": list(EXPECTED_STATUSES)}, "first_in_at": {"$ne": None}}
        pipeline: list[Document] = [
            {"$match": {"activity_id": {"$in": list(activity_ids)}, **attended}},
            {"$group": {"_id": "$activity_id", "rows": {"$sum": 1}}},
        ]
        return {row["_id"]: row["rows"] for row in aggregate_in_memory(self._rows, pipeline)}

    def _count_by_activity(self, match: Document, hint: str) -> dict[str, int]:
        """Count the matching sign-ups by activity id. ``hint`` names the index to use."""
        pipeline: list[Document] = [
            {"$match": match},
            {"$group": {"_id": "$activity_id", "rows": {"$sum": 1}}},
        ]
        return {
            row["_id"]: row["rows"] for row in aggregate_in_memory(self._rows, pipeline, hint=hint)
        }

    def attendance_totals(self, activity_id: str, now: datetime) -> dict[str, int]:
        """Return an activity's attendance totals.

        - ``held``: accepted volunteers
        - ``came``: those who checked in
        - ``absent``: no-shows, for finished shifts only
        - ``still_in``: those who have not checked out
        - ``minutes``: total time checked in
        - ``credited``: minutes credited by the hours service
        - ``stand``: seconds for which the totals are cached; 0 below 1,000 people
        """
        totals = self._cache.get_or_compute(activity_id, lambda: self._count(activity_id, now))
        cache_seconds = int(TOTALS_TTL.total_seconds()) if is_large(totals) else 0
        return {**totals, "stand": cache_seconds}

    def _count(self, activity_id: str, now: datetime) -> dict[str, int]:
        attended = {"$ne": [{"$ifNull": ["$first_in_at", None]}, None]}
        absent = {"$and": [{"$not": [attended]}, {"$lte": ["$end", now]}, _IS_RECORDED]}
        group: dict[str, Any] = {"_id": None, "held": {"$sum": 1}}
        for name, length in _MINUTES.items():
            group[name] = {"$sum": {"$sum": {"$map": {"input": _VALID_INTERVALS, "in": length}}}}
        conditions = {
            "came": attended,
            "absent": absent,
            "marked": _IS_NO_SHOW,
            "still_in": {"$ne": ["$open", None]},
        }
        for name, condition in conditions.items():
            group[name] = {"$sum": {"$cond": [condition, 1, 0]}}
        pipeline: list[Document] = [
            {"$match": {"activity_id": activity_id, "status": {"$in": list(EXPECTED_STATUSES)}}},
            {"$group": group},
        ]
        totals = next(iter(aggregate_in_memory(self._rows, pipeline)), None) or dict.fromkeys(
            group, 0
        )
        # If nobody checked in, attendance may just not be recorded yet. Until a job has flagged
        # those sign-ups as ``unrecorded`` they would look absent, so count only marked no-shows.
        if not totals["came"]:
            totals["absent"] = totals["marked"]
        return {
            name: int(totals[name]) for name in ("held", "came", "absent", "still_in", *_MINUTES)
        }

    def count_shifts(self, volunteer_id: str, now: datetime) -> ShiftTotals:
        # In an aggregation, "greater than null" means that the field is present and not null.
        attended = {"$or": [{"$gt": [{"$size": _VALID_INTERVALS}, 0]}, {"$gt": ["$open", None]}]}
        is_upcoming = {"$and": [{"$eq": ["$status", "accepted"]}, {"$gt": ["$end", now]}]}
        is_waiting = {"$in": ["$unrecorded", ["waiting", "submitted"]]}
        is_unconfirmed = {"$and": [{"$eq": ["$status", "accepted"]}, is_waiting]}
        is_expected = {"$or": [is_upcoming, _IS_NO_SHOW, is_unconfirmed]}
        accepted = {"$cond": [is_unconfirmed, "unconfirmed", "upcoming"]}
        otherwise = {"$cond": [_IS_NO_SHOW, "missed", accepted]}
        pipeline: list[Document] = [
            {"$match": {"volunteer_id": volunteer_id, "$expr": {"$or": [attended, is_expected]}}},
            {"$group": {"_id": {"$cond": [attended, "attended", otherwise]}, "rows": {"$sum": 1}}},
        ]
        return ShiftTotals(
            **{row["_id"]: row["rows"] for row in aggregate_in_memory(self._rows, pipeline)}
        )
