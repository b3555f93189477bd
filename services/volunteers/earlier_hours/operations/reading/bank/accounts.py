"""Add up each person's rows of a time bank, and compare the result with the stated balance.

Importing a bank's file gives each person hours served, which spending never lowers, and a balance
for the person's *wallet* of time credits. An opening balance of 10 hours, 4 served and 2 spent make
an ``Account`` with a balance of 12. If the sheet says 15, the account keeps 12 and records 15 as
its ``stated_balance``. The code counts in minutes.

A *correction* cancels earlier service. It is subtracted from the deposit itself, so the computed
balance drops earlier than the sheet's, and ``early`` holds the difference. In hours::

    line             sheet's balance  values of the row          tally.balance  tally.early
    opening    10    10               brought 10                 10             0
    visit      +4    14               amounts 3, corrected 1     13             1
    correction -1    13               cancelled_service 1        13             0
    reward     -2    11               figures.spent 2            11             0
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterator, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from itertools import chain
from typing import NamedTuple

from services.volunteers.earlier_hours.domain import Amount, BankAccount, BankLine
from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.reading.amounts import read_own_amounts
from services.volunteers.earlier_hours.operations.reading.bank.corrections import share_correction
from services.volunteers.earlier_hours.operations.reading.bank_figures import (
    Figures,
    find_unreadable,
    read_figures,
)
from services.volunteers.earlier_hours.operations.reading.bank_model import Account, Bank, RowKey
from services.volunteers.earlier_hours.operations.reading.plan import TableInterpretation
from services.volunteers.earlier_hours.operations.reading.row_dates import read_when
from services.volunteers.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.earlier_hours.operations.reading.summaries import SummaryLeftOut
from services.volunteers.earlier_hours.operations.reading.workbook import DETAILS, person_key
from shared.ids import id_from
from shared.imports.extraction import parse_on_trial
from shared.imports.importer import ParsedRow
from shared.imports.layout import Layout
from shared.refusal import Invalid

_EXPLANATION = re.compile("备注|说明|原因|摘要|事由|note|remark", re.I)


class _Row(NamedTuple):
    """One person's part of a row, in a time bank's table or in an ordinary table of hours."""

    layout: Layout
    key: RowKey  # (table, row number, the person's position among the names in that row)
    name: str
    details: tuple[str, ...]  # volunteer number, ID number, phone and organisation, or "" each
    period: str  # "2019-03-05", "2019-03", "2019" or ""
    text: str  # the description and remarks, only of a correction
    own: list[Amount]  # the service in its cells; ``amounts`` includes changes by other rows
    figures: Figures  # the time bank's cells, such as spending and balance
    is_readable: bool

    @property
    def plan(self) -> TableInterpretation:
        plan: TableInterpretation = self.layout.findings
        return plan

    @property
    def bank(self) -> Bank | None:
        return self.plan.bank if self.plan.bank and self.plan.bank.is_carried else None

    @property
    def amounts(self) -> list[Amount]:
        return self.plan.adjusted.get(self.key[1], self.own)

    @property
    def corrected(self) -> int:
        """The minutes that later corrections have taken from its amounts."""
        return self.plan.corrected.get(self.key[1], 0)

    @property
    def cancelled_service(self) -> int:
        """The service that the row cancels as a correction: 0 if its table counts no service."""
        return 0 if self.bank and not self.bank.counts_as_service else self.figures.cancelled


@dataclass
class _Tally:
    """The sums of some rows. ``gap`` is the first stated balance less the one computed there."""

    balance: int = 0
    spent: int = 0
    opening: int | None = None
    lines: list[BankLine] = field(default_factory=list)
    stated: list[int] = field(default_factory=list)
    """The balances that the sheet states, in order."""
    since_stated: int = 0
    """The change of the balance since the last stated one."""
    gap: int = 0
    early: int = 0
    """The corrections that ``balance`` has and that the sheet lists only further down."""


class _Result(NamedTuple):
    """The closing balance of some rows. ``stated_balance`` is set only if the sheet disagrees."""

    rows: Sequence[_Row]
    tally: _Tally
    balance: int
    stated_balance: int | None = None
    has_unlisted_opening: bool = False  # the balance includes earlier hours that no row lists


def open_accounts(layouts: Sequence[Layout]) -> None:
    """Store each person's account in ``plan.accounts``, and apply corrections to the deposits.

    A table whose hours are left out because it sums up other tables (``SummaryLeftOut``) is still
    read here, for its spending and balances.
    """
    by_name: dict[str, list[_Row]] = defaultdict(list)
    for layout in layouts:
        if isinstance(layout.problem, SummaryLeftOut | None):
            for row in _read_rows(layout):
                by_name[row.name].append(row)
    banks = [layout.findings.bank for layout in layouts if layout.findings.bank]
    # A table of spending without deposits draws on the hours in the file's ordinary tables.
    lists_spending = any(bank.has_outflow and not bank.has_inflow for bank in banks)
    lists_spending = lists_spending and not any(bank.derives_service for bank in banks)
    by_name.pop("", None)
    for rows in chain.from_iterable(map(_split_namesakes, by_name.values())):
        if lists_spending or any(row.bank for row in rows):
            _open_account(rows, uses_all=lists_spending)


def _read_rows(layout: Layout) -> Iterator[_Row]:
    bank = layout.findings.bank
    for row, problems in parse_on_trial(layout, COLUMNS):
        figures = read_figures(row, bank) if bank else Figures()
        # Several people in one row can share service, but not spending or a balance.
        is_shared = row.share.people > 1 and figures._replace(served=0) != Figures()
        is_readable = False
        own: list[Amount] = []
        period = ""
        with suppress(Invalid):  # a trial run: the import itself reports the error later
            period = read_when(row).period
            is_adjusted = row.number in layout.findings.adjusted
            own = [] if problems or is_adjusted else read_own_amounts(row)
            is_readable = not (problems or is_shared or figures.is_unknown or find_unreadable(row))
        yield _Row(
            layout=layout,
            key=(row.sheet, row.number, row.share.position),
            name=person_key(row),
            details=tuple(row.values[name] or "" for name in DETAILS),
            period=period,
            text=_describe(layout, row) if figures.cancelled else "",
            own=own,
            figures=figures,
            is_readable=is_readable,
        )


def _describe(layout: Layout, row: ParsedRow) -> str:
    """Join a line's description and remarks, in which a correction may name its deposit."""
    headings = [h for h in layout.headings_of("") if _EXPLANATION.search(h.label)]
    lines = (line for line in layout.data if line.number == row.number)
    remarks = (heading.text_in(line) for line in lines for heading in headings)
    return " ".join([row.values["title"] or "", *remarks])


def _split_namesakes(rows: Sequence[_Row]) -> list[list[_Row]]:
    """Divide the rows of one name into people, by the first detail that all of the rows have.

    Two phone numbers for 王兰 within one table mean two people. One number in the sheet for 2018
    and another in that for 2019 do not.
    """
    for at in range(len(DETAILS)):
        if all(row.details[at] for row in rows):
            # Count the detail's distinct values per table. A Layout is unhashable, hence id().
            tables = Counter(table for table, _ in {(id(r.layout), r.details[at]) for r in rows})
            if max(tables.values()) == 1:
                break  # no table has two values; the remaining details are not tried
            people: dict[str, list[_Row]] = defaultdict(list)
            for row in rows:
                people[row.details[at]].append(row)
            return list(people.values())
    # Here a summary is any table with one row per person. A name that it repeats belongs to
    # several people whose rows cannot be matched up, so every row gets its own account.
    summaries = Counter(id(row.layout) for row in rows if row.bank and not row.bank.is_passbook)
    if max(summaries.values(), default=0) > 1:
        return [[row] for row in rows]
    return [list(rows)]


def _open_account(rows: list[_Row], *, uses_all: bool) -> None:
    """Build one person's account, and attach it to each of that person's imported rows.

    The account has no figures if a row is unreadable or a correction has nothing to cancel.
    ``uses_all`` makes ordinary tables of hours count as deposits, beside a list of spending.
    """
    if not (imported := [row for row in rows if not row.layout.problem]):
        return
    keys = {row.key for row in imported}
    account = Account(rows[0].name, keys, imported[-1].key, None)
    ordered = _in_order(rows)
    is_whole = _apply_corrections(ordered)
    if is_whole and all(row.is_readable for row in rows):
        result = _reconcile_best(ordered, uses_all=uses_all)
        served = sum(amount.minutes for row in imported for amount in row.amounts)
        is_empty = not (served or result.tally.lines or result.balance or result.stated_balance)
        if is_empty:
            return
        _fill_account(account, result, served)
    for row in imported:
        row.plan.accounts[row.key] = account
        if account.figures and row.plan.row_notes.get(row.key[1]) == "balance_differs":
            del row.plan.row_notes[row.key[1]]  # it differs by what was spent


def _reconcile_best(rows: Sequence[_Row], *, uses_all: bool) -> _Result:
    """Return the first reading of the rows that agrees with the sheet, or else the likeliest."""
    results = map(_reconcile, _list_readings(rows, uses_all=uses_all))
    likeliest = next(results)
    if likeliest.stated_balance is None:  # it is set only if the sheet disagrees
        return likeliest
    return next((result for result in results if result.stated_balance is None), likeliest)


def _fill_account(account: Account, result: _Result, served: int) -> None:
    """Store the result. Without all spending or a stated balance, the account gets no figures."""
    if _omits_spending(result.rows) and not result.tally.stated:
        account.warning = "spending_incomplete"
    else:
        account.figures = _build_figures(result, served)
    account.opening = result.tally.opening
    account.stated_balance = result.stated_balance
    account.is_stated = bool(result.tally.stated)
    account.has_unlisted_opening = result.has_unlisted_opening


def _in_order(rows: Sequence[_Row]) -> list[_Row]:
    """Put the oldest first. Within a table the lines keep their order, as its balance does."""
    tables: dict[int, list[_Row]] = defaultdict(list)
    for row in rows:
        tables[id(row.layout)].append(row)
    for own in tables.values():
        periods = [row.period for row in own if row.period]
        if periods and periods[0] > periods[-1]:
            own.reverse()
    by_start = sorted(tables.values(), key=lambda own: own[0].period or own[-1].period)
    return [row for own in by_start for row in own]


def _apply_corrections(rows: Sequence[_Row]) -> bool:
    """Subtract each correction (冲正) from earlier service. Return whether all found enough."""
    is_whole = True
    for index, correction in enumerate(rows):
        if not (minutes := correction.cancelled_service):
            continue
        # Amounts are stored by row number, so take each row once: for its first person.
        earlier = [row for row in rows[:index] if not row.key[2] and len(row.amounts) == 1]
        shares = share_correction(minutes, correction.text, [row.amounts[0] for row in earlier])
        for at, share in shares.items():
            _subtract(share, earlier[at])
        if not shares:
            correction.plan.unmatched_corrections.add(correction.key[1])
            is_whole = False
    return is_whole


def _subtract(minutes: int, deposit: _Row) -> None:
    [amount] = deposit.amounts
    number = deposit.key[1]
    deposit.plan.adjusted[number] = [amount._replace(minutes=amount.minutes - minutes)]
    deposit.plan.corrected[number] = deposit.corrected + minutes
    deposit.plan.row_notes.setdefault(number, "corrected")


def _list_readings(rows: Sequence[_Row], *, uses_all: bool) -> Iterator[Sequence[_Row]]:
    """Yield the *readings*: the selections and orders of rows that may make up the account.

    The likeliest is the person's summary rows if there are any, or else ``own``: the imported rows
    of time bank tables (of all tables with ``uses_all``). Four fallbacks follow, each only if it
    states a balance to check against:

    1. ``own``, for a summary that does not add up;
    2. ``own`` reversed, for a table that lists the newest line first;
    3. ``own`` by date, for lines that are out of order or spread over tables;
    4. all imported rows, for deposits that are listed in an ordinary table of hours.
    """
    # Here a summary is a row that gives the whole account. Its table sums up the others or has one
    # all-time row per person, and it states a balance, or both deposits and spending.
    summaries = [
        row
        for row in rows
        if row.bank and (row.layout.problem or not (row.bank.is_passbook or row.bank.is_periodic))
        if row.figures.balance is not None or (row.bank.has_inflow and row.bank.has_outflow)
    ]
    details = [row for row in rows if not row.layout.problem]
    own = details if uses_all else [row for row in details if row.bank]
    if summaries:
        yield summaries
    else:
        yield own or rows
    for reading in (own, own[::-1], sorted(own, key=lambda row: row.period), details):
        if any(row.figures.balance is not None for row in reading):
            yield reading


def _add_up(rows: Sequence[_Row]) -> _Tally:
    """Compute the balance row by row, and record the balances that the sheet states on the way."""
    tally = _Tally()
    for row in rows:
        # Adding ``early`` gives the balance as the sheet would show it at this row.
        shown_before = tally.balance + tally.early
        _add_row(tally, row, is_first=row is rows[0])
        shown_after = tally.balance + tally.early
        stated = row.figures.balance
        if stated is None:
            tally.since_stated += shown_after - shown_before
            continue
        if not tally.stated:
            tally.gap = stated - shown_after
        tally.stated.append(stated)
        tally.since_stated = 0
    return tally


def _add_row(tally: _Tally, row: _Row, *, is_first: bool) -> None:
    """Add a row's deposits and spending. Only the first row can state the opening balance."""
    figures = row.figures
    deposits = _list_deposited_service(row)
    # ``brought`` is brought forward from before the table. It raises the balance, but is no line.
    brought = sum(item.minutes for item in deposits if item.is_balance)
    # ``spent_total`` is the spending of all time, so it replaces the sum instead of adding to it.
    spent = tally.spent + figures.spent if figures.spent_total is None else figures.spent_total
    outflow = spent - tally.spent
    if is_first and figures.opening is not None:
        tally.opening = figures.opening
        brought = figures.opening
        if row.layout.headings_of("spent"):
            outflow = figures.spent  # the opening balance is already net of earlier spending
        if figures.opening and any(item.is_balance for item in deposits):
            brought -= row.corrected  # ``figures`` still has the cell's uncorrected value
    elif is_first and brought:
        tally.opening = brought

    lines = [(item.period, item.minutes) for item in deposits if not item.is_balance]
    if row.bank and not row.bank.counts_as_service:  # such a row has figures, but no amounts
        lines.append((row.period, figures.served - figures.cancelled))
    lines += [(row.period, figures.received), (row.period, -outflow)]
    tally.lines += [{"date": date, "minutes": minutes} for date, minutes in lines if minutes]
    tally.balance += brought + sum(minutes for _, minutes in lines)
    tally.spent = spent
    tally.early += row.corrected - row.cancelled_service


def _list_deposited_service(row: _Row) -> list[Amount]:
    """List the hours that raise the balance: none if deposits have a column of their own."""
    if row.bank and row.bank.has_own_deposits:
        return []
    return [amount for amount in row.amounts if not amount.is_honorary]


def _reconcile(rows: Sequence[_Row]) -> _Result:
    """Find the closing balance: the sheet's if the rows explain it, or else the computed one."""
    tally = _add_up(rows)
    if not tally.stated:
        return _Result(rows, tally, tally.balance)
    last = tally.stated[-1]
    closing = last + tally.since_stated
    for stated in (closing, last):  # one cell may be merged across all of a person's rows
        if abs(stated - tally.balance) <= ROUNDING_MINUTES:
            return _Result(rows, tally, stated)
    return _explain_difference(rows, tally, closing)


def _explain_difference(rows: Sequence[_Row], tally: _Tally, closing: int) -> _Result:
    """Accept the sheet's closing balance if figures that it does not list can account for it."""
    banks = [row.bank for row in rows if row.bank]
    lists_no_deposits = len(banks) == len(rows) and not any(bank.has_inflow for bank in banks)
    if lists_no_deposits:
        return _Result(rows, tally, closing)

    may_start_late = tally.opening is None and all(bank.is_periodic for bank in banks)
    lists_no_spending = not any(bank.has_outflow for bank in banks)
    if lists_no_spending:
        # A balance that never changes is the final one, whichever rows it stands in.
        if len(set(tally.stated)) == 1:
            closing = tally.stated[-1]
        if closing < tally.balance or may_start_late:
            tally.spent = max(tally.balance - closing, 0)  # 10 served and 7 left: 3 were spent
            return _Result(rows, tally, closing, has_unlisted_opening=closing > tally.balance)

    # A difference that the first stated balance already had may come from before the table.
    is_constant = abs(tally.balance + tally.gap - closing) <= ROUNDING_MINUTES
    if is_constant and tally.gap < 0 and _omits_spending(rows):
        tally.spent -= tally.gap
        return _Result(rows, tally, closing)
    if is_constant and tally.gap > 0 and may_start_late:
        return _Result(rows, tally, closing, has_unlisted_opening=True)
    return _Result(rows, tally, tally.balance, stated_balance=closing)


def _omits_spending(rows: Sequence[_Row]) -> bool:
    """Check for all-time deposits beside one period's spending, without an opening balance."""
    first = rows[0]
    return bool(first.bank and first.bank.omits_earlier_spending and first.figures.opening is None)


def _build_figures(result: _Result, served: int) -> BankAccount:
    """Build the account as it is stored. Its "key" is a hash of the figures.

    "is_cumulative" says that the spending is that of all time. "is_complete" is False if the
    balance is only the sum of these lines, which may continue those of another file.
    """
    tally = result.tally
    periods = [*(row.period for row in result.rows), *(line["date"] for line in tally.lines)]
    has_totals = any(row.figures.spent_total is not None for row in result.rows)
    # Here a summary is a table of all-time figures, however many rows a person has in it.
    is_summary = all(row.bank and not row.bank.is_periodic for row in result.rows)
    is_cumulative = has_totals or (is_summary and not any(periods))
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
