"""Give a row's minutes their date and activity.

The date may come from the row's cells, its column's heading and the table's title. With 2019年 in
the title, 3月 over the column and 探访 (a visit) in the row, 120 minutes become one ``Amount`` for
探访 in 2019-03.
"""

from collections.abc import Sequence
from datetime import date

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    YearDiffers,
)
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    findings_of,
)
from shared.imports.columns import CellTooLong
from shared.imports.importer import ParsedRow
from shared.parsing.dates import DayUnreadable
from shared.parsing.partial_dates import UNKNOWN, When
from shared.parsing.periods import YearMissing

_MAX_TITLE_LENGTH = 200


def read_when(row: ParsedRow) -> When:
    """Combine a row's date, its year, month and day, and the captions, which count least."""
    values = row.values
    when: When = values["date"] or (values["start"].when if values["start"] else UNKNOWN)
    for name in ("day", "month", "quarter", "year"):
        if (other := values[name]) is None:
            continue
        if name in row.captioned:
            is_own = when.month if name == "month" else when.year
            when = when if is_own else when.over(other)
        elif when.year and other.year not in (0, when.year):
            raise YearDiffers(field=name)
        else:
            when = when.over(other)
    return when


def complete_date(own: When, row: When) -> When:
    """Complete a column's date with the larger parts of its row's."""
    if own.year or own.is_undated:
        return own
    return own.over(When(row.year) if own.month or own.months else row)


def build_amount(column: str, when: When, minutes: int, row: ParsedRow, title: str = "") -> Amount:
    """Build an amount. ``title`` is its column's activity.

    Raises YearMissing, DayUnreadable, CellTooLong.
    """
    if not when.year:
        _check_missing_year(when, row)
    elif when.month and when.day:
        try:
            date(when.year, when.month, when.day)
        except ValueError:
            raise DayUnreadable(field="date") from None

    row_title = row.values["title"] or ""
    is_balance = when.is_undated and bool(BALANCE.search(when.label))
    if row_title and not when.month and _names_balance(row_title):
        when = UNKNOWN
        is_balance = True

    words = [when.label] if is_balance and when.label else [row_title, title, when.label]
    if when.month and not when.year:  # the title still tells one month's hours from the next one's
        words.append(f"{when.month}月{when.day}日" if when.day else f"{when.month}月")
    title = " ".join(filter(None, words))
    if len(title) > _MAX_TITLE_LENGTH:
        from_headings = len(title) - len(row_title)
        raise CellTooLong(field="title", most=max(0, _MAX_TITLE_LENGTH - from_headings))
    is_honorary = column == "honorary"
    return Amount(column, when.period, minutes, title, is_honorary, is_balance)


def sum_minutes(amounts: Sequence[Amount]) -> int:
    return sum(amount.minutes for amount in amounts)


def _check_missing_year(when: When, row: ParsedRow) -> None:
    """Raise YearMissing for a month without a year, unless it is imported undated."""
    if not when.is_undated and (question := findings_of(row).year_question):
        if when.month or when.months:
            raise YearMissing(field="date").asking(question)
    elif when.month and row.findings is None:
        raise YearMissing(field="date")


def _names_balance(activity: str) -> bool:
    """Check whether a row's activity says that the row is a balance brought forward.

    >>> _names_balance("上年结转")  # brought forward from last year
    True
    >>> _names_balance("往年困难户回访")  # visiting the poor households of earlier years
    False
    """
    return len(activity) < 9 and bool(BALANCE.match(activity[-4:]))
