"""A person in charge ticks her own second account, and the accounts are merged.

Not her own witness: no minute is credited whose arrival or departure she recorded herself, under
any profile that is now hers, until a colleague confirms it. The model notes who recorded each time
when it first appears, so it does not depend on what an attendance remembers later.

An approved correction rests on its approver instead. ``own_word`` checks those, and the minutes
that still count of a corrected attendance.
"""

from dataclasses import dataclass, field
from datetime import datetime

from services.hours.core.ledger.domain.journals import minutes_of
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.ledger import active_credits
from tests.simulation.features.merges import merge
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import (
    build_shift,
    find_sign_ups,
    pick_manager,
    publish,
    require_done,
)
from tests.simulation.violations import Violation

feature = Feature(needs=["endings", "merges"])

_BY_STAFF = ("roll_call", "walk_in", "offline", "correction")
_ENDINGS = (
    "a colleague ends it",
    "a colleague ends it, counting from the start",
    "she ends it",
    "she ends it, undoes that and ends it later",
    "she ticks the account out",
)


@dataclass
class Witnesses:
    """Who recorded a time, by shift and time, and who confirmed an attendance, by its id."""

    recorders: dict[tuple[str, datetime], str] = field(default_factory=dict)
    confirmers: dict[str, str] = field(default_factory=dict)


def _rests_on_recorder(county, interval: dict, side: str) -> bool:
    """Return whether staff recorded the time, other than by an approval or by cutting it down."""
    method = interval[f"checked_{side}_by"]
    if method not in _BY_STAFF or interval["void"]:
        return False
    if method != "correction":
        return True
    approved = {"corrects.attendance_id": interval["attendance_id"], "state": "approved"}
    if county.db.activities["attendance_marks"].find_one(approved):
        return False
    time = interval[f"check_{side}_at"].replace(second=0, microsecond=0)
    return not any(
        past["check_in_at"].replace(second=0, microsecond=0) <= time <= past["check_out_at"]
        for past in interval.get("history", [])
        if past[f"check_{side}_at"] != interval[f"check_{side}_at"] and not past["void"]
    )


@feature.observer
def note_recorders(county):
    recorders = county.notes(Witnesses).recorders
    for row in county.db.activities["sign_ups"].find({"first_in_at": {"$ne": None}}):
        if row["open"] and row["open"]["recorded_by"]:
            recorders.setdefault((row["shift_id"], row["open"]["at"]), row["open"]["recorded_by"])
        for interval in row["intervals"]:
            for side in ("in", "out"):
                if _rests_on_recorder(county, interval, side):
                    key = (row["shift_id"], interval[f"check_{side}_at"])
                    recorders.setdefault(key, interval["recorded_by"])


def _tick(county, leader, account, shift_id: str, action: str) -> None:
    line = {"action": action, "walk_in": action == "in", "number": account.number}
    require_done(county.call(leader, f"POST shifts/{shift_id}/roll-call", rows=[line]))
    note_recorders(county)


@feature.action(weight=3)
def tick_own_account(county, turn):
    people = people_where(county, {"status": "active"})
    women = [person.woman for person in people]
    leader = turn.pick("leader", [person for person in people if women.count(person.woman) > 1])
    others = [person for person in people if person.woman == leader.woman and person is not leader]
    account = turn.pick("account", others)
    home = county.current_organisation(county.profile(leader)["organisation_id"])["_id"]
    colleague = turn.pick("colleague", county.staff("organiser", home))
    ending = turn.pick("ending", _ENDINGS)
    merged = turn.pick("merged", ("afterwards", "before the end", "into the account", "not"))

    shifts = [build_shift(county.from_now(minutes=2), hours=3)]
    organisation = county.organisation(home)
    turn.say(f"{leader} ticks {account} in; {ending}; they are merged: {merged}")
    sentence = turn.sentence
    activity = publish(
        county, colleague, organisation, shifts=shifts, person_in_charge_id=leader.id
    )
    shift_id = activity["shifts"][0]["shift_id"]
    county.wait_until(county.from_now(minutes=20))
    with track(county, "admits", [account]):
        _tick(county, leader, account, shift_id, "in")
    county.wait_until(county.from_now(minutes=10))
    try:
        if merged == "before the end":
            merge(county, turn, account, leader)
            county.bus.settle()
        _end(county, ending, leader, colleague, account, activity)
        if merged == "afterwards":
            merge(county, turn, account, leader)
        elif merged == "into the account":
            merge(county, turn, leader, account)
    finally:
        turn.say(sentence)


def _end(county, ending: str, leader, colleague, account, activity: dict) -> None:
    route = f"POST activities/{activity['activity_id']}/end"
    if "undoes" in ending:
        county.call(leader, route)
        county.call(leader, f"{route}/undo")
    county.wait_until(county.from_now(minutes=50))
    if "ticks" in ending:
        _tick(county, leader, account, activity["shifts"][0]["shift_id"], "out")
    else:
        actor = colleague if "colleague" in ending else leader
        county.call(actor, route, from_start="from the start" in ending)
    note_recorders(county)


def _list_held(county) -> list[dict]:
    return list(county.db.hours["unidentified"].find({"is_own_witness": True}).sort("_id"))


@feature.action(weight=1.5)
def decide_held(county, turn):
    held = {row["_id"] for row in _list_held(county)}
    rows = find_sign_ups(county, **{"intervals.attendance_id": {"$in": sorted(held)}})
    row = turn.pick("sign-up", rows)
    organiser = pick_manager(county, turn, row)
    decision = turn.pick("decision", ("confirm", "void"))
    turn.say(f"{organiser} decides to {decision} the held attendance of {row}")
    key = next(item["attendance_id"] for item in row["intervals"] if item["attendance_id"] in held)
    county.call(organiser, f"POST attendances/{key}/correct", reason="已核实", **{decision: True})
    county.notes(Witnesses).confirmers[key] = organiser.id


def _holder_id(county, volunteer_id: str) -> str:
    person = county.db.volunteers["people"].find_one({"_id": volunteer_id})
    return (person.get("merge_chain") or [volunteer_id])[-1]


@feature.check
def nobody_is_her_own_witness(county):
    notes = county.notes(Witnesses)
    for credit in active_credits(county):
        if "evidence" in credit.row or not minutes_of(credit.row):
            continue
        for side, word in (("in", "arrival"), ("out", "departure")):
            if credit[f"checked_{side}_by"] not in _BY_STAFF:
                continue
            is_held = "vouched" in credit.row and credit[f"checked_{side}_by"] == "correction"
            if is_held:  # the credit stops short of the time that she corrected
                continue
            recorder = notes.recorders.get((credit["shift_id"], credit[f"check_{side}_at"]))
            witness = notes.confirmers.get(credit["attendance_id"], recorder)
            if witness and _holder_id(county, witness) == credit["volunteer_id"]:
                kind = f"hours are credited whose {word} she recorded herself"
                yield Violation("Not her own witness", kind, str(credit))


@feature.check
def held_attendances_await_somebody(county):
    held = _list_held(county)
    if not held:
        return
    tasks = county.call(county.administrator, "GET today/hours")["items"]
    listed = [task for task in tasks if task["kind"] == "own_witness"]
    others = [row for row in held if row["volunteer_id"] != county.administrator.id]
    if others and not listed:
        yield Violation("No orphan", "an attendance that she recorded herself is on no list")
