"""Demo steps after the last shift that change hours: corrections, back-entries and objections."""

from datetime import datetime, timedelta
from functools import partial
from itertools import islice

from deploy.county import actions
from deploy.county.client import RequestFailed
from deploy.county.users import User
from deploy.county.waiting import LONG_TIMEOUT_SECONDS, wait_for
from deploy.demo.rewards_and_certificates import count_superseded
from deploy.demo.state import DemoActivity, DemoCounty
from shared.json_types import JsonDict

_MAX_CORRECTED = 20
_MAX_VOIDED = 3
_MAX_REVERSED = 3
_BACK_ENTRIES = 3
_CORRECTIONS = 2


def close_season(county: DemoCounty) -> None:
    """Advance the clock past the last shift and wait for automatic check-outs and no-shows."""
    last = max(
        actions.times_of(shift)[1] for activity in county.activities for shift in activity.shifts
    )
    county.clock.move_to(last + timedelta(minutes=90))
    with county.phases.phase("自动签退 automatic check-out", 1) as advance:
        wait_for(
            lambda: _nothing_open(county),
            "forgotten check-outs and no-shows",
            seconds=LONG_TIMEOUT_SECONDS,
        )
        advance(1)


def _nothing_open(county: DemoCounty) -> bool:
    rows = county.databases.activities["sign_ups"]
    now = county.clock.now()
    late = {"closes_at": {"$lt": now}}
    left = rows.count_documents({"open.at": {"$exists": True}, **late}, limit=1)
    absent = {"status": "accepted", "first_in_at": None, "unrecorded": None, **late}
    return not left and not rows.count_documents(absent, limit=1)


def correct_attendances(county: DemoCounty) -> None:
    """Have organisers correct automatic check-outs and void a few attendances."""
    forgotten = [
        (activity.organiser, attendance)
        for activity in county.held_activities
        for shift in activity.shifts
        for row in activity.roster(shift, "accepted")
        for attendance in row["attendances"]
        if attendance["checked_out_by"] == "system"
    ][:_MAX_CORRECTED]
    county.phases.map("更正 correct", forgotten, lambda args: _correct(county, *args))
    county.phases.map("作废 void", forgotten[:_MAX_VOIDED], lambda args: _void(county, *args))


def _correct(county: DemoCounty, organiser: User, attendance: JsonDict) -> None:
    """Move a check-out half an hour earlier, sending the request twice to test idempotency."""
    check_out = datetime.fromisoformat(attendance["check_out_at"]) - timedelta(minutes=30)
    check_in = datetime.fromisoformat(attendance["check_in_at"])
    body = {"reason": "本人说明提前离场", "check_out_at": max(check_out, check_in).isoformat()}
    path = f"attendances/{attendance['attendance_id']}/correct"
    county.log.compare(path, organiser.post(path, body), organiser.post(path, body, keyed=False))
    county.log.count("corrected")


def _void(county: DemoCounty, organiser: User, attendance: JsonDict) -> None:
    body = {"reason": "经核实未参加", "void": True}
    organiser.post(f"attendances/{attendance['attendance_id']}/correct", body)
    county.log.count("voided")


def submit_back_entries(county: DemoCounty) -> None:
    """Have organisers submit back-entries with proof, and the coordinator approve them."""
    absent = [
        (activity.organiser, activity.shifts[-1], row["volunteer_id"])
        for activity in _latest_first(county)
        for row in activity.roster(activity.shifts[-1], "no_show")
    ][:_BACK_ENTRIES]
    county.phases.map("补录 back-entries", absent, lambda args: _back_enter(county, *args))


def _latest_first(county: DemoCounty) -> list[DemoActivity]:
    held = county.held_activities
    return sorted(held, key=lambda activity: str(activity.shifts[-1]["end"]), reverse=True)


def _back_enter(county: DemoCounty, organiser: User, shift: JsonDict, volunteer_id: str) -> None:
    submit = partial(actions.submit_back_entry, organiser, shift, volunteer_id)
    back_entry = county.log.send_twice(f"back-entry {shift['shift_id']} {volunteer_id}", submit)
    body = {"proof_sha256": actions.attach_proof(organiser, back_entry)["proof"]["sha256"]}
    path = f"back-entries/{back_entry['back_entry_id']}/approve"
    if organiser.send("POST", path, body, keyed=False).ok:
        raise RequestFailed("an organiser approved their own back-entry")
    county.coordinator.post(path, body)
    county.log.count("back_entries")


def request_corrections(county: DemoCounty) -> None:
    """Have volunteers request corrections, which organisers check and the coordinator accepts."""
    candidates = (
        (activity.organiser, volunteer, credit)
        for activity in _latest_first(county)
        for volunteer in county.volunteers
        if volunteer is not activity.organiser
        for credit in _long_credits(volunteer, activity)[:1]
    )

    def correct(organiser: User, volunteer: User, credit: JsonDict) -> None:
        correction_id = actions.request_correction(volunteer, credit)
        actions.check_correction(organiser, correction_id)
        verdict = {"decision": "accept", "reason": "情况属实"}
        county.coordinator.post(f"corrections/{correction_id}/decide", verdict)
        county.log.count("corrections")

    requests = islice(candidates, _CORRECTIONS)
    county.phases.map("申请更正 request corrections", requests, lambda args: correct(*args))


def _long_credits(volunteer: User, activity: DemoActivity) -> list[JsonDict]:
    """Return the volunteer's credits for the activity that are long enough to shorten."""
    return [
        credit
        for credit in actions.list_credits(volunteer)
        if credit["activity_id"] == activity.data["activity_id"] and credit["minutes"] > 60
    ]


def raise_objections(county: DemoCounty) -> None:
    """Raise two objections during public notice; uphold one and dismiss the other."""
    wait_for(lambda: bool(_list_notice_entries(county)), "credits in public notice")
    objections = filter(None, map(partial(_raise_objection, county), _list_notice_entries(county)))
    cases = list(zip(("upheld", "dismissed"), objections, strict=False))  # stops after two
    county.phases.map("异议 object", cases, lambda case: _decide(county, *case))


def _list_notice_entries(county: DemoCounty) -> list[JsonDict]:
    notices = county.coordinator.get(f"notices?organisation_id={county.organisation_id}&limit=50")
    return [entry for entry in notices["items"] if not entry["back_entered"]]


def _raise_objection(county: DemoCounty, entry: JsonDict) -> JsonDict | None:
    """Raise an objection as the first eligible volunteer: another member of the organisation.

    Returns None if there is none, as may happen in a small village.
    """
    body = {"journal_id": entry["journal_id"], "reason": "当天没有看到她，请核实"}
    responses = (
        volunteer.send("POST", "objections", body, keyed=False) for volunteer in county.volunteers
    )
    return next((response.data for response in responses if response.ok), None)


def _decide(county: DemoCounty, verdict: str, objection: JsonDict) -> None:
    path = f"objections/{objection['objection_id']}/decide"
    body = {"verdict": verdict, "reason": "已与负责人核实"}
    county.log.send_twice(path, partial(county.coordinator.post, path, body))
    county.log.count("objections")
    if verdict == "upheld":
        county.log.reversed_ids.add(objection["journal_id"].rpartition("-")[0])


def reverse_credits(county: DemoCounty) -> None:
    """Have the coordinator reverse a few credits, which invalidates certificates based on them."""
    candidates = (
        (volunteer, credit)
        for volunteer in county.participants
        for credit in actions.list_credits(volunteer)[:1]
    )

    def reverse(volunteer: User, credit: JsonDict) -> None:
        path = f"journals/{credit['journal_id']}/reverse"
        body = {"reason": "重复登记的活动"}
        county.log.send_twice(path, partial(county.coordinator.post, path, body))
        county.log.reversed_ids.add(credit["attendance_id"])
        count_superseded(county, volunteer.volunteer_id)

    reversals = islice(candidates, _MAX_REVERSED)
    county.phases.map("冲销 reverse", reversals, lambda args: reverse(*args))
