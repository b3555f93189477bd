"""Find the totals among columns of hours, and what each is the sum of."""

from collections.abc import Sequence

from services.volunteers.earlier_hours.operations.cells import UNKNOWN
from services.volunteers.earlier_hours.operations.reading.plan import Subtotal, TableInterpretation
from services.volunteers.earlier_hours.operations.reading.table import (
    Meanings,
    add_up,
    lies_in,
)
from shared.imports.layout import Heading, Layout


def assign_subtotals(
    layout: Layout, plan: TableInterpretation, meanings: Meanings, subtotals: Sequence[Heading]
) -> None:
    """Make every total but one a column that is only checked."""
    served = layout.headings_of("amounts")
    if not (parts := [item for item in served if not meanings[item].is_balance]):
        return
    balances = [one for one in served if one not in parts]
    plan.is_cumulative = len(parts) > 1 and all(
        meanings[one].is_cumulative and meanings[one].is_dated for one in parts
    )
    totals = [one for one in layout.headings_of("total") if one not in subtotals]
    if len(totals) > 1 or any(map(layout.headings_of, ("hours", "minutes", "recognised"))):
        subtotals = [*subtotals, *totals]
    elif (
        totals and meanings[totals[0]].is_cumulative and not add_up(layout, parts, balances, totals)
    ):
        layout.assign(totals[0], "running")
    within = {one: [part for part in parts if lies_in(meanings, part, one)] for one in subtotals}
    for heading in sorted(subtotals, key=lambda one: len(within[one] or parts)):
        meaning = meanings[heading]
        inner = within[heading]
        if meaning.is_cumulative and not add_up(layout, inner or parts, (), [heading]):
            layout.assign(heading, "" if meaning.is_dated else "running")
            continue
        covers = [inner] if inner else _guess_covers(heading, parts, balances, subtotals)
        layout.assign(heading, "subtotals")
        plan.subtotals[heading.name] = Subtotal(
            [frozenset(one.name for one in cover) for cover in covers if cover] or [frozenset()],
            meaning.when if inner else UNKNOWN,
        )


def _guess_covers(
    total: Heading,
    parts: list[Heading],
    balances: Sequence[Heading],
    subtotals: Sequence[Heading],
) -> list[list[Heading]]:
    """List what a total without a period may sum up: its group, its neighbours or everything."""
    edges = [item.position for item in subtotals]
    left = max((edge for edge in edges if edge < total.position), default=-1)
    right = min((edge for edge in edges if edge > total.position), default=parts[-1].position + 1)
    before = [item for item in parts if item.position < total.position]
    is_outside = len(before) in (0, len(parts)) or len(subtotals) == 1
    return [
        [item for item in parts if total.parts[1:] and item.parts[:-1] == total.parts[:-1]],
        [item for item in parts if total.parts[1:] and item.parts[0] == total.parts[0]],
        [item for item in before if item.position > left],
        [item for item in parts if total.position < item.position < right],
        before,
        *([parts, [*parts, *balances]] if is_outside else []),
    ]
