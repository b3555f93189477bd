"""Fact rows for reported figures, expenses and venues.

A fact row (``Line``) is one countable record behind the statistics, such as a session held or an
attendance. In a fact row, ``what`` is the row type, ``who`` the volunteer, ``path`` the
organisation, ``ids`` the linked records and ``fen`` money in 0.01 yuan. A model venue is one
officially recognised as exemplary.
"""

from collections.abc import Mapping
from typing import Any

from services.registers.domain.budget import yuan_to_fen
from services.registers.domain.lines import Line
from services.registers.domain.reported import INDICATORS

Lines = dict[str, Line | None]
"""Fact rows by id; None deletes the row."""


def reported_rows(record: Mapping[str, Any]) -> Lines:
    """Build a reported figure's row, or delete it once voided."""
    if record["status"] == "void":
        return {record["_id"]: None}
    is_money = INDICATORS[record["fact"]].unit == "元"
    number = {"fen": record["number"] * 100} if is_money else {"people": record["number"]}
    return {
        record["_id"]: {**_base_row(record, "reported", record["fact"], record["day"]), **number}
    }


def expense_rows(record: Mapping[str, Any]) -> Lines:
    """Build an expense's row, or delete it once voided."""
    if record["status"] == "void":
        return {record["_id"]: None}
    line = _base_row(record, "spent", "", record["day"])
    return {
        record["_id"]: {**line, "ids": [record["project_id"]], "fen": yuan_to_fen(record["yuan"])}
    }


def place_rows(record: Mapping[str, Any]) -> Lines:
    """Build a venue's row, plus a second one if it is a model venue."""
    key, closed_on = record["_id"], record.get("left_on")
    place = _base_row(record, "place", record["type"], record["since"])
    rows: Lines = {key: {**place, "until": closed_on} if closed_on else place, f"{key}-model": None}
    if record["level"]:
        model = _base_row(record, "place", f"{record['type']}_model", record["model_since"])
        model |= {"_id": f"{key}-model", "level": record["level"]}
        ends = [day for day in (closed_on, record["until"]) if day]
        rows[f"{key}-model"] = {**model, "until": min(ends)} if ends else model
    return rows


def _base_row(record: Mapping[str, Any], what: str, kind: str, day: str) -> Line:
    path = record["organisation_path"]
    return {"_id": record["_id"], "what": what, "kind": kind, "day": day, "path": path, "ids": []}
