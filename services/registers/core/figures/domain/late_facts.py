"""Count the cases that were typed in or answered after their half-year's totals were frozen.

A frozen total never changes, because the difference would describe single cases. So:

- What reaches the first half late is frozen with the second half of the same year.
- Once a year has ended, only its numbers of cases and of those handled follow the records. They
  tell nothing about anybody.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence

from services.registers.core.figures.domain.privacy import OTHER_CATEGORY, ReleasedTotal
from services.registers.core.figures.domain.small_numbers import CHANNELS, HANDLED, REQUESTS

_PUBLIC = (REQUESTS, HANDLED, "incidents")


def carry_over(
    current: Sequence[ReleasedTotal], frozen: Sequence[ReleasedTotal], half: str
) -> Iterator[ReleasedTotal]:
    """Yield what a first half has gained since it was frozen, as totals of ``half``.

    A case that only went to another desk, channel or category is no gain, so each row is limited
    by the gain of every sum that it is part of.
    """
    gains = Counter[ReleasedTotal]()
    for sign, rows in ((1, current), (-1, frozen)):
        for row in rows:
            gains.update(dict.fromkeys(_sums_of(row), sign * row.value))
    for row in current:
        sums = _sums_of(row)
        if (gain := min(gains[key] for key in sums)) > 0:
            gains.subtract(dict.fromkeys(sums, gain))
            yield row._replace(half=half, value=gain)


def _sums_of(row: ReleasedTotal) -> set[ReleasedTotal]:
    """Key a row's own sum, its area's, and its area's without channel or category."""
    own = row._replace(value=0)
    in_area = own._replace(is_own=False, desk_id="")
    return {own, in_area, in_area._replace(indicator=_without_channel(row), category="")}


def _without_channel(row: ReleasedTotal) -> str:
    return REQUESTS if row.indicator in CHANNELS else row.indicator


def later_changes(
    current: Iterable[ReleasedTotal], frozen: Iterable[ReleasedTotal], half: str
) -> list[ReleasedTotal]:
    """Return the differences in a year's public numbers, as totals of ``half``."""
    changes = Counter[ReleasedTotal]()
    for sign, rows in ((1, current), (-1, frozen)):
        for row in rows:
            if (indicator := _without_channel(row)) in _PUBLIC:
                category = OTHER_CATEGORY if indicator == REQUESTS else ""
                key = ReleasedTotal(*row[:3], half, indicator, category, value=0)
                changes[key] += sign * row.value
    return [key._replace(value=value) for key, value in changes.items() if value]
