"""People without an ID number serve, and coordinators confirm them or change the ID rule.

No orphan: held hours wait for something that a coordinator is asked for. Still true: someone whom
only an organiser entered has no checked-in hours, and an adult statement never outweighs a birth
date.
"""

from datetime import datetime

from tests.simulation.feature import Feature
from tests.simulation.features.activities import build_shift, publish
from tests.simulation.features.attendance import serve
from tests.simulation.features.picking import people_where, pick_coordinator, pick_office
from tests.simulation.features.rules import change_rule
from tests.simulation.violations import Violation

feature = Feature(needs=["attendance", "moving_in"])

_RULES = {
    "hours that need an ID first": {"identity_required": True},
    "hours that need no ID": {"identity_required": False},
}
_UNCONFIRMED = {"by_name_only": True, "from_list": {"$ne": True}, "entry_confirmed": None}


def _pick_listed(county, turn):
    return turn.pick("person", people_where(county, {"by_name_only": True}))


@feature.action(weight=3)
def state_adult(county, turn):
    person, is_withdrawn = _pick_listed(county, turn), turn.chance("withdraws", 0.2)
    coordinator = pick_coordinator(county, turn, person)
    turn.say(f"{coordinator} {'withdraws' if is_withdrawn else 'states'} that {person} is an adult")
    route = "POST volunteers/adult-statements" + "/withdraw" * is_withdrawn
    county.call(coordinator, route, volunteer_ids=[person.id])
    if not is_withdrawn and county.profile(person)["birth_date"]:
        county.report(Violation("Still true", "someone with a birth date is stated to be an adult"))


@feature.action(weight=3)
def serve_listed(county, turn):
    person = _pick_listed(county, turn)
    host = county.current_organisation(county.profile(person)["organisation_id"])["_id"]
    organiser = turn.pick("organiser", county.staff("organiser", host))
    turn.say(f"{person}, who has no ID number, serves two hours under {organiser}")
    serve(county, organiser, county.organisation(host), [person])


@feature.action(weight=2)
def serve_stranger(county, turn):
    organisation = pick_office(county, turn)[1]
    organiser = turn.pick("organiser", county.staff("organiser", organisation.id))
    turn.say(f"{organiser} enters a new person on site, who serves an hour")
    shifts = [build_shift(county.from_now(minutes=2), 1)]
    [shift] = publish(county, organiser, organisation, shifts=shifts)["shifts"]
    route, people = f"POST shifts/{shift['shift_id']}", [{"written": "孙巧云 女 57岁", "new": True}]
    county.call(organiser, f"{route}/entries", people=people, word="当面", here=True)
    county.wait_until(datetime.fromisoformat(shift["end"]))
    ids = county.db.activities["sign_ups"].distinct("_id", {"shift_id": shift["shift_id"]})
    rows = [{"sign_up_id": key, "action": "out"} for key in ids]
    county.call(organiser, f"{route}/roll-call", rows=rows)


@feature.action(weight=2)
def confirm_entry(county, turn):
    waiting = county.db.volunteers["people"].find(_UNCONFIRMED).sort("created_at")
    person = turn.pick("person", waiting, lambda row: row["name"])
    coordinator = turn.pick("coordinator", county.staff("coordinator", person["organisation_id"]))
    turn.say(f"{coordinator} confirms {person['name']}, who was entered on site")
    county.call(coordinator, "POST volunteers/entry-confirmations", volunteer_ids=[person["_id"]])


@feature.action()
def change_identity_rule(county, turn):
    change_rule(county, turn, _RULES)


def _is_id_required(county, organisation_id):
    rules = county.call(county.administrator, f"GET rules?organisation_id={organisation_id}")
    return next(row["value"] for row in rules["items"] if row["key"] == "identity_required")


@feature.check
def hours_are_held_only_for_a_reason(county):
    people = county.db.volunteers["people"]
    unconfirmed = set(people.distinct("_id", _UNCONFIRMED))
    for row in county.db.hours["unidentified"].find({"is_own_witness": {"$ne": True}}):
        person = people.find_one({"_id": row["volunteer_id"]})
        holder = people.find_one({"_id": person.get("merged_into") or person["_id"]})
        host = row["event"]["data"]["organisation_id"]
        needs_id = holder.get("by_name_only") and _is_id_required(county, host)
        if not (needs_id or holder["_id"] in unconfirmed):
            yield Violation("No orphan", "hours are held for no reason", holder["name"])
    checked_in = {"kind": "credit", "evidence": None, "volunteer_id": {"$in": list(unconfirmed)}}
    for journal in county.db.hours["journals"].find(checked_in):
        later = {"attendance_id": journal["attendance_id"], "_id": {"$gt": journal["_id"]}}
        if not county.db.hours["journals"].find_one(later):
            yield Violation("Still true", "an unconfirmed on-site entry has hours")
