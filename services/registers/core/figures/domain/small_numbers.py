"""The rule that withholds small numbers of confidential cases, and whatever would reveal them.

A count is *small* from 1 to below the threshold. It is withheld in two directions:

- Across organisations, for a reader above the place: see ``withheld_places``.
- Within one organisation's figures, in whatever it hands on: see ``withheld_parts``.
  ``withheld_of_period`` applies this to a desk's cases, and ``withheld_of_areas`` to the frozen
  totals of several desks.

A withheld value is never described as small, because many only cover a small one.
"""

from collections import Counter, defaultdict
from collections.abc import Collection, Mapping
from decimal import Decimal
from typing import NamedTuple

REQUESTS = "requests"
"""The key of all help requests, which are the sum of the CHANNELS."""
CHANNELS = frozenset({"visits", "calls"})
HANDLED = "handled"
RATE = "handled_rate"
_OUTCOMES = frozenset({"legal_aid", "mediated"})
BREAKDOWN = CHANNELS | _OUTCOMES
"""The counts of cases that can tell something about a person."""
_FEW_REQUESTS = 10
# Two counts above zero that add up to 2 are both known.
_SMALLEST_AMBIGUOUS_SUM = 3
_ZERO = Decimal(0)


class Place(NamedTuple):
    """An organisation's count of one indicator in one half-year, with those below it."""

    value: Decimal
    is_local: bool = False
    """It lies below a town, where a small count points to somebody."""
    is_own: bool = False
    """The reader works there, and so knows the part that does not come from below."""
    is_known: bool = False
    """The reader has the value from elsewhere: she entered this total, or got it in a return."""


Tree = Mapping[str, Place]
"""Places by their paths. Each one's parent is present, except the top ones'."""
Halves = tuple[Counter[str], Counter[str]]
"""A desk's or an area's counts of cases by indicator, in the two halves of a year."""
Area = Collection[Halves]
"""The counts of each desk in a county, or of a city's desks outside its counties."""


def is_small(count: float | Decimal, threshold: int) -> bool:
    return 0 < count < threshold


def withheld_parts(counts: Mapping[str, float | None], threshold: int) -> set[str]:
    """Return the keys to withhold among one organisation's confidential counts.

    A count that is withheld already is None. The number of requests and of those handled may be
    stated, as they tell nothing about anybody. One channel would reveal the other:

    >>> sorted(withheld_parts({"visits": 20, "calls": 1, "legal_aid": 7, "mediated": 2}, 5))
    ['calls', 'mediated', 'visits']
    """
    total = counts.get(REQUESTS) or sum(counts.get(key) or 0 for key in CHANNELS)
    is_few = threshold > 1 and 0 < total < _FEW_REQUESTS
    withheld = {key for key, count in counts.items() if count is None}
    for key in counts.keys() - {REQUESTS, HANDLED, RATE}:
        count = counts[key] or 0
        if key in _OUTCOMES and total:
            # Zero is withheld too. Otherwise a withheld count would mean that there was a case.
            if count < (max(threshold, _FEW_REQUESTS) if is_few else threshold):
                withheld.add(key)
        elif is_small(count, threshold):
            withheld.add(key)
    if is_few:
        withheld.add(RATE)
    if is_few or withheld & CHANNELS:
        withheld |= CHANNELS
    return withheld & counts.keys()


def revealed_by_difference(
    whole: Mapping[str, float | None], part: Mapping[str, float | None], threshold: int
) -> set[str]:
    """Return the keys to withhold of a whole, if the reader has a part such as one half-year.

    >>> revealed_by_difference({"legal_aid": 7}, {"legal_aid": 6}, 5)
    {'legal_aid'}
    """
    rest = {
        key: count - stated
        for key, count in whole.items()
        if count is not None and (stated := part.get(key)) is not None and count > stated
    }
    withheld = withheld_parts(rest, threshold) - {RATE}
    return withheld | (CHANNELS if withheld & CHANNELS else set())


def withheld_of_areas(areas: Collection[Area], half: int | None, threshold: int) -> set[str]:
    """Return the keys to withhold from the frozen totals of a county, or of a city's areas.

    The reader can subtract the areas that are published, and whatever a desk's report may state:

    >>> desks = [(Counter(calls=20, legal_aid=count), Counter()) for count in (7, 1)]
    >>> "legal_aid" in withheld_of_areas([desks], 1, 5)
    True
    """
    hidden_areas = []
    hidden_desks = []
    for area in areas:
        desks = [(desk, withheld_of_period(desk, half, threshold)) for desk in area]
        withheld = _withheld_of_sum(desks, half, threshold)
        hidden_areas.append((_add_up(area), withheld))
        hidden_desks += [(desk, keys & withheld) for desk, keys in desks]
    return _withheld_of_sum(hidden_areas, half, threshold) | _withheld_of_sum(
        hidden_desks, half, threshold
    )


def _withheld_of_sum(
    parts: Collection[tuple[Halves, set[str]]], half: int | None, threshold: int
) -> set[str]:
    """Return the keys to withhold from a sum, given each part with the keys that it withholds."""
    withheld = withheld_of_period(_add_up([halves for halves, _ in parts]), half, threshold)
    hidden: dict[str, list[int]] = defaultdict(list)
    for halves, keys in parts:
        counts = halves[half - 1] if half else halves[0] + halves[1]
        for key in keys & counts.keys():
            hidden[key].append(counts[key])
    withheld |= {key for key, values in hidden.items() if not _is_ambiguous(values, threshold)}
    return withheld | (CHANNELS if withheld & CHANNELS else set())


def _add_up(parts: Collection[Halves]) -> Halves:
    first, second = (sum((part[index] for part in parts), Counter[str]()) for index in (0, 1))
    return first, second


def withheld_of_period(halves: Halves, half: int | None, threshold: int) -> set[str]:
    """Judge the first half by itself, since it is released first, and the rest against it."""
    first, second, year = map(_broken_down, (*halves, halves[0] + halves[1]))
    of_first = withheld_parts(first, threshold)
    if half == 1:
        return of_first
    stated = {key: count for key, count in first.items() if key not in of_first}
    of_year = withheld_parts(year, threshold) | revealed_by_difference(year, stated, threshold)
    return withheld_parts(second, threshold) | of_first | of_year if half else of_year


def _broken_down(counts: Counter[str]) -> dict[str, int]:
    parts = {key: counts[key] for key in BREAKDOWN}
    return parts | {REQUESTS: sum(counts[key] for key in CHANNELS)}


def withheld_places(trees: Mapping[str, Tree], threshold: int) -> dict[str, set[str]]:
    """Return the paths at which to withhold each indicator, given its tree for one half-year.

    No sum or difference of the other values gives a withheld one. Beside a village's 1, the
    smallest of its neighbours is withheld, or else the town's total:

    >>> town = {"/t/": Place(Decimal(7))}
    >>> town |= {"/t/a/": Place(Decimal(6), True), "/t/b/": Place(Decimal(1), True)}
    >>> sorted(withheld_places({"legal_aid": town}, 5)["legal_aid"])
    ['/t/a/', '/t/b/']

    The result for a place depends only on its parent's subtree.
    """
    required: set[str] = set()
    while True:
        # Where one channel is withheld, the other and the requests handled would reveal it.
        withheld = {
            key: _withhold(tree, required if key in (*CHANNELS, HANDLED) else (), threshold)
            for key, tree in trees.items()
        }
        channels = {path for key in CHANNELS for path in withheld.get(key, ())}
        if channels <= required:
            return withheld
        required |= channels


def parent_path(path: str) -> str:
    return path[: path.rindex("/", 0, -1) + 1]


def _withhold(tree: Tree, required: Collection[str], threshold: int) -> set[str]:
    """Decide from the bottom up, so that each published total leaves an ambiguous remainder."""
    children: dict[str, list[str]] = defaultdict(list)
    for path in sorted(tree):
        children[parent_path(path)].append(path)
    withheld: set[str] = set()
    # The part of each value that the reader cannot add up from what is published below it.
    unexplained: dict[str, Decimal] = {}
    for path in sorted(tree, key=lambda path: -path.count("/")):
        place = tree[path]
        below = children[path]
        own = max(place.value - sum(tree[child].value for child in below), _ZERO)
        if place.is_own:
            own = _ZERO
        hidden = [unexplained[child] for child in below if child in withheld]
        remainder = [*hidden, own] if own else hidden
        is_exposed = False
        if hidden or (place.is_local and is_small(own, threshold)):
            spare = {
                child: unexplained[child]
                for child in below
                if unexplained[child] and child not in withheld and not tree[child].is_own
            }
            cover = _choose_cover(remainder, spare, threshold)
            is_exposed = cover is None
            withheld.update(cover or ())
            remainder += [spare[child] for child in cover or ()]
        unexplained[path] = _ZERO if place.is_known else sum(remainder, _ZERO)
        if unexplained[path] and (is_exposed or path in required):
            withheld.add(path)
    return withheld


def _is_ambiguous(parts: Collection[Decimal | int], threshold: int) -> bool:
    """Check that a known sum of unknown counts gives none of them, and is not itself small."""
    return len(parts) > 1 and sum(parts) >= max(threshold, _SMALLEST_AMBIGUOUS_SUM)


def _choose_cover(
    remainder: list[Decimal], spare: Mapping[str, Decimal], threshold: int
) -> list[str] | None:
    """Return the smallest neighbours that make a remainder ambiguous, or None if all do not."""
    ordered = sorted(spare, key=lambda path: (spare[path], path))
    for count in range(len(ordered) + 1):
        parts = [*remainder, *(spare[path] for path in ordered[:count])]
        if _is_ambiguous(parts, threshold):
            return ordered[:count]
    return None
