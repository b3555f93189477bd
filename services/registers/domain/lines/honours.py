"""The fact row for an honour.

An honour is an award given to a volunteer. A fact row (``Line``) is one countable record behind the
statistics, such as a session held or an attendance. In a fact row, ``what`` is the row type,
``who`` the volunteer, ``path`` the organisation, ``ids`` the linked records and ``fen`` money in
0.01 yuan.
"""

from services.registers.domain.lines import Line
from shared.contracts.event import Event


def apply_honour(line: Line | None, event: Event, path: str) -> Line:
    """Apply ``honour_awarded`` or ``honour_revoked`` to the row. Revocation is final."""
    data = event["data"]
    if "reason" in data or (line and line["revoked"]):
        return {"revoked": True}
    return {
        "revoked": False,
        "what": "honour",
        "kind": "",
        "day": data["date"],
        "path": path,
        "ids": [],
        "who": data["volunteer_id"],
        "people": 1,
        "level": data.get("level"),
    }
