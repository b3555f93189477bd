"""The checks of the hours and time-credit ledgers, as steps that report progress and faults."""

from collections.abc import Callable, Iterable, Iterator
from typing import NamedTuple

from deploy.verify import attendance, currency, imported, ledger, merges
from deploy.verify.chain import find_chain_faults, find_seal_faults
from deploy.verify.findings import Finding
from deploy.verify.readers import Databases
from services.hours.core.ledger.store.chains import RECORD, TIME_CREDITS, Ledger
from shared.storage.mongo import estimate_count

Advance = Callable[[int], object]


class LedgerCheck(NamedTuple):
    """A named check. ``run`` yields its faults; ``total`` estimates the records to read."""

    name: str
    total: int | None
    run: Callable[[Advance], Iterable[str]]


def ledger_checks(databases: Databases) -> Iterator[LedgerCheck]:
    """Yield the checks of hash chains, signatures, sums, balances and evidence."""
    yield from _hash_chain_checks(databases, check_heads=True)
    yield _combine_checks(
        "借贷平衡 sums", databases, ledger.check_zero_sums, currency.check_zero_sums
    )
    yield _combine_checks(
        "余额 balances", databases, ledger.check_balances, currency.check_balances
    )
    evidence = (
        ledger.check_no_double_counting,
        attendance.check_credits_supported,
        merges.check_moves_supported,
        imported.check_imports_approved,
        currency.check_earnings,
    )
    yield _combine_checks("凭据 evidence", databases, *evidence)


def pre_rebuild_checks(databases: Databases) -> Iterator[LedgerCheck]:
    """Yield the journal integrity checks that must pass before balances are rebuilt."""
    yield from _hash_chain_checks(databases, check_heads=False)


def _hash_chain_checks(databases: Databases, *, check_heads: bool) -> Iterator[LedgerCheck]:
    def step(name: str, audited: Ledger) -> LedgerCheck:
        total = estimate_count(databases.hours[audited.journals])
        return LedgerCheck(
            name,
            total,
            lambda advance: find_chain_faults(databases, audited, advance, check_heads=check_heads),
        )

    yield step("服务记录 hours ledger blocks", RECORD)
    yield step("时间币 time-credit ledger blocks", TIME_CREDITS)
    yield LedgerCheck("签名 signed checkpoints", None, lambda _: find_seal_faults(databases))


def _combine_checks(
    name: str, databases: Databases, *checks: Callable[[Databases], list[Finding]]
) -> LedgerCheck:
    return LedgerCheck(
        name, None, lambda _: (finding.what for check in checks for finding in check(databases))
    )
