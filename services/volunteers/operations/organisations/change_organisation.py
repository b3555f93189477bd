"""Rename, move, close or reopen an organisation. Moves and closures cascade to descendants."""

from collections.abc import Mapping
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import (
    MOST_BELOW,
    ParentClosed,
    TooManyBelow,
    check_move,
    path_of,
    read_code,
)
from services.volunteers.operations.organisations.tell_carried import tell_carried
from services.volunteers.store import Store
from services.volunteers.store.districts import is_district
from shared.auth import Identity
from shared.storage.mongo import Document


def change_organisation(
    organisation_id: str, patch: Mapping[str, Any], *, actor: Identity, context: Context
) -> Document:
    """Apply a partial update of name, code, parent_id or status and return the organisation.

    Descendants are moved or closed in the same transaction. Within seconds their events are
    published and the paths of volunteers, teams and roles are updated. Raises OutOfScope,
    MovedUnderItself, LevelMisplaced, ParentClosed, TooManyBelow, OrganisationExists.
    """

    def work(session: ClientSession) -> Document:
        context.store.organisations.lock(session)
        at = context.clock()
        node = context.store.organisations.get(organisation_id, session)
        actor.must_reach("administrator", node["path"])
        updates = {key: patch[key] for key in ("name", "status") if key in patch}
        if "code" in patch:
            updates["code"] = read_code(node["level"], patch["code"], is_district)
        if patch.get("parent_id", node["parent_id"]) != node["parent_id"]:
            updates |= _move(node, patch["parent_id"], actor, context.store, session)
            updates["moved_from"] = [*node.get("moved_from", ()), {"path": node["path"], "at": at}]
        if updates.get("status") == "active":
            _check_parent_open({**node, **updates}, context.store, session)
        changes = {key: value for key, value in updates.items() if node.get(key) != value}
        if not changes:
            return node
        _carry(node, changes, context.store, session)
        return context.store.organisations.change(node, changes, at=at, session=session)

    changed = context.store.transaction(work)
    tell_carried(context=context, rounds=1)
    return changed


def _carry(node: Document, changes: Document, store: Store, session: ClientSession) -> None:
    path, closing = str({**node, **changes}["path"]), changes.get("status") == "closed"
    if not closing and path == node["path"]:
        return
    if store.organisations.count_below(node["path"], MOST_BELOW + 1, session) > MOST_BELOW:
        raise TooManyBelow(most=MOST_BELOW)
    store.organisations.carry(node["path"], path, closing=closing, session=session)


def _move(
    node: Document,
    parent_id: str,
    actor: Identity,
    store: Store,
    session: ClientSession,
) -> dict[str, Any]:
    parent = store.organisations.chosen(parent_id, session, field="parent_id")
    actor.must_reach("administrator", parent["path"])
    check_move(node, parent, store.organisations.levels_below(node["path"], session))
    return {"parent_id": parent_id, "path": path_of(node["_id"], parent)}


def _check_parent_open(node: Mapping[str, Any], store: Store, session: ClientSession) -> None:
    if node["parent_id"] is None:
        return
    if store.organisations.get(node["parent_id"], session)["status"] != "active":
        raise ParentClosed(field="status")
