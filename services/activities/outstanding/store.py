"""The rule for which shifts are unconfirmed, as queries of the sign-ups."""

from collections.abc import Iterable
from datetime import datetime, timedelta
from typing import TypedDict, cast

from services.activities.back_entries.domain.lines import MAX_AGE_DAYS
from services.activities.programme.domain.role_credits import SERVICE
from services.activities.sign_ups.store import sign_ups
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_RECORDABLE = timedelta(days=MAX_AGE_DAYS)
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
    length = {"$dateDiff": {"startDate": "$start", "endDate": "$end", "unit": "minute"}}
    fields = {name: {"$first": f"${name}"} for name in _SHIFT_FIELDS}
    pipeline: list[Document] = [
        {"$match": {**match_unconfirmed(paths, now), "start": {"$gte": start, "$lt": end}}},
        {"$group": {"_id": "$shift_id", **fields, "minutes": {"$sum": length}}},
        {"$sort": {"start": 1, "_id": 1}},
    ]
    return joint_reads.Read(sign_ups.COLLECTION, pipeline)


def list_unconfirmed(
    database: Db, paths: Iterable[str], start: datetime, end: datetime, now: datetime
) -> list[UnconfirmedShift]:
    [shifts] = joint_reads.read_together(database, [read_unconfirmed(paths, start, end, now)])
    return cast(list[UnconfirmedShift], shifts)
