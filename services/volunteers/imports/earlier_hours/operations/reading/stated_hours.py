"""Read the hours that a row states, and check that its different statements of them agree.

Under 1月 | 2月 | 合计 (total) | 扣除 (deduct), the months are imported, the total must equal their
sum, and a deduction is subtracted if it is clear from which month.
"""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    HoursMissing,
    TotalDiffers,
)
from services.volunteers.imports.earlier_hours.operations.reading.computed_hours import (
    compute_for_blank,
    compute_from_times,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
    findings_of,
)
from services.volunteers.imports.earlier_hours.operations.reading.period_columns import (
    build_total_error,
    read_period_columns,
)
from services.volunteers.imports.earlier_hours.operations.reading.row_dates import (
    build_amount,
    read_when,
    sum_minutes,
)
from shared.imports.importer import ParsedRow
from shared.refusal import Invalid

TOTAL_COLUMNS = ("recognised", "hours", "minutes", "total")
"""A table uses its first matching column."""
ROUNDING_MINUTES = 3
"""The error of hours that are written with one decimal."""
_ADJUSTMENT_SIGNS = {"deductions": -1, "additions": 1}


class DeductionTooLarge(Invalid):
    zh = "“{name}”要扣除的时间超过了本行的 {hours} 小时。请核对数字和该列的单位。"
    en = "“{name}” deducts more than this row's {hours} h. Check the number and the column's unit."


class AdjustmentUnclear(Invalid):
    zh = "这一行有几项时长，无法确定“{name}”增减的是哪一项。请直接修改那一项，并清空此格。"
    en = "This row has several amounts that “{name}” could change. Edit that one and clear this."


def total_column(row: ParsedRow) -> str:
    return next((name for name in TOTAL_COLUMNS if name in row.present), "hours")


def read_stated_hours(row: ParsedRow) -> list[Amount]:
    """Return the amounts in a row's cells, zeros included. Raises Invalid.

    A row can state its hours in three ways: in columns per period or activity, as credit and
    honorary hours, or as one total. The first that it has is imported, and the others must agree.
    """
    findings = findings_of(row)
    values = row.values
    when = read_when(row)
    grid = read_period_columns(row, when, findings) if row.parts else []
    served = [amount for amount in grid if not amount.is_balance]
    balances = [amount for amount in grid if amount.is_balance]
    kinds = [
        build_amount(name, when, values[name], row)
        for name in ("credit", "honorary")
        if values[name] is not None
    ]
    column, minutes = _read_total(row, findings)
    total: list[Amount] = []
    if minutes is not None:
        total = [build_amount(column, when, minutes, row)]
    elif column not in row.present:
        total = compute_from_times(row, when, findings)
    elif not (grid or kinds or findings.slots):
        total = compute_for_blank(row, when, column)

    statements = [amounts for amounts in (served, kinds, total) if amounts]
    if not statements:
        # A grid's row may be blank, unless it has time to deduct or add.
        is_adjusted = any(part.field in _ADJUSTMENT_SIGNS and part.value for part in row.parts)
        if (balances or findings.slots) and not is_adjusted:
            return balances
        raise HoursMissing(field=column)

    parts, *restatements = statements
    stated = sum_minutes(parts)
    balance = sum_minutes(balances)
    if parts is total and column == "total" and balance:  # the total includes the balance
        if stated < balance:
            raise TotalDiffers(field=column, hours=round(balance / 60, 2))
        parts = [total[0]._replace(minutes=stated - balance)]
    parts = _apply_adjustments(parts, row)
    for restatement in restatements:
        _check_restatement(restatement, parts, findings, unadjusted=stated, balance=balance)
    # Months without a year cannot be dated, so they are imported as one total.
    if served and total and _are_months_of_unknown_year(served, findings):
        parts = [total[0]._replace(minutes=sum_minutes(parts))]
    return balances + parts


def _read_total(row: ParsedRow, findings: TableInterpretation) -> tuple[str, int | None]:
    """Return the column and the minutes of the row's one duration."""
    values = row.values
    column = total_column(row)
    hours = values[column]
    minutes = values["minutes"]
    if column == "hours" and minutes is not None:
        if hours is None:
            return "minutes", minutes
        # Minutes either add to the hours (2 and 30) or restate them (2.5 and 150). The findings
        # say which. Without any, fewer than 60 minutes are added unless they equal the hours.
        is_same = abs(hours - minutes) <= ROUNDING_MINUTES
        if findings.adds_minutes or (row.findings is None and minutes < 60 and not is_same):
            return column, hours + minutes
        if not is_same and (findings.compares_minutes or row.findings is None):
            raise TotalDiffers(field="minutes", hours=round(hours / 60, 2))
    return column, hours


def _check_restatement(
    restatement: Sequence[Amount],
    parts: Sequence[Amount],
    findings: TableInterpretation,
    *,
    unadjusted: int,
    balance: int,
) -> None:
    """Raise TotalDiffers unless a second statement of a row's hours equals the sum of its parts.

    It may be the sum before or after deductions, and with or without the balance brought forward.
    """
    adjusted = sum_minutes(parts)
    accepted = unadjusted, unadjusted + balance, adjusted, adjusted + balance
    tolerance = len(parts)  # each part may have been rounded to a whole minute
    if all(abs(sum_minutes(restatement) - minutes) > tolerance for minutes in accepted):
        column = restatement[0].column
        raise build_total_error(column, findings.headings.get(column, ""), unadjusted)


def _apply_adjustments(amounts: list[Amount], row: ParsedRow) -> list[Amount]:
    """Deduct from or add to a row's one amount. Raises AdjustmentUnclear, DeductionTooLarge."""
    if not (
        changes := [part for part in row.parts if part.field in _ADJUSTMENT_SIGNS and part.value]
    ):
        return amounts
    # Errors name the largest deduction or, without any, the smallest addition.
    largest = min(changes, key=lambda part: _ADJUSTMENT_SIGNS[part.field] * part.value)
    amount, *others = [item for item in amounts if item.minutes] or amounts
    if others:
        raise AdjustmentUnclear(field=largest.field, name=largest.heading.label)
    if (
        minutes := amount.minutes
        + sum(_ADJUSTMENT_SIGNS[part.field] * part.value for part in changes)
    ) < 0:
        hours = f"{round(amount.minutes / 60, 2):g}"
        raise DeductionTooLarge(field=largest.field, name=largest.heading.label, hours=hours)
    return [amount._replace(minutes=minutes)]


def _are_months_of_unknown_year(amounts: Sequence[Amount], findings: TableInterpretation) -> bool:
    is_undated = not any(amount.period or amount.is_honorary for amount in amounts)
    return is_undated and any(
        slot.when.month or slot.when.months for slot in findings.slots.values()
    )
