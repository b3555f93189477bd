"""The format of this service's database: its indexes, and the steps from earlier formats.

CONTRIBUTING.md says how a step is added.
"""

from services.hours.store import (
    accounts,
    cases,
    certificates,
    copies,
    findings,
    journals,
    late,
    ledger,
    notice,
    reads,
    rewards,
    unidentified,
)
from services.hours.store.rewards.records import publish_revocations
from services.hours.store.rules import approvals, rows, trials
from shared.storage import kernel
from shared.storage.format import Format, Step
from shared.storage.indexes import together
from shared.watch import notes

STEPS = (Step(2, "revoked trainings withdraw their qualification", publish_revocations),)
FORMAT = Format(
    together(
        kernel.INDEXES,
        notes.INDEXES,
        copies.INDEXES,
        {
            one.COLLECTION: one.INDEXES
            for one in (journals, accounts, rows, approvals, reads, unidentified)
        },
        trials.INDEXES,
        certificates.INDEXES,
        cases.INDEXES,
        findings.INDEXES,
        late.INDEXES,
        ledger.INDEXES,
        notice.INDEXES,
        rewards.INDEXES,
    ),
    STEPS,
)
