"""Queries for the office overview: the activities in its subtrees, and what awaits an organiser.

A subtree is an organisation with all those below it, identified by its path.
"""

from collections.abc import Iterable, Sequence
from datetime import UTC, datetime, time, tzinfo
from typing import NamedTuple, cast

from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.activities import COLLECTION
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.stand_ins import is_offered
from services.activities.core.sign_ups.store import sign_ups
from services.activities.past.outstanding.store import (
    LowerOffices,
    as_lower_offices,
    match_unconfirmed,
    read_lower_offices,
)
from shared.storage import joint_reads
from shared.storage.mongo import Db, Document
from shared.storage.subtrees import in_subtrees

_APPLICATION_FIELDS = (
    *("activity_id", "activity_title", "shift_id", "role", "start", "gives"),
    *("volunteer_id", "name", "number", "guardian_id", "unmet"),
)
_UNRECORDED_FIELDS = (
    *("activity_title", "organisation_id", "organisation_path"),
    *("shift_id", "start", "end", "word"),
)


class Awaiting(NamedTuple):
    applications: list[SignUp]
    offered: list[SignUp]  # places whose volunteers seek a stand-in
    unrecorded: list[SignUp]  # of past shifts that wait to be confirmed
    leaderless: list[Activity]  # whose person in charge has left or lost her role
    lower: LowerOffices


class Overview:
    """Activity queries by organisation path. An empty list of paths matches nothing."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def list_awaiting(
        self,
        paths: Iterable[str],
        now: datetime,
        limit: int,
        *,
        supervised: Sequence[str] = (),
        zone: tzinfo = UTC,
    ) -> Awaiting:
        """Return the sign-ups and activities that await an organiser, the earliest first.

        The towns below the ``supervised`` paths come with their backlogs, by month in ``zone``.
        """
        paths = [*paths]
        coming = {"start": {"$gt": now}, **in_subtrees("organisation_path", paths)}

        def earliest(query: Document, projection: Document) -> joint_reads.Read:
            return joint_reads.find(
                sign_ups.COLLECTION, query | coming, projection, sort=[("start", 1)], limit=limit
            )

        without_charge = {"in_charge_gone": True, "status": "published"}
        reads = [
            earliest({"status": "applied"}, dict.fromkeys(_APPLICATION_FIELDS, 1)),
            earliest({"status": "accepted", **sign_ups.HAS_OFFER}, {"outbox": 0}),
            joint_reads.find(
                sign_ups.COLLECTION,
                match_unconfirmed(paths, now),
                dict.fromkeys(_UNRECORDED_FIELDS, 1),
                sort=[("end", 1)],
                limit=limit,
            ),
            joint_reads.find(
                COLLECTION,
                without_charge | in_subtrees("organisation_path", paths),
                dict.fromkeys(("title", "shifts", "person_in_charge_id"), 1),
                sort=[("starts_at", 1)],
                limit=limit,
            ),
        ]
        if supervised:
            month_start = datetime.combine(now.astimezone(zone).date().replace(day=1), time(), zone)
            reads += read_lower_offices(supervised, month_start, now)
        applications, offered, unrecorded, leaderless, *lower = joint_reads.read_together(
            self._database, reads
        )
        return Awaiting(
            applications=cast(list[SignUp], applications),
            offered=[row for row in cast(list[SignUp], offered) if is_offered(row)],
            unrecorded=cast(list[SignUp], unrecorded),
            leaderless=cast(list[Activity], leaderless),
            lower=as_lower_offices(*lower) if lower else LowerOffices(),
        )
