"""Recognise a table of a time bank, and decide whether it is a passbook and counts in points.

In a passbook, a column that holds both deposits and withdrawals gets the field "change".
"""

import re
from decimal import Decimal

from services.volunteers.imports.earlier_hours.operations.reading.bank import points
from services.volunteers.imports.earlier_hours.operations.reading.bank.entry_types import (
    DESCRIPTION,
    Passbook,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.figure_columns import (
    INFLOWS,
    OUTFLOWS,
    FigureColumns,
    holds_figures,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.figure_fields import (
    FigureFields,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.words import (
    BANK_CAPTION,
    POINTS,
    Role,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import (
    FIELDS,
    Bank,
    EntryType,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Note,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    label,
    people_in_rows,
    unchosen,
)
from shared.imports.layout import Heading, Layout

# Matches "补贴" (allowance), "余额（元）" (balance in yuan); not "余额" (balance).
_MONEY = re.compile("金额|[经餐通]费|补[贴助]|现金|奖金|[(（:：]元")
# Matches "目标时长" (target hours); not "服务时长" (hours served).
_TARGET = re.compile("目标|计划|任务|应[服完]|要求|达标")
# Matches "交易日期" (date of transaction); not "开户日期" (account opened on).
_DAY_HEADING = re.compile("(?:交易|存取|存入|发生|记账|业务|变动|收支|操作|兑换|支取)(?:日期|时间)")


class BankFinder:
    """Sets ``findings.bank`` if a table states spending or a balance."""

    def __init__(self, layout: Layout, findings: TableInterpretation) -> None:
        self._layout = layout
        self._findings = findings
        self._bank = Bank()
        self._columns = FigureColumns(layout)
        self._fields = FigureFields(layout, self._columns, self._bank)

    def run(self) -> None:
        self._drop_other_measures()
        passbook = self._columns.read_passbook()
        if not self._is_bank(passbook):
            return
        self._findings.bank = self._bank
        self._assign_passbook_details(passbook.type_column if passbook else None)
        if self._wallet_is_in_points(passbook) and not self._settle_points():
            return
        self._fields.assign_all()
        if not self._layout.headings_of(*FIELDS):  # every line has turned out to be service
            self._findings.bank = None

    def _drop_other_measures(self) -> None:
        """Ignore spending and balances of money, and the 剩余时长 (hours remaining) of a target."""
        others = " ".join(item.label for item in self._layout.headings)
        has_money = (
            _MONEY.search(f"{others} {self._columns.captions}")
            and not self._columns.balances_add_up()
        )
        has_target = _TARGET.search(others) and not self._columns.with_role(Role.SPENT)
        for heading in self._columns.with_role(*OUTFLOWS, Role.BALANCE):
            is_money = has_money and not (
                self._columns.is_time(heading) or self._columns.is_points(heading)
            )
            is_money = is_money and not BANK_CAPTION.search(self._columns.captions)
            if is_money or (has_target and "剩余" in heading.name):
                del self._columns.meanings[heading]

    def _is_bank(self, passbook: Passbook | None) -> bool:
        """Look for spending or a balance: first in the headings, then in a passbook's lines."""
        layout = self._layout
        is_titled = BANK_CAPTION.search(self._columns.captions)
        has_outflow = self._columns.with_role(Role.OTHER_OUTFLOW) and (
            is_titled or self._columns.with_role(Role.DEPOSIT)
        )
        if (
            layout.headings_of(*FIELDS)
            or self._columns.with_role(Role.SPENT, Role.BALANCE)
            or has_outflow
        ):
            return True
        if passbook is None:
            return False
        if passbook.names_spending or self._columns.lists_spending():
            return True
        is_change = any(
            self._columns.meanings[item].is_time for item in self._columns.with_role(Role.CHANGE)
        )
        if not (is_titled or is_change or passbook.names_deposits):
            return False
        types = passbook.read_types(None, has_spent_column=False, asks=False).values()
        return any(item is not EntryType.OPENING for item in types)

    def _assign_passbook_details(self, type_column: Heading | None) -> None:
        """Decide whether the table is a passbook, and find its lines' date and description."""
        layout = self._layout
        if not layout.headings_of("date"):
            self._assign_date()
        is_dated = bool(layout.headings_of("date", "year", "month", "day", "quarter"))
        is_dated = is_dated or any(item.name == "时间" for item in layout.headings)
        self._bank.is_passbook = is_dated or _has_repeated_people(layout)
        is_periodic = any(meaning.is_periodic for meaning in self._columns.meanings.values())
        self._bank.is_periodic = self._bank.is_passbook or is_periodic
        if self._bank.is_passbook and not layout.headings_of("title"):
            self._assign_description(type_column)

    def _assign_date(self) -> None:
        """Date the rows by a column such as 交易日期, unless each row is one person's totals."""
        layout = self._layout
        has_totals = any(meaning.is_cumulative for meaning in self._columns.meanings.values())
        if has_totals and not _has_repeated_people(layout):
            return
        for heading in unchosen(layout):
            if _DAY_HEADING.fullmatch(heading.name) and not holds_figures(layout, heading):
                self._columns.assign(heading, "date")
                return

    def _assign_description(self, type_column: Heading | None) -> None:
        """Read the first column such as 摘要 (description) as the name of the activity."""
        layout = self._layout
        for heading in unchosen(layout):
            if DESCRIPTION.fullmatch(heading.name) and heading != type_column:
                layout.assign(heading, "title")
                self._findings.has_new_titles = True
                if heading.name != "说明":  # which may hold remarks about people
                    layout.needs_no_proposal.add(heading.name)
                return

    def _wallet_is_in_points(self, passbook: Passbook | None) -> bool:
        """Tell points from hours, and forget the columns of the one that does not count."""
        wallet = self._columns.with_role(*OUTFLOWS, Role.BALANCE)
        if (
            not wallet
            and passbook
            and (amount := self._columns.amount_column()) in self._columns.meanings
        ):
            wallet = [amount]
        in_points = [item for item in self._columns.meanings if self._columns.is_points(item)]
        is_titled = POINTS.search(self._columns.captions.replace("时间币", ""))
        is_coin = all("时间币" in item.label for item in in_points if item in wallet)
        if (
            is_coin and self._columns.balances_add_up()
        ):  # the sums show that one 时间币 (time coin) is one hour
            for heading in (item for item in in_points if item not in wallet):
                del self._columns.meanings[heading]
            return False
        if wallet and not any(map(self._columns.is_time, wallet)) and (in_points or is_titled):
            return True
        for heading in in_points:
            del self._columns.meanings[heading]
        return False

    def _settle_points(self) -> bool:
        """Ask what points are worth. Return whether their columns are to be read.

        Without a rate, points beside hours are left out with a warning, and a rate is offered. A
        table with only points needs the rate, unless it is one of several in an import without the
        page: it is then not read as a bank.
        """
        layout = self._layout
        bank = self._bank
        hours = [item for item in self._columns.meanings if self._columns.is_time(item)]
        hours += [item for item in layout.headings_of("end", "times") if layout.sample(item)]
        in_points = [item for item in self._columns.meanings if item not in hours]
        names = label(self._columns.with_role(Role.BALANCE) or in_points)
        if not points.apply_rate(layout, bank):
            bank.is_carried = False
            if hours:
                points.offer_rate(layout, names, self._find_rate(hours[-1]))
                self._findings.notes.append(
                    Note("points_left_out", layout.header[-1].number, names)
                )
                layout.needs_no_proposal.update(item.name for item in in_points)
                return False
            points.ask_for_rate(layout, names)
        if hours:
            for heading in hours:
                self._columns.meanings.pop(heading, None)
            self._fields.assign_wallet_deposits(self._columns.with_role(*INFLOWS))
        else:
            bank.counts_as_service = layout.answers.get(points.SERVICE) == points.ALSO_SERVED
        return True

    def _find_rate(self, hours: Heading) -> Decimal | None:
        """Return the points of one hour, if all rows have the same."""
        for earned in (
            item for item in self._columns.with_role(*INFLOWS) if not self._columns.is_time(item)
        ):
            pairs = zip(
                self._columns.sum_minutes([earned]), self._columns.sum_minutes([hours]), strict=True
            )
            rates = {Decimal(own) / minutes for own, minutes in pairs if own and minutes}
            if len(rates) == 1:
                return round(rates.pop(), 2).normalize()
        return None


def _has_repeated_people(layout: Layout) -> bool:
    """Check that people have several rows, which a few namesakes would not explain.

    There must be at least 1.5 rows per name, and at least two more rows than names.
    """
    people = people_in_rows(layout)
    return (
        len(people) > 2
        and 3 * len(set(people)) <= 2 * len(people)
        and len(set(people)) < len(people) - 1
    )
