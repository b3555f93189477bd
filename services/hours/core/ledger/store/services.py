"""Journal queries for evaluations and exports."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta

from pymongo import ASCENDING, DESCENDING
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.times import to_epoch_minute, volume_of
from services.hours.core.ledger.store.journals import journal_collection
from shared.storage.mongo import Db, Document

_A_DAY = timedelta(days=1)
_PROJECTION = dict.fromkeys(
    (
        "kind",
        "reverses",
        "volunteer_id",
        "activity_id",
        "activity_title",
        "activity_kind",
        "organisation_id",
        "organisation_path",
        "shift_id",
        "day",
        "role",
        "check_in_at",
        "check_out_at",
        "checked_in_by",
        "lines",
        "window",
        "void",
    ),
    1,
)


class ServiceQueries:
    """Read-only queries on credited service. Each method is one round trip or a stream."""

    def __init__(self, database: Db) -> None:
        self._rows = journal_collection(database)

    def has_attended(self, volunteer_id: str, activity: Document) -> bool:
        """Return whether the volunteer has an active credit for the activity."""
        first = activity["start"] - _A_DAY
        last = activity["end"] + _A_DAY
        query = {
            "volume": {"$in": volumes(first, last)},
            "volunteer_id": volunteer_id,
            "check_in_at": {"$gte": first, "$lt": last},
        }
        journals = list(self._rows.find(query, _PROJECTION, hint="volumes"))
        reversed_ids = {
            journal["reverses"] for journal in journals if journal["kind"] == "reversal"
        }
        at_activity = (journal for journal in journals if journal["activity_id"] == activity["_id"])
        return any(
            journal["kind"] == "credit"
            and journal["_id"] not in reversed_ids
            and not journal["void"]
            for journal in at_activity
        )

    def list_attendance_ids(self, activity: Document, session: ClientSession) -> set[str]:
        """Return the ids of the activity's attendances that have a journal."""
        first = activity["start"] - _A_DAY
        last = activity["end"] + _A_DAY
        query = {
            "volume": {"$in": volumes(first, last)},
            "check_in_at": {"$gte": first, "$lt": last},
            "activity_id": activity["_id"],
        }
        rows = self._rows.find(
            query, ["attendance_id"], hint="volumes", batch_size=5_000, session=session
        )
        return {row["attendance_id"] for row in rows}

    def journals_in_month(
        self, volume: int, organisation_ids: Sequence[str], volunteer_ids: Sequence[str]
    ) -> Iterator[Journal]:
        """Yield these volunteers' journals at these hosts in one UTC month, sorted by volunteer."""
        query = {
            "volume": volume,
            "volunteer_id": {"$in": list(volunteer_ids)},
            "organisation_id": {"$in": list(organisation_ids)},
        }
        order = [("volume", DESCENDING), ("volunteer_id", ASCENDING), ("check_in_at", DESCENDING)]
        yield from self._rows.find(query, _PROJECTION, hint="volumes", batch_size=5_000).sort(order)


def volumes(first: datetime, last: datetime) -> list[int]:
    """Return the ledger volumes (UTC months) that cover the time range."""
    months = []
    month = datetime(first.year, first.month, 1, tzinfo=first.tzinfo)
    while month <= last:
        # Use the 2nd, because local midnight on the 1st can lie in the previous UTC month.
        months.append(volume_of(to_epoch_minute(month + _A_DAY)))
        month = (month + timedelta(days=32)).replace(day=1)
    return sorted({volume_of(to_epoch_minute(first)), *months, volume_of(to_epoch_minute(last))})
