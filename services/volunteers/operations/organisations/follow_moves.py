"""Background job that propagates organisation moves to volunteers, teams and roles.

A path lists the organisation IDs from the root of the tree downwards, as "/id/id/". Volunteers,
teams and roles store a copy of the path, which a move makes stale.
"""

from contextlib import suppress
from datetime import timedelta

from services.volunteers.context import Context
from services.volunteers.domain.records import RoleGrant, VolunteerChanges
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
            paths = _PathCache(context.store)
            changed += _update_people(path, paths, context)
            changed += _update_teams(path, paths, context)
            changed += _update_roles(path, paths, context.store)
        context.store.organisations.prune_moves(node, at - _RECHECK_PERIOD)
    return changed


class _PathCache:
    """A cache of current organisation paths."""

    def __init__(self, store: Store) -> None:
        self._store = store
        self._paths: dict[str, str] = {}

    def get(self, organisation_id: str) -> str:
        if organisation_id not in self._paths:
            self._paths[organisation_id] = self._store.organisations.get(organisation_id)["path"]
        return self._paths[organisation_id]


def _update_people(old_path: str, paths: _PathCache, context: Context) -> int:
    changed = 0
    for person in context.store.people.iter_in_subtree(old_path):
        path = paths.get(person["organisation_id"])
        if path != person["organisation_path"]:
            with suppress(Changed):
                changes: VolunteerChanges = {"organisation_path": path}
                context.store.people.change(person, changes, told="details", at=context.clock())
                changed += 1
    return changed


def _update_teams(old_path: str, paths: _PathCache, context: Context) -> int:
    changed = 0
    for team in context.store.teams.iter_in_subtree(old_path):
        path = paths.get(team["organisation_id"])
        if path != team["organisation_path"]:
            with suppress(Changed):
                context.store.teams.change(team, {"organisation_path": path}, at=context.clock())
                changed += 1
    return changed


def _update_roles(old_path: str, paths: _PathCache, store: Store) -> int:
    changed = 0
    for person in store.people.with_roles_below(old_path):
        grants: list[RoleGrant] = [
            {**grant, "organisation_path": paths.get(grant["organisation_id"])}
            for grant in person["grants"]
        ]
        if grants != person["grants"]:
            with suppress(Changed):
                store.people.change_silently(person, {"grants": grants})
                changed += 1
    return changed
