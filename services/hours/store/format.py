"""The database schema of the hours service: indexes and migrations.

See docs/develop/storage.md for how to add a migration.
"""

import os
from zoneinfo import ZoneInfo

from services.hours.benefits.certificate_printing import store as printing_store
from services.hours.benefits.certificates.store import certificates
from services.hours.benefits.recognition import store as recognition_store
from services.hours.benefits.recognition.store import publish_revocations
from services.hours.benefits.rewards import store as rewards_store
from services.hours.core.access import store as access_store
from services.hours.core.crediting import store as crediting_store
from services.hours.core.held_hours import store as held_hours_store
from services.hours.core.ledger.store import accounts, approvals, journals, star_applications
from services.hours.core.replicas.store import replicas as replicas_store
from services.hours.core.replicas.store.memberships import Memberships, record_initial_memberships
from services.hours.core.rules import store as rules_store
from services.hours.core.time_credits import store as time_credits_store
from services.hours.oversight.anomalies import store as anomalies_store
from services.hours.oversight.corrections.store import batches, proofs, submissions
from services.hours.oversight.corrections.store.migrations import gather_back_entries
from services.hours.oversight.deadlines import store as deadlines_store
from services.hours.oversight.ledger_audit.store import keys, seals
from services.hours.oversight.organisation_transfers import store as transfers_store
from services.hours.oversight.public_notices import store as notices_store
from services.hours.oversight.rule_simulations import store as simulations_store
from services.hours.reporting.handovers import store as handovers_store
from services.hours.reporting.reports import store as reports_store
from services.hours.reporting.statistics.store import counts
from services.hours.store.inventory import INVENTORY
from services.hours.store.migrations import (
    count_imported_attendances,
    count_volunteers_by_month,
    count_volunteers_days,
)
from services.hours.workspace.health import store as health_store
from shared.exports import indexes as export_indexes
from shared.health import bus_store
from shared.imports import jobs
from shared.imports.store.quotes import quotes_migration
from shared.privacy.past_erasures import past_erasures_migration
from shared.replicas import api_keys, counting_rules, identity_rule, usage
from shared.replicas.left_off_migration import left_off_migration
from shared.replicas.merges import Merges
from shared.replicas.moves import catch_up_migration
from shared.replicas.office_calendar import PUBLISHED
from shared.settings import DEFAULT_TIMEZONE
from shared.sole_decisions import store as sole_decisions_store
from shared.storage import kernel
from shared.storage.format import Format, Migration, Progress, cache_migration
from shared.storage.indexes import merge_indexes
from shared.storage.mongo import Db
from shared.storage.outbox import outbox_index


def _count_totals(database: Db, progress: Progress) -> None:
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    Memberships(database).rebuild(zone, progress)
    counts.LedgerCounts(database).rebuild(progress)


def _mark_repeats(database: Db, progress: Progress) -> None:
    merges = Merges(database, INVENTORY)
    merged = merges.involving(merges.merged_ids())
    for done, merge in enumerate(merged, 1):
        merges.mark_repeats(merge)
        progress(done, len(merged))


STEPS = (
    Migration(2, "revoked trainings withdraw their qualification", publish_revocations),
    Migration(3, "head counts are kept by year", record_initial_memberships),
    catch_up_migration(4, INVENTORY),
    Migration(5, "certificates name merged profiles", certificates.record_merged_origins),
    Migration(6, "hours go on requiring an ID", rules_store.keep_requiring_identity),
    Migration(7, "keep running counts of hours and members", _count_totals),
    cache_migration(8),
    past_erasures_migration(9),
    Migration(10, "imported hours with a day count as attendances", count_imported_attendances),
    Migration(11, "each volunteer's hours are counted by day", count_volunteers_days),
    Migration(12, "volunteers are counted by month", count_volunteers_by_month),
    quotes_migration(13, jobs.COLLECTION),
    Migration(14, "a single back-entry is a batch of one", gather_back_entries),
    Migration(15, "equal records of merged profiles count once", _mark_repeats),
    left_off_migration(16),
)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        usage.INDEXES,
        api_keys.INDEXES,
        sole_decisions_store.INDEXES,
        jobs.INDEXES,
        export_indexes.INDEXES,
        bus_store.INDEXES,
        replicas_store.INDEXES,
        simulations_store.INDEXES,
        submissions.SUBMISSION_INDEXES,
        proofs.INDEXES,
        rewards_store.INDEXES,
        recognition_store.RECORD_INDEXES,
        reports_store.INDEXES,
        handovers_store.INDEXES,
        counts.INDEXES,
        {
            batches.BATCHES: batches.INDEXES,
            access_store.READS: access_store.READ_INDEXES,
            access_store.ATTEMPTS: access_store.ATTEMPT_INDEXES,
            rules_store.COLLECTION: rules_store.INDEXES,
            journals.COLLECTION: journals.INDEXES,
            accounts.COLLECTION: accounts.INDEXES,
            approvals.COLLECTION: approvals.INDEXES,
            time_credits_store.JOURNALS: time_credits_store.JOURNAL_INDEXES,
            time_credits_store.FREEZES: time_credits_store.FREEZE_INDEXES,
            seals.COLLECTION: seals.INDEXES,
            notices_store.NOTICES: notices_store.NOTICE_INDEXES,
            notices_store.OBJECTIONS: notices_store.OBJECTION_INDEXES,
            transfers_store.COLLECTION: transfers_store.INDEXES,
            deadlines_store.COLLECTION: deadlines_store.INDEXES,
            certificates.CERTIFICATES: certificates.INDEXES,
            printing_store.COLLECTION: printing_store.INDEXES,
            keys.COLLECTION: keys.INDEXES,
            star_applications.STAR_APPLICATIONS: star_applications.STAR_APPLICATION_INDEXES,
            anomalies_store.FINDINGS: anomalies_store.FINDING_INDEXES,
            crediting_store.TRACES: crediting_store.TRACE_INDEXES,
            held_hours_store.COLLECTION: held_hours_store.INDEXES,
            health_store.COLLECTION: health_store.INDEXES,
            PUBLISHED: [outbox_index()],
            counting_rules.COLLECTION: [outbox_index()],
            identity_rule.COLLECTION: [outbox_index()],
        },
    ),
    STEPS,
)
