"""Find who holds a star in a year's table, and who reached one in that year."""

from collections import defaultdict
from collections.abc import Iterable, Sequence
from typing import NamedTuple

from services.hours.benefits.recognition.views import read_stars
from services.hours.context import Context
from services.hours.core.rules.domain.stars import star_for_minutes
from services.hours.reporting.person_totals.domain.entries import EntrySums
from services.hours.reporting.person_totals.domain.periods import parse_period
from services.hours.reporting.person_totals.domain.table import Person, Sums
from services.hours.reporting.person_totals.store import Selection
from services.hours.reporting.person_totals.views.tables import list_amounts


class YearStar(NamedTuple):
    held: int
    """The volunteer's current rating."""
    reached: int
    """The highest star that she reached in the year, or 0."""


def read_year_stars(people: Iterable[Person], year: int, context: Context) -> dict[str, YearStar]:
    """Return the stars of those who hold one, by volunteer.

    A volunteer with 320 hours today, of which 10 are from 2027 and 50 from 2026, went from 260 to
    310 hours in 2026. She therefore reached her second star (300 hours) in 2026.
    """
    ratings = read_stars({person.volunteer_id: person.path for person in people}, context)
    holder_ids = [key for key, rating in ratings.items() if rating.star]
    if not holder_ids:
        return {}
    years = range(year, max(year, context.today.year) + 1)
    in_year, *later = [_sum_year(holder_ids, number, context) for number in years]
    stars = {}
    for key in holder_ids:
        held, minutes, thresholds = ratings[key]
        at_end = minutes - sum(sums[key].minutes for sums in later)
        first = star_for_minutes(at_end - in_year[key].minutes, thresholds)
        last = min(held, star_for_minutes(at_end, thresholds))
        stars[key] = YearStar(held, last if last > first else 0)
    return stars


def _sum_year(volunteer_ids: Sequence[str], year: int, context: Context) -> defaultdict[str, Sums]:
    """Sum each volunteer's service of a year, wherever she served."""
    entry_sums = EntrySums(parse_period(str(year)), context.zone, is_last_year=False)
    sums: defaultdict[str, Sums] = defaultdict(Sums)
    for key, amounts in list_amounts(Selection("volunteer_id", volunteer_ids), year, context):
        for entries in amounts.values():
            entry_sums.add(entries, sums[key])
    return sums
