"""The months in which a wallet received its minutes, which decide when they expire."""

from collections import Counter
from collections.abc import Mapping
from dataclasses import dataclass, field


@dataclass(slots=True)
class Income:
    """One wallet's minutes by month ("2026-05"), and all that were taken back."""

    by_month: Counter[str] = field(default_factory=Counter)
    reversed_minutes: int = 0

    def add(self, minutes: int, month: str, earlier: Mapping[str, int]) -> None:
        """Count minutes in ``month``, except those that ``earlier`` dates otherwise."""
        dated = _take_newest(earlier, minutes)
        self.by_month.update(dated)
        self.by_month[month] += minutes - sum(dated.values())

    def sum_before(self, month: str) -> int:
        return sum(minutes for key, minutes in self.by_month.items() if key < month)

    def date_balance(self, balance: int) -> dict[str, int]:
        """Return the months of a balance, oldest first. The oldest minutes were spent first.

        >>> Income(Counter({"2025-03": 100, "2026-05": 60})).date_balance(70)
        {'2025-03': 10, '2026-05': 60}
        """
        return _take_newest(self.by_month, balance)


def _take_newest(by_month: Mapping[str, int], minutes: int) -> dict[str, int]:
    taken = {}
    for month in sorted(by_month, reverse=True):
        if (part := min(by_month[month], minutes)) > 0:
            taken[month] = part
            minutes -= part
    return dict(sorted(taken.items()))
