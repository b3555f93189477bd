"""Read the dated amounts of one row, following the plan that ``interpret`` made for its table.

An *amount* is a number of minutes with a period and an activity. Under 2019年3月 | 2019年4月 | 合计
(total), the row 2 | 3 | 5 gives 120 minutes in 2019-03 and 180 in 2019-04. The total is only
checked. A row whose ``findings`` is None has no plan, because a mapping file names its columns.

``row.values`` holds the parsed cells by field, and ``row.parts`` those of fields with several
columns, such as the months above (a *grid*). ``row.share`` is the person's position among the names
in the row, and their number. An amount with ``is_balance`` is brought forward from before the
table. A *time bank* also lists spending; bank_model.py defines the flags of its ``Bank``.

A ``When`` holds the known parts of a date, and ``a.over(b)`` fills the gaps in a from b. UNKNOWN
has no parts and can be filled, whereas ``is_undated`` marks hours that belong to no single year. A
``Slot`` is the period and activity of one grid column. "recognised" is the field of approved hours,
and ``row.present`` lists the fields that the table has.
"""

from collections import defaultdict
from collections.abc import Sequence
from datetime import date

from services.volunteers.earlier_hours.domain import (
    Amount,
    HoursMissing,
    TotalDiffers,
    YearDiffers,
)
from services.volunteers.earlier_hours.operations.cells import TICK
from services.volunteers.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.earlier_hours.operations.headings import read_heading
from services.volunteers.earlier_hours.operations.reading.bank_figures import (
    Figures,
    find_unreadable,
    read_figures,
)
from services.volunteers.earlier_hours.operations.reading.bank_model import FIELDS, Bank, EntryType
from services.volunteers.earlier_hours.operations.reading.plan import (
    Slot,
    TableInterpretation,
    plan_of,
)
from services.volunteers.earlier_hours.operations.reading.spans import Span, sum_spans
from services.volunteers.earlier_hours.operations.time_cells import parse_time_ranges
from shared.imports.choices import Choices
from shared.imports.columns import CellMissing, CellUnreadable
from shared.imports.importer import ParsedRow, Part
from shared.imports.questions import Option, Question
from shared.parsing.dates import DayUnreadable
from shared.parsing.partial_dates import UNKNOWN, When, common_period
from shared.parsing.periods import YearMissing
from shared.refusal import Invalid

TOTAL_COLUMNS = ("recognised", "hours", "minutes", "total")
"""A table uses its first matching column."""
ROUNDING_MINUTES = 3
"""The error of hours that are written with one decimal."""
_SIGNS = {"deductions": -1, "additions": 1}
_EACH = "each"
_TOTAL = "total"


class TickIsNoDuration(Invalid):
    zh = "打勾不是时长，请填小时数。"
    en = "A tick is not a duration. Enter the hours."


class TotalOfSeveralPeople(Invalid):
    zh = "几个人合用一个时长合计，无法分到个人。请填写每人的时长。"
    en = "Several people share this total, so it cannot be divided. Enter each one's hours."


class SharingUnclear(Invalid):
    zh = "这一行有几个人，请说明时长是每人的还是合计。"
    en = "This row names several people. Say whether its hours are each one's or their total."


class DeductionTooLarge(Invalid):
    zh = "“{name}”要扣除的时间超过了本行的 {hours} 小时。请核对数字和该列的单位。"
    en = "“{name}” deducts more than this row's {hours} h. Check the number and the column's unit."


class AdjustmentUnclear(Invalid):
    zh = "这一行有几项时长，无法确定“{name}”增减的是哪一项。请直接修改那一项，并清空此格。"
    en = "This row has several amounts that “{name}” could change. Edit that one and clear this."


class NothingToCancel(Invalid):
    zh = "这一行扣减的时长，比此人在本表前面存入的还多。请核对数字，或补上被扣减的那一笔存入。"
    en = (
        "This row cancels more than her earlier rows deposit. Check it, or add the missing deposit."
    )


class BankNeedsHeadings(Invalid):
    zh = "支出和余额各列请写在对照文件的 headings 中，不能写在 fields 中。"
    en = "Name the columns of spending and balances under a mapping's headings, not its fields."


def read_amounts(row: ParsedRow) -> list[Amount]:
    """Return a row's non-zero amounts, with the corrections that follow from other rows.

    ``plan.adjusted`` replaces the amounts of some rows, for example a running total by its
    increase. ``plan.unassignable`` holds the rows of different people that share one total.
    """
    plan = plan_of(row)
    is_shared = row.share.people > 1
    if row.number in plan.unassignable or (is_shared and row.number in plan.adjusted):
        raise TotalOfSeveralPeople(field=total_column(row))
    if is_shared and not plan.is_per_person:
        _require_sharing(row)
    amounts = plan.adjusted.get(row.number)
    if amounts is None:
        amounts = read_own_amounts(row)
    return [amount for amount in amounts if amount.minutes]


def read_own_amounts(row: ParsedRow) -> list[Amount]:
    """Return a person's part of a row's amounts, zeros included. Raises Invalid."""
    position, people = row.share
    if bank := plan_of(row).bank:
        amounts = _read_bank_cells(row, bank)
    elif row.findings is None and any(name in row.present for name in FIELDS):
        raise BankNeedsHeadings(field="hours")
    else:
        amounts = _read_cells(row)
    if people == 1 or row.answers.get(_sharing_key(row)) != _TOTAL:
        return amounts
    # The first people get the odd minutes, so that the parts add up to the total.
    return [
        item._replace(minutes=(item.minutes + people - 1 - position) // people) for item in amounts
    ]


def _sharing_key(row: ParsedRow) -> str:
    return "hours of several people" + f" in {row.sheet}" * bool(row.sheet)


def _require_sharing(row: ParsedRow) -> None:
    zh = "这些行各有几个人。时长是每人的，还是几个人的合计？"
    en = "These rows name several people. Are the hours each person's, or their total?"
    labels = {
        _EACH: ("每人的时长", "Each person's"),
        _TOTAL: ("合计，平均分给各人", "Their total: divide it equally"),
    }
    group = "几人一行的，都是每人的时长", "Where a row names several people, each served its hours"
    row.choose(SharingUnclear(field=total_column(row)), _sharing_key(row), (zh, en), labels, group)


def _read_bank_cells(row: ParsedRow, bank: Bank) -> list[Amount]:
    """Return the service in a row of a time bank. Spending is none, and never reduces it.

    Without ``counts_as_service``, the figures change only time credits. With ``derives_service``,
    the table lists no deposits. ``is_carried`` is False for points without a rate in hours, and a
    *passbook* has a line for each deposit or withdrawal.
    """
    if row.number in plan_of(row).unmatched_corrections:
        raise NothingToCancel(field="change")
    if not bank.counts_as_service or bank.entry_types.get(row.number) is EntryType.TOTAL:
        return []
    figures = read_figures(row, bank)
    if bank.derives_service:
        return [_derive_service(row, figures)]
    served: list[Amount] = []
    if figures.served:
        served.append(_amount("change", read_when(row), figures.served, row))
    if bank.has_service_columns:
        try:
            served += _read_cells(row)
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
    if figures.served_total is not None and figures.served_total >= _sum(served):
        earlier = figures.served_total - _sum(served)
        brought = Amount("served_total", "", earlier, "此前累计", is_balance=True)
    elif bank.has_own_deposits or (bank.points_per_hour and bank.has_service_columns):
        return served  # the opening balance counts deposits or points, and not hours served
    return [brought, *served] if brought.minutes > 0 else served


def _read_cells(row: ParsedRow) -> list[Amount]:
    """Return the amounts in a row's cells, zeros included. Raises Invalid.

    A row can state its hours in three ways: in columns per period or activity, as credit and
    honorary hours, or as one total. The first that it has is imported, and the others must agree.
    """
    plan = plan_of(row)
    values = row.values
    when = read_when(row)
    grid = _read_grid(row, when, plan) if row.parts else []
    served = [amount for amount in grid if not amount.is_balance]
    balances = [amount for amount in grid if amount.is_balance]
    kinds = [
        _amount(name, when, values[name], row)
        for name in ("credit", "honorary")
        if values[name] is not None
    ]
    column, minutes = _read_total(row, plan)
    total: list[Amount] = []
    if minutes is not None:
        total = [_amount(column, when, minutes, row)]
    elif column not in row.present:
        total = _build_amounts(row, when, plan)

    statements = [amounts for amounts in (served, kinds, total) if amounts]
    if not statements:
        # A grid's row may be blank, unless it has time to deduct or add.
        is_adjusted = any(part.field in _SIGNS and part.value for part in row.parts)
        if (balances or plan.slots) and not is_adjusted:
            return balances
        raise HoursMissing(field=column)

    parts, *restatements = statements
    stated = _sum(parts)
    balance = _sum(balances)
    if parts is total and column == "total" and balance:  # the total includes the balance
        if stated < balance:
            raise TotalDiffers(field=column, hours=round(balance / 60, 2))
        parts = [total[0]._replace(minutes=stated - balance)]
    parts = _adjust(parts, row)
    for restatement in restatements:
        _check_restatement(restatement, parts, plan, unadjusted=stated, balance=balance)
    # Months without a year cannot be dated, so they are imported as one total.
    if served and total and _are_months_of_unknown_year(served, plan):
        parts = [total[0]._replace(minutes=_sum(parts))]
    return balances + parts


def _check_restatement(
    restatement: Sequence[Amount],
    parts: Sequence[Amount],
    plan: TableInterpretation,
    *,
    unadjusted: int,
    balance: int,
) -> None:
    """Raise TotalDiffers unless a second statement of a row's hours equals the sum of its parts.

    It may be the sum before or after deductions, and with or without the balance brought forward.
    """
    adjusted = _sum(parts)
    accepted = unadjusted, unadjusted + balance, adjusted, adjusted + balance
    tolerance = len(parts)  # each part may have been rounded to a whole minute
    if all(abs(_sum(restatement) - minutes) > tolerance for minutes in accepted):
        column = restatement[0].column
        raise _refuse_total(column, plan.headings.get(column, ""), unadjusted)


def _adjust(amounts: list[Amount], row: ParsedRow) -> list[Amount]:
    """Deduct from or add to a row's one amount. Raises AdjustmentUnclear, DeductionTooLarge."""
    if not (changes := [part for part in row.parts if part.field in _SIGNS and part.value]):
        return amounts
    # Errors name the largest deduction or, without any, the smallest addition.
    largest = min(changes, key=lambda part: _SIGNS[part.field] * part.value)
    amount, *others = [item for item in amounts if item.minutes] or amounts
    if others:
        raise AdjustmentUnclear(field=largest.field, name=largest.heading.label)
    if (minutes := amount.minutes + sum(_SIGNS[part.field] * part.value for part in changes)) < 0:
        hours = f"{round(amount.minutes / 60, 2):g}"
        raise DeductionTooLarge(field=largest.field, name=largest.heading.label, hours=hours)
    return [amount._replace(minutes=minutes)]


def _refuse_total(field: str, heading: str, minutes: int) -> Invalid:
    """Refuse a total that differs, and offer to leave out a column that may count other things."""
    question = Question(
        f"total in {heading}",
        f"“{heading}”与各列之和不符。它是时长的合计吗？如果是，请更正这些行。",
        f"“{heading}” is not the sum of the hours. Should it be? If so, correct these rows.",
        [Option("不是，不使用此列", "No, leave the column out", Choices({heading: ""}))],
    )
    error = TotalDiffers(field=field, hours=round(minutes / 60, 2))
    return error.asking(question) if heading else error


def _are_months_of_unknown_year(amounts: Sequence[Amount], plan: TableInterpretation) -> bool:
    is_undated = not any(amount.period or amount.is_honorary for amount in amounts)
    return is_undated and any(slot.when.month or slot.when.months for slot in plan.slots.values())


def total_column(row: ParsedRow) -> str:
    return next((name for name in TOTAL_COLUMNS if name in row.present), "hours")


def read_when(row: ParsedRow) -> When:
    """Combine a row's date, its year, month and day, and the captions, which count least."""
    values = row.values
    when: When = values["date"] or (values["start"].when if values["start"] else UNKNOWN)
    for name in ("day", "month", "quarter", "year"):
        if (other := values[name]) is None:
            continue
        if name in row.captioned:
            is_own = when.month if name == "month" else when.year
            when = when if is_own else when.over(other)
        elif when.year and other.year not in (0, when.year):
            raise YearDiffers(field=name)
        else:
            when = when.over(other)
    return when


def _sum(amounts: Sequence[Amount]) -> int:
    return sum(amount.minutes for amount in amounts)


def _amount(column: str, when: When, minutes: int, row: ParsedRow, title: str = "") -> Amount:
    """Build an amount. ``title`` is its column's activity. Raises YearMissing, DayUnreadable."""
    if not when.year:
        _check_missing_year(when, row)
    elif when.month and when.day:
        try:
            date(when.year, when.month, when.day)
        except ValueError:
            raise DayUnreadable(field="date") from None

    row_title = row.values["title"] or ""
    is_balance = when.is_undated and bool(BALANCE.search(when.label))
    if row_title and not when.month and _names_balance(row_title):
        when = UNKNOWN
        is_balance = True

    words = [when.label] if is_balance and when.label else [row_title, title, when.label]
    if when.month and not when.year:  # the title still tells one month's hours from the next one's
        words.append(f"{when.month}月{when.day}日" if when.day else f"{when.month}月")
    title = " ".join(filter(None, words))[:200]
    is_honorary = column == "honorary"
    return Amount(column, when.period, minutes, title, is_honorary, is_balance)


def _check_missing_year(when: When, row: ParsedRow) -> None:
    """Raise YearMissing for a month without a year, unless the plan imports it undated."""
    if not when.is_undated and (question := plan_of(row).year_question):
        if when.month or when.months:
            raise YearMissing(field="date").asking(question)
    elif when.month and row.findings is None:
        raise YearMissing(field="date")


def _names_balance(activity: str) -> bool:
    """Check whether a row's activity says that the row is a balance brought forward.

    >>> _names_balance("上年结转")  # brought forward from last year
    True
    >>> _names_balance("往年困难户回访")  # visiting the poor households of earlier years
    False
    """
    return len(activity) < 9 and bool(BALANCE.match(activity[-4:]))


def _read_total(row: ParsedRow, plan: TableInterpretation) -> tuple[str, int | None]:
    """Return the column and the minutes of the row's one duration."""
    values = row.values
    column = total_column(row)
    hours = values[column]
    minutes = values["minutes"]
    if column == "hours" and minutes is not None:
        if hours is None:
            return "minutes", minutes
        # Minutes either add to the hours (2 and 30) or restate them (2.5 and 150). The plan says
        # which. Without a plan, fewer than 60 minutes are added unless they equal the hours.
        is_same = abs(hours - minutes) <= ROUNDING_MINUTES
        if plan.adds_minutes or (row.findings is None and minutes < 60 and not is_same):
            return column, hours + minutes
        if not is_same and (plan.compares_minutes or row.findings is None):
            raise TotalDiffers(field="minutes", hours=round(hours / 60, 2))
    return column, hours


def _build_amounts(row: ParsedRow, when: When, plan: TableInterpretation) -> list[Amount]:
    """Return the amounts of a row that states no duration, one for each day of its times."""
    values = row.values
    if values["service_length"] is not None and "service_counts" not in row.present:
        return [_amount("service_length", when, values["service_length"], row)]

    # Spans without a day of their own are filed under UNKNOWN, and get the row's date.
    days = _read_repeated_spans(row, plan)
    if values["times"]:
        days[UNKNOWN] += values["times"]
    start_only_dates_row = "amounts" in row.present and "end" not in row.present
    has_pair = (values["start"] or values["end"]) and not start_only_dates_row
    if has_pair and (plan.adds_pair or not days):
        days[UNKNOWN].append((values["start"], values["end"]))
    has_other_source = {"amounts", "service_counts", "credit", "honorary"} & {*row.present}
    if not (days or has_other_source) and values["date"] and values["date"].clock:
        days[UNKNOWN] += parse_time_ranges(values["date"].clock)  # as in 2019-03-05 9:00-11:30

    column = next((name for name in ("times", "end") if name in row.present), "date")
    return [
        _amount(column, _within(day, when), sum_spans(spans, row, column), row)
        for day, spans in days.items()
    ]


def _read_repeated_spans(
    row: ParsedRow, plan: TableInterpretation
) -> defaultdict[When, list[Span]]:
    """Group by day the times of a row that has several starts and ends, or several ranges."""
    days = defaultdict[When, list[Span]](list)
    cells = {part.heading.name: part.value for part in row.parts}
    for start, end in plan.pairs:
        if start in cells or end in cells:
            cell_date = cells[start].when if start in cells else UNKNOWN
            heading_date = plan.slots.get(start, Slot()).when
            day = cell_date._replace(clock="").over(heading_date)
            days[day].append((cells.get(start), cells.get(end)))
    for part in row.parts:
        if part.field == "times":
            days[plan.slots.get(part.heading.name, Slot()).when] += part.value
    return days


def _read_grid(row: ParsedRow, when: When, plan: TableInterpretation) -> list[Amount]:
    """Read the columns per period or activity, and check their subtotals."""
    cells = {part.heading.name: part.value for part in row.parts}
    amounts: dict[str, Amount] = {}
    for part in (part for part in row.parts if part.field in ("amounts", "service_counts")):
        name = part.heading.name
        slot = plan.slots.get(name) or Slot(read_heading(part.heading.parts).when)
        own = _within(cells.get(slot.date_heading, slot.when), when)
        title = cells.get(slot.title_heading, slot.title)
        amount = _amount(part.field, own, _minutes_in(part, slot, row), row, title)
        if others := [plan.slots[other] for other in plan.spans.get((row.number, name), ())]:
            # A cell that is merged across columns gets the period that contains them all.
            periods = [amount.period, *(_within(other.when, when).period for other in others)]
            amount = amount._replace(period=common_period(periods), title="")
        amounts[name] = amount._replace(is_honorary=slot.is_honorary)
    # ``covers`` lists the sets of columns that the subtotal may add up, likeliest first. One must
    # agree, within a minute per column of the first. ``own`` is the subtotal's period.
    for name, (covers, own) in plan.subtotals.items():
        if (minutes := cells.get(name)) is None:
            continue
        sums = [_sum([amounts[item] for item in amounts if _is_in(item, c, plan)]) for c in covers]
        if own != UNKNOWN and not sums[0]:
            # A quarter whose months have no hours is imported in their place.
            amounts[name] = _amount("subtotals", _within(own, when), minutes, row)
        elif all(abs(minutes - sum_) > len(covers[0]) for sum_ in sums):
            raise _refuse_total("subtotals", name, sums[0])
    return list(amounts.values())


def _is_in(name: str, cover: frozenset[str], plan: TableInterpretation) -> bool:
    """Check whether a column, or a subtotal that stands in for its columns, is covered."""
    return name in cover or (name in plan.subtotals and plan.subtotals[name].covers[0] <= cover)


def _within(own: When, row: When) -> When:
    """Complete a column's date with the larger parts of its row's."""
    if own.year or own.is_undated:
        return own
    return own.over(When(row.year) if own.month or own.months else row)


def _minutes_in(part: Part, slot: Slot, row: ParsedRow) -> int:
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
