"""The import columns of a register, and the parsers of their cells.

A ``RegisterColumn`` is a column that an office defined. A ``Column`` tells the import framework how
to find and parse it. Every register also gets import columns for the row's owner, its exported id
and a year. A "stock" register gets one for the end date, and one for the date of a change.

In an "amount" register, a row counts in the year of its "counting_date". The kind "number" is
summed. A parser receives a cell's text and the date formats of the import's mapping. Dates that
need the rest of the table are returned as ``Yearless`` (3月5日) or ``UnclearDate``, and completed
later by ``RegisterReader``.
"""

import re
from collections.abc import Callable, Sequence
from dataclasses import dataclass, replace
from datetime import date
from decimal import Decimal
from functools import partial
from typing import Any, NamedTuple

from services.registers.core.figures.domain.indicators import Indicator
from services.registers.records.custom_registers.cases.reading.options import find_option
from services.registers.records.custom_registers.domain.definitions import (
    DATES,
    ENDED_ON,
    MAX_TEXT,
    NUMBERS,
    OWNER,
    ROW_ID,
    Register,
    RegisterColumn,
    heading_of,
    is_required,
    shown_columns,
)
from services.registers.records.custom_registers.domain.rows import clean_value, parse_row_id
from shared.cases.dating import CHANGED_ON
from shared.imports.captions import stated_month, stated_year
from shared.imports.columns import NO_VALUE, CellUnreadable, Column, normalise_code, text_up_to
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.imports.questions import Option
from shared.imports.surveys import option_text
from shared.imports.years import YEAR, Yearless, parse_period_or_yearless
from shared.language.numerals import chinese_numeral
from shared.parsing.amounts import amount_in
from shared.parsing.date_forms import FULL_DATE, list_numbers
from shared.parsing.date_words import numeral_to_digits
from shared.parsing.dates import DayUnclear
from shared.parsing.marks import CROSSES, TICKS
from shared.parsing.periods import parse_first_period

_DAY_OF_EVENT = re.compile(f"(?:发放|慰问|活动|培训|捐赠|救助)(?:日期|时间): *({FULL_DATE})")
_SAME_ANSWERS = {"是": (*TICKS, "有", "Y"), "否": (*CROSSES, "X", "N")}
_SPANS = ("小时", "天", "周", "年")
_MAX_FRACTION = 20


class UnclearDate(NamedTuple):
    """The text of a cell such as 2025.1, which the other cells of its column may explain."""

    text: str


def parse_date_cell(text: str, formats: Sequence[str] = ()) -> str | Yearless | UnclearDate:
    try:
        return parse_period_or_yearless(text, formats)
    except DayUnclear:
        return UnclearDate(text)


def _parse_start_cell(text: str, formats: Sequence[str] = ()) -> str | Yearless | UnclearDate:
    """Read a date. Of a range, such as 2026.8.3-8.7, it is the start."""
    cell = parse_date_cell(text, formats)
    return parse_first_period(text, formats) if isinstance(cell, str) else cell


OWNER_COLUMN = replace(
    ORGANISATION, en=OWNER[1], also=(ORGANISATION.en, *ORGANISATION.also, *VILLAGE_HEADINGS)
)
ENDED_COLUMN = Column("until", *ENDED_ON, parse=parse_date_cell, listed=False)
CHANGED_COLUMN = Column(
    CHANGED_ON.name, CHANGED_ON.zh, CHANGED_ON.en.capitalize(), parse=parse_date_cell, listed=False
)
ID_COLUMN = Column(
    "row_id", *ROW_ID, parse=lambda text, _: parse_row_id(text, "row_id"), listed=False
)


@dataclass(frozen=True)
class _OwnColumn(Column):
    """A column whose question about an unknown choice starts with the likeliest answer."""

    find_option: Callable[[str], str] | None = None

    def value(self, text: str, dates: Sequence[str]) -> Any:
        try:
            return super().value(text, dates)
        except CellUnreadable as error:
            if self.find_option and (option := self.find_option(text)):
                return option
            likeness = partial(_likeness, text)
            questions = (
                question._replace(options=sorted(question.options, key=likeness, reverse=True))
                for question in error.questions
            )
            raise error.asking(*questions) from None


def _likeness(text: str, option: Option) -> float:
    """Rank 乳腺癌 first for 乳癌, and an empty cell before a choice with little in common."""
    if not any(choice for _, choice in option.choices.items()):
        # "Leave empty" ranks above a choice that shares at most half of the characters.
        return 0.55
    # Only one is negated, so they are opposites, like 未结清 and 结清.
    if bool(re.match("[未不非无]", text)) != bool(re.match("[未不非无]", option.zh)):
        return 0
    letters = set(text)
    return len(letters & set(option.zh)) / min(len(letters), len(set(option.zh)))


def list_imported(register: Register) -> list[RegisterColumn]:
    """List the columns that a spreadsheet can fill."""
    return [column for column in shown_columns(register) if column["kind"] != "file"]


def part_key(column: RegisterColumn) -> str:
    """Return the field of the columns, such as 男 and 女, that add up to a summed one."""
    return f"{column['key']}_part"


def build_columns(register: Register, today: date) -> tuple[Column, ...]:
    own = [_build_column(register, column, today) for column in list_imported(register)]
    parts = [_build_part(register, column, today) for column in shown_columns(register, "number")]
    dates = [ENDED_COLUMN] if register["counting"] == "stock" else []
    # The office may have a column of its own under that heading.
    if dates and {CHANGED_ON.zh, CHANGED_ON.en}.isdisjoint(item.zh.lower() for item in own):
        dates.append(CHANGED_COLUMN)
    return (*own, OWNER_COLUMN, *dates, ID_COLUMN, YEAR, *parts)


def _build_column(register: Register, column: RegisterColumn, today: date) -> Column:
    heading = heading_of(column)
    is_period = column["kind"] == "counting_date" and register["counting"] == "amount"
    parts = [part_key(column)] if column["kind"] == "number" else []
    return _OwnColumn(
        column["key"],
        heading,
        heading,
        parse=_parse_start_cell
        if column["kind"] in DATES
        else partial(_parse, register, column, today),
        required=is_required(register, column),
        choices={text: _list_labels(text, column["choices"]) for text in column["choices"]},
        # ``also`` has other headings. ``unless`` lets the parts replace a required column, and
        # leaves it to the importer whether the stored row of an exported id needs a value.
        also=(column["name"],),
        unless=(*parts, ID_COLUMN.name),
        # 无 normally counts as an empty cell, but not if it is one of the choices.
        keeps_none=any(map(NO_VALUE.fullmatch, column["choices"])),
        # The review page offers to fill such a column with one value for all rows.
        same_for_all=column["kind"] in ("choice", "counting_date"),
        unit=column["unit"],
        # If the sheet has no such column, this reads the value from its name or title.
        stated_in=_stated_period if is_period else None,
        names_row=column["key"] == register["title_key"],
        find_option=partial(find_option, column=column) if column["choices"] else None,
    )


def _build_part(register: Register, column: RegisterColumn, today: date) -> Column:
    return Column(
        part_key(column),
        f"{column['name']}的分项（相加）",
        f"Part of {column['name']} (added up)",
        parse=partial(_parse, register, column, today),
        listed=False,
        unit=column["unit"],
        repeats=True,
    )


def _list_labels(choice: str, choices: Sequence[str]) -> tuple[str, ...]:
    """Return a choice's two labels and its other spellings, such as √ for 是 or ★★ for 二星."""
    others = _SAME_ANSWERS.get(choice, ())
    if stars := re.fullmatch("([1-5一二三四五])星级?", choice):
        count = int(numeral_to_digits(stars[1]))
        spellings = (f"{count}星", f"{chinese_numeral(count)}星")
        others = ("★" * count, *spellings, *(f"{text}级" for text in spellings))
    marks = (mark for mark in others if mark not in choices)
    return (choice, choice, option_text(normalise_code(choice)), *marks)


def _stated_period(caption: str) -> str | None:
    """Return 2025年, 2025年3月 or the day in 发放时间：2025年3月5日, which dates all rows."""
    if day := _DAY_OF_EVENT.search(normalise_code(caption)):
        return "{}年{}月{}日".format(*list_numbers(day[1]))
    if not (year := stated_year(caption)):
        return None
    month = stated_month(caption)
    return f"{year}年{month}月" if month else f"{year}年"


def _parse(
    register: Register, column: RegisterColumn, today: date, text: str, formats: Sequence[str]
) -> str:
    text = text_up_to(MAX_TEXT)(text, formats)
    if column["kind"] in NUMBERS and column["unit"]:
        amount = amount_in(text, column["unit"])
        text = text if amount is None else _shorten(amount, column["unit"])
    return clean_value(register, column, text, today)


def _shorten(amount: Decimal, unit: str) -> str:
    """Round a span that no decimal can hold, such as 20 minutes in hours.

    Any other endless fraction is shortened just enough that it is refused as too precise.
    """
    whole, point, fraction = f"{amount:f}".partition(".")
    if unit in _SPANS and len(fraction) > _MAX_FRACTION:
        # The nameless indicator serves only to look up the precision allowed for the unit.
        return f"{amount:.{Indicator('', '', '', unit).decimal_places}f}"
    return whole + point + fraction[:_MAX_FRACTION]
