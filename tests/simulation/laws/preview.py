"""The preview is the effect: what a confirmation counts is what then happens."""

from collections import Counter
from dataclasses import dataclass

from shared.storage.mongo import Document
from tests.simulation.county import County, Reply
from tests.simulation.features.intentions import ACTIVE
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import DUTY, MONTH, Request, Send
from tests.simulation.violations import Violation

_VOID = "POST activities/{activity_id}/void"
_REVERSE = "POST imports/hours/{import_id}/reverse"
_DISCARD = f"POST {MONTH}/discard"
_SHOWN = ("start", "end", "address", "activity_title")

PREVIEWS = {
    f"PATCH {DUTY}": "preview",
    f"POST {DUTY}/end": "preview",
    f"POST {DUTY}/closures": "preview",
    f"DELETE {DUTY}/closures/{{closure_id}}": "reopen/preview",
    _DISCARD: "preview",
    "POST activities/{activity_id}/cancel": "preview",
    "POST activities/{activity_id}/series/cancel": "preview",
    "POST shifts/{shift_id}/cancel": "preview",
    _VOID: "preview",
    _REVERSE: "preview",
}
"""Each operation's preview, as the path that follows its own."""


@dataclass(frozen=True)
class State:
    """The active sign-ups by id, a duty's shifts, the credited minutes and the messages' ids."""

    sign_ups: dict[str, Document]
    shifts: dict[str, dict]
    minutes: int
    message_ids: list[str]


def check(county: County, request: Request, send: Send) -> Reply:
    """Preview the request, send it with the preview's fingerprint, and compare the two."""
    if request.operation not in PREVIEWS:
        return send(request)
    county.bus.settle()
    before = read_state(county, request)
    route = f"POST {request.path}/{PREVIEWS[request.operation]}"
    is_edit = request.operation in (f"PATCH {DUTY}", f"POST {DUTY}/closures")
    preview = county.send(request.person, route, json=request.body if is_edit else {})
    if preview.ok and request.body:
        request = request.with_body(request.body | {"fingerprint": preview.data["fingerprint"]})
    reply = send(request)
    if preview.ok != reply.ok:
        detail = f"The preview answers {preview.problem}, and the action {reply.problem}."
        report_mismatch(county, request, "whether it is refused", detail)
    elif reply.ok:
        county.bus.settle()
        _compare(county, request, preview.data, before)
    return reply


def read_state(county: County, request: Request) -> State:
    rows = county.db.activities["sign_ups"].find({"status": {"$in": ACTIVE}}, {"outbox": 0})
    accounts = county.db.hours["accounts"].find({"_id": {"$regex": "^volunteer:"}}, ["minutes"])
    return State(
        sign_ups={row["_id"]: row for row in rows},
        shifts=snapshots.read_shifts(county, request.ids.get("duty_id", "")),
        minutes=sum(account.get("minutes", 0) for account in accounts),
        message_ids=county.db.notifications["messages"].distinct("_id"),
    )


def _compare(county: County, request: Request, preview: dict, before: State) -> None:
    after = read_state(county, request)
    affected = list_affected(before, after)
    actual = Counter(outcome for outcome, _ in affected)
    actual["reversed_minutes"] = before.minutes - after.minutes
    actual["drafts_lost"] = len(_list_lost_drafts(before, after))
    people = {row["volunteer_id"] for _, row in affected}
    actual["notified"] = len(people)
    names = ["reversed_minutes", "drafts_lost", "cancelled", "changed", "restored", "notified"]
    if request.operation == _VOID:  # its shifts are over, so only those who lose hours matter
        names = ["reversed_minutes"]
        people = {row["volunteer_id"] for _, row in affected if _has_credit(row)}
    if request.operation == _REVERSE:  # it changes no sign-up, and is counted by its messages
        actual["notified"] = len(_list_told(county, before))
    for name in names:
        if preview[name] != actual[name]:
            report_mismatch(county, request, name, f"It counted {preview[name]} of {actual[name]}.")
    if people - {row["volunteer_id"] for row in preview["people"]}:
        report_mismatch(county, request, "people", "Somebody who is affected was not listed.")
    require_told(county, request, people, before)


def _list_told(county: County, before: State) -> list[str]:
    messages = county.db.notifications["messages"]
    return messages.distinct("volunteer_id", {"_id": {"$nin": before.message_ids}})


def require_told(county: County, request: Request, person_ids: set[str], before: State) -> None:
    """Require each of these people to have received a message since ``before``."""
    told = _list_told(county, before)
    for person in county.people:
        if person.id in person_ids and person.id not in told:
            report_mismatch(county, request, "who is told", f"{person} has no message.")


def list_affected(before: State, after: State) -> list[tuple[str, Document]]:
    affected = [
        ("restored", row) for key, row in after.sign_ups.items() if key not in before.sign_ups
    ]
    for key, row in before.sign_ups.items():
        if key not in after.sign_ups:
            affected.append(("cancelled", row))
        elif any(row[name] != after.sign_ups[key][name] for name in _SHOWN):
            affected.append(("changed", row))
    return affected


def _has_credit(sign_up: Document) -> bool:
    return any(row.get("credited") and not row["void"] for row in sign_up["intervals"])


def _list_lost_drafts(before: State, after: State) -> list[tuple[str, str, str]]:
    """Return the lost drafts. A drafted removal from a shift that is cancelled is not lost."""
    lost = snapshots.list_drafts(before.shifts) - snapshots.list_drafts(after.shifts)
    return [row for row in lost if row[2] == "drafted" or row[0] in after.shifts]


def report_mismatch(county: County, request: Request, subject: str, detail: str) -> None:
    kind = f"the preview of {request.operation} is wrong about {subject}"
    county.report(Violation("The preview is the effect", kind, detail))
