"""Rename, move, close or reopen an organisation. Moves and closures cascade to descendants."""

from collections.abc import Mapping
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import (
    MAX_DESCENDANTS,
    OrganisationMerged,
    ParentClosed,
    TooManyBelow,
    build_path,
    check_move,
    parse_area_code,
    record_move,
)
from services.volunteers.domain.records import Organisation, OrganisationChanges
from services.volunteers.operations.organisations.publish_cascade import publish_cascaded_changes
from services.volunteers.store import Store
from services.volunteers.store.districts import is_district
from services.volunteers.store.records import changed_fields
from shared.auth import Identity


def change_organisation(
    organisation_id: str, patch: Mapping[str, Any], *, actor: Identity, context: Context
) -> Organisation:
    """Apply a partial update of name, code, parent_id or status and return the organisation.

    Descendants are moved or closed in the same transaction. Within seconds their events are
    published and the paths of volunteers, teams and roles are updated. Raises OutOfScope,
    MovedUnderItself, LevelMisplaced, ParentClosed, TooManyBelow, OrganisationExists,
    OrganisationMerged.
    """

    def work(session: ClientSession) -> Organisation:
        context.store.organisations.lock(session)
        at = context.clock()
        node = context.store.organisations.get(organisation_id, session)
        actor.must_reach("administrator", node["path"])
        updates: OrganisationChanges = {}
        for key in ("name", "status"):
            if key in patch:
                updates[key] = patch[key]
        if "code" in patch:
            updates["code"] = parse_area_code(node["level"], patch["code"], is_district)
        if patch.get("parent_id", node["parent_id"]) != node["parent_id"]:
            parent = context.store.organisations.get_active(
                patch["parent_id"], session, field="parent_id"
            )
            actor.must_reach("administrator", parent["path"])
            check_move(
                node, parent, context.store.organisations.levels_below(node["path"], session)
            )
            updates |= move_changes(node, parent, context)
        if patch.get("all_years"):
            updates["former_parents"] = []
        if node.get("merger") and (
            "former_parents" in updates or updates.get("status") == "active"
        ):
            raise OrganisationMerged
        if updates.get("status") == "active":
            _check_parent_open({**node, **updates}, context.store, session)
        changes = changed_fields(node, updates)
        if not changes:
            return node
        _cascade(node, changes, context.store, session)
        return context.store.organisations.change(node, changes, at=at, session=session)

    changed = context.store.transaction(work)
    publish_cascaded_changes(context=context, rounds=1)
    return changed


def _cascade(
    node: Organisation, changes: OrganisationChanges, store: Store, session: ClientSession
) -> None:
    path, closing = changes.get("path", node["path"]), changes.get("status") == "closed"
    if not closing and path == node["path"]:
        return
    if (
        store.organisations.count_below(node["path"], MAX_DESCENDANTS + 1, session)
        > MAX_DESCENDANTS
    ):
        raise TooManyBelow(most=MAX_DESCENDANTS)
    store.organisations.cascade(node["path"], path, closing=closing, session=session)


def move_changes(
    node: Organisation, parent: Organisation | None, context: Context
) -> OrganisationChanges:
    """Return the fields that put a node under ``parent``, leaving earlier years where they were."""
    changes: OrganisationChanges = {
        "parent_id": parent["_id"] if parent else None,
        "path": build_path(node["_id"], parent),
        "moved_from": [*node.get("moved_from", ()), {"path": node["path"], "at": context.clock()}],
    }
    if node["parent_id"]:
        history = node.get("former_parents", ())
        changes["former_parents"] = record_move(history, node["parent_id"], context.today.year)
    return changes


def _check_parent_open(node: Organisation, store: Store, session: ClientSession) -> None:
    if node["parent_id"] is None:
        return
    if store.organisations.get(node["parent_id"], session)["status"] != "active":
        raise ParentClosed(field="status")
