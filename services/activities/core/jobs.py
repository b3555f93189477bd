"""Scheduled jobs of the ``core`` group."""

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
from services.activities.core.profile_changes.operations.replication import follow_remaining_merges
from services.activities.core.publishing.operations.organisation_closure import follow_closures
from services.activities.core.replicas.store import left_off_changes
from services.activities.core.sign_ups.operations.cover import report_cover
from services.activities.core.sign_ups.operations.eligibility import recheck_everyone
from services.activities.core.sign_ups.operations.emergency_contacts import delete_expired_contacts
from services.activities.core.sign_ups.operations.reminders import remind
from services.activities.core.sign_ups.operations.waitlist import sweep_waitlists
from services.activities.store import areas
from services.activities.store.inventory import INVENTORY
from shared.background.following import ANY_FIELD, ChangeFeed, every
from shared.background.jobs import Job
from shared.background.powers import follow_powers
from shared.contracts.activities_powers import ActivitiesPowersChanged
from shared.contracts.activities_usage import ActivitiesUsageChanged
from shared.replicas import powers, usage
from shared.storage.change_stream import RecordChange

_COVER_SOURCES = {"places": ANY_FIELD, "activities": ANY_FIELD}
_MERGE_SOURCES = {"people": ANY_FIELD}


def jobs(context: Context, feed: ChangeFeed) -> tuple[Job, ...]:
    """Return the group's jobs."""
    database = context.store.database
    left_off_names = context.store.left_off_names

    def publish_usage() -> None:
        # Which activities count as recent changes only at midnight.
        users = areas.find_users(database, datetime.combine(context.today, time(), context.zone))
        usage.publish_usage(database, users, ActivitiesUsageChanged, context.clock())

    def publish_changed_names(changes: Sequence[RecordChange]) -> None:
        if left_off_names.has_choices():
            volunteer_ids = left_off_changes.list_affected_ids(database, changes)
            left_off_names.publish(volunteer_ids, context.clock())

    follow_names = feed.follow(
        left_off_changes.SOURCES,
        lambda: left_off_names.publish_all(context.clock()),
        work_on=publish_changed_names,
    )
    follow_usage = feed.follow(areas.SOURCES, publish_usage)
    publish_powers = follow_powers(
        feed,
        database,
        INVENTORY.powers,
        ActivitiesPowersChanged,
        context.clock,
        lambda: context.today,
    )
    follow_waitlists = feed.follow({"places": ANY_FIELD}, lambda: sweep_waitlists(context=context))
    follow_merges = feed.follow(_MERGE_SOURCES, lambda: follow_remaining_merges(context=context))
    follow_cover = feed.follow(
        _COVER_SOURCES,
        lambda: report_cover(context=context),
        period=every(timedelta(minutes=1), context.clock),  # a vacancy becomes late by time alone
    )
    return (
        Job("publish_usage", usage.PUBLISH_SECONDS, follow_usage, rest=600, on_any_clock=True),
        Job("publish_powers", powers.PUBLISH_SECONDS, publish_powers, rest=600, on_any_clock=True),
        Job("publish_left_off_names", 5, follow_names, rest=60, on_any_clock=True),
        Job("sweep_waitlists", 3, follow_waitlists),
        Job("report_cover", 5, follow_cover, rest=60),
        Job("end_activities", 15, lambda: end_activities(context=context)),
        Job("close_forgotten", 10, lambda: close_forgotten_check_ins(context=context)),
        Job("remind", 60, lambda: remind(context=context)),
        Job("remind_of_end", 3600, lambda: remind_of_expiry(context=context)),
        Job("mark_no_shows", 10, lambda: mark_no_shows(context=context)),
        Job("follow_closures", 600, lambda: follow_closures(context=context)),
        Job("follow_merges", 600, follow_merges),
        Job("recheck_everyone", 3600, lambda: recheck_everyone(context=context)),
        Job("recheck_agreements", 3600, lambda: recheck_requests(context=context)),
        Job("delete_expired_contacts", 3600, lambda: delete_expired_contacts(context=context)),
        Job("publish_absences", 60, lambda: publish_absences(context=context), rest=60),
        Job("decline_undecided", 60, lambda: decline_undecided(context=context), rest=60),
        Job("close_old", 600, lambda: close_overdue_activities(context=context)),
    )
