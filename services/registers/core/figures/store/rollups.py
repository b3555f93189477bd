"""Compute the changes to the monthly rollup when fact rows are written."""

from collections.abc import Iterable
from typing import Any

from services.registers.core.figures.domain.figures import SUM_FIELDS, TIMED_TYPES
from services.registers.core.figures.domain.rows import Line
from shared.storage.mongo import Document

MONTHS = "months"
ROLLUP_FIELDS = ("what", "kind", "path", "day", *SUM_FIELDS)
"""The fields of a fact row that its rollup depends on."""


def rollup_deltas(
    before: Iterable[Line | None], after: Iterable[Line | None]
) -> dict[str, Document]:
    """Return the deltas from ``before`` to ``after``, by id.

    Each has ``of``, the fields that identify the rollup row, and ``sums``, the amounts to add.
    """
    deltas: dict[str, Document] = {}
    for sign, lines in ((-1, before), (1, after)):
        for line in lines:
            _add(deltas, line, sign)
    return deltas


def _add(deltas: dict[str, Document], line: Line | None, sign: int) -> None:
    """Add a row to the deltas (sign 1) or subtract it (sign -1)."""
    if not line or "what" not in line or line["what"] in TIMED_TYPES:
        return
    month = line["day"][:7]
    dimensions = {name: line[name] for name in ("what", "kind", "path")}
    dimensions["day"] = f"{month}-01" if "-" in month else month  # an import may give only a year
    amounts = {"rows": sign, **{name: sign * line.get(name, 0) for name in SUM_FIELDS}}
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
