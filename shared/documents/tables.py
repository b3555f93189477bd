"""A table with totals and signatures, and the formats of numbers and dates in documents."""

from collections.abc import Iterable, Sequence
from datetime import date
from typing import NamedTuple

Cell = str | float | None

SOURCES = {
    "checked_in": ("签到", "checked in"),
    "attended": ("签到或补录人数", "checked in, or entered for a logged class"),
    "imported": ("签到或导入人数", "checked in, or imported"),
    "counted": ("清点", "counted"),
    "reported": ("填报", "reported"),
    "recorded": ("系统记录", "recorded"),
}


class Table(NamedTuple):
    """A titled table with an optional footnote, total row and signature lines."""

    title: str
    heads: list[str]
    rows: list[list[Cell]]
    note: str = ""
    total: Sequence[Cell] = ()
    signatures: Sequence[str] = ()
    footer: str = ""
    """A line at the foot of every printed page of a download."""
    signature_column: int | None = None
    """The column in which people sign by hand, which needs room."""
    widths: Sequence[int] = ()
    """The columns' relative widths in Word. By default they follow the text."""

    @property
    def rows_with_total(self) -> list[list[Cell]]:
        return [*self.rows, [*self.total]] if self.total else self.rows

    @property
    def signature_block(self) -> str:
        """Put the seal's line above the others, leaving room to write after each."""
        return "\n\n".join([*self.signatures[:1], ("\u3000" * 5).join(self.signatures[1:])])

    def with_total(self, columns: Iterable[int], language: str) -> "Table":
        """Add a row with the sums of these columns, or with the row count if there are none."""
        if not self.rows:
            return self
        sums = {index: _add_up([row[index] for row in self.rows]) for index in columns}
        labels = ["Total" if language == "en" else "合计"]
        if not sums:
            labels.append(
                f"Records: {len(self.rows)}" if language == "en" else f"共{len(self.rows)}条"
            )
        unused = iter(labels)
        cells = range(len(self.heads))
        return self._replace(total=[sums[at] if at in sums else next(unused, "") for at in cells])

    def with_signatures(self, organisation: str, language: str) -> "Table":
        """Add the lines that an office seals, signs and dates by hand."""
        if language == "en":
            lines = (f"Submitted by (seal): {organisation}", "Prepared by:", "Checked by:", "Date:")
        else:
            day = "填报日期：\u3000\u3000年\u3000月\u3000日"
            lines = (f"填报单位（盖章）：{organisation}", "填表人：", "审核人：", day)
        return self._replace(signatures=lines)


def _add_up(cells: Iterable[Cell]) -> Cell:
    """Return the sum of a column's numbers, or a blank if it has none."""
    numbers = [cell for cell in cells if isinstance(cell, int | float)]
    return round(sum(numbers), 2) if numbers else ""


def display_width(text: str) -> int:
    """Return the text's width in half-width characters."""
    return sum(1 + (letter > "\u2e7f") for letter in text)  # CJK characters start at U+2E80


def count_lines(text: str, width_mm: float, size: float) -> int:
    """Estimate the lines that text of ``size`` points takes, allowing for early breaks."""
    # 72 / 25.4 converts millimetres to points, a half-width character is ``size`` / 2 wide, and 5%
    # of the line is left for early breaks. -(-a // b) rounds up.
    per_line = max(int(width_mm * 72 / 25.4 / size * 2 * 0.95), 1)
    return sum(max(-(-display_width(line) // per_line), 1) for line in text.split("\n"))


def format_number(value: float | None) -> str:
    """Format a number for a table, or a dash for None."""
    return "–" if value is None else f"{value:,.2f}".rstrip("0").rstrip(".")


def is_money(head: str) -> bool:
    """Check whether a column's heading names a unit of money."""
    return "元" in head or "yuan" in head


def format_full_date(day: date, language: str) -> str:
    """Format a date in words, including the year."""
    return f"{day.day} {day:%B %Y}" if language == "en" else f"{day.year}年{day.month}月{day.day}日"
