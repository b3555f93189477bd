"""Fact rows for attendance (人次): one per volunteer and shift, or per learner and course.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. A part is one check-in to check-out interval within a row. A back-entry credits hours
after the fact, without a check-in.

The activities service reports attendance and the hours service reports credited minutes. ``parts``
stores the latest of both for each attendance interval:

revision, void, day, turn           from attendance; ``turn`` numbers a long shift's days
journal, minutes, stands, entered   from the credit; ``entered`` is the check-in's date
ledger_day                          from the credit, except in events of earlier releases

Service counts exactly as in the ledger: once credited, and until reversed or voided.
"""

from collections.abc import Mapping
from datetime import date, datetime, timedelta, tzinfo
from typing import Any

from services.registers.domain.lines import EventData, Line, day_of
from shared.contracts.event import Event

_EARLY = timedelta(hours=2)
"""A long shift counts once per 24 hours, from two hours before its start, as in the ledger."""
_COUNTED = ("what", "day", "people", "minutes", "ends")
_DIMENSIONS = ("kind", "path", "ids", "who")
Part = Mapping[str, Any]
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
    for a voided attendance, which events of earlier releases show only as a correction to zero.
    """
    data = event["data"]
    part = {
        "journal": data["journal_id"],
        "minutes": data["minutes"],
        "stands": data["minutes"] > 0 or "minutes_before" not in data,
        "entered": day_of(data["check_in_at"], zone),
    }
    if "day" in data:
        part |= {"ledger_day": data["day"], "stands": not data.get("void")}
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
    return line


def attendance_rows(line: Line, course: Line | None) -> dict[str, Line]:
    """Compute a row's totals from its parts, and return the resulting rows by id.

    A learner takes the date of ``course``, the activity's course row. A shift that lasts into
    another month gets a further row there.
    """
    key = line["_id"]
    uncounted = {name: value for name, value in line.items() if name not in _COUNTED}
    if line["for"] == "learner":
        return {key: {**uncounted, **_learner_totals(line, course)}}
    by_month: dict[str, list[Part]] = {}
    for part in sorted(filter(_is_credited, line["parts"].values()), key=_ledger_day):
        by_month.setdefault(_ledger_day(part)[:7], []).append(part)
    rows = {key: uncounted}
    for index, (month, parts) in enumerate(by_month.items()):
        row = {name: line[name] for name in _DIMENSIONS} if index else uncounted
        row_id, shift_day = f"{key}-{month}" if index else key, parts[0].get("day", "")
        rows[row_id] = {
            **row,
            "_id": row_id,
            "what": "presence",
            "day": shift_day if shift_day.startswith(month) else _ledger_day(parts[0]),
            "people": len({_ledger_day(part) for part in parts}),
            "minutes": sum(part["minutes"] for part in parts),
        }
    return rows


def _learner_totals(line: Line, course: Line | None) -> Line:
    days = [part["day"] for part in line["parts"].values() if not part["void"]]
    if not days or line.get("repeated"):  # repeated: counted under another of their merged records
        return {}
    day, ends = (course["day"], course["ends"]) if course else (max(days), "")
    return {"what": "learner", "day": day, "ends": ends, "people": 1, "minutes": 0}


def _is_credited(part: Part) -> bool:
    """Check whether the part's latest journal is a credit (even-numbered) that is not void."""
    if "journal" not in part or int(part["journal"].rpartition("-")[2]) % 2:
        return False
    return bool(part["stands"] if "ledger_day" in part or "void" not in part else not part["void"])


def _ledger_day(part: Part) -> str:
    if "ledger_day" in part or "day" not in part:
        return str(part.get("ledger_day") or part["entered"])
    return (date.fromisoformat(part["day"]) + timedelta(days=part.get("turn", 0))).isoformat()
