"""Suggest an organisation from the link that led to a registration form."""

from dataclasses import dataclass

from flask import request

from services.volunteers.core.organisations.domain.tree import final_successor
from services.volunteers.core.organisations.pages.picker import MAX_OPTIONS
from services.volunteers.core.organisations.views import OrganisationView, list_subtrees
from services.volunteers.store import Store


@dataclass(frozen=True, slots=True)
class Suggestion:
    """The organisation to preselect, if any, and those to offer first."""

    selected_id: str = ""
    nearby: tuple[OrganisationView, ...] = ()


def find_linked_id(store: Store) -> str:
    """Return the link's organisation, its successor if it has merged, or the office's only one."""
    organisations = store.organisations
    key = request.args.get("organisation_id") or request.args.get("organisation", "")
    linked = final_successor(key, organisations.get) if key and organisations.find(key) else None
    if linked and linked["status"] == "active":
        return linked["_id"]
    tree = list_subtrees(store, None, limit=2)
    return tree[0]["organisation_id"] if len(tree) == 1 else ""


def suggest_organisation(store: Store) -> Suggestion:
    """Preselect the link's host, unless it has villages for the volunteer to choose from."""
    if not (host_id := find_linked_id(store)):
        return Suggestion()
    below = list_subtrees(store, [host_id], limit=MAX_OPTIONS)
    below = [row for row in below if row["organisation_id"] != host_id]
    if len(below) >= MAX_OPTIONS - 1:  # too many to list, so she searches
        return Suggestion()
    if any(row["level"] == "village" for row in below):
        return Suggestion(nearby=tuple(below))
    return Suggestion(host_id)
