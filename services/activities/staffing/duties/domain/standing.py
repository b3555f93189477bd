"""Decide which cells a standing assignment covers.

Its ``stops`` are drafted ends: {"2026-05": "2026-05-10"} ends it on 10 May once May is confirmed.
"""

from datetime import date

from services.activities.staffing.duties.domain.cells import Cell
from services.activities.staffing.duties.domain.records import Entry


def last_day_of(standing: Entry) -> str:
    """Return the day on which a standing assignment ends, once the drafts are confirmed."""
    # Days are ISO texts, so "9999" sorts after every one and stands for no end.
    return min([standing["last_day"] or "9999", *standing.get("stops", {}).values()])


def applies_to(standing: Entry, cell: Cell) -> bool:
    """Return whether a standing assignment covers the cell."""
    days = (cell.day - date.fromisoformat(standing["first_day"])).days
    is_in_period = days >= 0 and cell.day.isoformat() <= last_day_of(standing)
    is_her_week = (days // 7) % standing["weeks"] == 0  # ``weeks`` is 2 for every other week
    return standing["slot"] == cell.slot and is_in_period and is_her_week
