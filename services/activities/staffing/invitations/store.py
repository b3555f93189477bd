"""The ``invitations`` collection, and the queries that find people to invite.

Each invitee's replica holds ``invited_at``, the times of their latest invitations. Writing it makes
concurrent invitations conflict, so the weekly limit holds.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime
from typing import cast

from pymongo import IndexModel, UpdateOne
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.records import Activity
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.staffing.invitations.domain import INVITATIONS_PER_WEEK, Invitation
from shared.storage.mongo import Db, Document
from shared.storage.outbox import OutboxEntry
from shared.storage.subtrees import in_subtrees

COLLECTION = "invitations"
INDEXES = [IndexModel("shift_id"), IndexModel(["volunteer_id", "invited_at"])]
_ATTENDED = {"intervals.void": False}
SIGN_UP_INDEXES = [
    IndexModel(
        ["volunteer_id", "start", "kind"], name="attended", partialFilterExpression=_ATTENDED
    )
]


class Invitations:
    """Repository of invitations. Their events use the invitee's outbox."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]
        self._people = database["people"]
        self._sign_ups = database["sign_ups"]
        self._activities = database["activities"]

    def list_for_shift(
        self, shift_id: str, session: ClientSession | None = None
    ) -> list[Invitation]:
        return cast(
            list[Invitation], list(self._rows.find({"shift_id": shift_id}, session=session))
        )

    def list_unanswered(self, volunteer_id: str, now: datetime) -> list[Invitation]:
        """Return her invitations to coming activities that led to no sign-up and no refusal."""
        query = {"volunteer_id": volunteer_id, "declined": False}
        rows = list(self._rows.find(query).sort("invited_at", -1))
        if not rows:
            return []
        coming = {"_id": {"$in": [row["activity_id"] for row in rows]}, "ends_at": {"$gt": now}}
        coming_ids = self._activities.distinct("_id", coming, hint="_id_")
        rows = [row for row in rows if row["activity_id"] in coming_ids]
        signed_up = {
            "volunteer_id": volunteer_id,
            "shift_id": {"$in": [row["shift_id"] for row in rows]},
        }
        answered = self._sign_ups.distinct("shift_id", signed_up)
        return cast(list[Invitation], [row for row in rows if row["shift_id"] not in answered])

    def insert(
        self, entries: Sequence[tuple[Invitation, OutboxEntry]], session: ClientSession
    ) -> None:
        """Store invitations with their events, and count them towards the weekly limit."""
        writes = []
        for invitation, event in entries:
            times = {"$each": [invitation["invited_at"]], "$slice": -INVITATIONS_PER_WEEK}
            update = {"$push": {"invited_at": times, "outbox": event}}
            writes.append(UpdateOne({"_id": invitation["volunteer_id"]}, update))
        if writes:
            self._people.bulk_write(writes, session=session)
            self._rows.insert_many([dict(row) for row, _ in entries], session=session)

    def decline(self, shift_id: str, volunteer_id: str) -> bool:
        """Mark the invitation as declined. Return False if there is none."""
        query = {"shift_id": shift_id, "volunteer_id": volunteer_id}
        return bool(self._rows.update_many(query, {"$set": {"declined": True}}).matched_count)

    def sign_up_statuses(
        self, shift_id: str, session: ClientSession | None = None
    ) -> dict[str, str]:
        """Return the status of each sign-up for the shift, by volunteer id."""
        rows = self._sign_ups.find(
            {"shift_id": shift_id}, ["volunteer_id", "status"], session=session
        )
        return {row["volunteer_id"]: row["status"] for row in rows}

    def iter_candidates(
        self, activity: Activity, paths: Sequence[str], slots: set[str]
    ) -> Iterator[VolunteerReplica]:
        """Yield people in ``paths`` who may suit the shift, the most promising groups first."""
        conditions: list[Document] = [
            in_subtrees("organisation_path", paths),
            {"status": "active", "accepts_invitations": {"$ne": False}},
        ]
        if activity["team_ids"]:
            conditions.append({"team_ids": {"$in": activity["team_ids"]}})
        conditions += [
            {"$or": [{"qualifications": name}, {"earned.qualification": name}]}
            for name in activity["qualifications"]
        ]
        local = in_subtrees("organisation_path", [activity["organisation_path"]])
        not_stated: Document = {"$in": [None, []]}
        for times in ({"$all": sorted(slots)}, not_stated):
            for place in (local, {"$nor": [local]}):
                query = {"$and": [*conditions, place], "availability": times}
                with self._people.find(query, {"outbox": 0}, batch_size=500) as rows:
                    yield from rows

    def kinds_attended(self, volunteer_ids: list[str], since: datetime) -> dict[str, set[str]]:
        """Return the kinds of activity that each person has attended since then."""
        query = {"volunteer_id": {"$in": volunteer_ids}, "start": {"$gte": since}, **_ATTENDED}
        fields = {"_id": 0, "volunteer_id": 1, "kind": 1}  # read from the index alone
        kinds: dict[str, set[str]] = {}
        for row in self._sign_ups.find(query, fields):
            kinds.setdefault(row["volunteer_id"], set()).add(row["kind"])
        return kinds

    def list_upcoming(self, paths: Sequence[str], now: datetime, limit: int) -> list[Activity]:
        """Return the published activities in ``paths`` that have a future shift, soonest first."""
        query = {
            "status": "published",
            "shifts.start": {"$gt": now},
            **in_subtrees("organisation_path", paths),
        }
        rows = self._activities.find(query, {"outbox": 0}, limit=limit).sort("starts_at", 1)
        return cast(list[Activity], list(rows))
