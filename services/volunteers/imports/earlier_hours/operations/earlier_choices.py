"""Find whom the user chose for a row when an earlier file had it.

Amounts are compared per volunteer, so a row of 王芳 that the user gave to 李梅 would be new for
王芳 in the next file. 李梅's group therefore keeps the row's spelling (``Namesakes.spelling``).
"""

from collections import defaultdict
from collections.abc import Iterable, Sequence

from services.volunteers.imports.earlier_hours.domain import Amount, Periods, VolunteerRows


class EarlierChoices:
    """The groups of other imports that have rows through the user's choice."""

    def __init__(self, groups: Iterable[VolunteerRows]) -> None:
        # By spelling, and by its name part and an amount's period and minutes.
        self._periods: dict[str, list[tuple[str, Periods]]] = defaultdict(list)
        self._equal: dict[tuple[str, str, int], set[str]] = defaultdict(set)
        for group in groups:
            amounts = {(row["date"] or "", row["minutes"]) for row in group["rows"]}
            # A balance without hours has no period, and so overlaps all.
            periods = Periods([period for period, _ in amounts] or [""])
            for spelling in group["written_as"]:
                self._periods[spelling].append((group["volunteer_id"], periods))
                for amount in amounts:
                    self._equal[_name_in(spelling), *amount].add(group["volunteer_id"])

    def __bool__(self) -> bool:
        return bool(self._periods)

    def find(self, spelling: str, amounts: Sequence[Amount]) -> set[str]:
        """Return the ids of those who may have a row's hours.

        If the row names her in the same cells, its hours may have been edited or added up. With
        only the name in common, they must be equal.
        """
        own_periods = [amount.period for amount in amounts] or [""]
        alike = self._periods.get(spelling, ())
        if ids := {key for key, periods in alike if any(map(periods.overlaps, own_periods))}:
            return ids
        keys = ((_name_in(spelling), amount.period, amount.minutes) for amount in amounts)
        return {volunteer_id for key in keys for volunteer_id in self._equal.get(key, ())}


def _name_in(spelling: str) -> str:
    return spelling.partition(".")[0]
