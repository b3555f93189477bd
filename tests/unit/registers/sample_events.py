"""Events as the other services publish them, checked against their contracts."""

from datetime import UTC, datetime, timedelta
from typing import Any

from shared.contracts import activities, hours, hours_rewards, volunteers
from shared.contracts.envelope import Contract, Event, format_instant, new_event
from shared.ids import id_from, new_id
from tests.contracts.examples import EXAMPLES

AT = datetime(2026, 5, 1, 2, 0, tzinfo=UTC)
TOWN, VILLAGE = id_from("town"), id_from("village")
ABOVE, PATH = f"/{TOWN}/", f"/{TOWN}/{VILLAGE}/"


def event(contract: type[Contract], *, at: datetime = AT, **data: Any) -> Event:
    """One event of this contract; ``data`` replaces what the usual one says."""
    whole = {**EXAMPLES[contract.type], "organisation_path": PATH, **data}
    if fault := contract().fault(whole):
        raise AssertionError(fault)
    return new_event(contract(), "subject", whole, event_id=new_id(), at=at, request_id="r1")


def activity(name: str, *starts: datetime, revision: int = 1, **data: Any) -> Event:
    """An activity with a shift of two hours at each of ``starts``."""
    shifts = [
        {
            "shift_id": shift(name, start),
            "start": format_instant(start),
            "end": format_instant(start + 2 * HOUR),
        }
        for start in starts
    ]
    told = {"belongs_to": [], "place_id": None, "team_ids": [], "course": None, "results": None}
    known = {"activity_id": id_from(name), "shifts": shifts, "revision": revision}
    return event(activities.ActivityPublished, **{**told, **known, **data})


def attendance(name: str, start: datetime, who: str, revision: int = 1, **data: Any) -> Event:
    """She came to the shift at its start and stayed for two hours."""
    times = {
        "shift_start": start, "shift_end": start + 2 * HOUR,
        "check_in_at": start, "check_out_at": start + 2 * HOUR,
    }  # fmt: skip
    return event(
        activities.AttendanceRecorded,
        **{
            "attendance_id": id_from(name, who),
            "activity_id": id_from(name),
            "shift_id": shift(name, start),
            "volunteer_id": id_from(who),
            "revision": revision,
            "void": False,
            "team_ids": [],
            **{key: format_instant(at) for key, at in times.items()},
            **data,
        },
    )


def credit(name: str, start: datetime, who: str, minutes: int, entry: int = 0) -> Event:
    """What the hour bank credits for that; ``entry``: which word about it this is."""
    more = {"minutes_before": 120, "reason": "签退时间有误"} if entry else {}
    return event(
        hours.HoursCorrected if entry else hours.HoursCredited,
        journal_id=f"{id_from(name, who)}-{entry:03}",
        attendance_id=id_from(name, who),
        activity_id=id_from(name),
        shift_id=shift(name, start),
        volunteer_id=id_from(who),
        check_in_at=format_instant(start),
        minutes=minutes,
        **more,
    )


def shift(name: str, start: datetime) -> str:
    return id_from(name, format_instant(start))


HOUR = timedelta(hours=1)
__all__ = [
    "ABOVE",
    "AT",
    "HOUR",
    "PATH",
    "TOWN",
    "VILLAGE",
    "activity",
    "attendance",
    "credit",
    "event",
    "shift",
]
__all__ += ["event", "hours_rewards", "shift", "volunteers"]
