"""Demo steps that adjust hours: back-entries, correction requests and objections.

A back-entry records hours afterwards, without a check-in. An objection challenges credited hours
during their public notice period.
"""

import io
from datetime import datetime

import segno

from deploy.demo.attendance import minutes
from deploy.demo.client import RequestFailed
from deploy.demo.sign_ups import roster
from deploy.demo.state import Actor, DemoActivity, DemoState
from deploy.demo.waiting import wait_for
from shared.json_types import JsonDict

_BACK_ENTRIES, _CORRECTIONS = 3, 2


def held_activities(stage: DemoState) -> list[DemoActivity]:
    """Return the activities that took place, latest first."""
    took_place = [activity for activity in stage.activities if not activity.cancelled]
    return sorted(took_place, key=lambda activity: str(activity.shifts[-1]["end"]), reverse=True)


def list_credits(stage: DemoState, actor: Actor) -> list[JsonDict]:
    """Return a volunteer's credits that have not been reversed, latest first."""
    entries: list[JsonDict] = stage.client.get("/api/v1/hours/me/statement", actor.token)["items"]
    reversed_ids = {entry["reverses"] for entry in entries}
    credit_entries = [
        entry for entry in entries if entry["kind"] == "credit" and entry["minutes"] > 0
    ]
    return [entry for entry in credit_entries if entry["journal_id"] not in reversed_ids]


def submit_back_entries(stage: DemoState) -> None:
    """Have organisers submit back-entries with proof, and the coordinator approve them."""
    absent = [
        (staged, shift, row)
        for staged in held_activities(stage)
        for shift in staged.shifts[-1:]
        for row in roster(stage, staged, shift["shift_id"], "no_show")
    ]
    stage.phases.all(
        "补录 back-entries", absent[:_BACK_ENTRIES], lambda args: _submit_back_entry(stage, *args)
    )


def _submit_back_entry(
    stage: DemoState, staged: DemoActivity, shift: JsonDict, row: JsonDict
) -> None:
    path, token = "/api/v1/back-entries", staged.organiser.token
    body = {
        "shift_id": shift["shift_id"],
        "volunteer_id": row["volunteer_id"],
        "check_in_at": shift["start"],
        "check_out_at": shift["end"],
        "reason": "手机没电，未能签到，现场照片为证",
    }
    key = f"late {row['sign_up_id']}"
    first = stage.client.send_ok("POST", path, body, token=token, key=key)
    stage.log.compare(key, first, stage.client.send_ok("POST", path, body, token=token, key=key))
    path += f"/{first['back_entry_id']}"
    proof = ("proof.png", _picture(key), "image/png")
    proven = stage.client.upload(f"{path}/proof", proof, token=token, key=f"proof {key}")
    seen = {"proof_sha256": proven["proof"]["sha256"]}
    refused = stage.client.send("POST", f"{path}/approve", seen, token=token)
    if refused.ok:
        raise RequestFailed("an organiser approved their own back-entry")
    stage.client.send_ok("POST", f"{path}/approve", seen, token=stage.coordinator, key=f"yes {key}")
    stage.log.count("back_entries")


def _picture(text: str) -> bytes:
    """Return a placeholder PNG."""
    buffer = io.BytesIO()
    segno.make(text).save(buffer, kind="png", scale=4)
    return buffer.getvalue()


def request_corrections(stage: DemoState) -> None:
    """Have volunteers request corrections, which organisers check and the coordinator accepts."""
    wrong: list[tuple[DemoActivity, Actor, JsonDict]] = []
    for staged in held_activities(stage):
        for actor in stage.actors:
            if actor is staged.organiser or len(wrong) >= _CORRECTIONS:
                continue
            entries = [entry for entry in list_credits(stage, actor) if _can_shorten(entry, staged)]
            wrong += [(staged, actor, entry) for entry in entries[:1]]
        if len(wrong) >= _CORRECTIONS:
            break
    stage.phases.all(
        "申请更正 request corrections", wrong, lambda args: _request_correction(stage, *args)
    )


def _can_shorten(entry: JsonDict, staged: DemoActivity) -> bool:
    """Check that the entry belongs to the activity and is long enough to shorten."""
    return bool(entry["activity_id"] == staged.activity_id and entry["minutes"] > 60)


def _request_correction(
    stage: DemoState, staged: DemoActivity, actor: Actor, entry: JsonDict
) -> None:
    left = datetime.fromisoformat(entry["check_out_at"]) - minutes(20)
    body = {
        "journal_id": entry["journal_id"],
        "check_in_at": entry["check_in_at"],
        "check_out_at": left.isoformat(),
        "text": "我提前二十分钟离开了，请更正。",
    }
    path = "/api/v1/corrections"
    filed = stage.client.send_ok("POST", path, body, token=actor.token, key=entry["journal_id"])
    path += f"/{filed['correction_id']}"
    finding = {"finding": "核对现场照片，情况属实。"}
    stage.client.send_ok("POST", f"{path}/check", finding, token=staged.organiser.token, key=path)
    verdict = {"decision": "accept", "reason": "情况属实"}
    stage.client.send_ok("POST", f"{path}/decide", verdict, token=stage.coordinator, key=path)
    stage.log.count("corrections")


def raise_objections(stage: DemoState) -> None:
    """Raise two objections during public notice; uphold one and dismiss the other."""
    wait_for(lambda: bool(_list_notice_entries(stage)), "credits in public notice")
    objections = filter(
        None,
        (_raise_objection(stage, entry["journal_id"]) for entry in _list_notice_entries(stage)),
    )
    cases = list(zip(("upheld", "dismissed"), objections, strict=False))  # stops after two
    stage.phases.all("异议 object", cases, lambda case: _decide(stage, *case))


def _list_notice_entries(stage: DemoState) -> list[JsonDict]:
    path = f"/api/v1/notices?organisation_id={stage.county_id}&limit=50"
    items: list[JsonDict] = stage.client.get(path, stage.coordinator)["items"]
    return [entry for entry in items if not entry["back_entered"]]


def _raise_objection(stage: DemoState, journal_id: str) -> JsonDict | None:
    """Raise an objection as the first eligible volunteer: another member of the organisation.

    Returns None if there is none, as may happen in a small village.
    """
    body = {"journal_id": journal_id, "reason": "当天没有看到她，请核实"}
    tries = (
        stage.client.send("POST", "/api/v1/objections", body, token=actor.token)
        for actor in stage.actors
    )
    return next((response.data for response in tries if response.ok), None)


def _decide(stage: DemoState, verdict: str, objection: JsonDict) -> None:
    path = f"/api/v1/objections/{objection['objection_id']}/decide"
    body = {"verdict": verdict, "reason": "已与负责人核实"}
    first = stage.client.send_ok("POST", path, body, token=stage.coordinator, key=path)
    again = stage.client.send_ok("POST", path, body, token=stage.coordinator, key=path)
    stage.log.compare(path, first, again)
    stage.log.count("objections")
    if verdict == "upheld":
        stage.log.taken_back.add(objection["journal_id"].rpartition("-")[0])
