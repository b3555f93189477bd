"""Wait until the ledger has followed every correction that the demo has made.

Empty queues do not show that, because the broker does not count an event that a worker is handling.
A credit that is corrected after the clock has jumped would start a public notice that never ends.
"""

from pymongo.errors import PyMongoError

from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.state import DemoCounty
from deploy.verify.attendance import check_attendances_credited
from deploy.verify.readers import Databases


def wait_for_ledger(county: DemoCounty, what: str) -> None:
    """Wait for the queues, and then for the ledger. ``what`` names the result in a timeout."""
    county.wait_until_idle(what, seconds=LONG_TIMEOUT_SECONDS)
    wait_for(lambda: is_ledger_current(county.databases), what, seconds=LONG_TIMEOUT_SECONDS)


def is_ledger_current(databases: Databases) -> bool:
    """Check that accepted requests are on the roster, and that the ledger credits the roster.

    Returns False while MongoDB is unreachable.
    """
    try:
        # In the order in which a correction travels, so that it cannot pass between the checks.
        return _are_requests_applied(databases) and not check_attendances_credited(databases)
    except PyMongoError:
        return False


def _are_requests_applied(databases: Databases) -> bool:
    # The hours service itself applies a request that becomes a back-entry.
    accepted = {"status": "accepted", "back_entry_id": None}
    request_ids = databases.hours["corrections"].distinct("_id", accepted)
    applied_ids = databases.activities["sign_ups"].distinct("intervals.corrections")
    return set(request_ids) <= set(applied_ids)
