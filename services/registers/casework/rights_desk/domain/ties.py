"""Derive a person's ties, by which a case can exclude them, from the replicas.

A *tie* connects a person with an account of theirs, or with an organisation where they belong or
hold a role. It lasts until a time, or is ``CURRENT``.

An exclusion applies to every tie that had not ended when the case was recorded, so nobody escapes
it by leaving, and joining later is covered too. For example, a coordinator who left a village in
June is barred from a case of May that excludes the village, but not from one of July.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping
from datetime import UTC, datetime
from itertools import pairwise
from typing import Any, NamedTuple

from services.registers.casework.rights_desk.domain.desks import ids_on_path

CURRENT = datetime.max.replace(tzinfo=UTC)
# The earliest instant: as a start it means "since always", and as a last occurrence "never".
ALWAYS = NEVER = datetime.min.replace(tzinfo=UTC)
Ties = dict[str, datetime]
"""The end of each tie, by the id of the account or organisation."""
Replica = Mapping[str, Any]
_DEPTHS = {"city": 0, "county": 1, "town": 2}


class Link(NamedTuple):
    """A period in which a tie to ``source`` was also a tie to ``target``."""

    source: str
    target: str
    since: datetime = ALWAYS
    until: datetime = CURRENT


def deactivated_at(person: Replica) -> datetime:
    """Return when an account was last suspended or left, or ``NEVER``."""
    moment = person.get("deactivated_at")
    return datetime.fromisoformat(moment) if moment else NEVER


def lost_role_at(person: Replica, path: str) -> datetime:
    """Return when the person last ceased to be an active coordinator at ``path``, or ``NEVER``.

    Each of ``role_losses`` names the organisation of the lost role, and in ``remaining_ids`` those
    where the person kept one. A loss does not count if a remaining role also covers the path.
    """
    offices = set(ids_on_path(path))
    losses = (
        datetime.fromisoformat(loss["at"])
        for loss in person.get("role_losses", ())
        if loss["organisation_id"] in offices and offices.isdisjoint(loss["remaining_ids"])
    )
    return max([deactivated_at(person), *losses])


def served_until_hand_over(person: Replica, path: str, since: datetime) -> bool:
    """Return whether nothing but a hand-over of her desk has cost a member her role ``since``."""
    losses = [loss for loss in person.get("role_losses", ()) if not loss.get("passes_desk")]
    return lost_role_at({**person, "role_losses": losses}, path) <= since


def follow_links(
    start: Iterable[tuple[str, datetime]], links_from: Callable[[str], Iterable[Link]]
) -> Ties:
    """Return these ties and all that they lead to, each with its latest end.

    A link is followed only if it began before the tie ended. Someone who left a village in May gets
    no tie to the town under which it moved in June. The new tie ends when the old tie or the link
    does, whichever is first.
    """
    ties: Ties = {}
    pending = [*start]
    while pending:
        key, until = pending.pop()
        if until > ties.get(key, ALWAYS):
            ties[key] = until
            links = (link for link in links_from(key) if link.since <= until)
            pending += [(link.target, min(until, link.until)) for link in links]
    return ties


def account_links(person: Replica) -> Iterator[Link]:
    """Link an account with those of the same person: merged, once merged, or deleted earlier.

    ``merged_ids`` were merged into this account, and ``merge_chain`` lists those that it was merged
    into. ``former_merges`` were undone. A deleted account does not name its successor, so that link
    is added in both directions here.
    """
    own_id = person["_id"]
    for key in (*person.get("merged_ids", ()), *person.get("merge_chain", ())):
        yield Link(own_id, key)
    for key, until in _ended(person, "former_merges"):
        yield Link(own_id, key, until=until)
    for key in person.get("former_account_ids", ()):
        yield from (Link(own_id, key), Link(key, own_id))


def memberships(person: Replica) -> list[tuple[str, datetime]]:
    """List the organisations where an account belongs or holds a role, or once did."""
    until = CURRENT
    if person.get("status") == "left" and person.get("deactivated_at"):
        until = deactivated_at(person)
    holders = (person, *person.get("roles", ()))
    present = [(holder["organisation_id"], until) for holder in holders]
    return [*present, *_ended(person, "former_organisations")]


def ancestor_links(organisation: Replica) -> Iterator[Link]:
    """Link an organisation to those that are or were above it."""
    own_id = organisation["_id"]
    for state, since, until in _periods(organisation):
        yield from (Link(own_id, key, since, until) for key in ids_on_path(state["path"])[1:])


def successor_links(organisation: Replica, levels: Mapping[str, str]) -> Iterator[Link]:
    """Link the successors of a merged organisation to it, since it lives on in them.

    A successor of a higher level is left out. Excluding a village would otherwise exclude the whole
    town that took over its work.
    """
    for state, since, until in _periods(organisation):
        key = state.get("successor_id") or ""
        if key in levels and _depth(levels[key]) >= _depth(organisation["level"]):
            yield Link(key, organisation["_id"], since, until)


def _periods(organisation: Replica) -> Iterator[tuple[Replica, datetime, datetime]]:
    """Yield each known state with its start and end. The replica itself is the current state."""
    stored = organisation.get("states", {})
    states = [stored[revision] for revision in sorted(stored, key=int)]
    starts = [ALWAYS, *(state["at"] for state in states[1:])]
    for state, (since, until) in zip(states, pairwise([*starts, CURRENT]), strict=False):
        yield state, since, until
    yield organisation, starts[-1], CURRENT


def _depth(level: str) -> int:
    return _DEPTHS.get(level, len(_DEPTHS))


def _ended(person: Replica, field: str) -> list[tuple[str, datetime]]:
    return [(row["id"], datetime.fromisoformat(row["until"])) for row in person.get(field, ())]
