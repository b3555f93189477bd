"""Repair incorrect balances and chain heads while the service is running.

A balance is incremented by its error instead of overwritten, so concurrent postings are preserved.
A head is replaced only if it has not changed since it was read.

In a ``Difference``, ``kept`` holds the stored totals, and ``counted`` those recomputed from the
journals.
"""

from collections.abc import Iterable

from pymongo import UpdateOne

from services.hours.core.ledger.domain.blocks import Head
from services.hours.core.ledger.domain.journals import OPTIONAL_COUNTERS, parse_account_id
from services.hours.core.ledger.store.chains import HEAD_PREFIX, RECORD, Ledger
from services.hours.oversight.ledger_audit.store.reconciliation import Difference, Reconciler
from shared.storage.mongo import Db, Document


def repair_balances(database: Db, book: Ledger, differences: Iterable[Difference]) -> None:
    """Correct accounts or wallets by their differences in one round trip."""
    writes = [
        UpdateOne({"_id": difference.key}, _build_update(book, difference), upsert=True)
        for difference in differences
    ]
    if writes:
        database[book.accounts].bulk_write(writes, ordered=False)


def recount_attendances(database: Db) -> None:
    """Set each account's attendances to those of its journals. The service must be stopped.

    Any other difference is left for ``verify`` to report.
    """
    writes = [
        UpdateOne({"_id": key}, {"$set": {"attendances": counted["attendances"]}})
        for key, kept, counted in Reconciler(database).differences()
        if kept and kept["attendances"] != counted["attendances"]
    ]
    if writes:
        database[RECORD.accounts].bulk_write(writes, ordered=False)


def set_head(database: Db, book: Ledger, chain: str, stored: Head | None, last: Head) -> None:
    """Set the chain's head to ``last`` if it is still ``stored``."""
    unchanged = {"number": stored.number} if stored else {"number": {"$exists": False}}
    database[book.accounts].update_one(
        {"_id": f"{HEAD_PREFIX}{chain}", **unchanged},
        {"$set": last._asdict()},
        upsert=stored is None,
    )


def _build_update(book: Ledger, difference: Difference) -> Document:
    write: Document = {"$inc": {}, "$set": {}}
    for name, counted in difference.counted.items():
        stored = (difference.kept or {}).get(name, 0)
        if name in OPTIONAL_COUNTERS and counted == stored:
            continue
        if isinstance(stored, int) and not isinstance(stored, bool):
            write["$inc"][name] = counted - stored
        else:  # not an integer, so it cannot have been incremented
            write["$set"][name] = counted
    if book is RECORD:
        write["$set"] |= parse_account_id(difference.key)
    return {key: fields for key, fields in write.items() if fields}
