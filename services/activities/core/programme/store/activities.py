"""The ``activities`` collection: each ``Activity`` with its shifts, roles and outbox.

A *charge* is being an activity's person in charge. An organiser's charge ends when she loses the
role through which she had it. The activity still names her, and has these keys:

- ``charge_ended``: being named gives her no access any more.
- ``in_charge_gone``: it needs a new person, for that reason or because she is no longer active.
- ``in_charge_since``: when she was appointed or kept, if not at the activity's creation.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta
from typing import cast

from pymongo import ASCENDING, DESCENDING, GEOSPHERE, IndexModel
from pymongo.client_session import ClientSession

from services.activities.core.programme.domain.charge import IN_FORCE, led_by
from services.activities.core.programme.domain.records import Activity, CodePresenter
from services.activities.core.programme.store.search import ActivityQuery
from services.activities.core.programme.store.writer import COLLECTION as COLLECTION
from services.activities.core.programme.store.writer import ActivityWriter
from shared.storage import joint_reads, paging
from shared.storage.mongo import Document
from shared.storage.outbox import OutboxEntry, outbox_index
from shared.storage.repeats import push_command_id
from shared.storage.scans import scan
from shared.storage.subtrees import in_subtrees

_UPCOMING_STATUSES = ("draft", "published")
_HOST_FIELDS = ("organisation_id", "team_ids", "by_closure")
BY_SHIFT_START = "shifts.start_1"
BY_STATUS = "status_1_starts_at_1__id_1"
BY_END = "status_1_ends_at_1_kind_1_organisation_id_1"
# An index that ends with the path skips other counties without reading their documents.
BY_ORGANISATION = "organisation_path_1_starts_at_1"  # also covers counting those that are not void
INDEXES = [
    IndexModel(["status", "starts_at", "_id", "organisation_path"], name=BY_STATUS),
    IndexModel(["organisation_path", "starts_at", "voided.status"], name=BY_ORGANISATION),
    IndexModel([("shifts.shift_id", ASCENDING)]),
    IndexModel(  # covers the filter options, so they are read from the index alone
        ["status", "ends_at", "kind", "organisation_id", "organisation_path"],
        name=BY_END,
    ),
    IndexModel(["shifts.start", "organisation_path"], name=BY_SHIFT_START),
    IndexModel(  # answers who is in charge of what from the index alone
        ["status", "person_in_charge_id", "organisation_id", "charge_ended", "organisation_path"],
        name="powers",
    ),
    IndexModel([("point", GEOSPHERE)]),
    IndexModel(
        ["in_charge_gone", "organisation_path"],
        name="without_charge",
        partialFilterExpression={"in_charge_gone": True},
    ),
    outbox_index(),
]
_ORDER = paging.Keyset(
    ASCENDING, {"starts_at": paging.unchecked, "_id": paging.unchecked}, ["starts_at"]
)


def _free_place_stages(query: ActivityQuery) -> list[Document]:
    """Build the stages that require a free place in an uncancelled shift of the query's period."""
    conditions: list[Document] = [{"$not": ["$$this.cancelled"]}]
    if query.since:
        conditions.append({"$gt": ["$$this.end", query.since]})
    if query.until:
        conditions.append({"$lt": ["$$this.start", query.until]})
    is_free = [{"$lt": ["$taken", "$places"]}, {"$in": ["$shift_id", "$$shifts.shift_id"]}]
    lookup = {
        "from": "places",
        "localField": "_id",
        "foreignField": "activity_id",
        "let": {"shifts": {"$filter": {"input": "$shifts", "cond": {"$and": conditions}}}},
        "pipeline": [{"$match": {"$expr": {"$and": is_free}}}, {"$limit": 1}],
        "as": "free",
    }
    return [{"$lookup": lookup}, {"$match": {"free": {"$ne": []}}}, {"$project": {"free": 0}}]


class Activities(ActivityWriter):
    """Repository of activities."""

    def get(self, activity_id: str, session: ClientSession | None = None) -> Activity | None:
        return cast(
            Activity | None,
            self.rows.find_one({"_id": activity_id}, {"outbox": 0}, session=session),
        )

    def require(self, activity_id: str, session: ClientSession | None = None) -> Activity:
        """Return an activity that must exist. Raises LookupError if the reference is broken."""
        activity = self.get(activity_id, session)
        if activity is None:
            raise LookupError(f"no activity {activity_id}")
        return activity

    def get_many(
        self, activity_ids: Iterable[str], session: ClientSession | None = None
    ) -> dict[str, Activity]:
        rows = self.rows.find({"_id": {"$in": list(activity_ids)}}, {"outbox": 0}, session=session)
        return cast(dict[str, Activity], {row["_id"]: row for row in rows})

    def page(
        self, query: ActivityQuery, cursor: str | None, limit: int, *, free: bool
    ) -> paging.Page[Activity]:
        """Return a page of matches by start time; with ``free``, only those with a free place."""
        stages = [{"$project": {"outbox": 0}}, *(_free_place_stages(query) if free else ())]
        page = _ORDER.aggregate(self.rows, query.filter(), cursor, limit, stages)
        return cast(paging.Page[Activity], page)

    def find_titles(self, ids: list[str], paths: list[str]) -> dict[str, str]:
        """Map ids of activities and shifts to the activity's title, within these subtrees."""
        named = {"$or": [{"_id": {"$in": ids}}, {"shifts.shift_id": {"$in": ids}}]}
        return {
            key: row["title"]
            for row in self.rows.find(named, ["title", "organisation_path", "shifts.shift_id"])
            if row["organisation_path"].startswith(tuple(paths))
            for key in (row["_id"], *(shift["shift_id"] for shift in row["shifts"]))
        }

    def get_by_shift(self, shift_id: str, session: ClientSession | None = None) -> Activity | None:
        """Return the activity that contains the shift."""
        return cast(
            Activity | None,
            self.rows.find_one({"shifts.shift_id": shift_id}, {"outbox": 0}, session=session),
        )

    def flag_from_tour(self, activity_id: str) -> None:
        """Note that the example's guided tour created this activity."""
        self.annotate({"_id": activity_id}, {"$set": {"is_from_tour": True}})

    def list_from_tour(self, volunteer_id: str, *, since: datetime) -> list[Activity]:
        """Return the activities that this person has published in a guided tour, oldest first."""
        query = {"created_by": volunteer_id, "published_at": {"$gte": since}, "is_from_tour": True}
        return cast(list[Activity], list(self.rows.find(query, sort=[("published_at", 1)])))

    def existing_ids(self, ids: Sequence[str]) -> set[str]:
        """Return the given ids that are already stored."""
        return {row["_id"] for row in self.rows.find({"_id": {"$in": list(ids)}}, {"_id": 1})}

    def ids_following_attendance(self, ids: Iterable[str]) -> set[str]:
        """Return those of the activities that are a duty's days or were ever voided."""
        kinds = [{"duty_id": {"$exists": True}}, {"void_log": {"$exists": True}}]
        query = {"_id": {"$in": list(ids)}, "$or": kinds}
        return {row["_id"] for row in self.rows.find(query, {"_id": 1}, hint="_id_")}

    def add_events(
        self, activity_id: str, events: Sequence[OutboxEntry], session: ClientSession
    ) -> None:
        """Add events to the activity's outbox without changing its revision."""
        update = {"$push": {"outbox": {"$each": list(events)}}}
        self.annotate({"_id": activity_id}, update, session=session)

    def set_picture_id(
        self, activity_id: str, picture_id: str | None, session: ClientSession
    ) -> None:
        """Set the picture. The revision stays, so that an undo and open edit forms still work."""
        update = {"$set": {"picture_id": picture_id}, "$push": push_command_id()}
        self.annotate({"_id": activity_id}, update, session=session)

    def set_joining(self, activity_id: str, *, is_allowed: bool) -> None:
        """Turn joining at the door on or off. The revision stays, as it does for a picture."""
        self.annotate({"_id": activity_id}, {"$set": {"is_joining_off": not is_allowed}})

    def add_code_presenter(self, activity_id: str, shift_id: str, presenter: CodePresenter) -> None:
        """Add somebody to those who have displayed a shift's code, unless she is among them."""
        field = f"code_presenters.{shift_id}"
        query = {"_id": activity_id, f"{field}.volunteer_id": {"$ne": presenter["volunteer_id"]}}
        self.annotate(query, {"$push": {field: presenter}})

    def flag_inactive_in_charge(
        self, inactive_ids: Sequence[str], active_ids: Sequence[str]
    ) -> None:
        """Flag activities whose person in charge is inactive; clear the flag for active ones."""
        if inactive_ids:
            to_flag = {
                "person_in_charge_id": {"$in": list(inactive_ids)},
                "status": {"$in": [*_UPCOMING_STATUSES]},
            }
            self.annotate(to_flag, {"$set": {"in_charge_gone": True}})
        if active_ids:
            to_clear = {"in_charge_gone": True, "person_in_charge_id": {"$in": list(active_ids)}}
            self.annotate(to_clear | IN_FORCE, {"$set": {"in_charge_gone": False}})

    def end_charges(
        self, person_id: str, lost_paths: Sequence[str], held_paths: Sequence[str], at: datetime
    ) -> None:
        """End the charges that a person had through a role that she lost ``at`` this time.

        These are the activities in its subtrees, and those that she created wherever they are
        now. A role that she still holds keeps its subtrees, and a later appointment stands.
        """
        through_role = [in_subtrees("organisation_path", lost_paths), {"created_by": person_id}]
        from_before: list[Document] = [
            {"in_charge_since": {"$lte": at}},
            {"in_charge_since": None, "created_at": {"$lte": at}},
        ]
        led = led_by(person_id) | {"$nor": [in_subtrees("organisation_path", held_paths)]}
        query = led | {"$and": [{"$or": through_role}, {"$or": from_before}]}
        # A duty goes on creating days in her name, which are no new appointment.
        series_ids = self.rows.distinct("series", query)
        later_days = led | {"series": {"$in": series_ids}, "in_charge_since": None}
        ended: Document = {"$or": [later_days, query]}
        upcoming = {"status": {"$in": [*_UPCOMING_STATUSES]}}
        self.annotate(ended | upcoming, {"$set": {"in_charge_gone": True}})
        self.annotate(ended, {"$set": {"charge_ended": True}})

    def renew_charges(self, person_id: str, held_paths: Sequence[str]) -> None:
        """Put a person in charge again wherever she has a role again."""
        query = {"person_in_charge_id": person_id, "charge_ended": True}
        within = in_subtrees("organisation_path", held_paths)
        self.annotate(query | within, {"$set": {"charge_ended": False}})

    def keep_in_charge(self, activity_ids: Sequence[str], at: datetime) -> None:
        """Record the office's choice that the person in charge goes on without her role."""
        kept = {"charge_ended": False, "in_charge_gone": False, "in_charge_since": at}
        self.annotate({"_id": {"$in": list(activity_ids)}}, {"$set": kept})

    def unfinished(
        self, now: datetime, organisation_ids: Iterable[str] | None = None, *, brief: bool = False
    ) -> list[Activity]:
        """Return activities not yet over that are published or were cancelled by a closure.

        If ``brief``, each has only its organisation, teams and series.
        """
        states = [{"status": "published"}, {"status": "cancelled", "by_closure": True}]
        query: Document = {"$or": states, "ends_at": {"$gt": now}}
        if organisation_ids is not None:
            query["organisation_id"] = {"$in": [*organisation_ids]}
        fields = dict.fromkeys((*_HOST_FIELDS, "series"), 1) if brief else {"outbox": 0}
        return cast(list[Activity], list(self.rows.find(query, fields).sort("starts_at")))

    def choose_duty_lead(self, duty_id: str, now: datetime, session: ClientSession) -> None:
        """Leave one of a duty's days in lists: the next, or else the last that was not dropped."""
        days: Document = {"duty_id": duty_id}
        coming = days | {"status": "published", "ends_at": {"$gt": now}}
        held = days | {"status": {"$ne": "cancelled"}}
        for query, order in ((coming, 1), (held, -1), (days, 1)):
            lead = self.rows.find_one(
                query, ["is_folded"], sort=[("ends_at", order)], session=session
            )
            if lead:
                if lead["is_folded"]:
                    fold, unfold = ({"$set": {"is_folded": value}} for value in (True, False))
                    self.annotate(days | {"is_folded": False}, fold, session)
                    self.annotate({"_id": lead["_id"]}, unfold, session)
                return

    def ids_to_hand_over(self, merged_ids: Sequence[str], now: datetime) -> list[str]:
        """List drafts and future activities of merged organisations, or handed over from one."""
        states = [
            {"status": "draft"},
            {"status": {"$in": ["published", "cancelled"]}, "starts_at": {"$gt": now}},
        ]
        owners = [{"organisation_id": {"$in": merged_ids}}, {"handed_over_from": {"$ne": None}}]
        return self.rows.distinct("_id", {"$and": [{"$or": states}, {"$or": owners}]})

    def list_due_to_end(self, now: datetime) -> Iterable[Activity]:
        """Return published activities whose last shift is over."""
        return cast(
            Iterable[Activity],
            scan(self.rows, {"status": "published", "ends_at": {"$lte": now}}, {"outbox": 0}),
        )

    def ended_before(self, moment: datetime) -> Iterable[Activity]:
        """Return unclosed activities that ended by ``moment`` and were not reopened since."""
        query = {
            "status": "ended",
            "ends_at": {"$lte": moment},
            "reopened_at": {"$not": {"$gt": moment}},
        }
        return cast(Iterable[Activity], scan(self.rows, query, {"outbox": 0}))

    def list_around_now(
        self, paths: Iterable[str], now: datetime, back: timedelta, ahead: timedelta, limit: int
    ) -> list[Activity]:
        """Return activities of any status starting from ``now - back`` to ``now + ahead``.

        The latest comes first. Beyond ``limit``, those furthest from now are left out.
        """
        inside = in_subtrees("organisation_path", paths)

        def read(span: Document, order: int, count: int) -> joint_reads.Read:
            query = {"starts_at": span, **inside}
            projection = {"title": 1, "starts_at": 1, "organisation_path": 1}
            sort = [("starts_at", order)]
            return joint_reads.find(COLLECTION, query, projection, sort=sort, limit=count)

        reads = [
            read({"$gte": now, "$lt": now + ahead}, ASCENDING, limit // 2),
            read({"$gte": now - back, "$lt": now}, DESCENDING, limit),
        ]
        upcoming, started = joint_reads.read_together(self.rows.database, reads)
        return cast(list[Activity], [*reversed(upcoming), *started][:limit])
