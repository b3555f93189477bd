"""Repeat an activity in the weeks to come: a draft for each, or published at once."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from services.activities.context import Context
from services.activities.domain import drafting, series_edits, weeks
from services.activities.operations.publishing.draft_activity import DraftActivity, draft_activity
from services.activities.operations.publishing.publish_activity import (
    PublishActivity,
    in_scope,
    publish_activity,
)
from services.activities.settings import ActivitySettings
from shared.auth import Identity
from shared.context import command_key
from shared.ids import id_from
from shared.refusal import Refusal
from shared.storage.mongo import Document


@dataclass(frozen=True, slots=True)
class RepeatWeekly:
    """``times``: how many weeks after the activity's own, 1 to 26; ``only``: these of them."""

    activity_id: str
    times: int
    publish: bool
    by: Identity
    only: Collection[int] | None = None


@dataclass(frozen=True, slots=True)
class Repeated:
    """What became of one week. ``status``: done | repeated (it stands there already) | refused;
    ``activity`` is None where not even a draft was made; ``kept`` names the fields in which a
    series edit left the week's exception alone."""

    starts_at: Any
    status: str
    activity: Document | None = None
    refusal: Refusal | None = None
    kept: tuple[str, ...] = ()


@dataclass(frozen=True, slots=True)
class Week:
    """A week to come. ``held``: what stands in it already of the series, ``cancelled``: what did.
    ``key``: the id of what would be made."""

    number: int
    starts_at: datetime
    key: str
    held: Document | None
    cancelled: Document | None


def repeat_weekly(message: RepeatWeekly, *, context: Context) -> list[Repeated]:
    """One outcome for each week, in their order. A series has one activity a week, whichever of its
    weeks is repeated, and however often; one that was cancelled is held again.

    Raises NoSuchActivity, OutOfScope, NothingToRepeat.
    """
    old = in_scope(message.activity_id, message.by, context.store)
    wanted = range(1, message.times + 1) if message.only is None else message.only
    ahead = weeks_ahead(old, message.times, context=context)
    return [_repeated(old, week, message, context) for week in ahead if week.number in wanted]


def weeks_ahead(activity: Document, times: int, *, context: Context) -> list[Week]:
    """The weeks after the activity's own, and what stands there. Raises NothingToRepeat."""
    if activity["starts_at"] is None:
        raise weeks.NothingToRepeat()
    series = context.store.series.first(activity)
    standing: dict[Any, list[Document]] = {}
    for one in context.store.series.of(series):
        if one["starts_at"] is not None:
            monday = weeks.monday_of(one["starts_at"], context.zone)
            standing.setdefault(monday, []).append(one)
    found = []
    for number in range(1, times + 1):
        starts_at = weeks.later(activity["starts_at"], number, context.zone)
        there = standing.get(weeks.monday_of(starts_at, context.zone), [])
        found.append(_week(number, starts_at, series, there, context.settings))
    return found


def _week(
    number: int,
    starts_at: datetime,
    series: str,
    there: list[Document],
    settings: ActivitySettings,
) -> Week:
    day = f"{starts_at.astimezone(settings.zone):%Y-%m-%d}"
    off = [one for one in there if one["status"] == "cancelled"]
    held = next((one for one in there if one["status"] != "cancelled"), None)
    key = id_from("weekly", series, day, *([str(len(off))] if off else []))
    return Week(number, starts_at, key, held, off[-1] if off else None)


def _repeated(old: Document, week: Week, message: RepeatWeekly, context: Context) -> Any:
    found = week.held or context.store.activities.get(week.key)
    try:
        made = found or _drafted(old, week, message.by, context)
    except Refusal as no:
        return Repeated(week.starts_at, "refused", None, no)
    if not message.publish or made["status"] != "draft":
        before = found is not None and found.get("drafted_under") != (command_key.get() or None)
        return Repeated(week.starts_at, "repeated" if before else "done", made)
    try:
        published = publish_activity(PublishActivity(made["_id"], message.by), context=context)
    except Refusal as no:
        return Repeated(week.starts_at, "refused", made, no)
    return Repeated(week.starts_at, "done", published)


def _drafted(old: Document, week: Week, by: Identity, context: Context) -> Document:
    fields = drafting.as_copy(old)
    fields["shifts"] = series_edits.repeated_shifts(old, week.number, context.zone)
    fields |= weeks.window_later(old, week.number, context.zone)
    series = context.store.series.first(old)
    return draft_activity(DraftActivity(fields, by, old, week.key, series), context=context)
