"""Read the service in a row of a time bank, which also lists spending and balances.

Under 存入 (deposited) | 支取 (spent) | 余额 (balance), the row 10 | 3 | 7 gives 10 hours served.
"""

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    HoursMissing,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_figures import (
    Figures,
    find_unreadable,
    read_figures,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Bank, EntryType
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    findings_of,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import (
    build_amount,
    read_when,
    sum_minutes,
)
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    read_stated_hours,
)
from shared.imports.columns import CellUnreadable
from shared.imports.importer import ParsedRow
from shared.refusal import Invalid


class NothingToCancel(Invalid):
    zh = "这一行扣减的时长，比此人在本表前面存入的还多。请核对数字，或补上被扣减的那一笔存入。"
    en = (
        "This row cancels more than her earlier rows deposit. Check it, or add the missing deposit."
    )


def read_bank_service(row: ParsedRow, bank: Bank) -> list[Amount]:
    """Return the service in a row of a time bank. Spending is none, and never reduces it.

    Without ``counts_as_service``, the figures change only time credits. With ``derives_service``,
    the table lists no deposits. ``is_carried`` is False for points without a rate in hours, and a
    *passbook* has a line for each deposit or withdrawal.
    """
    if row.number in findings_of(row).unmatched_corrections:
        raise NothingToCancel(field="change")
    if not bank.counts_as_service or bank.entry_types.get(row.number) is EntryType.TOTAL:
        return []
    figures = read_figures(row, bank)
    if bank.derives_service:
        return [_derive_service(row, figures)]
    served: list[Amount] = []
    if figures.served:
        served.append(build_amount("change", read_when(row), figures.served, row))
    if bank.has_service_columns:
        try:
            served += read_stated_hours(row)
        except HoursMissing:
            # A row needs no hours if it has other figures, or is a line of a passbook.
            if figures == Figures() and bank.is_carried and not bank.is_passbook:
                raise
    return _add_earlier_service(served, figures, bank)


def _derive_service(row: ParsedRow, figures: Figures) -> Amount:
    """Compute the hours of a row that lists none: 7 left and 3 spent mean that 10 were served."""
    if field := find_unreadable(row):
        raise CellUnreadable(field=field, zh="小时数，如 2.5", en="hours, such as 2.5")
    spent = figures.spent if figures.spent_total is None else figures.spent_total
    return Amount("total", "", max((figures.balance or 0) + spent, 0))


def _add_earlier_service(served: list[Amount], figures: Figures, bank: Bank) -> list[Amount]:
    """Add the hours from before a row: the rest of its all-time total, or its opening balance."""
    brought = Amount("opening", "", figures.opening or 0, bank.opening_title, is_balance=True)
    if figures.served_total is not None and figures.served_total >= sum_minutes(served):
        earlier = figures.served_total - sum_minutes(served)
        brought = Amount("served_total", "", earlier, "此前累计", is_balance=True)
    elif bank.has_own_deposits or (bank.points_per_hour and bank.has_service_columns):
        return served  # the opening balance counts deposits or points, and not hours served
    return [brought, *served] if brought.minutes > 0 else served
