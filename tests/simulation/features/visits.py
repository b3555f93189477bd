"""Volunteers visit families and pass on concerns, and coordinators confirm their hours.

Only a cleared volunteer visits, nobody confirms her own hours, and none wait on nobody's list.
"""

from dataclasses import replace
from datetime import timedelta

from services.registers.casework.families.cases import visits as visit_cases
from tests.simulation.feature import Feature
from tests.simulation.features import clearance, exclusions
from tests.simulation.features.clearance import is_local, local_coordinators, named_visitors
from tests.simulation.features.confidential import Confidential
from tests.simulation.features.families import FAMILIES, authors
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.pairings import PAIRINGS
from tests.simulation.violations import Violation

feature = Feature(needs=("pairings",))

_CONCERNS = {"help": REQUESTS, "danger": INCIDENTS}


def _visitor(county, visit):
    return county.holder(county.person(visit["volunteer_id"]))


def _may_read(county, visit, person):
    return is_local(county, visit, person) or (
        person is _visitor(county, visit)
        and bool(visit.get("pairing_id"))
        and not clearance.obstacle(county, PAIRINGS.record(county, visit["pairing_id"]), person)
    )


def _confirmers(county, visit, _transition=None):
    staff = county.staff("coordinator", visit["organisation_id"])
    return [person for person in staff if person is not _visitor(county, visit)]


def _actors(county, visit, transition):
    if transition and transition.name in ("confirm", "reject"):
        return _confirmers(county, visit)
    return [*local_coordinators(county, visit), _visitor(county, visit)]


def _times(visit):
    return {name: visit[name].isoformat() for name in ("started_at", "ended_at")}


def _values(county, turn, _actor, visit, name):
    if name == "correct":
        end = min(county.now, visit["at"] + timedelta(hours=1))
        start = end - timedelta(minutes=turn.pick("minutes", (45, 90, 300)))
        return _times({"started_at": start, "ended_at": end}) | {"outcome": "seen"}
    return _times(visit) if name == "confirm" else {}


VISITS = Confidential(
    visit_cases.VISITS,
    "visits",
    noun="visit",
    page="/desk/visits",
    actors=_actors,
    values=_values,
    weights={"end": 0, "confirm": 8, "correct": 2, "void": 1},
    waiting=("ended",),
    may_read=_may_read,
    suspects=authors,
)
VISITS.declare(feature, 5, consult=1.5, look=1.5, check=False)
_NEAREST_CONFIRMER = replace(VISITS, actors=lambda county, visit, _: _confirmers(county, visit)[:1])
feature.checks.append(_NEAREST_CONFIRMER.find_orphans)


def _pick_visitor(county, turn):
    pairings = PAIRINGS.records(county, *(() if turn.chance("any pairing", 0.1) else ("open",)))
    pairing = PAIRINGS.pick(county, turn, pairings)
    named = [county.holder(person) for person in named_visitors(county, pairing)]
    return pairing, turn.pick("visitor", named or county.volunteers)


def _open_visit(county, person, pairing, route, /, **body):
    """Record or start a visit, and check the visitor if all services knew the present state."""
    is_checked = county.bus.is_settled and not is_local(county, pairing, person)
    visit_id = county.call(person, f"POST {route}", pairing_id=pairing["_id"], **body)["visit_id"]
    if is_checked and (reason := clearance.obstacle(county, pairing, person)):
        county.report(Violation("Still true", f"a volunteer visits although {reason}"))
    return county.add(VISITS.name, visit_id).id


class _Outcome:
    """The fields with which a visit is recorded or ended, perhaps with a concern for the desk."""

    def __init__(self, county, turn, person):
        concern = turn.pick("concern", _CONCERNS) if turn.chance("has concern", 0.25) else None
        self._cases, self._barred, self.phrase = _CONCERNS.get(concern, VISITS), set(), ""
        self.fields = {"outcome": turn.pick("outcome", ("seen", "seen", "phoned", "not_reached"))}
        self.fields["note"] = self._cases.text(county, person, kind="visitor's note")
        if concern:
            named = exclusions.pick_person(county, turn, "excluded")
            fields, self._barred, phrase = exclusions.keep_from(county, named)
            self.fields |= fields | {"concern": concern}
            self.phrase = f", and passes on {self._cases.name} {county.step_number}{phrase}"

    def note_saved(self, county, visit_id):
        record = visit = VISITS.record(county, visit_id)
        if self._cases is not VISITS:
            record = self._cases.records(county)[-1]
            county.add(self._cases.name, record["_id"])
            access = exclusions.access_to(county, record)
            access.barred, access.family_id = self._barred, visit["family_id"]
        self._cases.bind(county, record["_id"], [self.fields["note"]])


@feature.action(weight=2)
def record_visit(county, turn):
    pairing, person = _pick_visitor(county, turn)
    outcome, label = _Outcome(county, turn, person), PAIRINGS.label(county, pairing)
    turn.say(f"{person} records visit {county.step_number} under {label}{outcome.phrase}")
    outcome.note_saved(county, _open_visit(county, person, pairing, "visits", **outcome.fields))


@feature.action()
def record_own_visit(county, turn):
    family = FAMILIES.pick(county, turn, FAMILIES.records(county))
    person = turn.pick("actor", local_coordinators(county, family))
    outcome, label = _Outcome(county, turn, person), FAMILIES.label(county, family)
    turn.say(f"{person} records visit {county.step_number} to {label}{outcome.phrase}")
    visit = county.call(person, "POST visits", family_id=family["_id"], **outcome.fields)
    outcome.note_saved(county, county.add(VISITS.name, visit["visit_id"]).id)


@feature.action(weight=4)
def start_visit(county, turn):
    pairing, person = _pick_visitor(county, turn)
    turn.say(f"{person} starts visit {county.step_number} under {PAIRINGS.label(county, pairing)}")
    _open_visit(county, person, pairing, "visits/start")


@feature.action(weight=7)
def end_visit(county, turn):
    visit = VISITS.pick(county, turn, VISITS.records(county, "running"))
    person = _visitor(county, visit)
    outcome = _Outcome(county, turn, person)
    turn.say(f"{person} ends {VISITS.label(county, visit)}{outcome.phrase}")
    county.wait_until(visit["at"] + timedelta(minutes=45))
    county.call(person, f"POST visits/{visit['_id']}/end", **outcome.fields)
    outcome.note_saved(county, visit["_id"])


@feature.action(weight=1.5)
def confirm_list(county, turn):
    visit = VISITS.pick(county, turn, VISITS.records(county, "ended"))
    actor = turn.pick("actor", county.staff("coordinator", visit["organisation_id"]))
    turn.say(f"{actor} confirms the visits on her list")
    rows = [
        {name: row[name] for name in ("visit_id", "started_at", "ended_at")}
        for row in county.call(actor, "GET visits/pending")["items"]
        if row["ended_at"] and not row["is_own"]
    ]
    county.call(actor, "POST visits/confirmations", visits=rows)


@feature.check
def nobody_confirms_her_own_visit(county):
    for visit in VISITS.records(county, "confirmed"):
        if county.holder(county.person(visit["confirmed"]["by"])) is _visitor(county, visit):
            kind = "a visit's hours stand on the visitor's own confirmation"
            yield Violation("Still true", kind, VISITS.label(county, visit))
