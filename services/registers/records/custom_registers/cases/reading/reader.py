"""Interpret the tables of a file for one register, and complete the values of their rows.

``interpret`` runs first, and edits each table's ``Layout`` in place. It matches the sheet's
headings to the register's columns, decides dates and units, and adds questions and offers.
``complete`` then runs for each row. For example, it reads 3月5日 under a title with 2025年 as
2025-03-05, and adds 男 and 女 to get 人数.

``title_key`` is the column that names a row. ``_period_key`` is the date column by whose year rows
count, or "" if they count for as long as they exist.

OWNER_COLUMN (the row's organisation), ENDED_COLUMN, CHANGED_COLUMN, ID_COLUMN and YEAR are
built in.
"""

import re
from collections.abc import Sequence
from datetime import date
from decimal import Decimal
from itertools import pairwise

from services.registers.records.custom_registers.cases.reading.amounts import AmountReader
from services.registers.records.custom_registers.cases.reading.columns import (
    CHANGED_COLUMN,
    ENDED_COLUMN,
    ID_COLUMN,
    OWNER_COLUMN,
    UnclearDate,
    build_columns,
    list_imported,
    part_key,
)
from services.registers.records.custom_registers.cases.reading.confirming import (
    propose_match,
    propose_options,
)
from services.registers.records.custom_registers.cases.reading.dating import (
    YEAR_HEADINGS,
    join_date_parts,
    settle_dates,
)
from services.registers.records.custom_registers.cases.reading.findings import (
    Findings,
    findings_of,
    list_doubts,
)
from services.registers.records.custom_registers.cases.reading.headings import HeadingMatcher
from services.registers.records.custom_registers.cases.reading.lines import (
    doubt_bare_totals,
    skip_form_lines,
)
from services.registers.records.custom_registers.cases.reading.options import find_option
from services.registers.records.custom_registers.cases.reading.place_columns import list_places
from services.registers.records.custom_registers.domain.definitions import (
    DATES,
    Register,
    RegisterColumn,
    date_key,
    get_column,
    is_required,
    shown_columns,
)
from services.registers.records.custom_registers.domain.rows import clean_value
from shared.cases.dating import check_changed_on
from shared.imports.choices import ABOVE, EMPTY, KEEP, SKIP, Choices
from shared.imports.columns import CellMissing, blaming
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.imports.place_names import level_of
from shared.imports.questions import Option, Question, Tick
from shared.imports.reading.lines import sort_again
from shared.imports.units import unit_captions
from shared.imports.years import YEAR, Yearless, read_with_year
from shared.parsing.amounts import is_money
from shared.parsing.periods import YearMissing, parse_first_period, parse_last_period
from shared.storage.mongo import Document

# Dates of birth, expiry or repayment, which must not take their year from the table's title.
_OF_ANOTHER_YEAR = re.compile("出生|生日|到期|还款|截止")


class RegisterReader:
    """The import columns of a register, with the rules for reading an office's sheet into them."""

    def __init__(self, register: Register, today: date) -> None:
        self.columns = build_columns(register, today)
        self._register = register
        self._today = today
        self._own = list_imported(register)
        self._dates = shown_columns(register, *DATES)
        self._sums = shown_columns(register, "number")
        self._places = list_places(register)
        self._period_key = date_key(register) if register["counting"] == "amount" else ""

    def interpret(self, layouts: Sequence[Layout]) -> None:
        """Match all tables first, because one with names changes how those without are treated."""
        known = [dict(layout.fields) for layout in layouts]
        matchers = [self._match(layout) for layout in layouts]
        title_key = self._register["title_key"]
        has_names = bool(title_key) and any(item.headings_of(title_key) for item in layouts)
        for layout, matcher, fields in zip(layouts, matchers, known, strict=True):
            # Among several tables, ask nothing about one that has none of the register's columns.
            is_related = len(layouts) == 1 or layout.headings_of(*(c["key"] for c in self._own))
            if is_related and not has_names:
                matcher.assign_title()
            if layout.fields != fields and not layout.is_verbatim:
                # Newly matched columns can turn a skipped line into a record.
                sort_again(layout, self.columns)
            if is_related and has_names and not layout.headings_of(title_key):
                self._ask_about_summary(layout)
            elif is_related and not _is_export(layout):
                matcher.offer_weak_matches()
                matcher.ask_about_sums()
            self._settle(layout)
            if not layout.is_verbatim:
                self._propose(layout)

    def complete(self, row: ParsedRow) -> ParsedRow:
        """Return the row with its dates read and its parts added up. Raises Invalid."""
        # Raise the first question that ``interpret`` left about this row's cells.
        for error in list_doubts(row):
            raise error
        values = dict(row.values)
        # A register's own column such as 年份 takes precedence over the title's year.
        years = (values[column["key"]] for column in self._own if column["name"] in YEAR_HEADINGS)
        year = next((text for text in years if isinstance(text, str)), values[YEAR.name])
        row = row._replace(values={**values, YEAR.name: year})
        for column in self._dates:
            if period := self._read_date(row, column["key"], column["name"]):
                values[column["key"]] = clean_value(self._register, column, period, self._today)
        for column in (column for column in self._places if column["key"] not in row.present):
            values[column["key"]] = values[column["key"]] or self._read_place(row, column)
        for key in filter(values.__contains__, (ENDED_COLUMN.name, CHANGED_COLUMN.name)):
            values[key] = self._read_date(row, key, "")
        check_changed_on(values.get(CHANGED_COLUMN.name), self._today)
        for column in (column for column in self._sums if not values[column["key"]]):
            if parts := [Decimal(p.value) for p in row.parts if p.field == part_key(column)]:
                total = f"{sum(parts):f}"
                values[column["key"]] = clean_value(self._register, column, total, self._today)
        completed = row._replace(values=values)
        if not values[ID_COLUMN.name]:
            self.require_values(completed)
        return completed

    def require_values(self, row: ParsedRow, stored: Document | None = None) -> None:
        """Raise CellMissing, except for a value that the line's stored row lacks too."""
        for column in self._own:
            key = column["key"]
            is_excused = stored is not None and not stored.get(key)
            if is_required(self._register, column) and not row.values[key] and not is_excused:
                raise CellMissing(field=key)

    def _read_place(self, row: ParsedRow, column: RegisterColumn) -> str | None:
        """Return the village that a row's organisation or section title names."""
        place: str = row.values[OWNER_COLUMN.name] or ""
        if column["choices"]:
            return find_option(place, column) or None
        is_name = column["key"] == self._register["title_key"] and OWNER_COLUMN.name in row.present
        return place if place and (is_name or level_of(place) == "village") else None

    def _read_date(self, row: ParsedRow, key: str, name: str) -> str | None:
        cell = row.values[key]
        # Of a range, the end date takes the last day and any other date the first.
        parse = parse_last_period if key == ENDED_COLUMN.name else parse_first_period
        if isinstance(cell, UnclearDate):
            # Nothing has settled a text such as 2025.1. Parse it again to raise its error here.
            with blaming(key):
                return parse(cell.text)
        if isinstance(cell, Yearless) and key != self._period_key and _OF_ANOTHER_YEAR.search(name):
            raise YearMissing(field=key)
        try:
            period: str | None = read_with_year(row, key, parse, self._today.year)
        except YearMissing as error:
            question = findings_of(row).year_question
            raise (error.asking(question) if question else error) from None
        return period

    def _match(self, layout: Layout) -> HeadingMatcher:
        layout.findings = Findings()
        if self._dates:
            join_date_parts(layout, [column["key"] for column in self._dates])
        matcher = HeadingMatcher(self._register, layout)
        matcher.assign_columns()
        return matcher

    def _settle(self, layout: Layout) -> None:
        is_export = _is_export(layout)
        if not is_export:
            skip_form_lines(layout)
            sums = {h: c["unit"] for c in self._sums for h in layout.headings_of(c["key"])}
            doubt_bare_totals(layout, sums)
            self._offer_dates_above(layout)
        dates = [*(column["key"] for column in self._dates), ENDED_COLUMN.name, CHANGED_COLUMN.name]
        settle_dates(layout, dates, "" if is_export else self._period_key, self._today)
        captions = unit_captions([layout.sheet_name, *layout.titles, *layout.notes])
        has_money = any(is_money(column["unit"]) for column in self._own)
        columns = {column.name: column for column in self.columns}
        for own in (column for column in self._own if column["unit"]):
            for heading in layout.headings_of(own["key"], part_key(own)):
                reader = AmountReader(layout, heading, own, columns[layout.fields[heading.name]])
                reader.run(captions, has_money=has_money, is_export=is_export)

    def _propose(self, layout: Layout) -> None:
        """Put the matches, in the sheet's order, before the confirmation's other lines."""
        others = layout.offers
        layout.offers = []
        captions = unit_captions([layout.sheet_name, *layout.titles, *layout.notes])
        columns = {column.name: column for column in self.columns}
        own = {column["key"]: column for column in self._own}
        for heading in layout.headings_of(*own):
            key = layout.fields[heading.name]
            propose_match(layout, heading, own[key], columns[key], captions)
            if own[key]["choices"]:
                propose_options(layout, heading, own[key])
        layout.offers += others

    def _offer_dates_above(self, layout: Layout) -> None:
        """Offer the date above for the blanks of a list that writes each day only once."""
        if not self._period_key:
            return
        for heading in layout.headings_of(self._period_key):
            texts = layout.texts(heading)
            merged = sum(merge.bottom - merge.top for merge in layout.merges_in(heading))
            is_repeated = any(text and text == other for text, other in pairwise(texts))
            is_open = heading.name not in layout.choices.blanks
            # Require two blanks that merged cells do not explain. A list that writes one date in
            # consecutive rows does not use blanks to mean "the same".
            if is_open and texts.count("") > merged + 1 and texts[0] and not is_repeated:
                on, off = (Choices(blanks={heading.name: rule}) for rule in (ABOVE, EMPTY))
                zh = f"“{heading.label}”空白的行与上一行是同一天"
                en = f"A blank “{heading.label}” is the date above it"
                layout.offers.append(Tick(zh, en, on, off))

    def _ask_about_summary(self, layout: Layout) -> None:
        """Ask about a table without names beside one that has them. It may total the other."""
        if layout.choices.sheets.get(layout.key) == KEEP or not layout.data:
            return
        if not layout.headings_of(*(column["key"] for column in self._sums)):
            return
        name = layout.label or layout.title
        skip, keep = (Choices(sheets={layout.key: use}) for use in (SKIP, KEEP))
        zh = f"“{name}”没有名称列，可能是其他表的汇总。要导入吗？"
        en = f"“{name}” names no rows, so it may total another table. Import it?"
        options = [Option("是汇总，跳过", "No, it is a summary", skip), Option("导入", "Yes", keep)]
        # If names are required, this table cannot be imported as it is anyway.
        if not get_column(self._register, self._register["title_key"])["required"]:
            layout.ask(Question(f"summary {layout.key}", zh, en, options))


def _is_export(layout: Layout) -> bool:
    return layout.is_verbatim or bool(layout.headings_of(ID_COLUMN.name))
