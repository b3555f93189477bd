"""Coordinators staff the rights desks. A seat ends with its holder's role, however briefly."""

from dataclasses import dataclass, field

from services.registers.casework.rights_desk.cases.members import DESK_MEMBERS
from tests.simulation.feature import Feature, Turn
from tests.simulation.features.ties import Ties, lineage, scopes_of
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature(needs=("ties",))

_FIRST_MEMBERS = {
    "County coordinator Zhou": "County coordinator Wu",
    "County coordinator Wu": "County coordinator Zhou",
    "East coordinator Zheng": "County coordinator Wu",
    "Hill coordinator Sun": "County coordinator Wu",
}


@dataclass
class _Seats:
    """The ids of the seats whose holders have had the role, and of those who then lost it."""

    held: set[str] = field(default_factory=set)
    lapsed: set[str] = field(default_factory=set)
    state: int = 0


def _organisation(county, organisation_id):
    return county.notes(Ties).tree[organisation_id]


def above(county, organisation_id):
    """Return the ids of an organisation, its successors and all above them, the nearest first."""
    paths = [_organisation(county, key)["path"] for key in lineage(county, organisation_id)]
    depths = {key: depth for path in paths for depth, key in enumerate(path.strip("/").split("/"))}
    return sorted(depths, key=depths.get, reverse=True)


def is_open(county, organisation_id):
    return _organisation(county, organisation_id)["status"] == "active"


def members(county, organisation_id):
    """Return the people who sit on an organisation's desk and still may."""
    lapsed = county.notes(_Seats).lapsed
    seats = [row for row in county.notes(Ties).seats if row["organisation_id"] == organisation_id]
    people = [county.person(row["volunteer_id"]) for row in seats if row["_id"] not in lapsed]
    return [person for person in people if _can_serve(county, person, organisation_id)]


def _can_serve(county, person, organisation_id):
    scopes = scopes_of(county, person, "coordinator", "administrator")
    if path := _organisation(county, organisation_id).get("present_path"):
        return not scopes.isdisjoint(path.split("/"))
    return not scopes.isdisjoint(above(county, organisation_id))


def rescuers(county, organisation_id):
    """Return the people who can give an organisation's cases a reader.

    They can appoint a member to its desk or to one above it, or confirm its move or merger.
    """
    tree = county.db.volunteers["organisations"]  # appointments do not wait for a hold to end
    node = tree.find_one({"_id": organisation_id})
    ids = node["path"].strip("/").split("/")
    office_ids = set(tree.distinct("_id", {"_id": {"$in": ids}, "status": "active"}))
    if node.get("hold") and node["hold"]["path"] != node["path"]:
        office_ids |= {*ids, *node["hold"]["path"].strip("/").split("/")}
    return [
        person
        for person in county.people
        if office_ids & scopes_of(county, person, "coordinator", "administrator")
    ]


def seated_people(county):
    return [county.person(row["volunteer_id"]) for row in county.notes(Ties).seats]


def _actors(county, seat, transition):
    sitting = members(county, seat["organisation_id"])
    if (
        not transition
        or transition.name == "reject"
        or not is_open(county, seat["organisation_id"])
    ):
        return None
    return [*sitting, county.administrator] if transition.name == "end" else sitting or None


SEATS = Workflow(
    DESK_MEMBERS,
    "desk-members",
    noun="desk seat",
    actors=_actors,
    weights={"confirm": 8, "end": 2},
    waiting=("open",),
)
SEATS.declare(feature, 5, consult=0.5)


def _propose(county, turn, actor, nominee, organisation):
    about = f"for {nominee} in {organisation}"
    return SEATS.create(
        county, turn, actor, about, volunteer_id=nominee.id, organisation_id=organisation.id
    )


@feature.setup
def staff_three_desks(county):
    for label, confirmer in _FIRST_MEMBERS.items():
        nominee = county.person(label)
        organisation = county.organisation(nominee.organisation)
        seat = _propose(county, Turn({}), county.administrator, nominee, organisation)
        county.call(county.person(confirmer), f"POST desk-members/{seat.id}/confirm")


@feature.action(weight=3)
def propose_member(county, turn):
    organisation = turn.pick("desk", county.organisations)
    staff = county.staff("coordinator", organisation.id)
    nominee = turn.pick("nominee", staff)
    actor = turn.pick("actor", [person for person in staff if person is not nominee])
    _propose(county, turn, actor, nominee, organisation)


@feature.action()
def empty_desk(county, turn):
    """End all the seats of one desk, which single steps seldom do."""
    staffed = [row for row in county.organisations if members(county, row.id)]
    organisation = turn.pick("desk", staffed)
    turn.say(f"{county.administrator} removes every member of the desk of {organisation}")
    for seat in SEATS.records(county, "active", organisation_id=organisation.id):
        county.call(county.administrator, f"POST desk-members/{seat['_id']}/end")


@feature.observer
def note_lapsed_seats(county):
    notes, ties = county.notes(_Seats), county.notes(Ties)
    if notes.state == ties.state:
        return
    notes.state = ties.state
    for seat in ties.seats:
        holder = county.person(seat["volunteer_id"])
        if _can_serve(county, holder, seat["organisation_id"]):
            notes.held.add(seat["_id"])
        elif seat["_id"] in notes.held and county.holder(holder) is holder:
            notes.lapsed.add(seat["_id"])


@feature.check
def lapsed_seats_have_ended(county):
    for seat in county.notes(Ties).seats:
        if seat["_id"] in county.notes(_Seats).lapsed:
            kind = "a desk seat outlasts its holder's role"
            yield Violation("Still true", kind, county.label_of(seat["_id"]))
