"""The working-day calendar: China's official schedule, plus the office's overrides.

Administrators enter overrides in the hours service, which publishes them as ``calendar_changed``.
"""

from collections.abc import Mapping
from dataclasses import replace
from datetime import date

from shared.replicas.replica import Replica
from shared.storage.mongo import Db
from shared.storage.read_cache import cacheable
from shared.time.public_holidays import official_calendar
from shared.time.working_days import WorkingDays

PUBLISHED = "published_calendar"
"""The collection, and the id of its one document, that holds the last published overrides."""


class Calendar:
    """The calendar with the office's overrides."""

    def __init__(self, database: Db) -> None:
        self.replica = Replica(database, PUBLISHED, "calendar_id", ("overrides",))

    @cacheable
    def days(self) -> WorkingDays:
        overrides = {date.fromisoformat(day): working for day, working in self._load().items()}
        return replace(official_calendar(), overrides=overrides)

    def _load(self) -> Mapping[str, bool]:
        """Return whether each overridden ISO date is a working day."""
        published = self.replica.get(PUBLISHED)
        return published["overrides"] if published else {}
