"""Volunteers request corrections, organisers submit back-entries, and second people decide.

Checks that each open request is on the list of the most local person who may handle it, and that
only its author and the organisers responsible read its text.
"""

from datetime import timedelta
from hashlib import sha256
from operator import itemgetter

from tests.simulation.feature import Feature
from tests.simulation.features.duties import (
    Lists,
    accounts_of,
    act,
    has_changed,
    has_role,
    pick_actor,
    responsible,
)
from tests.simulation.features.ledger import active_credits, labelled, upload
from tests.simulation.features.programme import find_shifts

feature = Feature(needs=["hours"])

_PROOF = b"%PDF-1.4 signed attendance sheet"
_OPEN = {"status": {"$in": ["filed", "checked"]}}
_KINDS = {"corrections": "correction", "back-entries": "back-entry"}


def _open_requests(county, path):
    return labelled(county, path.replace("-", "_"), **_OPEN)


def _pick_request(county, turn):
    rows = [(path, row) for path in _KINDS for row in _open_requests(county, path)]
    return turn.pick("request", rows, lambda pair: str(pair[1]))


def _past_shifts(county):
    return [row for row in find_shifts(county) if row["end"] <= county.now]


def _times(turn, start, end):
    late = turn.pick("minutes late", (30, 0, 60))
    check_in = start + timedelta(minutes=late)
    return {"check_in_at": check_in.isoformat(), "check_out_at": end.isoformat()}


def _request_correction(county, person, organisation_id, **body):
    authors = accounts_of(county, person.id)

    def may_read(county, reader):
        is_author = reader.id in accounts_of(county, *authors)
        return is_author or has_role(county, reader, "organiser", organisation_id)

    text = county.private_text("a correction request", person, may_read)
    key = county.call(person, "POST corrections", text=text, **body)["correction_id"]
    if key not in county.memory.labels:
        county.add("correction", key)


@feature.action(weight=2)
def dispute_entry(county, turn):
    credit = turn.pick("credit", active_credits(county))
    times = _times(turn, credit["shift_start"], credit["shift_end"])
    person = county.person(credit["volunteer_id"])
    turn.say(f"{person} requests a correction of {credit}")
    body = {"journal_id": credit["_id"], **times}
    _request_correction(county, person, credit["organisation_id"], **body)


@feature.action()
def ask_for_overtime(county, turn):
    credit = turn.pick("credit", active_credits(county))
    departure = credit["shift_end"] + timedelta(minutes=turn.pick("minutes", (30, 90)))
    person = county.person(credit["volunteer_id"])
    turn.say(f"{person} asks for time beyond the end of {credit}")
    times = {
        "check_in_at": credit["check_in_at"].isoformat(),
        "check_out_at": departure.isoformat(),
    }
    body = {"journal_id": credit["_id"], "has_overtime": True, **times}
    _request_correction(county, person, credit["organisation_id"], **body)


@feature.action()
def claim_missing_entry(county, turn):
    shift, person = turn.pick("shift", _past_shifts(county)), turn.pick("person", county.volunteers)
    times = _times(turn, shift["start"], shift["end"])
    turn.say(f"{person} requests hours for {shift}")
    body = {"shift_id": shift.id, **times}
    _request_correction(county, person, shift.activity["organisation_id"], **body)


@feature.action(weight=2)
def submit_back_entry(county, turn):
    shift, person = turn.pick("shift", _past_shifts(county)), turn.pick("person", county.volunteers)
    staff = responsible(county, "organiser", shift.activity["organisation_id"], person.id)
    actor, times = turn.pick("actor", staff), _times(turn, shift["start"], shift["end"])
    has_proof = not turn.chance("without proof", 0.1)
    turn.say(f"{actor} submits back-entry {county.step_number} for {person} in {shift}")
    body = {"shift_id": shift.id, "volunteer_id": person.id, "reason": "手机没电", **times}
    created = act(county, actor, "POST back-entries", "a past shift", lambda: True, **body)
    if (key := created["back_entry_id"]) not in county.memory.labels:
        county.add("back-entry", key)
    if has_proof:
        upload(county, actor, f"back-entries/{key}/proof", "proof.pdf", _PROOF)


@feature.action()
def amend_request(county, turn):
    path, request = _pick_request(county, turn)
    author, url = county.holder(county.person(request["filed_by"])), f"{path}/{request['_id']}"
    if turn.chance("withdraws"):
        turn.say(f"{author} withdraws {request}")
        county.call(author, f"POST {url}/withdraw")
    else:
        turn.say(f"{author} adds proof to {request}")
        upload(county, author, f"{url}/proof", "proof.pdf", _PROOF)


def _handlers(county, path, request):
    """Return who may take the next step, and the route of the list that should show it to them."""
    involved = [request["volunteer_id"], request["filed_by"]]
    if path == "corrections" and request["status"] == "filed":
        staff = responsible(county, "organiser", request["organisation_id"], *involved)
        return staff, f"{path}?status=filed&limit=200"
    involved.append((request.row.get("check") or {}).get("by"))
    staff = responsible(county, "coordinator", request["organisation_id"], *involved)
    is_ready = path == "corrections" or request["proof"]
    return staff, f"{path}?{'waiting=true' if is_ready else 'status=filed'}&limit=200"


def _lists(county, path):
    return Lists(county, itemgetter(f"{_KINDS[path].replace('-', '_')}_id"))


def _next_step(turn, path, request):
    """Return a verb, its route's last segment and the body."""
    if path == "corrections" and request["status"] == "filed":
        return "checks", "check", {"finding": "已核对签到表"}
    is_rejected = turn.chance("rejects", 0.25)
    verb, body = "rejects" if is_rejected else "approves", {"reason": "已经核实"}
    if path == "corrections":
        return verb, "decide", body | {"decision": "decline" if is_rejected else "accept"}
    if is_rejected:
        return verb, "decline", body
    return verb, "approve", {"proof_sha256": sha256(_PROOF).hexdigest()}


@feature.action(weight=6)
def handle_request(county, turn):
    path, request = _pick_request(county, turn)
    staff, list_route = _handlers(county, path, request)
    actor, (verb, segment, body) = pick_actor(county, turn, staff), _next_step(turn, path, request)
    turn.say(f"{actor} {verb} {request}")

    def is_entitled():
        is_to_do = "waiting" in list_route
        return actor in staff or (
            is_to_do and _lists(county, path).shows(actor, list_route, request["_id"])
        )

    route = f"POST {path}/{request['_id']}/{segment}"
    act(county, actor, route, f"a {_KINDS[path]}", is_entitled, **body)


@feature.check
def requests_are_listed(county):
    for path, noun in _KINDS.items():
        requests = _open_requests(county, path)
        if requests and has_changed(county, path, requests):
            lists, kind = _lists(county, path), f"an open {noun} is not on its handler's list"
            for request in requests:
                staff, route = _handlers(county, path, request)
                yield from lists.check(staff, route, request["_id"], kind, request)
