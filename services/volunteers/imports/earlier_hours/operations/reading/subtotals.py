"""Find the totals among columns of hours, and the columns that each one adds up.

In 1月 | 2月 | 3月 | 一季度, the months are the parts, and the quarter covers them. Reading a row
checks a subtotal against the parts that it covers, and never adds it to them.

"amounts" are the parts and the balances. A row is refused if its "total" or "subtotals" differ from
them, but only warned of if its "running" total does.
"""

from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations.reading.findings import (
    Subtotal,
    TableInterpretation,
)
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    Meanings,
    add_up,
    lies_in,
)
from shared.imports.layout import Heading, Layout
from shared.parsing.partial_dates import UNKNOWN, When


def assign_subtotals(
    layout: Layout, findings: TableInterpretation, meanings: Meanings, subtotals: Sequence[Heading]
) -> None:
    """Make every total but one a column that is only checked."""
    served = layout.headings_of("amounts")
    if not (parts := [item for item in served if not meanings[item].is_balance]):
        return
    balances = [item for item in served if item not in parts]
    # Columns such as 截至3月 | 截至6月 may be running totals, which balances.py then asks about.
    findings.is_cumulative = len(parts) > 1 and all(
        meanings[part].is_cumulative and meanings[part].is_dated for part in parts
    )
    totals = [item for item in layout.headings_of("total") if item not in subtotals]
    has_cumulative_total = bool(totals) and meanings[totals[0]].is_cumulative
    if len(totals) > 1 or layout.headings_of("hours", "minutes", "recognised"):
        subtotals = [*subtotals, *totals]  # a row has only one duration of its own
    elif has_cumulative_total and not add_up(layout, parts, balances, totals):
        layout.assign(totals[0], "running")

    parts_in_period = {
        total: [part for part in parts if lies_in(meanings, part, total)] for total in subtotals
    }
    # Narrow totals come first: a quarter stands in for its blank months when the year is checked.
    for heading in sorted(subtotals, key=lambda total: len(parts_in_period[total] or parts)):
        meaning = meanings[heading]
        inner = parts_in_period[heading]
        # Such a total may include hours from before the table, so it must not refuse rows.
        if meaning.is_cumulative and not add_up(layout, inner or parts, (), [heading]):
            layout.assign(heading, "" if meaning.is_dated else "running")
            continue
        layout.assign(heading, "subtotals")
        if inner:
            findings.subtotals[heading.name] = _build_subtotal([inner], meaning.when)
        else:
            covers = _guess_covers(heading, parts, balances, subtotals)
            findings.subtotals[heading.name] = _build_subtotal(covers, UNKNOWN)


def _build_subtotal(covers: Sequence[Sequence[Heading]], when: When) -> Subtotal:
    """Build a subtotal that must equal the sum of any one of ``covers``.

    Unless ``when`` is UNKNOWN, it is imported for that period in a row whose parts have no hours.
    """
    names = [frozenset(part.name for part in cover) for cover in covers if cover]
    return Subtotal(names or [frozenset()], when)  # reading a row expects at least one cover


def _guess_covers(
    total: Heading,
    parts: list[Heading],
    balances: Sequence[Heading],
    subtotals: Sequence[Heading],
) -> list[list[Heading]]:
    """List what a total without a period may sum up: its group, its neighbours or everything."""
    covers: list[list[Heading]] = []
    if len(total.parts) > 1:  # in a header of several lines, the upper ones group the columns
        same_group = [item for item in parts if item.parts[:-1] == total.parts[:-1]]
        same_top_group = [item for item in parts if item.parts[0] == total.parts[0]]
        covers += [same_group, same_top_group]

    edges = [item.position for item in subtotals]
    left = max((edge for edge in edges if edge < total.position), default=-1)
    right = min((edge for edge in edges if edge > total.position), default=parts[-1].position + 1)
    before = [item for item in parts if item.position < total.position]
    since_last_total = [item for item in before if item.position > left]
    until_next_total = [item for item in parts if total.position < item.position < right]
    covers += [since_last_total, until_next_total, before]

    may_be_grand_total = len(before) in (0, len(parts)) or len(subtotals) == 1
    if may_be_grand_total:
        covers += [parts, [*parts, *balances]]
    return covers
