"""Give each of a time bank's columns of figures its field: spending, balance, service or opening.

Beside 服务时长 (hours served), a column such as 存入 (deposited) raises the balance in place of the
hours served.
"""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.headings import NOT_SERVED
from services.volunteers.imports.earlier_hours.operations.reading.bank.entry_types import (
    Passbook,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.figure_columns import (
    INFLOWS,
    OUTFLOWS,
    TOLERANCE,
    FigureColumns,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.words import (
    Role,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Bank
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    people_in_rows,
)
from shared.imports.layout import Heading, Layout
from shared.imports.units import split_unit


class FigureFields:
    """Assigns the fields of a table that is known to be a time bank's."""

    def __init__(self, layout: Layout, columns: FigureColumns, bank: Bank) -> None:
        self._layout = layout
        self._columns = columns
        self._bank = bank

    def assign_all(self) -> None:
        # Order matters. Each step takes its columns out of ``meanings``, and the later ones read
        # the fields assigned so far.
        self._assign_outflows()
        self._assign_balances()
        self._assign_inflows()
        self._assign_opening()

    def assign_wallet_deposits(self, deposits: Sequence[Heading]) -> None:
        """Let one of these columns raise the balance, in place of the hours served."""
        # Prefer the period's deposits to those of all time. "received" adds nothing to the hours
        # served.
        ranked = sorted(deposits, key=lambda item: self._columns.meanings[item].is_cumulative)
        for heading in ranked:
            self._columns.assign(heading, "received" if heading == ranked[0] else "")
        self._bank.has_own_deposits = bool(deposits)

    def _assign_outflows(self) -> None:
        """Assign the spending of the period to "spent", and that of all time to "spent_total"."""
        if self._columns.lists_spending() and (amount := self._columns.amount_column()):
            self._columns.assign(amount, "spent")
        own, totals = self._columns.split_by_period(self._columns.with_role(*OUTFLOWS))
        has_total = any(
            self._columns.meanings[item].is_cumulative for item in self._columns.with_role(*INFLOWS)
        )
        is_recent = (
            own and not totals and all(self._columns.meanings[item].is_periodic for item in own)
        )
        self._bank.omits_earlier_spending = bool(has_total and is_recent)
        # A column such as 支出合计 (sum of spending) replaces the columns that it adds up.
        sums = [item for item in own if re.search("[合小共]计", item.label)]
        used = sums[-1:] or own
        for heading in own:
            self._columns.assign(heading, "spent" if heading in used else "")
        # 累计兑换 and 累计捐赠 add up, whereas 本年兑换 is a part of 累计兑换.
        all_time = [item for item in totals if not self._columns.meanings[item].is_yearly]
        for heading in totals:
            self._columns.assign(heading, "spent_total" if heading in all_time else "")

    def _assign_balances(self) -> None:
        """Use the last balance. One that stands before all movements opens the account."""
        layout = self._layout
        balances = self._columns.with_role(Role.BALANCE)
        moving = [*self._columns.with_role(*INFLOWS), *layout.headings_of("spent")]
        may_open = balances[1:] and moving and not self._columns.with_role(Role.OPENING)
        if may_open and all(balances[0].position < item.position for item in moving):
            self._columns.assign(balances.pop(0), "opening")
        for heading in balances:
            is_used = heading == balances[-1] and not layout.headings_of("balance")
            self._columns.assign(heading, "balance" if is_used else "")
        totals = [
            h for h in self._columns.with_role(Role.PLAIN) if not re.search("服务|志愿", h.label)
        ]
        if totals and not layout.headings_of("balance") and self._is_balance_total(totals[-1]):
            self._columns.assign(totals[-1], "balance")

    def _is_balance_total(self, total: Heading) -> bool:
        """Check for a 累计 that is a balance: 10 brought forward + 4 served - 2 spent = 12."""
        layout = self._layout
        if not (outflows := layout.headings_of("spent")):
            passbook = (
                self._columns.read_passbook() if self._columns.amount_column() != total else None
            )
            return bool(passbook and -1 in passbook.directions(total).values())
        served = [
            item for item in self._columns.with_role(*INFLOWS, Role.RECEIVED) if item != total
        ]
        served = self._columns.split_by_period(served)[0]
        opening = self._columns.with_role(Role.OPENING)[:1]
        rows = zip(
            people_in_rows(layout),
            self._columns.sum_minutes([*opening, *served]),
            self._columns.sum_minutes(outflows),
            self._columns.sum_minutes([total]),
            strict=True,
        )
        last: dict[str, int] = {}
        agree = []
        for person, inflow, outflow, stated in rows:
            before = 0 if opening else last.get(person, 0)
            if outflow:
                agree.append(abs(before + inflow - outflow - stated) <= TOLERANCE)
            last[person] = stated
        # Most rows with spending must agree. If nobody has spent anything, an opening column is
        # enough.
        return bool(served) and (2 * sum(agree) > len(agree) or bool(opening and not agree))

    def _assign_entries(self, passbook: Passbook, amount: Heading) -> None:
        """Read a column as deposits and spending alike, if some of its lines are no service."""
        layout = self._layout
        bank = self._bank
        balance = next(iter(layout.headings_of("balance")), None)
        has_column = bool(layout.headings_of("spent", "spent_total"))
        if bank.is_passbook or passbook.type_column or passbook.names_spending:
            bank.entry_types = passbook.read_types(balance, has_spent_column=has_column)
            bank.is_passbook = bank.is_passbook or bool(bank.entry_types)
        if passbook.type_column and passbook.type_column in layout.headings_of(""):
            self._columns.assign(passbook.type_column, "entry_type")
        is_bare = amount in self._columns.with_role(Role.CHANGE) and not has_column
        if bank.entry_types or bank.points_per_hour or not bank.is_carried or is_bare:
            self._columns.assign(amount, "change")

    def _assign_inflows(self) -> None:
        """Assign the columns that raise the balance: gifts, a passbook's amounts and deposits."""
        layout = self._layout
        bank = self._bank
        for heading in self._columns.with_role(Role.RECEIVED):
            self._columns.assign(heading, "received")
        if amount := self._columns.amount_column():
            self._assign_entries(Passbook(layout, amount), amount)
        is_in_points = bool(bank.points_per_hour) or not bank.is_carried
        for heading in self._columns.with_role(Role.DEPOSIT):
            if self._columns.meanings[heading].is_dated:  # such as 3月存入 (deposited in March)
                self._columns.assign(heading, "received" if is_in_points else "amounts")
        undated = [
            h
            for h in self._columns.with_role(Role.PLAIN, Role.DEPOSIT)
            if not self._columns.meanings[h].is_dated
        ]
        own, totals = self._columns.split_by_period(undated)
        if is_in_points:
            for heading in totals:
                has_inflow = layout.headings_of("change", "received")
                self._columns.assign(heading, "" if has_inflow else "change")
            return
        self._assign_served(
            self._without_wallet_deposits(own), self._without_wallet_deposits(totals)
        )
        self._assign_changes(has_served=bool(own or totals))

    def _assign_changes(self, *, has_served: bool) -> None:
        """Assign a column such as 变动时长 (change). Beside service, it only fills the wallet."""
        changes = [
            item for item in self._columns.with_role(Role.CHANGE) if self._columns.is_time(item)
        ]
        if not changes or self._layout.headings_of("change"):
            return
        if len(changes) == 1 and not has_served:
            self._columns.assign(changes[0], "change")
        elif not (self._bank.has_own_deposits or self._layout.headings_of("spent")):
            self.assign_wallet_deposits(changes)

    def _without_wallet_deposits(self, headings: Sequence[Heading]) -> list[Heading]:
        """Return the columns of hours served. 存入 beside 服务时长 only fills the wallet."""
        deposits = [item for item in headings if self._columns.meanings[item].role is Role.DEPOSIT]
        others = [item for item in headings if item not in deposits]
        if not (deposits and any("服务" in item.label for item in others)):
            return list(headings)
        if self._bank.has_own_deposits:
            self._columns.assign(deposits[0], "")
        else:
            self.assign_wallet_deposits(deposits)
        return others

    def _assign_served(self, own: list[Heading], totals: list[Heading]) -> None:
        """Name the hours of the period, and those of all time. A grid is left to its own rules.

        Only the last all-time column is used. Alone, it is imported ("total"). Beside the period's
        hours, a passbook's is at most checked ("running"), and any other table's also gives the
        hours from before the period ("served_total").
        """
        layout = self._layout
        is_grid = layout.headings_of("amounts") or any(
            m.is_dated for m in self._columns.meanings.values()
        )
        if is_grid:
            for heading in [
                item for item in own + totals if item in self._columns.with_role(Role.DEPOSIT)
            ][:1]:
                self._columns.assign(heading, "total")
            return
        has_own = bool(layout.headings_of("change"))
        if len(own) == 1 and not has_own:
            field = layout.fields.get(own[0].name, "")
            if not field and not layout.headings_of("recognised", "credit"):
                self._columns.assign(own[0], "hours")
            has_own = True
        for heading in totals:
            if heading != totals[-1]:
                self._columns.assign(heading, "")
            elif not has_own:
                self._columns.assign(heading, "total")
                self._bank.is_periodic = False
            elif self._bank.is_passbook:
                self._columns.assign(heading, "" if layout.headings_of("change") else "running")
            else:
                self._columns.assign(heading, "served_total")

    def _assign_opening(self) -> None:
        """Name the opening balance, unless it is one of the parts of a grid's 合计."""
        layout = self._layout
        is_grid = any(meaning.is_dated for meaning in self._columns.meanings.values())
        for heading in self._columns.with_role(Role.OPENING):
            name = heading.parts[-1]
            if is_grid and BALANCE.search(name) and not NOT_SERVED.search(name):
                continue
            if layout.headings_of("opening"):
                self._columns.assign(heading, "")
                continue
            if BALANCE.search(name):
                self._bank.opening_title = split_unit(name)[0] or name
            self._columns.assign(heading, "opening")
