"""Read what one row of a time bank says, apart from the hours in its ordinary columns.

A time bank lists the hours that volunteers deposit and spend. Its "change" column may hold both,
and the row's ``EntryType`` decides: a change of 2 hours gives ``served=120`` in a SERVED row, and
``spent=120`` in a SPENT row.
"""

from decimal import ROUND_HALF_UP, Decimal
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.operations.cells import Figure
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import (
    FIELDS,
    Bank,
    EntryType,
)
from shared.imports.importer import ParsedRow


class Figures(NamedTuple):
    """Minutes. None stands for a cell that is empty, or that the table does not have."""

    served: int = 0
    cancelled: int = 0  # earlier service that the row takes back
    received: int = 0  # raises the balance, but not the hours served
    spent: int = 0
    opening: int | None = None
    served_total: int | None = None  # cumulative, as is ``spent_total``
    spent_total: int | None = None
    balance: int | None = None
    is_unknown: bool = False  # the row could be a deposit or spending


def find_unreadable(row: ParsedRow) -> str | None:
    """Return the field of a cell that holds no number."""
    return next((name for name, figure in _cells(row) if figure.minutes is None), None)


def read_figures(row: ParsedRow, bank: Bank) -> Figures:
    """Read a row. A total row gives nothing, nor do points without a rate (not ``is_carried``)."""
    entry_type = bank.entry_types.get(row.number, EntryType.SERVED)
    if entry_type is EntryType.TOTAL or not bank.is_carried:
        return Figures()
    sums: dict[str, int] = {}
    for name, figure in _cells(row):
        sums[name] = sums.get(name, 0) + _to_minutes(figure, bank)
    spent = -sums.get("spent", 0) if bank.writes_spending_negative else sums.get("spent", 0)
    received = sums.get("received", 0)
    figures = Figures(
        received=max(received, 0),
        # Negative income counts as spending.
        spent=spent - min(received, 0),
        opening=sums.get("opening"),
        served_total=sums.get("served_total"),
        spent_total=abs(sums["spent_total"]) if "spent_total" in sums else None,
        balance=sums.get("balance"),
    )
    return _add_change(figures, sums.get("change"), entry_type)


def _add_change(figures: Figures, change: int | None, entry_type: EntryType) -> Figures:
    size = abs(change or 0)
    match entry_type:
        case EntryType.OPENING:
            return figures._replace(opening=figures.balance if change is None else change)
        case EntryType.RECEIVED:
            return figures._replace(received=figures.received + size)
        case EntryType.SPENT:
            return figures._replace(spent=figures.spent + size)
        case EntryType.REFUND:
            return figures._replace(spent=figures.spent - size)
        case EntryType.UNKNOWN:
            return figures._replace(is_unknown=True)
        case EntryType.SERVED if (change or 0) >= 0:
            return figures._replace(served=size)
    # A correction, or service with a negative amount, cancels earlier service.
    return figures._replace(cancelled=size)


def _cells(row: ParsedRow) -> list[tuple[str, Figure]]:
    single = [(name, row.values[name]) for name in FIELDS if row.values[name] is not None]
    return single + [(part.field, part.value) for part in row.parts if part.field in FIELDS]


def _to_minutes(figure: Figure, bank: Bank) -> int:
    if not bank.points_per_hour:
        return figure.minutes or 0
    return int((figure.number * 60 / bank.points_per_hour).quantize(Decimal(1), ROUND_HALF_UP))
