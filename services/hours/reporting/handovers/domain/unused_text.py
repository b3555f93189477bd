"""Check a file's rows against the template's hints and lists, and report those not followed."""

import re
from collections.abc import Iterator, Mapping, Sequence
from datetime import date, datetime, time
from decimal import Decimal
from typing import Literal, NamedTuple, TypedDict

from services.hours.reporting.handovers.domain import contents
from services.hours.reporting.handovers.domain.columns import RENAMEABLE, Column
from services.hours.reporting.handovers.domain.hints import Demands
from shared.parsing.date_forms import HALF_YEAR, LONE_MONTH, LONE_YEAR, QUARTER
from shared.spreadsheets.columns import column_name
from shared.spreadsheets.templates.layout import TableColumn
from shared.spreadsheets.templates.validations import Limit
from shared.spreadsheets.templates.values import Moment, Value, as_text

Reason = Literal[
    "outside_list",
    "outside_limit",
    "other_unit",
    "other_format",
    "required",
    "not_understood",
    "other_period",
    "other_figure",
    "counted_twice",
    "other_documents",
    "replaced_rows",
    "departed_staff",
    "imports_left_out",
    "activities_attended",
    "left_empty",
]
DOUBTS = (
    "not_understood",
    "other_figure",
    "counted_twice",
    "other_documents",
    "replaced_rows",
    "left_empty",
)
"""The reasons that only a person can judge. They are not reported once she has accepted them."""

_MAX_VALUES = 10
_EXCEL_DAY_ZERO = date(1899, 12, 30)
# A report is not entered in anybody's access log, so it quotes no value about one person.
_QUOTED = (*RENAMEABLE, *contents.DURATIONS, contents.FIXED, "times")
_NAMED_PERIOD = re.compile(f"{LONE_YEAR}|{HALF_YEAR}|{QUARTER}|{LONE_MONTH}")
_LIMIT_LABELS = {"whole": "整数 integer ", "textLength": "长度 length "}


class UnusedText(TypedDict):
    """A text of the template that the file does not follow. A note has no letter or heading."""

    reason: Reason
    letter: str
    heading: str
    text: str
    values: list[str]  # some of ours that do not comply


class Breach(NamedTuple):
    reason: Reason
    text: str
    cells: Sequence[Value] = ()


def describe_note(reason: Reason, text: str) -> UnusedText:
    return UnusedText(reason=reason, letter="", heading="", text=text, values=[])


def describe_breach(table_column: TableColumn, column: Column, breach: Breach) -> UnusedText:
    values = dict.fromkeys(map(as_text, breach.cells)) if column.holds in _QUOTED else {}
    return UnusedText(
        reason=breach.reason,
        letter=column_name(table_column["position"]),
        heading=table_column["heading"],
        text=breach.text,
        values=list(values)[:_MAX_VALUES],
    )


def check_column(
    table_column: TableColumn, column: Column, demands: Demands, rows: Sequence[Mapping[str, Value]]
) -> Iterator[Breach]:
    """Yield what the column's cells in these rows do not follow."""
    if column.holds == contents.EMPTY:
        if table_column["has_formula"]:
            return
        if demands.required:
            yield Breach("required", demands.required)
        elif _NAMED_PERIOD.search(table_column["heading"]):
            yield Breach("not_understood", table_column["heading"])
        return
    cells = [column.write(row) for row in rows]
    if demands.required and not all(map(as_text, cells)):
        yield Breach("required", demands.required)
    yield from _check_settings(column, demands)
    yield from _check_cells(column, demands, [cell for cell in cells if as_text(cell)], rows)
    unread_rule = column.guidance.validation.unread
    for text in (*demands.unread, *filter(None, [unread_rule])):
        if not column.has_word(text):
            yield Breach("not_understood", text)


def _check_settings(column: Column, demands: Demands) -> Iterator[Breach]:
    unit = contents.DURATIONS.get(column.holds)
    if demands.unit and demands.unit.value != unit:
        yield Breach("other_unit", demands.unit.sentence)
    if demands.format and not _has_format(column, demands.format.value):
        yield Breach("other_format", demands.format.sentence)
    elif unit and re.search("[ydh]", column.guidance.cell_format) and "H" not in column.format:
        yield Breach("other_format", column.guidance.cell_format)


def _has_format(column: Column, pattern: str) -> bool:
    if pattern.startswith("0"):  # fewer decimals than allowed are fine
        return pattern.startswith(column.format or "0.00")
    return column.format == pattern


def _check_cells(
    column: Column, demands: Demands, cells: Sequence[Value], rows: Sequence[Mapping[str, Value]]
) -> Iterator[Breach]:
    if outside := [cell for cell in cells if not column.allows(as_text(cell))]:
        yield Breach("outside_list", describe_options(column.options), outside)
    if not all(map(column.can_format, rows)):
        yield Breach("outside_limit", column.format)
    limits = [(limit, describe_limit(limit)) for limit in column.guidance.validation.limits]
    if demands.max_length:
        length = Limit("textLength", "≤", Decimal(demands.max_length.value))
        limits.append((length, demands.max_length.sentence))
    if demands.whole_number:
        limits.append((Limit("whole", "≥", Decimal()), demands.whole_number))
    for limit, text in limits:
        # A date that is written as text is still measured as a date.
        is_moment = limit.kind in ("date", "time")
        values = (
            [row[column.holds] for row in rows if row.get(column.holds)] if is_moment else cells
        )
        if outside := [value for value in values if not _is_within(value, limit)]:
            yield Breach("outside_limit", text, outside)


def _is_within(value: Value, limit: Limit) -> bool:
    if limit.kind == "textLength":
        return limit.allows(Decimal(len(as_text(value))))
    if isinstance(value, Moment):
        return limit.allows(_count_days(value.value))
    is_number = re.fullmatch(r"\d+(?:\.\d+)?", as_text(value))
    return bool(is_number) and limit.allows(Decimal(as_text(value)))


def _count_days(moment: date | time) -> Decimal:
    """Return Excel's number for a date or a time."""
    days = Decimal()
    if isinstance(moment, date):
        days += moment.toordinal() - _EXCEL_DAY_ZERO.toordinal()
    if isinstance(moment, datetime | time):
        days += Decimal(moment.hour * 60 + moment.minute) / (24 * 60)
    return days


def describe_options(options: Sequence[str]) -> str:
    return " / ".join(options[:_MAX_VALUES]) + (" …" if len(options) > _MAX_VALUES else "")


def describe_limit(limit: Limit) -> str:
    bound = str(limit.bound)
    if limit.kind == "date" and 0 <= limit.bound < 1_000_000:
        bound = str(date.fromordinal(_EXCEL_DAY_ZERO.toordinal() + int(limit.bound)))
    elif limit.kind == "time":
        bound = "{}:{:02d}".format(*divmod(round(limit.bound * 24 * 60), 60))
    return f"{_LIMIT_LABELS.get(limit.kind, '')}{limit.sign} {bound}"


def is_accepted(unused: UnusedText, accepted: Sequence[str]) -> bool:
    return unused["reason"] in DOUBTS and acceptance_key(unused) in accepted


def acceptance_key(unused: UnusedText) -> str:
    """Identify a doubt by its words, so that it stays accepted when its column moves."""
    return f"{unused['heading']}\n{unused['text']}"
