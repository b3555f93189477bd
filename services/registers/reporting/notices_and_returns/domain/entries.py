"""Read the numbers and rows that a recipient types, collecting every mistake.

A notice's table has exactly one row, unless ``has_many_rows``. Rows are lists of texts in the order
of the columns, and numbers are returned as exact decimal text. Errors name their input, as in
"figures.<indicator key>" or "rows.<row>.<column>".
"""

import re
import unicodedata
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, field
from decimal import Decimal

from services.registers.core.figures.domain.indicators import (
    MAX_VALUE,
    Indicator,
    ValueUnreadable,
    parse_value,
)
from services.registers.reporting.notices_and_returns.domain import errors
from services.registers.reporting.notices_and_returns.domain.records import Asks, Column
from services.registers.reporting.notices_and_returns.domain.sums import as_text
from shared.parsing.numbers import COUNT, number_in, number_in_own_unit
from shared.refusal import Invalid

_UNIT = re.compile(r"[（(]([^（()）]+)[）)]$")


def read_number(text: str, indicator: Indicator, name: str) -> Decimal:
    """Read a value for the input ``name``. Raises an error that names what is wrong with it."""
    if not text.strip():
        raise errors.NumberMissing(field=name)
    try:
        return parse_value(indicator, text, name)
    except ValueUnreadable:
        plain = unicodedata.normalize("NFKC", text).strip()
        unit = indicator.unit
        if plain.startswith(("-", "−")) and number_in(plain[1:], unit):
            raise errors.NumberNegative(field=name) from None
        # A readable number in the right unit can only have failed for its size.
        if number_in_own_unit(text, unit):
            raise errors.NumberTooLarge(field=name, limit=MAX_VALUE) from None
        if number_in(text, unit) is not None:
            raise errors.NumberInOtherUnit(field=name, text=text, unit=unit) from None
        raise errors.NumberUnreadable(field=name, text=text, unit=unit and f" ({unit})") from None


def _as_indicator(column: Column) -> Indicator:
    """Describe a number column, whose name may end with its unit, as in 金额（元）."""
    unit = _UNIT.search(name := column["name"])
    # The parser needs only the unit, so the key is empty. COUNT is a plain count.
    return Indicator("", name, name, unit[1] if unit else COUNT)


@dataclass
class EntryReader:
    """A reader of one answer. Its results are valid only while ``mistakes`` is empty."""

    mistakes: list[Invalid] = field(default_factory=list)

    def read_figures(
        self, typed: Mapping[str, str], indicators: Sequence[Indicator]
    ) -> dict[str, str]:
        """Read a value for each indicator that is not a ratio."""
        entered = {item.key: item for item in indicators if item.kind != "ratio"}
        unasked = (key for key in typed if key not in entered)
        self.mistakes += (errors.ValueNotAsked(field=f"figures.{key}") for key in unasked)
        return {
            key: self._read(typed.get(key, ""), indicator, f"figures.{key}")
            for key, indicator in entered.items()
        }

    def read_rows(
        self, typed: Sequence[Sequence[str]], asks: Asks, *, has_no_rows: bool, has_collected: bool
    ) -> list[list[str]]:
        """Read the table without its empty rows. A text cell may be empty, a number may not.

        A table of many rows may be empty if the user ticked "nothing to list" (``has_no_rows``), or
        if a lower organisation's answer is added to this one (``has_collected``).
        """
        columns = asks["columns"]
        rows = list[list[str]]()
        for index, cells in enumerate(typed):
            is_extra = bool(rows) and not asks["has_many_rows"]
            if any(cells) and (is_extra or any(cells[len(columns) :])):
                self.mistakes.append(errors.ValueNotAsked(field=f"rows.{index}"))
            elif any(cells):
                rows.append(self._read_row([*cells, *[""] * len(columns)], columns, index))
        if rows and has_no_rows:
            self.mistakes.append(errors.RowsContradicted(field="has_no_rows"))
        elif columns and not rows and not asks["has_many_rows"]:
            self.mistakes.append(errors.RowMissing(field="rows.0.0"))
        elif columns and not (rows or has_no_rows or has_collected):
            self.mistakes.append(errors.RowsMissing(field="has_no_rows"))
        return rows

    def _read_row(self, cells: Sequence[str], columns: Sequence[Column], index: int) -> list[str]:
        return [
            self._read(cells[position], _as_indicator(column), f"rows.{index}.{position}")
            if column["kind"] == "number"
            else cells[position]
            for position, column in enumerate(columns)
        ]

    def _read(self, text: str, indicator: Indicator, name: str) -> str:
        try:
            return as_text(read_number(text, indicator, name))
        except Invalid as mistake:
            self.mistakes.append(mistake)
            return ""
