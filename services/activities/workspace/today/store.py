"""Read, in one round trip, the records that tell how far an office is with closing its month."""

from datetime import datetime, time, timedelta, tzinfo
from typing import NamedTuple, NotRequired, TypedDict, cast

from services.activities.core.programme.domain.records import Shift
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.store import sign_ups
from services.activities.past.back_entries.domain.records import SENT
from services.activities.past.back_entries.store import BATCHES
from services.activities.past.outstanding.store import UnconfirmedShift, read_unconfirmed
from services.activities.publicity.bulletins import store as bulletins
from services.activities.publicity.bulletins.domain.records import Bulletin
from shared.office.month_end import ClosingMonth
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees
from shared.time.dates import add_months

_HABIT = timedelta(days=366)  # an office that held an activity within this time holds activities
_ACTIVITY_FIELDS = (
    *("title", "status", "starts_at", "duty_id", "series"),
    *("shifts.shift_id", "shifts.start", "shifts.end", "shifts.cancelled", "shifts.roles.places"),
)


class ShiftPeople(TypedDict):
    """The numbers of people who have or had a place in a shift."""

    _id: str  # the shift's
    people: int
    placed: int  # by staff
    attended: int
    submitted: int  # in a batch that awaits approval
    expected: int  # whose check-out has not closed yet


class MonthActivity(TypedDict):
    _id: str
    title: str
    status: str
    starts_at: datetime
    shifts: list[Shift]
    duty_id: NotRequired[str]
    series: NotRequired[str | None]
    counts: list[ShiftPeople]
    waiting_corrections: NotRequired[list[Document]]  # their ids; only in the closing month


class MonthRecords(NamedTuple):
    activities: list[MonthActivity]  # of the closing month
    next_duty_days: list[MonthActivity]
    unconfirmed: list[UnconfirmedShift]
    drafted_duty_ids: set[str]  # with a stored draft for the next month
    holds_activities: bool
    issues_bulletins: bool
    bulletins: list[Bulletin]  # those issued in the closing month's year or later


def read_month(
    database: Db, month: ClosingMonth, caller_id: str, now: datetime, zone: tzinfo
) -> MonthRecords:
    """Read the office's subtree. A county has only its own, and what the caller is in charge of."""
    start, end, next_end = (
        datetime.combine(add_months(month.first, ahead), time(), zone) for ahead in range(3)
    )
    path = month.office["path"]
    own = in_subtrees("organisation_path", [path])
    if month.is_supervising:
        own = {"$or": [{"organisation_path": path}, {**own, "person_in_charge_id": caller_id}]}
    held = {**own, "status": {"$in": ["published", "ended", "closed"]}, "voided": None}
    by_office = {"organisation_id": month.office["_id"]}
    reads = [
        _with_corrections(_read_activities({**held, "starts_at": {"$gte": start, "$lt": end}})),
        _read_activities(
            {**held, "starts_at": {"$gte": end, "$lt": next_end}, "duty_id": {"$exists": True}}
        ),
        read_unconfirmed([path], start, end, now),
        _read_drafted_duties(own, f"{month.next_first:%Y-%m}"),
        joint_reads.exists(
            activities.COLLECTION,
            {**held, "starts_at": {"$gte": start - _HABIT, "$lte": now}, "duty_id": None},
        ),
        joint_reads.exists(bulletins.COLLECTION, {**by_office, "year": {"$exists": True}}),
        joint_reads.find(
            bulletins.COLLECTION,
            {**by_office, "year": {"$gte": month.first.year}},
            {"month": 1, "activity_ids": 1, "choices.number": 1},
            sort=[("year", -1), ("choices.number", -1)],
        ),
    ]
    closing, coming, shifts, drafted, recent, ever_issued, issued = joint_reads.read_together(
        database, reads
    )
    if month.is_supervising:
        own_ids = {shift["shift_id"] for activity in closing for shift in activity["shifts"]}
        shifts = [shift for shift in shifts if shift["_id"] in own_ids]
    return MonthRecords(
        activities=cast(list[MonthActivity], closing),
        next_duty_days=cast(list[MonthActivity], coming),
        unconfirmed=cast(list[UnconfirmedShift], shifts),
        drafted_duty_ids={row["_id"] for row in drafted},
        holds_activities=bool(recent),
        issues_bulletins=bool(ever_issued),
        bulletins=cast(list[Bulletin], issued),
    )


def _read_activities(query: Document) -> joint_reads.Read:
    """Describe the query for each ``MonthActivity``, the earliest first."""

    def count(*conditions: object) -> Document:
        return {"$sum": {"$cond": [{"$and": list(conditions)}, 1, 0]}}

    has_no_attendance = {"$not": ["$first_in_at"]}
    is_accepted = {"$eq": ["$status", "accepted"]}
    by_shift = {
        "_id": "$shift_id",
        "people": {"$sum": 1},
        "placed": count("$word"),
        "attended": count({"$in": [False, {"$ifNull": ["$intervals.void", []]}]}),
        "submitted": count(is_accepted, has_no_attendance, {"$eq": ["$unrecorded", "submitted"]}),
        "expected": count(is_accepted, has_no_attendance, {"$not": ["$unrecorded"]}),
    }
    lookup = {
        "from": sign_ups.COLLECTION,
        "localField": "shifts.shift_id",
        "foreignField": "shift_id",
        "pipeline": [
            {"$match": {"status": {"$in": ["accepted", "no_show"]}}},
            {"$group": by_shift},
        ],
        "as": "counts",
    }
    read = joint_reads.find(
        activities.COLLECTION,
        query,
        dict.fromkeys(_ACTIVITY_FIELDS, 1),
        sort=[("starts_at", 1)],
    )
    return joint_reads.Read(read.collection, [*read.pipeline, {"$lookup": lookup}])


def _with_corrections(read: joint_reads.Read) -> joint_reads.Read:
    """Add to each activity the corrections that wait for a second person."""
    waiting = {
        "moved_shifts": {"$exists": True},  # only a correction has this key
        "$or": [{"status": "filed"}, {"status": SENT, "decides_alone": False}],
    }
    lookup = {
        "from": BATCHES,
        "localField": "shifts.shift_id",
        "foreignField": "shift_ids",
        "pipeline": [{"$match": waiting}, {"$project": {"_id": 1}}],
        "as": "waiting_corrections",
    }
    return joint_reads.Read(read.collection, [*read.pipeline, {"$lookup": lookup}])


def _read_drafted_duties(query: Document, month: str) -> joint_reads.Read:
    lookup = {
        "from": "duty_entries",
        "localField": "_id",
        "foreignField": "duty_id",
        "pipeline": [{"$match": {"month": month, "kind": "addition"}}, {"$limit": 1}],
        "as": "additions",
    }
    stages: list[Document] = [{"$match": query}, {"$lookup": lookup}]
    stages += [{"$match": {"additions": {"$ne": []}}}, {"$project": {"_id": 1}}]
    return joint_reads.Read("duties", stages)
