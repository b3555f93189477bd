"""Coordinators check volunteers' records and pair them with families; desks pause them.

Nobody is paired who may not visit. A pause is hidden from its subject and from anyone excluded.
"""

from services.registers.casework.families.cases import families as family_cases
from services.registers.casework.families.cases import pauses, screenings
from tests.simulation.feature import Feature, Turn
from tests.simulation.features import clearance, exclusions
from tests.simulation.features.clearance import is_local, local_coordinators, named_visitors
from tests.simulation.features.confidential import Confidential
from tests.simulation.features.desks import members, seated_people
from tests.simulation.features.exclusions import access_to, all_access, handlers, is_barred
from tests.simulation.features.families import FAMILIES, authors
from tests.simulation.features.field_values import today
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.picking import people_where, pick_subject
from tests.simulation.features.ties import accounts_of
from tests.simulation.violations import Violation

feature = Feature(needs=("families",))


def _pairing_values(county, turn, _actor, pairing, name):
    if name in ("confirm_member", "decline_member"):
        team = people_where(county, {"team_ids": pairing["team_id"]})
        is_anybody = turn.chance("not a member", 0.1)
        person = pick_subject(county, turn) if is_anybody else turn.pick("member", team)
        return {"volunteer_id": person.id}
    if name == "confirm_visitor":
        suspended = [county.person(key) for key in pairing.get("suspended_ids", ())]
        return {"volunteer_id": turn.pick("visitor", suspended).id}
    if name != "edit":
        return {}
    if pairing["volunteer_id"] and turn.chance("another volunteer"):
        return {"volunteer_id": pick_subject(county, turn).id}
    return {"guardian_consent": not pairing["guardian_consent"]}


def _facts(county, pause):
    return next((row.facts for row in county.things("pause") if row.id == pause["_id"]), {})


def _is_kept_from(county, pause, person):
    facts = _facts(county, pause)
    sources = [pause["_id"], facts.get("incident_id"), facts.get("help_request_id")]
    return pause["volunteer_id"] in accounts_of(county, person.id) or any(
        is_barred(county, all_access(county)[key], person) for key in sources if key
    )


def _may_be_kept_from(county, pause, person):
    """Allow for the exclusions that a pause takes from cases which it does not name."""
    return (
        _is_kept_from(county, pause, person)
        or person.id in _facts(county, pause).get("accounts", ())
        or any(is_barred(county, access, person) for access in all_access(county).values())
    )


def _pause_actors(county, pause, _transition):
    """Return the members of each desk up to the first that certainly has a reader."""
    people = []
    for desk in handlers(county, pause, _is_kept_from).values():
        people += desk
        if not all(_may_be_kept_from(county, pause, person) for person in desk):
            return people
    return []


def _may_read_pause(county, pause, person):
    desks = handlers(county, pause, _is_kept_from)
    own = desks.get(pause["organisation_id"])
    return person in own if own else any(person in people for people in desks.values())


SCREENINGS = Confidential(
    screenings.SCREENINGS,
    "screenings",
    noun="record check",
    page="/desk/screenings",
    actors=local_coordinators,
    waiting=(),
    may_read=is_local,
    suspects=authors,
)
PAIRINGS = Confidential(
    family_cases.PAIRINGS,
    "pairings",
    noun="pairing",
    page="/desk/pairings",
    actors=local_coordinators,
    values=_pairing_values,
    may_read=is_local,
    suspects=lambda _county, _pairing: (),
)
PAUSES = Confidential(
    pauses.PAUSES,
    "visit-pauses",
    noun="pause",
    page="/desk/visit-pauses",
    actors=_pause_actors,
    may_read=_may_read_pause,
    suspects=lambda county, pause: [
        *authors(county, pause),
        *members(county, pause["organisation_id"]),
    ],
)
SCREENINGS.declare(feature, 0.5, consult=1, look=0.3)
PAIRINGS.declare(feature, 0.7, edit=1, consult=1, look=0.5)
PAUSES.declare(feature, 1.5, consult=1.5)


def _screen(county, turn, actor, volunteer, place_id):
    days = -360 if turn.chance("nearly a year old", 0.3) else 0
    fields = {"checked_on": today(county, days), "source": SCREENINGS.text(county, actor)}
    about = f"for {volunteer}, dated {-days} days ago"
    SCREENINGS.create(
        county, turn, actor, about, volunteer_id=volunteer.id, organisation_id=place_id, **fields
    )


def _pair(county, turn, actor, about, **fields):
    """Create a pairing, and check its visitors if all services knew the present state."""
    was_settled = county.bus.is_settled
    fields["guardian_consent"] = not turn.chance("no consent", 0.15)
    about += "" if fields["guardian_consent"] else ", without a guardian's consent"
    pairing = PAIRINGS.record(county, PAIRINGS.create(county, turn, actor, about, **fields).id)
    for person in named_visitors(county, pairing) if was_settled else ():
        if reason := clearance.obstacle(county, pairing, county.holder(person)):
            county.report(Violation("Still true", f"a volunteer is paired although {reason}"))


def screen_and_pair(county, actor, person, family):
    _screen(county, Turn({}), actor, person, family["organisation_id"])
    _pair(county, Turn({}), actor, "", family_id=family["_id"], volunteer_id=person.id)


def pair_whole_team(county, actor, team_id, family):
    _pair(county, Turn({}), actor, "", family_id=family["_id"], team_id=team_id)


@feature.setup
def pair_first_volunteers(county):
    for family, label in zip(FAMILIES.records(county), ("Mei", "Fang's duplicate"), strict=True):
        (actor,) = local_coordinators(county, family)
        screen_and_pair(county, actor, county.person(label), family)


@feature.action(weight=3)
def screen(county, turn):
    volunteer, family = (
        pick_subject(county, turn),
        FAMILIES.pick(county, turn, FAMILIES.records(county)),
    )
    actor = turn.pick("actor", local_coordinators(county, family))
    place_id = county.current_organisation(family["organisation_id"])["_id"]
    _screen(county, turn, actor, volunteer, place_id)


@feature.action(weight=4)
def pair(county, turn):
    family = FAMILIES.pick(county, turn, FAMILIES.records(county))
    actor, person = (
        turn.pick("actor", local_coordinators(county, family)),
        pick_subject(county, turn),
    )
    fields = {"volunteer_id": person.id, "family_id": family["_id"]}
    helper, helped = str(person), FAMILIES.label(county, family)
    if turn.chance("a village", 0.15):
        fields |= {"family_id": None, "village_id": family["organisation_id"]}
        helped = county.label_of(family["organisation_id"])
    if county.things("team") and turn.chance("a team", 0.3):
        team = turn.pick("team", county.things("team"))
        visitors = [{"volunteer_id": person.id}] if turn.chance("named") else []
        fields |= {"volunteer_id": None, "team_id": team.id, "visitors": visitors}
        helper = f"{person} in {team}" if visitors else str(team)
    _pair(county, turn, actor, f"of {helper} with {helped}", **fields)


@feature.action(weight=1.5)
def pause(county, turn):
    actor = turn.pick("actor", seated_people(county))
    desk = turn.pick(
        "desk", [row for row in county.organisations if actor in members(county, row.id)]
    )
    paired = [
        row for pairing in PAIRINGS.records(county) for row in named_visitors(county, pairing)
    ]
    person = pick_subject(county, turn) if turn.chance("anybody") else turn.pick("person", paired)
    fields, barred, phrase = exclusions.pick_exclusions(county, turn, by_name=False)
    if turn.chance("related case"):
        cases = INCIDENTS if turn.chance("incident") else REQUESTS
        case = cases.pick(county, turn, cases.records(county))
        fields[f"{cases.type.name}_id"] = case["_id"]
        phrase += f", because of {cases.label(county, case)}"
    accounts = accounts_of(county, person.id) if county.bus.is_settled else {person.id}
    fields |= {"volunteer_id": person.id, "organisation_id": desk.id}
    fields["reason"] = PAUSES.text(county, actor, kind="reason")
    thing = PAUSES.create(county, turn, actor, f"of {person} in {desk}{phrase}", **fields)
    thing.facts["accounts"] = accounts
    access_to(county, PAUSES.record(county, thing.id)).barred |= barred
