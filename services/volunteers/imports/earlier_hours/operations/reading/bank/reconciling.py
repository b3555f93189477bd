"""Add up a person's rows of a time bank, in minutes, and compare the sum with the stated balance.

A correction is subtracted from the deposit that it cancels, so the computed balance drops earlier
than the sheet's. In hours::

    line             sheet's balance  tally.balance  tally.unlisted_corrections
    opening    10    10               10             0
    visit      +4    14               13             1
    correction -1    13               13             0
    reward     -2    11               11             0
"""

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import Amount, BankLine
from services.volunteers.imports.earlier_hours.operations.reading.bank.rows import BankRow
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)


@dataclass
class _Tally:
    """The sums of some rows."""

    balance: int = 0
    spent: int = 0
    opening: int | None = None
    lines: list[BankLine] = field(default_factory=list)
    stated: list[int] = field(default_factory=list)
    """The balances that the sheet states, in order."""
    since_stated: int = 0
    """The change of the balance since the last stated one."""
    first_difference: int = 0
    """The first stated balance less the one computed there."""
    unlisted_corrections: int = 0
    """The corrections that ``balance`` has and that the sheet lists only further down."""


class Reconciliation(NamedTuple):
    """The closing balance of some rows. ``stated_balance`` is set only if the sheet disagrees."""

    rows: Sequence[BankRow]
    tally: _Tally
    balance: int
    stated_balance: int | None = None
    has_unlisted_opening: bool = False  # the balance includes earlier hours that no row lists


def reconcile_best(rows: Sequence[BankRow], *, counts_all_tables: bool) -> Reconciliation:
    """Return the first selection of rows that agrees with the sheet, or else the likeliest."""
    results = map(_reconcile, _list_selections(rows, counts_all_tables=counts_all_tables))
    likeliest = next(results)
    if likeliest.stated_balance is None:  # it is set only if the sheet disagrees
        return likeliest
    return next((result for result in results if result.stated_balance is None), likeliest)


def _list_selections(
    rows: Sequence[BankRow], *, counts_all_tables: bool
) -> Iterator[Sequence[BankRow]]:
    """Yield the selections and orders of rows that may make up the account.

    The likeliest is the person's summary rows if there are any, or else ``own``: the imported rows
    of time bank tables (of all with ``counts_all_tables``). Four fallbacks follow, each only if it
    states a balance to check against:

    1. ``own``, for a summary that does not add up;
    2. ``own`` reversed, for a table that lists the newest line first;
    3. ``own`` by date, for lines that are out of order or spread over tables;
    4. all imported rows, for deposits that are listed in an ordinary table of hours.
    """
    summaries = [row for row in rows if _gives_whole_account(row)]
    details = [row for row in rows if not row.layout.problem]
    own = details if counts_all_tables else [row for row in details if row.bank]
    if summaries:
        yield summaries
    else:
        yield own or rows
    for selection in (own, own[::-1], sorted(own, key=lambda row: row.period), details):
        if any(row.figures.balance is not None for row in selection):
            yield selection


def _gives_whole_account(row: BankRow) -> bool:
    """Check for a summary's row that states a balance, or both deposits and spending."""
    if not (bank := row.bank):
        return False
    sums_up_other_tables = bool(row.layout.problem)
    is_summary = sums_up_other_tables or not (bank.is_passbook or bank.is_periodic)
    return is_summary and (
        row.figures.balance is not None or (bank.has_inflow and bank.has_outflow)
    )


def _add_up(rows: Sequence[BankRow]) -> _Tally:
    """Compute the balance row by row, and record the balances that the sheet states on the way."""
    tally = _Tally()
    for row in rows:
        # Adding ``unlisted_corrections`` gives the balance as the sheet would show it at this row.
        shown_before = tally.balance + tally.unlisted_corrections
        _add_row(tally, row, is_first=row is rows[0])
        shown_after = tally.balance + tally.unlisted_corrections
        stated = row.figures.balance
        if stated is None:
            tally.since_stated += shown_after - shown_before
            continue
        if not tally.stated:
            tally.first_difference = stated - shown_after
        tally.stated.append(stated)
        tally.since_stated = 0
    return tally


def _add_row(tally: _Tally, row: BankRow, *, is_first: bool) -> None:
    """Add a row's deposits and spending. Only the first row can state the opening balance."""
    figures = row.figures
    deposits = _list_deposited_service(row)
    # Hours from before the table raise the balance, but are no line.
    brought_forward = sum(item.minutes for item in deposits if item.is_balance)
    # ``spent_total`` is the spending of all time, so it replaces the sum instead of adding to it.
    spent = tally.spent + figures.spent if figures.spent_total is None else figures.spent_total
    outflow = spent - tally.spent
    if is_first and figures.opening is not None:
        tally.opening = figures.opening
        brought_forward = figures.opening
        if row.layout.headings_of("spent"):
            outflow = figures.spent  # the opening balance is already net of earlier spending
        if figures.opening and any(item.is_balance for item in deposits):
            brought_forward -= row.corrected  # ``figures`` still has the cell's uncorrected value
    elif is_first and brought_forward:
        tally.opening = brought_forward

    lines = [(item.period, item.minutes) for item in deposits if not item.is_balance]
    if row.bank and not row.bank.counts_as_service:  # such a row has figures, but no amounts
        lines.append((row.period, figures.served - figures.cancelled))
    lines += [(row.period, figures.received), (row.period, -outflow)]
    tally.lines += [{"date": date, "minutes": minutes} for date, minutes in lines if minutes]
    tally.balance += brought_forward + sum(minutes for _, minutes in lines)
    tally.spent = spent
    tally.unlisted_corrections += row.corrected - row.cancelled_service


def _list_deposited_service(row: BankRow) -> list[Amount]:
    """List the hours that raise the balance: none if deposits have a column of their own."""
    if row.bank and row.bank.has_own_deposits:
        return []
    return [amount for amount in row.amounts if not amount.is_honorary]


def _reconcile(rows: Sequence[BankRow]) -> Reconciliation:
    """Find the closing balance: the sheet's if the rows explain it, or else the computed one."""
    tally = _add_up(rows)
    if not tally.stated:
        return Reconciliation(rows, tally, tally.balance)
    last = tally.stated[-1]
    closing = last + tally.since_stated
    for stated in (closing, last):  # one cell may be merged across all of a person's rows
        if abs(stated - tally.balance) <= ROUNDING_MINUTES:
            return Reconciliation(rows, tally, stated)
    return _explain_difference(rows, tally, closing)


def _explain_difference(rows: Sequence[BankRow], tally: _Tally, closing: int) -> Reconciliation:
    """Accept the sheet's closing balance if figures that it does not list can account for it."""
    banks = [row.bank for row in rows if row.bank]
    lists_no_deposits = len(banks) == len(rows) and not any(bank.has_inflow for bank in banks)
    if lists_no_deposits:
        return Reconciliation(rows, tally, closing)

    may_start_late = tally.opening is None and all(bank.is_periodic for bank in banks)
    lists_no_spending = not any(bank.has_outflow for bank in banks)
    if lists_no_spending:
        # A balance that never changes is the final one, whichever rows it stands in.
        if len(set(tally.stated)) == 1:
            closing = tally.stated[-1]
        if closing < tally.balance or may_start_late:
            tally.spent = max(tally.balance - closing, 0)  # 10 served and 7 left: 3 were spent
            return Reconciliation(
                rows, tally, closing, has_unlisted_opening=closing > tally.balance
            )

    # A difference that the first stated balance already had may come from before the table.
    is_constant = abs(tally.balance + tally.first_difference - closing) <= ROUNDING_MINUTES
    if is_constant and tally.first_difference < 0 and omits_spending(rows):
        tally.spent -= tally.first_difference
        return Reconciliation(rows, tally, closing)
    if is_constant and tally.first_difference > 0 and may_start_late:
        return Reconciliation(rows, tally, closing, has_unlisted_opening=True)
    return Reconciliation(rows, tally, tally.balance, stated_balance=closing)


def omits_spending(rows: Sequence[BankRow]) -> bool:
    """Check for all-time deposits beside one period's spending, without an opening balance."""
    first = rows[0]
    return bool(first.bank and first.bank.omits_earlier_spending and first.figures.opening is None)
