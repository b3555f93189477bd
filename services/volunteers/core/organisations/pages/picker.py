"""An organisation picker that needs no JavaScript: a full list for small trees, else a search."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from flask import request

from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.views import OrganisationView
from services.volunteers.store import Store
from shared.pages import Form

MAX_OPTIONS = 300
_MAX_RESULTS = 50


@dataclass(frozen=True, slots=True)
class OrganisationPicker:
    """The picker's state. ``options`` are (ID, label) pairs. If the tree is too large to list,
    ``searched`` is set and they are the results for ``query``.
    """

    options: list[tuple[str, str]]
    searched: bool = False
    query: str = ""


def build_picker(
    store: Store, form: Form, paths: Sequence[str] | None = None
) -> OrganisationPicker:
    """Build a picker of the active organisations within ``paths`` (None for all)."""
    ids = None if paths is None or "/" in paths else [path.rsplit("/", 2)[1] for path in paths]
    tree = organisations_views.list_subtrees(store, ids, limit=MAX_OPTIONS)
    if len(tree) < MAX_OPTIONS:
        return OrganisationPicker(_indented_options(tree))
    query = request.values.get("organisation_q", "").strip()[:100]
    matches = (
        organisations_views.search_organisations(store, query, paths, limit=_MAX_RESULTS)
        if query
        else []
    )
    selected_id = form.value("organisation_id")
    if selected_id and all(row["organisation_id"] != selected_id for row in matches):
        matches = [*organisations_views.get_by_ids(store, [selected_id]).values(), *matches]
    names = organisations_views.build_breadcrumbs(store, matches)
    return OrganisationPicker([(key, names[key]) for key in names], searched=True, query=query)


def build_filter(store: Store, form: Form, paths: Sequence[str]) -> OrganisationPicker:
    """Build the picker of a list's filter, which also shows a selection that it would not offer."""
    choice = build_picker(store, form, paths)
    selected_id = form.value("organisation_id")
    if not selected_id or selected_id in dict(choice.options):
        return choice
    selected = organisations_views.get_by_ids(store, [selected_id])
    options = [(key, node["name"]) for key, node in selected.items()]
    return replace(choice, options=[*options, *choice.options])


def offer_first(choice: OrganisationPicker, rows: Sequence[OrganisationView]) -> OrganisationPicker:
    """Put ``rows`` at the top of the options, unless those are the results of a search."""
    if choice.query:
        return choice
    first = dict(_indented_options(rows))
    others = [option for option in choice.options if option[0] not in first]
    return replace(choice, options=[*first.items(), *others])


def submit_unless_search(form: Form, action: Callable[[], Any]) -> bool:
    """Run ``action`` for a submitted form, unless it is a search; return whether it succeeded."""
    return form.sent and not _is_search_request() and form.attempt(action)


def _is_search_request() -> bool:
    """Return whether the user pressed Search, or Enter after changing the query."""
    query = request.form.get("organisation_q", "").strip()
    query_changed = query != request.form.get("organisation_found", "").strip()
    selected_id = request.form.get("organisation_id")
    return "find" in request.form or bool(query and query_changed and not selected_id)


def _indented_options(rows: Iterable[OrganisationView]) -> list[tuple[str, str]]:
    """Return options with labels indented by depth in the tree."""
    rows = list(rows)
    min_depth = min((row["path"].count("/") for row in rows), default=0)
    return [
        (row["organisation_id"], "　" * (row["path"].count("/") - min_depth) + row["name"])
        for row in rows
    ]
