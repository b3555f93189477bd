"""Staff are paired with families and invited to advise, and then leave their jobs.

Private: whoever has just lost her last role reads no family and no desk's case.
"""

from tests.simulation.feature import Feature
from tests.simulation.features import clearance
from tests.simulation.features.families import FAMILIES
from tests.simulation.features.help_requests import INCIDENTS, REQUESTS
from tests.simulation.features.pairings import screen_and_pair
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature(needs=("pairings", "help_requests"))


def _list_staff(county):
    staff = people_where(county, {"grants.0": {"$exists": True}})
    return [person for person in staff if person is not county.administrator]


@feature.action(weight=2)
def pair_a_cadre(county, turn):
    cadre = turn.pick("cadre", _list_staff(county))
    family = FAMILIES.pick(county, turn, FAMILIES.records(county))
    actor = turn.pick("actor", clearance.local_coordinators(county, family))
    turn.say(f"{actor} pairs {cadre} with {FAMILIES.label(county, family)}")
    screen_and_pair(county, actor, cadre, family)


@feature.action()
def leave_job(county, turn):
    cadre = turn.pick("cadre", _list_staff(county))
    turn.say(f"{county.administrator} removes every role of {cadre}")
    for grant in county.profile(cadre)["grants"]:
        route = f"DELETE grants/{cadre.id}/{grant['role']}/{grant['organisation_id']}"
        county.call(county.administrator, route)
    county.bus.settle()
    county.expire_tokens()
    for cases in (FAMILIES, REQUESTS, INCIDENTS):
        for record in cases.records(county):
            if county.send(cadre, f"GET {cases.path}/{record['_id']}").ok:
                kind = f"a {cases.name} opens after the last role is revoked"
                county.report(Violation("Private", kind, cases.label(county, record)))
