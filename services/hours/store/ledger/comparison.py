"""Compare stored balances with recomputed ones, both sorted by key.

A journal is one double-entry ledger record.
"""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from heapq import merge
from itertools import groupby
from operator import itemgetter
from typing import Any, NamedTuple

Numbers = dict[str, int]


class Difference(NamedTuple):
    """A mismatch between stored totals (``kept``) and recomputed ones (``counted``)."""

    key: str
    kept: dict[str, Any] | None
    """The stored totals, or None if the document is missing."""
    counted: Numbers


def compare(
    stored: Iterable[tuple[str, Mapping[str, Any]]],
    counted: Iterable[tuple[str, Numbers]],
    fields: Sequence[str],
) -> Iterator[Difference]:
    """Yield a Difference for each key whose ``fields`` differ. Missing values count as 0."""
    left = ((key, 0, row) for key, row in stored)
    right = ((key, 1, numbers) for key, numbers in counted)
    zeros: Numbers = dict.fromkeys(fields, 0)
    for key, group in groupby(merge(left, right, key=itemgetter(0, 1)), itemgetter(0)):
        by_side = {side: numbers for _, side, numbers in group}
        row, sums = by_side.get(0), by_side.get(1, zeros)
        numbers = None if row is None else {name: row.get(name, 0) for name in fields}
        if (numbers or zeros) != {name: sums[name] for name in fields}:
            yield Difference(key, numbers, dict(sums))
