"""The fact row for an organisation or team, valid from its founding until it closes.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. "Unit" means an organisation or a team, and ``what`` says which. ``day`` is its founding
date and ``until`` its closing date.
"""

from datetime import tzinfo

from services.registers.domain.lines import Line, day_of
from shared.contracts.event import Event


def apply_unit_change(line: Line | None, event: Event, what: str, zone: tzinfo) -> Line:
    """Apply ``organisation_changed`` or ``team_changed`` to the row."""
    data, day = event["data"], day_of(event["time"], zone)
    first = min(day, line["day"]) if line else day
    if line and data["revision"] <= line["revision"]:
        return {**line, "day": first}
    row = {
        "what": what,
        "kind": data.get("level", ""),
        "day": first,
        "ids": [],
        "path": data.get("path") or data["organisation_path"],
        "revision": data["revision"],
    }
    return row if data["status"] == "active" else {**row, "until": day}
