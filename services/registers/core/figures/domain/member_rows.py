"""Fact rows for new volunteers and for the stars that volunteers earn.

A volunteer is new on the day of her registration, as in the hours service's statistics. Someone who
was imported without that date is new in no year, and neither is a merged duplicate.

A star counts on the day of its award. Stars that came with imported hours are no awards.
"""

from datetime import tzinfo

from services.registers.core.figures.domain.rows import Line, day_of
from shared.contracts.event import Event
from shared.time.periods import last_day


def apply_volunteer(
    line: Line | None, event: Event, zone: tzinfo, *, is_registration: bool
) -> Line:
    """Apply ``volunteer_registered`` or ``volunteer_changed`` to the row, in any order."""
    person = event["data"]
    row = {name: value for name, value in (line or {}).items() if name != "what"}
    row["who"] = person["volunteer_id"]
    if is_registration:
        row |= _registration(event, zone)
    if person["revision"] >= row.get("revision", 0):
        row["revision"] = person["revision"]
        row["is_void"] = bool(person.get("merged_into") or person.get("undone"))
    return {**row, "what": "volunteer"} if "day" in row and not row["is_void"] else row


def _registration(event: Event, zone: tzinfo) -> Line:
    """Return the day and place of a registration, or nothing if its day is unknown."""
    person = event["data"]
    stated = person.get("registered_on")
    if stated == "":
        return {}
    day = day_of(event["time"], zone)
    if stated:
        # Someone who registered in "2019" counts at that year's end.
        day = min(day, last_day(stated).isoformat())
    return {"kind": "", "day": day, "path": person["organisation_path"], "ids": []}


def star_row(event: Event, path: str, zone: tzinfo) -> Line:
    """Build the row for ``star_reached``. ``path`` is that of the volunteer's organisation."""
    return {
        "what": "star",
        "kind": "",
        "day": day_of(event["time"], zone),
        "path": path,
        "ids": [],
        "who": event["data"]["volunteer_id"],
    }
