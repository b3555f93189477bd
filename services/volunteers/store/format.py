"""The database schema of the volunteers service: indexes and migrations.

See docs/develop/storage.md for how to add a migration.
"""

from services.volunteers.core.accounts.store import (
    codes,
    generation_checks,
    pending,
    sessions,
    sign_ins,
    throttles,
    wechat_links,
)
from services.volunteers.core.directory import store as directory_store
from services.volunteers.core.organisations.store import tree
from services.volunteers.core.people.store import (
    accesses,
    busy_days,
    people,
    powers,
    service_records,
)
from services.volunteers.core.people.store import claims as claims_store
from services.volunteers.core.people.store.indexes import INDEXES as PEOPLE_INDEXES
from services.volunteers.core.teams import store as teams_store
from services.volunteers.imports.earlier_hours import store as earlier_hours_store
from services.volunteers.membership.privacy import store as privacy_store
from services.volunteers.staff.api_keys import store as api_keys_store
from services.volunteers.staff.staff_invitations import store as invitations_store
from services.volunteers.store.inventory import INVENTORY
from services.volunteers.store.migrations import (
    index_pinyin_with_names,
    publish_closures,
    publish_ended_roles_and_ages,
    publish_guardians,
    publish_listed,
    publish_past_ties,
    publish_roles,
    publish_unclaimed,
    publish_undated_and_former_staff,
    trace_inheritance,
)
from services.volunteers.store.wrongly_opened import close_wrongly_opened
from services.volunteers.workspace.site import store as site_store
from shared.exports import indexes as export_indexes
from shared.health import bus_store
from shared.imports import jobs
from shared.imports.store.quotes import quotes_migration
from shared.privacy.past_erasures import past_erasures_migration, schedule_dead_letter_cleanup
from shared.replicas.left_off_migration import left_off_migration
from shared.replicas.moves import catch_up_migration
from shared.sole_decisions import store as sole_decisions_store
from shared.storage import kernel, saved_views
from shared.storage.format import Format, Migration, cache_migration
from shared.storage.indexes import merge_indexes
from shared.storage.mongo import Db


def _schedule_cleanup(database: Db) -> None:
    erased_ids = database[privacy_store.COLLECTION].distinct("record_ids", {"kind": "erasure"})
    schedule_dead_letter_cleanup(database, erased_ids)


STEPS: tuple[Migration, ...] = (
    Migration(2, "publish staff roles", publish_roles),
    Migration(3, "publish past organisations and roles", publish_past_ties),
    Migration(4, "publish dates of death", publish_closures),
    Migration(5, "record what each merged profile brought", trace_inheritance),
    catch_up_migration(6, INVENTORY),
    Migration(7, "publish children's guardians", publish_guardians),
    Migration(8, "publish who is on the office's list", publish_listed),
    Migration(9, "one index finds names and their pinyin", index_pinyin_with_names),
    cache_migration(10),
    past_erasures_migration(11, _schedule_cleanup),
    Migration(12, "publish ended roles and stated ages", publish_ended_roles_and_ages),
    Migration(13, "publish who has no account", publish_unclaimed),
    Migration(14, "close listed records that a reset opened", close_wrongly_opened),
    quotes_migration(15, jobs.COLLECTION),
    Migration(16, "publish unknown ages and former staff", publish_undated_and_former_staff),
    left_off_migration(17),
)


def build_format(accesses_days: int) -> Format:
    """Build the schema with the given access log retention period."""
    collections = (tree, teams_store, site_store, sessions, sign_ins, throttles, codes)
    indexes = {module.COLLECTION: module.INDEXES for module in collections}
    indexes[people.COLLECTION] = PEOPLE_INDEXES
    indexes[claims_store.COLLECTION] = claims_store.INDEXES
    indexes[privacy_store.COLLECTION] = privacy_store.INDEXES
    indexes |= {module.COLLECTION: module.INDEXES for module in (pending, wechat_links)}
    indexes[accesses.COLLECTION] = accesses.indexes(accesses_days)
    indexes |= service_records.INDEXES | earlier_hours_store.INDEXES | api_keys_store.INDEXES
    indexes[directory_store.COLLECTION] = directory_store.INDEXES
    indexes[invitations_store.COLLECTION] = invitations_store.INDEXES
    indexes[generation_checks.COLLECTION] = generation_checks.INDEXES
    indexes[busy_days.COLLECTION] = busy_days.INDEXES
    indexes[powers.COLLECTION] = powers.INDEXES
    indexes["saved_searches"] = saved_views.INDEXES
    return Format(
        merge_indexes(
            kernel.INDEXES,
            sole_decisions_store.INDEXES,
            bus_store.INDEXES,
            jobs.INDEXES,
            export_indexes.INDEXES,
            indexes,
        ),
        STEPS,
    )


FORMAT = build_format(1095)
