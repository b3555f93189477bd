"""Edit or cancel an activity together with the later weeks of its series."""

from collections.abc import Callable

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.domain import series_edits
from services.activities.domain.records import Activity
from services.activities.operations.publishing.cancel_activity import (
    CancelActivity,
    cancel_activity,
)
from services.activities.operations.publishing.change_activity import (
    ChangeActivity,
    apply_change,
)
from services.activities.operations.publishing.plan_years import links_for_date
from services.activities.operations.publishing.publish_activity import get_activity_in_scope
from services.activities.operations.publishing.repeat_weekly import WeekOutcome
from services.activities.store import Store
from shared.refusal import Refusal
from shared.storage.repeats import is_retry

_EDITABLE_STATUSES = ("draft", "published")


def change_series(message: ChangeActivity, *, context: Context) -> list[WeekOutcome]:
    """Change the activity and its later weeks in one transaction; return an outcome for each.

    Raises what change_activity raises for the first. A later week's refusal is in its outcome.
    """

    def work(session: ClientSession) -> list[WeekOutcome]:
        old = get_activity_in_scope(message.activity_id, message.by, context.store, session)
        if is_retry(old):
            old = {**old, **old.get("before_series_edit", {})}
        new = apply_change(message, context, session, whole_series=True)
        outcomes = [WeekOutcome(new["starts_at"], "done", new)]
        if new["revision"] == message.revision:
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
    """Cancel the activity and its later published weeks; return an outcome for each.

    Raises the errors of cancel_activity for the first only.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    later = [week for week in list_later_weeks(old, context.store) if week["status"] != "draft"]
    first = cancel_activity(message, context=context)

    def cancel(other: Activity) -> Activity:
        return cancel_activity(
            CancelActivity(other["_id"], message.reason, message.by), context=context
        )

    return [WeekOutcome(first["starts_at"], "done", first), *(_apply_to_each(later, cancel))]


def list_later_weeks(activity: Activity, store: Store) -> list[Activity]:
    """Return the series' later weeks that are editable or were already changed by this command."""
    if activity["starts_at"] is None:
        return []
    weeks = store.series.list_activities(
        store.series.find_series_id(activity), activity["starts_at"]
    )
    others = [week for week in weeks if week["_id"] != activity["_id"]]
    return [week for week in others if week["status"] in _EDITABLE_STATUSES or is_retry(week)]


def _apply_to_each(
    weeks: list[Activity], work: Callable[[Activity], Activity]
) -> list[WeekOutcome]:
    outcomes = []
    for week in weeks:
        try:
            updated = work(week)
            outcomes.append(WeekOutcome(updated["starts_at"], "done", updated))
        except Refusal as error:
            outcomes.append(WeekOutcome(week["starts_at"], "refused", week, error))
    return outcomes
