"""Define the consistency invariants I1 to I8, and run and time their checks."""

import time
from collections.abc import Callable, Collection, Iterable, Mapping, Set
from dataclasses import dataclass, field
from datetime import datetime
from functools import partial
from typing import NamedTuple

from deploy.verify import (
    attendance,
    bus,
    carried,
    chain,
    currency,
    directory,
    erasures,
    guardians,
    imported,
    imported_overlaps,
    ledger,
    merges,
    messages,
    organisations,
    registers,
    series,
    visits,
)
from deploy.verify.findings import Finding
from deploy.verify.readers import Databases

Check = Callable[[], list[Finding]]
TRANSIT_SECONDS = 30.0
"""The time allowed for events in transit, also for one that waits until another has arrived."""
_RECHECK_SECONDS = 1.0

INVARIANTS = {
    "I1": "每次签退恰有一条有效计时 · each check-out has exactly one journal",
    "I2": "没有重复计时 · no time is credited twice",
    "I3": "每笔时长均有依据 · every credit has evidence",
    "I4": "每条分录与总账平衡 · journals and ledger sum to zero",
    "I5": "账户余额等于重算 · balances equal a recount",
    "I6": "消息与合计等于账本 · messages and totals equal the ledger",
    "I7": "无积压事件和异常死信 · no backlog or unexpected dead letters",
    "I8": "哈希链与签名有效 · hash chains and signatures are valid",
}


@dataclass(frozen=True, slots=True)
class Evidence:
    """Optional client-side observations that make the checks stricter.

    answered    attendances whose check-out got a 2xx response
    taken_back  attendances whose credit a coordinator reversed
    poison      expected dead letters, by handler
    since       ignore messages before this time
    """

    answered: Collection[str] = ()
    taken_back: Set[str] = frozenset()
    poison: Mapping[str, Collection[str]] = field(default_factory=dict)
    since: datetime | None = None


@dataclass(slots=True)
class Verdict:
    """The result: ``findings`` (empty on success) and the ``seconds`` spent per invariant."""

    findings: list[Finding] = field(default_factory=list)
    seconds: dict[str, float] = field(default_factory=dict)

    @property
    def exact(self) -> bool:
        """Whether every check passed."""
        return not self.findings

    def of(self, invariant: str) -> list[Finding]:
        """Return the violations of one invariant."""
        return [finding for finding in self.findings if finding.invariant == invariant]


class _Failure(NamedTuple):
    check: Check
    findings: list[Finding]


def list_checks(
    databases: Databases, amqp_uri: str, evidence: Evidence
) -> dict[str, list[partial[list[Finding]]]]:
    """Return the checks of the databases' scope, by invariant."""
    return {
        "I1": [
            partial(imported.check_imports_posted, databases),
            partial(carried.check_balances_posted, databases),
            partial(
                attendance.check_attendances_credited,
                databases,
                evidence.answered,
                evidence.taken_back,
            ),
        ],
        "I2": [
            partial(imported.check_imports_counted_once, databases),
            partial(imported_overlaps.check_imported_times, databases),
            partial(ledger.check_no_double_counting, databases),
        ],
        "I3": [
            partial(imported.check_imports_approved, databases),
            partial(attendance.check_credits_supported, databases),
            partial(visits.check_visits_confirmed, databases),
            partial(merges.check_moves_supported, databases),
            partial(currency.check_earnings, databases),
            partial(carried.check_balances_approved, databases),
        ],
        "I4": [
            partial(ledger.check_zero_sums, databases),
            partial(currency.check_zero_sums, databases),
        ],
        "I5": [
            partial(ledger.check_balances, databases),
            partial(currency.check_balances, databases),
        ],
        "I6": [
            partial(messages.check_inboxes, databases, evidence.since),
            partial(messages.check_sign_up_events, databases),
            partial(messages.check_journal_events, databases),
            partial(messages.check_organisation_totals, databases),
            partial(directory.check_directory_totals, databases),
            partial(registers.check_attendance_rows, databases),
            partial(registers.check_imported_hours, databases),
            partial(registers.check_rollups, databases),
            partial(series.check_histories, databases),
            partial(series.check_service_series, databases),
            partial(series.check_custom_registers, databases),
            partial(series.check_held_sums, databases),
            partial(series.check_turnout, databases),
            partial(series.check_ledger_counts, databases),
            partial(series.check_head_counts, databases),
        ],
        "I7": [
            partial(bus.check_outboxes, databases),
            partial(bus.check_queues, amqp_uri),
            partial(bus.check_dead_letters, databases, amqp_uri, evidence.poison),
            partial(merges.check_merges_followed, databases),
            partial(bus.check_replicas, databases),
            partial(organisations.check_moves_followed, databases),
            partial(organisations.check_members_handed_over, databases),
            partial(erasures.check_erasures, databases),
            partial(guardians.check_children_accompanied, databases),
        ],
        "I8": [partial(chain.check_hash_chains, databases)],
    }


def verify(
    databases: Databases,
    amqp_uri: str,
    evidence: Evidence = Evidence(),
    *,
    patience: float = 0,
    on_waiting: Callable[[], None] = lambda: None,
) -> Verdict:
    """Check all invariants.

    An event in transit looks like a fault: a check-out has no journal until its event arrives. So
    failed checks are repeated for up to ``patience`` seconds. ``on_waiting`` is called first.
    """
    verdict = Verdict()
    failing: list[_Failure] = []
    for invariant, invariant_checks in list_checks(databases, amqp_uri, evidence).items():
        started = time.monotonic()
        failing += _run_checks(invariant_checks)
        verdict.seconds[invariant] = round(time.monotonic() - started, 2)
    if failing and patience:
        deadline = time.monotonic() + patience
        on_waiting()
        while failing and time.monotonic() < deadline:
            time.sleep(_RECHECK_SECONDS)
            failing = _run_checks(failure.check for failure in failing)
    verdict.findings = [finding for failure in failing for finding in failure.findings]
    return verdict


def _run_checks(checks: Iterable[Check]) -> list[_Failure]:
    return [_Failure(check, findings) for check in checks if (findings := check())]
