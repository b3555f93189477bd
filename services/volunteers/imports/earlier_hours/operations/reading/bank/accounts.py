"""Build each person's account from her rows of a time bank.

A bank's file gives each person hours served, which spending never lowers, and a balance of time
credits. An opening balance of 10 hours, 4 served and 2 spent make an ``Account`` with a balance of
12. If the sheet says 15, the account keeps 12 and records 15 as its ``stated_balance``.
"""

from collections import defaultdict
from collections.abc import Sequence
from itertools import chain

from services.volunteers.imports.earlier_hours.domain import BankAccount
from services.volunteers.imports.earlier_hours.operations.reading.bank.corrections import (
    share_correction,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.reconciling import (
    Reconciliation,
    omits_spending,
    reconcile_best,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.rows import (
    BankRow,
    read_rows,
    sort_oldest_first,
    split_namesakes,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Account
from services.volunteers.imports.earlier_hours.operations.reading.summaries import SummaryLeftOut
from shared.ids import id_from
from shared.imports.layout import Layout


def open_accounts(layouts: Sequence[Layout]) -> None:
    """Store each person's account in ``findings.accounts``, and apply corrections to the deposits.

    A table whose hours are left out because it sums up other tables (``SummaryLeftOut``) is still
    read here, for its spending and balances.
    """
    by_name: dict[str, list[BankRow]] = defaultdict(list)
    for layout in layouts:
        if isinstance(layout.problem, SummaryLeftOut | None):
            for row in read_rows(layout):
                by_name[row.name].append(row)
    banks = [layout.findings.bank for layout in layouts if layout.findings.bank]
    # A table of spending without deposits draws on the hours in the file's ordinary tables.
    lists_spending = any(bank.has_outflow and not bank.has_inflow for bank in banks)
    lists_spending = lists_spending and not any(bank.derives_service for bank in banks)
    by_name.pop("", None)
    for rows in chain.from_iterable(map(split_namesakes, by_name.values())):
        if lists_spending or any(row.bank for row in rows):
            _open_account(rows, counts_all_tables=lists_spending)


def _open_account(rows: list[BankRow], *, counts_all_tables: bool) -> None:
    """Build one person's account, and attach it to each of that person's imported rows.

    The account has no figures if a row is unreadable or a correction has nothing to cancel.
    With ``counts_all_tables``, ordinary tables of hours are deposits, beside a list of spending.
    """
    if not (imported := [row for row in rows if not row.layout.problem]):
        return
    keys = {row.key for row in imported}
    account = Account(rows[0].name, keys, imported[-1].key, None)
    ordered = sort_oldest_first(rows)
    is_whole = _apply_corrections(ordered)
    if is_whole and all(row.is_readable for row in rows):
        result = reconcile_best(ordered, counts_all_tables=counts_all_tables)
        served = sum(amount.minutes for row in imported for amount in row.amounts)
        is_empty = not (served or result.tally.lines or result.balance or result.stated_balance)
        if is_empty:
            return
        _fill_account(account, result, served)
    for row in imported:
        row.findings.accounts[row.key] = account
        if account.figures and row.findings.row_notes.get(row.number) == "balance_differs":
            del row.findings.row_notes[row.number]  # it differs by what was spent


def _fill_account(account: Account, result: Reconciliation, served: int) -> None:
    """Store the result. Without all spending or a stated balance, the account gets no figures."""
    if omits_spending(result.rows) and not result.tally.stated:
        account.warning = "spending_incomplete"
    else:
        account.figures = _build_figures(result, served)
    account.opening = result.tally.opening
    account.stated_balance = result.stated_balance
    account.is_stated = bool(result.tally.stated)
    account.has_unlisted_opening = result.has_unlisted_opening


def _apply_corrections(rows: Sequence[BankRow]) -> bool:
    """Subtract each correction (冲正) from earlier service. Return whether all found enough."""
    is_whole = True
    for index, correction in enumerate(rows):
        if not (minutes := correction.cancelled_service):
            continue
        # Amounts are stored by row number, so take each row once: for its first person.
        earlier = [row for row in rows[:index] if row.position == 0 and len(row.amounts) == 1]
        shares = share_correction(minutes, correction.text, [row.amounts[0] for row in earlier])
        for at, share in shares.items():
            _subtract(share, earlier[at])
        if not shares:
            correction.findings.unmatched_corrections.add(correction.number)
            is_whole = False
    return is_whole


def _subtract(minutes: int, deposit: BankRow) -> None:
    [amount] = deposit.amounts
    number = deposit.number
    deposit.findings.adjusted[number] = [amount._replace(minutes=amount.minutes - minutes)]
    deposit.findings.corrected[number] = deposit.corrected + minutes
    deposit.findings.row_notes.setdefault(number, "corrected")


def _build_figures(result: Reconciliation, served: int) -> BankAccount:
    """Build the account as it is stored. Its "key" is a hash of the figures.

    "is_cumulative" says that the spending is that of all time. "is_complete" is False if the
    balance is only the sum of these lines, which may continue those of another file.
    """
    tally = result.tally
    periods = [*(row.period for row in result.rows), *(line["date"] for line in tally.lines)]
    has_totals = any(row.figures.spent_total is not None for row in result.rows)
    is_all_time = all(row.bank and not row.bank.is_periodic for row in result.rows)
    is_cumulative = has_totals or (is_all_time and not any(periods))
    lines = sorted(tally.lines, key=lambda line: (line["date"], line["minutes"]))
    contents = (served, tally.spent, result.balance, *(tuple(line.values()) for line in lines))
    return {
        "key": id_from(*map(str, contents)),
        "served_minutes": served,
        "spent_minutes": max(tally.spent, 0),
        "balance_minutes": result.balance,
        "until": max(periods),
        "is_complete": is_cumulative or bool(tally.stated) or tally.opening is not None,
        "is_cumulative": is_cumulative,
        "lines": lines,
    }
