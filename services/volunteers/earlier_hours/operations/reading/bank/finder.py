"""Recognise a table of a time bank, and give its columns their meanings.

In a time bank, volunteers deposit the hours that they serve and spend them on rewards::

    姓名 | 上月结余 | 本月存入 | 本月兑换 | 余额
    王兰 | 10       | 4        | 2        | 12

These columns get the fields "name", "opening", "hours", "spent" and "balance". Spending lowers the
balance that opens the volunteer's *wallet*, but never the hours served. A *passbook* has a line for
each deposit or withdrawal instead, and a column that holds both gets the field "change".

A column's ``Role`` is what its heading suggests. *Own deposits* are a column that raises the
balance in place of the hours served. ``is_alone`` says that the file has no other table to read.
"""

import re
from collections.abc import Sequence
from decimal import Decimal

from services.volunteers.earlier_hours.operations import cells
from services.volunteers.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.earlier_hours.operations.headings import NOT_SERVED
from services.volunteers.earlier_hours.operations.reading.bank import points
from services.volunteers.earlier_hours.operations.reading.bank.entry_types import (
    DESCRIPTION,
    Passbook,
)
from services.volunteers.earlier_hours.operations.reading.bank.words import (
    BANK_CAPTION,
    POINTS,
    Role,
    read_bank_heading,
)
from services.volunteers.earlier_hours.operations.reading.bank_model import FIELDS, Bank, EntryType
from services.volunteers.earlier_hours.operations.reading.plan import Note, TableInterpretation
from services.volunteers.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    holds,
    is_in_minutes,
    label,
    people_in_rows,
    unchosen,
)
from services.volunteers.earlier_hours.operations.time_cells import is_clock_time, is_time_range
from shared.imports.choices import ONCE
from shared.imports.layout import Heading, Layout
from shared.imports.questions import ask_to_choose
from shared.imports.units import looks_like_duration, split_unit

_OUTFLOWS = (Role.SPENT, Role.OTHER_OUTFLOW)
_INFLOWS = (Role.PLAIN, Role.DEPOSIT, Role.CHANGE)
# Matches "补贴" (allowance), "余额（元）" (balance in yuan); not "余额" (balance).
_MONEY = re.compile("金额|[经餐通]费|补[贴助]|现金|奖金|[(（:：]元")
# Matches "目标时长" (target hours); not "服务时长" (hours served).
_TARGET = re.compile("目标|计划|任务|应[服完]|要求|达标")
# Matches "兑换记录" (list of redemptions); not "兑换点值班表" (rota of the reward counter).
_SPENDING_CAPTION = re.compile("(?:兑换|支取|消费|支出)(?:记录|明细|登记|台账|清单|流水|表|$)")
# Matches "服务及兑换记录" (list of service and redemptions); not "兑换记录".
_SERVICE_CAPTION = re.compile("存入|存取|收支|值班|活动|签到|[与及和、](?:兑换|支取|消费|支出)")
# Matches "交易日期" (date of transaction); not "开户日期" (account opened on).
_DAY_HEADING = re.compile("(?:交易|存取|存入|发生|记账|业务|变动|收支|操作|兑换|支取)(?:日期|时间)")
# Matches "户名", "储户姓名" (both the account holder); not "账户余额" (account balance).
_HOLDER = re.compile("(?:储户|会员|账户|存折)(?:姓?名)?|户名")
_SERVED_FIELDS = (*DURATION_FIELDS, "amounts", "service_counts", "end", "times")
_TYPE_WORDS = re.compile("存入|存储|储存|新增|收入")
_TOLERANCE = 3  # minutes


def name_holders(layouts: Sequence[Layout]) -> None:
    """Read 户名 as the person where a table has a balance, and no other column of names."""
    for layout in (item for item in layouts if not item.headings_of("name", "number")):
        meanings = filter(None, map(read_bank_heading, layout.headings))
        if any(meaning.role is Role.BALANCE for meaning in meanings):
            holders = (item for item in unchosen(layout) if _HOLDER.fullmatch(item.name))
            for heading in [item for item in holders if not _holds_figures(layout, item)][:1]:
                layout.assign(heading, "name")
                layout.covered.add(heading.name)


class BankFinder:
    """Sets ``plan.bank`` if a table states spending or a balance."""

    def __init__(self, layout: Layout, plan: TableInterpretation, *, is_alone: bool) -> None:
        self._layout = layout
        self._plan = plan
        self._is_alone = is_alone
        self._bank = Bank()
        self._captions = " ".join([layout.sheet_name, *layout.titles])
        # Discard the bank fields that were guessed from headings alone. ``assign`` keeps the user's
        # choices.
        for heading in layout.headings_of(*FIELDS, "entry_type"):
            layout.assign(heading, "")
        free = (item for item in layout.headings_of("", *DURATION_FIELDS) if item.parts)
        self._meanings = {
            heading: meaning
            for heading in free
            if layout.fields.get(heading.name) or not layout.is_chosen(heading)
            if (meaning := read_bank_heading(heading)) and _holds_figures(layout, heading)
        }

    def run(self) -> None:
        self._drop_other_measures()
        passbook = self._read_passbook()
        if not self._is_bank(passbook):
            return
        self._plan.bank = self._bank
        self._assign_passbook_details(passbook.type_column if passbook else None)
        if self._wallet_is_in_points(passbook) and not self._settle_points():
            return
        # Order matters. Each step takes its columns out of ``_meanings``, and the later ones read
        # the fields assigned so far.
        self._assign_outflows()
        self._assign_balances()
        self._assign_inflows()
        self._assign_opening()
        if not self._layout.headings_of(*FIELDS):  # every line has turned out to be service
            self._plan.bank = None

    def _with_role(self, *roles: Role) -> list[Heading]:
        """List the columns with one of these roles that ``_assign`` has not dealt with yet."""
        return [heading for heading, meaning in self._meanings.items() if meaning.role in roles]

    def _assign(self, heading: Heading, field: str) -> None:
        self._layout.assign(heading, field)
        self._layout.covered.add(heading.name)
        self._meanings.pop(heading, None)
        if field in FIELDS:
            # A figure in a cell that is merged over several rows counts once, and not in each row.
            self._layout.merged_amounts[heading.name] = ONCE

    def _drop_other_measures(self) -> None:
        """Ignore spending and balances of money, and the 剩余时长 (hours remaining) of a target."""
        others = " ".join(item.label for item in self._layout.headings)
        has_money = _MONEY.search(f"{others} {self._captions}") and not self._balances_add_up()
        has_target = _TARGET.search(others) and not self._with_role(Role.SPENT)
        for heading in self._with_role(*_OUTFLOWS, Role.BALANCE):
            is_money = has_money and not (self._is_time(heading) or self._is_points(heading))
            is_money = is_money and not BANK_CAPTION.search(self._captions)
            if is_money or (has_target and "剩余" in heading.name):
                del self._meanings[heading]

    def _is_time(self, heading: Heading) -> bool:
        return self._meanings[heading].is_time

    def _is_points(self, heading: Heading) -> bool:
        return self._meanings[heading].is_points

    def _balances_add_up(self) -> bool:
        """Check that the hours served, less the spending, are the balance in most rows."""
        served = [item for item in self._with_role(Role.PLAIN, Role.DEPOSIT) if self._is_time(item)]
        spent = self._with_role(*_OUTFLOWS)
        balances = self._with_role(Role.BALANCE)
        if not (served and spent and balances):
            return False
        return _mostly_agree(
            self._sum_minutes(served[-1:]), self._sum_minutes([*spent, balances[-1]])
        )

    def _sum_minutes(self, headings: Sequence[Heading]) -> list[int]:
        """Add up each row's minutes in some columns, without their signs."""
        sums = [0] * len(self._layout.data)
        for heading in headings:
            # ``parse_figure`` reads a bare number as hours, so scale a column of minutes back.
            size = 60 if is_in_minutes(heading) else 1
            for index, text in enumerate(self._layout.texts(heading)):
                sums[index] += abs(cells.parse_figure(text).minutes or 0) // size
        return sums

    def _amount_column(self) -> Heading | None:
        """Return the one column that could hold the amount of each line of a passbook."""
        if chosen := self._layout.headings_of("change"):
            return chosen[0]
        own = [
            heading
            for heading in self._with_role(*_INFLOWS)
            if not (self._meanings[heading].is_cumulative or self._meanings[heading].is_dated)
            if filled(self._layout, heading)
        ]
        if len(own) > 1:  # beside the hours, 数量 counts the goods
            own = [item for item in own if self._is_time(item)]
        return own[0] if len(own) == 1 else None

    def _read_passbook(self) -> Passbook | None:
        amount = self._amount_column()
        return Passbook(self._layout, amount) if amount else None

    def _is_bank(self, passbook: Passbook | None) -> bool:
        """Look for spending or a balance: first in the headings, then in a passbook's lines."""
        layout = self._layout
        is_titled = BANK_CAPTION.search(self._captions)
        has_outflow = self._with_role(Role.OTHER_OUTFLOW) and (
            is_titled or self._with_role(Role.DEPOSIT)
        )
        if layout.headings_of(*FIELDS) or self._with_role(Role.SPENT, Role.BALANCE) or has_outflow:
            return True
        if passbook is None:
            return False
        if passbook.names_spending or self._lists_spending():
            return True
        is_change = any(self._meanings[item].is_time for item in self._with_role(Role.CHANGE))
        if not (is_titled or is_change or passbook.names_deposits):
            return False
        types = passbook.read_types(None, has_spent_column=False, asks=False).values()
        return any(item is not EntryType.OPENING for item in types)

    def _lists_spending(self) -> bool:
        """Check for a list of redemptions, whose hours were spent unless headed as service."""
        amount = self._amount_column()
        if (
            not amount
            or self._with_role(Role.SPENT, Role.DEPOSIT)
            or re.search("服务|志愿", amount.label)
        ):
            return False
        captions = [self._layout.sheet_name, *self._layout.titles]
        is_listed = any(map(_SPENDING_CAPTION.search, captions))
        return is_listed and not _SERVICE_CAPTION.search(self._captions)

    def _assign_passbook_details(self, type_column: Heading | None) -> None:
        """Decide whether the table is a passbook, and find its lines' date and description."""
        layout = self._layout
        if not layout.headings_of("date"):
            self._assign_date()
        is_dated = bool(layout.headings_of("date", "year", "month", "day", "quarter"))
        is_dated = is_dated or any(item.name == "时间" for item in layout.headings)
        self._bank.is_passbook = is_dated or _has_repeated_people(layout)
        is_periodic = any(meaning.is_periodic for meaning in self._meanings.values())
        self._bank.is_periodic = self._bank.is_passbook or is_periodic
        if self._bank.is_passbook and not layout.headings_of("title"):
            self._assign_description(type_column)

    def _assign_date(self) -> None:
        """Date the rows by a column such as 交易日期, unless each row is one person's totals."""
        layout = self._layout
        has_totals = any(meaning.is_cumulative for meaning in self._meanings.values())
        if has_totals and not _has_repeated_people(layout):
            return
        for heading in unchosen(layout):
            if _DAY_HEADING.fullmatch(heading.name) and not _holds_figures(layout, heading):
                self._assign(heading, "date")
                return

    def _assign_description(self, type_column: Heading | None) -> None:
        """Read the first column such as 摘要 (description) as the name of the activity."""
        layout = self._layout
        for heading in unchosen(layout):
            if DESCRIPTION.fullmatch(heading.name) and heading != type_column:
                layout.assign(heading, "title")
                self._plan.has_new_titles = True
                if heading.name != "说明":  # which may hold remarks about people
                    layout.covered.add(heading.name)
                return

    def _wallet_is_in_points(self, passbook: Passbook | None) -> bool:
        """Tell points from hours, and forget the columns of the one that does not count."""
        wallet = self._with_role(*_OUTFLOWS, Role.BALANCE)
        if not wallet and passbook and (amount := self._amount_column()) in self._meanings:
            wallet = [amount]
        in_points = [item for item in self._meanings if self._is_points(item)]
        is_titled = POINTS.search(self._captions.replace("时间币", ""))
        is_coin = all("时间币" in item.label for item in in_points if item in wallet)
        if (
            is_coin and self._balances_add_up()
        ):  # the sums show that one 时间币 (time coin) is one hour
            for heading in (item for item in in_points if item not in wallet):
                del self._meanings[heading]
            return False
        if wallet and not any(map(self._is_time, wallet)) and (in_points or is_titled):
            return True
        for heading in in_points:
            del self._meanings[heading]
        return False

    def _settle_points(self) -> bool:
        """Ask what points are worth. Return whether their columns are to be read.

        Without a rate, points beside hours are left out with a warning, and a rate is offered. A
        table with only points needs the rate, unless it is one of several in an import without the
        page: it is then not read as a bank.
        """
        layout = self._layout
        bank = self._bank
        hours = [item for item in self._meanings if self._is_time(item)]
        hours += [item for item in layout.headings_of("end", "times") if layout.sample(item)]
        in_points = [item for item in self._meanings if item not in hours]
        names = label(self._with_role(Role.BALANCE) or in_points)
        if not points.apply_rate(layout, bank):
            bank.is_carried = False
            if hours:
                points.offer_rate(layout, names, self._find_rate(hours[-1]))
                self._plan.notes.append(Note("points_left_out", layout.header[-1].number, names))
                layout.covered.update(item.name for item in in_points)
                return False
            if not (self._is_alone or layout.is_on_page):
                self._plan.bank = None
                return False
            points.ask_for_rate(layout, names)
        if hours:
            for heading in hours:
                self._meanings.pop(heading, None)
            self._assign_wallet_deposits(self._with_role(*_INFLOWS))
        else:
            bank.counts_as_service = layout.answers.get(points.SERVICE) == points.ALSO_SERVED
        return True

    def _find_rate(self, hours: Heading) -> Decimal | None:
        """Return the points of one hour, if all rows have the same."""
        for earned in (item for item in self._with_role(*_INFLOWS) if not self._is_time(item)):
            pairs = zip(self._sum_minutes([earned]), self._sum_minutes([hours]), strict=True)
            rates = {Decimal(own) / minutes for own, minutes in pairs if own and minutes}
            if len(rates) == 1:
                return round(rates.pop(), 2).normalize()
        return None

    def _assign_wallet_deposits(self, deposits: Sequence[Heading]) -> None:
        """Let one of these columns raise the balance, in place of the hours served."""
        # Prefer the period's deposits to those of all time. "received" adds nothing to the hours
        # served.
        ranked = sorted(deposits, key=lambda item: self._meanings[item].is_cumulative)
        for heading in ranked:
            self._assign(heading, "received" if heading == ranked[0] else "")
        self._bank.has_own_deposits = bool(deposits)

    def _split_by_period(self, headings: Sequence[Heading]) -> tuple[list[Heading], list[Heading]]:
        """Divide columns into those of the period and the cumulative ones.

        本年 (this year) counts as cumulative beside a shorter period, such as 本月 (this month).
        """
        totals = [item for item in headings if self._meanings[item].is_cumulative]
        own = [item for item in headings if item not in totals]
        yearly = [item for item in own if self._meanings[item].is_yearly]
        if yearly and any(self._meanings[item].is_periodic for item in own if item not in yearly):
            return [item for item in own if item not in yearly], [*yearly, *totals]
        return own, totals

    def _assign_outflows(self) -> None:
        """Assign the spending of the period to "spent", and that of all time to "spent_total"."""
        if self._lists_spending() and (amount := self._amount_column()):
            self._assign(amount, "spent")
        own, totals = self._split_by_period(self._with_role(*_OUTFLOWS))
        has_total = any(self._meanings[item].is_cumulative for item in self._with_role(*_INFLOWS))
        is_recent = own and not totals and all(self._meanings[item].is_periodic for item in own)
        self._bank.omits_earlier_spending = bool(has_total and is_recent)
        # A column such as 支出合计 (sum of spending) replaces the columns that it adds up.
        sums = [item for item in own if re.search("[合小共]计", item.label)]
        used = sums[-1:] or own
        for heading in own:
            self._assign(heading, "spent" if heading in used else "")
        # 累计兑换 and 累计捐赠 add up, whereas 本年兑换 is a part of 累计兑换.
        all_time = [item for item in totals if not self._meanings[item].is_yearly]
        for heading in totals:
            self._assign(heading, "spent_total" if heading in all_time else "")

    def _assign_balances(self) -> None:
        """Use the last balance. One that stands before all movements opens the account."""
        layout = self._layout
        balances = self._with_role(Role.BALANCE)
        moving = [*self._with_role(*_INFLOWS), *layout.headings_of("spent")]
        may_open = balances[1:] and moving and not self._with_role(Role.OPENING)
        if may_open and all(balances[0].position < item.position for item in moving):
            self._assign(balances.pop(0), "opening")
        for heading in balances:
            is_used = heading == balances[-1] and not layout.headings_of("balance")
            self._assign(heading, "balance" if is_used else "")
        totals = [h for h in self._with_role(Role.PLAIN) if not re.search("服务|志愿", h.label)]
        if totals and not layout.headings_of("balance") and self._is_balance_total(totals[-1]):
            self._assign(totals[-1], "balance")

    def _is_balance_total(self, total: Heading) -> bool:
        """Check for a 累计 that is a balance: 10 brought forward + 4 served - 2 spent = 12."""
        layout = self._layout
        if not (outflows := layout.headings_of("spent")):
            passbook = self._read_passbook() if self._amount_column() != total else None
            return bool(passbook and -1 in passbook.directions(total).values())
        served = [item for item in self._with_role(*_INFLOWS, Role.RECEIVED) if item != total]
        served = self._split_by_period(served)[0]
        opening = self._with_role(Role.OPENING)[:1]
        rows = zip(
            people_in_rows(layout),
            self._sum_minutes([*opening, *served]),
            self._sum_minutes(outflows),
            self._sum_minutes([total]),
            strict=True,
        )
        last: dict[str, int] = {}
        agree = []
        for person, inflow, outflow, stated in rows:
            before = 0 if opening else last.get(person, 0)
            if outflow:
                agree.append(abs(before + inflow - outflow - stated) <= _TOLERANCE)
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
            self._assign(passbook.type_column, "entry_type")
        is_bare = amount in self._with_role(Role.CHANGE) and not has_column
        if bank.entry_types or bank.points_per_hour or not bank.is_carried or is_bare:
            self._assign(amount, "change")

    def _assign_inflows(self) -> None:
        """Assign the columns that raise the balance: gifts, a passbook's amounts and deposits."""
        layout = self._layout
        bank = self._bank
        for heading in self._with_role(Role.RECEIVED):
            self._assign(heading, "received")
        if amount := self._amount_column():
            self._assign_entries(Passbook(layout, amount), amount)
        is_in_points = bool(bank.points_per_hour) or not bank.is_carried
        for heading in self._with_role(Role.DEPOSIT):
            if self._meanings[heading].is_dated:  # such as 3月存入 (deposited in March)
                self._assign(heading, "received" if is_in_points else "amounts")
        undated = [
            h for h in self._with_role(Role.PLAIN, Role.DEPOSIT) if not self._meanings[h].is_dated
        ]
        own, totals = self._split_by_period(undated)
        if is_in_points:
            for heading in totals:
                has_inflow = layout.headings_of("change", "received")
                self._assign(heading, "" if has_inflow else "change")
            return
        self._assign_served(
            self._without_wallet_deposits(own), self._without_wallet_deposits(totals)
        )
        self._assign_changes(has_served=bool(own or totals))

    def _assign_changes(self, *, has_served: bool) -> None:
        """Assign a column such as 变动时长 (change). Beside service, it only fills the wallet."""
        changes = [item for item in self._with_role(Role.CHANGE) if self._is_time(item)]
        if not changes or self._layout.headings_of("change"):
            return
        if len(changes) == 1 and not has_served:
            self._assign(changes[0], "change")
        elif not (self._bank.has_own_deposits or self._layout.headings_of("spent")):
            self._assign_wallet_deposits(changes)

    def _without_wallet_deposits(self, headings: Sequence[Heading]) -> list[Heading]:
        """Return the columns of hours served. 存入 beside 服务时长 only fills the wallet."""
        deposits = [item for item in headings if self._meanings[item].role is Role.DEPOSIT]
        others = [item for item in headings if item not in deposits]
        if not (deposits and any("服务" in item.label for item in others)):
            return list(headings)
        if self._bank.has_own_deposits:
            self._assign(deposits[0], "")
        else:
            self._assign_wallet_deposits(deposits)
        return others

    def _assign_served(self, own: list[Heading], totals: list[Heading]) -> None:
        """Name the hours of the period, and those of all time. A grid is left to its own rules.

        Only the last all-time column is used. Alone, it is imported ("total"). Beside the period's
        hours, a passbook's is at most checked ("running"), and any other table's also gives the
        hours from before the period ("served_total").
        """
        layout = self._layout
        is_grid = layout.headings_of("amounts") or any(m.is_dated for m in self._meanings.values())
        if is_grid:
            for heading in [item for item in own + totals if item in self._with_role(Role.DEPOSIT)][
                :1
            ]:
                self._assign(heading, "total")
            return
        has_own = bool(layout.headings_of("change"))
        if len(own) == 1 and not has_own:
            field = layout.fields.get(own[0].name, "")
            if not field and not layout.headings_of("recognised", "credit"):
                self._assign(own[0], "hours")
            has_own = True
        for heading in totals:
            if heading != totals[-1]:
                self._assign(heading, "")
            elif not has_own:
                self._assign(heading, "total")
                self._bank.is_periodic = False
            elif self._bank.is_passbook:
                self._assign(heading, "" if layout.headings_of("change") else "running")
            else:
                self._assign(heading, "served_total")

    def _assign_opening(self) -> None:
        """Name the opening balance, unless it is one of the parts of a grid's 合计."""
        layout = self._layout
        is_grid = any(meaning.is_dated for meaning in self._meanings.values())
        for heading in self._with_role(Role.OPENING):
            name = heading.parts[-1]
            if is_grid and BALANCE.search(name) and not NOT_SERVED.search(name):
                continue
            if layout.headings_of("opening"):
                self._assign(heading, "")
                continue
            if BALANCE.search(name):
                self._bank.opening_title = split_unit(name)[0] or name
            self._assign(heading, "opening")


def needs_hours(layout: Layout, bank: Bank | None) -> bool:
    """Check whether a table's hours are to be looked for. A list of balances may have none."""
    if bank is None or layout.headings_of(*_SERVED_FIELDS):
        return True
    if layout.headings_of("change"):
        return False
    clocks = sum(holds(layout, item, is_clock_time) for item in layout.headings_of("", "start"))
    return clocks > 1 or any(holds(layout, h, is_time_range) for h in layout.headings_of(""))


def settle_service(
    layout: Layout, plan: TableInterpretation, bank: Bank, *, is_alone: bool
) -> None:
    """Note which figures the table has, once its hours are found, and derive missing hours."""
    for name, slot in plan.slots.items():
        if _TYPE_WORDS.fullmatch(slot.title):  # 存入 (deposited) in 3月存入 is no activity
            plan.slots[name] = slot._replace(title="")
    _note_figures(layout, bank)
    if layout.headings_of("total") and not (bank.is_periodic or plan.slots):
        plan.is_cumulative |= "总" in layout.headings_of("total")[0].label
    if not bank.is_carried or layout.questions:
        return
    is_balance_alone = layout.headings_of("balance") and not bank.has_inflow
    if is_balance_alone and not bank.is_passbook:
        bank.derives_service = _can_derive_service(layout, bank)
        bank.counts_as_service = bank.derives_service
        plan.is_cumulative = True
    if is_alone and not bank.counts_as_service and points.SERVICE not in layout.answers:
        _propose_wallet_only(layout)


def _note_figures(layout: Layout, bank: Bank) -> None:
    """Record whether the table lists service, income and spending, and the sign of its spending."""
    states_hours = "times" in layout.stated or "service_length" in layout.stated
    bank.has_service_columns = bool(layout.headings_of(*_SERVED_FIELDS)) or states_hours
    inflows = layout.headings_of("change", "opening", "received", "served_total")
    bank.has_inflow = bank.has_service_columns or bool(inflows)
    outflows = layout.headings_of("spent", "spent_total")
    bank.has_outflow = bool(outflows) or EntryType.SPENT in bank.entry_types.values()
    texts = (text for item in layout.headings_of("spent") for text in filled(layout, item))
    are_negative = [minutes < 0 for text in texts if (minutes := cells.parse_figure(text).minutes)]
    bank.writes_spending_negative = 2 * sum(are_negative) > len(are_negative)


def _can_derive_service(layout: Layout, bank: Bank) -> bool:
    """Check whether the balance plus the spending can be taken as the hours served.

    That needs the spending of all time, or the user's word. One month's spending is not enough.
    """
    if layout.answers.get(points.SERVICE) == points.ALSO_SERVED:
        return True
    has_all_spending = layout.headings_of("spent_total") or (
        bank.has_outflow and not bank.is_periodic
    )
    return bool(has_all_spending) and bank.counts_as_service


def _propose_wallet_only(layout: Layout) -> None:
    labels = {
        points.WALLET_ONLY: ("只结转余额，服务时长不变", "No: only open the wallets"),
        points.ALSO_SERVED: ("结转余额，并计入服务时长", "Yes: count it as hours served too"),
    }
    zh = "表中没有写服务了多少小时。这些数字也计入服务时长吗？"
    en = "The table does not say how long anybody served. Do its figures also count as service?"
    layout.propose(ask_to_choose(points.SERVICE, zh, en, labels))


def _holds_figures(layout: Layout, heading: Heading) -> bool:
    """Check for a column of amounts. An empty one counts, unless it is headed as a date or time."""

    def is_figure(text: str) -> bool:
        is_code = text.isdecimal() and len(text) > 5
        return (
            not is_code
            and looks_like_duration(text)
            and cells.parse_figure(text).minutes is not None
        )

    if heading.name.endswith(("时间", "日期")) and not filled(layout, heading):
        return False
    return holds(layout, heading, is_figure) or not filled(layout, heading)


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


def _mostly_agree(first: Sequence[int], second: Sequence[int]) -> bool:
    """Check that two columns of minutes agree in most of the rows in which the first is not 0."""
    agree = [
        abs(own - other) <= _TOLERANCE for own, other in zip(first, second, strict=True) if own
    ]
    return 2 * sum(agree) > len(agree)
