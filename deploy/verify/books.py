"""The checks of the hours and time-credit ledgers, as steps that report progress and faults."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from deploy.verify import currency, ledger, presence
from deploy.verify.chain import proven, sealed
from deploy.verify.findings import Finding
from deploy.verify.reading import Databases
from services.hours.store.ledger.chains import CURRENCY, RECORD, Book

Tell = Callable[[int], object]


class Step(NamedTuple):
    """A named check. ``look`` runs it; ``total`` estimates the records to read, if known."""

    name: str
    total: int | None
    look: Callable[[Tell], Iterable[str]]


def steps(databases: Databases) -> Iterator[Step]:
    """Yield the checks of hash chains, signatures, sums, balances and evidence."""
    yield from _chains(databases, heads_too=True)
    yield _checks("借贷平衡 sums", databases, ledger.balanced, currency.balanced)
    yield _checks("余额 balances", databases, ledger.recounted, currency.recounted)
    evidence = (ledger.counted_once, presence.attended, currency.earned)
    yield _checks("凭据 evidence", databases, *evidence)


def before_rebuilding(databases: Databases) -> Iterator[Step]:
    """Yield the journal integrity checks that must pass before balances are rebuilt."""
    yield from _chains(databases, heads_too=False)


def _chains(databases: Databases, *, heads_too: bool) -> Iterator[Step]:
    def step(name: str, book: Book) -> Step:
        total = databases.hours[book.journals].estimated_document_count()
        return Step(
            name, total, lambda advance: proven(databases, book, advance, heads_too=heads_too)
        )

    yield step("服务记录 hours ledger blocks", RECORD)
    yield step("时间币 time-credit ledger blocks", CURRENCY)
    yield Step("签名 signed checkpoints", None, lambda _: sealed(databases))


def _checks(name: str, databases: Databases, *checks: Callable[[Databases], list[Finding]]) -> Step:
    return Step(
        name, None, lambda _: (finding.what for check in checks for finding in check(databases))
    )
