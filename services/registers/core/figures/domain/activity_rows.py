"""Fact rows for the sessions and courses of an activity.

An activity has one session row per shift, and a course one row at its last lesson.
"""

from datetime import tzinfo
from typing import Any

from services.registers.core.figures.domain.figures import DUTIES, OUTSIDE_PLAN, SUPPORT_VISITS
from services.registers.core.figures.domain.rows import EventData, Line, day_of
from shared.contracts.activity_fields import SUPPORT_VISIT

_COUNTED_STATUSES = ("published", "ended", "closed")


def _counted_shifts(activity: EventData, event_time: str) -> list[EventData]:
    """Return the shifts that count in the statistics, in order of their start."""
    shifts: list[EventData] = sorted(
        activity["shifts"], key=lambda shift: (shift["start"], shift["shift_id"])
    )
    if "duty_id" in activity:
        shifts = [shift for shift in shifts if shift["shift_id"] in activity["staffed_shift_ids"]]
    if activity["status"] in _COUNTED_STATUSES:
        return shifts
    if activity["status"] == "cancelled":
        cancelled_at = activity.get("cancelled_at", event_time)
        return [shift for shift in shifts if shift["end"] <= cancelled_at]
    return []


def activity_rows(activity: EventData, event_time: str, zone: tzinfo) -> list[Line]:
    """Build the rows for an activity's latest state.

    Results go on the course row, or else on the last shift's. For a cancelled activity, only shifts
    that ended before the cancellation count, and for a duty's day only those that were attended.
    """
    if activity.get("voided"):
        return []
    shifts = _counted_shifts(activity, event_time)
    held_at: str = activity.get("held_at") or ""
    if activity["status"] not in _COUNTED_STATUSES:
        held_at = ""
    if not (shifts or held_at):
        return []
    ids = [activity["activity_id"], *linked_ids(activity)]
    common = {"kind": activity["kind"], "path": activity["organisation_path"], "ids": ids}
    if others := len(ids) - 1 - len(_summed_ids(activity)):
        common["other_links"] = others  # the teams, the venue and the duty, which end ``ids``
    if "duty_id" in activity:
        common["duty_id"] = activity["duty_id"]
    if activity.get("outside_plan") or activity["status"] == "cancelled":
        common = link_outside_plan(common)
    if not shifts:
        # An activity that was held without shifts counts as one session.
        # ``held_in`` is "2025-03" or "2025" if only the month or year is known.
        day = activity.get("held_in") or day_of(held_at, zone)
        session = {"_id": activity["activity_id"], "what": "session", "day": day}
        return [{**session, "ends": held_at, **common, **_results(activity)}]
    # A course's lessons count together as one course. Its other shifts are sessions.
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


def link_outside_plan(row: Line) -> Line:
    """Add OUTSIDE_PLAN as the last of the links that have running sums."""
    ids = [*row["ids"]]
    ids.insert(len(ids) - row.get("other_links", 0), OUTSIDE_PLAN)
    return {**row, "ids": ids}


def shift_dates(shift: EventData, zone: tzinfo) -> dict[str, str]:
    """Return the date that a shift counts on, and the instant from which it counts."""
    return {"day": day_of(shift["start"], zone), "ends": shift["end"]}


def is_lesson(shift: EventData) -> bool:
    """Check whether a course's shift is a lesson, which is the default."""
    return "training" in shift.get("gives", ["training"])


def linked_ids(activity: EventData) -> list[str]:
    """Return the ids of the activity's plan items, projects, reserved link, teams, venue, duty."""
    venue_and_duty = filter(None, (activity.get("place_id"), activity.get("duty_id")))
    return [*_summed_ids(activity), *activity.get("team_ids", ()), *venue_and_duty]


def _summed_ids(activity: EventData) -> list[str]:
    """Return the links that have running sums.

    ``belongs_to`` has the ids of the activity's plan items and projects.
    """
    ids = [*activity.get("belongs_to", ())]
    if "duty_id" in activity:
        return [*ids, DUTIES]
    return [*ids, SUPPORT_VISITS] if activity.get("nature") == SUPPORT_VISIT else ids


def _results(activity: EventData) -> dict[str, Any]:
    """Return the people reached and the goods and money distributed."""
    results = activity.get("results") or {"guests": 0, "goods": {}, "fen": 0}
    return {"people": results["guests"], "goods": dict(results["goods"]), "fen": results["fen"]}
