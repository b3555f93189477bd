"""Apply or undo the merger of an organisation into its successor.

The merged organisation is closed and moved under the successor, whose staff thus reach its records
and whose figures include it from this year on. Its volunteers, teams and open sub-organisations
become the successor's own.
"""

from collections.abc import Mapping
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain.organisations import MovedUnderItself, OrganisationClosed
from services.volunteers.domain.records import Merger, Organisation, OrganisationChanges
from services.volunteers.operations.organisations.change_organisation import move_changes
from services.volunteers.operations.organisations.placement import Placement
from services.volunteers.operations.organisations.publish_cascade import publish_cascaded_changes
from services.volunteers.store.handovers import Handovers
from shared.messaging.outcomes import Done, Hold, Outcome, Poison
from shared.refusal import Changed


def merge_organisation(data: Mapping[str, Any], *, context: Context) -> Outcome:
    """Handle ``successor_changed``. A redelivery resumes an interrupted handover."""
    key, store = data["organisation_id"], context.store

    def change_tree(session: ClientSession) -> None:
        store.organisations.lock(session)
        node = store.organisations.get(key, session)
        if node.get("merger_revision", 0) >= data["revision"]:
            return
        if merger := node.get("merger"):
            node = _revoke(node, merger, context, session)
            _place_sub_organisations(key, context, session)
        if data["successor_id"]:
            node = _merge(node, data["successor_id"], context, session)
            _place_sub_organisations(key, context, session)
        changes: OrganisationChanges = {"merger_revision": data["revision"]}
        store.organisations.change(node, changes, at=context.clock(), session=session)

    try:
        store.transaction(change_tree)
    except (MovedUnderItself, OrganisationClosed) as refusal:  # the tree has changed meanwhile
        return Poison(f"cannot merge or restore organisation {key}: {refusal.en}")
    publish_cascaded_changes(context=context)
    placement, handovers = Placement(context), Handovers(store.database)
    try:
        for team in handovers.candidates("teams", key):
            placement.update_team(team)
        for person in handovers.candidates("people", key):
            placement.update_person(person)
    except Changed:
        raise Hold(f"a member of {key} is being edited") from None
    return Done()


def _merge(
    node: Organisation, successor_id: str, context: Context, session: ClientSession
) -> Organisation:
    placement = Placement(context, session)
    if placement.destination(successor_id)[0]["status"] != "active":
        raise OrganisationClosed
    merger = Merger(successor_id=successor_id, parent_id=node["parent_id"], status=node["status"])
    changes: OrganisationChanges = {"merger": merger, "status": "closed"}
    return _move(node, placement.node(successor_id), changes, context, session)


def _revoke(
    node: Organisation, merger: Merger, context: Context, session: ClientSession
) -> Organisation:
    """Put the organisation back. Its name and area code may have been reused since."""
    placement, handovers = Placement(context, session), Handovers(context.store.database)
    changes: OrganisationChanges = {"merger": None}
    parent = None
    if merger["parent_id"]:
        parent, changes["handover"] = placement.destination(
            merger["parent_id"], node.get("handover")
        )
    if merger["status"] == "active" and (parent is None or parent["status"] == "active"):
        taken = handovers.names_in("organisations", parent["_id"] if parent else None, session)
        changes |= {"status": "active", "name": placement.free_name(node["name"], None, taken)}
        if node["code"] and handovers.is_code_taken(node["code"], session):
            changes["code"] = None
    return _move(node, parent, changes, context, session)


def _place_sub_organisations(key: str, context: Context, session: ClientSession) -> None:
    handovers = Handovers(context.store.database)
    for candidate in handovers.candidates("organisations", key, session):
        placement = Placement(context, session)  # each move outdates the paths below it
        child = placement.node(candidate["_id"])
        parent, handover = placement.destination(candidate["parent_id"], child.get("handover"))
        if child["status"] == parent["status"] == "active" and parent["_id"] != child["parent_id"]:
            taken = handovers.names_in("organisations", parent["_id"], session)
            name = placement.free_name(child["name"], handover or child.get("handover"), taken)
            _move(child, parent, {"handover": handover, "name": name}, context, session)


def _move(
    node: Organisation,
    parent: Organisation | None,
    changes: OrganisationChanges,
    context: Context,
    session: ClientSession,
) -> Organisation:
    if parent and parent["path"].startswith(node["path"]):
        raise MovedUnderItself
    changes = changes | move_changes(node, parent, context)
    organisations = context.store.organisations
    if changes["path"] != node["path"]:
        organisations.cascade(node["path"], changes["path"], closing=False, session=session)
    return organisations.change(node, changes, at=context.clock(), session=session)
