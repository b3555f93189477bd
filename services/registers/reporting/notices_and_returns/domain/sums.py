"""Add up answers, so that no organisation counts at two levels.

An answer's ``covers`` lists the other organisations that it is for. If a town's answer covers a
village that has answered too, only the town's is added.

Figures are keyed by indicator, and stored as decimal text.
"""

from collections.abc import Iterable, Mapping, Sequence
from decimal import Decimal

from services.registers.core.figures.domain.indicators import Indicator, ratio_of
from services.registers.reporting.notices_and_returns.domain.errors import TableTooLarge
from services.registers.reporting.notices_and_returns.domain.records import (
    Answer,
    Asks,
    Column,
    Return,
    Row,
)
from shared.parsing.numbers import PERCENT

Cells = list[list[str]]
_MAX_TABLE_CHARACTERS = 1_000_000
# Added to each cell's length, so that many short or empty cells also reach the limit.
_CHARACTERS_PER_CELL = 10


def as_text(number: Decimal) -> str:
    """Return a number as it is stored: without an exponent or trailing zeros."""
    return f"{number.normalize():f}"


def current_answer(record: Return) -> Answer | None:
    """Return the answer, unless it was sent back or retracted, or its notice withdrawn."""
    return record["answer"] if record["status"] == "answered" else None


def area_of(returns: Iterable[Return]) -> set[str]:
    """Return the organisations that the current answers of these returns are for."""
    return {
        key
        for record in returns
        if (answer := current_answer(record))
        for key in (record["organisation_id"], *answer["covers"])
    }


def covering_ids(returns: Iterable[Return]) -> dict[str, str]:
    """Map each organisation to the highest one whose current answer includes it."""
    answers = [
        (record["organisation_id"], answer)
        for record in returns
        if (answer := current_answer(record))
    ]
    # Wider answers come last, so they overwrite the narrower ones.
    answers.sort(key=lambda pair: (len(pair[1]["covers"]), pair[1]["sent_at"]))
    covering: dict[str, str] = {}
    for holder, answer in answers:
        if covering.get(holder) in answer["covers"]:  # a merger was revoked, then made in reverse
            del covering[holder]
        covering |= dict.fromkeys(answer["covers"], holder)
    return covering


def sum_figures(figures: Iterable[Mapping[str, str | Decimal]]) -> dict[str, Decimal]:
    """Add up values by indicator. One that nobody answered is absent."""
    totals: dict[str, Decimal] = {}
    for values in figures:
        for key, value in values.items():
            totals[key] = totals.get(key, Decimal(0)) + Decimal(value)
    return totals


def with_ratios(
    values: Mapping[str, Decimal], indicators: Sequence[Indicator]
) -> dict[str, Decimal | None]:
    """Return the value of each indicator, computing ratios from the values of their parts."""
    return {
        item.key: ratio_of(item, values.get(item.numerator), values.get(item.denominator))
        if item.kind == "ratio"
        else values.get(item.key)
        for item in indicators
    }


def rates_above_100(figures: Mapping[str, str], indicators: Sequence[Indicator]) -> list[Indicator]:
    """List the percentages whose numerator exceeds their denominator, which may be 0."""
    return [
        item
        for item in indicators
        if item.kind == "ratio" and item.unit == PERCENT and {*item.parts} <= figures.keys()
        if Decimal(figures[item.numerator]) > Decimal(figures[item.denominator])
    ]


def sum_columns(columns: Sequence[Column], rows: Sequence[Row]) -> list[Decimal | None]:
    """Add up each number column. A text column, or a table without rows, has no sum."""
    return [
        sum((Decimal(row["cells"][index]) for row in rows), Decimal(0))
        if rows and column["kind"] == "number"
        else None
        for index, column in enumerate(columns)
    ]


def adjust_rows(asks: Asks, own: Cells, joined: Cells, left: Cells) -> Cells:
    """Add and remove the rows of merged units. A table of one row sums them up.

    ``own`` has the recipient's last rows. ``joined`` has those of organisations merged into it
    since, and ``left`` those of organisations that have left. In a single row, 10 with 4 joined and
    3 left gives 11. Texts are joined, and never removed.
    """
    rows = [*own, *joined]
    if asks["has_many_rows"]:
        for cells in left:
            if cells in rows:
                rows.remove(cells)
        return rows
    combined = []
    for index, column in enumerate(asks["columns"]):
        if column["kind"] == "number":
            plus, minus = (sum(Decimal(row[index]) for row in part) for part in (rows, left))
            combined.append(as_text(Decimal(max(plus - minus, 0))))
        else:
            combined.append(" / ".join(dict.fromkeys(row[index] for row in rows if row[index])))
    return [combined] if rows else []


def combine_rows(own: Sequence[Row], collected: Sequence[Row]) -> list[Row]:
    """Return the rows to send up, each as its organisation entered it. Raises TableTooLarge."""
    rows = [*own, *collected]
    size = sum(len(cell) + _CHARACTERS_PER_CELL for row in rows for cell in row["cells"])
    if size > _MAX_TABLE_CHARACTERS:
        raise TableTooLarge
    return rows
