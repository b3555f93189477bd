"""Recompute every account and wallet from its journals, and report the differences.

MongoDB does the sorting, on disk if necessary, so memory holds only one volunteer's journals and
the totals per organisation and month.

Accounts are checked against the journals of hours, and wallets against those of time credits. Both
journal collections also store blocks, which the queries leave out.
"""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from dataclasses import asdict, dataclass, fields
from heapq import merge
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

from pymongo import ASCENDING
from pymongo.client_session import ClientSession

from services.hours.core.ledger.domain.blocks import BLOCK
from services.hours.core.ledger.domain.imported import IMPORTED_KINDS, imported_attendances
from services.hours.core.ledger.domain.journal_types import Journal
from services.hours.core.ledger.domain.journals import back_minutes_of, volunteer_account
from services.hours.core.ledger.store import accounts, journals
from services.hours.core.time_credits import store as time_credits_store
from services.hours.core.time_credits.domain.balances import WalletDelta
from shared.storage.mongo import Db, Document

Numbers = dict[str, int]

_BATCH_SIZE = 5_000
# ";" follows ":" in ASCII, so this matches the ids that start with "volunteer:".
_VOLUNTEER_ID_RANGE = {"$gte": "volunteer:", "$lt": "volunteer;"}
_PROJECTION = dict.fromkeys(
    (
        *("kind", "attendance_id", "volunteer_id", "shift_id", "day", "void", "lines"),
        *("checked_in_by", "date", "supplementary", "check_in_at", "overlap"),
    ),
    1,
)

WALLET_FIELDS = tuple(field.name for field in fields(WalletDelta))


class Difference(NamedTuple):
    """A mismatch between stored totals (``kept``) and recomputed ones (``counted``)."""

    key: str
    kept: dict[str, Any] | None
    """The stored totals, or None if the document is missing."""
    counted: Numbers


def compare(
    stored: Iterable[tuple[str, Mapping[str, Any]]],
    counted: Iterable[tuple[str, Numbers]],
    fields: Sequence[str],
) -> Iterator[Difference]:
    """Yield a Difference for each key whose ``fields`` differ. Missing values count as 0.

    Both inputs must be sorted by key, because they are merged as streams.
    """
    # Tag each item with its side: 0 is stored and 1 is recomputed.
    left = ((key, 0, row) for key, row in stored)
    right = ((key, 1, numbers) for key, numbers in counted)
    zeros: Numbers = dict.fromkeys(fields, 0)
    for key, group in groupby(merge(left, right, key=itemgetter(0, 1)), itemgetter(0)):
        by_side = {side: numbers for _, side, numbers in group}
        row = by_side.get(0)
        sums = by_side.get(1, zeros)
        numbers = None if row is None else {name: row.get(name, 0) for name in fields}
        if (numbers or zeros) != {name: sums[name] for name in fields}:
            yield Difference(key, numbers, dict(sums))


@dataclass(slots=True)
class Sums:
    """An account's totals, computed from its journals."""

    minutes: int = 0
    back_minutes: int = 0
    journals: int = 0
    attendances: int = 0
    imported_minutes: int = 0
    timed_imports: int = 0


ACCOUNT_FIELDS = tuple(sum_field.name for sum_field in fields(Sums))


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
            self._stored_accounts({"_id": _VOLUNTEER_ID_RANGE}),
            self._volunteer_totals(),
            ACCOUNT_FIELDS,
        )
        # The pass above has filled ``_elsewhere`` with the totals of the organisations' accounts.
        counted = sorted((key, asdict(sums)) for key, sums in self._elsewhere.items())
        yield from compare(
            self._stored_accounts({"_id": {"$not": _VOLUNTEER_ID_RANGE}}), counted, ACCOUNT_FIELDS
        )

    def _stored_accounts(self, query: Document) -> Iterator[tuple[str, Document]]:
        balance_query = {**query, "minutes": {"$exists": True}}
        rows = self._database[accounts.COLLECTION].find(
            balance_query, batch_size=_BATCH_SIZE, session=self._session
        )
        for row in rows.sort("_id", ASCENDING):
            self.accounts += 1
            # A damaged balance must not stop the audit, so only integers are added up.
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
                    sums.attendances += imported_attendances(journal)
                else:
                    sums.back_minutes += back_minutes_of(journal, line["minutes"])
                sums.journals += 1
            if journal["kind"] in IMPORTED_KINDS:
                own.timed_imports += not journal.keys().isdisjoint(("check_in_at", "overlap"))
            if sum(line["minutes"] for line in journal["lines"]):
                self.unbalanced.append(journal["_id"])
        for names, _, _ in _attended_sessions(own_journals):
            for name in names:
                (own if name == account_id else self._elsewhere[name]).attendances += 1
        self.journals += len(own_journals)
        self._on_progress(len(own_journals))
        return own


def _attended_sessions(own_journals: Iterable[Journal]) -> set[tuple[tuple[str, ...], str, int]]:
    """Return (account ids, shift id, day) for each time that a volunteer served.

    An attendance counts if its last journal is a credit that is not void. The journals must be
    sorted by id.
    """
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


def wallet_differences(
    database: Db,
    session: ClientSession | None = None,
    on_progress: Callable[[int], object] = lambda _: None,
) -> Iterator[Difference]:
    """Yield the wallets that differ from their journals, reading from the snapshot ``session``.

    ``on_progress`` receives the approximate number of journals read (two lines each).
    """
    stored = database[time_credits_store.WALLETS].find(
        {"minutes": {"$exists": True}}, batch_size=_BATCH_SIZE, session=session
    )
    rows = ((row["_id"], row) for row in stored.sort("_id", ASCENDING))
    yield from compare(rows, _recompute_balances(database, session, on_progress), WALLET_FIELDS)


def _recompute_balances(
    database: Db, session: ClientSession | None, on_progress: Callable[[int], object]
) -> Iterator[tuple[str, Numbers]]:
    line = {"kind": 1, "purse": "$lines.purse", "minutes": "$lines.minutes"}
    pipeline: list[Document] = [
        {"$match": {"kind": {"$ne": BLOCK}}},
        {"$unwind": "$lines"},
        {"$project": {"_id": 0, **line}},
        {"$sort": {"purse": ASCENDING}},
    ]
    rows = database[time_credits_store.JOURNALS].aggregate(
        pipeline, allowDiskUse=True, batchSize=_BATCH_SIZE, session=session
    )
    for name, lines in groupby(rows, lambda row: row["purse"]):
        sums = WalletDelta()
        for wallet_line in lines:
            sums.add(wallet_line["kind"], wallet_line["minutes"])
        # Half the number of lines, rounded up.
        on_progress(-(-sums.journals // 2))
        yield name, asdict(sums)
