"""Repeat an activity weekly, creating a draft or published copy for each week."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.domain import drafting, series_edits, weeks
from services.activities.domain.records import Activity
from services.activities.operations.publishing.draft_activity import DraftActivity, draft_activity
from services.activities.operations.publishing.plan_years import links_for_date
from services.activities.operations.publishing.publish_activity import (
    PublishActivity,
    get_activity_in_scope,
    publish_activity,
)
from services.activities.settings import ActivitySettings
from shared.auth import Identity
from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Refusal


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
    """List the following weeks with their existing activities. Raises NothingToRepeat."""
    if activity["starts_at"] is None:
        raise weeks.NothingToRepeat()
    series = context.store.series.find_series_id(activity)
    by_monday: dict[Any, list[Activity]] = {}
    for occurrence in context.store.series.list_activities(series):
        if occurrence["starts_at"] is not None:
            monday = weeks.monday_of(occurrence["starts_at"], context.zone)
            by_monday.setdefault(monday, []).append(occurrence)
    later_weeks = []
    for number in range(1, times + 1):
        starts_at = weeks.add_weeks(activity["starts_at"], number, context.zone)
        occurrences = by_monday.get(weeks.monday_of(starts_at, context.zone), [])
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
    fields = drafting.fields_for_copy(old)
    fields["shifts"] = series_edits.repeated_shifts(old, week.number, context.zone)
    fields["belongs_to"] = links_for_date(old.get("belongs_to", ()), week.starts_at, context)
    fields |= weeks.move_window(old, week.number, context.zone)
    series = context.store.series.find_series_id(old)
    return draft_activity(DraftActivity(fields, by, old, week.key, series), context=context)
