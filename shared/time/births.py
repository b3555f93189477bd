"""Birth dates as precise as they are known, and the ages that follow from them.

A birth date is stored as "1970-05-03", "1970-05" or "1970", or as "" if it is unknown. A rule about
age must therefore ask what is certain: someone who is not known to be an adult may be a child.
"""

from collections.abc import Mapping
from datetime import date, timedelta
from typing import Any, NamedTuple, TypedDict

from shared.time.dates import ADULT_AGE, age_on
from shared.time.periods import first_day, last_day

_MAX_AGE = 150


class StatedAge(TypedDict):
    """A child's age as a guardian gave it, in place of a birth date."""

    years: int
    on: str  # YYYY-MM-DD


class AgeRange(NamedTuple):
    """The lowest and highest age that a person may have on one day."""

    youngest: int
    oldest: int

    @property
    def exact(self) -> int | None:
        return self.youngest if self.youngest == self.oldest else None

    @property
    def label(self) -> str:
        """The age as "56" or "55–56", or "" if it is unknown."""
        return "" if self.oldest == _MAX_AGE else "–".join(map(str, sorted({*self})))

    def is_under(self, age: int) -> bool:
        return self.oldest < age

    def may_be_under(self, age: int) -> bool:
        return self.youngest < age


def is_full_date(born: str) -> bool:
    return len(born) == len("YYYY-MM-DD")


def birth_span(born: str) -> tuple[date, date]:
    """Return the first and last day that a known birth date may mean."""
    return first_day(born), last_day(born)


def age_range(born: str, day: date) -> AgeRange:
    """Return the ages that a birth date allows on a day."""
    if not born:
        return AgeRange(0, _MAX_AGE)
    if is_full_date(born):
        age = age_on(date.fromisoformat(born), day)
        return AgeRange(age, age)
    first, last = birth_span(born)
    return AgeRange(age_on(last, day), age_on(first, day))


def age_of(person: Mapping[str, Any], day: date) -> AgeRange:
    """Return a volunteer's ages on a day, given her record or its replica.

    A stated age, or else a coordinator's statement that she is an adult, counts only while no birth
    date is known. Rules that protect children from a visitor need a birth date, so they call
    ``age_range`` instead.
    """
    if (stated := person.get("stated_age")) and not person["birth_date"]:
        on = date.fromisoformat(stated["on"])
        years = stated["years"]
        # Her last birthday was that day at the latest, and her next the day after at the earliest.
        next_day = on + timedelta(days=1)
        return AgeRange(years + age_on(on, day), years + 1 + age_on(next_day, day))
    if person.get("adult") and not person["birth_date"]:
        return AgeRange(ADULT_AGE, _MAX_AGE)
    return age_range(person["birth_date"], day)


def is_too_young_for_staff(born: str, day: date) -> bool:
    """Return whether a birth date allows an age under 18. An unknown one bars nobody."""
    return bool(born) and age_range(born, day).may_be_under(ADULT_AGE)


def can_be_same_birth(first: str, second: str) -> bool:
    """Return whether two birth dates agree as far as both are known."""
    return first.startswith(second) or second.startswith(first)
