"""The order of decisions does not matter: an approval gives what a new request would give now.

Before a probed approval is sent, a copy of the county rejects the waiting request, submits it again
and approves that. The real approval must then leave the same balances and rules, or be refused with
a conflict that names its cause.

There is nothing to compare if the copy cannot do so, for example because the time for submitting
has passed, or its author has left.
"""

from collections.abc import Callable
from datetime import timedelta
from hashlib import sha256

from tests.simulation.county import County, Refused, Reply
from tests.simulation.features.ledger import Uploads, run_import, upload
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import Request, Send
from tests.simulation.laws.snapshots import Snapshot
from tests.simulation.violations import Violation

LAW = "The order of decisions does not matter"
_REASON = "重新提交"
_PROOF = b"%PDF-1.4 signed attendance sheet"
_RULE_DAYS_AHEAD = 8  # by then, every change that an action has proposed is in force


class NotComparable(Exception):
    """Raised when a new request would not be the same request."""


class NeedsAnswer(Exception):
    """Raised when a file, uploaded now, would stop at a question."""


def _find(county: County, collection: str, request: Request) -> dict:
    [key] = request.ids.values()
    if not (record := county.db.hours[collection].find_one({"_id": key})):
        raise NotComparable
    return record


def _times(record: dict) -> dict[str, str]:
    return {name: record[name].isoformat() for name in ("check_in_at", "check_out_at")}


def _author(county: County, volunteer_id: str):
    return county.holder(county.person(volunteer_id))


def _repeat_import(county: County, request: Request) -> None:
    import_id = request.ids["import_id"]
    record = county.db.volunteers["hour_imports"].find_one({"_id": import_id})
    file = county.notes(Uploads).by_job.get(import_id)
    if not (record and file) or record["decisions"]:  # only the first approver's rows are left
        raise NotComparable
    county.call(request.person, f"POST imports/hours/{import_id}/reject", reason=_REASON)
    county.bus.settle()
    try:
        author = _author(county, file.by)
        job = run_import(county, author, "hours", file.name, file.content, **file.form)
    except Refused as refusal:
        keys = [question["key"] for question in refusal.reply.data.get("questions", ())]
        if any(key.startswith("repeats ") or key.endswith("balances") for key in keys):
            raise NeedsAnswer from None
        raise
    # A new upload counts as the latest, so an older summary would not be the same request.
    if any(warning["kind"] == "balance_exists" for warning in job["summary"]["warnings"]):
        raise NotComparable
    if county.db.volunteers["hour_imports"].find_one({"_id": job["id"]}):
        county.call(request.person, f"POST imports/hours/{job['id']}/approve", **request.body)


def _repeat_back_entry(county: County, request: Request) -> None:
    entry = _find(county, "back_entries", request)
    county.call(request.person, f"POST back-entries/{entry['_id']}/decline", reason=_REASON)
    county.bus.settle()
    author = _author(county, entry["filed_by"])
    body = {name: entry[name] for name in ("shift_id", "volunteer_id", "reason")} | _times(entry)
    path = f"back-entries/{county.call(author, 'POST back-entries', **body)['back_entry_id']}"
    upload(county, author, f"{path}/proof", "proof.pdf", _PROOF)
    county.call(request.person, f"POST {path}/approve", proof_sha256=sha256(_PROOF).hexdigest())


def _repeat_correction(county: County, request: Request) -> None:
    record = _find(county, "corrections", request)
    if request.body["decision"] != "accept" or not record["check"]:
        raise NotComparable
    decline = {"decision": "decline", "reason": _REASON}
    county.call(request.person, f"POST corrections/{record['_id']}/decide", **decline)
    county.bus.settle()
    subject = "journal_id" if record["journal_id"] else "shift_id"
    body = {subject: record[subject], "text": _REASON, **_times(record)}
    created = county.call(_author(county, record["volunteer_id"]), "POST corrections", **body)
    path = f"corrections/{created['correction_id']}"
    county.call(_author(county, record["check"]["by"]), f"POST {path}/check", finding=_REASON)
    county.call(request.person, f"POST {path}/decide", **request.body)


def _as_past_correction(batch: dict, entries: list[dict]) -> dict:
    """Return the request that asks for the same times and people as a waiting correction."""
    shifts = {entry["shift_id"]: {"shift_id": entry["shift_id"]} for entry in entries}
    for move in batch["moved_shifts"]:
        times = {name: move[name].isoformat() for name in ("start", "end")}
        shifts[move["shift_id"]] = {"shift_id": move["shift_id"], **times}
    lines = []
    for entry in entries:
        if "corrects" not in entry:
            seat = {name: entry[name] for name in ("shift_id", "volunteer_id")}
            lines.append(seat | _times(entry))
        elif entry["corrects"]["action"] == "remove":
            lines.append({"attendance_id": entry["corrects"]["attendance_id"], "is_absent": True})
        else:
            lines.append({"attendance_id": entry["corrects"]["attendance_id"], **_times(entry)})
    return {"shifts": [*shifts.values()], "lines": lines}


def _repeat_batch(county: County, request: Request) -> None:
    batch = _find(county, "back_entry_batches", request)
    if request.body.get("strike") or batch["status"] != "filed":
        raise NotComparable
    if county.db.hours["back_entries"].find_one({"_id": batch["_id"]}):
        raise NotComparable  # it was submitted by itself, and a sheet has other checks
    query = {"batch_id": batch["_id"], "status": "filed"}
    lines = [
        {"shift_id": line["shift_id"], "volunteer_id": line["volunteer_id"], **_times(line)}
        for line in county.db.hours["back_entries"].find(query)
    ]
    submission = "POST attendances/batches"
    body = {"lines": lines}
    if "moved_shifts" in batch:
        submission = "POST attendances/corrections"
        body = _as_past_correction(batch, [*county.db.hours["back_entries"].find(query)])
    route = f"POST back-entries/batches/{batch['_id']}/decline"
    county.call(request.person, route, reason=_REASON)
    county.bus.settle()
    author = _author(county, batch["filed_by"])
    created = county.call(author, submission, **body, reason=_REASON)
    county.bus.settle()
    path = f"back-entries/batches/{created['batch_id']}"
    proof = county.call(request.person, f"GET {path}")["proof_sha256"]
    county.call(request.person, f"POST {path}/approve", proof_sha256=proof)


def _repeat_rule_change(county: County, request: Request) -> None:
    row = _find(county, "rules", request)
    if row.get("confirmed") or row.get("taken_back"):
        raise NotComparable
    county.call(request.person, f"DELETE rules/{row['_id']}")
    body = {name: row[name] for name in ("organisation_id", "from", "values")}
    created = county.call(_author(county, row["by"]), "POST rules", **body)
    county.call(request.person, f"POST rules/{created['row_id']}/confirm")


def _repeat_simulation(county: County, request: Request) -> None:
    trial = _find(county, "trials", request)
    if trial["state"] != "counted":
        raise NotComparable
    body = {name: trial[name] for name in ("organisation_id", "from", "to", "values")}
    created = county.call(_author(county, trial["by"]), "POST rules/trials", **body)
    county.bus.settle(all_jobs=True)
    county.call(request.person, f"POST rules/trials/{created['trial_id']}/apply", **request.body)


APPROVALS: dict[str, Callable[[County, Request], None]] = {
    "POST imports/hours/{import_id}/approve": _repeat_import,
    "POST back-entries/{key}/approve": _repeat_back_entry,
    "POST corrections/{key}/decide": _repeat_correction,
    "POST back-entries/batches/{batch_id}/approve": _repeat_batch,
    "POST rules/{row_id}/confirm": _repeat_rule_change,
    "POST rules/trials/{trial_id}/apply": _repeat_simulation,
}
"""Each approval, with the function that replaces its request by a new one and approves that."""


def check(county: County, request: Request, send: Send) -> Reply:
    """Send the approval, and compare its effect with that of a new request."""
    if request.operation not in APPROVALS:
        return send(request)
    county.bus.settle(all_jobs=True)
    before = _read_effects(county)
    try:
        expected = _approve_afresh(county, request)
    except (NotComparable, Refused):
        return send(request)
    except NeedsAnswer:
        expected = before  # nothing may be credited until somebody has answered
    reply = send(request)
    if not reply.ok:
        return reply
    _finish_work(county)
    for path, detail in snapshots.find_differences(expected, _read_effects(county)):
        kind = f"{request.operation} gives other {path.partition('.')[0]} than a new request"
        county.report(Violation(LAW, kind, detail))
        break
    return reply


def _approve_afresh(county: County, request: Request) -> Snapshot:
    """Return the effects of a new request, and leave the county as it was."""
    with county.copy() as copy:
        APPROVALS[request.operation](copy, request)
        _finish_work(copy)
        return _read_effects(copy)


def _finish_work(county: County) -> None:
    """Let a recount start, which first waits for a few seconds, and deliver all events."""
    county.system.clock.advance(seconds=20)
    county.bus.settle(all_jobs=True)


def _read_effects(county: County) -> Snapshot:
    """Return everybody's hours and time credits, and each organisation's coming rules."""
    volunteers = {"_id": {"$regex": "^volunteer:"}, "minutes": {"$ne": 0}}
    book = county.system.contexts["hours"].store.rules.book()
    day = (county.now + timedelta(days=_RULE_DAYS_AHEAD)).date()
    organisations = county.db.volunteers["organisations"].find({}, ["path"])

    def read_minutes(collection: str) -> dict[str, int]:
        rows = county.db.hours[collection].find(volunteers, ["minutes"])
        return {row["_id"]: row["minutes"] for row in rows if "minutes" in row}

    return {
        "hours": read_minutes("accounts"),
        "time credits": read_minutes("purses"),
        "rules": {row["_id"]: book.rules_for(row["path"], day) for row in organisations},
    }
