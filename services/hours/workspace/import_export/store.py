"""Read volunteers' credited hours of all years, for the full data export."""

from collections.abc import Sequence

from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.store.journals import journal_collection
from shared.storage.mongo import Db

_FIELDS = (
    "kind",
    "reverses",
    "volunteer_id",
    "activity_title",
    "organisation_id",
    "shift_id",
    "day",
    "check_in_at",
    "lines",
)


def list_active_credits(database: Db, volunteer_ids: Sequence[str]) -> list[Journal]:
    """List the unreversed credits for recorded service, wherever it was done, earliest first."""
    rows = journal_collection(database)
    volumes = [volume for volume in rows.distinct("volume") if volume != IMPORTED_VOLUME]
    query = {"volume": {"$in": volumes}, "volunteer_id": {"$in": list(volunteer_ids)}}
    journals = list(rows.find(query, _FIELDS, hint="volumes"))
    reversed_ids = {journal.get("reverses") for journal in journals}
    active = (row for row in journals if row["kind"] == "credit" and row["_id"] not in reversed_ids)
    return sorted(active, key=lambda row: row["check_in_at"])
