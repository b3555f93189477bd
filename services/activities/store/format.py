"""The database schema of the activities service: indexes and migrations.

CONTRIBUTING.md explains how to add a migration.
"""

from services.activities.domain.case_links import TASK, with_year
from services.activities.store import (
    access_log,
    activities,
    attendance,
    invitations,
    learners,
    messages,
    news,
    organiser_queries,
    people,
    photos,
    places,
    reminders,
    rosters,
    series,
    sign_ups,
)
from services.activities.store import replicas as own_copies
from shared import copies
from shared.imports import jobs
from shared.storage import archives, attachments, kernel, saved_views
from shared.storage.format import Format, Migration, Progress, rewrite
from shared.storage.indexes import merge_indexes
from shared.storage.mongo import Db
from shared.watch import store


def _add_plan_item_years(database: Db, progress: Progress) -> None:
    old = {"kind": TASK, "year": {"$exists": False}}
    rewrite(database["cases"], old, lambda case: {"$set": with_year(case)}, progress)


STEPS = (
    Migration(2, "items of the plan have a year", _add_plan_item_years),
    Migration(3, "photos are attachments", photos.move_images_to_attachments),
)
_COLLECTIONS = (activities, places, sign_ups, people, access_log, messages, photos)
FORMAT = Format(
    merge_indexes(
        kernel.INDEXES,
        archives.INDEXES,
        store.INDEXES,
        jobs.INDEXES,
        copies.INDEXES,
        own_copies.INDEXES,
        {module.COLLECTION: module.INDEXES for module in _COLLECTIONS},
        {sign_ups.COLLECTION: attendance.INDEXES + rosters.INDEXES},
        {invitations.COLLECTION: invitations.INDEXES, "roster_views": saved_views.INDEXES},
        attachments.indexes(photos.FILES),
        news.INDEXES,
        organiser_queries.INDEXES,
        learners.INDEXES,
        series.INDEXES,
        reminders.INDEXES,
    ),
    STEPS,
)
