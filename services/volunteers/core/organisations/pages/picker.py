"""The choice of an organisation.

The office gets all of its organisations as an ordinary list. A volunteer chooses from the whole
installation on her phone, so her pages search a large tree on the server instead of listing it.
"""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass, replace
from typing import Any

from flask import request

from services.volunteers.core.organisations import views as organisations_views
from services.volunteers.core.organisations.views import OrganisationView
from services.volunteers.store import Store
from shared.option_labels import tree_options
from shared.pages import Form

MAX_OPTIONS = 300
_MAX_RESULTS = 200


@dataclass(frozen=True, slots=True)
class OrganisationPicker:
    """The picker's state. ``options`` are (ID, label) pairs. If the tree is too large to list,
    ``searched`` is set and they are the results for ``query``.
    """

    options: list[tuple[str, str]]
    searched: bool = False
    query: str = ""
    has_more: bool = False


def list_options(store: Store, paths: Sequence[str]) -> list[tuple[str, str]]:
    """Return the active organisations within ``paths`` as (ID, indented name) options."""
    return tree_options(store.organisations.list_outline(paths)) if paths else []


def list_filter_options(store: Store, form: Form, paths: Sequence[str]) -> list[tuple[str, str]]:
    """Return the options of a list's filter, with a selection that it would not offer."""
    options = list_options(store, paths)
    selected_id = form.value("organisation_id")
    if not selected_id or selected_id in dict(options):
        return options
    selected = organisations_views.get_by_ids(store, [selected_id])
    return [*((key, node["name"]) for key, node in selected.items()), *options]


def build_picker(store: Store, form: Form) -> OrganisationPicker:
    """Build a volunteer's picker of all active organisations."""
    tree = organisations_views.list_subtrees(store, None, limit=MAX_OPTIONS)
    if len(tree) < MAX_OPTIONS:
        return OrganisationPicker(_indented_options(tree))
    query = request.values.get("organisation_q", "").strip()[:100]
    matches = []
    if query:
        matches = organisations_views.search_organisations(
            store, query, None, limit=_MAX_RESULTS + 1
        )
    has_more = len(matches) > _MAX_RESULTS
    del matches[_MAX_RESULTS:]
    selected_id = form.value("organisation_id")
    if selected_id and all(row["organisation_id"] != selected_id for row in matches):
        matches = [*organisations_views.get_by_ids(store, [selected_id]).values(), *matches]
    names = organisations_views.build_breadcrumbs(store, matches)
    return OrganisationPicker([*names.items()], searched=True, query=query, has_more=has_more)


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
    return tree_options([{**row, "_id": row["organisation_id"]} for row in rows])
