"""Vary the sentence pattern from one section of a bulletin to the next."""

from collections.abc import Sequence
from itertools import cycle
from typing import Literal, get_args

from services.activities.bulletins.domain.facts import Occasion
from services.activities.bulletins.domain.titles import build_predicate

Pattern = Literal["date_first", "event_first", "host_first"]


def choose_patterns(occasions: Sequence[Occasion]) -> list[Pattern]:
    """Take the patterns in turn, and skip one that an activity's title does not fit.

    >>> choose_patterns([Occasion(title, "甲") for title in ("义诊", "组织妇女参观", "包饺子")])
    ['date_first', 'host_first', 'date_first']
    """
    turns = cycle(get_args(Pattern))
    patterns = []
    for occasion in occasions:
        pattern = next(turns)
        if pattern == "event_first" and build_predicate(occasion.title, occasion.host).is_clause:
            pattern = next(turns)
        patterns.append(pattern)
    return patterns
