"""Fact rows for attendance (人次), imported hours and honours.

Attendance has one row per volunteer and shift, or per learner and course. Imported hours have one
row per entry, which is an attendance if it has a full date.

The activities service reports attendance and the hours service reports credited minutes. ``parts``
stores the latest of both for each attendance interval:

revision, void, day, turn           from attendance; ``turn`` numbers a long shift's days
journal, minutes, stands, entered   from the credit; ``entered`` is the check-in's date
ledger_day                          from the credit, if its event has a ``day``
moved                               {origin, at}, if a merge of profiles brought the credit

Service counts exactly as in the ledger: once credited, and until reversed or voided.

Service rows follow the ledger's events. Learner and honour rows keep their ids and change ``who``.
"""

import re
from collections.abc import Iterator, Mapping
from datetime import date, datetime, timedelta, tzinfo
from typing import Any

from services.registers.core.figures.domain.figures import DUTIES
from services.registers.core.figures.domain.rows import EventData, Line, counted_day, day_of
from shared.contracts.event import Event
from shared.hour_counting import is_imported_attendance
from shared.people.profiles import HeldCredit
from shared.replicas.repeats import find_repeats

_EARLY = timedelta(hours=2)
"""A long shift counts once per 24 hours, from two hours before its start, as in the ledger."""
_COUNTED = ("what", "day", "people", "minutes", "ends")
_DIMENSIONS = ("kind", "path", "ids", "who")
_DUTY_TITLE = re.compile(r"值班|值守|\bduty\b", re.IGNORECASE)
_CREDIT_RANK = "1"
_ATTENDANCE_RANK = "2"
Part = Mapping[str, Any]
ROW_TYPE_BY_CREDIT = {"service": "presence", "training": "learner"}

IMPORTED = "imported"
"""The ``kind`` of these presence rows."""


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
        # 0 for a check-in on the shift's first day, 1 on its second, and so on.
        "turn": (check_in - shift_start + _EARLY) // timedelta(days=1),
    }
    line = _with_part(line, data["attendance_id"], part, version_key="revision")
    what = ROW_TYPE_BY_CREDIT[data.get("gives", "service")]
    dimensions = _dimensions(what, data, [data["activity_id"], *data.get("team_ids", ())])
    return _with_dimensions(line, dimensions, rank=_ATTENDANCE_RANK + event["id"])


def apply_credit(line: Line | None, event: Event, zone: tzinfo) -> Line:
    """Apply ``hours_credited`` or ``hours_corrected`` to the row.

    The part's ``journal`` is the ledger transaction id, which orders credits. ``stands`` is false
    for a voided attendance, which an event without ``day`` shows only as a correction to zero.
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
    part |= _describe_move(data.get("merged_from"), event)
    line = _with_part(line, data["attendance_id"], part, version_key="journal")
    dimensions = _dimensions("presence", data, [data["activity_id"]])
    return _with_dimensions(line, dimensions, rank=_CREDIT_RANK + event["id"])


def _describe_move(origin: str | None, event: Event) -> Line:
    return {"moved": {"origin": origin, "at": event["time"]}} if origin else {}


def list_credits(row: Line) -> Iterator[HeldCredit]:
    """Yield the credits with minutes that a presence row counts, each with its origin."""
    parts: list[Part] = [*filter(_is_credited, row.get("parts", {}).values())]
    if row["kind"] == IMPORTED:
        parts = [row]
    for part in parts:
        if part["minutes"] <= 0:
            continue
        if moved := part.get("moved"):
            yield HeldCredit(moved["origin"], datetime.fromisoformat(moved["at"]))
        else:
            yield HeldCredit(row["who"])


def _dimensions(what: str, data: EventData, ids: list[str]) -> Line:
    """Return the fields that statistics filter by; ``for`` is the row's type while it counts."""
    kind = data.get("kind", "")
    path = data["organisation_path"]
    return {"for": what, "kind": kind, "path": path, "ids": ids, "who": data["volunteer_id"]}


def _with_part(line: Line | None, attendance_id: str, part: Line, *, version_key: str) -> Line:
    """Merge a part into the row, unless the row has that version of it or a newer one."""
    line = line or {"parts": {}, "told": ""}
    old = line["parts"].get(attendance_id, {})
    if version_key in old and old[version_key] >= part[version_key]:
        return line
    return {**line, "parts": {**line["parts"], attendance_id: {**old, **part}}}


def _with_dimensions(line: Line, dimensions: Line, *, rank: str) -> Line:
    """Let the highest-ranked event set the dimensions. ``told`` stores its rank.

    Ranks are compared as text, so attendance outranks credits, and then the later event wins.
    """
    return {**line, **dimensions, "told": rank} if line["told"] < rank else line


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
    # The first month uses the row itself, with its ``parts``. Later ones get only the dimensions.
    for index, (month, parts) in enumerate(by_month.items()):
        row = {name: line[name] for name in _DIMENSIONS} if index else uncounted
        row_id = f"{key}-{month}" if index else key
        shift_day = parts[0].get("day", "")
        rows[row_id] = {
            **row,
            "_id": row_id,
            "what": "presence",
            "day": shift_day if shift_day.startswith(month) else _ledger_day(parts[0]),
            # One attendance per day, however often she checked in on it.
            "people": len({_ledger_day(part) for part in parts}),
            "minutes": sum(part["minutes"] for part in parts),
        }
    return rows


def _learner_totals(line: Line, course: Line | None) -> Line:
    days = [part["day"] for part in line["parts"].values() if not part["void"]]
    if not days or line.get("repeated"):  # repeated: counted under another of their merged records
        return {}
    # Without a course row, an empty ``ends`` makes the learner count at once.
    day, ends = (course["day"], course["ends"]) if course else (max(days), "")
    return {"what": "learner", "day": day, "ends": ends, "people": 1, "minutes": 0}


def _is_credited(part: Part) -> bool:
    """Check whether the part's latest journal is a credit (even-numbered) that is not void."""
    # A journal's id is "<attendance id>-<sequence number>".
    if "journal" not in part or int(part["journal"].rpartition("-")[2]) % 2:
        return False
    # Without ``ledger_day``, ``stands`` was inferred from the minutes, so prefer the attendance's
    # own ``void`` flag if that has arrived.
    return bool(part["stands"] if "ledger_day" in part or "void" not in part else not part["void"])


def _ledger_day(part: Part) -> str:
    """Return the day on which the ledger counts a part, deriving it if the credit gave none."""
    if "ledger_day" in part or "day" not in part:
        return str(part.get("ledger_day") or part["entered"])
    return (date.fromisoformat(part["day"]) + timedelta(days=part.get("turn", 0))).isoformat()


def apply_imported_entry(line: Line | None, event: Event) -> Line:
    """Apply one entry of an import; the latest journal wins. An undated entry is in no period."""
    entry = event["data"]
    if line and line["journal"] >= entry["journal_id"]:
        return line
    if not (entry["minutes"] and entry["date"]):
        return {"journal": entry["journal_id"]}
    return {
        "journal": entry["journal_id"],
        "what": "presence",
        "kind": IMPORTED,
        "day": entry["date"],
        "path": entry["organisation_path"],
        # An imported entry belongs to no activity, so only its title can say that it was a duty.
        "ids": [DUTIES] if _DUTY_TITLE.search(entry.get("title") or "") else [],
        "who": entry["volunteer_id"],
        "people": int(is_imported_attendance(entry)),
        "minutes": entry["minutes"],
        # ``merged_ids`` begins with the profile that the hours were imported for.
        **_describe_move(next(iter(entry.get("merged_ids", ())), None), event),
    }


def apply_honour(line: Line | None, event: Event, path: str) -> Line:
    """Apply an honour's award, corrected year or revocation to the row. Revocation is final."""
    data = event["data"]
    # Only a revocation has a reason.
    if "reason" in data or (line and line["revoked"]):
        return {"revoked": True}
    correction = data.get("year_correction", 0)
    if line and line.get("year_correction", 0) > correction:
        return line
    return {
        **({"year_correction": correction} if correction else {}),
        "revoked": False,
        "what": "honour",
        "kind": "",
        "day": counted_day(data["date"], data.get("for_year")),
        "path": path,
        "ids": [],
        "who": data["volunteer_id"],
        "people": 1,
        "level": data.get("level"),
    }


def reassign_rows(lines: Mapping[str, Line], origin: str, holder: str) -> dict[str, Line]:
    """Return the rows of merged volunteer profiles as they should be stored.

    ``origin`` is the duplicate profile. ``holder`` is the profile that it is merged into, or the
    origin itself after an undo. ``merged_from`` identifies the origin's rows, so they can move
    back.
    """
    rows = {key: dict(line) for key, line in sorted(lines.items())}
    for row in rows.values():
        is_movable = row.get("for", row.get("what")) in ("learner", "honour", "star")
        if is_movable and row.get("merged_from", row["who"]) == origin:
            row |= {"who": holder, "merged_from": origin}
    _flag_repeated_learners([row for row in rows.values() if row.get("for") == "learner"])
    return with_copied_teams(rows)


def count_honours_once(rows: Mapping[str, Line], titles: Mapping[str, str]) -> None:
    """Count once an honour that two merged profiles have. ``titles`` are by honour id.

    A repeat has its type in ``for`` instead of ``what``, so that no figure finds it.
    """
    honours = {key: row for key, row in rows.items() if key in titles}

    def key_of(row: Line) -> tuple[object, ...]:
        return titles[row["_id"]], row["day"][:4], row.get("level")

    repeats = find_repeats(honours.values(), "who", key_of)
    for key, row in honours.items():
        row.pop("what", None)
        row.pop("for", None)
        row["for" if key in repeats else "what"] = "honour"


def _flag_repeated_learners(rows: list[Line]) -> None:
    """Count a person once per course, however many of their records attended."""
    counted = set()
    for row in rows:
        row["repeated"] = (row["who"], row["ids"][0]) in counted
        if not all(part["void"] for part in row["parts"].values()):
            counted.add((row["who"], row["ids"][0]))


def with_copied_teams(lines: Mapping[str, Line]) -> dict[str, Line]:
    """Give a moved credit's row the teams that only its attendance event names."""
    copies = {key: dict(line) for key, line in sorted(lines.items())}
    rows = [row for row in copies.values() if row.get("for") == "presence"]
    # A part has the key "void" only if it has received an attendance event.
    attended = {key: row for row in rows for key, part in row["parts"].items() if "void" in part}
    for row in rows:
        sources = [attended[key] for key in sorted(row["parts"]) if key in attended]
        if sources and all(source is not row for source in sources):
            row["ids"] = sources[0]["ids"]
    return copies
