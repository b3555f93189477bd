"""Repeat an activity weekly, and edit or cancel it together with its later weeks.

Each week is a draft or published copy. A course is extended instead, by repeating its first week's
lessons in later weeks.

An edit of the series keeps any value that was edited in one week alone.
"""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime
from typing import Any

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.impacts.operations import measure_edits
from services.activities.core.programme.domain import series_edits, validation, weekly_series
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.operations import get_activity_in_scope, list_later_weeks
from services.activities.core.programme.store.series import series_of
from services.activities.core.publishing.operations.cancellation import (
    CancelActivity,
    apply_cancellation,
    cancel_activity,
)
from services.activities.core.publishing.operations.drafts import DraftActivity, draft_activity
from services.activities.core.publishing.operations.editing import (
    ChangeActivity,
    apply_change,
    change_activity,
)
from services.activities.core.publishing.operations.plan_links import links_for_date
from services.activities.core.publishing.operations.publication import (
    PublishActivity,
    publish_activity,
)
from services.activities.settings import ActivitySettings
from shared.context import command_key
from shared.ids import id_from
from shared.impacts.domain import ANY_IMPACT, preview
from shared.refusal import Conflict, Refusal
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


class DutyRepeatsItself(Conflict):
    zh = "这是某项值班中的一天，无需设置每周重复。如需调整以后的班次，请用“修改值班”。"
    en = (
        "This is one day of a duty, which already repeats. To change its later shifts, use Edit "
        "duty."
    )


@dataclass(frozen=True, slots=True)
class RepeatWeekly:
    """A request to repeat for ``times`` weeks (1 to 26), or for ``only`` these week numbers."""

    activity_id: str
    times: int
    publish: bool
    by: Identity
    only: Collection[int] | None = None


@dataclass(frozen=True, slots=True)
class WeekOutcome:
    """The outcome for one week: "done", "repeated" (already exists) or "refused".

    ``activity`` is None if no draft was created. ``kept`` names the fields in which a series edit
    left the week's exception alone.
    """

    starts_at: Any
    status: str
    activity: Activity | None = None
    refusal: Refusal | None = None
    kept: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Week:
    """A later week of a series.

    ``held`` and ``cancelled`` are its existing activities. ``key`` is the id for a new one.
    """

    number: int
    starts_at: datetime
    key: str
    held: Activity | None
    cancelled: Activity | None


def repeat_weekly(message: RepeatWeekly, *, context: Context) -> list[WeekOutcome]:
    """Create the weekly copies and return one outcome per week, in order.

    Weeks that already have an activity in the series get no second one, unless it was cancelled.

    Raises NoSuchActivity, OutOfScope, NothingToRepeat.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    week_numbers = range(1, message.times + 1) if message.only is None else message.only
    later_weeks = weeks_ahead(old, message.times, context=context)
    return [
        _repeat_in_week(old, week, message, context)
        for week in later_weeks
        if week.number in week_numbers
    ]


def weeks_ahead(activity: Activity, times: int, *, context: Context) -> list[Week]:
    """List the following weeks with their existing activities.

    Raises NothingToRepeat, DutyRepeatsItself.
    """
    if activity.get("duty_id"):
        raise DutyRepeatsItself()
    if activity["starts_at"] is None:
        raise weekly_series.NothingToRepeat()
    series = series_of(activity)
    by_monday: dict[Any, list[Activity]] = {}
    for occurrence in context.store.series.list_activities(series):
        if occurrence["starts_at"] is not None:
            monday = weekly_series.monday_of(occurrence["starts_at"], context.zone)
            by_monday.setdefault(monday, []).append(occurrence)
    later_weeks = []
    for number in range(1, times + 1):
        starts_at = weekly_series.add_weeks(activity["starts_at"], number, context.zone)
        occurrences = by_monday.get(weekly_series.monday_of(starts_at, context.zone), [])
        later_weeks.append(_build_week(number, starts_at, series, occurrences, context.settings))
    return later_weeks


def _build_week(
    number: int,
    starts_at: datetime,
    series: str,
    occurrences: list[Activity],
    settings: ActivitySettings,
) -> Week:
    day = f"{starts_at.astimezone(settings.zone):%Y-%m-%d}"
    cancelled = [occurrence for occurrence in occurrences if occurrence["status"] == "cancelled"]
    active = next(
        (occurrence for occurrence in occurrences if occurrence["status"] != "cancelled"), None
    )
    # The same week always gets the same id, so it is not created twice. A cancelled activity keeps
    # its id, so the number of those gives its replacement another.
    key = id_from("weekly", series, day, *([str(len(cancelled))] if cancelled else []))
    return Week(number, starts_at, key, active, cancelled[-1] if cancelled else None)


def _repeat_in_week(
    old: Activity, week: Week, message: RepeatWeekly, context: Context
) -> WeekOutcome:
    existing = week.held or context.store.activities.get(week.key)
    try:
        activity = existing or _draft_for_week(old, week, message.by, context)
    except Refusal as error:
        return WeekOutcome(week.starts_at, "refused", None, error)
    if not message.publish or activity["status"] != "draft":
        # A week that an earlier attempt of this same command created still counts as "done".
        # ``drafted_under`` is the idempotency key of the command that created the draft.
        already_existed = existing is not None and existing.get("drafted_under") != (
            command_key.get() or None
        )
        return WeekOutcome(week.starts_at, "repeated" if already_existed else "done", activity)
    try:
        published = publish_activity(PublishActivity(activity["_id"], message.by), context=context)
    except Refusal as error:
        return WeekOutcome(week.starts_at, "refused", activity, error)
    return WeekOutcome(week.starts_at, "done", published)


def _draft_for_week(old: Activity, week: Week, by: Identity, context: Context) -> Activity:
    fields = validation.fields_for_copy(old)
    fields["shifts"] = weekly_series.repeated_shifts(old, week.number, context.zone)
    # Plan items belong to a year, so a week in the next year links to that year's items.
    fields["belongs_to"] = links_for_date(old.get("belongs_to", ()), week.starts_at, context)
    fields |= weekly_series.move_window(old, week.number, context.zone)
    series = series_of(old)
    return draft_activity(DraftActivity(fields, by, old, week.key, series), context=context)


def change_series(message: ChangeActivity, *, context: Context) -> list[WeekOutcome]:
    """Change the activity and its later weeks in one transaction; return an outcome for each.

    Raises what change_activity raises for the first. A later week's refusal is in its outcome.
    """

    def work(session: ClientSession) -> list[WeekOutcome]:
        old = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(old):  # the edit is already saved, so recover the values from before it
            old = {**old, **old.get("before_series_edit", {})}
        new = apply_change(message, context, session, whole_series=True)
        outcomes = [WeekOutcome(new["starts_at"], "done", new)]
        if new["revision"] == message.revision:  # the edit changed nothing
            return outcomes
        for later in list_later_weeks(old, context.store):
            week = context.store.activities.get(later["_id"], session) or later
            before, after = (_with_links_for(week, state, context) for state in (old, new))
            edit = series_edits.carry_over(message.fields, before, after, week, context.zone)
            change = ChangeActivity(week["_id"], week["revision"], edit.fields, message.by)
            try:
                changed = apply_change(change, context, session, whole_series=True)
                outcomes.append(WeekOutcome(changed["starts_at"], "done", changed, kept=edit.kept))
            except Refusal as refusal:
                outcomes.append(WeekOutcome(week["starts_at"], "refused", week, refusal))
        return outcomes

    return context.store.transaction(work)


def _with_links_for(week: Activity, activity: Activity, context: Context) -> Activity:
    """Return the edited activity with the plan items that correspond in that week's year."""
    if not (week["starts_at"] and activity.get("belongs_to")):
        return activity
    links = links_for_date(activity["belongs_to"], week["starts_at"], context)
    return {**activity, "belongs_to": links}


def cancel_series(message: CancelActivity, *, context: Context) -> list[WeekOutcome]:
    """Cancel the activity and its later published weeks atomically; return an outcome for each.

    Raises the errors of cancel_activity for the first only.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    later = [week for week in list_later_weeks(old, context.store) if week["status"] != "draft"]
    # An activity that was only logged afterwards is voided instead, outside the transaction.
    # The preview raises any refusal of that before the later weeks are cancelled.
    is_logged = old["published_at"] is None
    if is_logged:
        preview(lambda consent: cancel_activity(replace(message, consent=consent), context=context))

    def work(session: ClientSession) -> list[WeekOutcome]:
        edits = [] if is_logged else [apply_cancellation(message, context, session)]
        outcomes = [WeekOutcome(edit.after["starts_at"], "done", edit.after) for edit in edits]
        for week in later:
            request = CancelActivity(week["_id"], message.reason, message.by)
            try:
                edits.append(apply_cancellation(request, context, session))
                outcomes.append(WeekOutcome(week["starts_at"], "done", edits[-1].after))
            except Refusal as refusal:
                outcomes.append(WeekOutcome(week["starts_at"], "refused", week, refusal))
        # This raises if the caller has not accepted the effect, which rolls back every week.
        message.consent.check(lambda: measure_edits(edits, context))
        return outcomes

    outcomes = context.store.transaction(work)
    if is_logged:
        voided = cancel_activity(replace(message, consent=ANY_IMPACT), context=context)
        outcomes.insert(0, WeekOutcome(voided["starts_at"], "done", voided))
    return outcomes


class LessonsThere(Conflict):
    zh = "这些周已有课次。如需继续添加，请增加周数。"
    en = "The course already has lessons in these weeks. Increase the number of weeks to add more."


def add_lessons(message: RepeatWeekly, *, context: Context) -> Activity:
    """Add the lessons and return the course. An event handler then enrols the learners.

    Raises LessonsThere and the errors of change_activity.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    shifts = [shift for shift in old["shifts"] if shift["cancelled"] is None]
    mondays = [weekly_series.monday_of(shift["start"], context.zone) for shift in shifts]
    first_week = [
        shift for shift, monday in zip(shifts, mondays, strict=True) if monday == mondays[0]
    ]
    existing_starts = {shift["start"] for shift in shifts}
    added = [
        lesson
        for number in message.only or range(1, message.times + 1)
        for lesson in weekly_series.copy_shifts_to_week(first_week, number, context.zone)
        if lesson["start"] not in existing_starts
    ]
    # A retry finds its own lessons there, and must still succeed.
    if not added and not is_retry(old):
        raise LessonsThere()
    fields = {"shifts": [*shifts, *added]}
    change = ChangeActivity(old["_id"], old["revision"], fields, message.by)
    return change_activity(change, context=context)
