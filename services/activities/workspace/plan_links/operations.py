"""Link several activities and duties to a year's plan, and correct their natures, at once."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.activities.context import Context
from services.activities.core.programme.domain import lifecycle
from services.activities.core.programme.domain.case_links import UnknownCase
from services.activities.core.programme.domain.records import Activity, required
from services.activities.core.programme.operations import get_activity_in_scope
from services.activities.core.publishing.operations.natures import save_nature
from services.activities.core.publishing.operations.plan_links import save_plan_item
from services.activities.staffing.duties.operations.plan_item import link_duty
from services.activities.workspace.plan_links.domain import (
    ItemOutsidePlan,
    NatureCorrection,
    NotHeldThatYear,
    PlanLink,
    select_items,
)
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def link_activities(
    year: int,
    links: Sequence[PlanLink],
    by: Identity,
    *,
    context: Context,
    natures: Sequence[NatureCorrection] = (),
) -> None:
    """Save all the links and natures, or none. A completed item can be chosen too.

    Raises NoSuchActivity, OutOfScope, WrongStatus, NotHeldThatYear, UnknownCase, ItemOutsidePlan
    and the errors of ``save_nature``.
    """
    store = context.store
    paths = by.paths("organiser")
    items = store.replicas.plan_items(year, paths)
    lineage = store.replicas.lineage(paths)

    def work(session: ClientSession) -> None:
        ids = [row["activity_id"] for row in natures] + [row["activity_id"] for row in links]
        # An activity can be written twice below, so the first write must not look like a retry.
        if any(is_retry(get_activity_in_scope(key, by, store, session)) for key in ids):
            return
        for row in natures:
            activity = get_activity_in_scope(row["activity_id"], by, store, session)
            save_nature(activity, row["nature"], context, session)
        for index, link in enumerate(links):
            activity = get_activity_in_scope(link["activity_id"], by, store, session)
            lifecycle.check_status(activity, "published", "ended", "closed")
            if year not in _years_of(activity, context):
                field = f"links.{index}.activity_id"
                raise NotHeldThatYear(field=field, title=activity["title"], year=year)
            item_id = link["item_id"]
            offered = {item["_id"] for item in select_items(activity, items, lineage)}
            if item_id and item_id not in offered:
                raise UnknownCase(field=f"links.{index}.item_id")
            outside = link["outside_plan"]
            if item_id and outside:
                raise ItemOutsidePlan(field=f"links.{index}.outside_plan")
            if duty_id := activity.get("duty_id"):
                link_duty(duty_id, year, item_id, context, session, outside_plan=outside)
            else:
                save_plan_item([activity], year, item_id, context, session, outside_plan=outside)

    store.transaction(work)


def _years_of(activity: Activity, context: Context) -> range:
    """Return the years from the activity's first start to its last."""
    starts = [required(activity["starts_at"]), *(shift["start"] for shift in activity["shifts"])]
    years = [start.astimezone(context.zone).year for start in starts]
    return range(min(years), max(years) + 1)
