"""Undo restores: an action and its inverse leave everything the same.

A probed request is sent, undone and sent again, so that its action finds what it expects.
"""

import re
from collections.abc import Callable, Collection
from dataclasses import dataclass, replace

from services.hours.core.ledger.domain.merges import is_withheld, last_journals
from tests.simulation.cast import Person
from tests.simulation.county import County, Reply
from tests.simulation.features.duties import responsible
from tests.simulation.features.intentions import ACTIVE
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import DUTY, MONTH, REGISTER, ROW, Request, Send, build_request
from tests.simulation.laws.snapshots import Snapshot
from tests.simulation.violations import Violation

_REASON = {"reason": "操作有误"}
_BLAMES_THE_CLOCK = re.compile(r"\d+ (hours|minutes|days)|too late|expired", re.IGNORECASE)


def _always(_request: Request, _before: Snapshot) -> bool:
    return True


@dataclass(frozen=True)
class Inverse:
    """How an operation is undone, and what must then be the same.

    ``route`` is filled in from the request's path and body, its response and the snapshot.
    ``applies`` is false in a state from which the inverse is not meant to be an undo. ``actor``
    chooses who sends it.
    """

    route: str
    read: Callable[[County, Request], Snapshot]
    body: Callable[[Request, Reply, Snapshot], dict] = lambda *_: {}
    applies: Callable[[Request, Snapshot], bool] = _always
    ignored: Collection[str] = ()
    actor: Callable[[County, Request], Person | None] = lambda _, request: request.person


def _with_reason(*_) -> dict:
    return _REASON


# Activities


def _read_activity(county: County, request: Request) -> Snapshot:
    activity_id = request.ids.get("activity_id")
    if not activity_id:
        query = {"shifts.shift_id": request.ids["shift_id"]}
        activity_id = (county.db.activities["activities"].find_one(query) or {}).get("_id")
    return snapshots.read_activity(county, activity_id) | {"activity_id": activity_id}


def _read_voiding(county: County, request: Request) -> Snapshot:
    """Also note whether a credit is reversed: restoring leaves that attendance void, by design.

    A credit that a merge holds back is not reversed in this sense.
    """
    rows = county.db.activities["sign_ups"].find({"activity_id": request.ids["activity_id"]})
    keys = [item["attendance_id"] for row in rows for item in row["intervals"] if not item["void"]]
    query = {"attendance_id": {"$in": keys}, "kind": {"$in": ["credit", "reversal"]}}
    lasts = last_journals(county.db.hours["journals"].find(query)).values()
    has_reversal = any(last["kind"] == "reversal" and not is_withheld(last) for last in lasts)
    return _read_activity(county, request) | {"has_reversal": has_reversal}


def _is_published(_request: Request, before: Snapshot) -> bool:
    return before["activity"].get("status") == "published"


def _is_unattended(request: Request, before: Snapshot) -> bool:
    """Check that nobody has checked in, as postponing a shift checks her out for good."""
    return _is_published(request, before) and not before["hours"]


def _is_plain_edit(request: Request, before: Snapshot) -> bool:
    """Check that the edit can promote nobody, as a place that was announced is not taken back."""
    is_waiting = any(row["status"] == "waitlisted" for row in before["roster"].values())
    return _is_unattended(request, before) and not is_waiting


def _read_door(county: County, request: Request) -> Snapshot:
    row = county.db.activities["sign_ups"].find_one({"_id": request.ids["sign_up_id"]}) or {}
    door = snapshots.read(county, f"shifts/{row.get('shift_id')}/arrivals")
    return snapshots.read_activity(county, row.get("activity_id", "")) | {"door": door}


def _is_plain_answer(request: Request, before: Snapshot) -> bool:
    """Check that the answer lets nobody in, as the undo leaves her and anybody promoted a place."""
    rows = before["roster"].values()
    is_waiting = any(row["status"] in ("applied", "waitlisted") for row in rows)
    return request.body["same"] is not None and not is_waiting


_TAKE_BACK = Inverse(
    "POST activities/{activity_id}/take-back",
    _read_activity,
    applies=_is_published,
    ignored=["take_back_until"],
)
_ACTIVITIES = {
    "POST activities/{activity_id}/cancel": _TAKE_BACK,
    "POST shifts/{shift_id}/cancel": _TAKE_BACK,
    "PATCH activities/{activity_id}": replace(_TAKE_BACK, applies=_is_plain_edit),
    "POST activities/{activity_id}/void": Inverse(
        "POST activities/{activity_id}/restore",
        _read_voiding,
        _with_reason,
        applies=lambda _, before: not before["has_reversal"],
        ignored=["take_back_until"],
    ),
    "POST activities/{activity_id}/end": Inverse(
        "POST activities/{activity_id}/end/undo",
        _read_activity,
        applies=_is_published,
        ignored=["minutes_present", "take_back_until"],
    ),
    "POST activities/{activity_id}/close": Inverse(
        "POST activities/{activity_id}/reopen",
        _read_activity,
        applies=lambda _, before: before["activity"].get("status") == "ended",
    ),
    "POST sign-ups/{sign_up_id}/listed-match": Inverse(
        "POST sign-ups/{sign_up_id}/listed-match",
        _read_door,
        lambda *_: {"same": None},
        _is_plain_answer,
        ignored=["minutes_present"],
    ),
    "POST shifts/{shift_id}/roll-call/everyone": Inverse(
        "POST shifts/{shift_id}/roll-call/everyone/undo",
        _read_activity,
        lambda _, reply, __: {"at": reply.data["at"]},
        ignored=["minutes_present"],
    ),
}


# Duties


def _read_duty(county: County, request: Request) -> Snapshot:
    return snapshots.read_duty(county, request.ids["duty_id"])


def _has_no_draft(_request: Request, before: Snapshot) -> bool:
    """Check that there is no earlier draft, which a dropped day or a discarding would lose."""
    return "shifts" in before and not snapshots.list_drafts(before["shifts"])


def _is_latest_edit(request: Request, before: Snapshot) -> bool:
    """Check that the edit overwrites no later change, which one edit back could not restore."""
    from_day = request.body.get("from_day", "")
    overwrites = any(row["last_day"] >= from_day for row in before["duty"].get("earlier", ()))
    return _has_no_draft(request, before) and not overwrites


def _edit_back(request: Request, _reply: Reply, before: Snapshot) -> dict:
    return {key: before["duty"].get(key, value) for key, value in request.body.items()}


def _read_calendar(county: County, request: Request) -> Snapshot:
    shifts = {}
    for duty in county.things("duty"):
        shifts |= snapshots.read_shifts(county, duty.id)
    calendar = snapshots.read(county, f"calendar/{request.body['day'][:4]}")
    return {"calendar": calendar, "shifts": shifts}


def _is_new_entry(request: Request, before: Snapshot) -> bool:
    entered = [row["day"] for row in before["calendar"].get("days", ()) if row["reason"]]
    return request.body["day"] not in entered and _has_no_draft(request, before)


_DISCARD = Inverse(f"POST {MONTH}/discard", _read_duty, applies=_has_no_draft)
_DUTIES = {
    **{
        f"POST {MONTH}/{edit}": _DISCARD
        for edit in ("assignments", "removals", "copy", "fill", "swaps", "replacements")
    },
    f"POST {DUTY}/leave": Inverse(f"DELETE {DUTY}/leave/{{leave_id}}", _read_duty),
    f"POST {DUTY}/closures": Inverse(
        f"DELETE {DUTY}/closures/{{closure_id}}", _read_duty, applies=_has_no_draft
    ),
    f"PATCH {DUTY}": Inverse(f"PATCH {DUTY}", _read_duty, _edit_back, _is_latest_edit, ["earlier"]),
    f"POST {DUTY}/end": Inverse(
        f"PATCH {DUTY}",
        _read_duty,
        lambda _, __, before: {"ends_on": before["duty"]["ends_on"]},
        _has_no_draft,
    ),
    "PUT calendar/days": Inverse(
        "DELETE calendar/days?day={day}", _read_calendar, applies=_is_new_entry
    ),
}


# People and teams


def _read_profile(county: County, request: Request) -> Snapshot:
    return {"profile": snapshots.read(county, f"volunteers/{request.ids['volunteer_id']}")}


def _read_profile_and_places(county: County, request: Request) -> Snapshot:
    """Add her coming sign-ups, except where somebody waits for her place or depends on her."""
    volunteer_id = request.ids["volunteer_id"]
    sign_ups = county.db.activities["sign_ups"]
    places = {}
    query = {"volunteer_id": volunteer_id, "start": {"$gt": county.from_now(hours=2)}}
    for row in sign_ups.find(query | {"status": {"$in": ACTIVE}}):
        places[row["_id"]] = snapshots.read(county, f"sign-ups/{row['_id']}")
    shift_ids = sign_ups.distinct("shift_id", query)
    is_awaited = sign_ups.find_one({"shift_id": {"$in": shift_ids}, "status": "waitlisted"})
    family = {"$or": [{"_id": volunteer_id, "guardian": {"$ne": None}}]}
    family["$or"].append({"guardian_links.guardian_id": volunteer_id})
    has_family = county.db.volunteers["people"].find_one(family)
    is_alone = not (is_awaited or has_family)
    return _read_profile(county, request) | {"places": places, "is_alone": is_alone}


def _is_active(_request: Request, before: Snapshot) -> bool:
    """Check that she is active and has no role, as roles are granted anew after a return."""
    return before["profile"].get("status") == "active" and not before["profile"]["roles"]


def _read_team(county: County, request: Request) -> Snapshot:
    team_id = request.ids["team_id"]
    members = county.db.volunteers["people"].distinct("_id", {"team_ids": team_id})
    return {"team": snapshots.read(county, f"teams/{team_id}"), "members": sorted(members)}


def _is_plain_member(request: Request, before: Snapshot) -> bool:
    volunteer_id = request.ids["volunteer_id"]
    return volunteer_id in before["members"] and volunteer_id not in str(before["team"])


def _read_wallet(county: County, request: Request) -> Snapshot:
    volunteer_id = request.ids["volunteer_id"]
    paths = (f"currency/volunteers/{volunteer_id}", f"hours/volunteers/{volunteer_id}")
    return {path.partition("/")[0]: snapshots.read(county, path) for path in paths}


def _find_second_person(county: County, request: Request) -> Person | None:
    """Return a coordinator who may lift a freeze, which neither its author nor its subject may."""
    volunteer = county.person(request.ids["volunteer_id"])
    home_id = county.profile(volunteer)["organisation_id"]
    staff = responsible(county, "coordinator", home_id, volunteer.id, request.person.id)
    return staff[0] if staff else request.person


_MEMBER = "teams/{team_id}/members/{volunteer_id}"
_PEOPLE = {
    "POST volunteers/{volunteer_id}/suspend": Inverse(
        "POST volunteers/{volunteer_id}/return", _read_profile, _with_reason, _is_active
    ),
    "POST volunteers/{volunteer_id}/death": Inverse(
        "DELETE volunteers/{volunteer_id}/death",
        _read_profile_and_places,
        applies=lambda request, before: _is_active(request, before) and before["is_alone"],
    ),
    "POST hours/volunteers/{volunteer_id}/freeze": Inverse(
        "POST hours/volunteers/{volunteer_id}/unfreeze",
        _read_wallet,
        _with_reason,
        actor=_find_second_person,
    ),
    f"PUT {_MEMBER}": Inverse(
        f"DELETE {_MEMBER}",
        _read_team,
        applies=lambda request, before: request.ids["volunteer_id"] not in before["members"],
    ),
    f"DELETE {_MEMBER}": Inverse(f"PUT {_MEMBER}", _read_team, applies=_is_plain_member),
    "PATCH teams/{team_id}": Inverse(
        "PATCH teams/{team_id}",
        _read_team,
        lambda _, __, before: {"status": before["team"]["status"]},
        lambda request, _: request.body.keys() == {"status"},
    ),
}


# Records of the registers


def _read_record(county: County, request: Request) -> Snapshot:
    return {"record": snapshots.read(county, request.path.rpartition("/")[0], request.person)}


def _read_plan(county: County, request: Request) -> Snapshot:
    query = request.route.partition("?")[2]
    return {"text": snapshots.read(county, f"plans/{request.ids['year']}/text?{query}")}


def _read_report(county: County, request: Request) -> Snapshot:
    query = request.route.partition("?")[2]
    path = f"reports/{request.ids['year']}?{query}"
    return {"report": snapshots.read(county, path, request.person)}


def _read_trainings(county: County, request: Request) -> Snapshot:
    county.bus.settle(all_jobs=True)  # a job moves a training that a merged duplicate got late
    row = county.db.hours["trainings"].find_one({"_id": request.ids["key"]}) or {}
    return {
        "trainings": snapshots.read(county, f"trainings?volunteer_id={row.get('volunteer_id')}")
    }


_REOPENED = {
    "awards/{key}": ["close"],
    "calls/{key}": ["drop", "finish"],
    "committee-duties/{key}": ["void"],
    "committee-members/{key}": ["leave", "void"],
    "committee-terms/{key}": ["end", "void"],
    "expenses/{key}": ["take_back"],
    "indicators/{key}": ["retire"],
    "monitored-indicators/{key}": ["void"],
    "places/{key}": ["leave", "void"],
    "projects/{key}": ["drop"],
    "reported/{key}": ["take_back"],
    "tasks/{key}": ["drop", "finish"],
    "venue-types/{key}": ["retire"],
    REGISTER: ["retire"],
    ROW: ["end", "void"],
}
_BLOCK = "plans/{year}/blocks/{block_id}"
_RECORDS = {
    **{
        f"POST {record}/{step}": Inverse(
            f"POST {record}/reopen",
            _read_record,
            applies=lambda _, before: before["record"].get("status") != "ended",
            ignored=["reopened"],
        )
        for record, steps in _REOPENED.items()
        for step in steps
    },
    "POST trainings/{key}/revoke": Inverse(
        "POST trainings/{key}/reinstate", _read_trainings, _with_reason, ignored=["reinstated"]
    ),
    "POST reports/{year}/send": Inverse("POST reports/{year}/take-back?{query}", _read_report),
    f"DELETE {_BLOCK}": Inverse(f"POST {_BLOCK}/restore?{{query}}", _read_plan),
}

INVERSES: dict[str, Inverse] = _ACTIVITIES | _DUTIES | _PEOPLE | _RECORDS


def check(county: County, request: Request, send: Send, *, with_interlude: bool) -> Reply:
    """Send the request, undo it, compare, and send it again."""
    inverse = INVERSES.get(request.operation)
    if not inverse:
        return send(request)
    county.bus.settle()
    before = inverse.read(county, request)
    reply = send(request)
    if not (reply.ok and inverse.applies(request, before)):
        return reply
    county.bus.settle()
    if not any(snapshots.find_differences(before, inverse.read(county, request))):
        return reply  # the inverse would undo an earlier action
    undoing = _build_inverse(county, request, inverse, reply, before)
    if with_interlude:
        _act_in_between(county, request, undoing)
    if not _undo(county, undoing, send):
        return reply
    county.bus.settle()
    require_same(county, request.operation, before, inverse.read(county, request), inverse.ignored)
    return _repeat(county, request)


def require_same(
    county: County, action: str, before: Snapshot, after: Snapshot, ignored: Collection[str] = ()
) -> None:
    """Report the first difference between the states before an action and after its undo."""
    for path, detail in snapshots.find_differences(before, after, ignored):
        county.report(Violation("Undo restores", f"undoing {action} changes {path}", detail))
        return


def _build_inverse(
    county: County, request: Request, inverse: Inverse, reply: Reply, before: Snapshot
) -> Request:
    response = reply.data if isinstance(reply.data, dict) else {}
    values = before | response | request.body | request.ids
    route = inverse.route.format_map(values | {"query": request.route.partition("?")[2]})
    actor = inverse.actor(county, request)
    return build_request(county, actor, route, json=inverse.body(request, reply, before))


def _undo(county: County, undoing: Request, send: Send) -> bool:
    """Send the inverse. Seconds after the action, its refusal must not blame a time limit."""
    reply = send(undoing)
    if reply.status == 422 and "reason" in str(reply.data.get("errors")):
        reply = send(undoing.with_body(_REASON))
    if not reply.ok and _BLAMES_THE_CLOCK.search(reply.data.get("detail", "")):
        kind = f"{undoing.operation} is refused at once for a time limit"
        county.report(Violation("Undo restores", kind, reply.data["detail"]))
    return reply.ok


def _act_in_between(county: County, request: Request, undoing: Request) -> None:
    """Do something that leaves the record as it is. An ended activity is voided and restored."""
    if request.operation != "POST activities/{activity_id}/end":
        county.send(county.administrator, "POST messages/read-all")
        county.bus.settle(all_jobs=True)
        return
    path = f"activities/{request.ids['activity_id']}"
    if county.send(county.administrator, f"POST {path}/void", json=_REASON).ok:
        county.bus.settle()
        _undo(county, undoing, lambda row: county.send(row.person, row.route, **row.options))
        county.send(county.administrator, f"POST {path}/restore", json=_REASON)
        county.bus.settle()


def _repeat(county: County, request: Request) -> Reply:
    """Send the request again, without the preconditions that its first run has used up."""
    options = dict(request.options)
    if "fingerprint" in request.body:
        options["json"] = request.body | {"fingerprint": None}
    if "If-Match" in options.get("headers", {}):
        revision = snapshots.read(county, request.path).get("revision")
        options["headers"] = {"If-Match": f'"{revision}"'}
    return county.send(request.person, request.route, **options)
