"""Compute star ratings. The 2012 practice awards them at 100, 300, 600, 1,000 and 1,500 hours."""

from bisect import bisect_right
from collections.abc import Mapping, Sequence
from typing import Any

from services.hours.core.rules.domain.book import STAR_RULE_KEYS, RuleBook


def star_for_minutes(minutes: int, thresholds: Sequence[int]) -> int:
    """Return the star rating for ``minutes``; ``thresholds`` are ascending minutes."""
    return bisect_right(thresholds, minutes)


def new_stars(minutes: int, announced: int, thresholds: Sequence[int]) -> range:
    """Return the ratings reached that are above the highest already announced."""
    return range(announced + 1, star_for_minutes(minutes, thresholds) + 1)


def has_custom_star_rules(book: RuleBook) -> bool:
    """Return whether any organisation overrides the star rules, or stars need an application."""
    return book.defaults.stars_on_application or any(
        key in row.values for row in book.rows for key in STAR_RULE_KEYS
    )


def current_star(
    account: Mapping[str, Any], reached: int, granted: int, *, on_application: bool
) -> int:
    """Return the volunteer's rating, which drops if their minutes do.

    ``granted`` is the highest rating awarded on application; earlier automatic awards also count.
    """
    if not on_application:
        return reached
    return min(reached, max(int(account.get("star", 0)), granted))
