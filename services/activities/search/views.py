"""Describe the activities that match a search."""

from services.activities.context import Context
from services.activities.programme.domain.charge import charge_holder_id
from services.activities.programme.domain.records import Activity
from services.activities.programme.views import describe_start
from services.activities.search.store import find_activities
from shared.office.search import Group, Hit, Query, hit
from shared.pages import Bilingual
from shared.security.auth import Identity

_STATUSES = {
    "draft": Bilingual("草稿", "Draft"),
    "cancelled": Bilingual("已取消", "Cancelled"),
    "ended": Bilingual("待结项", "To close"),
    "closed": Bilingual("已结项", "Closed"),
}


def find(query: Query, user: Identity, *, context: Context) -> list[Group]:
    if not query.includes("activities"):
        return []
    activities = find_activities(
        context.store.database,
        query.spellings(),
        holder_id=user.holder_id,
        paths=user.paths("organiser"),
        now=context.clock(),
        limit=query.limit + 1,
    )
    hits = [_activity_hit(activity, user) for activity in activities]
    return query.group("activities", hits)


def _activity_hit(activity: Activity, user: Identity) -> Hit:
    """Link to the organiser's page, or to the public one if others manage the activity."""
    is_in_charge = user.holds(charge_holder_id(activity))
    is_managed = is_in_charge or user.reaches("organiser", activity["organisation_path"])
    return hit(
        activity["title"],
        f"/{'organise' if is_managed else 'activities'}/{activity['_id']}",
        describe_start(activity),
        activity.get("address") or "",
        status=str(_STATUSES.get(activity["status"], "")),
    )
