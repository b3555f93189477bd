"""Convert statistics to bar chart rows of (label, value, formatted value)."""

from collections.abc import Iterable, Mapping
from typing import Any

from services.hours.pages.common import format_month
from shared.pages.words import minutes

Bar = tuple[str, int, str]
_MAX_ORGANISATIONS = 40
_GROUPINGS = (("month", "by_month"), ("kind", "by_kind"), ("name", "by_organisation"))


def build_charts(figures: Mapping[str, Any]) -> dict[str, Any]:
    """Build a year's hour and attendance charts by month, kind and top 40 organisations."""
    charts: dict[str, Any] = {"total": figures["total"]}
    for label, group in _GROUPINGS:
        rows = figures[group]
        if label == "month":
            rows = [{**row, label: format_month(row[label])} for row in rows]
        if group == "by_organisation":
            rows = sorted(rows, key=lambda row: -row["minutes"])[:_MAX_ORGANISATIONS]
        charts[f"hours_{group}"] = hour_bars(rows, label)
        charts[f"attendances_{group}"] = [
            (row[label] or "?", row["attendances"], f"{row['attendances']:,}") for row in rows
        ]
    return charts


def hour_bars(rows: Iterable[Mapping[str, Any]], label: str) -> list[Bar]:
    """Return a bar of hours for each row."""
    return [(row[label] or "?", row["minutes"], minutes(row["minutes"])) for row in rows]
