"""The import columns of a register, and the parsers of their cells."""

import re
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import date
from functools import partial
from typing import Any, NamedTuple

from services.registers.custom_registers.domain.definitions import (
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
from services.registers.custom_registers.domain.rows import clean_value, parse_row_id
from shared.imports.captions import stated_month, stated_year
from shared.imports.columns import CellUnreadable, Column, normalise_code, text_up_to
from shared.imports.dates import DayUnclear, numeral_to_digits
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.imports.questions import Option
from shared.imports.surveys import option_text
from shared.imports.units import amount_in
from shared.imports.years import YEAR, Yearless, parse_period_or_yearless
from shared.language.numerals import chinese_numeral

_NONE = re.compile("暂?无|没有|不适用|(?i:none|n/a)")
_DAY_OF_EVENT = re.compile(
    r"(?:发放|慰问|活动|培训|捐赠|救助)(?:日期|时间): *(\d{4})[年./-](\d\d?)[月./-](\d\d?)"
)
_SAME_ANSWERS = {"是": ("√", "✓", "✔", "有", "Y"), "否": ("×", "✗", "X", "N")}


class UnclearDate(NamedTuple):
    """The text of a cell such as 2025.1, which the other cells of its column may explain."""

    text: str


def parse_date_cell(text: str, formats: Sequence[str] = ()) -> str | Yearless | UnclearDate:
    try:
        return parse_period_or_yearless(text, formats)
    except DayUnclear:
        return UnclearDate(text)


OWNER_COLUMN = replace(
    ORGANISATION, en=OWNER[1], also=(ORGANISATION.en, *ORGANISATION.also, *VILLAGE_HEADINGS)
)
ENDED_COLUMN = Column("until", *ENDED_ON, parse=parse_date_cell, listed=False)
ID_COLUMN = Column(
    "row_id", *ROW_ID, parse=lambda text, _: parse_row_id(text, "row_id"), listed=False
)


@dataclass(frozen=True)
class _OwnColumn(Column):
    """A column whose question about an unknown choice starts with the likeliest answer."""

    def value(self, text: str, dates: Sequence[str]) -> Any:
        try:
            return super().value(text, dates)
        except CellUnreadable as error:
            likeness = partial(_likeness, text)
            questions = (
                question._replace(options=sorted(question.options, key=likeness, reverse=True))
                for question in error.questions
            )
            raise error.asking(*questions) from None


def _likeness(text: str, option: Option) -> float:
    """Rank 乳腺癌 first for 乳癌, and an empty cell before a choice with little in common."""
    if not any(choice for _, choice in option.choices.items()):
        return 0.55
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
    ended = [ENDED_COLUMN] if register["counting"] == "stock" else []
    return (*own, OWNER_COLUMN, *ended, ID_COLUMN, YEAR, *parts)


def _build_column(register: Register, column: RegisterColumn, today: date) -> Column:
    heading = heading_of(column)
    is_period = column["kind"] == "counting_date" and register["counting"] == "amount"
    return _OwnColumn(
        column["key"],
        heading,
        heading,
        parse=parse_date_cell
        if column["kind"] in DATES
        else partial(_parse, register, column, today),
        required=is_required(register, column),
        choices={text: _list_labels(text, column["choices"]) for text in column["choices"]},
        also=(column["name"],),
        unless=(part_key(column),) if column["kind"] == "number" else (),
        keeps_none=any(map(_NONE.fullmatch, column["choices"])),
        same_for_all=column["kind"] in ("choice", "counting_date"),
        unit=column["unit"],
        stated_in=_stated_period if is_period else None,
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
        return f"{day[1]}年{int(day[2])}月{int(day[3])}日"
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
        text = text if amount is None else _without_rounding(f"{amount:f}")
    return clean_value(register, column, text, today)


def _without_rounding(number: str) -> str:
    """Shorten an endless fraction just enough that it is refused as too precise."""
    whole, point, fraction = number.partition(".")
    return whole + point + fraction[:20]
