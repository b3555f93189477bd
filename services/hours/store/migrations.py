"""Migrations of the hours service that span several features."""

from services.hours.core.ledger.domain.imported import IMPORTED_VOLUME
from services.hours.core.ledger.store import journals
from services.hours.oversight.ledger_audit.store.repairs import recount_attendances
from services.hours.reporting.statistics.store.counts import LedgerCounts
from shared.storage.format import Progress
from shared.storage.mongo import Db


def count_imported_attendances(database: Db, progress: Progress) -> None:
    """Recount the accounts' attendances and the totals, if any imported row has a full date.

    The journals are only read. A rerun starts afresh.
    """
    with_full_date = {"volume": IMPORTED_VOLUME, "date": {"$regex": "^.{10}$"}}
    if database[journals.COLLECTION].find_one(with_full_date, {"_id": 1}):
        recount_attendances(database)
        LedgerCounts(database).rebuild(progress)


def count_volunteers_days(database: Db, progress: Progress) -> None:
    """Count the ledger afresh, which adds each volunteer's minutes by day."""
    LedgerCounts(database).rebuild(progress)


def count_volunteers_by_month(database: Db, progress: Progress) -> None:
    """Add to the series the number of volunteers in each month. The ledger is not read."""
    LedgerCounts(database).rebuild_series(progress)
