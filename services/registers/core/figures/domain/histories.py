"""A volunteer's days of service, and what they add to the series (see series.py).

A series is the sum of what each history adds to it. A change therefore subtracts the old history
and adds the new one, whatever caused it and in whichever order it arrives.

A history lists her days by location: a year and an organisation's path. A location counts in that
organisation's series and in those above it. One shift of two hours gives the history
``{"2026/county/town/": {"2026-03-05+": [1, 1, 120]}}``. The "+" is missing for imported hours, so
that they sort before an attendance of the same date.

A series counts by slot, such as "0305" for 5 March. Imported hours may be dated only "2026-03" or
"2026", which gives the slots "0399" and "9999". The counts "year", "half" and "month" are distinct
volunteers: each adds 1 at her first slot in that period, so summing the slots counts her once. The
first half-year needs no count of its own, because it is the start of "year".
"""

from collections.abc import Callable, Collection, Iterable, Iterator
from datetime import date, timedelta
from itertools import chain

from services.registers.core.figures.domain.rows import Line, organisation_id_of
from services.registers.core.figures.domain.series import SECOND_HALF
from services.registers.core.figures.domain.service_rows import IMPORTED
from shared.office.overview.series import (
    WHOLE_YEAR,
    Cell,
    Locate,
    Tally,
    Target,
    slot_of,
    targets_of,
)

RETURN_WITHIN = timedelta(days=90)
HISTORY_FIELDS = ("what", "kind", "path", "day", "who", "people", "minutes")
"""The fields of a fact row that a history depends on."""
_ATTENDED = "+"
_NOTHING = (0, 0, 0)
_DATE_LENGTH = len("2026-01-01")

Days = dict[str, list[int]]
"""[rows, attendances, minutes] by day."""
History = dict[str, Days]
"""By location."""


def _day_key(row: Line) -> str:
    return str(row["day"]) + ("" if row["kind"] == IMPORTED else _ATTENDED)


def date_of(day_key: str) -> str:
    """Return the date, month or year of one of a history's days."""
    return day_key.removesuffix(_ATTENDED)


def with_rows(history: History, rows: Iterable[tuple[int, Line]], locate: Locate) -> History:
    """Add (1) or subtract (-1) fact rows.

    An organisation keeps the location that it has, so that a row is subtracted where it was added.

    ``locate`` corrects a new location for organisations that have moved.
    """
    result = {location: dict(days) for location, days in history.items()}
    locations = {(location[:4], organisation_id_of(location)): location for location in history}
    for sign, row in rows:
        year = row["day"][:4]
        day = _day_key(row)
        if (key := (year, organisation_id_of(row["path"]))) not in locations:
            locations[key] = locate(year + row["path"])
        days = result.setdefault(locations[key], {})
        count, people, minutes = days.pop(day, _NOTHING)
        if count + sign > 0:
            days[day] = [
                count + sign,
                people + sign * row["people"],
                minutes + sign * row["minutes"],
            ]
    return {location: days for location, days in result.items() if days}


def sum_minutes(history: History, year: int) -> int:
    """Return the volunteer's minutes in one year, wherever she served."""
    locations = (days for location, days in history.items() if location.startswith(str(year)))
    return sum(minutes for days in locations for _, _, minutes in days.values())


def select_days(history: History, is_wanted: Callable[[str], bool]) -> History:
    """Return the part of a history whose day, month or year is wanted."""
    return {
        location: {day: sums for day, sums in days.items() if is_wanted(day.removesuffix("+"))}
        for location, days in history.items()
    }


def count_at(history: History, locations: Collection[str]) -> Iterator[tuple[str, str, int]]:
    """Yield what she adds to one series that covers these locations, all in the same year.

    Each item is the name of a count, a slot and an amount. The sums other than minutes are omitted.
    """
    days: set[str] = set()
    for location in locations:
        days.update(history[location])
        for day, (_, _, minutes) in history[location].items():
            yield "minutes", slot_of(day), minutes
    for (name, _), slot in _first_slots(days, {day[:7] for day in days}).items():
        yield name, slot, 1
    # Most volunteers began in an earlier year, so their other days need not be searched.
    if locations and min(history)[:4] == min(locations)[:4]:
        for location, name, slot in _count_as_newcomer(history):
            if location in locations:
                yield name, slot, 1


def add_change(
    tally: Tally, old: History, new: History, year: str = "", *, may_be_newcomer: bool = True
) -> None:
    """Add the difference between two histories' counts, in one year or in all.

    Newcomers are counted whatever the year. Without ``may_be_newcomer``, the histories may lack
    her earlier years.
    """
    targets: set[Target] = set()
    months: set[str] = set()
    for location in old.keys() | new.keys():
        before = old.get(location, {})
        after = new.get(location, {})
        if before != after and location.startswith(year):
            _add_sums(tally, location, before, after)
            # Distinct counts change only if a day appears or disappears.
            if days := before.keys() ^ after.keys():
                targets.update(targets_of(location))
                months.update(day[:7] for day in days)
    if not targets:
        return
    were, are = (_counted_once(history, targets, months) for history in (old, new))
    if may_be_newcomer:
        were |= _counted_as_newcomer(old)
        are |= _counted_as_newcomer(new)
    tally.subtract(were - are)
    tally.update(are - were)


def _add_sums(tally: Tally, location: str, before: Days, after: Days) -> None:
    for day in before.keys() | after.keys():
        old = before.get(day, _NOTHING)
        new = after.get(day, _NOTHING)
        if old != new:
            people = new[1] - old[1]
            minutes = new[2] - old[2]
            slot = slot_of(day)
            for target in targets_of(location):
                tally[target, "people", slot] += people
                tally[target, "minutes", slot] += minutes
                if not day.endswith(_ATTENDED):
                    tally[target, "imported", slot] += minutes


def _counted_once(history: History, targets: set[Target], months: set[str]) -> set[Cell]:
    """Return where the volunteer counts in these series and months."""
    firsts: dict[tuple[Target, str, str], str] = {}
    for location, days in history.items():
        if affected := targets.intersection(targets_of(location)):
            for (name, month), slot in _first_slots(days, months).items():
                for target in affected:
                    if slot < firsts.setdefault((target, name, month), slot):
                        firsts[target, name, month] = slot
    return {(target, name, slot) for (target, name, _), slot in firsts.items()}


def _counted_as_newcomer(history: History) -> set[Cell]:
    return {
        (target, name, slot)
        for location, name, slot in _count_as_newcomer(history)
        for target in targets_of(location)
    }


def _first_slots(days: Iterable[str], months: Collection[str]) -> dict[tuple[str, str], str]:
    """Return the first slot of the year, its second half and these months, by count and month."""
    firsts = {}
    # Go backwards, so that the earliest slot is written last.
    for day in sorted(days, key=slot_of, reverse=True):
        firsts["year", ""] = slot = slot_of(day)
        if SECOND_HALF.first <= slot <= SECOND_HALF.last:
            firsts["half", ""] = slot
        if slot != WHOLE_YEAR and day[:7] in months:
            firsts["month", day[:7]] = slot
    return firsts


def _count_as_newcomer(history: History) -> list[tuple[str, str, str]]:
    """Count a volunteer as new on her first day, unless that record was imported.

    She also counts as "returned" if a later record with a full date follows within 90 days.
    Each item is a location, the name of a count and a slot.
    """
    if not history:
        return []
    # Her earliest day anywhere, and the location of that day.
    first, location = min(zip(map(min, history.values()), history, strict=True))
    if not first.endswith(_ATTENDED):
        return []
    last = f"{date.fromisoformat(first[:_DATE_LENGTH]) + RETURN_WITHIN}{_ATTENDED}"
    days = chain.from_iterable(history.values())
    has_returned = any(len(day) >= _DATE_LENGTH for day in days if first < day <= last)
    names = ("newcomers", "returned") if has_returned else ("newcomers",)
    return [(location, name, slot_of(first)) for name in names]
