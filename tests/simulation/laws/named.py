"""Only what was named: a change from a date, or to one day or person, leaves the rest the same."""

from collections.abc import Callable, Iterator
from datetime import datetime, timedelta

from tests.simulation.county import County, Reply
from tests.simulation.laws import snapshots
from tests.simulation.laws.requests import DUTY, MONTH, Request, Send
from tests.simulation.laws.snapshots import local_day
from tests.simulation.violations import Violation

Shifts = dict[str, dict]
Scope = Callable[[Request, dict], bool]

_EDIT = f"PATCH {DUTY}"
_MERGE = "POST volunteers/{volunteer_id}/merge"
_PERSON_FIELDS = ("volunteer_id", "other_volunteer_id", "replacement_id")
# These follow from the whole month, such as a person's number of shifts in it.
_DERIVED = ("gap", "problem", "is_standing")


def _is_from_day(request: Request, shift: dict) -> bool:
    return str(local_day(shift["start"])) >= request.body.get("from_day", "")


def _is_in_period(request: Request, shift: dict) -> bool:
    starts_in_time = str(local_day(shift["start"])) <= request.body["last_day"]
    return starts_in_time and str(local_day(shift["end"])) >= request.body["first_day"]


def _is_named_shift(request: Request, shift: dict) -> bool:
    is_repeated = request.body.get("onwards") or request.body.get("repeat", "once") != "once"
    named = (request.body["shift_id"], request.body.get("other_shift_id"))
    return is_repeated or shift["shift_id"] in named


SCOPES: dict[str, Scope] = {
    _EDIT: _is_from_day,
    f"POST {DUTY}/closures": _is_in_period,
    f"POST {DUTY}/leave": _is_in_period,
    f"POST {MONTH}/assignments": _is_named_shift,
    f"POST {MONTH}/removals": _is_named_shift,
    f"POST {MONTH}/replacements": _is_named_shift,
    f"POST {MONTH}/swaps": _is_named_shift,
    "PATCH activities/{activity_id}": (
        lambda request, shift: shift["activity_id"] == request.ids["activity_id"]
    ),
    "POST activities/{activity_id}/cancel": (
        lambda request, shift: shift["activity_id"] == request.ids["activity_id"]
    ),
    "POST shifts/{shift_id}/cancel": (
        lambda request, shift: shift["shift_id"] == request.ids["shift_id"]
    ),
}
"""For each operation, whether a request names a duty's shift."""


def check(county: County, request: Request, send: Send) -> Reply:
    """Send the request, and compare what it did not name."""
    if request.operation == _MERGE:
        return _check_merge(county, request, send)
    duty_id = _find_duty_id(county, request) if request.operation in SCOPES else None
    if not duty_id:
        return send(request)
    county.bus.settle()
    duty = snapshots.read(county, f"schedule/duties/{duty_id}")
    before = snapshots.read_shifts(county, duty_id)
    reply = send(request)
    if reply.ok:
        county.bus.settle()
        after = snapshots.read_shifts(county, duty_id)
        faults = list(_compare_others(request, before, after))
        if request.operation == _EDIT:
            faults += _compare_own_settings(request, duty, before, after)
            faults += _compare_people(before, after)
        for subject, detail in faults:
            _report(county, request, subject, detail)
    return reply


def _find_duty_id(county: County, request: Request) -> str | None:
    if "duty_id" in request.ids:
        return request.ids["duty_id"]
    by_id = {"_id": request.ids.get("activity_id", "")}
    by_shift = {"shifts.shift_id": request.ids.get("shift_id", "")}
    activity = county.db.activities["activities"].find_one({"$or": [by_id, by_shift]})
    return (activity or {}).get("duty_id")


def _compare_others(request: Request, before: Shifts, after: Shifts) -> Iterator[tuple[str, str]]:
    is_named = SCOPES[request.operation]
    people = {request.body[name] for name in _PERSON_FIELDS if request.body.get(name)}
    for key, shift in before.items():
        if not is_named(request, shift):
            for path, detail in snapshots.find_differences(shift, after.get(key), _DERIVED):
                yield f"{path or 'the existence'} of another shift", detail
        elif people and key in after:
            seats = (shift["people"], after[key]["people"])
            for _, detail in snapshots.find_differences(*seats, [*_DERIVED, *people]):
                yield "another person's place", detail


def _compare_own_settings(
    request: Request, duty: dict, before: Shifts, after: Shifts
) -> Iterator[tuple[str, str]]:
    """Compare each shift's date, and whatever the edit omits or was set for that day alone."""
    periods = [duty, *(period["settings"] for period in duty.get("earlier", ()))]
    for key in sorted(before.keys() & after.keys()):
        old = before[key]
        new = after[key]
        if local_day(old["start"]) != local_day(new["start"]):
            yield "a day's date", f"{old['start']} became {new['start']}."
        kept = [] if "times" in request.body else ["start", "end"]
        if "address" not in request.body or all(old["address"] != p["address"] for p in periods):
            kept.append("address")
        if old["places"] > max(len(old["people"]), *(period["places"] for period in periods)):
            kept.append("places")
        for name in kept:
            if old.get(name) != new.get(name):
                yield f"a day's own {name}", f"{old[name]} became {new[name]}."


def _compare_people(before: Shifts, after: Shifts) -> Iterator[tuple[str, str]]:
    """Require that a shift's people come from the earlier shift that overlaps it most."""
    for key in sorted(before.keys() & after.keys()):
        old = before[key]
        new = after[key]
        if not old["people"].keys() & new["people"].keys():
            continue
        for other_key, other in before.items():
            is_dropped = other["activity_id"] == old["activity_id"] and other_key not in after
            if is_dropped and _overlap(other, new) > _overlap(old, new):
                yield "who is on a shift", f"The people of {old['start']} have {new['start']}."


def _overlap(first: dict, second: dict) -> timedelta:
    start = max(datetime.fromisoformat(shift["start"]) for shift in (first, second))
    end = min(datetime.fromisoformat(shift["end"]) for shift in (first, second))
    return max(end - start, timedelta())


def _check_merge(county: County, request: Request, send: Send) -> Reply:
    """Require that the kept profile keeps the weekdays and limits that she has in duties."""
    if not county.things("duty"):
        return send(request)
    county.bus.settle()
    survivor_id = request.body["into"]
    before = {duty.id: snapshots.read_members(county, duty.id) for duty in county.things("duty")}
    reply = send(request)
    county.bus.settle()
    for duty_id, members in before.items():
        old = members.get(survivor_id, {})
        new = snapshots.read_members(county, duty_id).get(survivor_id) if old else None
        for name in ("weekdays", "monthly_limit") if new else ():
            if old[name] and old[name] != new[name]:
                _report(county, request, f"a member's {name}", f"{old[name]} became {new[name]}.")
    return reply


def _report(county: County, request: Request, subject: str, detail: str) -> None:
    kind = f"{request.operation} changes {subject}"
    county.report(Violation("Only what was named", kind, detail))
