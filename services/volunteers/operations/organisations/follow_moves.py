"""Background job that propagates organisation moves to volunteers, teams and roles.

A path lists the organisation IDs from the root of the tree downwards, as "/id/id/". Volunteers,
teams and roles store a copy of the path, which a move makes stale.
"""

from contextlib import suppress
from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.domain.records import RoleGrant
from services.volunteers.operations.organisations.placement import Placement
from services.volunteers.operations.organisations.publish_cascade import publish_cascaded_changes
from services.volunteers.store import Store
from shared.refusal import Changed

# Keep checking for this long: a registration that read the old path may still be in flight.
_RECHECK_PERIOD = timedelta(minutes=5)


def follow_moves(*, context: Context) -> int:
    """Update stale organisation paths and return the number of records changed.

    Safe to interrupt or rerun, because it compares against the current tree. A record with a write
    conflict is retried on the next run.
    """
    publish_cascaded_changes(context=context)
    changed = 0
    for node in context.store.organisations.list_recently_moved():
        at = context.clock()
        old_paths = {move["path"] for move in node["moved_from"]} - {node["path"]}
        for path in sorted(old_paths):
            placement = Placement(context)
            for person in context.store.people.iter_in_subtree(path):
                with suppress(Changed):
                    changed += placement.update_person(person)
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
