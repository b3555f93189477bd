"""The rule for which shifts are unconfirmed, as queries of the sign-ups."""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import NamedTuple, TypedDict, cast

from services.activities.core.programme.domain.role_credits import SERVICE
from services.activities.core.replicas.store import people
from services.activities.core.sign_ups.store import sign_ups
from services.activities.past.back_entries.domain.lines import MAX_AGE_DAYS
from shared.office.outstanding.backlogs import OFFICE_LEVELS
from shared.replicas.records import OrganisationReplica
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import children_of, in_subtrees

_RECORDABLE = timedelta(days=MAX_AGE_DAYS)
_DAY = timedelta(days=1)
_LENGTH = {"$dateDiff": {"startDate": "$start", "endDate": "$end", "unit": "minute"}}
_SHIFT_FIELDS = ("activity_title", "organisation_id", "organisation_path", "start", "end")


class UnconfirmedShift(TypedDict):
    """A past shift with planned people of whom nothing is recorded."""

    _id: str  # the shift's
    activity_title: str
    organisation_id: str
    organisation_path: str
    start: datetime
    end: datetime
    minutes: int  # if all of them served the whole shift


def match_unconfirmed(paths: Iterable[str], now: datetime) -> Document:
    """Match the sign-ups in these subtrees whose attendance the office has yet to confirm.

    A sign-up stops waiting when a batch names it, and waits again if that batch is withdrawn or
    rejected. A shift that is too old for a back-entry cannot be confirmed, and is left out.
    """
    return {
        "unrecorded": "waiting",
        "status": "accepted",
        "first_in_at": None,
        "gives": {"$in": [None, SERVICE]},
        "end": {"$gt": now - _RECORDABLE},
        **in_subtrees("organisation_path", paths),
    }


def read_unconfirmed(
    paths: Iterable[str], start: datetime, end: datetime, now: datetime
) -> joint_reads.Read:
    """Describe the query for each ``UnconfirmedShift`` that began in the period, oldest first."""
    fields = {name: {"$first": f"${name}"} for name in _SHIFT_FIELDS}
    pipeline: list[Document] = [
        {"$match": {**match_unconfirmed(paths, now), "start": {"$gte": start, "$lt": end}}},
        {"$group": {"_id": "$shift_id", **fields, "minutes": {"$sum": _LENGTH}}},
        {"$sort": {"start": 1, "_id": 1}},
    ]
    return joint_reads.Read(sign_ups.COLLECTION, pipeline)


def list_unconfirmed(
    database: Db, paths: Iterable[str], start: datetime, end: datetime, now: datetime
) -> list[UnconfirmedShift]:
    [shifts] = joint_reads.read_together(database, [read_unconfirmed(paths, start, end, now)])
    return cast(list[UnconfirmedShift], shifts)


class MembersShift(TypedDict):
    """An unconfirmed shift, as far as one organisation's volunteers were planned for it."""

    shift_id: str
    host_path: str
    members_path: str
    minutes: int


def list_unconfirmed_of_members(
    database: Db, path: str, start: datetime, end: datetime, now: datetime
) -> list[MembersShift]:
    """Return the period's shifts, whoever held them, at which the subtree's volunteers wait."""
    member = {
        "from": people.COLLECTION,
        "localField": "volunteer_id",
        "foreignField": "_id",
        "pipeline": [
            {"$match": in_subtrees("organisation_path", [path])},
            {"$project": {"organisation_path": 1}},
        ],
        "as": "member",
    }
    shift = {
        "_id": {"shift_id": "$shift_id", "members_path": "$member.organisation_path"},
        "host_path": {"$first": "$organisation_path"},
        "start": {"$first": "$start"},
        "minutes": {"$sum": _LENGTH},
    }
    pipeline: list[Document] = [
        {"$match": {**match_unconfirmed(["/"], now), "start": {"$gte": start, "$lt": end}}},
        {"$lookup": member},
        {"$unwind": "$member"},
        {"$group": shift},
        {"$sort": {"start": 1, "_id": 1}},
        {"$replaceWith": {"$mergeObjects": ["$$ROOT", "$_id"]}},
    ]
    [shifts] = joint_reads.read_together(
        database, [joint_reads.Read(sign_ups.COLLECTION, pipeline)]
    )
    return cast(list[MembersShift], shifts)


class HostBacklog(TypedDict):
    """One organisation's unconfirmed shifts of one month."""

    organisation_path: str
    month: str  # YYYY-MM
    shifts: int
    minutes: int
    first_end: datetime


class LowerOffices(NamedTuple):
    """The organisations directly below those that have towns, and earlier months' backlogs.

    A city has its counties, and their towns too.
    """

    offices: Sequence[OrganisationReplica] = ()
    backlogs: Sequence[HostBacklog] = ()  # oldest first

    def find(self, path: str) -> OrganisationReplica | None:
        """Return the nearest of the offices at or above ``path``."""
        above = (office for office in self.offices if path.startswith(office["path"]))
        return max(above, key=lambda office: len(office["path"]), default=None)


def read_lower_offices(
    paths: Sequence[str], month_start: datetime, now: datetime
) -> list[joint_reads.Read]:
    """Describe the two queries for ``as_lower_offices``. ``month_start`` is a local time."""
    return [_read_children(paths), _read_host_backlogs(paths, month_start, now)]


def as_lower_offices(children: Sequence[Document], backlogs: Sequence[Document]) -> LowerOffices:
    """Keep the children of those who have towns. A town confirms its villages' shifts itself."""
    parent_ids = {row["parent_id"] for row in children if row["level"] in OFFICE_LEVELS}
    offices = [row for row in children if row["parent_id"] in parent_ids]
    return LowerOffices(cast(list[OrganisationReplica], offices), cast(list[HostBacklog], backlogs))


def _read_host_backlogs(paths: Iterable[str], before: datetime, now: datetime) -> joint_reads.Read:
    collection, shifts = read_unconfirmed(paths, now - _RECORDABLE - _DAY, before, now)
    month = {"$dateToString": {"date": "$start", "format": "%Y-%m", "timezone": f"{before:%z}"}}
    backlog = {
        "_id": {"organisation_path": "$organisation_path", "month": month},
        "shifts": {"$sum": 1},
        "minutes": {"$sum": "$minutes"},
        "first_end": {"$first": "$end"},
    }
    stages: list[Document] = [
        {"$group": backlog},
        {"$replaceWith": {"$mergeObjects": ["$$ROOT", "$_id"]}},
        {"$sort": {"first_end": 1}},
    ]
    return joint_reads.Read(collection, [*shifts, *stages])


def _read_children(paths: Sequence[str]) -> joint_reads.Read:
    fields = dict.fromkeys(("name", "level", "path", "parent_id"), 1)
    towns_of_counties = {**children_of("path", paths, depth=2), "level": "town"}
    query = {"$or": [children_of("path", paths), towns_of_counties]}
    return joint_reads.find("organisations", query, fields)
