"""The fact row for imported hours, which add minutes and volunteers but no attendances."""

from services.registers.domain.lines import Line
from shared.contracts.event import Event

IMPORTED = "imported"
"""The ``kind`` of these presence rows."""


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
        "ids": [],
        "who": entry["volunteer_id"],
        "people": 0,
        "minutes": entry["minutes"],
    }
