"""Update sign-ups in batches after their activity is edited, cancelled or restored.

Each sign-up stores the ``activity_revision`` it reflects, so an interrupted run resumes and a
repeated one changes nothing.

A sign-up holds copies of its shift's details, and its *target* is the values that they should have
now. Moving a shift from 9:00 to 10:00 first moves the busy times, and then updates each sign-up and
notifies its volunteer.

A learner has a sign-up for each lesson of a course, but gets one message. An event marked
``summarised`` is published without a message, because another message covers it.
"""

from collections.abc import Collection, Mapping, Sequence
from datetime import datetime
from functools import reduce
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import courses, lifecycle
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.series import series_of
from services.activities.core.replicas.domain import VolunteerReplica
from services.activities.core.sign_ups.domain import arrivals, edit_effects, enrolment, payloads
from services.activities.core.sign_ups.domain.intervals import close_interval_early, with_latest_end
from services.activities.core.sign_ups.domain.records import SignUp, SignUpChanges
from services.activities.core.sign_ups.operations.cancelled_shifts import (
    cancel_rows,
    is_summarised,
    restore_rows,
)
from services.activities.core.sign_ups.operations.series_notices import combine_notices
from services.activities.core.sign_ups.operations.waitlist import (
    placement_notice,
    promote_waitlisted,
)
from services.activities.core.sign_ups.store.changes import Change
from services.activities.core.sign_ups.store.sign_ups import LONGEST_SHIFT
from services.activities.settings import ActivitySettings
from services.activities.store import Store
from shared.contracts.activities_sign_ups import SignUpRescheduled
from shared.messaging.outcomes import Hold
from shared.refusal import Changed

BATCH_SIZE = 200
_ROUNDS_WITHOUT_PROGRESS = 20
People = Mapping[str, VolunteerReplica]


def reschedule_sign_ups(activity_id: str, *, context: Context) -> None:
    """Update all sign-ups to the activity's revision, then fill free places from the waitlists.

    The other dates of its series are updated with it; their own events then recount them.
    Raises Hold (retry later) if concurrent writes keep preventing progress.
    """
    stalled_rounds = 0
    while (activity := context.store.activities.get(activity_id)) and activity["status"] != "draft":
        rows = context.store.sign_up_sync.list_outdated([activity], BATCH_SIZE)
        if not rows:
            break
        dates = _list_dates(activity, context)
        if len(dates) > 1 or courses.lessons(activity):
            saved_count = _update_series(dates, context)
        else:
            people = _move_busy_times(rows, dates, context.store)
            changes = _build_changes(rows, activity, people, context)
            saved_count = _save(changes, activity, context.store)
        stalled_rounds = 0 if saved_count else stalled_rounds + 1
        if stalled_rounds > _ROUNDS_WITHOUT_PROGRESS:
            raise Hold(f"sign-ups of {activity_id} keep changing")
    if activity is None or activity["status"] == "draft":
        return
    recount([activity_id], context.store)
    for counter in context.store.places.list_for_activities([activity_id]):
        if counter["waiting"]:
            promote_waitlisted(counter["_id"], context=context)


def _save(changes: Sequence[Change], activity: Activity, store: Store) -> int:
    """Save the changes, and return how many had no conflict.

    An edit often alters nothing that a sign-up copies, as when the activity is voided.
    """
    affecting = []
    unaffected_rows = []
    for change in changes:
        noted: SignUp = {**change.row, "activity_revision": activity["revision"]}
        if change.after == noted and not (change.notice or change.unset):
            unaffected_rows.append(change.row)
        else:
            affecting.append(change)
    saved_count = store.sign_ups.save_many(affecting)
    return saved_count + store.sign_up_sync.note_revision(unaffected_rows, activity)


def recount(activity_ids: Collection[str], store: Store) -> None:
    """Recompute the activities' capacity counters from their sign-ups."""

    def work(session: ClientSession) -> None:
        activities = store.activities.get_many(activity_ids, session)
        store.sign_up_sync.recount([*activities.values()], session)

    store.transaction(work)


def _list_dates(activity: Activity, context: Context) -> list[Activity]:
    """Return the activity with the dates of its series that may have changed with it."""
    if is_summarised(activity):
        return [activity]
    since = context.clock() - LONGEST_SHIFT
    dates = [activity, *context.store.series.list_activities(series_of(activity), since)]
    return [*{date["_id"]: date for date in dates if date["status"] != "draft"}.values()]


def _update_series(dates: Sequence[Activity], context: Context) -> int:
    """Update one batch atomically, as a message may cover several rows; return its size or 0."""
    store = context.store
    rows = store.sign_up_sync.list_outdated(dates, BATCH_SIZE)
    people = _move_busy_times(rows, dates, store)
    changes: list[Change] = []
    for date in dates:
        if own := [row for row in rows if row["activity_id"] == date["_id"]]:
            changes += _build_changes(own, date, people, context)

    def work(session: ClientSession) -> int:
        if store.sign_ups.save_many(combine_notices(changes), session) < len(changes):
            raise Changed()
        return len(changes)

    try:
        return store.transaction(work)
    except Changed:
        return 0


def _build_changes(
    rows: Sequence[SignUp], activity: Activity, people: People, context: Context
) -> list[Change]:
    """Build the changes that cancel, restore or update one activity's sign-ups.

    A fourth outcome, ``RETRY_LATER``, gets no change: a concurrent write kept the volunteer's busy
    times from moving. That sign-up stays outdated, so the next round reads it again.
    """
    now = context.clock()
    by_outcome: dict[str, list[tuple[SignUp, SignUpChanges]]] = {}
    for row in rows:
        target = _target_fields(row, activity, context.settings)
        outcome = edit_effects.decide_outcome(
            row, activity, target, people.get(row["volunteer_id"])
        )
        by_outcome.setdefault(outcome, []).append((row, target))
    cancelled = by_outcome.get(edit_effects.CANCELLED, [])
    restored = by_outcome.get(edit_effects.RESTORED, [])
    changes = [*cancel_rows(cancelled, activity, context.store, now)]
    changes += restore_rows(restored, activity, context, now)
    updated = by_outcome.get(edit_effects.UPDATED, [])
    lesson_counts = enrolment.lessons_per_notification(
        row for row, target in updated if edit_effects.affects_all_lessons(row, target)
    )
    for row, target in updated:
        lessons = lesson_counts.get(row["_id"], 1)
        changes.append(_update_row(row, target, lessons, people, activity, now, context.settings))
    return changes


def _target_fields(row: SignUp, activity: Activity, settings: ActivitySettings) -> SignUpChanges:
    """Return the sign-up's field values according to the current activity."""
    shift = lifecycle.find_shift(activity, row["shift_id"])
    role = next(role for role in shift["roles"] if role["role_id"] == row["role_id"])
    target = payloads.fields_from_activity(activity, shift, role, settings.window)
    minutes = activity["withdrawal_minutes"]
    if shift["start"] != row["start"] or _awaits_reminder(row, minutes, settings):
        target["remind_at"] = settings.remind_at(shift["start"], minutes)
    return target


def _awaits_reminder(row: SignUp, minutes: int, settings: ActivitySettings) -> bool:
    """Return whether the reminder is still to come, or was skipped under an earlier deadline."""
    if row.get("remind_at"):
        return True
    if row.get("withdrawal_minutes", minutes) == minutes:
        return False
    if "reminded_for" in row:
        return row["reminded_for"] != row["start"]
    # Without a record, everyone who had a place when the reminder was due counts as reminded.
    due = settings.remind_at(row["start"], row["withdrawal_minutes"])
    return due is None or due < (row.get("bound_at") or row["signed_up_at"])


def _move_busy_times(
    rows: Sequence[SignUp], activities: Sequence[Activity], store: Store
) -> People:
    """Move the volunteers' busy times to the new shift times and return the updated volunteers."""
    ids = {row["volunteer_id"] for row in rows if row["status"] == "accepted"}
    people = store.people.get_many(ids)
    moved = {}
    for key, person in people.items():
        busy = reduce(edit_effects.reschedule_busy_times, activities, person["busy"])
        if busy != person["busy"]:
            moved[key] = busy
    if not moved:
        return people
    store.people.replace_busy_times((people[key], busy) for key, busy in moved.items())
    return store.people.get_many(ids)


def _update_row(
    row: SignUp,
    target: SignUpChanges,
    lessons: int,
    people: People,
    activity: Activity,
    now: datetime,
    settings: ActivitySettings,
) -> Change:
    """Build a sign-up's update, with a notice if the edit affects the volunteer.

    A volunteer stays checked in unless the shift is postponed. The notification covers ``lessons``
    lessons; 0 sends none.
    """
    names = edit_effects.changes_to_notify(row, target)
    interval = None
    if edit_effects.is_postponed_after_check_in(row, target, now):
        interval = close_interval_early(row, now, edit_effects.POSTPONED_REASON)
    fields = target | _reschedule_uncounted(row, target, now)
    if names:
        fields["bound_at"] = now
    notice = None
    if names and lessons:
        person = people.get(row["volunteer_id"])
        extra: dict[str, Any] = edit_effects.overlap_event_data(row, target, person)
        extra |= {"lessons": lessons} if lessons > 1 else {}
        extra |= {"summarised": True} if is_summarised(activity) else {}
        after: SignUp = {**row, **fields, "open": None if interval else row["open"]}
        busy = person["busy"] if person else ()
        notice = placement_notice(
            SignUpRescheduled, after, activity, settings, busy, changes=names, **extra
        )
    # If the shift's end moves while she is checked in, record the old end on the check-in. It
    # limits her automatic check-out.
    open_until = None if interval else edit_effects.original_end(row, target)
    return Change(row, fields, now, notice, interval, open_until=open_until)


def _reschedule_uncounted(row: SignUp, target: SignUpChanges, now: datetime) -> SignUpChanges:
    """Close or limit the check-in of a volunteer who waits at the door, like any other."""
    if not arrivals.has_uncounted(row):
        return {}
    admitted = arrivals.as_admitted(row)
    if edit_effects.is_postponed_after_check_in(admitted, target, now):
        return arrivals.close_uncounted_early(row, now, edit_effects.POSTPONED_REASON)
    opened = admitted["open"]
    if opened and (until := edit_effects.original_end(admitted, target)):
        return arrivals.uncounted_fields({**admitted, "open": with_latest_end(opened, until)})
    return {}
