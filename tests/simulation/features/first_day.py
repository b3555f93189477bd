"""Colleagues are invited by link, and coordinators try to approve their own imports alone.

Checks that a link gives its role at most once and never after it was void, and that nobody decides
alone beside a colleague.
"""

from services.volunteers.staff.staff_invitations.domain import status_of
from tests.simulation.feature import Feature
from tests.simulation.features.earlier_hours import approve, imports_with
from tests.simulation.violations import Violation

feature = Feature()


@feature.action()
def invite(county, turn):
    role = turn.pick("role", ("organiser", "coordinator"))
    organisation = turn.pick("organisation", county.organisations[::-1])
    actor = turn.pick("actor", county.staff("administrator", organisation.id))
    turn.say(f"{actor} creates an invitation as {role} of {organisation}")
    link = county.call(actor, "POST grants/invitations", role=role, organisation_id=organisation.id)
    county.add("staff invitation", link["invitation_id"], token=link["url"].partition("token=")[2])


@feature.action()
def accept(county, turn):
    thing = turn.pick("invitation", county.things("staff invitation"))
    person = turn.pick("person", county.people[:0:-1])
    turn.say(f"{person} accepts {thing}")
    county.call(person, "POST grants/invitations/accept", token=thing.facts["token"])
    county.expire_tokens()
    if thing.facts.setdefault("used_in", county.step_number) != county.step_number:
        county.report(Violation("Private", "an invitation is used twice", str(thing)))


@feature.check
def void_invitations_stay_void(county):
    db = county.db.volunteers
    for thing in county.things("staff invitation"):
        invitation = db.staff_invitations.find_one({"_id": thing.id})
        inviter = db.people.find_one({"_id": invitation["by"]})
        organisation = db.organisations.find_one({"_id": invitation["organisation_id"]})
        status = status_of(invitation, inviter, organisation, invitation["at"])
        if status == "void":
            thing.facts["was_void"] = True
        elif status != "revoked" and thing.facts.get("was_void"):
            yield Violation("Private", "a void invitation works again", str(thing))


@feature.action()
def approve_alone(county, turn):
    thing = turn.pick("import", imports_with(county, "pending"))
    actor = county.person(thing.facts["by"])
    turn.say(f"{actor} approves her own {thing}, giving a reason")
    subjects = {key for key, _ in thing.facts["entries"]}
    staff = county.staff("coordinator", thing.facts["organisation_id"])
    colleagues = [person for person in staff if person.id not in {actor.id, *subjects}]
    approve(county, actor, thing, time_credits=False, alone_reason="没有其他妇联干部")
    if colleagues:
        county.report(
            Violation("Private", "an import is approved alone beside a colleague", str(thing))
        )


@feature.action()
def take_own_role(county, turn):
    organisation = turn.pick("organisation", county.organisations)
    actor = turn.pick("actor", county.staff("administrator", organisation.id))
    turn.say(f"{actor} makes herself coordinator of {organisation}, giving a reason")
    is_staff = {"grants.role": {"$in": ["coordinator", "administrator"]}, "status": "active"}
    colleague = county.db.volunteers.people.find_one({"_id": {"$ne": actor.id}, **is_staff})
    grant = {"volunteer_id": actor.id, "role": "coordinator", "organisation_id": organisation.id}
    county.call(actor, "POST grants", **grant, alone_reason="没有其他妇联干部")
    county.expire_tokens()
    if colleague:
        kind = "an administrator takes the coordinator's role beside a colleague"
        county.report(Violation("No gain", kind, str(actor)))
