"""The database schema of the activities service: indexes and migrations.

CONTRIBUTING.md explains how to add a migration.
"""

from services.activities.domain.belonging import TASK, with_year
from services.activities.store import (
    accesses,
    activities,
    attendance,
    learners,
    messages,
    news,
    organised,
    people,
    photos,
    places,
    reminders,
    roster_views,
    rosters,
    series,
    sign_ups,
)
from services.activities.store import copies as own_copies
from shared import copies
from shared.imports import jobs
from shared.storage import kernel
from shared.storage.format import Format, Progress, Step, rewrite
from shared.storage.indexes import together
from shared.storage.mongo import Db
from shared.watch import notes


def _years(database: Db, progress: Progress) -> None:
    old = {"kind": TASK, "year": {"$exists": False}}
    rewrite(database["cases"], old, lambda case: {"$set": with_year(case)}, progress)


STEPS = (Step(2, "items of the plan have a year", _years),)
_COLLECTIONS = (activities, places, sign_ups, people, accesses, messages, photos, roster_views)
FORMAT = Format(
    together(
        kernel.INDEXES,
        notes.INDEXES,
        jobs.INDEXES,
        copies.INDEXES,
        own_copies.INDEXES,
        {module.COLLECTION: module.INDEXES for module in _COLLECTIONS},
        {sign_ups.COLLECTION: attendance.INDEXES + rosters.INDEXES},
        news.INDEXES,
        organised.INDEXES,
        learners.INDEXES,
        series.INDEXES,
        reminders.INDEXES,
    ),
    STEPS,
)
