"""An organisation picker that needs no JavaScript: a full list for small trees, else a search."""

from collections.abc import Callable, Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from flask import request

from services.volunteers.store import Store
from services.volunteers.views import organisations as views
from shared.pages import Form

MOST = 300
_FOUND = 50


@dataclass(frozen=True, slots=True)
class Choice:
    """The picker's state. ``options`` are (ID, label) pairs. If the tree is too large to list,
    ``searched`` is set and they are the results for the query ``typed``.
    """

    options: list[tuple[str, str]]
    searched: bool = False
    typed: str = ""


def organisations(store: Store, form: Form, paths: Sequence[str] | None = None) -> Choice:
    """Build a picker of the active organisations within ``paths`` (None for all)."""
    ids = None if paths is None or "/" in paths else [path.rsplit("/", 2)[1] for path in paths]
    tree = views.branches(store, ids, most=MOST)
    if len(tree) < MOST:
        return Choice(_indented(tree))
    query = request.values.get("organisation_q", "").strip()[:100]
    matches = views.found(store, query, paths, most=_FOUND) if query else []
    selected_id = form.value("organisation_id")
    if selected_id and all(row["organisation_id"] != selected_id for row in matches):
        matches = [*views.named(store, [selected_id]).values(), *matches]
    names = views.trails(store, matches)
    return Choice([(key, names[key]) for key in names], searched=True, typed=query)


def carried_out(form: Form, action: Callable[[], Any]) -> bool:
    """Run ``action`` for a submitted form, unless it is a search; return whether it succeeded."""
    return form.sent and not _looks() and form.attempt(action)


def _looks() -> bool:
    """Return whether the user pressed Search, or Enter after changing the query."""
    query = request.form.get("organisation_q", "").strip()
    query_changed = query != request.form.get("organisation_found", "").strip()
    selected_id = request.form.get("organisation_id")
    return "find" in request.form or bool(query and query_changed and not selected_id)


def _indented(rows: Iterable[dict[str, str]]) -> list[tuple[str, str]]:
    """Return options with labels indented by depth in the tree."""
    rows = list(rows)
    min_depth = min((row["path"].count("/") for row in rows), default=0)
    return [
        (row["organisation_id"], "　" * (row["path"].count("/") - min_depth) + row["name"])
        for row in rows
    ]
