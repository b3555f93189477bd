"""The rule that nobody's hours rest on her own word alone.

Pages refuse to record or approve one's own hours, but they cannot know that two profiles are one
woman. So every credit names its *witnesses*, and this rule is applied again after a merge.

A witness is whoever showed the code, set up the kiosk, recorded a time or approved the hours. A
*testimony* is the word of all the witnesses of one arrival and departure. A correction adds a
testimony, and leaves the earlier ones standing for the minutes that it keeps.
"""

from collections.abc import Callable, Collection, Iterable, Sequence
from datetime import datetime
from typing import NamedTuple

IsHers = Callable[[str], bool]
"""A test of whether the profile with this id is one of the volunteer's."""


class Period(NamedTuple):
    start: datetime
    end: datetime


class Testimony(NamedTuple):
    """The word of some witnesses, taken together, that the volunteer was present in a period."""

    period: Period
    witness_ids: Collection[str]


class OwnWord(NamedTuple):
    """The finding that only the volunteer vouches for some or all of an attendance."""

    vouched: Period | None  # the part that counts, in whole minutes; None without another witness


def is_independent(witness_ids: Iterable[str], is_hers: IsHers) -> bool:
    """Return whether a testimony holds without the volunteer's own word.

    If she recorded the arrival and a colleague the departure, nobody else knows how long she was
    there. A logged sole decision names no witness, and so it holds.
    """
    return not any(map(is_hers, witness_ids))


def find_own_word(
    current: Testimony, earlier: Sequence[Testimony], is_hers: IsHers
) -> OwnWord | None:
    """Return what still counts of an attendance, or None if all of it does.

    Li's second profile scanned Wang's code at 9:00 and 10:00. Li then approved 13:00 as its end:

    >>> def period(start, end):
    ...     return Period(datetime(2026, 5, 3, start), datetime(2026, 5, 3, end))
    >>> scanned = Testimony(period(9, 10), ["wang"])
    >>> corrected = Testimony(period(9, 13), ["wang", "li"])
    >>> find_own_word(corrected, [scanned], {"li"}.__contains__).vouched == period(9, 10)
    True
    >>> find_own_word(corrected, [scanned], {"wang"}.__contains__)
    OwnWord(vouched=None)
    """
    if is_independent(current.witness_ids, is_hers):
        return None
    periods = [row.period for row in earlier if is_independent(row.witness_ids, is_hers)]
    if not periods:
        return OwnWord(None)
    # An attendance is credited as one period. If others vouch for two, the longer one counts.
    vouched = max(map(_in_whole_minutes, periods), key=lambda period: period.end - period.start)
    return None if vouched == _in_whole_minutes(current.period) else OwnWord(vouched)


def _in_whole_minutes(period: Period) -> Period:
    return Period(*(moment.replace(second=0, microsecond=0) for moment in period))
