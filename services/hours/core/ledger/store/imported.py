"""Query the ledger entries (journals) that credit or reverse hours imported from spreadsheets."""

from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from itertools import groupby
from typing import cast

from pymongo.client_session import ClientSession
from pymongo.collection import Collection

from services.hours.core.ledger.domain.imported import (
    IMPORTED_VOLUME,
    ImportedJournal,
    active_imports,
    find_supplementary_keys,
    imported_attendances,
    imported_minutes,
    last_in_chains,
    may_repeat_attendance,
)
from services.hours.core.ledger.domain.journals import journal_id
from services.hours.core.ledger.domain.merges import origin_of
from services.hours.core.ledger.store.journals import COLLECTION
from shared.storage.mongo import Db


class ImportedJournals:
    """Read-only queries; ``Journals.append`` writes these journals like all others."""

    def __init__(self, database: Db) -> None:
        self._rows = cast("Collection[ImportedJournal]", database[COLLECTION])

    def last_of(
        self, entry_ids: Iterable[str], session: ClientSession
    ) -> dict[str, ImportedJournal]:
        """Return the last journal of each row that has been posted, by entry id."""
        # A row's journals are "<entry id>-000", "-001" and so on. Fetch one number per query, for
        # the rows that had the previous number.
        last: dict[str, ImportedJournal] = {}
        remaining = list(entry_ids)
        number = 0
        while remaining:
            query = {"_id": {"$in": [journal_id(entry_id, number) for entry_id in remaining]}}
            step = last_in_chains(self._rows.find(query, session=session))
            last |= step
            remaining = list(step)
            number = number + 1
        return last

    def find_many(self, keys: Iterable[str], session: ClientSession) -> list[ImportedJournal]:
        return list(self._rows.find({"_id": {"$in": list(keys)}}, session=session))

    def list_dated(
        self, volunteer_ids: Iterable[str], first: str, last: str, session: ClientSession
    ) -> list[ImportedJournal]:
        """Return the journals of these volunteers' rows from the day ``first`` to ``last``."""
        query = {
            "volume": IMPORTED_VOLUME,
            "volunteer_id": {"$in": list(volunteer_ids)},
            "date": {"$gte": first, "$lte": last},
        }
        return list(self._rows.find(query, hint="imported_days", session=session))

    def find_untimed_days(
        self, volunteer_ids: Iterable[str], days: Iterable[str], session: ClientSession | None
    ) -> set[tuple[str, str | None]]:
        """Return the (volunteer id, day) of the rows that an attendance would put in doubt."""
        query = {
            "volume": IMPORTED_VOLUME,
            "volunteer_id": {"$in": list(volunteer_ids)},
            "date": {"$in": list(days)},
        }
        rows = active_imports(self._rows.find(query, hint="imported_days", session=session))
        return {(row["volunteer_id"], row["date"]) for row in rows if may_repeat_attendance(row)}

    def list_people_with_recent_days(self) -> list[str]:
        """List whoever has an untimed row for a day since the month of the first attendance."""
        order = [("volume", 1)]
        first = self._rows.find_one({"volume": {"$gt": IMPORTED_VOLUME}}, ["volume"], sort=order)
        if first is None:
            return []
        year, month = divmod(first["volume"], 100)
        days = {"$gte": f"{year}-{month:02}", "$regex": "^.{10}$"}
        query = {"volume": IMPORTED_VOLUME, "check_in_at": None, "date": days}
        return self._rows.distinct("volunteer_id", query)

    def list_for_volunteer(self, volunteer_id: str) -> list[ImportedJournal]:
        """List a volunteer's credits and reversals, latest date first."""
        rows = self._rows.find({"volume": IMPORTED_VOLUME, "volunteer_id": volunteer_id})
        return sorted(rows, key=lambda row: (row["date"] or "", row["_id"]), reverse=True)

    def list_for_import(self, import_id: str, session: ClientSession) -> list[ImportedJournal]:
        """Return an import's unreversed credits, including those of 0 minutes."""
        query = {"volume": IMPORTED_VOLUME, "import_id": import_id}
        return active_imports(self._rows.find(query, hint="volumes", session=session))

    def active(self, volunteer_ids: Iterable[str]) -> list[ImportedJournal]:
        """Return these volunteers' unreversed credits of more than 0 minutes, by date."""
        return list(filter(imported_minutes, self.unreversed(volunteer_ids)))

    def unreversed(
        self, volunteer_ids: Iterable[str], session: ClientSession | None = None
    ) -> list[ImportedJournal]:
        """Return these volunteers' unreversed credits, including those of 0 minutes."""
        query = {"volume": IMPORTED_VOLUME, "volunteer_id": {"$in": list(volunteer_ids)}}
        return active_imports(self._rows.find(query, session=session))

    def count_double_attendances(self) -> Counter[str]:
        """Count by import the honorary journals that repeat an ordinary credit's attendance.

        Only those that are not marked as ``supplementary`` count; a journal never changes.
        """
        unmarked = {"volume": IMPORTED_VOLUME, "honorary": True, "supplementary": None}
        groups: defaultdict[tuple[str, str], list[ImportedJournal]] = defaultdict(list)
        for credit in self.active(self._rows.distinct("volunteer_id", unmarked)):
            groups[credit["import_id"], origin_of(credit)].append(credit)
        counts: Counter[str] = Counter()
        for (import_id, _), journals in groups.items():
            keys = find_supplementary_keys(journals)
            counts[import_id] += sum(
                imported_attendances(row) for row in journals if row["key"] in keys
            )
        return +counts  # without the imports that have none

    def active_in_years(
        self, organisation_ids: Sequence[str], volunteer_ids: Sequence[str], first: int, last: int
    ) -> Iterator[ImportedJournal]:
        """Yield these volunteers' unreversed credits at these hosts and years, by volunteer."""
        query = {
            "volume": IMPORTED_VOLUME,
            "volunteer_id": {"$in": list(volunteer_ids)},
            "organisation_id": {"$in": list(organisation_ids)},
            # "." follows "-" in ASCII, so "2019." sorts after "2019", "2019-12" and "2019-12-31".
            "date": {"$gte": f"{first:04}", "$lt": f"{last:04}."},
        }
        rows = self._rows.find(query, hint="volumes").sort("volunteer_id")
        for _, journals in groupby(rows, lambda row: row["volunteer_id"]):
            yield from filter(imported_minutes, active_imports(journals))
