"""The ``bulletins`` collection, and the activities and attendance that bulletins report.

Only an issued bulletin has the key ``year``, so the queries tell drafts apart by its absence.
"""

from collections.abc import Iterable
from datetime import date, datetime, time, timedelta, tzinfo
from typing import cast

from pymongo import DESCENDING, IndexModel
from pymongo.errors import DuplicateKeyError

from services.activities.core.closing.store import photos
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.store import activities
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.store import sign_ups
from services.activities.publicity.bulletins.domain.facts import is_reportable, limit_to_month
from services.activities.publicity.bulletins.domain.records import Bulletin, NoSuchBulletin
from shared.refusal import Changed
from shared.storage.mongo import Db, Document
from shared.storage.repeats import push_command_id
from shared.storage.subtrees import in_subtrees
from shared.time.dates import add_months

COLLECTION = "bulletins"
INDEXES = {
    COLLECTION: [
        IndexModel(
            ["organisation_id", "year", "choices.number"],
            name="numbers",
            unique=True,
            partialFilterExpression={"year": {"$exists": True}},
        ),
        IndexModel(["organisation_id", "created_at"]),
    ]
}
_LONGEST_ACTIVITY = timedelta(days=366)
_ATTENDANCE_FIELDS = [
    *("activity_id", "shift_id", "volunteer_id", "gives", "open", "children_along"),
    *("intervals.void", "intervals.credited"),
]


class Bulletins:
    """Repository of bulletins. A unique index keeps two from having the same number."""

    def __init__(self, database: Db) -> None:
        self._rows = database[COLLECTION]

    def get(self, bulletin_id: str) -> Bulletin | None:
        return cast(Bulletin | None, self._rows.find_one({"_id": bulletin_id}))

    def require(self, bulletin_id: str) -> Bulletin:
        """Return the bulletin with this id.

        Raises NoSuchBulletin.
        """
        if (bulletin := self.get(bulletin_id)) is None:
            raise NoSuchBulletin
        return bulletin

    def add(self, bulletin: Bulletin) -> None:
        """Insert a draft, unless there is a bulletin with its id."""
        self._rows.update_one({"_id": bulletin["_id"]}, {"$setOnInsert": bulletin}, upsert=True)

    def update(self, bulletin: Bulletin, fields: Document) -> bool:
        """Return False, and write nothing, if the new number is taken. Raises Changed."""
        change: Document = {"$set": fields, "$inc": {"revision": 1}}
        if command := push_command_id():
            change["$push"] = command
        unchanged = {"_id": bulletin["_id"], "revision": bulletin["revision"]}
        try:
            result = self._rows.update_one(unchanged, change)
        except DuplicateKeyError:
            return False
        if not result.matched_count:
            raise Changed
        return True

    def note_command(self, bulletin_id: str) -> None:
        """Record that the current command is complete, so that its retry writes nothing."""
        if command := push_command_id():
            self._rows.update_one({"_id": bulletin_id}, {"$push": command})

    def delete(self, bulletin_id: str) -> None:
        self._rows.delete_one({"_id": bulletin_id})

    def get_latest(self, organisation_id: str, year: int | None = None) -> Bulletin | None:
        """Return the issued bulletin with the highest number in ``year``, or in the latest year."""
        query = {"organisation_id": organisation_id, "year": year or {"$exists": True}}
        order = [("year", DESCENDING), ("choices.number", DESCENDING)]
        return cast(Bulletin | None, self._rows.find_one(query, sort=order))

    def next_number(self, organisation_id: str, year: int) -> int:
        latest = self.get_latest(organisation_id, year)
        return latest["choices"]["number"] + 1 if latest else 1

    def list_for_years(self, organisation_id: str, years: Iterable[int]) -> list[Bulletin]:
        """Return the drafts that somebody has edited, then those issued, latest first."""
        edited_draft = {"year": {"$exists": False}, "revision": {"$gt": 1}}
        kinds: list[Document] = [{"year": {"$in": [*years]}}, edited_draft]
        query = {"organisation_id": organisation_id, "$or": kinds}
        order = [(name, DESCENDING) for name in ("year", "choices.number", "created_at")]
        rows = cast(Iterable[Bulletin], self._rows.find(query, sort=order))
        return sorted(rows, key=lambda row: "year" in row)


def _month_bounds(month: date, zone: tzinfo) -> tuple[datetime, datetime]:
    first = month.replace(day=1)
    start = datetime.combine(first, time.min, zone)
    return start, datetime.combine(add_months(first, 1), time.min, zone)


def _keep_held(
    rows: Iterable[Activity], month: str | None, now: datetime, zone: tzinfo
) -> list[Activity]:
    limited = (limit_to_month(row, month, zone) if month else row for row in rows)
    return [row for row in limited if row and is_reportable(row, now)]


class BulletinSources:
    """Queries for the records from which a bulletin is written."""

    def __init__(self, database: Db) -> None:
        self._activities = database[activities.COLLECTION]
        self._sign_ups = database[sign_ups.COLLECTION]
        self._photos = database[photos.COLLECTION]

    def list_reported(
        self, chosen: Activity, month: str | None, now: datetime, zone: tzinfo
    ) -> list[Activity]:
        """Return the activity if it took place; for a duty's day, its month's staffed days."""
        if "duty_id" not in chosen:
            return _keep_held([chosen], month, now, zone)
        start, end = _month_bounds(required(chosen["starts_at"]).astimezone(zone).date(), zone)
        query = {
            "organisation_path": chosen["organisation_path"],
            "starts_at": {"$gte": start, "$lt": end},
            "duty_id": chosen["duty_id"],
        }
        return _keep_held(self._find(query), month, now, zone)

    def list_in_month(self, path: str, month: date, now: datetime, zone: tzinfo) -> list[Activity]:
        """Return the subtree's activities that took place in the month, wholly or partly."""
        start, end = _month_bounds(month, zone)
        query = {
            **in_subtrees("organisation_path", [path]),
            "starts_at": {"$gte": start - _LONGEST_ACTIVITY, "$lt": min(end, now)},
            "ends_at": {"$gt": start},
            "$or": [{"shifts.start": {"$gte": start}}, {"shifts": []}],
        }
        return _keep_held(self._find(query), f"{month:%Y-%m}", now, zone)

    def _find(self, query: Document) -> Iterable[Activity]:
        """Leave out the days of duties that nobody attended."""
        unstaffed = {"duty_id": {"$exists": True}, "staffed_shift_ids.0": {"$exists": False}}
        fields = {"outbox": 0, "before": 0, "agreements": 0}
        rows = self._activities.find({**query, "$nor": [unstaffed]}, fields)
        return cast(Iterable[Activity], rows)

    def list_sign_ups(self, activity_ids: Iterable[str]) -> list[SignUp]:
        """Return the activities' sign-ups in any status, with only what a bulletin counts."""
        rows = self._sign_ups.find({"activity_id": {"$in": [*activity_ids]}}, _ATTENDANCE_FIELDS)
        return cast(list[SignUp], [*rows])

    def find_attended(self, activity_ids: Iterable[str]) -> set[str]:
        """Return those of the activities at which somebody's attendance is recorded."""
        query = {"activity_id": {"$in": [*activity_ids]}, "intervals.void": False}
        return set(self._sign_ups.distinct("activity_id", query))

    def list_photos(self, activity_ids: Iterable[str]) -> list[Document]:
        """Return the activities' photos in each archive's order, without the images."""
        return [*self._photos.find({"activity_id": {"$in": [*activity_ids]}}, sort=[("place", 1)])]
