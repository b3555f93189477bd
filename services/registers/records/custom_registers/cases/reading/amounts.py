"""Decide the unit of an imported column of numbers, and ask if amounts of money do not fit it.

The shared reader takes a unit from the heading, the title or a note. This module adds three cases:

- A neighbouring column 单位 gives each row's unit.
- The heading states a rate, such as 元/人.
- The size contradicts the unit: 850000 is probably yuan, although the register stores 万元.

Only the kind "number" is summed. ``cells`` and ``numbers`` are keyed by row number.
``size_of("万元", "元")`` is 10,000, and None for units that do not convert. A ``Money`` text comes
from a cell with a currency format.
"""

import re
from collections.abc import Mapping, Sequence
from decimal import Decimal
from statistics import median_high, median_low

from services.registers.records.custom_registers.cases.reading.findings import (
    assume,
    filled_cells,
    findings_of,
    sample_texts,
)
from services.registers.records.custom_registers.cases.reading.headings import leave_empty
from services.registers.records.custom_registers.cases.reading.vocabulary import (
    converts,
    subject_of,
    unit_for,
)
from services.registers.records.custom_registers.domain.definitions import RegisterColumn
from services.registers.records.custom_registers.domain.errors import RegisterAmountUnclear
from shared.imports.choices import EACH, Choices
from shared.imports.columns import Column, normalise_code
from shared.imports.layout import Heading, Layout
from shared.imports.place_names import name_key
from shared.imports.questions import Option, Question, Tick
from shared.imports.reading.column_units import units_in_heading
from shared.imports.units import PEOPLE, is_unit, size_of, stated_units, with_unit
from shared.parsing.amounts import is_money, is_plain_number
from shared.parsing.numbers import YUAN, number_in
from shared.spreadsheets.number_formats import Money

TEN_THOUSAND_YUAN = "万元"
_LABELS = {YUAN: "yuan", TEN_THOUSAND_YUAN: "× 10,000 yuan"}
# A heading's final bracket, as unit and divisor:
# "金额(单位:万元)" or 补贴(元/人), but not (一)金额.
_BRACKET = re.compile(r"\((?:单位:?)?([^()/]+)(/[^()]+)?\)\W*$")
# Text in that bracket that is no unit: 含税 or 2026年, but not 万元.
_REMARK = re.compile(r"[含不税实预约合总截填选大小\d]|[年月]$|[^\x00-\x7f]{4}")
# The heading of a column of units: 单位 or 计量单位, but not 工作单位.
UNIT_HEADING = re.compile("(?:计量|金额|货币|数量)?单位")
_COUNT_HEADING = re.compile("[人户件份]数|数量|人次")
# Money that is usually counted in 万元: 贷款金额 or 产值, but not 贷款利息.
_LARGE_SUM = re.compile("[贷借]款(?!贴息|利息)|授信|产值|投[资入]|营业额|销售额|注册资")
# Money that is usually counted in yuan: 慰问金 or 贷款利息, but not 贷款金额.
_SMALL_SUM = re.compile("慰问|[救补资]助|补贴|[贴利]息|奖|助学|单价")
# As 万元, the usual amount of a row is suspect from the first number, and absurd from the second.
_SUSPECT = Decimal(1_000)
_ABSURD = Decimal(5_000)
# A number this many times larger or smaller than the usual one may be in the other unit.
_OUTLIER_RATIO = 1_000
# Only a number below this is suspected of being 万元 in a column of yuan.
_SMALL = Decimal(100)


class AmountReader:
    """Settles one column of numbers. ``captions`` are the table's texts that state a unit."""

    def __init__(
        self, layout: Layout, heading: Heading, own: RegisterColumn, column: Column
    ) -> None:
        self._layout = layout
        self._heading = heading
        self._own = own
        self._column = column
        self._native = column.unit
        self._key = f"unit of {heading.name}"

    def run(self, captions: Sequence[str], *, has_money: bool, is_export: bool) -> None:
        """Settle the unit by editing the layout, or add a question to it.

        ``has_money`` says that some column of the register holds money. The sizes in an export of
        Kindhours are not checked.
        """
        layout = self._layout
        name = self._heading.name
        if self._own["kind"] != "number":  # an age or a price holds for each row that it spans
            layout.merged_amounts[name] = EACH
        if not layout.sample(self._heading):
            return
        if name not in layout.choices.units and self._asks_about_bracket():
            return
        if is_export:
            return
        self._apply_unit_column()
        in_heading = units_in_heading(self._heading, self._column)
        units = in_heading or stated_units(captions, self._native, f"{name} {self._column.zh}")
        if is_money(self._native):
            chosen = layout.choices.units.get(name)
            self._check_money({chosen} if chosen else units, is_in_heading=bool(in_heading))
        elif has_money and not in_heading and units == {"万"}:  # 单位：万 is about the money
            assume(layout, Choices(units={name: self._native}))

    def _asks_about_bracket(self) -> bool:
        """Read a rate such as 万元/年, and ask about a unit that does not convert.

        Return whether the user was asked.
        """
        layout = self._layout
        heading = self._heading
        unit, per = self._read_bracket()
        # The register's column may state the same, as its unit or in brackets in its name.
        own_units = (name_key(self._native), *re.split("[()]", name_key(self._own["name"])))
        is_confirmed = layout.answers.get(self._key) == self._native
        if not unit or unit + per in own_units or is_confirmed:
            return False
        if not converts(unit, self._native):
            if size_of(unit, self._native) and self._native != PEOPLE:
                return False
            self._ask_if_in(self._native)
            return True
        # Beside a column 人数, an amount in 元/人 may be a price and not the row's total.
        has_count_column = any(_COUNT_HEADING.search(item.name) for item in layout.headings)
        is_summed = self._own["kind"] == "number"
        if per and per != "/年" and has_count_column and is_summed:
            self._ask_if_in(unit)
            return True
        is_found_by_shared_reader = bool(units_in_heading(heading, self._column))
        if per or (not is_found_by_shared_reader and size_of(unit, self._native)):
            assume(layout, Choices(units={heading.name: unit}))
        return False

    def _read_bracket(self) -> tuple[str, str]:
        """Return the heading's unit and its divisor: 元 and /人 for 补贴（元/人）."""
        parts = self._heading.parts
        bracket = _BRACKET.search(name_key(parts[-1])) if parts else None
        stated = unit_for(parts, self._native)
        if not bracket:
            return stated, ""
        per = bracket[2] or ""
        if _REMARK.search(bracket[1]):
            return stated, per
        return bracket[1], per

    def _ask_if_in(self, unit: str) -> None:
        name = self._heading.name
        label = self._heading.label
        yes = Option("是的", "Yes", Choices(units={name: unit}))
        no = Option("不是，不导入此列", "No: leave the column out", Choices({name: ""}))
        no = no._replace(choices=no.choices | leave_empty(self._own))
        zh = f"“{label}”列的数字就是“{self._own['name']}”，以“{unit}”为单位吗？"
        en = f"Are the numbers in “{label}” the “{self._own['name']}”, in {unit}?"
        self._layout.ask(Question(self._key, zh, en, [no, yes]))

    def _apply_unit_column(self) -> None:
        """Give each number the unit in the cell beside it, where a column 单位 converts it."""
        layout = self._layout
        position = self._heading.position
        for other in layout.headings:
            if abs(other.position - position) != 1:
                continue
            is_units = UNIT_HEADING.fullmatch(subject_of(other.name))
            units = set(sample_texts(layout, other)) if is_units else set()
            sizes = {size_of(unit, self._native) if is_unit(unit) else None for unit in units}
            # Skip a column with an unknown unit, or one that only repeats the native unit. For
            # money even that is applied, because it settles the doubt between 元 and 万元.
            if None in sizes or not (sizes - {1} or (sizes and is_money(self._native))):
                continue
            unit = ""
            for line in layout.data:
                # A row without a unit takes that of the row above.
                unit = other.text_in(line) if is_unit(other.text_in(line)) else unit
                if unit and (text := self._heading.text_in(line)):
                    line.cells[position] = with_unit(text, unit)

    def _check_money(self, units: set[str], *, is_in_heading: bool) -> None:
        """Ask about a column of money if its unit is in doubt, or else about its outliers.

        ``units`` holds the unit that the user chose, or else all that the table states.
        """
        layout = self._layout
        cells = dict(filled_cells(layout, self._heading))
        sizes_in_yuan = {size_of(unit, YUAN) for unit in units}
        is_chosen = self._heading.name in layout.choices.units
        if None in sizes_in_yuan:  # dollars, or a chosen unit that only the shared reader knows
            if not is_chosen:
                self._ask_if_in(self._native)
            return
        unit = min(units, default=self._native)
        if len(units) == 1 and sizes_in_yuan != {1}:
            self._read_signs_as(unit, cells)
        numbers = read_plain_numbers(cells)
        if not numbers:
            return

        likely = guess_money_unit([self._heading.label, *layout.titles], [*cells.values()])
        is_scaled = size_of(unit, YUAN) != 1  # such as 万元
        looks_too_large = is_scaled and likely == YUAN  # 850000 as 万元
        looks_too_small = not is_scaled and likely == TEN_THOUSAND_YUAN  # a loan of 5 yuan
        is_unstated = not is_chosen and not units
        if len(units) > 1:  # the table states several units
            self._ask_for_unit(likely or self._native, cells, numbers)
        elif looks_too_large and not is_chosen and self._doubts_scale(units, is_in_heading):
            self._ask_for_unit(YUAN, cells, numbers)
        elif looks_too_small and is_unstated:
            self._ask_for_unit(TEN_THOUSAND_YUAN, cells, numbers)
        elif is_scaled:
            self._offer_own_unit(cells[next(iter(numbers))], is_stated=bool(units))
            self._doubt_large_numbers(unit, cells, numbers)
        else:
            self._doubt_small_numbers(cells, numbers)

    def _offer_own_unit(self, text: str, *, is_stated: bool) -> None:
        """Show that a number without any unit is taken as 万元."""
        if is_stated:
            return
        name = self._heading.name
        on, off = (Choices(units={name: unit}) for unit in (self._native, YUAN))
        zh = f"{self._heading.label} {text} → {text}{self._native}（否则为 {text}元）"
        unit = _LABELS.get(self._native, self._native)
        en = f"{self._heading.label} {text} → {text} {unit}, rather than {text} yuan"
        self._layout.offers.append(Tick(zh, en, on, off))

    def _doubt_large_numbers(
        self, unit: str, cells: Mapping[int, str], numbers: Mapping[int, Decimal]
    ) -> None:
        """Ask about 80000 between 5 and 12 in a column of 万元."""
        # Cap the median, so that 80000 still stands out among 5, 80000 and 90000.
        usual = min(median_low(numbers.values()), min(numbers.values()) * _SMALL)
        least = max(usual * _OUTLIER_RATIO, _SUSPECT)
        self._doubt_cells({n: cells[n] for n in numbers if numbers[n] >= least}, YUAN, unit)

    def _doubt_small_numbers(
        self, cells: Mapping[int, str], numbers: Mapping[int, Decimal]
    ) -> None:
        """Ask about 5 between 50000 and 80000 in a column of yuan."""
        most = min(median_high(numbers.values()) / _OUTLIER_RATIO, _SMALL - 1)
        small = {number: cells[number] for number in numbers if numbers[number] <= most}
        if _LARGE_SUM.search(self._heading.label):
            self._doubt_cells(small, TEN_THOUSAND_YUAN, YUAN)
        else:
            self._doubt_cells(small, YUAN, TEN_THOUSAND_YUAN)

    def _doubts_scale(self, units: set[str], is_in_heading: bool) -> bool:
        """Decide whether numbers that look like yuan are worth a question.

        The more clearly the unit is stated, the larger the median must be. 万元 in the heading is
        doubted from 5,000, in a title from 1,000, and an unstated unit always.
        """
        texts = sample_texts(self._layout, self._heading)
        usual = median_low(read_plain_numbers(dict(enumerate(texts))).values() or [Decimal(0)])
        if is_in_heading:
            return usual >= _ABSURD
        return not units or usual >= _SUSPECT

    def _read_signs_as(self, unit: str, cells: dict[int, str]) -> None:
        """Read ¥1.50 under a heading in 万元 as 1.50 of them, as its cell's format means it."""
        signed = {n: text for n, text in cells.items() if normalise_code(text).startswith("¥")}
        bare = {n: normalise_code(text).lstrip("¥ ") for n, text in signed.items()}
        small = {n: bare[n] for n, value in read_plain_numbers(bare).items() if value < _SUSPECT}
        values = {signed[number]: text + unit for number, text in small.items()}
        assume(self._layout, Choices(values={self._column.name: values} if values else {}))

    def _ask_for_unit(
        self, likely: str, cells: Mapping[int, str], numbers: Mapping[int, Decimal]
    ) -> None:
        name = self._heading.name
        label = self._heading.label
        text = cells[next(iter(numbers))]
        options = [
            Option(
                f"{text}{unit}", f"{text} {_LABELS.get(unit, unit)}", Choices(units={name: unit})
            )
            for unit in dict.fromkeys((likely, YUAN, TEN_THOUSAND_YUAN, self._native))
        ]
        zh = f"“{label}”列的 {text} 是多少钱？整列没有写单位的数字都照此计算。"
        en = f"How much is {text} in “{label}”? The answer holds for all of its plain numbers."
        self._layout.ask(Question(self._key, zh, en, options))

    def _doubt_cells(self, cells: Mapping[int, str], likely: str, other: str) -> None:
        if not cells:
            return
        layout = self._layout
        addresses = {layout.address(n, self._heading.position): text for n, text in cells.items()}
        address, text = next(iter(addresses.items()))
        options = [
            Option(
                f"{text}{unit}",
                f"{text} {_LABELS.get(unit, unit)}",
                Choices(cells={at: with_unit(cell, unit) for at, cell in addresses.items()}),
            )
            for unit in (likely, other)
        ]
        label = self._heading.label
        zh = f"“{label}”列有 {len(cells)} 个数与其他行相差悬殊，如 {address} 的 {text}。是多少钱？"
        en = f"In “{label}”, {text} ({address}) is far from the rest. How much is it?"
        question = Question(f"size of {address}", zh, en, options)
        for number in cells:
            error = RegisterAmountUnclear(field=self._column.name)
            findings_of(layout).add_doubt(number, error, question)


def read_plain_numbers(cells: Mapping[int, str]) -> dict[int, Decimal]:
    """Return the cells that are a number other than zero, without a unit."""
    distinct = {text: number_in(text) for text in set(cells.values()) if is_plain_number(text)}
    return {number: value for number, text in cells.items() if (value := distinct.get(text))}


def guess_money_unit(captions: Sequence[str], texts: Sequence[str]) -> str:
    """Return the unit that the size of a column's plain numbers suggests, or "" for none.

    500, 800 and 1000 are yuan, and so is a 慰问金 of 260. A loan of 5, or a 10 beside 8万, is 万元.
    The first of the ``captions`` that says what the money is for counts.

    >>> guess_money_unit(["金额"], ["500", "800", "1000"])
    '元'
    >>> guess_money_unit(["贷款金额"], ["5", "8"])
    '万元'
    >>> guess_money_unit(["金额"], ["5", "8"])
    ''
    """
    numbers = [*read_plain_numbers(dict(enumerate(texts))).values()]
    if not numbers:
        return ""
    usual = median_low(numbers)
    purposes = (text for text in captions if _LARGE_SUM.search(text) or _SMALL_SUM.search(text))
    purpose = next(purposes, "")
    is_small_sum = _SMALL_SUM.search(purpose)
    is_large_sum = purpose and not is_small_sum
    is_round = usual >= 2 * _SMALL and not any(number % 50 for number in numbers)
    is_shown_as_yuan = usual >= _SMALL and any(isinstance(text, Money) for text in texts)
    if is_small_sum and usual >= _SMALL:
        return YUAN
    if usual >= _SUSPECT or is_shown_as_yuan or (is_round and not is_large_sum):
        return YUAN
    is_beside_large = any("万" in text for text in texts) and usual < _SMALL / 2
    return TEN_THOUSAND_YUAN if is_large_sum or is_beside_large else ""
