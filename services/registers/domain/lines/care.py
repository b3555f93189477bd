"""Fact rows for visits to families and gifts, and the report indicators that they feed.

A gift's cash is in its "gift" row and the value of its goods in a "goods" row, so the two are never
added up. ``who`` is a random id of the recipient.
"""

from collections.abc import Mapping
from typing import Any

from services.registers.domain.lines import Line
from services.registers.domain.lines.cases import Lines

CARE_ROW_TYPES = ("visit", "gift", "goods")
PARCEL = "母亲邮包"


def visit_rows(visit: Mapping[str, Any]) -> Lines:
    """Count a visit in person, unless it is void."""
    is_counted = visit["status"] != "void" and visit.get("outcome") == "seen"
    return {visit["_id"]: _row(visit, "visit") if is_counted else None}


def gift_rows(gift: Mapping[str, Any]) -> Lines:
    """Count a gift once it has been handed over."""
    key, goods_key = gift["_id"], f"{gift['_id']}-goods"
    rows: Lines = {key: None, goods_key: None}
    if gift["status"] != "given":
        return rows
    rows[key] = _row(gift, "gift") | {"who": gift["recipient_id"], "fen": gift["cash"] or 0}
    if gift["goods_value"] or gift["kind"] == "parcel":
        goods = {PARCEL: gift["quantity"]} if gift["kind"] == "parcel" else {}
        value = {"_id": goods_key, "fen": gift["goods_value"] or 0, "goods": goods}
        rows[goods_key] = _row(gift, "goods") | value
    return rows


def _row(record: Mapping[str, Any], what: str) -> Line:
    return {
        "_id": record["_id"],
        "what": what,
        "kind": "child" if record["has_children"] else "adult",
        "day": record["day"],
        "path": record["organisation_path"],
        "ids": [],
    }
