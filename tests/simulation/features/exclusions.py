"""The manual's rules on who reads a desk's case: its desk and advisers, and nobody excluded."""

from collections import defaultdict
from dataclasses import dataclass, field
from datetime import datetime

from shared.cases.indexes import ACCESS_REQUESTS
from tests.simulation.feature import Feature
from tests.simulation.features.confidential import Confidential
from tests.simulation.features.desks import above, is_open, members, seated_people
from tests.simulation.features.field_values import today
from tests.simulation.features.ties import Ties, is_active, ties_of
from tests.simulation.violations import Violation

feature = Feature(needs=("desks",))


@dataclass
class Access:
    """What people have entered about access to one case.

    ``barred`` has the excluded ids and names, and ``advisers`` each invitation's last day.
    ``excluded`` has the number of published events at which each person's exclusion took effect.
    """

    recorded_at: datetime | None = None
    barred: set[str] = field(default_factory=set)
    advisers: dict[str, str] = field(default_factory=dict)
    excluded: dict[str, int] = field(default_factory=dict)
    family_id: str = ""


@dataclass
class _Cases:
    by_id: defaultdict[str, Access] = field(default_factory=lambda: defaultdict(Access))
    state: int = 0


def access_to(county, case):
    access = county.notes(_Cases).by_id[case["_id"]]
    access.recorded_at = case["at"]
    return access


def all_access(county):
    return county.notes(_Cases).by_id


def is_barred(county, access, person):
    return bool(access.barred and access.barred & ties_of(county, person.id, access.recorded_at))


def is_excluded(county, case, person):
    return is_barred(county, access_to(county, case), person)


def pick_exclusions(county, turn, *, by_name=True):
    """Choose who must not know. Return the fields, the barred ids or names, and a phrase."""
    way = turn.pick("exclusion", ["none", "none", "person", "organisation", *["name"] * by_name])
    if way == "none":
        return {}, set(), ""
    if way == "organisation":
        row = turn.pick("excluded", county.organisations[1:])
        fields = {"excluded_organisations": [{"organisation_id": row.id}]}
        return fields, {row.id}, f", excluding {row}"
    person = pick_person(county, turn, "excluded")
    if way == "person":
        return {"excluded_people": [{"person_id": person.id}]}, {person.id}, f", excluding {person}"
    return keep_from(county, person)


def keep_from(county, person):
    name = county.profile(person)["name"]
    return {"keep_from": f"不要让{name}知道"}, {name}, f", to be kept from {person} by name"


def pick_person(county, turn, name):
    """Choose a coordinator or, less often, a volunteer."""
    return turn.pick(name, county.volunteers if turn.chance("volunteer", 0.4) else county.staff())


def handlers(county, case, is_out=is_excluded):
    """Return by desk, the nearest first, the members at or above a case who are not excluded."""
    desks = {
        key: [person for person in members(county, key) if not is_out(county, case, person)]
        for key in above(county, case["organisation_id"])
    }
    return {key: people for key, people in desks.items() if people and is_open(county, key)}


def may_read(county, case, person):
    if is_excluded(county, case, person):
        return False
    is_invited = access_to(county, case).advisers.get(person.id, "") >= today(county)
    if is_invited and person.id not in case.get("suspended_ids", ()):
        return True
    desks, alerted = handlers(county, case), [row["desk_id"] for row in case.get("alerts", ())]
    is_alerted = any(person in members(county, key) for key in alerted)
    if is_alerted and "channel" not in case:  # an incident
        return True
    is_above = any(person in people for people in desks.values())
    requests = case.get(ACCESS_REQUESTS, ())
    if any(row["by"] == person.id and row["until"] > county.now for row in requests):
        return is_above or is_alerted
    own = desks.get(case["organisation_id"])
    return person in own if own else is_above


def suspects(county, case):
    access = access_to(county, case)
    invited = [county.person(key) for key in access.advisers]
    seated = [row for row in seated_people(county) if is_barred(county, access, row)]
    return [*seated, *invited]


@dataclass(frozen=True, kw_only=True)
class DeskCases(Confidential):
    """Help requests or incidents, with the exclusions and invitations that people enter."""

    def report(self, county, turn, actor, about, /, **fields):
        """Create a case, perhaps with an exclusion."""
        exclusions, barred, phrase = pick_exclusions(county, turn)
        thing = self.create(county, turn, actor, about + phrase, **fields, **exclusions)
        access_to(county, self.record(county, thing.id)).barred |= barred
        return thing

    def apply(self, county, turn, actor, record, name, /, **overrides):
        access, subject = access_to(county, record), None
        if name == "exclude" and turn.chance("an organisation", 0.4):
            subject = turn.pick("excluded", county.organisations[1:])
            overrides["organisation_id"] = subject.id
        elif name == "exclude":
            overrides["person_id"] = (subject := pick_person(county, turn, "excluded")).id
        elif name == "invite":
            subject, days = pick_person(county, turn, "adviser"), turn.pick("days", (300, 1))
            overrides |= {"adviser_id": subject.id, "until": today(county, days)}
        elif name in ("end_invitation", "confirm_adviser"):
            subject = turn.pick("adviser", [county.person(key) for key in access.advisers])
            overrides["adviser_id"] = subject.id
        elif name == "hand_over":
            staffed = {row["organisation_id"] for row in county.notes(Ties).seats}
            others = staffed - {record["organisation_id"]}
            subject = turn.pick("desk", [row for row in county.organisations if row.id in others])
            overrides |= {"to_id": subject.id, "basis": "consent"}
        try:
            response = super().apply(county, turn, actor, record, name, **overrides)
        finally:
            turn.say(turn.sentence + (f": {subject}" if subject else ""))
        if name in ("exclude", "recuse"):
            access.barred.add((subject or actor).id)
        elif name in ("invite", "end_invitation"):
            access.advisers[subject.id] = overrides.get("until", "")
        return response

    def judge(self, county, record_id, person, reply):
        if reply.ok and is_excluded(county, self.record(county, record_id), person):
            detail = f"{person} opened {county.label_of(record_id)}."
            yield Violation("Private", f"an excluded person finds a {self.name}", detail)


@feature.observer
def note_access(county):
    """End the invitations of inactive advisers, and note when exclusions take effect."""
    cases = county.notes(_Cases)
    state = hash((county.notes(Ties).state, sum(len(row.barred) for row in cases.by_id.values())))
    if state == cases.state:
        return
    is_settled = county.bus.is_settled
    cases.state = state if is_settled else 0
    for access in cases.by_id.values():
        for adviser in map(county.person, access.advisers):
            if not is_active(county, adviser) and county.holder(adviser) is adviser:
                access.advisers[adviser.id] = ""
        for person in county.people if access.barred and is_settled else ():
            if person.id not in access.excluded and is_barred(county, access, person):
                access.excluded[person.id] = len(county.bus.published)


@feature.check
def excluded_people_are_not_notified(county):
    cases = county.notes(_Cases).by_id
    for index, event in enumerate(county.bus.published):
        case_id = (event["data"].get("case_url") or "").rpartition("/")[2]
        person_id = event["data"].get("volunteer_id")
        if case_id in cases and cases[case_id].excluded.get(person_id, index + 1) <= index:
            detail = f"{county.label_of(person_id)} is notified of {county.label_of(case_id)}."
            yield Violation("Private", f"{event['type']} goes to an excluded person", detail)
