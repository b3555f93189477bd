"""Compute figures for the plan items, projects, venues and teams that activities are linked to.

A figure is a statistic: a count or sum over fact rows, which record each session, attendance,
honour and so on.

The input is each id's fact rows, summed by row type and by past or future: {_id: {what, ahead},
rows, people, minutes, fen, goods: [one per row], who: distinct people}.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from typing import Any

from services.registers.domain.figures import Figure

# One group's totals; ``what`` is the row type, ``ahead`` marks rows yet to take place.
Sums = Mapping[str, Any]


def is_linked_figure(figure: Figure) -> bool:
    """Check whether the figure can be computed from these per-id sums."""
    return figure.filters.keys() == {"what", "ids"} and figure.timing == "in"


def completed(sums: Iterable[Sums]) -> list[Sums]:
    """Leave out the sums of sessions and courses that have not ended."""
    return [group for group in sums if not group["_id"]["ahead"]]


def value_from_sums(figure: Figure, sums: Iterable[Sums]) -> int:
    """Compute a figure's value from the sums for its id."""
    sums = [group for group in sums if group["_id"]["what"] == figure.filters["what"]]
    aggregate, _, field = figure.aggregate.partition(":")
    if aggregate == "different":
        return len({volunteer_id for group in sums for volunteer_id in group["who"]})
    name, _, goods_name = field.partition(".")
    if goods_name:
        return total_goods(sums)[goods_name]
    return sum(group[name or "rows"] for group in sums)


def total_goods(sums: Iterable[Sums]) -> Counter[str]:
    """Total the goods distributed, by name."""
    totals: Counter[str] = Counter()
    for group in sums:
        for goods in group["goods"]:
            totals.update(goods)
    return totals
