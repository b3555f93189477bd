"""The database schema of the hours service: indexes and migrations.

See CONTRIBUTING.md for how to add a migration.
"""

from services.hours.store import (
    access_log,
    accounts,
    custody,
    freezes,
    journals,
    objections,
    replicas,
    star_applications,
    unidentified,
)
from services.hours.store.amendments import proofs, submissions
from services.hours.store.certificates import attempts, issued, keys
from services.hours.store.findings import rows as finding_rows
from services.hours.store.findings import traces
from services.hours.store.ledger import currency_journals, seals
from services.hours.store.notice import batches, pending_tasks
from services.hours.store.rewards import people, records, shop
from services.hours.store.rewards.memberships import record_initial_memberships
from services.hours.store.rewards.records import publish_revocations
from services.hours.store.rules import approvals, trials
from services.hours.store.rules import rows as rule_rows
from shared.imports import jobs
from shared.office_calendar import PUBLISHED
from shared.storage import kernel
from shared.storage.format import Format, Migration
from shared.storage.indexes import merge_indexes
from shared.storage.outbox import outbox_index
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
        trials.INDEXES,
        submissions.INDEXES,
        proofs.INDEXES,
        shop.INDEXES,
        records.INDEXES,
        people.INDEXES,
        {
            access_log.COLLECTION: access_log.INDEXES,
            attempts.COLLECTION: attempts.INDEXES,
            rule_rows.COLLECTION: rule_rows.INDEXES,
            journals.COLLECTION: journals.INDEXES,
            accounts.COLLECTION: accounts.INDEXES,
            approvals.COLLECTION: approvals.INDEXES,
            currency_journals.COLLECTION: currency_journals.INDEXES,
            freezes.COLLECTION: freezes.INDEXES,
            seals.COLLECTION: seals.INDEXES,
            batches.COLLECTION: batches.INDEXES,
            objections.COLLECTION: objections.INDEXES,
            custody.COLLECTION: custody.INDEXES,
            pending_tasks.COLLECTION: pending_tasks.INDEXES,
            issued.COLLECTION: issued.INDEXES,
            keys.COLLECTION: keys.INDEXES,
            star_applications.COLLECTION: star_applications.INDEXES,
            finding_rows.COLLECTION: finding_rows.INDEXES,
            traces.COLLECTION: traces.INDEXES,
            unidentified.COLLECTION: unidentified.INDEXES,
            PUBLISHED: [outbox_index()],
        },
    ),
    STEPS,
)
