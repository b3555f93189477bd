"""Read the credits, public notice states and names that are printed on certificates."""

from collections.abc import Iterable, Sequence, Set
from datetime import datetime
from typing import NamedTuple, cast

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.merges import next_reversal_id
from services.hours.core.ledger.domain.times import to_epoch_minute, volume_of
from services.hours.core.ledger.store.journals import journal_collection
from services.hours.oversight.public_notices.store import LISTED, NOTICES
from shared.contracts.activity_fields import is_withheld
from shared.replicas.records import OrganisationReplica
from shared.storage.mongo import Db, Document

_DAYS_TO_THE_NEXT_MONTH = 31

_ACTIVITY = {"address": 1, "kind": 1, "person_in_charge_id": 1}
_ORGANISATION = {"name": 1, "path": 1, "status": 1}

_PROJECTION = dict.fromkeys(
    (
        "kind",
        "volunteer_id",
        "merged_from",
        "reverses",
        "continues",
        "attendance_id",
        "activity_id",
        "activity_title",
        "organisation_id",
        "shift_id",
        "day",
        "role",
        "window",
        "checked_in_by",
        "lines",
        "void",
    ),
    1,
)


class Listing(NamedTuple):
    """The end of a credit's public notice, and the number of open objections to it."""

    due: datetime
    objections: int = 0


class Credits:
    """Read-only queries on the ledger's credits and their public notices."""

    def __init__(self, database: Db) -> None:
        self._rows = journal_collection(database)
        self._notices = database[NOTICES]

    def between(
        self, volunteer_ids: Sequence[str], first: datetime, last: datetime
    ) -> list[Journal]:
        """Return these volunteers' credits and reversals with a check-in in the time range."""
        query = {
            "volume": {"$in": _volumes(first, last)},
            "volunteer_id": {"$in": volunteer_ids},
            "check_in_at": {"$gte": first, "$lt": last},
        }
        return list(self._rows.find(query, _PROJECTION, hint="volumes", batch_size=10_000))

    def earliest_written_at(
        self, reversals: Sequence[tuple[Sequence[str], str]]
    ) -> list[datetime | None]:
        """Return for each (reversal ids, holder) when the earliest was written, if any exists.

        The holder is the profile that the certificate was issued to. A profile merge moves hours by
        reversing a credit ("abc-001") and crediting it again ("abc-002"). If the holder is among
        that reversal's ``merged_ids``, the hours are still hers, so look for "abc-003" instead.
        """
        times: list[list[datetime]] = [[] for _ in reversals]
        wanted = [(index, key) for index, (keys, _) in enumerate(reversals) for key in keys]
        while wanted:
            query = {"_id": {"$in": [key for _, key in wanted]}}
            rows = {row["_id"]: row for row in self._rows.find(query, ["at", "merged_ids"])}
            written = [(index, rows[key]) for index, key in wanted if key in rows]
            wanted = []
            for index, row in written:
                _, holder = reversals[index]
                if holder in row.get("merged_ids", ()):
                    wanted.append((index, next_reversal_id(row["_id"])))
                else:
                    times[index].append(row["at"])
        return [min(own, default=None) for own in times]

    def merged_origins(self, journals: Sequence[str]) -> list[str]:
        """Return the duplicates from which a merge brought any of these credits."""
        return sorted(self._rows.distinct("merged_from", {"_id": {"$in": list(journals)}}))

    def listed(self, journal_ids: Set[str]) -> dict[str, Listing]:
        """Return the listing of each of these credits that is in a batch of the public notice."""
        query = {"lines.journal_id": {"$in": list(journal_ids)}, **LISTED}
        return {
            line["journal_id"]: Listing(batch["due"], line["held"])
            for batch in self._notices.find(query, ["lines", "due"])
            for line in batch["lines"]
            if line["journal_id"] in journal_ids
        }


def _volumes(first: datetime, last: datetime) -> list[int]:
    """Return the ledger volumes (UTC months) that cover the time range."""
    # Step through the range by half a month, so that no month is skipped.
    day = 24 * 60
    minutes = range(
        to_epoch_minute(first), to_epoch_minute(last), _DAYS_TO_THE_NEXT_MONTH // 2 * day
    )
    return sorted({volume_of(minute) for minute in (*minutes, to_epoch_minute(last))})


class Names:
    """Replica look-ups, one round trip each. Unknown ids are omitted."""

    def __init__(self, database: Db) -> None:
        self._database = database

    def activities(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return {_id, address, kind, person_in_charge_id} by id."""
        return self._find_by_ids("activities", ids, _ACTIVITY)

    def served_at_shelters(self, journal_ids: Iterable[str]) -> set[str]:
        """Return those of these credits whose activity's address is withheld."""
        journals = self._find_by_ids("journals", journal_ids, {"activity_id": 1})
        activities = self.activities(row["activity_id"] for row in journals.values())
        return {
            key for key, row in journals.items() if is_withheld(activities.get(row["activity_id"]))
        }

    def people_in_charge(self, journal_ids: Iterable[str]) -> dict[str, str]:
        """Return, for each of these credits, who is in charge of its activity."""
        journals = self._find_by_ids("journals", journal_ids, {"activity_id": 1})
        activities = self.activities(row["activity_id"] for row in journals.values())
        return {
            key: activities[row["activity_id"]]["person_in_charge_id"]
            for key, row in journals.items()
            if row["activity_id"] in activities
        }

    def people(self, ids: Iterable[str]) -> dict[str, Document]:
        """Return {_id, name} by id."""
        return self._find_by_ids("people", ids, {"name": 1})

    def organisations(self, ids: Iterable[str]) -> dict[str, OrganisationReplica]:
        """Return {_id, name, path, status} by id."""
        rows = self._find_by_ids("organisations", ids, _ORGANISATION)
        return cast("dict[str, OrganisationReplica]", rows)

    def _find_by_ids(
        self, collection: str, ids: Iterable[str], fields: Document
    ) -> dict[str, Document]:
        rows = self._database[collection].find({"_id": {"$in": list(set(ids))}}, fields)
        return {row["_id"]: row for row in rows}
