"""Read one person's dated amounts from a row, by the findings about its table.

Under 2019年3月 | 2019年4月, the row 2 | 3 gives 120 minutes in March 2019 and 180 in
April. A row that names several people gives each of them its hours, or an equal part of them.
"""

from services.volunteers.imports.earlier_hours.domain import (
    Amount,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import FIELDS
from services.volunteers.imports.earlier_hours.operations.reading.bank_service import (
    read_bank_service,
)
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    findings_of,
)
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    read_stated_hours,
    total_column,
)
from shared.imports.importer import ParsedRow
from shared.refusal import Invalid

_EACH = "each"
_TOTAL = "total"


class TotalOfSeveralPeople(Invalid):
    zh = "几个人合用一个时长合计，无法分到个人。请填写每人的时长。"
    en = "Several people share this total, so it cannot be divided. Enter each one's hours."


class SharingUnclear(Invalid):
    zh = "这一行有几个人，请说明时长是每人的还是合计。"
    en = "This row names several people. Say whether its hours are each one's or their total."


class BankNeedsHeadings(Invalid):
    zh = "支出和余额各列请写在对照文件的 headings 中，不能写在 fields 中。"
    en = "Name the columns of spending and balances under a mapping's headings, not its fields."


def read_amounts(row: ParsedRow) -> list[Amount]:
    """Return a row's non-zero amounts, with the corrections that follow from other rows.

    ``findings.adjusted`` replaces the amounts of some rows, for example a running total by its
    increase. ``findings.unassignable`` holds the rows of different people that share one total.
    """
    findings = findings_of(row)
    is_shared = row.share.people > 1
    if row.number in findings.unassignable or (is_shared and row.number in findings.adjusted):
        raise TotalOfSeveralPeople(field=total_column(row))
    if is_shared and not findings.is_per_person:
        _require_sharing(row)
    amounts = findings.adjusted.get(row.number)
    if amounts is None:
        amounts = read_own_amounts(row)
    return [amount for amount in amounts if amount.minutes]


def read_own_amounts(row: ParsedRow) -> list[Amount]:
    """Return a person's part of a row's amounts, zeros included. Raises Invalid."""
    position, people = row.share
    if bank := findings_of(row).bank:
        amounts = read_bank_service(row, bank)
    elif row.findings is None and any(name in row.present for name in FIELDS):
        raise BankNeedsHeadings(field="hours")
    else:
        amounts = read_stated_hours(row)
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
