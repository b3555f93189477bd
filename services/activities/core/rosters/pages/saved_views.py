"""Save a roster's filters under a name, and list and delete the caller's saved views."""

from typing import Any
from urllib.parse import urlencode

from flask import Response, request

from services.activities.core.rosters.pages.filters import BASE_PATH, join_statuses, read_filters
from services.activities.core.rosters.schemas import ViewInput
from services.activities.core.rosters.views import (
    list_views,
)
from services.activities.store import Store
from shared.pages import Form, Undo, done, show, t
from shared.web import current


def list_saved_views(store: Store) -> list[dict[str, Any]]:
    rows = list_views(current(), store)
    return [row | {"query": urlencode(row["words"]) or "show=1"} for row in rows]


def submit_view(store: Store) -> Response:
    saved_filters = join_statuses(read_filters(request.form))
    form = Form()

    def work() -> None:
        view = ViewInput().load({"name": request.form.get("name", ""), "words": saved_filters})
        store.roster_views.save(current().volunteer_id, view["name"], view["words"])

    back = f"{BASE_PATH}?{urlencode(saved_filters) or 'show=1'}"
    if form.attempt(work):
        return done(back, "查询已保存。", "View saved.")
    return show(
        "rosters/saved_view.html",
        title=t("保存查询", "Save this view"),
        status=form.status,
        form=form,
        filters=saved_filters,
        back=(back, t("返回花名册", "Back to the roster")),
    )


def remove_view(view_id: str, store: Store) -> Response:
    view = next((row for row in list_saved_views(store) if row["_id"] == view_id), None)
    store.roster_views.delete(current().volunteer_id, view_id)
    undo = Undo(f"{BASE_PATH}/views", view["words"] | {"name": view["name"]}) if view else None
    return done(BASE_PATH, "查询已删除。", "View deleted.", undo=undo)
