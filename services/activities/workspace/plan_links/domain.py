"""The plan items that an activity can be linked to."""

from collections.abc import Collection, Iterable
from typing import TypedDict

from services.activities.core.programme.domain.records import Activity
from services.activities.core.replicas.domain import CaseReplica
from shared.refusal import Invalid


class PlanLink(TypedDict):
    """A decision. With neither an item nor ``outside_plan``, the activity is waiting again."""

    activity_id: str
    item_id: str | None
    outside_plan: bool


class NatureCorrection(TypedDict):
    activity_id: str
    nature: str


class ItemOutsidePlan(Invalid):
    zh = "不能既选择工作事项，又注明不属于计划。"
    en = "Choose a plan item or say that it is outside the plan, but not both."


class NotHeldThatYear(Invalid):
    zh = "“{title}”不是{year}年的活动，不能归入该年的计划。"
    en = "“{title}” was not held in {year}, so it cannot join that year's plan."


def select_items(
    activity: Activity, items: Iterable[CaseReplica], lineage: Collection[str]
) -> list[CaseReplica]:
    """Return the items at or above the activity's host, and those of the caller's ``lineage``."""
    planners = {*activity["organisation_path"].split("/"), *lineage}
    return [item for item in items if item["organisation_id"] in planners]
