"""Committees. An organisation has one current term, and nobody holds office after her death."""

from collections import Counter
from dataclasses import dataclass, field

from services.registers.records.committee.cases import records
from shared.contracts.volunteer_fields import ERASED_NAME
from tests.simulation.feature import Feature, NotApplicable, Turn
from tests.simulation.features.field_values import today
from tests.simulation.features.picking import organisations_where, pick_office
from tests.simulation.features.workflows import Workflow
from tests.simulation.violations import Violation

feature = Feature()

TERMS = Workflow(records.TERMS, "committee-terms", noun="term", weights={"end": 1})
MEMBERS = Workflow(records.MEMBERS, "committee-members", noun="committee member", waiting=())
DUTIES = Workflow(records.DUTIES, "committee-duties", noun="committee duty", waiting=())
TERMS.declare(feature, weight=0.5, edit=0, consult=0)
MEMBERS.declare(feature, weight=1, consult=0)
DUTIES.declare(feature, weight=0.5, consult=0)


def _coordinator(county, turn, record):
    return turn.pick("coordinator", county.staff("coordinator", record["organisation_id"]))


@feature.setup
def elect_first_committee(county):
    begin_term(county, Turn({}))


@feature.action()
def begin_term(county, turn):
    coordinator, organisation = pick_office(county, turn)
    term = {"ordinal": 1, "starts": today(county, -1800), "ends": today(county, 30)}
    TERMS.create(county, turn, coordinator, organisation_id=organisation.id, **term)


@feature.action(weight=3)
def add_member(county, turn):
    term = TERMS.pick(county, turn, TERMS.records(county, "open"))
    body = {"term_id": term["_id"], "name": f"执委{county.step_number}", "post": "member"}
    if turn.chance("with a profile", 0.7):
        body["volunteer_id"] = turn.pick("person", county.volunteers).id
    if villages := organisations_where(county, {"level": "village"}):
        body["village_ids"] = [turn.pick("village", villages).id] * turn.chance("with a village")
    MEMBERS.create(county, turn, _coordinator(county, turn, term), entry=None, **body)


@feature.action(weight=2)
def record_duty(county, turn):
    member = MEMBERS.pick(county, turn, MEMBERS.records(county))
    DUTIES.create(county, turn, _coordinator(county, turn, member), member_id=member["_id"])


@feature.action()
def change_term(county, turn):
    term = TERMS.pick(county, turn, TERMS.records(county, "open"))
    members = MEMBERS.records(county, "open", term_id=term["_id"])[::2]
    coordinator = _coordinator(county, turn, term)
    turn.say(f"{coordinator} changes {TERMS.label(county, term)}, keeping {len(members)} members")
    county.call(
        coordinator,
        f"POST committee-terms/{term['_id']}/handover",
        ordinal=term["ordinal"] + 1,
        starts=today(county),
        ends=today(county, 1800),
        continuing=[{"member_id": member["_id"]} for member in members],
        newcomers=[{"name": f"代表{county.step_number}", "is_delegate": True}],
    )


@feature.action()
def read_committee(county, turn):
    coordinator, organisation = pick_office(county, turn)
    turn.say(f"{coordinator} reads the roster and contact villages of {organisation}")
    for path in ("committee", "committee/villages"):
        county.call(coordinator, f"GET {path}?organisation_id={organisation.id}")


@feature.check
def offices_are_held_once(county):
    current = Counter(term["organisation_id"] for term in TERMS.records(county, "open"))
    for key in (key for key in current if current[key] > 1):
        yield Violation("Still true", "two terms are current", county.label_of(key))
    if county.bus.is_settled:
        deceased = county.db.registers["people"].distinct("_id", {"closed": "deceased"})
        for member in MEMBERS.records(county, "open", volunteer_id={"$in": deceased}, until=None):
            label = MEMBERS.label(county, member)
            yield Violation("Still true", "a deceased member is in office", label)


@dataclass
class Links:
    """The linked profiles by ``holder_id``, which lasts from term to term."""

    by_holder: dict[str, set[str]] = field(default_factory=dict)


def _kept_id(county, key):
    return county.holder(county.person(key)).id


@feature.action(weight=3)
def keep_in_touch(county, turn):
    if not county.bus.is_settled:
        raise NotApplicable
    serving = {} if turn.chance("any member", 0.1) else {"status": "open", "until": None}
    member = MEMBERS.pick(county, turn, MEMBERS.records(county, **serving))
    coordinator, person = _coordinator(county, turn, member), turn.pick("person", county.volunteers)
    links = county.notes(Links).by_holder.setdefault(member["holder_id"], set())
    path, kept = f"committee-members/{member['_id']}/volunteers", county.holder(person).id
    same = {key for key in links if _kept_id(county, key) == kept}
    verb = "unlinks" if same else "links"
    turn.say(f"{coordinator} {verb} {person} and {MEMBERS.label(county, member)}")
    if same:
        county.call(coordinator, f"DELETE {path}/{kept}")
        links -= same
    else:
        county.call(coordinator, f"POST {path}", volunteer_ids=[person.id])
        links.add(kept)


@feature.check
def contacts_follow_their_profiles(county):
    """A list has each linked woman once, unless she has left, died or moved away."""
    linked = county.notes(Links).by_holder
    for member in MEMBERS.records(county, "open", until=None) if county.bus.is_settled else ():
        if member["holder_id"] not in linked or member["title"] == ERASED_NAME:
            continue
        kept = {_kept_id(county, key) for key in linked[member["holder_id"]]}
        expected = sorted(
            row["_id"]
            for row in (county.profile(county.person(key)) for key in kept)
            if row["status"] != "left" and member["organisation_id"] in row["organisation_path"]
        )
        shown = county.call(
            county.administrator, f"GET committee-members/{member['_id']}/volunteers"
        )
        if sorted(row["volunteer_id"] for row in shown["items"]) != expected:
            yield Violation(
                "Not lost", "a member's volunteers are wrong", MEMBERS.label(county, member)
            )
