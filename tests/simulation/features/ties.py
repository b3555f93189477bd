"""Remember who has been tied to whom and to which organisation, for exclusions and pauses.

A link leads from an account to its name, its organisations and its other accounts, and from an
organisation to its parent and to those merged into it.
"""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import UTC, datetime
from itertools import combinations

from tests.simulation.feature import Feature

feature = Feature()

NOW = datetime.max.replace(tzinfo=UTC)


@dataclass
class Ties:
    """The county after the latest step. ``links`` has the time until which each link held."""

    links: dict[tuple[str, str], datetime] = field(default_factory=dict)
    grants: dict[str, list[dict]] = field(default_factory=dict)  # of the active people only
    seats: list[dict] = field(default_factory=list)
    tree: dict[str, dict] = field(default_factory=dict)  # without the changes that are on hold
    state: int = 0


def ties_of(county, key, since=NOW):
    """Return all that an account or organisation has been tied to since a moment, and itself."""
    targets = defaultdict(list)
    for (source, target), until in county.notes(Ties).links.items():
        if until >= since:
            targets[source].append(target)
    reached, pending = set(), [key]
    while pending:
        if (key := pending.pop()) not in reached:
            reached.add(key)
            pending += targets[key]
    return reached


def accounts_of(county, person_id):
    """Return the ids of the accounts that count as this person's now."""
    return ties_of(county, person_id) & {person.id for person in county.people}


def is_active(county, person):
    return person.id in county.notes(Ties).grants


def scopes_of(county, person, *roles):
    """Return the organisations in which an active person holds one of these roles."""
    grants = county.notes(Ties).grants.get(person.id, ())
    return {grant["organisation_id"] for grant in grants if grant["role"] in roles}


def lineage(county, organisation_id):
    """Return the ids of an organisation and of its successors, the latest last."""
    row = county.notes(Ties).tree[organisation_id]
    later = lineage(county, row["merger"]["successor_id"]) if row.get("merger") else []
    return [organisation_id, *later]


@feature.observer
def note_ties(county):
    people = county.db.volunteers["people"].find(
        {}, ["name", "status", "closed", "organisation_id", "grants", "merged_into"]
    )
    tree = county.db.volunteers["organisations"].find(
        {}, ["parent_id", "path", "level", "status", "merger", "hold"]
    )
    seats = county.db.registers["desk_members"].find(
        {"status": "active"}, ["volunteer_id", "organisation_id"]
    )
    people, tree, seats, ties = list(people), list(tree), list(seats), county.notes(Ties)
    if ties.state == (state := hash(repr([people, tree, seats]))):
        return
    links = {*_links_of_people(county, people), *_links_of_tree(tree)}
    links |= {(seat["volunteer_id"], seat["organisation_id"]) for seat in seats}
    ties.links = {link: min(until, county.now) for link, until in ties.links.items()}
    ties.links |= dict.fromkeys(links, NOW)
    ties.grants = {row["_id"]: row["grants"] for row in people if row["status"] == "active"}
    ties.seats, ties.tree, ties.state = seats, {row["_id"]: _as_held(row) for row in tree}, state


def _as_held(row):
    """Leave an organisation where it was, until its move, merger or closure is confirmed."""
    if not (hold := row.get("hold")):
        return row
    ancestors = hold["path"].strip("/").split("/")[:-1]
    is_same_merger = (row.get("merger") or {}).get("successor_id") == hold["successor_id"]
    return row | {
        "path": hold["path"],
        "present_path": row["path"],
        "parent_id": ancestors[-1] if ancestors else None,
        "status": "active" if "active" in (hold["status"], row["status"]) else "closed",
        "merger": row.get("merger") if is_same_merger else None,
    }


def _links_of_people(county, rows):
    erased = {row["_id"] for row in rows if row.get("closed") == "erased"}
    for row in rows:
        homes = [row["organisation_id"], *(grant["organisation_id"] for grant in row["grants"])]
        yield from ((row["_id"], key) for key in (row["name"], *homes))
        if survivor_id := row.get("merged_into"):
            yield from ((row["_id"], survivor_id), (survivor_id, row["_id"]))
    for earlier, later in combinations(county.people, 2) if erased else ():
        if earlier.id in erased and later.same_as and later.document == earlier.identity:
            yield later.id, earlier.id


def _links_of_tree(rows):
    levels = {row["_id"]: row["level"] for row in rows}
    for row in rows:
        if row.get("parent_id"):
            yield row["_id"], row["parent_id"]
        if row.get("merger") and levels[row["merger"]["successor_id"]] == row["level"]:
            yield row["merger"]["successor_id"], row["_id"]
