"""Volunteers without a place join at the door, and organisers accept them or turn them away."""

from datetime import datetime, timedelta

from tests.simulation.county import County
from tests.simulation.feature import Feature
from tests.simulation.features.door_visits import pick_visit
from tests.simulation.features.intentions import track
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import (
    build_shift,
    find_shifts,
    find_sign_ups,
    pick_host,
    pick_manager,
    pick_volunteer,
    publish,
)
from tests.simulation.laws import waiting
from tests.simulation.laws.probing import probing
from tests.simulation.violations import Violation

feature = Feature(needs=["activities", "attendance"])

_STATE_FIELDS = ("status", "open", "intervals", "arrival")


def _pick_shift(county, turn):
    soon = county.from_now(hours=1)
    shifts = find_shifts(county, "published")
    running = [row for row in shifts if row["start"] < soon and row["end"] > county.now]
    shift = turn.pick("shift", running)
    return shift, pick_manager(county, turn, shift)


def _load_states(county: County, shift_id: str) -> dict[str, dict]:
    rows = county.db.activities["sign_ups"].find({"shift_id": shift_id}, _STATE_FIELDS)
    return {row["_id"]: row for row in rows}


def _list_arrival_times(state: dict) -> list[datetime]:
    times = [interval["check_in_at"] for interval in state["intervals"] if not interval["void"]]
    return [*times, state["open"]["at"]] if state["open"] else times


def _check_others(county: County, before: dict, after: dict, sign_up_id: str, deed: str) -> None:
    if any(after[key] != state for key, state in before.items() if key != sign_up_id):
        kind = f"{deed} at the door changes another sign-up"
        county.report(Violation("Only what was named", kind, county.label_of(sign_up_id)))


@feature.action(weight=1.5)
def open_small_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    mode = turn.pick("mode", ("first_come", "first_come", "organiser_chooses"))
    turn.say(f"{organiser} opens activity {county.step_number} with two places ({mode})")
    shifts = [build_shift(county.from_now(minutes=5), hours=4, places=2)]
    publish(county, organiser, organisation, shifts=shifts, mode=mode)


@feature.action(weight=5)
def join_at_door(county, turn):
    shift, organiser = _pick_shift(county, turn)
    person = pick_volunteer(county, turn)
    method = turn.pick("method", ("QR code", "QR code", "digits"))
    turn.say(f"{person} joins {shift} at the door by {method}, and taps twice")
    code = county.call(organiser, f"GET shifts/{shift.id}/code")
    body = {"digits": code["digits"]} if method == "digits" else {"token": code["url"]}
    body["role_id"] = shift["roles"][0]["role_id"]
    before = _load_states(county, shift.id)
    with track(county, "signs up", [person]):
        key = county.call(person, "POST check-ins/join", **body)["sign_up_id"]
    after = _load_states(county, shift.id)
    _check_others(county, before, after, key, "joining")
    was_open = before.get(key, {}).get("open")
    if method == "digits" and after[key]["open"] and not was_open:
        county.report(Violation("No gain", "digits alone check in a stranger", f"{person}."))
    county.call(person, "POST check-ins/join", **body)
    if _load_states(county, shift.id) != after:
        county.report(Violation("As intended", "a second tap at the door counts", f"{person}."))


@feature.action(weight=3)
def accept_arrival(county, turn):
    query = {"arrival.uncounted": {"$exists": True}}
    rows = find_sign_ups(county, "applied", "waitlisted", "declined", **query)
    row = turn.pick("sign-up", rows)
    organiser = pick_manager(county, turn, row)
    minutes = turn.pick("minutes", (5, 60, 300))
    turn.say(f"{minutes} minutes after her arrival, {organiser} accepts {row}")
    county.wait_until(row["arrival"]["at"] + timedelta(minutes=minutes))
    before = _load_states(county, row["shift_id"])
    with track(county, "admits", [county.person(row["volunteer_id"])]):
        county.call(organiser, f"POST sign-ups/{row.id}/accept")
    after = _load_states(county, row["shift_id"])
    if not row["opens_at"] <= row["arrival"]["at"] < row["end"]:
        return  # the shift was moved, so this was an ordinary application
    _check_others(county, before, after, row.id, "accepting")
    if _list_arrival_times(after[row.id]) != _list_arrival_times(row["arrival"]["uncounted"]):
        county.report(Violation("Not lost", "she is not checked in from her arrival", f"{row}."))


@feature.action(weight=1.5)
def mark_not_here(county, turn):
    query = {"arrival.at": {"$exists": True}}
    rows = find_sign_ups(county, "applied", "waitlisted", "accepted", **query)
    row = turn.pick("sign-up", rows)
    organiser = pick_manager(county, turn, row)
    turn.say(f"{organiser} says that {row} is not there")
    with track(county, "declines"):
        county.call(organiser, f"POST sign-ups/{row.id}/not-here")
    if _list_arrival_times(_load_states(county, row["shift_id"])[row.id]):
        county.report(Violation("As intended", "somebody who is not there keeps hours", f"{row}."))


@feature.action(weight=1.5)
def wait_through_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    active = people_where(county, {"status": "active", "grants.0": {"$exists": False}})
    people = []
    for part in ("person", "absentee", "companion"):
        others = [row for row in active if row not in people and not row.guardian]
        people.append(turn.pick(part, others))
    visit = pick_visit(turn)
    turn.say(f"{people[0]} waits at the door of {organiser} {visit}")
    with probing(county, None):  # the other laws' requests would happen in only one county
        waiting.check(county, waiting.Cast(organiser, organisation, *people), visit)


@feature.action(weight=0.7)
def turn_joining_off(county, turn):
    shift, organiser = _pick_shift(county, turn)
    person = pick_volunteer(county, turn)
    turn.say(f"{organiser} turns joining off for {shift}, {person} tries, and it is turned back")
    switch = f"POST activities/{shift.activity['_id']}/joining"
    listing = f"GET shifts/{shift.id}/arrivals"
    token = county.call(organiser, f"GET shifts/{shift.id}/code")["url"]
    before = county.call(organiser, listing)
    county.call(organiser, switch, allowed=False)
    body = {"token": token, "role_id": shift["roles"][0]["role_id"]}
    county.send(person, "POST check-ins/join", json=body)
    county.call(organiser, switch, allowed=before["allowed"])
    if county.call(organiser, listing) != before:
        county.report(Violation("Undo restores", "somebody joins while it is off", f"{shift}."))
