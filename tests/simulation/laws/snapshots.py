"""Read what the API shows of a record, without history, revisions and times of change."""

from collections.abc import Collection, Iterator
from datetime import date, datetime
from typing import Any

from tests.simulation.cast import Person
from tests.simulation.county import County
from tests.support.moments import START

Snapshot = dict[str, Any]

_VOLATILE = frozenset(
    {"revision", "version", "evidence_version", "history", "standings", "changed_at", "updated_at"}
)


def read(county: County, path: str, reader: Person | None = None) -> Any:
    """Return the response's data, or its status if it is a refusal."""
    for _ in range(2):
        person = reader or county.administrator
        reply = county.send_with_token(county.token(person), f"GET {path}")
        if reply.status != 401:
            break
        county.memory.tokens.pop(person.label, None)
    return reply.data if reply.ok else {"refused": reply.status}


def read_activity(county: County, activity_id: str) -> Snapshot:
    """Return an activity, its roster by sign-up id, and the hours of those who attended."""
    rows = read(county, f"rosters?activity_id={activity_id}&limit=200").get("items", [])
    for row in rows:  # a void attendance is history, and one that is reopened gets a new id
        current = [item for item in row["attendances"] if not item["void"]]
        row["attendances"] = [item | {"attendance_id": None} for item in current]
    attended = sorted({row["volunteer_id"] for row in rows if row["attendances"]})
    return {
        "activity": read(county, f"activities/{activity_id}"),
        "roster": {row["sign_up_id"]: row for row in rows},
        "hours": {key: read(county, f"hours/volunteers/{key}").get("minutes") for key in attended},
    }


def read_shifts(county: County, duty_id: str) -> dict[str, dict]:
    """Return the shifts of all of a duty's months by id, each with its people by id."""
    duty = next((row for row in county.things("duty") if row.id == duty_id), None)
    shifts = {}
    for month in duty.facts["months"] if duty else ():
        for shift in read(county, f"schedule/duties/{duty_id}/months/{month}").get("shifts", []):
            people = {seat["volunteer_id"]: seat for seat in shift["people"]}
            shifts[f"{shift['shift_id']} {shift['role_id']}"] = shift | {"people": people}
    return shifts


def read_members(county: County, duty_id: str) -> dict[str, dict]:
    members = read(county, f"schedule/duties/{duty_id}/people").get("items", [])
    return {member["volunteer_id"]: member for member in members}


def read_duty(county: County, duty_id: str) -> Snapshot:
    return {
        "duty": read(county, f"schedule/duties/{duty_id}"),
        "shifts": read_shifts(county, duty_id),
        "members": read_members(county, duty_id),
    }


def list_drafts(shifts: dict[str, dict]) -> set[tuple[str, str, str]]:
    """Return each unconfirmed change as its shift, person and state."""
    return {
        (key, volunteer_id, seat["state"])
        for key, shift in shifts.items()
        for volunteer_id, seat in shift["people"].items()
        if seat["state"] != "confirmed"
    }


def local_day(instant: str) -> date:
    return datetime.fromisoformat(instant).astimezone(START.tzinfo).date()


def find_differences(
    before: Any, after: Any, ignored: Collection[str] = (), path: str = ""
) -> Iterator[tuple[str, str]]:
    """Yield the path of each value that differs, and a description of both values."""
    if isinstance(before, dict) and isinstance(after, dict):
        for key in sorted((before.keys() | after.keys()) - _VOLATILE - set(ignored)):
            name = "…" if any(map(str.isdigit, key)) else key
            inner = f"{path}.{name}" if path else name
            yield from find_differences(before.get(key), after.get(key), ignored, inner)
    elif isinstance(before, list) and isinstance(after, list) and len(before) == len(after):
        for old, new in zip(before, after, strict=True):
            yield from find_differences(old, new, ignored, path)
    elif before != after:
        yield path, f"It was {str(before)[:300]}, and is {str(after)[:300]}."
