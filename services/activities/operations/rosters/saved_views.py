"""Save and delete roster views: a user's named sets of filters."""

from collections.abc import Mapping

from services.activities.store import Store
from shared.refusal import Conflict
from shared.storage.mongo import Document

MAX_VIEWS = 30


class TooManyViews(Conflict):
    """Raised when the caller has reached the limit of saved views."""

    zh = "最多保存{most}个常用查询，请先删除不用的。"
    en = "You can save up to {most} views. Delete one you no longer need."


def save_roster_view(
    name: str, filters: Mapping[str, str], owner: str, *, store: Store
) -> Document:
    """Save and return the view, replacing any with the same name. Raises TooManyViews."""
    names = {view["name"] for view in store.roster_views.list_for_owner(owner)}
    if name not in names and len(names) >= MAX_VIEWS:
        raise TooManyViews(field="name", most=MAX_VIEWS)
    return store.roster_views.save(owner, name, filters)


def delete_roster_view(view_id: str, owner: str, *, store: Store) -> None:
    """Delete the view. Do nothing if it is missing or belongs to someone else."""
    store.roster_views.delete(owner, view_id)
