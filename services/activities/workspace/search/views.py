"""Describe the activities that match a search."""

from collections.abc import Sequence

from services.activities.context import Context
from services.activities.core.programme.domain.charge import charge_holder_id
from services.activities.core.programme.domain.records import Activity
from services.activities.core.programme.store.search import matches_text
from services.activities.core.programme.views import describe_start
from services.activities.core.shared_texts.store.filters import ActivityTexts, load_filters
from services.activities.workspace.search.store import find_activities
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
    shown = _clean_unmanaged(activities, query, user, context)
    return query.group("activities", [_activity_hit(activity, user) for activity in shown])


def _is_managed(activity: Activity, user: Identity) -> bool:
    is_in_charge = user.holds(charge_holder_id(activity))
    return is_in_charge or user.reaches("organiser", activity["organisation_path"])


def _clean_unmanaged(
    activities: Sequence[Activity], query: Query, user: Identity, context: Context
) -> list[Activity]:
    """Show other people's activities as their public pages do. Hidden text finds none of them."""
    texts = [
        ActivityTexts(
            row["_id"],
            row["organisation_path"],
            row["person_in_charge_id"],
            [row["title"], row.get("address") or ""],
        )
        for row in activities
        if not _is_managed(row, user)
    ]
    filters = load_filters(texts, database=context.store.database, today=context.today)
    filters_by_id = dict(zip((row.activity_id for row in texts), filters, strict=True))
    shown: list[Activity] = []
    for row in activities:
        if (text_filter := filters_by_id.get(row["_id"])) is None:
            shown.append(row)
            continue
        title = text_filter.for_public(row["title"])
        address = text_filter.for_public(row.get("address") or "")
        is_unchanged = title == row["title"] and address == (row.get("address") or "")
        if is_unchanged or any(matches_text(title, address, word) for word in query.spellings()):
            shown.append({**row, "title": title, "address": address})
    return shown


def _activity_hit(activity: Activity, user: Identity) -> Hit:
    """Link to the organiser's page, or to the public one if others manage the activity."""
    is_managed = _is_managed(activity, user)
    return hit(
        activity["title"],
        f"/{'organise' if is_managed else 'activities'}/{activity['_id']}",
        describe_start(activity),
        activity.get("address") or "",
        status=str(_STATUSES.get(activity["status"], "")),
    )
