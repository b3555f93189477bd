"""The fact row for the winner of an award round."""

from collections.abc import Mapping
from typing import Any

from services.registers.domain.lines.cases import Lines


def award_rows(nomination: Mapping[str, Any]) -> Lines:
    """Build a winner's row, or delete it once revoked."""
    key = f"{nomination['_id']}-award"  # the plain id is that of the volunteer's honour row
    if nomination["status"] != "awarded":
        return {key: None}
    row = {
        "_id": key,
        "what": "award",
        "kind": nomination["nominee_type"],
        "day": nomination["awarded_on"],
        "path": nomination["organisation_path"],
        "ids": [],
        "people": 1,
        "level": nomination["level"],
    }
    return {key: row | ({"until": nomination["until"]} if nomination["until"] else {})}
