"""Fact rows for an activity: one session per shift, and one course row at its last lesson.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. In a fact row, ``what`` is the row type, ``who`` the volunteer, ``path`` the
organisation, ``ids`` the linked records and ``fen`` money in 0.01 yuan.
"""

from datetime import tzinfo
from typing import Any

from services.registers.domain.lines import EventData, Line, day_of

_COUNTED_STATUSES = ("published", "ended", "closed")


def activity_rows(activity: EventData, event_time: str, zone: tzinfo) -> list[Line]:
    """Build the rows for an activity's latest state.

    Results go on the course row, or else on the last shift's. For a cancelled activity, only shifts
    that ended before the cancellation count.
    """
    if activity.get("voided"):
        return []
    event_time = activity.get("cancelled_at", event_time)
    shifts = sorted(activity["shifts"], key=lambda shift: (shift["start"], shift["shift_id"]))
    held_at: str = activity.get("held_at") or ""
    if activity["status"] not in _COUNTED_STATUSES:
        cancelled = activity["status"] == "cancelled"
        shifts, held_at = (
            [shift for shift in shifts if cancelled and shift["end"] <= event_time],
            "",
        )
    if not (shifts or held_at):
        return []
    ids = [activity["activity_id"], *linked_ids(activity)]
    common = {"kind": activity["kind"], "path": activity["organisation_path"], "ids": ids}
    if not shifts:
        session = {"_id": activity["activity_id"], "what": "session", "day": day_of(held_at, zone)}
        return [{**session, "ends": held_at, **common, **_results(activity)}]
    lessons = [shift for shift in shifts if activity.get("course") and is_lesson(shift)]
    lines = [
        {"_id": shift["shift_id"], "what": "session", **shift_dates(shift, zone), **common}
        for shift in shifts
        if shift not in lessons
    ]
    if lessons:
        dates = shift_dates(lessons[-1], zone)
        lines.append({"_id": activity["activity_id"], "what": "course", **dates, **common})
    lines[-1] |= _results(activity)
    return lines


def shift_dates(shift: EventData, zone: tzinfo) -> dict[str, str]:
    """Return the date that a shift counts on, and the instant from which it counts."""
    return {"day": day_of(shift["start"], zone), "ends": shift["end"]}


def is_lesson(shift: EventData) -> bool:
    """Check whether a course's shift is a lesson, which is the default."""
    return "training" in shift.get("gives", ["training"])


def linked_ids(activity: EventData) -> list[str]:
    """Return the ids of the activity's plan items, projects, teams and venue."""
    place = activity.get("place_id")
    ids = [*activity.get("belongs_to", ()), *activity.get("team_ids", ())]
    return [*ids, place] if place else ids


def _results(activity: EventData) -> dict[str, Any]:
    """Return the people reached and the goods and money distributed."""
    results = activity.get("results") or {"guests": 0, "goods": {}, "fen": 0}
    return {"people": results["guests"], "goods": dict(results["goods"]), "fen": results["fen"]}
