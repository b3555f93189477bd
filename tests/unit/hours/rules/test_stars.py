"""By default, volunteers earn one to five stars at 100, 300, 600, 1,000 and 1,500 hours.

``new_stars(minutes, highest star so far, thresholds)`` returns the stars that are newly reached.
"""

from services.hours.core.rules.domain.stars import new_stars, star_for_minutes
from services.hours.settings import HoursSettings

STARS = HoursSettings().stars


def test_star_is_reached_exactly_at_its_threshold() -> None:
    assert [star_for_minutes(minutes, STARS) for minutes in (0, 5_999, 6_000, 18_000)] == [
        0,
        0,
        1,
        2,
    ]
    assert star_for_minutes(10**9, STARS) == 5


def test_new_stars_exclude_those_already_reached() -> None:
    assert list(new_stars(18_000, 0, STARS)) == [1, 2]
    assert list(new_stars(18_000, 2, STARS)) == []
    assert list(new_stars(0, 2, STARS)) == []
