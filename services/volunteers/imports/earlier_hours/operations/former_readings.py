"""List the amounts that a less complete reading of a row gives.

Stored hours may come from the same file, read with other choices or without its captions, dates
and activities. They must still count as a repeat.
"""

from collections.abc import Iterator, Sequence

from services.volunteers.imports.earlier_hours.domain import (
    PART_OF_TOTAL,
    YEAR,
    Amount,
)
from services.volunteers.imports.earlier_hours.operations.headings import WEEKDAY, read_heading
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from shared.imports.importer import ParsedRow


def list_former_titles(amount: Amount, row: ParsedRow) -> Iterator[str]:
    """Yield the titles that another reading may have given an amount.

    It may lack the row's activity, or add a weekday or the heading of a sole column.
    """
    findings = findings_of(row)
    own = row.values["title"] or ""
    rest = amount.title.removeprefix(own)
    if findings.has_new_titles or (row.values["reference"] and "title" in row.captioned):
        yield rest
    if len(findings.slots) == 1:
        for part in row.parts:
            yield f"{own} {read_heading(part.heading.parts).title} {rest}"
    for day in {day for part in row.parts for day in WEEKDAY.findall(part.heading.label)}:
        yield from (f"{own} {day.strip('()')} {rest}", f"{amount.title} {day.strip('()')}")


def list_former_amounts(amounts: Sequence[Amount], row: ParsedRow) -> Iterator[Amount]:
    """Yield the amounts that another reading may have taken from a row.

    These are all combinations of the periods, minutes and titles that it may have read.
    """
    values = row.values
    own_title = values["title"] or ""
    titles = [own_title]
    if "title" in row.inherited:
        titles += ["", "同上"]  # the cell itself is blank, or says "as above"
    if findings_of(row).has_new_titles:
        titles.append("")
    minutes_found = _list_former_minutes(amounts, row)
    for period in _list_former_periods(row):
        for minutes in minutes_found:
            yield from (Amount("", period, minutes, title) for title in titles)
        for name in ("credit", "honorary"):
            if values[name]:
                yield Amount("", period, values[name], own_title, is_honorary=name == "honorary")


def _list_former_periods(row: ParsedRow) -> list[str]:
    """List a row's period without captions, and vaguer ones if its date may have gone unread."""
    values = row.values
    dates = [
        values[name] for name in ("date", "year") if values[name] and name not in row.captioned
    ]
    period = dates[0].period if dates else ""
    if findings_of(row).has_new_dates or "date" in row.inherited or "year" in row.inherited:
        return list(dict.fromkeys([period, period[:YEAR], ""]))
    return [period]


def _list_former_minutes(amounts: Sequence[Amount], row: ParsedRow) -> list[int]:
    """List the distinct numbers in a row that may have been read as its one duration."""
    minutes_found = [
        row.values[name] for name in ("recognised", "hours", "minutes", "total", "running")
    ]
    minutes_found += [part.value for part in row.parts if part.field == "subtotals"]
    minutes_found += [part.value for part in row.parts if "时" in part.heading.name][:1]
    if not {item.column for item in amounts} & {"credit", "honorary"}:
        stated = (item for item in amounts if not PART_OF_TOTAL.fullmatch(item.title))
        minutes_found.insert(0, sum(item.minutes for item in stated if not item.is_balance))
    return list(
        dict.fromkeys(minutes for minutes in minutes_found if minutes and isinstance(minutes, int))
    )
