"""Reconcile the hours ledger: recompute every account from its journals and report differences.

MongoDB does the sorting, on disk if necessary, so memory holds only one volunteer's journals and
the totals per organisation and month.

A journal is one hours ledger entry: a credit of minutes or its reversal.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import asdict, dataclass, field, fields
from itertools import groupby
from operator import itemgetter

from pymongo import ASCENDING
from pymongo.client_session import ClientSession

from services.hours.domain.amendments.evidence import back_minutes_of
from services.hours.domain.imported import IMPORTED_KINDS
from services.hours.domain.journal_types import Journal
from services.hours.domain.journals import volunteer_account
from services.hours.store import accounts, journals
from services.hours.store.ledger.comparison import Difference, Numbers, compare
from shared.storage.mongo import Db, Document

_MAX_REPORTED = 100
_BATCH_SIZE = 5_000
_VOLUNTEER_ID_RANGE = {"$gte": "volunteer:", "$lt": "volunteer;"}
_PROJECTION = dict.fromkeys(
    ("kind", "attendance_id", "volunteer_id", "shift_id", "day", "void", "lines", "checked_in_by"),
    1,
)


@dataclass(slots=True)
class Sums:
    """An account's totals, computed from its journals."""

    minutes: int = 0
    back_minutes: int = 0
    journals: int = 0
    attendances: int = 0
    imported_minutes: int = 0


FIELDS = tuple(sum_field.name for sum_field in fields(Sums))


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


class Reconciler:
    """One pass over the hours ledger.

    Needs a snapshot ``session`` or an idle service. ``on_progress`` receives counts of journals
    read.
    """

    def __init__(
        self,
        database: Db,
        session: ClientSession | None = None,
        on_progress: Callable[[int], object] = lambda _: None,
    ) -> None:
        self._database = database
        self._session = session
        self._on_progress = on_progress
        self._elsewhere: defaultdict[str, Sums] = defaultdict(Sums)
        self.unbalanced: list[str] = []
        self.journals = self.accounts = self.minutes = 0

    def differences(self) -> Iterator[Difference]:
        """Yield the accounts that differ from their journals."""
        yield from compare(
            self._stored_accounts({"_id": _VOLUNTEER_ID_RANGE}), self._volunteer_totals(), FIELDS
        )
        counted = sorted((key, asdict(sums)) for key, sums in self._elsewhere.items())
        yield from compare(
            self._stored_accounts({"_id": {"$not": _VOLUNTEER_ID_RANGE}}), counted, FIELDS
        )

    def _stored_accounts(self, query: Document) -> Iterator[tuple[str, Document]]:
        balance_query = {**query, "minutes": {"$exists": True}}
        rows = self._database[accounts.COLLECTION].find(
            balance_query, batch_size=_BATCH_SIZE, session=self._session
        )
        for row in rows.sort("_id", ASCENDING):
            self.accounts += 1
            self.minutes += row["minutes"] if isinstance(row["minutes"], int) else 0
            yield row["_id"], row

    def _volunteer_totals(self) -> Iterator[tuple[str, Numbers]]:
        """Yield each volunteer's totals in id order, accumulating the other accounts' totals."""
        rows = journals.journal_collection(self._database).find(
            journals.NO_BLOCK,
            _PROJECTION,
            batch_size=_BATCH_SIZE,
            allow_disk_use=True,
            session=self._session,
        )
        ordered = rows.sort([("volunteer_id", ASCENDING), ("_id", ASCENDING)])
        for volunteer_id, group in groupby(ordered, itemgetter("volunteer_id")):
            account_id = volunteer_account(volunteer_id)
            yield account_id, asdict(self._sum_volunteer(account_id, list(group)))

    def _sum_volunteer(self, account_id: str, own_journals: Sequence[Journal]) -> Sums:
        own = Sums()
        for journal in own_journals:
            for line in journal["lines"]:
                sums = own if line["account"] == account_id else self._elsewhere[line["account"]]
                sums.minutes += line["minutes"]
                if journal["kind"] in IMPORTED_KINDS:
                    sums.imported_minutes += line["minutes"]
                else:
                    sums.back_minutes += back_minutes_of(journal, line["minutes"])
                sums.journals += 1
            if sum(line["minutes"] for line in journal["lines"]):
                self.unbalanced.append(journal["_id"])
        for names, _, _ in _attended_sessions(own_journals):
            for name in names:
                (own if name == account_id else self._elsewhere[name]).attendances += 1
        self.journals += len(own_journals)
        self._on_progress(len(own_journals))
        return own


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


def _attended_sessions(own_journals: Iterable[Journal]) -> set[tuple[tuple[str, ...], str, int]]:
    """Return a volunteer's distinct sessions whose journal chain ends in a non-void credit."""
    last = {
        journal["attendance_id"]: journal
        for journal in own_journals
        if journal["kind"] not in IMPORTED_KINDS
    }
    return {
        (tuple(line["account"] for line in journal["lines"]), journal["shift_id"], journal["day"])
        for journal in last.values()
        if journal["kind"] == "credit" and not journal["void"]
    }
