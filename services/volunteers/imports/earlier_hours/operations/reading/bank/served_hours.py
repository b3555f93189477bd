"""Decide whether a time bank's table lists hours served, implies them, or only fills wallets."""

import re

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.reading.bank import points
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Bank, EntryType
from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    holds,
)
from services.volunteers.imports.earlier_hours.operations.time_cells import (
    is_clock_time,
    is_time_range,
)
from shared.imports.layout import Layout
from shared.imports.questions import ask_to_choose

_SERVED_FIELDS = (*DURATION_FIELDS, "amounts", "service_counts", "end", "times")
_TYPE_WORDS = re.compile("存入|存储|储存|新增|收入")


def needs_hours(layout: Layout, bank: Bank | None) -> bool:
    """Check whether a table's hours are to be looked for. A list of balances may have none."""
    if bank is None or layout.headings_of(*_SERVED_FIELDS):
        return True
    if layout.headings_of("change"):
        return False
    clocks = sum(holds(layout, item, is_clock_time) for item in layout.headings_of("", "start"))
    return clocks > 1 or any(holds(layout, h, is_time_range) for h in layout.headings_of(""))


def settle_service(
    layout: Layout, findings: TableInterpretation, bank: Bank, *, is_alone: bool
) -> None:
    """Note which figures the table has, once its hours are found, and derive missing hours."""
    for name, slot in findings.slots.items():
        if _TYPE_WORDS.fullmatch(slot.title):  # 存入 (deposited) in 3月存入 is no activity
            findings.slots[name] = slot._replace(title="")
    _note_figures(layout, bank)
    if layout.headings_of("total") and not (bank.is_periodic or findings.slots):
        findings.is_cumulative |= "总" in layout.headings_of("total")[0].label
    if not bank.is_carried or layout.questions:
        return
    is_balance_alone = layout.headings_of("balance") and not bank.has_inflow
    if is_balance_alone and not bank.is_passbook:
        bank.derives_service = _can_derive_service(layout, bank)
        bank.counts_as_service = bank.derives_service
        findings.is_cumulative = True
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
