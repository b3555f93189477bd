"""The results of the single benchmarks, which run outside ``make bench``."""

from typing import NotRequired, TypedDict


class Row(TypedDict):
    """A measurement; ``limit`` is the most that its target allows, if it has one."""

    title: str
    value: float
    unit: str
    limit: float | None
    details: NotRequired[dict[str, str]]  # further figures, which --publish saves


def row(title: str, value: float, unit: str, limit: float | None = None) -> Row:
    return {"title": title, "value": round(value, 1), "unit": unit, "limit": limit}


def is_missed(result: Row) -> bool:
    return result["limit"] is not None and result["value"] > result["limit"]


def _quantity(result: Row) -> str:
    return f"{result['value']:,g} {result['unit']}"


def console_table(rows: list[Row]) -> str:
    lines = ["| Measurement | Result | Target | Met |", "|---|---|---|---|"]
    for result in rows:
        met = "**no**" if is_missed(result) else "yes"
        target = "– | –" if result["limit"] is None else f"≤ {result['limit']:,} | {met}"
        lines.append(f"| {result['title']} | {_quantity(result)} | {target} |")
    return "\n".join(lines)
