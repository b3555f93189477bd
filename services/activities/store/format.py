"""The database schema of the activities service: indexes and migrations.

docs/develop/storage.md explains how to add a migration.
"""

import os
from typing import cast
from zoneinfo import ZoneInfo

from services.activities.core.attendance.store import arrivals, attendance
from services.activities.core.closing.store import endings
from services.activities.core.closing.store import photos as closing_store
from services.activities.core.courses import store as courses_store
from services.activities.core.credited_minutes import store as credits_store
from services.activities.core.messages import store as messages_store
from services.activities.core.news import store as news_store
from services.activities.core.programme.domain.payloads import activity_data
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store import activities, places, search_index, series
from services.activities.core.programme.store.search_renewal import renew_redacted
from services.activities.core.replicas.domain import TASK, with_year
from services.activities.core.replicas.store import organisations, people
from services.activities.core.sign_ups.domain.payloads import organisation_fields
from services.activities.core.sign_ups.store import (
    access_log,
    agreements,
    organiser_queries,
    reminders,
    rosters,
    sign_ups,
)
from services.activities.on_site.kiosks import store as kiosks_store
from services.activities.on_site.remembered_names import store as remembered_names_store
from services.activities.past.back_entries import store as back_entries_store
from services.activities.publicity.bulletins import store as bulletins_store
from services.activities.staffing.busy_days import store as busy_days
from services.activities.staffing.duties.store import duties as duties_store
from services.activities.staffing.duties.store import rotas as duty_rotas_store
from services.activities.staffing.invitations import store as invitations_store
from services.activities.store.arrival_migration import add_uncounted_check_ins
from services.activities.store.duty_migration import (
    note_back_entered_days,
    publish_series_ids,
    record_causes,
)
from services.activities.store.inventory import INVENTORY
from services.activities.store.left_off_migrations import (
    move_choices_to_owner,
    request_duties_choices,
    split_whole_list,
)
from services.activities.store.link_migrations import (
    link_news_to_activities,
    link_stand_ins,
    link_weeks_to_series,
)
from services.activities.store.migrations import repair_sign_ups, skip_reused_revisions
from services.activities.store.nature_migration import store_natures
from services.activities.store.place_migration import recount_places
from services.activities.workspace.erasure.store import erase_past_spellings
from services.activities.workspace.shelters import store as shelters_store
from services.activities.workspace.turnout import store as turnout_store
from shared.contracts.activities import ActivityClosed
from shared.exports import indexes as export_indexes
from shared.health import bus_store
from shared.imports import jobs
from shared.imports.store.quotes import quotes_migration
from shared.people.shared_text import name_start
from shared.privacy.past_erasures import past_erasures_migration
from shared.replicas import api_keys, left_off_migration, left_off_names, powers, usage, volunteers
from shared.replicas.moves import catch_up_migration
from shared.settings import DEFAULT_TIMEZONE
from shared.storage import archives, attachments, kernel, saved_views
from shared.storage.format import Format, Migration, Progress, cache_migration, rewrite
from shared.storage.indexes import merge_indexes
from shared.storage.mongo import Db
from shared.storage.outbox import outbox_entry, outbox_index
from shared.time.clock import system_clock


def _add_plan_item_years(database: Db, progress: Progress) -> None:
    old = {"kind": TASK, "year": {"$exists": False}}
    rewrite(database["cases"], old, lambda case: {"$set": with_year(case)}, progress)


def _republish_closed(database: Db, progress: Progress) -> None:
    """Publish closed activities again: earlier events lack the summary that the report quotes.

    The revision stays, so an event repeated after an interruption changes nothing.
    """
    rows = database[activities.COLLECTION]
    closed = {"status": "closed", "summary": {"$gt": ""}}
    total = rows.count_documents(closed)
    for done, row in enumerate(rows.find(closed), 1):
        data = activity_data(cast(Activity, row))
        event = outbox_entry(ActivityClosed, row["_id"], data, at=system_clock())
        rows.update_one({"_id": row["_id"]}, {"$push": {"outbox": event}})
        if done % 1_000 == 0 or done == total:
            progress(done, total)


def _hand_over_sign_ups(database: Db, _: Progress) -> None:
    """Give sign-ups their activity's organisation, where a merger or its undo changed that."""
    for row in database[activities.COLLECTION].find({"handed_over_from": {"$exists": True}}):
        owner_id = row["organisation_id"]
        database[sign_ups.COLLECTION].update_many(
            {"activity_id": row["_id"], "organisation_id": {"$ne": owner_id}},
            {
                "$set": {
                    "organisation_id": owner_id,
                    **organisation_fields(row["organisation_path"]),
                }
            },
        )


def _count_turnout(database: Db, progress: Progress) -> None:
    zone = ZoneInfo(os.environ.get("TIMEZONE") or DEFAULT_TIMEZONE)
    turnout_store.Turnout(database).rebuild(zone, progress)


def _index_names(database: Db, progress: Progress) -> None:
    rewrite(
        database[people.COLLECTION],
        {"name_starts": {"$exists": False}},
        lambda person: {"$set": {"name_starts": people.list_name_starts(person)}},
        progress,
    )
    rewrite(
        database[remembered_names_store.COLLECTION],
        {"name_start": {"$exists": False}},
        lambda row: {"$set": {"name_start": name_start(row["name"])}},
        progress,
    )


STEPS = (
    Migration(2, "items of the plan have a year", _add_plan_item_years),
    Migration(3, "photos are attachments", closing_store.move_images_to_attachments),
    Migration(4, "closed activities publish their summaries", _republish_closed),
    catch_up_migration(5, INVENTORY),
    Migration(6, "merged sign-ups keep their originals, and no child is alone", repair_sign_ups),
    Migration(7, "ended sign-ups follow their activity to a successor", _hand_over_sign_ups),
    Migration(8, "merged sign-ups never reuse a revision", skip_reused_revisions),
    Migration(9, "activities have a search index", search_index.index_missing),
    Migration(10, "keep running counts of turnout", _count_turnout),
    cache_migration(11),
    past_erasures_migration(12, renew_redacted),
    Migration(13, "a name that is left off is left off everywhere", request_duties_choices),
    Migration(14, "duty drafts and leave know what they changed", record_causes),
    Migration(15, "back-entered duty days count as held", note_back_entered_days),
    Migration(16, "rotas lose the spellings of erased people", erase_past_spellings),
    Migration(17, "shared texts find names by index", _index_names),
    Migration(
        18, "other services learn the former names that are left off", request_duties_choices
    ),
    Migration(19, "waiting at the door is an uncounted check-in", add_uncounted_check_ins),
    Migration(20, "registers learn the duty or series of each day", publish_series_ids),
    Migration(21, "leaving a name off moves to the volunteer's record", move_choices_to_owner),
    quotes_migration(22, jobs.COLLECTION),
    Migration(23, "weekly repeats name their series", link_weeks_to_series),
    Migration(24, "stand-ins name whom they cover for", link_stand_ins),
    Migration(25, "news names its activities", link_news_to_activities),
    Migration(26, "activities say what they count as", store_natures),
    Migration(27, "place counters include back-entries", recount_places),
    Migration(28, left_off_migration.SAYS, split_whole_list),
)
_COLLECTIONS = (activities, places, sign_ups, people, access_log, messages_store, closing_store)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        {left_off_names.COLLECTION: [outbox_index()]},
        usage.INDEXES,
        powers.INDEXES,
        busy_days.INDEXES,
        api_keys.INDEXES,
        archives.INDEXES,
        bus_store.INDEXES,
        jobs.INDEXES,
        export_indexes.INDEXES,
        volunteers.INDEXES,
        organisations.INDEXES,
        {module.COLLECTION: module.INDEXES for module in _COLLECTIONS},
        {sign_ups.COLLECTION: attendance.INDEXES + rosters.INDEXES + arrivals.SIGN_UP_INDEXES},
        {sign_ups.COLLECTION: invitations_store.SIGN_UP_INDEXES + endings.SIGN_UP_INDEXES},
        {
            invitations_store.COLLECTION: invitations_store.INDEXES,
            "roster_views": saved_views.INDEXES,
        },
        attachments.indexes(closing_store.FILES),
        back_entries_store.INDEXES,
        news_store.INDEXES,
        bulletins_store.INDEXES,
        shelters_store.INDEXES,
        turnout_store.INDEXES,
        kiosks_store.INDEXES,
        organiser_queries.INDEXES,
        courses_store.INDEXES,
        credits_store.INDEXES,
        series.INDEXES,
        search_index.INDEXES,
        duties_store.INDEXES,
        duty_rotas_store.INDEXES,
        reminders.INDEXES,
        agreements.INDEXES,
        remembered_names_store.INDEXES,
    ),
    STEPS,
)
