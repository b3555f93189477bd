"""Indexes and migrations of the registers database.

See docs/develop/storage.md for how to add a migration.
"""

from services.registers.casework.families import store as families_store
from services.registers.casework.rights_desk.store import alert_deliveries, throttles
from services.registers.core.case_forms.store import settings
from services.registers.core.figures.store import held, histories, indicators, rows, subjects
from services.registers.core.figures.store.recount import (
    build_held_sums,
    build_series,
    count_households,
    count_imported_attendances,
    count_logged_classes,
    mark_cancelled_activities,
    mark_training_sessions,
    recount_rows,
    split_histories,
    store_natures,
)
from services.registers.core.replicas import store as replicas_store
from services.registers.planning.monitoring import store as monitoring_store
from services.registers.planning.plans import store as plans_store
from services.registers.records.committee import store as committee_store
from services.registers.records.custom_registers.store import registers as custom_registers
from services.registers.records.custom_registers.store.erasure import renew_outdated_digests
from services.registers.records.custom_registers.store.registers import mark_registers_about_people
from services.registers.records.venues import store as venues_store
from services.registers.reporting.logbooks import store as tables_store
from services.registers.reporting.notices_and_returns import store as returns_store
from services.registers.reporting.work_reports import store as reports_store
from services.registers.store.inventory import INVENTORY
from services.registers.store.migrations import (
    add_lasting_access,
    confirm_present_members,
    count_mediations,
    suspend_departed_staff,
)
from services.registers.store.shape_migrations import (
    add_award_years,
    add_post_dates,
    complete_figures,
    complete_plan_drafts,
    date_projects_and_leaders,
    store_unclear_budgets,
)
from services.registers.workspace.case_catalogue import store as case_store
from shared.cases.indexes import SHARED_INDEXES
from shared.exports import indexes as export_indexes
from shared.health import bus_store
from shared.imports import jobs
from shared.imports.store.quotes import quotes_migration
from shared.privacy.past_erasures import past_erasures_migration
from shared.replicas import powers, usage
from shared.replicas.left_off_migration import left_off_migration
from shared.replicas.moves import catch_up_migration
from shared.sole_decisions import store as sole_decisions_store
from shared.storage import archives, data_keys, kernel
from shared.storage.format import Format, Migration, cache_migration
from shared.storage.indexes import merge_indexes

STEPS: tuple[Migration, ...] = (
    Migration(2, "figures agree with the ledger", recount_rows),
    Migration(3, "link pauses to their cases and date invitations", add_lasting_access),
    catch_up_migration(4, INVENTORY),
    Migration(5, "count logged classes as training", count_logged_classes),
    Migration(6, "count mediations", count_mediations),
    Migration(7, "confirm the members of paired teams", confirm_present_members),
    Migration(8, "keep running counts of volunteers", build_series),
    Migration(9, "keep running sums of sessions", build_held_sums),
    cache_migration(10),
    past_erasures_migration(11, renew_outdated_digests),
    Migration(12, "imported hours with a day count as attendances", count_imported_attendances),
    Migration(13, "registers with a column of names are marked", mark_registers_about_people),
    Migration(14, "tell the sessions of training from activities", mark_training_sessions),
    Migration(15, "count households and pairings", count_households),
    Migration(16, "cancelled activities await no plan item", mark_cancelled_activities),
    quotes_migration(17, jobs.COLLECTION),
    Migration(18, "figures have exact values and histories", complete_figures),
    Migration(19, "plan drafts can be repaired", complete_plan_drafts),
    Migration(20, "unclear budgets store their lines", store_unclear_budgets),
    Migration(21, "suspend the pairings and invitations of former staff", suspend_departed_staff),
    Migration(22, "activities say what they count as", store_natures),
    Migration(23, "date projects' steps and teams' leaders", date_projects_and_leaders),
    Migration(24, "award rounds are for a year", add_award_years),
    Migration(25, "committee members' posts have a date", add_post_dates),
    Migration(26, "histories of service are stored by year", split_histories),
    left_off_migration(27),
)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        usage.INDEXES,
        powers.INDEXES,
        sole_decisions_store.INDEXES,
        archives.INDEXES,
        jobs.INDEXES,
        export_indexes.INDEXES,
        data_keys.INDEXES,
        bus_store.INDEXES,
        replicas_store.INDEXES,
        subjects.INDEXES,
        alert_deliveries.INDEXES,
        rows.INDEXES,
        histories.INDEXES,
        held.INDEXES,
        indicators.INDEXES,
        plans_store.INDEXES,
        monitoring_store.INDEXES,
        venues_store.INDEXES,
        reports_store.INDEXES,
        returns_store.INDEXES,
        families_store.INDEXES,
        committee_store.INDEXES,
        custom_registers.INDEXES,
        case_store.INDEXES,
        SHARED_INDEXES,
        tables_store.INDEXES,
        settings.INDEXES,
        throttles.INDEXES,
    ),
    STEPS,
)
