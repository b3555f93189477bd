"""Read volunteers and their journals in batches, for recounting under changed rules.

A journal is one hours ledger entry: a credit of minutes or its reversal. A volume is the UTC month
of the check-in (202605), by which the ledger is indexed.
"""

from collections.abc import Iterable
from datetime import datetime, timedelta

from pymongo import ASCENDING
from pymongo.client_session import ClientSession

from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import volunteer_account
from services.hours.domain.times import to_epoch_minute, volume_of
from services.hours.store.journals import journal_collection
from services.hours.store.ledger.chains import RECORD
from shared.storage.mongo import Db

_ID_PREFIX = volunteer_account("")
_ID_UPPER_BOUND = _ID_PREFIX[:-1] + ";"
_MONTH = timedelta(days=28)
_BATCH_SIZE = 100_000
_MAX_PEOPLE = 200


class RecountQueries:
    """Read-only queries for recounts. Each method is one round trip."""

    def __init__(self, database: Db) -> None:
        self._rows = journal_collection(database)
        self._accounts = database[RECORD.accounts]

    def count(self) -> int:
        """Count the volunteers who have an account."""
        return self._accounts.count_documents({"_id": {"$gt": _ID_PREFIX, "$lt": _ID_UPPER_BOUND}})

    def people(self, after: str, journal_budget: int) -> list[str]:
        """Return the next volunteer ids in order, covering at most ``journal_budget`` journals.

        Always returns at least one id while any remain.
        """
        volunteer_ids: list[str] = []
        for row in self._accounts.find(
            {"_id": {"$gt": volunteer_account(after), "$lt": _ID_UPPER_BOUND}},
            {"journals": 1},
            limit=_MAX_PEOPLE,
        ).sort("_id", ASCENDING):
            journal_budget -= row["journals"]
            if volunteer_ids and journal_budget < 0:
                break
            volunteer_ids.append(row["_id"].removeprefix(_ID_PREFIX))
        return volunteer_ids

    def between(
        self,
        people: Iterable[str],
        first: datetime,
        last: datetime,
        session: ClientSession | None = None,
    ) -> list[Journal]:
        """Return the volunteers' journals with a check-in from ``first`` until before ``last``."""
        volumes, moment = {volume_of(to_epoch_minute(last))}, first
        while moment < last:
            volumes.add(volume_of(to_epoch_minute(moment)))
            moment += _MONTH
        query = {
            "volume": {"$in": sorted(volumes)},
            "volunteer_id": {"$in": list(people)},
            "check_in_at": {"$gte": first, "$lt": last},
        }
        return list(self._rows.find(query, batch_size=_BATCH_SIZE, session=session))
