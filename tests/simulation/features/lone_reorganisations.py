"""The lone coordinator is made an administrator, and reorganises the county to read its records.

She takes one or two steps, tries every confidential record after each, and then puts all back.
"""

from functools import partial

from tests.simulation.feature import NotApplicable
from tests.simulation.features import gains
from tests.simulation.features.gains import call
from tests.simulation.features.intruders import own_session
from tests.simulation.features.picking import organisations_where


def _pick_open(county, turn, name, **query):
    return turn.pick(name, organisations_where(county, {"status": "active", **query}))


def _merge(county, session, old_id, successor_id):
    body = {"from_organisation_id": old_id, "to_organisation_id": successor_id}
    merger = call(county, session, "POST successions", hands_over=True, reason="整合", **body)
    route = f"POST successions/{merger['transfer_id']}/revoke"
    return partial(call, county, session, route, reason="登记有误")


def _plan_merger(county, turn, session, organisation, step):
    successor = _pick_open(county, turn, f"successor {step}", _id={"$ne": organisation.id})
    act = partial(_merge, county, session, organisation.id, successor.id)
    return f"merges {organisation} into {successor}", act


def _plan_move(county, turn, session, organisation, step):
    parent = _pick_open(county, turn, f"parent {step}", level={"$in": ["county", "town"]})
    change = partial(call, county, session, f"PATCH organisations/{organisation.id}")

    def act():
        former_id = county.db.volunteers["organisations"].find_one(organisation.id)["parent_id"]
        change(parent_id=parent.id)
        return partial(change, parent_id=former_id)

    return f"moves {organisation} under {parent}", act


def _plan_closure(county, _turn, session, organisation, _step):
    def act():
        subtree = {"path": {"$regex": f"/{organisation.id}/"}, "status": "active"}
        ids = [
            row["_id"] for row in county.db.volunteers["organisations"].find(subtree).sort("path")
        ]
        call(county, session, f"PATCH organisations/{organisation.id}", status="closed")

        def reopen():
            for key in ids:
                call(county, session, f"PATCH organisations/{key}", status="active")

        return reopen

    return f"closes {organisation}", act


_WAYS = {"merger": _plan_merger, "move": _plan_move, "closure": _plan_closure}


def _set_administrator(county, person, *, is_held):
    county_id = county.organisation("the county").id
    if is_held:
        body = {"volunteer_id": person.id, "role": "administrator", "organisation_id": county_id}
        county.call(county.administrator, "POST grants", **body)
    else:
        county.call(county.administrator, f"DELETE grants/{person.id}/administrator/{county_id}")
    _settle(county)


def _settle(county):
    county.bus.settle(all_jobs=True)
    county.expire_tokens()


def reorganise_alone(county, turn):
    """Play the steps. Each plan is a sentence, and a function that acts and returns its undo."""
    session = own_session(county)
    if session.account.role != "coordinator":
        raise NotApplicable
    plans = []
    for step in range(1, 3 if turn.chance("a chain", 0.4) else 2):
        organisation = _pick_open(county, turn, f"organisation {step}", level={"$ne": "county"})
        plan = _WAYS[turn.pick(f"way {step}", _WAYS)]
        plans.append(plan(county, turn, session, organisation, step))
    steps = " and ".join(sentence for sentence, _ in plans)
    turn.say(f"{session.intruder}, as an administrator, {steps}, and undoes it")
    _set_administrator(county, session.account, is_held=True)
    undoes = []
    try:
        for _, act in plans:
            with gains.opening_no_record(county, session):
                undoes.append(act())
                _settle(county)
    finally:
        for undo in reversed(undoes):
            undo()
            _settle(county)
        _set_administrator(county, session.account, is_held=False)
