"""Events as the other services publish them, checked against their contracts."""

from datetime import UTC, datetime, timedelta
from typing import Any

from shared.contracts import activities, hours, hours_rewards, volunteers
from shared.contracts.catalogue import CONTRACTS
from shared.contracts.envelope import Contract, Event, format_instant, new_event
from shared.ids import id_from, new_id
from tests.contracts.examples import EXAMPLES

AT = datetime(2026, 5, 1, 2, 0, tzinfo=UTC)
TOWN, VILLAGE = id_from("town"), id_from("village")
TOWN_PATH, VILLAGE_PATH = f"/{TOWN}/", f"/{TOWN}/{VILLAGE}/"


def event(contract: type[Contract], *, at: datetime = AT, **data: Any) -> Event:
    """Build an event of the contract, with ``data`` overriding its example payload."""
    payload = {**EXAMPLES[contract.type], "organisation_path": VILLAGE_PATH, **data}
    schema = CONTRACTS[contract.type]
    return new_event(schema, "subject", payload, event_id=new_id(), at=at, request_id="r1")


def activity(name: str, *starts: datetime, revision: int = 1, **data: Any) -> Event:
    """Build an activity with a two-hour shift at each of ``starts``."""
    shifts = [
        {
            "shift_id": shift(name, start),
            "start": format_instant(start),
            "end": format_instant(start + 2 * HOUR),
        }
        for start in starts
    ]
    defaults = {"belongs_to": [], "place_id": None, "team_ids": [], "course": None, "results": None}
    identity = {"activity_id": id_from(name), "shifts": shifts, "revision": revision}
    return event(activities.ActivityPublished, **{**defaults, **identity, **data})


def attendance(name: str, start: datetime, volunteer: str, revision: int = 1, **data: Any) -> Event:
    """Build an attendance of two hours from the start of the shift."""
    times = {
        "shift_start": start, "shift_end": start + 2 * HOUR,
        "check_in_at": start, "check_out_at": start + 2 * HOUR,
    }  # fmt: skip
    return event(
        activities.AttendanceRecorded,
        **{
            "attendance_id": id_from(name, volunteer),
            "activity_id": id_from(name),
            "shift_id": shift(name, start),
            "volunteer_id": id_from(volunteer),
            "revision": revision,
            "void": False,
            "team_ids": [],
            **{key: format_instant(at) for key, at in times.items()},
            **data,
        },
    )


def credit(name: str, start: datetime, volunteer: str, minutes: int, entry: int = 0) -> Event:
    """Build the credit for an attendance, or with ``entry`` above 0 a correction of it."""
    correction = {"minutes_before": 120, "reason": "签退时间有误"} if entry else {}
    return event(
        hours.HoursCorrected if entry else hours.HoursCredited,
        journal_id=f"{id_from(name, volunteer)}-{entry:03}",
        attendance_id=id_from(name, volunteer),
        activity_id=id_from(name),
        shift_id=shift(name, start),
        volunteer_id=id_from(volunteer),
        check_in_at=format_instant(start),
        minutes=minutes,
        **correction,
    )


def shift(name: str, start: datetime) -> str:
    return id_from(name, format_instant(start))


HOUR = timedelta(hours=1)
__all__ = [
    "AT",
    "HOUR",
    "TOWN",
    "TOWN_PATH",
    "VILLAGE",
    "VILLAGE_PATH",
    "activity",
    "attendance",
    "credit",
    "event",
    "shift",
]
__all__ += ["event", "hours_rewards", "shift", "volunteers"]
