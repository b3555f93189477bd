"""Who is responsible for an open item, and the two halves of No orphan: listing and acting."""

from tests.simulation.county import Refused
from tests.simulation.violations import Violation

_ACCESS_PROBLEMS = ("out-of-scope", "not-of-the-organisation", "not-for-her")


def accounts_of(county, *ids):
    """Return the ids of all accounts that are now merged with any of these, and these."""
    chains = county.db.volunteers["people"].find({"merge_chain.0": {"$exists": True}})
    holders = {row["_id"]: row["merge_chain"][-1] for row in chains}
    kept = {holders.get(key, key) for key in ids}
    return kept | {key for key, holder in holders.items() if holder in kept}


def responsible(county, role, organisation_id, *involved_ids):
    """Return the uninvolved staff of an organisation in the current tree, the most local first."""
    involved = accounts_of(county, *involved_ids)
    return [row for row in county.staff(role, organisation_id) if row.id not in involved]


def has_role(county, person, role, organisation_id):
    """Return whether the person is staff of the organisation, also if it has been merged."""
    path = county.db.volunteers["organisations"].find_one({"_id": organisation_id})["path"]
    identity = county.identity(person)
    is_own = bool(identity) and identity.reaches(role, path)
    return is_own or person in county.staff(role, organisation_id)


def members(county, organisation_id):
    """Return the active people of an organisation or its successor, the most local first."""
    path = county.current_organisation(organisation_id)["path"]
    paths = {row["_id"]: row["path"] for row in county.db.volunteers["organisations"].find()}
    rows = county.db.volunteers["people"].find({"status": "active"}, ["organisation_id"])
    homes = {row["_id"]: paths[row["organisation_id"]] for row in rows}
    people = [row for row in county.people if homes.get(row.id, "").startswith(path)]
    return sorted(people, key=lambda row: (len(homes[row.id]), bool(row.role)))


def pick_actor(county, turn, people):
    """Choose one of these people or, now and then, any member of staff."""
    is_anybody = turn.chance("any staff", 0.1)
    return turn.pick("actor", county.staff("organiser") if is_anybody else people)


def act(county, actor, route, item, is_entitled, /, **body):
    """Send a request, and report if it is refused for access although ``is_entitled()``."""
    is_settled = county.bus.is_settled
    try:
        return county.call(actor, route, **body)
    except Refused as refusal:
        if not (is_settled and refusal.reply.problem in _ACCESS_PROBLEMS and is_entitled()):
            raise
    county.memory.tokens.pop(actor.label, None)  # her token may be older than the tree
    try:
        return county.call(actor, route, **body)
    except Refused as refusal:
        if refusal.reply.problem in _ACCESS_PROBLEMS and is_entitled():
            kind = f"somebody who should act on {item} is refused for access"
            county.report(Violation("No orphan", kind, f"{actor}: {refusal.reply.problem}."))
        raise


class Lists:
    """People's lists, each read once. ``key`` returns the id of a listed item."""

    def __init__(self, county, key):
        self._county, self._key, self._ids = county, key, {}

    def shows(self, person, route, item_id):
        if item_id not in self._ids.get((person.id, route), ()):
            self._read(person, route)
        if item_id not in self._ids[person.id, route]:
            self._county.memory.tokens.pop(person.label, None)  # it may be older than the tree
            self._read(person, route)
        return item_id in self._ids[person.id, route]

    def check(self, people, route, item_id, kind, label):
        """Yield a violation if the first of these people who can work does not see the item."""
        for person in people:
            if (identity := self._county.identity(person)) and identity.opens_powers:
                if not self.shows(person, route, item_id):
                    yield Violation("No orphan", kind, f"{person} does not see {label}.")
                return

    def _read(self, person, route):
        reply = self._county.send(person, f"GET {route}")
        items = reply.data["items"] if reply.ok else ()
        self._ids[person.id, route] = set(map(self._key, items))


class _Fingerprints(dict):
    """The state that each check last examined."""


def has_changed(county, check, records):
    """Return whether these records, the tree or anybody's place in it changed since last asked."""
    database = county.db.volunteers
    tree = database["organisations"].find({}, ["path", "merger", "status"])
    people = database["people"].find({}, ["status", "grants", "organisation_id", "merge_chain"])
    fingerprints, current = county.notes(_Fingerprints), hash(repr([records, *tree, *people]))
    previous, fingerprints[check] = fingerprints.get(check), current
    return previous != current
