"""Scheduled jobs of the activities service.

A job's second argument is its interval in seconds, and ``rest`` replaces that while the service
writes nothing. ``on_any_clock`` lets a job run even while the server's clock is in doubt.
Work from ``feed.follow`` reads no record until something changes (shared/background/following.py).
"""

from collections.abc import Sequence
from datetime import datetime, time, timedelta

from services.activities.context import Context
from services.activities.core.agreements.operations.requests import recheck_requests
from services.activities.core.attendance.operations.after_shift import (
    close_forgotten_check_ins,
    mark_no_shows,
)
from services.activities.core.closing.operations.arrivals import decline_undecided
from services.activities.core.closing.operations.closing import (
    close_overdue_activities,
    end_activities,
)
from services.activities.core.closing.operations.ending import publish_absences
from services.activities.core.courses.operations.results import remind_of_expiry
from services.activities.core.publishing.operations.organisation_closure import follow_closures
from services.activities.core.sign_ups.operations.cover import report_cover
from services.activities.core.sign_ups.operations.eligibility import recheck_everyone
from services.activities.core.sign_ups.operations.emergency_contacts import delete_expired_contacts
from services.activities.core.sign_ups.operations.reminders import remind
from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from services.activities.on_site.kiosks.operations.codes import reencrypt_codes
from services.activities.staffing.busy_days import store as busy_days
from services.activities.staffing.duties.operations.days import keep_duties
from services.activities.staffing.duties.operations.following import follow_calendar
from services.activities.store import areas
from services.activities.store.inventory import INVENTORY
from services.activities.workspace.import_export.operations.importer import import_activities
from services.activities.workspace.shelters.operations import erase_shelter_locations
from services.activities.workspace.turnout.operations import move_turnout
from shared.background.following import ANY_FIELD, ChangeFeed, every
from shared.background.jobs import Job
from shared.background.powers import follow_powers
from shared.contracts.activities_powers import ActivitiesPowersChanged
from shared.contracts.activities_usage import ActivitiesUsageChanged
from shared.replicas import powers, usage
from shared.replicas.moves import MoveSweep, follow_moves
from shared.storage.change_stream import RecordChange

_SHELTER_SOURCES = {
    "cases": ["address"],
    "activities": ["place_id", "address", "point"],
    "duties": ANY_FIELD,
    "news": ["place_ids"],
}
_COVER_SOURCES = {"places": ANY_FIELD, "activities": ANY_FIELD}


def jobs(context: Context) -> tuple[Job, ...]:
    """Return the jobs that need only the service's database."""
    database = context.store.database
    feed = ChangeFeed(database, lambda: context.today)

    def publish_usage() -> None:
        # Which activities count as recent changes only at midnight.
        users = areas.find_users(database, datetime.combine(context.today, time(), context.zone))
        usage.publish_usage(database, users, ActivitiesUsageChanged, context.clock())

    def publish_busy_days() -> None:
        busy_days.publish_busy_days(database, context.clock(), context.zone)

    def publish_changed_days(changes: Sequence[RecordChange]) -> None:
        busy_days.publish_changed(database, changes, context.clock(), context.zone)

    def follow_tree() -> int:
        move_turnout(context=context)
        return follow_moves(context.store.database, INVENTORY)

    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    publish_powers = follow_powers(
        feed,
        database,
        INVENTORY.powers,
        ActivitiesPowersChanged,
        context.clock,
        lambda: context.today,
    )
    follow_busy_days = feed.follow(
        busy_days.SOURCES, publish_busy_days, work_on=publish_changed_days
    )
    follow_waitlists = feed.follow({"places": ANY_FIELD}, lambda: sweep_waitlists(context=context))
    follow_cover = feed.follow(
        _COVER_SOURCES,
        lambda: report_cover(context=context),
        period=every(timedelta(minutes=1), context.clock),  # a vacancy becomes late by time alone
    )
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job("publish_powers", powers.PUBLISH_SECONDS, publish_powers, rest=600, on_any_clock=True),
        Job("publish_busy_days", busy_days.PUBLISH_SECONDS, follow_busy_days, rest=600),
        Job("sweep_waitlists", 3, follow_waitlists),
        Job("report_cover", 5, follow_cover, rest=60),
        Job("end_activities", 15, lambda: end_activities(context=context)),
        Job("import_activities", 1, lambda: import_activities(context=context)),
        Job("close_forgotten", 10, lambda: close_forgotten_check_ins(context=context)),
        Job("remind", 60, lambda: remind(context=context)),
        Job("remind_of_end", 3600, lambda: remind_of_expiry(context=context)),
        Job("mark_no_shows", 10, lambda: mark_no_shows(context=context)),
        Job(
            "follow_moves",
            30,
            MoveSweep(context.store.database, follow_tree),
            rest=600,
            on_any_clock=True,
        ),
        Job(
            "erase_shelter_locations",
            15,
            feed.follow(_SHELTER_SOURCES, lambda: erase_shelter_locations(context=context)),
            rest=600,
            on_any_clock=True,
        ),
        Job("follow_closures", 600, lambda: follow_closures(context=context)),
        Job("recheck_everyone", 3600, lambda: recheck_everyone(context=context)),
        Job("recheck_agreements", 3600, lambda: recheck_requests(context=context)),
        Job("delete_expired_contacts", 3600, lambda: delete_expired_contacts(context=context)),
        Job("reencrypt_kiosk_codes", 3600, lambda: reencrypt_codes(context=context)),
        Job("publish_absences", 60, lambda: publish_absences(context=context), rest=60),
        Job("decline_undecided", 60, lambda: decline_undecided(context=context), rest=60),
        Job("keep_duties", 60, lambda: keep_duties(context=context)),
        Job("follow_calendar", 600, lambda: follow_calendar(context=context)),
        Job("close_old", 600, lambda: close_overdue_activities(context=context)),
    )
