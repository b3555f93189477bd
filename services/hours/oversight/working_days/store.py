"""The ``calendar`` collection: administrators' overrides of the working-day calendar.

_id        the date, "2027-02-08"
working    whether it is a working day
by, at, reason

The other services get the overrides by event. ``self.replica`` holds the state that was last
published, under the id ``PUBLISHED``. Saving an override publishes nothing by itself:
``publish_changes`` does that.
"""

from collections.abc import Mapping
from datetime import date, datetime

from pymongo.client_session import ClientSession

from shared.contracts.hours_people import CalendarChanged
from shared.replicas import office_calendar
from shared.replicas.office_calendar import PUBLISHED
from shared.storage.mongo import Db, Document, transaction
from shared.storage.outbox import FIELD, outbox_entry

COLLECTION = "calendar"


class Calendar(office_calendar.Calendar):
    """The calendar in the service that owns its overrides."""

    def __init__(self, database: Db) -> None:
        super().__init__(database)
        self._rows = database[COLLECTION]

    def set_override(self, day: date, *, working: bool, by: str, at: datetime, reason: str) -> None:
        """Set whether a date is a working day, replacing any earlier override. Idempotent."""
        override = {"_id": day.isoformat(), "working": working, "by": by, "reason": reason}
        if self._rows.find_one(override) is None:
            self._rows.replace_one({"_id": override["_id"]}, {**override, "at": at}, upsert=True)

    def delete_override(self, day: date) -> None:
        self._rows.delete_one({"_id": day.isoformat()})

    def overrides(self, year: int) -> list[Document]:
        """Return a year's overrides in date order."""
        within = {"$gte": f"{year}-", "$lt": f"{year + 1}-"}
        return list(self._rows.find({"_id": within}).sort("_id"))

    def publish_changes(self, at: datetime) -> None:
        """Publish the overrides if they differ from the last published ones."""

        def publish(session: ClientSession) -> None:
            last = self.replica.get(PUBLISHED, session) or {"revision": 0}
            state = {"overrides": self._load(session), "revision": last["revision"] + 1}
            data = {"calendar_id": PUBLISHED, **state}
            event = outbox_entry(CalendarChanged, PUBLISHED, data, at=at)
            change = {"$set": state, "$push": {FIELD: event}}
            self.replica.rows.update_one({"_id": PUBLISHED}, change, upsert=True, session=session)

        # Our ``_load`` reads the current overrides; the base class reads the published ones.
        if self._load() != super()._load():
            transaction(self._rows.database, publish)

    def _load(self, session: ClientSession | None = None) -> Mapping[str, bool]:
        return {row["_id"]: row["working"] for row in self._rows.find(session=session)}
