"""The preview is the effect, for the previews that count sign-ups and have no fingerprint."""

from collections import Counter

from shared.storage.mongo import Document
from tests.simulation.county import County, Reply
from tests.simulation.laws.preview import (
    State,
    list_affected,
    read_state,
    report_mismatch,
    require_told,
)
from tests.simulation.laws.requests import Request, Send

_EDIT = "PATCH activities/{activity_id}"
_CLOSURE = "GET activities/impacts/organisation-closure/{organisation_id}"
_DISSOLUTION = "GET activities/impacts/team-dissolution/{team_id}"
_CALENDAR = "GET activities/impacts/calendar-change"
_EFFECTS = "POST activities/{activity_id}/effects"

ROUTES = (_CLOSURE, _DISSOLUTION, _CALENDAR, _EFFECTS)


def check(county: County, request: Request, send: Send) -> Reply:
    """Ask for the request's preview, send the request, and compare the two."""
    route = _find_preview(request)
    if route is None:
        return send(request)
    county.bus.settle(all_jobs=True)
    before = read_state(county, request)
    is_edit = request.operation.startswith(_EDIT)
    preview = county.send(request.person, route, **request.options if is_edit else {})
    reply = send(request)
    if not (preview.ok and reply.ok):
        return reply
    county.bus.settle()
    after = read_state(county, request)
    affected = _list_outcomes(before, after)
    people = {row["volunteer_id"] for _, row in affected}
    if is_edit:
        with_less_time = _find_people_with_earlier_deadline(before, after)
        require_told(county, request, with_less_time, before)
        actual = {"people": len(people | with_less_time)}
    else:
        outcomes = Counter(outcome for outcome, _ in affected)
        actual = {name: outcomes[name] for name in ("cancelled", "restored", "flagged")}
        actual["notified"] = len(people)
    for name, count in actual.items():
        if preview.data[name] != count:
            report_mismatch(county, request, name, f"It counted {preview.data[name]} of {count}.")
    return reply


def _find_preview(request: Request) -> str | None:
    operation = request.operation
    body = request.body
    if operation in (_EDIT, f"{_EDIT}/series"):
        return f"{_EFFECTS.format_map(request.ids)}?series={operation != _EDIT}"
    if operation == "PATCH organisations/{organisation_id}" and body.get("status") == "closed":
        return _CLOSURE.format_map(request.ids)
    if operation == "PATCH teams/{team_id}" and body.get("status") == "dissolved":
        return _DISSOLUTION.format_map(request.ids)
    if operation == "PUT calendar/days":
        return f"{_CALENDAR}?day={body['day']}&working={body['working']}"
    if operation == "DELETE calendar/days":
        return f"{_CALENDAR}?{request.route.partition('?')[2]}"
    return None


def _list_outcomes(before: State, after: State) -> list[tuple[str, Document]]:
    """Return the affected sign-ups, including those whose unmet requirements have changed."""
    flagged = [
        ("flagged", row)
        for key, row in after.sign_ups.items()
        if key in before.sign_ups and row.get("unmet", []) != before.sign_ups[key].get("unmet", [])
    ]
    return [*list_affected(before, after), *flagged]


def _find_people_with_earlier_deadline(before: State, after: State) -> set[str]:
    """Return the ids of those who hold a place and must now cancel it earlier."""
    return {
        row["volunteer_id"]
        for key, row in after.sign_ups.items()
        if (old := before.sign_ups.get(key))
        and old["status"] == "accepted"
        and row["withdrawal_minutes"] > old["withdrawal_minutes"]
    }
