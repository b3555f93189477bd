"""Roles are granted and revoked. Private: a revoked role opens nothing, even with an old token."""

from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature()


@feature.action(weight=3)
def grant(county, turn):
    person = turn.pick("person", county.people[:0:-1])
    role = turn.pick("role", ("organiser", "coordinator", "administrator"))
    organisation = turn.pick("organisation", county.organisations[::-1])
    needed = "coordinator" if role == "organiser" else "administrator"
    actor = turn.pick("actor", county.staff(needed, organisation.id))
    turn.say(f"{actor} appoints {person} as {role} of {organisation}")
    body = {"volunteer_id": person.id, "role": role, "organisation_id": organisation.id}
    county.call(actor, "POST grants", **body)
    county.expire_tokens()


@feature.action(weight=2)
def revoke(county, turn):
    person = turn.pick("person", people_where(county, {"grants.0": {"$exists": True}})[:0:-1])
    grants = county.profile(person)["grants"]

    def describe(row):
        return f"{row['role']} of {county.label_of(row['organisation_id'])}"

    held = turn.pick("role", grants, describe)
    actor = person if turn.chance("steps down", 0.3) else county.administrator
    turn.say(f"{actor} ends the role of {person} as {describe(held)}")
    county.identity(person)  # signs her in while she has the role
    county.call(actor, f"DELETE grants/{person.id}/{held['role']}/{held['organisation_id']}")
    if len(grants) == 1 and county.send(person, "GET volunteers").ok:
        county.report(Violation("Private", "the directory opens after the last role is revoked"))
    if len(grants) == 1:
        _check_former_charges(county, person, held["organisation_id"])


def _check_former_charges(county, person, organisation_id: str) -> None:
    path = county.current_organisation(organisation_id)["path"]
    query = {"person_in_charge_id": person.id, "organisation_path": {"$regex": f"^{path}"}}
    for activity in list(county.db.activities["activities"].find(query, ["_id"], limit=2)):
        county.bus.settle()
        if county.send(person, f"GET rosters?activity_id={activity['_id']}").ok:
            county.report(Violation("Private", "a roster opens after the last role is revoked"))
