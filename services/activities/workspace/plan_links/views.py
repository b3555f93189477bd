"""List a year's waiting or decided activities, with the plan items to choose from."""

from datetime import datetime, time, timedelta
from typing import NamedTuple

from services.activities.context import Context
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.publishing.domain.plan_proposals import propose_item
from services.activities.core.replicas.domain import CaseReplica
from services.activities.workspace.plan_links.domain import PlanLink, select_items
from services.activities.workspace.plan_links.store import LinkQuery
from shared.contracts.activity_fields import SERVICE_WORK
from shared.parsing.activity_titles import suggest_nature
from shared.security.auth import Identity

PAGE_SIZE = 40


class LinkRow(PlanLink):
    """An activity or a duty with its present decision."""

    title: str
    nature: str
    suggested_nature: str | None  # if it is plain service, and the title says otherwise
    starts_at: datetime
    organisation_id: str
    duty_id: str | None
    proposed_item_id: str | None
    item_ids: list[str]  # those that it can be linked to


class LinkPage(NamedTuple):
    activities: list[Activity]
    has_more: bool
    plan_items: list[CaseReplica]


def read_page(
    year: int, by: Identity, *, context: Context, is_decided: bool | None = False, page: int = 1
) -> LinkPage:
    """Return a page of the activities that began by today and have a plan at or above them.

    If ``is_decided`` is None it lists all, also those without a plan.
    """
    paths = by.paths("organiser")
    items = context.store.replicas.plan_items(year, paths)
    if not items and is_decided is not None:
        return LinkPage([], False, [])
    tomorrow = datetime.combine(context.today + timedelta(days=1), time(), context.zone)
    plan_paths = {item["organisation_path"] for item in items}
    query = LinkQuery(
        paths=paths,
        plan_paths=paths if is_decided is None else plan_paths,
        item_ids=[item["_id"] for item in items],
        start=datetime(year, 1, 1, tzinfo=context.zone),
        end=min(tomorrow, datetime(year + 1, 1, 1, tzinfo=context.zone)),
        is_decided=is_decided,
    )
    skip = (page - 1) * PAGE_SIZE
    activities = context.store.plan_links.list_activities(query, skip, PAGE_SIZE + 1)
    return LinkPage(activities[:PAGE_SIZE], len(activities) > PAGE_SIZE, items)


def list_rows(page: LinkPage, by: Identity, context: Context) -> list[LinkRow]:
    """Describe a page's activities. Only a waiting one gets a proposal."""
    lineage = context.store.replicas.lineage(by.paths("organiser"))
    years_ids = {item["_id"] for item in page.plan_items}
    rows = []
    for activity in page.activities:
        items = select_items(activity, page.plan_items, lineage)
        item_id = next((key for key in activity.get("belongs_to", ()) if key in years_ids), None)
        is_outside = item_id is None and activity.get("outside_plan", False)
        proposal = None
        if not (item_id or is_outside):
            words = (activity["title"], activity["kind"], activity["nature"])
            proposal = propose_item(*words, activity["organisation_path"], items)
        row = LinkRow(
            activity_id=activity["_id"],
            title=activity["title"],
            nature=activity["nature"],
            suggested_nature=_suggest_other_nature(activity),
            starts_at=required(activity["starts_at"]),
            organisation_id=activity["organisation_id"],
            duty_id=activity.get("duty_id"),
            item_id=item_id,
            outside_plan=is_outside,
            proposed_item_id=proposal.item["_id"] if proposal else None,
            item_ids=[item["_id"] for item in items],
        )
        rows.append(row)
    return rows


def _suggest_other_nature(activity: Activity) -> str | None:
    if activity["nature"] != SERVICE_WORK or "duty_id" in activity:
        return None
    suggestion = suggest_nature(activity["title"], activity["kind"])
    return None if suggestion == SERVICE_WORK else suggestion
