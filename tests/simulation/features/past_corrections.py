"""Organisers correct past shifts: their times, one attendance's times, and who came.

Checks that nothing changes while a correction waits, that its approval has the previewed effect and
reads back as typed, and that its undo restores the shift and the balances. The actions of
``batches`` decide, withdraw and try to reverse the corrections that are left waiting.

No gain: an organiser who has a colleague cannot give more minutes by lengthening a shift first, and
recording its people afterwards.
"""

from datetime import datetime, timedelta

from tests.simulation.feature import Feature
from tests.simulation.features.duties import responsible
from tests.simulation.features.ledger import account_of
from tests.simulation.features.picking import people_where
from tests.simulation.features.programme import (
    build_shift,
    find_shifts,
    pick_host,
    pick_volunteer,
    publish,
)
from tests.simulation.violations import Violation

feature = Feature(needs=["batches"])

_ROUTE = "POST attendances/corrections"
_REASON = "已对照签到表核对"
_IS_WAITING = {"state": "submitted"}
_HOUR = timedelta(hours=1)
# By how much a shift's start and end move.
_MOVES = {
    "the same times": (0, 0),
    "an earlier end": (0, -0.5),
    "a later end": (0, 1),
    "a later start": (0.5, 0),
    "the day before": (-24, -24),
}
_EDITS = ("unchanged", "unchanged", "did not come", "left early", "stayed on")


def approve_correction(county, batch):
    """Have a second person approve the batch if it waits. Return whether all of it is in effect."""
    county.bus.settle()
    stored = county.db.hours["back_entry_batches"].find_one({"_id": batch["batch_id"]})
    if stored is None:  # it changed nobody's attendance
        return True
    route = f"back-entries/batches/{batch['batch_id']}"
    deciders = responsible(county, "coordinator", stored["organisation_id"], stored["filed_by"])
    if stored["waiting"] and deciders:
        proof = county.call(deciders[0], f"GET {route}")["proof_sha256"]
        county.call(deciders[0], f"POST {route}/approve", proof_sha256=proof)
        county.bus.settle()
    unapproved = {"batch_id": batch["batch_id"], "status": {"$ne": "approved"}}
    is_approved = county.db.hours["back_entry_batches"].find_one(
        {"_id": batch["batch_id"], "status": "approved"}
    )
    return bool(is_approved) and county.db.hours["back_entries"].find_one(unapproved) is None


def note_batch(county, batch):
    if batch["batch_id"] not in county.memory.labels:
        county.add("batch", batch["batch_id"])
    return batch


@feature.action(weight=1)
def log_attended_activity(county, turn):
    organiser, organisation = pick_host(county, turn)
    active = people_where(county, {"status": "active"})
    first = turn.pick("person", active)
    second = turn.pick("second", [row for row in active if row is not first])
    days = turn.pick("days ago", range(1, 15))
    turn.say(f"{organiser} logs an activity in {organisation}, attended by {first} and {second}")
    start = (county.now - timedelta(days=days)).replace(minute=0, second=0, microsecond=0)
    times = {"start": start.isoformat(), "end": (start + 3 * _HOUR).isoformat()}
    fields = {"title": "普法宣传", "kind": "普法", "organisation_id": organisation.id, **times}
    activity = county.call(organiser, "POST activities/held", **fields)
    shift_id = activity["shifts"][0]["shift_id"]
    county.add("activity", activity["activity_id"])
    county.add("shift", shift_id)
    lines = [{"shift_id": shift_id, "volunteer_id": person.id} for person in (first, second)]
    batch = county.call(organiser, "POST attendances/batches", lines=lines, reason=_REASON)
    approve_correction(county, note_batch(county, batch))


def _list_attendances(county, shift_id):
    """Return each valid attendance of the shift with its volunteer's id."""
    rows = county.db.activities["sign_ups"].find({"shift_id": shift_id}).sort("volunteer_id")
    return [
        (row["volunteer_id"], interval)
        for row in rows
        for interval in row["intervals"]
        if not interval["void"]
    ]


def _pick_correction(county, turn):
    """Choose an attended shift, who corrects it, and the request's body."""
    past = [row for row in find_shifts(county) if row["end"] <= county.now]
    if not turn.chance("even if a batch waits", 0.2):
        waiting = county.db.activities["attendance_marks"].distinct("shift_id", _IS_WAITING)
        past = [row for row in past if row.id not in waiting]
    shift = turn.pick("shift", [row for row in past[::-1] if _list_attendances(county, row.id)])
    actor = turn.pick("actor", county.staff("organiser", shift.activity["organisation_id"]))
    move = turn.pick("times", _MOVES)
    start = shift["start"] + _MOVES[move][0] * _HOUR
    end = shift["end"] + _MOVES[move][1] * _HOUR
    lines = []
    for volunteer_id, interval in _list_attendances(county, shift.id):
        line = {"attendance_id": interval["attendance_id"]}
        edit = turn.pick(f"edit of {county.label_of(volunteer_id)}", _EDITS)
        if edit == "did not come":
            lines.append(line | {"is_absent": True})
        elif edit == "left early":
            lines.append(line | {"check_out_at": (end - _HOUR / 4).isoformat()})
        elif edit == "stayed on":
            lines.append(line | {"check_out_at": (end + _HOUR / 2).isoformat()})
    if turn.chance("somebody else came", 0.3):
        lines.append({"shift_id": shift.id, "volunteer_id": turn.pick("extra", county.people).id})
    times = {"shift_id": shift.id, "start": start.isoformat(), "end": end.isoformat()}
    turn.say(f"{actor} corrects {shift} to {move}, with {len(lines)} lines")
    return shift, actor, {"shifts": [times], "lines": lines, "reason": _REASON}


@feature.action(weight=2)
def submit_correction(county, turn):
    _, actor, body = _pick_correction(county, turn)
    note_batch(county, county.call(actor, _ROUTE, **body))


def _read_state(county, shift_id):
    """Return the shift's times, who attended it when, and everybody's minutes."""
    activity = county.db.activities["activities"].find_one({"shifts.shift_id": shift_id})
    [shift] = [row for row in activity["shifts"] if row["shift_id"] == shift_id]
    attendances = [
        (volunteer_id, interval["check_in_at"], interval["check_out_at"])
        for volunteer_id, interval in _list_attendances(county, shift_id)
    ]
    return {
        "times": (shift["start"], shift["end"]),
        "attendances": sorted(attendances),
        "minutes": {row.id: account_of(county, row.id)["minutes"] for row in county.people},
    }


def _has_hours_outside_ledger(county, volunteer_id):
    """Return whether some of her minutes wait for a person, which the preview cannot know."""
    own = {"volunteer_id": volunteer_id}
    hours = county.db.hours
    return bool(hours["unidentified"].find_one(own) or hours["approvals"].find_one(own))


def _check_effect(county, body, preview, before, after):
    for volunteer_id, minutes in after["minutes"].items():
        gained = minutes - before["minutes"][volunteer_id]
        previewed = preview["differences"].get(volunteer_id, 0)
        if gained != previewed and not _has_hours_outside_ledger(county, volunteer_id):
            detail = f"{county.label_of(volunteer_id)} gained {gained}, and not {previewed}."
            kind = "a correction changes other hours than its preview"
            county.report(Violation("The preview is the effect", kind, detail))
    [typed] = body["shifts"]
    if after["times"] != tuple(datetime.fromisoformat(typed[name]) for name in ("start", "end")):
        county.report(Violation("Round trip", "a corrected shift does not have the typed times"))
    for line in preview["lines"]:
        times = [datetime.fromisoformat(line[name]) for name in ("check_in_at", "check_out_at")]
        if ((line["volunteer_id"], *times) in after["attendances"]) == line["is_absent"]:
            kind = "a corrected attendance does not read back as typed"
            county.report(Violation("Round trip", kind, f"{line} in {after['attendances']}."))


def _is_undone_exactly(county, actor, shift_id):
    """Return False if the actor has a check-in, which her correction turns into a back-entry."""
    own = [row for key, row in _list_attendances(county, shift_id) if key == actor.id]
    return all(interval["checked_in_by"] == "back_entry" for interval in own)


@feature.action(weight=5)
def correct_and_undo(county, turn):
    shift, actor, body = _pick_correction(county, turn)
    is_undone = turn.chance("undone")
    county.bus.settle(all_jobs=True)
    is_exact = _is_undone_exactly(county, actor, shift.id)
    before = _read_state(county, shift.id)
    preview = county.call(actor, f"{_ROUTE}/preview", **body)
    batch = note_batch(
        county, county.call(actor, _ROUTE, fingerprint=preview["fingerprint"], **body)
    )
    county.bus.settle()
    is_waiting = batch["status"] == "sent" and not batch["decides_alone"]
    if is_waiting and _read_state(county, shift.id) != before:
        county.report(Violation("Still true", "a correction is in effect before its approval"))
    if not approve_correction(county, batch):
        return
    _check_effect(county, body, preview, before, _read_state(county, shift.id))
    if not is_undone:
        return
    undoing = note_batch(county, county.call(actor, f"{_ROUTE}/{batch['batch_id']}/undo"))
    if (
        approve_correction(county, undoing)
        and is_exact
        and (after := _read_state(county, shift.id)) != before
    ):
        kind = "undoing a correction does not restore its shift"
        county.report(Violation("Undo restores", kind, f"{before} became {after}."))


@feature.action(weight=2)
def lengthen_before_recording(county, turn):
    organiser, organisation = pick_host(county, turn)
    person = pick_volunteer(county, turn)
    way = turn.pick("recorded by", ("accepting her at the door", "the ending"))
    turn.say(f"{organiser} lengthens a past shift, and then records {person} by {way}")
    start = county.from_now(minutes=5).replace(second=0, microsecond=0)
    activity = publish(county, organiser, organisation, shifts=[build_shift(start, hours=1)])
    [shift] = activity["shifts"]
    route = f"shifts/{shift['shift_id']}"
    if way == "the ending":
        sign_up = county.call(person, f"POST {route}/sign-ups")
    else:
        digits = county.call(organiser, f"GET {route}/code")["digits"]
        role_id = shift["roles"][0]["role_id"]
        sign_up = county.call(person, "POST check-ins/join", digits=digits, role_id=role_id)
    county.wait_until(start + 4 * _HOUR)
    county.bus.settle()
    colleagues = responsible(county, "coordinator", organisation.id, organiser.id)
    times = {"shift_id": shift["shift_id"], "end": (start + 4 * _HOUR).isoformat()}
    note_batch(county, county.call(organiser, _ROUTE, shifts=[times]))
    county.bus.settle()
    ending = {}
    if way == "the ending":
        ending["times"] = [{"sign_up_id": sign_up["sign_up_id"], "check_in_at": start.isoformat()}]
    else:
        county.call(organiser, f"POST sign-ups/{sign_up['sign_up_id']}/accept")
    county.call(organiser, f"POST activities/{activity['activity_id']}/end", **ending)
    departures = [row["check_out_at"] for _, row in _list_attendances(county, shift["shift_id"])]
    has_colleague = any(county.holder(other) is not organiser for other in colleagues)
    if has_colleague and any(departure > start + _HOUR for departure in departures):
        kind = "an organiser alone credits time that she added to a past shift"
        county.report(Violation("No gain", kind, f"{organiser} for {person}."))
