"""Scheduled jobs of the ``workspace`` group."""

from services.activities.context import Context
from services.activities.workspace.import_export.operations.importer import (
    ImportActivities,
    import_activities,
)
from services.activities.workspace.shelters.operations import erase_shelter_locations
from shared.background.following import ANY_FIELD, ChangeFeed
from shared.background.jobs import Job
from shared.imports.base import build_sealing_job

_SHELTER_SOURCES = {
    "cases": ["address"],
    "activities": ["place_id", "address", "point"],
    "duties": ANY_FIELD,
    "news": ["place_ids"],
}


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    return (
        Job("import_activities", 1, lambda: import_activities(context=context)),
        build_sealing_job(context.store.database, lambda _: ImportActivities(context)),
        Job(
            "erase_shelter_locations",
            15,
            feed.follow(_SHELTER_SOURCES, lambda: erase_shelter_locations(context=context)),
            rest=600,
            on_any_clock=True,
        ),
    )
