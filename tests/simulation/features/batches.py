"""Organisers record past shifts from paper sheets, and coordinators decide each batch at once.

A single back-entry is a batch of one, so these decisions reach it too.

Checks that a shift which nobody recorded makes nobody absent, that an approval credits what the
batch then shows, that a withdrawal or reversal restores the sheet and the balances, and that both
services agree about each batch.
"""

from datetime import timedelta

from tests.simulation.feature import Feature
from tests.simulation.features.duties import Lists, act, has_changed, pick_actor, responsible
from tests.simulation.features.ledger import account_of, labelled
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import build_shift, find_shifts, pick_host, publish
from tests.simulation.violations import Violation

feature = Feature(needs=["hours"])

_BATCHES = "back_entry_batches"
_IS_WAITING = {"waiting.count": {"$gt": 0}}
_REASON = "签到表遗失"
_MARKS = ("came", "came", "absent", "replaced", "late", "left out")


@feature.action(weight=3)
def leave_shift_unrecorded(county, turn):
    organiser, organisation = pick_host(county, turn)
    active = people_where(county, {"status": "active"})
    first = turn.pick("person", [row for row in active if not row.role])
    second = turn.pick("second", [row for row in active if row is not first])
    turn.say(f"{organiser} plans {first} and {second} in {organisation}, who sign a paper sheet")
    shifts = [build_shift(county.from_now(minutes=30))]
    shift_id = publish(county, organiser, organisation, shifts=shifts)["shifts"][0]["shift_id"]
    for person in (first, second):
        county.send(person, f"POST shifts/{shift_id}/sign-ups", json={})
    county.wait_until(county.from_now(hours=4))
    county.bus.settle(all_jobs=True)
    if county.db.activities["sign_ups"].find_one({"shift_id": shift_id, "status": "no_show"}):
        county.report(Violation("Still true", "a shift that nobody recorded has a no-show"))


def _read_places(county, actor, shift_id):
    [shift] = county.call(actor, f"GET shifts/{shift_id}/attendance")["shifts"]
    return shift["places"]


def _pick_sheet(county, turn):
    """Choose a past shift, who records it, and her lines for it."""
    past = [row for row in find_shifts(county) if row["end"] <= county.now]
    shift = turn.pick("shift", past[::-1])
    actor = turn.pick("actor", county.staff("organiser", shift.activity["organisation_id"]))
    query = {"shift_id": shift.id, "status": {"$in": ["accepted", "no_show"]}, "first_in_at": None}
    planned_ids = county.db.activities["sign_ups"].distinct("volunteer_id", query)
    planned = [person for person in county.people if person.id in planned_ids]
    others = [person for person in county.people if person not in planned]
    lines = []
    for person in planned:
        line = {"shift_id": shift.id, "volunteer_id": person.id}
        mark = turn.pick(f"mark of {person}", _MARKS)
        if mark == "absent":
            line["is_absent"] = True
        elif mark == "replaced":
            line["replaces_id"] = person.id
            line["volunteer_id"] = turn.pick(f"stand-in of {person}", others).id
        elif mark == "late":
            line["check_in_at"] = (shift["start"] + timedelta(minutes=30)).isoformat()
        if mark != "left out":
            lines.append(line)
    if not lines or turn.chance("somebody extra", 0.3):
        lines.append({"shift_id": shift.id, "volunteer_id": turn.pick("extra", others).id})
    return shift, actor, lines


def _submit(county, actor, lines):
    batch = county.call(actor, "POST attendances/batches", lines=lines, reason=_REASON)
    if batch["batch_id"] not in county.memory.labels:
        county.add("batch", batch["batch_id"])
    return batch


@feature.action(weight=5)
def submit_batch(county, turn):
    shift, actor, lines = _pick_sheet(county, turn)
    turn.say(f"{actor} submits {len(lines)} lines for {shift}")
    _submit(county, actor, lines)


def _read_sheet(county, actor, shift_id):
    """Return what is settled at a shift: who attended or is pending, and each sign-up's status."""
    places = _read_places(county, actor, shift_id)
    rows = county.db.activities["sign_ups"].find({"shift_id": shift_id}, ["status"])
    states = {row["volunteer_id"]: row["state"] for row in places if row["state"] != "open"}
    return states, {row["_id"]: row["status"] for row in rows}


@feature.action(weight=1.5)
def submit_and_withdraw(county, turn):
    shift, actor, lines = _pick_sheet(county, turn)
    turn.say(f"{actor} submits {len(lines)} lines for {shift}, and withdraws them at once")
    county.bus.settle(all_jobs=True)
    before = _read_sheet(county, actor, shift.id)
    batch = _submit(county, actor, lines)
    county.bus.settle()
    county.call(actor, f"POST back-entries/batches/{batch['batch_id']}/withdraw")
    county.bus.settle()
    if (after := _read_sheet(county, actor, shift.id)) != before:
        kind = "withdrawing a batch does not restore its shift"
        county.report(Violation("Undo restores", kind, f"{before} became {after}."))


def _list_deciders(county, batch):
    return responsible(county, "coordinator", batch["organisation_id"], batch["filed_by"])


def _read_balances(county, lines):
    return {line["volunteer_id"]: account_of(county, line["volunteer_id"]) for line in lines}


def _approve(county, actor, route, has_struck_line):
    """Approve a batch, and compare each line's new status with the ledger."""
    county.bus.settle()
    shown = county.call(actor, f"GET {route}")
    waiting = [line["back_entry_id"] for line in shown["lines"] if line["status"] == "filed"]
    struck = waiting[:1] if has_struck_line else []
    body = {"proof_sha256": shown["proof_sha256"], "strike": struck, "reason": "表上没有签名"}
    decided = county.call(actor, f"POST {route}/approve", **body)
    county.bus.settle()
    for line in decided["lines"]:
        is_credited = county.db.hours["journals"].find_one({"attendance_id": line["back_entry_id"]})
        if is_credited and line["status"] in ("filed", "declined"):
            county.report(Violation("Exact", "a line that was not approved is in the ledger"))
        if line["back_entry_id"] in struck and line["status"] == "approved":
            county.report(Violation("As intended", "a struck line is approved"))
    return decided


@feature.action(weight=5)
def decide_batch(county, turn):
    batch = turn.pick("batch", labelled(county, _BATCHES, **_IS_WAITING))
    actor = pick_actor(county, turn, _list_deciders(county, batch))
    verb = turn.pick("decision", ("approves", "approves", "strikes a line of", "rejects"))
    turn.say(f"{actor} {verb} {batch}")
    route = f"back-entries/batches/{batch['_id']}"
    if verb == "rejects":
        county.call(actor, f"POST {route}/decline", reason="与签到表不符")
    else:
        _approve(county, actor, route, verb != "approves")


@feature.action()
def withdraw_batch(county, turn):
    batch = turn.pick("batch", labelled(county, _BATCHES, **_IS_WAITING))
    author = county.holder(county.person(batch["filed_by"]))
    turn.say(f"{author} withdraws {batch}")
    route = f"POST back-entries/batches/{batch['_id']}/withdraw"
    act(county, author, route, "her own batch", lambda: True)


@feature.action()
def reverse_batch(county, turn):
    batch = turn.pick("batch", labelled(county, _BATCHES, status="approved"))
    actor = pick_actor(county, turn, _list_deciders(county, batch))
    turn.say(f"{actor} reverses {batch}")
    county.call(actor, f"POST back-entries/batches/{batch['_id']}/reverse", reason="月份选错了")


@feature.action(weight=2)
def approve_and_reverse(county, turn):
    batch = turn.pick("batch", labelled(county, _BATCHES, status="filed", **_IS_WAITING))
    actor = turn.pick("actor", _list_deciders(county, batch))
    turn.say(f"{actor} approves {batch}, and reverses it at once")
    route = f"back-entries/batches/{batch['_id']}"
    county.bus.settle()
    lines = county.call(actor, f"GET {route}")["lines"]
    before = _read_balances(county, lines)
    _approve(county, actor, route, has_struck_line=False)
    county.call(actor, f"POST {route}/reverse", reason="月份选错了")
    county.bus.settle()
    if (after := _read_balances(county, lines)) != before:
        kind = "reversing a batch does not restore its balances"
        county.report(Violation("Undo restores", kind, f"{before} became {after}."))


def _read_statuses(county, shift_ids):
    """Return the status of everybody who has a place at these shifts."""
    query = {"shift_id": {"$in": shift_ids}, "status": {"$in": ["accepted", "no_show"]}}
    return {row["_id"]: row["status"] for row in county.db.activities["sign_ups"].find(query)}


@feature.action(weight=2)
def reverse_while_voided(county, turn):
    batch = turn.pick("batch", labelled(county, _BATCHES, status="filed", **_IS_WAITING))
    actor = turn.pick("actor", _list_deciders(county, batch))
    turn.say(f"{actor} approves {batch}, and reverses it while its activity is voided")
    route = f"back-entries/batches/{batch['_id']}"
    county.bus.settle(all_jobs=True)
    lines = county.call(actor, f"GET {route}")["lines"]
    shift_ids = county.db.activities["attendance_marks"].distinct(
        "shift_id", {"batch_id": batch["_id"]}
    )
    shift_ids += [line["shift_id"] for line in lines]  # a single back-entry has no mark
    before = _read_balances(county, lines), _read_statuses(county, shift_ids)
    _approve(county, actor, route, has_struck_line=False)
    activity = county.db.activities["activities"].find_one({"shifts.shift_id": shift_ids[0]})
    county.call(actor, f"POST activities/{activity['_id']}/void", reason="重复登记")
    county.bus.settle()
    county.call(actor, f"POST {route}/reverse", reason="月份选错了")
    county.bus.settle()
    county.call(actor, f"POST activities/{activity['_id']}/restore", reason="并未重复")
    county.bus.settle()
    after = _read_balances(county, lines), _read_statuses(county, shift_ids)
    if after != before:
        kind = "reversing a batch during a voiding does not restore its shift"
        county.report(Violation("Undo restores", kind, f"{before} became {after}."))


@feature.check
def services_agree_about_batches(county):
    statuses = {row["_id"]: row["status"] for row in county.db.hours[_BATCHES].find({}, ["status"])}
    for row in county.db.activities["attendance_batches"].find({"present": {"$gt": 0}}):
        if row["status"] != statuses.get(row["_id"]):
            detail = f"{row['status']} here, and {statuses.get(row['_id'])} in the hours service."
            yield Violation("Copies agree", "a batch has two statuses", detail)


@feature.check
def waiting_batches_are_listed(county):
    batches = labelled(county, _BATCHES, **_IS_WAITING)
    if batches and has_changed(county, _BATCHES, batches):
        lists = Lists(county, lambda item: item["batch_id"])
        route = "back-entries/batches?status=filed&limit=200"
        kind = "a waiting batch is not on its decider's list"
        for batch in batches:
            yield from lists.check(_list_deciders(county, batch), route, batch["_id"], kind, batch)
