"""Fact rows for attendance (人次): one per volunteer and shift, or per learner and course.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. A part is one check-in to check-out interval within a row. A back-entry credits hours
after the fact, without a check-in.

The activities service reports attendance and the hours service reports credited minutes. ``parts``
stores the latest of both for each attendance interval:

revision, void, day, turn           from attendance; ``turn`` numbers a long shift's days
journal, minutes, stands, entered   from the credit; ``entered`` is a back-entry's date
"""

from collections.abc import Mapping
from datetime import datetime, timedelta, tzinfo
from typing import Any

from services.registers.domain.lines import EventData, Line, day_of
from shared.contracts.event import Event

_EARLY = timedelta(hours=2)
"""A long shift counts once per 24 hours, from two hours before its start, as in the ledger."""
_COUNTED = ("what", "day", "people", "minutes")
ROW_TYPE_BY_CREDIT = {"service": "presence", "training": "learner"}


def apply_attendance(line: Line | None, event: Event, zone: tzinfo) -> Line:
    """Apply ``attendance_recorded`` to the row."""
    data = event["data"]
    check_in, shift_start = (
        datetime.fromisoformat(data[name]) for name in ("check_in_at", "shift_start")
    )
    part = {
        "revision": data["revision"],
        "void": data["void"],
        "day": day_of(data["shift_start"], zone),
        "turn": (check_in - shift_start + _EARLY) // timedelta(days=1),
    }
    what = ROW_TYPE_BY_CREDIT[data.get("gives", "service")]
    dimensions = _dimensions(what, data, [data["activity_id"], *data.get("team_ids", ())])
    return _merge_part(
        line, data["attendance_id"], part, "revision", ("2" + event["id"], dimensions)
    )


def apply_credit(line: Line | None, event: Event, zone: tzinfo) -> Line:
    """Apply ``hours_credited`` or ``hours_corrected`` to the row.

    The part's ``journal`` is the ledger transaction id, which orders credits. ``stands`` is false
    once a correction has reduced the credit to zero.
    """
    data = event["data"]
    part = {
        "journal": data["journal_id"],
        "minutes": data["minutes"],
        "stands": data["minutes"] > 0 or "minutes_before" not in data,
        "entered": day_of(data["check_in_at"], zone),
    }
    dimensions = _dimensions("presence", data, [data["activity_id"]])
    return _merge_part(
        line, data["attendance_id"], part, "journal", ("1" + event["id"], dimensions)
    )


def _dimensions(what: str, data: EventData, ids: list[str]) -> Line:
    """Return the fields that statistics filter by; ``for`` is the row's type while it counts."""
    kind, path = data.get("kind", ""), data["organisation_path"]
    return {"for": what, "kind": kind, "path": path, "ids": ids, "who": data["volunteer_id"]}


def _merge_part(
    line: Line | None,
    attendance_id: str,
    part: Line,
    version_key: str,
    ranked_dimensions: tuple[str, Line],
) -> Line:
    """Merge a part into the row if it is newer. The highest-ranked event sets the dimensions.

    Attendance outranks credits, then the later event wins. ``told`` stores the winning rank.
    """
    line = line or {"parts": {}, "told": ""}
    old = line["parts"].get(attendance_id, {})
    if version_key not in old or old[version_key] < part[version_key]:
        line = {**line, "parts": {**line["parts"], attendance_id: {**old, **part}}}
    rank, dimensions = ranked_dimensions
    if line["told"] < rank:
        line = {**line, **dimensions, "told": rank}
    return _with_totals(line)


def _with_totals(line: Line) -> Line:
    """Recompute the row's totals from its parts."""
    valid_parts = [part for part in line["parts"].values() if _is_valid(part)]
    line = {name: value for name, value in line.items() if name not in _COUNTED}
    if not valid_parts:
        return line
    days = len({part.get("turn", 0) for part in valid_parts})
    return {
        **line,
        "what": line["for"],
        "day": min(part.get("day") or part["entered"] for part in valid_parts),
        "people": days if line["for"] == "presence" else 1,
        "minutes": sum(part.get("minutes", 0) for part in valid_parts),
    }


def _is_valid(part: Mapping[str, Any]) -> bool:
    """Check whether a part counts. A back-entry has only a credit and no attendance."""
    return not part["void"] if "void" in part else bool(part["stands"])
