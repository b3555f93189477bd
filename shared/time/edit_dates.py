"""Decide which of a record's edits take a date that was given afterwards, on its own."""

from collections.abc import Iterable, Iterator
from typing import NamedTuple


class EditDates(NamedTuple):
    stated: str | None
    """The day, month or year from which the edit was said to hold."""
    made_on: str
    is_date_alone: bool


def resolve_dates(edits: Iterable[EditDates], entered_on: str) -> Iterator[str | None]:
    """Yield the date that was last given to each edit. The edits come newest first.

    A date alone dates the last change. It also moves back the undated changes that were made in the
    same year as that one, except the corrections on the day of entry, which hold for every year.
    """
    given = ""
    year: str | None = ""  # of the last change, or None until that is reached
    for stated, made_on, is_date_alone in edits:
        if is_date_alone:
            if year is not None:
                given = stated or ""
                year = None
            yield None
        elif year is None:
            year = made_on[:4]
            yield given
        elif made_on[:4] == year and made_on > max(given, entered_on):
            yield stated or given
        else:
            yield stated
