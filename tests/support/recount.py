"""Reconcile a whole ledger in one call, for tests that check that its books balance."""

from dataclasses import dataclass, field

from services.hours.oversight.ledger_audit.store.reconciliation import Difference, Reconciler
from shared.storage.mongo import Db

_MAX_REPORTED = 100


@dataclass(frozen=True, slots=True)
class Recount:
    """The result of a reconciliation.

    ``unbalanced`` lists journals whose lines do not sum to 0, and ``wrong`` accounts that differ
    from their journals; at most 100 each.
    """

    journals: int
    accounts: int
    ledger_minutes: int
    """The sum of all accounts, which should be 0."""
    unbalanced: list[str] = field(default_factory=list)
    wrong: list[Difference] = field(default_factory=list)

    @property
    def exact(self) -> bool:
        return not self.ledger_minutes and not self.unbalanced and not self.wrong


def recount(database: Db) -> Recount:
    """Read every journal and every account; a million journals take about a minute."""
    reconciler = Reconciler(database)
    wrong = list(reconciler.differences())
    return Recount(
        reconciler.journals,
        reconciler.accounts,
        reconciler.minutes,
        reconciler.unbalanced[:_MAX_REPORTED],
        wrong[:_MAX_REPORTED],
    )
