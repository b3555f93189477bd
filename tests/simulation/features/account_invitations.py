"""Coordinators invite listed people to sign in, and withdraw that; the invited set a password.

No gain: an invitation works once, with its PIN, for an active adult without a role, and leaves the
account provisional. Exact: a duty's list knows who has no account.
"""

from services.volunteers.core.people.domain.volunteers import is_unclaimed
from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where, pick_coordinator
from tests.simulation.violations import Violation

feature = Feature(needs=("claims",))

KIND = "invitation to sign in"


def issue(call, person):
    """Invite the person through ``call``, and return the token and the PIN."""
    link = call(f"POST volunteers/{person.id}/invitation")
    return {"token": link["url"].partition("token=")[2], "pin": link["pin"]}


def another_pin(pin):
    return "0001" if pin == "0000" else "0000"


@feature.action(weight=3)
def invite(county, turn):
    query = {} if turn.chance("anybody", 0.2) else {"password_hash": None}
    person = turn.pick("person", people_where(county, query))
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} gives {person} {KIND} {county.step_number}")
    secrets = issue(lambda route: county.call(coordinator, route), person)
    for earlier in _sent_to(county, person):
        earlier.facts["ended_by"] = "a newer one"
    county.add(KIND, secrets["token"], owner=person.label, secrets=secrets, ended_by="")


def _sent_to(county, person):
    return [row for row in county.things(KIND) if row.facts["owner"] == person.label]


@feature.action(weight=3)
def accept(county, turn):
    is_any = turn.chance("an ended one", 0.3)
    sent = [row for row in county.things(KIND) if is_any or not row.facts["ended_by"]]
    invitation = turn.pick("invitation", sent[::-1])
    person, secrets = county.person(invitation.facts["owner"]), invitation.facts["secrets"]
    is_guess = turn.chance("a wrong PIN", 0.2)
    turn.say(f"{person} sets a password with {invitation}{' and a wrong PIN' * is_guess}")
    pin = another_pin(secrets["pin"]) if is_guess else secrets["pin"]
    before, password = county.profile(person), f"copper kettle {county.step_number} wren"
    body = {"token": secrets["token"], "pin": pin, "new_password": password}
    county.call(None, "POST volunteers/invitations/accept", **body)
    person.password, after = password, county.profile(person)
    county.expire_tokens()
    faults = {
        "works without its PIN": is_guess,
        f"outlasts {invitation.facts['ended_by']}": invitation.facts["ended_by"],
        "replaces a password": before["password_hash"],
        "opens a protected record": before["status"] != "active" or before["grants"],
        "opens an account that is not provisional": not after["provisional_by"],
    }
    for fault in filter(faults.get, faults):
        county.report(Violation("No gain", f"an {KIND} {fault}", str(person)))
    invitation.facts["ended_by"] = "its use"


@feature.action(weight=0.5)
def withdraw(county, turn):
    invitation = turn.pick("invitation", county.things(KIND)[::-1])
    person = county.person(invitation.facts["owner"])
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} withdraws the {KIND} of {person}")
    county.call(coordinator, f"DELETE volunteers/{person.id}/invitation")
    for sent in _sent_to(county, person):
        sent.facts["ended_by"] = "its withdrawal"
    county.expire_tokens()


@feature.check
def activities_know_who_has_no_account(county):
    marked = county.db.activities["people"].distinct("_id", {"unclaimed": True, "status": "active"})
    active = county.db.volunteers["people"].find({"status": "active"}, {"outbox": 0})
    for key in {row["_id"] for row in active if is_unclaimed(row)} ^ {*marked}:
        yield Violation("Exact", "a duty's list is wrong about an account", county.label_of(key))
