"""Compute the changes to the monthly and half-year rollups when fact rows are written."""

from collections.abc import Iterable
from typing import Any

from services.registers.figures.domain.figures import SUM_FIELDS, TIMED_TYPES
from services.registers.figures.domain.rows import Line
from shared.storage.mongo import Document

MONTHS, HALVES = "months", "halves"
ROLLUP_FIELDS = ("what", "kind", "path", "day", "who", *SUM_FIELDS)
"""The fields of a fact row that its rollups depend on."""


def rollup_deltas(
    before: Iterable[Line | None], after: Iterable[Line | None]
) -> dict[str, dict[str, Document]]:
    """Return the deltas from ``before`` to ``after``, by rollup collection and id.

    Each has ``of``, the fields that identify the rollup row, and ``sums``, the amounts to add.
    """
    deltas: dict[str, dict[str, Document]] = {MONTHS: {}, HALVES: {}}
    for sign, lines in ((-1, before), (1, after)):
        for line in lines:
            _add(deltas, line, sign)
    return deltas


def _add(sums: dict[str, dict[str, Document]], line: Line | None, sign: int) -> None:
    """Add a row to the deltas (sign 1) or subtract it (sign -1)."""
    if not line or "what" not in line or line["what"] in TIMED_TYPES:
        return
    month = line["day"][:7]
    has_month = "-" in month  # imported hours may have only a year
    dimensions = {name: line[name] for name in ("what", "kind", "path")}
    _accumulate(
        sums[MONTHS],
        {**dimensions, "day": f"{month}-01" if has_month else month},
        {"rows": sign, **{name: sign * line.get(name, 0) for name in SUM_FIELDS}},
    )
    if who := line.get("who"):
        half = f"{month[:4]}-{'01' if month[5:] < '07' else '07'}-01" if has_month else month
        where = {"what": line["what"], "path": line["path"]}
        _accumulate(sums[HALVES], {**where, "day": half, "who": who}, {"rows": sign})


def _accumulate(deltas: dict[str, Document], dimensions: Document, amounts: Document) -> None:
    delta = deltas.setdefault(
        "|".join(dimensions.values()), {"of": dimensions, "sums": dict.fromkeys(amounts, 0)}
    )
    for name, number in amounts.items():
        delta["sums"][name] += number


def field_expression(field: str) -> Any:
    """Return the aggregation expression for a field. A goods name may contain any character."""
    name, _, goods_name = field.partition(".")
    if not goods_name:
        return f"${name}"
    return {"$getField": {"field": {"$literal": goods_name}, "input": f"${name}"}}
