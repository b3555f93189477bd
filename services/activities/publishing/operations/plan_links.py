"""Link an activity, even a past one, to the plan items and projects it counts towards.

Each date of a recurring activity is linked to the items of that year's work plan.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from typing import cast

from services.activities.context import Context
from services.activities.programme.domain import lifecycle
from services.activities.programme.domain.records import Activity, ActivityChanges
from services.activities.programme.operations import get_activity_in_scope, retry_on_conflict
from services.activities.programme.store.writer import Announcement
from services.activities.publishing.operations.drafts import check_references
from services.activities.replicas.domain import TASK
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


def links_for_date(case_ids: Sequence[str], starts_at: datetime, context: Context) -> list[str]:
    """Replace earlier years' plan items with those of the same title in the date's year.

    An item without such a match is dropped, which lists the date as unassigned.
    """
    copies = context.store.copies
    year = starts_at.astimezone(context.zone).year
    cases = copies.cases(case_ids)
    outdated = [
        key
        for key, case in cases.items()
        if case["kind"] == TASK and cast(int, case["year"]) < year
    ]
    current = [key for key in case_ids if key not in outdated]
    return [*dict.fromkeys([*current, *copies.open_case_ids_for_year(year, outdated)])]
