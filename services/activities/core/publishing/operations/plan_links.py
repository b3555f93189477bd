"""Link an activity, even a past one, to the plan items and projects it counts towards.

Each date of a recurring activity is linked to the items of that year's work plan.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.records import Activity, ActivityChanges
from services.activities.core.programme.operations import get_activity_in_scope, retry_on_conflict
from services.activities.core.programme.store.writer import Announcement
from services.activities.core.publishing.operations.drafts import check_references
from services.activities.core.replicas.domain import TASK
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True)
class AssignActivity:
    """A request to replace an activity's plan items and projects with ``belongs_to``."""

    activity_id: str
    belongs_to: Sequence[str]
    by: Identity


@retry_on_conflict
def assign_activity(message: AssignActivity, *, context: Context) -> Activity:
    """Replace the links and return the activity.

    Raises UnknownCase if a plan item or project is unavailable, and NoSuchActivity, OutOfScope,
    WrongStatus.
    """
    old = get_activity_in_scope(message.activity_id, message.by, context.store)
    if is_retry(old):
        return old
    lifecycle.check_status(old, "published", "ended", "closed")
    changes: ActivityChanges = {"belongs_to": [*dict.fromkeys(message.belongs_to)]}
    check_references({**old, **changes}, message.by, context.store, before=old)
    announcement = Announcement.of_changes("belongs_to")
    return context.store.activities.apply(old, changes, context.clock(), announcement)


def save_plan_item(
    activities: Sequence[Activity],
    year: int,
    item_id: str | None,
    context: Context,
    session: ClientSession,
    *,
    outside_plan: bool = False,
) -> None:
    """Replace the activities' items of this year's plan, keeping their other links.

    The caller has checked access and the item.
    """
    linked_ids = {key for activity in activities for key in activity.get("belongs_to", ())}
    replaced = {
        key
        for key, case in context.store.replicas.cases(linked_ids).items()
        if case["kind"] == TASK and case["year"] == year
    }
    for activity in activities:
        before = activity.get("belongs_to", [])
        kept = [key for key in before if key not in replaced]
        after = [item_id, *kept] if item_id else kept
        if (after, outside_plan) == (before, activity.get("outside_plan", False)):
            continue
        changes: ActivityChanges = {"belongs_to": after, "outside_plan": outside_plan}
        # A duty's cancelled day only keeps the link for its return. ActivityChanged would lack the
        # facts of its cancellation, and so make its shifts count again.
        is_cancelled = activity["status"] == "cancelled"
        announcement = None if is_cancelled else Announcement.of_changes("belongs_to")
        context.store.activities.apply(activity, changes, context.clock(), announcement, session)


def links_for_date(case_ids: Sequence[str], starts_at: datetime, context: Context) -> list[str]:
    """Replace earlier years' plan items with those of the same title in the date's year.

    An item without such a match is dropped, which lists the date as unassigned.
    """
    replicas = context.store.replicas
    year = starts_at.astimezone(context.zone).year
    cases = replicas.cases(case_ids)
    outdated = [
        key
        for key, case in cases.items()
        if case["kind"] == TASK and cast(int, case["year"]) < year
    ]
    current = [key for key in case_ids if key not in outdated]
    return [*dict.fromkeys([*current, *replicas.open_case_ids_for_year(year, outdated)])]
