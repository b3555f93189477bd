"""Volunteers check in and out; organisers call the roll, enter sheets and correct times."""

from collections.abc import Sequence
from datetime import datetime, timedelta

from tests.simulation.cast import Organisation, Person
from tests.simulation.county import County
from tests.simulation.feature import Feature
from tests.simulation.features.intentions import track
from tests.simulation.features.programme import (
    build_shift,
    find_shifts,
    find_sign_ups,
    pick_host,
    pick_manager,
    pick_volunteer,
    publish,
    require_done,
)

feature = Feature(needs=["activities"])

_SITE = {"latitude": 30.08, "longitude": 120.49}


def serve(
    county: County,
    organiser: Person,
    organisation: Organisation,
    people: Sequence[Person],
    hours: float = 2,
    **fields,
) -> dict:
    """Hold a shift from now on, with these people present throughout. The clock moves to its end.

    ``fields`` are as for ``publish``. Return the activity, with the roll call's ``attendances``;
    somebody whom the roll call refuses has none. Hours follow once the events are delivered.
    """
    shifts = [build_shift(county.from_now(minutes=2), hours)]
    activity = publish(county, organiser, organisation, **{"shifts": shifts} | fields)
    shift = activity["shifts"][0]
    route = f"POST shifts/{shift['shift_id']}/roll-call"
    rows = [{"volunteer_id": person.id} for person in people]
    county.call(organiser, route, rows=[row | {"action": "in", "walk_in": True} for row in rows])
    county.wait_until(datetime.fromisoformat(shift["end"]))
    called = county.call(organiser, route, rows=[row | {"action": "out"} for row in rows])
    attendances = [row["attendance"] for row in called["rows"] if row["attendance"]]
    return activity | {"attendances": attendances}


def _running_shifts(county):
    soon = county.from_now(hours=1)
    return [
        row
        for row in find_shifts(county, "published")
        if row["start"] < soon and row["end"] > county.now
    ]


def _pick_expected(county, turn):
    """Choose an accepted sign-up: of a running shift if there is one, or else of the next."""
    rows = find_sign_ups(county, "accepted", open=None, end={"$gt": county.from_now(minutes=10)})
    horizon = max(county.from_now(hours=1), rows[0]["start"]) if rows else county.now
    row = turn.pick("sign-up", [row for row in rows if row["start"] <= horizon])
    return row, pick_manager(county, turn, row)


def _scan(county, organiser, row, way: str, method: str):
    """Check the row's volunteer in or out ("check-ins", "check-outs") by this method."""
    shift_id, person = row["shift_id"], county.person(row["volunteer_id"])
    if method == "roll call":
        line = {"action": "in" if way == "check-ins" else "out", "sign_up_id": row.id}
        return require_done(
            county.call(organiser, f"POST shifts/{shift_id}/roll-call", rows=[line])
        )
    if method == "location":
        return county.call(person, f"POST {way}", shift_id=shift_id, accuracy=10, **_SITE)
    code = county.call(organiser, f"GET shifts/{shift_id}/code")
    if method == "digits":
        return county.call(person, f"POST {way}", shift_id=shift_id, digits=code["digits"])
    return county.call(person, f"POST {way}", token=code["url"])


def _pick_method(turn, row) -> str:
    by_location = ["location"] * row.activity["check_in"]["location"]
    return turn.pick("method", ["roll call", "QR code", "digits", *by_location])


@feature.action()
def hold_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    person, hours = pick_volunteer(county, turn), turn.pick("hours", (2, 5))
    turn.say(f"{person} serves {hours} hours at activity {county.step_number} of {organiser}")
    serve(county, organiser, organisation, [person], hours)


@feature.action(weight=2)
def serve_with_break(county, turn):
    organiser, organisation = pick_host(county, turn)
    person = pick_volunteer(county, turn)
    turn.say(f"{person} serves activity {county.step_number} of {organiser}, with an hour's break")
    shifts = [build_shift(county.from_now(minutes=2), hours=3)]
    [shift] = publish(county, organiser, organisation, shifts=shifts)["shifts"]
    route = f"POST shifts/{shift['shift_id']}/roll-call"
    arrival = {"volunteer_id": person.id, "action": "in", "walk_in": True}
    departure = {"volunteer_id": person.id, "action": "out"}
    for hours, line in enumerate((arrival, departure, arrival, departure)):
        county.wait_until(datetime.fromisoformat(shift["start"]) + timedelta(hours=hours))
        require_done(county.call(organiser, route, rows=[line]))


@feature.action(weight=2)
def start_shift(county, turn):
    organiser, organisation = pick_host(county, turn)
    person = pick_volunteer(county, turn)
    turn.say(f"{organiser} starts activity {county.step_number} for {organisation}, with {person}")
    shifts = [build_shift(county.from_now(minutes=10), hours=4, places=100)]
    check_in = {"location": True, "radius": 300}
    activity = publish(
        county, organiser, organisation, shifts=shifts, point=_SITE, check_in=check_in
    )
    with track(county, "signs up", [person]):
        county.call(person, f"POST shifts/{activity['shifts'][0]['shift_id']}/sign-ups")


@feature.action(weight=5)
def check_in(county, turn):
    row, organiser = _pick_expected(county, turn)
    method = _pick_method(turn, row)
    turn.say(f"Once the shift has begun, {row} is checked in by {method}")
    county.wait_until(row["start"])
    _scan(county, organiser, row, "check-ins", method)


@feature.action(weight=4)
def walk_in(county, turn):
    shift, person = turn.pick("shift", _running_shifts(county)), pick_volunteer(county, turn)
    organiser = pick_manager(county, turn, shift)
    turn.say(f"{organiser} checks {person} in to {shift} as a walk-in")
    line = {"action": "in", "walk_in": True, "over_places": True, "number": person.number}
    line["role_id"] = shift["roles"][0]["role_id"]
    with track(county, "admits", [person]):
        require_done(county.call(organiser, f"POST shifts/{shift.id}/roll-call", rows=[line]))


@feature.action(weight=0.7)
def add_stranger(county, turn):
    shift = turn.pick("shift", _running_shifts(county))
    organiser, name = pick_manager(county, turn, shift), turn.pick("name", ("钱小英", "林梅"))
    turn.say(f"{organiser} checks in a new person called {name} at {shift}")
    body = {"people": [{"written": f"{name} 女 57岁", "new": True}], "word": "当面", "here": True}
    require_done(
        county.call(organiser, f"POST shifts/{shift.id}/entries", over_places=True, **body)
    )


@feature.action(weight=5)
def check_out(county, turn):
    row = turn.pick("sign-up", find_sign_ups(county, open={"$ne": None}))
    organiser, method = pick_manager(county, turn, row), _pick_method(turn, row)
    minutes = turn.pick("minutes", (60, 20, 120))
    turn.say(f"After {minutes} minutes, {row} is checked out by {method}")
    county.wait_until(row["open"]["at"] + timedelta(minutes=minutes))
    _scan(county, organiser, row, "check-outs", method)


@feature.action(weight=0.7)
def undo_tap(county, turn):
    rows = find_sign_ups(county, first_in_at={"$ne": None}, end={"$gt": county.now})
    row = turn.pick("sign-up", rows)
    organiser = pick_manager(county, turn, row)
    turn.say(f"{organiser} undoes the last check-in or check-out of {row}")
    county.post_page(organiser, f"/onsite/{row['shift_id']}/roll/undo", {"sign_up_id": row.id})


@feature.action()
def enter_sheet(county, turn):
    row, organiser = _pick_expected(county, turn)
    turn.say(f"{organiser} prints a sign-in sheet, and after the shift enters it with {row}")
    county.call(organiser, f"GET shifts/{row['shift_id']}/sheet")
    county.wait_until(row["end"])
    line = {"came_at": row["start"].isoformat(), "left_at": row["end"].isoformat()}
    route = f"POST shifts/{row['shift_id']}/sheet"
    require_done(county.call(organiser, route, rows=[line | {"sign_up_id": row.id}]))


@feature.action(weight=1.5)
def call_roll_offline(county, turn):
    row, organiser = _pick_expected(county, turn)
    turn.say(f"{organiser} taps {row} in and out offline (roll call {county.step_number})")
    county.wait_until(row["start"])
    roster = county.post_page(organiser, f"/onsite/{row['shift_id']}/prepare").json
    taps = []
    for action in ("in", "out"):
        tap = {"id": county.system.new_id(), "action": action, "sign_up_id": row.id}
        taps.append(tap | {"at": county.now.isoformat()})
        county.wait_until(county.from_now(minutes=30 * (action == "in")))
    batch = {"prepared": roster["prepared"], "phone_prepared_at": roster["at"], "taps": taps}
    path = f"/onsite/{row['shift_id']}/sync"
    county.add("roll call", taps[0]["id"], organiser=organiser.label, path=path, batch=batch)


@feature.action(weight=2)
def upload_roll_call(county, turn):
    """Upload one of the latest offline roll calls, perhaps for the second time."""
    roll_call = turn.pick("roll call", county.things("roll call")[-2:])
    organiser, facts = county.person(roll_call.facts["organiser"]), roll_call.facts
    turn.say(f"{organiser} uploads {roll_call}")
    batch = facts["batch"] | {"phone_sent_at": county.now.isoformat()}
    county.post_page(organiser, facts["path"], json=batch)


@feature.action(weight=1.5)
def correct_times(county, turn):
    recent = {"intervals.0": {"$exists": True}, "end": {"$gt": county.from_now(days=-10)}}
    row = turn.pick("sign-up", find_sign_ups(county, **recent))
    organiser, interval = pick_manager(county, turn, row), row["intervals"][-1]
    is_void = turn.chance("void", 0.3)
    turn.say(f"{organiser} {'voids' if is_void else 'shortens'} the attendance of {row}")
    earlier = interval["check_out_at"] - timedelta(minutes=10)
    change = {"void": True} if is_void else {"check_out_at": earlier.isoformat()}
    route = f"POST attendances/{interval['attendance_id']}/correct"
    county.call(organiser, route, reason="记错了", **change)
