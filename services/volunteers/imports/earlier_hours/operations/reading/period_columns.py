"""Read a row's cells under a column for each period or activity, and check their subtotals.

Under 1月 | 2月 | 3月 | 一季度 (first quarter), the row 1 | 2 | | 3 gives two amounts. If all three
months are blank, the quarter's hours are imported instead.
"""

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    TotalDiffers,
)
from services.volunteers.imports.earlier_hours.operations.cells import TICK
from services.volunteers.imports.earlier_hours.operations.headings import read_heading
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Slot,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import (
    build_amount,
    complete_date,
    sum_minutes,
)
from shared.imports.choices import Choices
from shared.imports.columns import CellMissing
from shared.imports.importer import ParsedRow, Part
from shared.imports.questions import Option, Question
from shared.parsing.partial_dates import UNKNOWN, When, common_period
from shared.refusal import Invalid


class TickIsNoDuration(Invalid):
    zh = "打勾不是时长，请填小时数。"
    en = "A tick is not a duration. Enter the hours."


def read_period_columns(row: ParsedRow, when: When, findings: TableInterpretation) -> list[Amount]:
    """Read the columns per period or activity, and check their subtotals."""
    cells = {part.heading.name: part.value for part in row.parts}
    amounts: dict[str, Amount] = {}
    for part in (part for part in row.parts if part.field in ("amounts", "service_counts")):
        name = part.heading.name
        slot = findings.slots.get(name) or Slot(read_heading(part.heading.parts).when)
        own = complete_date(cells.get(slot.date_heading, slot.when), when)
        title = cells.get(slot.title_heading, slot.title)
        amount = build_amount(part.field, own, _read_cell_minutes(part, slot, row), row, title)
        if others := [
            findings.slots[other] for other in findings.spans.get((row.number, name), ())
        ]:
            # A cell that is merged across columns gets the period that contains them all.
            periods = [amount.period, *(complete_date(other.when, when).period for other in others)]
            amount = amount._replace(period=common_period(periods), title="")
        amounts[name] = amount._replace(is_honorary=slot.is_honorary)
    # ``covers`` lists the sets of columns that the subtotal may add up, likeliest first. One must
    # agree, within a minute per column of the first. ``own`` is the subtotal's period.
    for name, (covers, own) in findings.subtotals.items():
        if (minutes := cells.get(name)) is None:
            continue
        sums = [
            sum_minutes([amounts[item] for item in amounts if _is_summed_in(item, c, findings)])
            for c in covers
        ]
        if own != UNKNOWN and not sums[0]:
            # A quarter whose months have no hours is imported in their place.
            amounts[name] = build_amount("subtotals", complete_date(own, when), minutes, row)
        elif all(abs(minutes - sum_) > len(covers[0]) for sum_ in sums):
            raise build_total_error("subtotals", name, sums[0])
    return list(amounts.values())


def build_total_error(field: str, heading: str, minutes: int) -> Invalid:
    """Refuse a total that differs, and offer to leave out a column that may count other things."""
    question = Question(
        f"total in {heading}",
        f"“{heading}”与各列之和不符。它是时长的合计吗？如果是，请更正这些行。",
        f"“{heading}” is not the sum of the hours. Should it be? If so, correct these rows.",
        [Option("不是，不使用此列", "No, leave the column out", Choices({heading: ""}))],
    )
    error = TotalDiffers(field=field, hours=round(minutes / 60, 2))
    return error.asking(question) if heading else error


def _is_summed_in(name: str, cover: frozenset[str], findings: TableInterpretation) -> bool:
    """Check whether a column, or a subtotal that stands in for its columns, is covered."""
    return name in cover or (
        name in findings.subtotals and findings.subtotals[name].covers[0] <= cover
    )


def _read_cell_minutes(part: Part, slot: Slot, row: ParsedRow) -> int:
    """Return a grid cell's minutes. TICK is a √, and with ``counts_ticks`` a 1 is one too."""
    if part.field == "service_counts" and part.value:
        if row.values["service_length"] is None:
            raise CellMissing(field="service_length")
        return int(part.value * row.values["service_length"])
    if part.value == TICK or (slot.counts_ticks and part.value):
        if not slot.tick_minutes:
            raise TickIsNoDuration(field="amounts")
        return slot.tick_minutes
    return int(part.value)
