"""What an activity leaves: a session for each shift, and one course for all its lessons."""

from datetime import tzinfo
from typing import Any

from services.registers.domain.lines import Heard, Line, day_of

_HELD = ("published", "ended", "closed")


def lines_of(activity: Heard, told_at: str, zone: tzinfo) -> list[Line]:
    """Those of its newest state, which was told at that instant. What it came to stands with the
    course, else with its last shift. Of one that was cancelled then, what was over took place."""
    if activity.get("voided"):
        return []
    told_at = activity.get("cancelled_at", told_at)
    shifts = sorted(activity["shifts"], key=lambda one: (one["start"], one["shift_id"]))
    held_at: str = activity.get("held_at") or ""
    if activity["status"] not in _HELD:
        over = activity["status"] == "cancelled"
        shifts, held_at = [one for one in shifts if over and one["end"] <= told_at], ""
    if not (shifts or held_at):
        return []
    ids = [activity["activity_id"], *belongings(activity)]
    common = {"kind": activity["kind"], "path": activity["organisation_path"], "ids": ids}
    if not shifts:
        once = {"_id": activity["activity_id"], "what": "session", "day": day_of(held_at, zone)}
        return [{**once, **common, **_results(activity)}]
    lessons = [one for one in shifts if activity.get("course") and _teaches(one)]
    lines = [
        {"_id": shift["shift_id"], "what": "session", "day": day_of(shift["start"], zone), **common}
        for shift in shifts
        if shift not in lessons
    ]
    if lessons:
        first = day_of(lessons[0]["start"], zone)
        lines.append({"_id": activity["activity_id"], "what": "course", "day": first, **common})
    lines[-1] |= _results(activity)
    return lines


def _teaches(shift: Heard) -> bool:
    """Of a course each shift that says nothing else is a lesson."""
    return "training" in shift.get("gives", ["training"])


def belongings(activity: Heard) -> list[str]:
    """What its figures count for besides itself."""
    place = activity.get("place_id")
    found = [*activity.get("belongs_to", ()), *activity.get("team_ids", ())]
    return [*found, place] if place else found


def _results(activity: Heard) -> dict[str, Any]:
    results = activity.get("results") or {"guests": 0, "goods": {}, "fen": 0}
    return {"people": results["guests"], "goods": dict(results["goods"]), "fen": results["fen"]}
