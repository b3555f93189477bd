"""Cadres hand their work to successors, who accept or decline, while accounts and offices change.

Checks that no role moves before a hand-over is complete, and that then all its roles and
activities have moved.
"""

from shared.contracts.volunteers import WORK_PARTS
from tests.simulation.feature import Feature
from tests.simulation.features.picking import people_where
from tests.simulation.violations import Violation

feature = Feature(needs=("desks", "activities"))

_ROUTE = "grants/hand-overs"


def _roles(county, person):
    return {(row["role"], row["organisation_id"]) for row in county.profile(person)["grants"]}


def _step(county, actor, route, predecessor, successor, **body):
    """Take one step, and compare both women's roles with the status that it reports."""
    before = [_roles(county, person) for person in (predecessor, successor)]
    was_completed = county.db.volunteers["staff_invitations"].distinct(
        "_id", {"used_by": {"$ne": None}}
    )
    reply = county.call(actor, route, **body) or {}
    after = [_roles(county, person) for person in (predecessor, successor)]
    if reply.get("status") != "completed" or reply["hand_over_id"] in was_completed:
        if after != before:
            county.report(Violation("Still true", "roles move without a completed hand-over"))
        return reply
    county.expire_tokens()
    passed = {(row["role"], row["organisation_id"]) for row in reply["roles"]}
    if after != [before[0] - passed, before[1] | passed]:
        county.report(Violation("No orphan", "a role is with both women or with neither"))
    county.bus.settle()
    for _, organisation_id in passed:
        left = {
            "person_in_charge_id": predecessor.id,
            "status": {"$in": ["draft", "published"]},
            "organisation_path": {"$regex": f"/{organisation_id}/"},
        }
        if county.db.activities["activities"].find_one(left):
            county.report(Violation("No orphan", "an activity stays with the predecessor"))
    return reply


@feature.action(weight=2)
def send(county, turn):
    staff = people_where(county, {"role_history.0": {"$exists": True}})
    predecessor = turn.pick("predecessor", [row for row in staff if row != county.administrator])
    successor = turn.pick("successor", county.people[:0:-1])
    sender = county.administrator if turn.chance("by a superior", 0.4) else predecessor
    turn.say(f"{sender} hands the work of {predecessor} to {successor}")
    body = {"predecessor_id": predecessor.id, "successor_id": successor.id, "parts": WORK_PARTS}
    sent = _step(county, sender, f"POST {_ROUTE}", predecessor, successor, **body)
    if sent["hand_over_id"] not in county.memory.labels:  # sending twice returns the first
        people = {"sender": sender, "predecessor": predecessor, "successor": successor}
        labels = {name: person.label for name, person in people.items()}
        county.add("work hand-over", sent["hand_over_id"], **labels)


def _pick(county, turn):
    thing = turn.pick("hand-over", county.things("work hand-over")[::-1])
    return thing, *(county.person(thing.facts[name]) for name in ("predecessor", "successor"))


@feature.action(weight=3)
def accept(county, turn):
    thing, predecessor, successor = _pick(county, turn)
    turn.say(f"{successor} accepts {thing}")
    body = {"hand_over_id": thing.id, "password": successor.password}
    _step(county, successor, f"POST {_ROUTE}/accept", predecessor, successor, **body)


@feature.action(weight=2)
def approve(county, turn):
    thing, *women = _pick(county, turn)
    turn.say(f"{county.administrator} approves {thing}")
    _step(county, county.administrator, f"POST {_ROUTE}/{thing.id}/approve", *women)


@feature.action(weight=0.5)
def decline(county, turn):
    thing, predecessor, successor = _pick(county, turn)
    turn.say(f"{successor} declines {thing}")
    _step(county, successor, f"POST {_ROUTE}/{thing.id}/decline", predecessor, successor)


@feature.action(weight=0.5)
def withdraw(county, turn):
    thing, *women = _pick(county, turn)
    turn.say(f"{thing.facts['sender']} withdraws {thing}")
    _step(county, county.person(thing.facts["sender"]), f"DELETE {_ROUTE}/{thing.id}", *women)
