"""The database schema of the hours service: indexes and migrations.

See CONTRIBUTING.md for how to add a migration.
"""

from services.hours.store import (
    access_log,
    accounts,
    amendments,
    certificates,
    custody,
    findings,
    freezes,
    journals,
    ledger,
    notice,
    objections,
    replicas,
    rewards,
    star_applications,
    unidentified,
)
from services.hours.store.rewards.memberships import record_initial_memberships
from services.hours.store.rewards.records import publish_revocations
from services.hours.store.rules import approvals, rows, trials
from shared.imports import jobs
from shared.storage import kernel
from shared.storage.format import Format, Migration
from shared.storage.indexes import merge_indexes
from shared.watch import store

STEPS = (
    Migration(2, "revoked trainings withdraw their qualification", publish_revocations),
    Migration(3, "head counts are kept by year", record_initial_memberships),
)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        jobs.INDEXES,
        store.INDEXES,
        replicas.INDEXES,
        {
            module.COLLECTION: module.INDEXES
            for module in (
                journals,
                accounts,
                rows,
                approvals,
                access_log,
                unidentified,
                star_applications,
                custody,
                objections,
                freezes,
            )
        },
        {clock_confirmations.COLLECTION: clock_confirmations.INDEXES},
        trials.INDEXES,
        certificates.INDEXES,
        findings.INDEXES,
        amendments.INDEXES,
        ledger.INDEXES,
        notice.INDEXES,
        rewards.INDEXES,
    ),
    STEPS,
)
