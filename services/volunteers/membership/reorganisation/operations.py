"""Propagate an organisation's move, and apply or undo its merger into a successor.

A record's ``handover`` notes which organisation a merger took it from and gave it to, so that
revoking the merger can return it.

A path lists the organisation IDs from the root of the tree downwards, as "/id/id/". Volunteers,
teams and roles store a copy of the path, which a move makes stale.

The merged organisation is closed and moved under the successor, whose staff thus reach its records
and whose figures include it from this year on. Its volunteers, teams and open sub-organisations
become the successor's own.

``merger`` holds the successor, and the parent and status to restore. ``moved_from`` lists the old
paths that records may still have. ``MergerQueries.candidates`` returns an organisation's own
records and all that have a ``handover``; those already in the right place are left alone.
"""

from collections.abc import Collection, Iterable, Mapping
from contextlib import suppress
from datetime import timedelta
from itertools import islice
from typing import Any

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import (
    MovedUnderItself,
    OrganisationClosed,
    final_successor,
)
from services.volunteers.core.organisations.operations import (
    begin_reorganisation,
    move_changes,
    publish_cascaded_changes,
    save_with_subtree,
)
from services.volunteers.core.records.domain.types import (
    Merger,
    MergerTrace,
    Organisation,
    OrganisationChanges,
    Reorganisation,
    RoleGrant,
    Team,
    TeamChanges,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.membership.reorganisation.store import MergerQueries
from services.volunteers.store import Store
from services.volunteers.store.inventory import INVENTORY
from shared.messaging.outcomes import Done, Hold, Outcome, Poison
from shared.refusal import Changed
from shared.replicas import moves

# Keep checking for this long: a registration that read the old path may still be in flight.
_RECHECK_PERIOD = timedelta(minutes=5)
_PEOPLE_AT_ONCE = 500


class Placement:
    """Reassigns volunteers and teams to organisations."""

    def __init__(self, context: Context, session: ClientSession | None = None) -> None:
        self._context = context
        self._session = session
        self._nodes: dict[str, Organisation] = {}

    def node(self, key: str) -> Organisation:
        """Return the organisation with this id."""
        if key not in self._nodes:
            self._nodes[key] = self._context.store.organisations.get(key, self._session)
        return self._nodes[key]

    def destination(
        self, owner_id: str, handover: MergerTrace | None = None
    ) -> tuple[Organisation, MergerTrace | None]:
        """Return the organisation that a record now belongs in, and its new ``handover``.

        ``owner_id`` is the record's present organisation. If village A was merged into B, a
        volunteer of A gets B and a handover from A to B. Once the merger is revoked, she gets A and
        None. A record that was moved by hand after a merger no longer follows that merger.
        """
        origin = handover["from_id"] if handover and handover["to_id"] == owner_id else owner_id
        node = final_successor(origin, self.node)
        return node, None if node["_id"] == origin else {"from_id": origin, "to_id": node["_id"]}

    def free_name(self, name: str, handover: MergerTrace | None, taken: Collection[str]) -> str:
        """Return an unused name, adding the former organisation or a number if needed."""
        suffix = f"（{self.node(handover['from_id'])['name']}）" if handover else ""
        name = name.removesuffix(suffix) or name
        numbered = (f"{name}（{number}）" for number in range(2, len(taken) + 3))
        return next(option for option in (name, name + suffix, *numbered) if option not in taken)

    def update_people(self, people: Iterable[Volunteer]) -> tuple[int, int]:
        """Update the volunteers' organisations. Count those changed, and those being edited."""
        edits = ((person, changes) for person in people if (changes := self._move_of(person)))
        saved = 0
        missed = 0
        while batch := list(islice(edits, _PEOPLE_AT_ONCE)):
            at = self._context.clock()
            count = self._context.store.people.change_many(batch, told="details", at=at)
            saved += count
            missed += len(batch) - count
        return saved, missed

    def _move_of(self, person: Volunteer) -> VolunteerChanges:
        node, handover = self.destination(person["organisation_id"], person.get("handover"))
        if node["path"] == person["organisation_path"]:
            return {}
        changes: VolunteerChanges = {"organisation_path": node["path"]}
        if node["_id"] != person["organisation_id"]:
            changes |= {"organisation_id": node["_id"], "handover": handover}
        return changes

    def update_team(self, team: Team) -> bool:
        """Update the team's organisation, and return whether it changed. Raises Changed."""
        node, handover = self.destination(team["organisation_id"], team.get("handover"))
        if node["path"] == team["organisation_path"]:
            return False
        changes: TeamChanges = {"organisation_path": node["path"]}
        if node["_id"] != team["organisation_id"]:
            taken = MergerQueries(self._context.store.database).names_in("teams", node["_id"])
            name = self.free_name(team["name"], handover or team.get("handover"), taken)
            changes |= {"organisation_id": node["_id"], "handover": handover, "name": name}
        self._context.store.teams.change(team, changes, at=self._context.clock())
        return True


def follow_moves(*, context: Context) -> int:
    """Update stale organisation paths and return the number of records changed.

    Safe to interrupt or rerun, because it compares against the current tree. A record with a write
    conflict is retried on the next run.
    """
    publish_cascaded_changes(context=context)
    moved = context.store.organisations.list_recently_moved()
    changed = moves.follow_moves(context.store.database, INVENTORY) if moved else 0
    for node in moved:
        at = context.clock()
        old_paths = {move["path"] for move in node["moved_from"]} - {node["path"]}
        for path in sorted(old_paths):
            placement = Placement(context)
            saved, _ = placement.update_people(context.store.people.iter_in_subtree(path))
            changed += saved
            for team in context.store.teams.iter_in_subtree(path):
                with suppress(Changed):
                    changed += placement.update_team(team)
            changed += _update_roles(path, placement, context.store)
        context.store.organisations.prune_moves(node, at - _RECHECK_PERIOD)
    return changed


def _update_roles(old_path: str, placement: Placement, store: Store) -> int:
    changed = 0
    for person in store.people.with_roles_below(old_path):
        grants: list[RoleGrant] = [
            {**grant, "organisation_path": placement.node(grant["organisation_id"])["path"]}
            for grant in person["grants"]
        ]
        if grants != person["grants"]:
            with suppress(Changed):
                store.people.change_silently(person, {"grants": grants})
                changed += 1
    return changed


def merge_organisation(data: Mapping[str, Any], *, context: Context) -> Outcome:
    """Handle ``successor_changed``. A redelivery resumes an interrupted handover.

    An event without ``successor_id`` revokes the merger. ``Poison`` makes the event a dead letter,
    and ``Hold`` has it tried again.
    """
    key = data["organisation_id"]
    store = context.store

    def change_tree(session: ClientSession) -> None:
        store.organisations.lock(session)
        node = store.organisations.get(key, session)
        if node.get("merger_revision", 0) >= data["revision"]:
            return
        # Store which staff invitations are void now, so that the new tree cannot revive them.
        store.organisations.prepare_change(session)
        change = "merged" if data["successor_id"] else "restored"
        reorganisation = begin_reorganisation(node, change, data.get("by", ""), context, session)
        # A change of successor is a revocation followed by a new merger.
        if merger := node.get("merger"):
            node = _revoke(node, merger, reorganisation, context, session)
            _move_sub_organisations(key, reorganisation, context, session)
        if data["successor_id"]:
            node = _merge(node, data["successor_id"], reorganisation, context, session)
            _move_sub_organisations(key, reorganisation, context, session)
        changes: OrganisationChanges = {"merger_revision": data["revision"]}
        store.organisations.change(node, changes, at=context.clock(), session=session)

    try:
        store.transaction(change_tree)
    except (MovedUnderItself, OrganisationClosed) as refusal:  # the tree has changed meanwhile
        return Poison(f"cannot merge or restore organisation {key}: {refusal.en}")
    publish_cascaded_changes(context=context)
    placement = Placement(context)
    queries = MergerQueries(store.database)
    try:
        for team in queries.candidates("teams", key):
            placement.update_team(team)
    except Changed:
        raise Hold(f"a team of {key} is being edited") from None
    _, missed = placement.update_people(queries.candidates("people", key))
    if missed:
        raise Hold(f"a member of {key} is being edited")
    return Done()


def _merge(
    node: Organisation,
    successor_id: str,
    reorganisation: Reorganisation | None,
    context: Context,
    session: ClientSession,
) -> Organisation:
    placement = Placement(context, session)
    if placement.destination(successor_id)[0]["status"] != "active":
        raise OrganisationClosed
    merger = Merger(successor_id=successor_id, parent_id=node["parent_id"], status=node["status"])
    changes: OrganisationChanges = {"merger": merger, "status": "closed"}
    return _move(node, placement.node(successor_id), changes, reorganisation, context, session)


def _revoke(
    node: Organisation,
    merger: Merger,
    reorganisation: Reorganisation | None,
    context: Context,
    session: ClientSession,
) -> Organisation:
    """Put the organisation back. Its name and area code may have been reused since."""
    placement = Placement(context, session)
    queries = MergerQueries(context.store.database)
    changes: OrganisationChanges = {"merger": None}
    parent = None
    if merger["parent_id"]:
        parent, changes["handover"] = placement.destination(
            merger["parent_id"], node.get("handover")
        )
    if merger["status"] == "active" and (parent is None or parent["status"] == "active"):
        taken = queries.names_in("organisations", parent["_id"] if parent else None, session)
        changes |= {"status": "active", "name": placement.free_name(node["name"], None, taken)}
        if node["code"] and queries.is_code_taken(node["code"], session):
            changes["code"] = None
    return _move(node, parent, changes, reorganisation, context, session)


def _move_sub_organisations(
    key: str, reorganisation: Reorganisation | None, context: Context, session: ClientSession
) -> None:
    queries = MergerQueries(context.store.database)
    for candidate in queries.candidates("organisations", key, session):
        placement = Placement(context, session)  # each move outdates the paths below it
        child = placement.node(candidate["_id"])
        parent, handover = placement.destination(candidate["parent_id"], child.get("handover"))
        # A closed sub-organisation stays, unless a merger moved it: an undo must return that one.
        follows = (
            parent["status"] == "active"
            if child["status"] == "active"
            else bool(child.get("handover")) and not child.get("merger")
        )
        if follows and parent["_id"] != child["parent_id"]:
            taken = queries.names_in("organisations", parent["_id"], session)
            name = placement.free_name(child["name"], handover or child.get("handover"), taken)
            changes: OrganisationChanges = {"handover": handover, "name": name}
            _move(child, parent, changes, reorganisation, context, session)


def _move(
    node: Organisation,
    parent: Organisation | None,
    changes: OrganisationChanges,
    reorganisation: Reorganisation | None,
    context: Context,
    session: ClientSession,
) -> Organisation:
    if parent and parent["path"].startswith(node["path"]):
        raise MovedUnderItself
    changes = changes | move_changes(node, parent, context)
    return save_with_subtree(node, changes, reorganisation, context, session)
