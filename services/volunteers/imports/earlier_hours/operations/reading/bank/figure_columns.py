"""Find a table's columns of figures by their roles, and compare their sums."""

import re
from collections.abc import Sequence

from services.volunteers.imports.earlier_hours.operations import cells
from services.volunteers.imports.earlier_hours.operations.reading.bank.entry_types import (
    Passbook,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank.words import (
    Role,
    read_bank_heading,
)
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import FIELDS
from services.volunteers.imports.earlier_hours.operations.reading.table import (
    DURATION_FIELDS,
    filled,
    holds,
    is_in_minutes,
)
from shared.imports.choices import ONCE
from shared.imports.layout import Heading, Layout
from shared.imports.units import looks_like_duration

OUTFLOWS = (Role.SPENT, Role.OTHER_OUTFLOW)
INFLOWS = (Role.PLAIN, Role.DEPOSIT, Role.CHANGE)
# Matches "兑换记录" (list of redemptions); not "兑换点值班表" (rota of the reward counter).
_SPENDING_CAPTION = re.compile("(?:兑换|支取|消费|支出)(?:记录|明细|登记|台账|清单|流水|表|$)")
# Matches "服务及兑换记录" (list of service and redemptions); not "兑换记录".
_SERVICE_CAPTION = re.compile("存入|存取|收支|值班|活动|签到|[与及和、](?:兑换|支取|消费|支出)")
TOLERANCE = 3  # minutes


class FigureColumns:
    """The columns of figures that have no field yet, each with what its heading suggests."""

    def __init__(self, layout: Layout) -> None:
        self._layout = layout
        self.captions = " ".join([layout.sheet_name, *layout.titles])
        # Discard the bank fields that were guessed from headings alone. ``assign`` keeps the user's
        # choices.
        for heading in layout.headings_of(*FIELDS, "entry_type"):
            layout.assign(heading, "")
        free = (item for item in layout.headings_of("", *DURATION_FIELDS) if item.parts)
        self.meanings = {
            heading: meaning
            for heading in free
            if layout.fields.get(heading.name) or not layout.is_chosen(heading)
            if (meaning := read_bank_heading(heading)) and holds_figures(layout, heading)
        }

    def with_role(self, *roles: Role) -> list[Heading]:
        """List the columns with one of these roles that ``assign`` has not dealt with yet."""
        return [heading for heading, meaning in self.meanings.items() if meaning.role in roles]

    def assign(self, heading: Heading, field: str) -> None:
        self._layout.assign(heading, field)
        self._layout.needs_no_proposal.add(heading.name)
        self.meanings.pop(heading, None)
        if field in FIELDS:
            # A figure in a cell that is merged over several rows counts once, and not in each row.
            self._layout.merged_amounts[heading.name] = ONCE

    def is_time(self, heading: Heading) -> bool:
        return self.meanings[heading].is_time

    def is_points(self, heading: Heading) -> bool:
        return self.meanings[heading].is_points

    def balances_add_up(self) -> bool:
        """Check that the hours served, less the spending, are the balance in most rows."""
        served = [item for item in self.with_role(Role.PLAIN, Role.DEPOSIT) if self.is_time(item)]
        spent = self.with_role(*OUTFLOWS)
        balances = self.with_role(Role.BALANCE)
        if not (served and spent and balances):
            return False
        return _mostly_agree(
            self.sum_minutes(served[-1:]), self.sum_minutes([*spent, balances[-1]])
        )

    def sum_minutes(self, headings: Sequence[Heading]) -> list[int]:
        """Add up each row's minutes in some columns, without their signs."""
        sums = [0] * len(self._layout.data)
        for heading in headings:
            # ``parse_figure`` reads a bare number as hours, so scale a column of minutes back.
            size = 60 if is_in_minutes(heading) else 1
            for index, text in enumerate(self._layout.texts(heading)):
                sums[index] += abs(cells.parse_figure(text).minutes or 0) // size
        return sums

    def amount_column(self) -> Heading | None:
        """Return the one column that could hold the amount of each line of a passbook."""
        if chosen := self._layout.headings_of("change"):
            return chosen[0]
        own = [
            heading
            for heading in self.with_role(*INFLOWS)
            if not (self.meanings[heading].is_cumulative or self.meanings[heading].is_dated)
            if filled(self._layout, heading)
        ]
        if len(own) > 1:  # beside the hours, 数量 counts the goods
            own = [item for item in own if self.is_time(item)]
        return own[0] if len(own) == 1 else None

    def read_passbook(self) -> Passbook | None:
        amount = self.amount_column()
        return Passbook(self._layout, amount) if amount else None

    def lists_spending(self) -> bool:
        """Check for a list of redemptions, whose hours were spent unless headed as service."""
        amount = self.amount_column()
        if (
            not amount
            or self.with_role(Role.SPENT, Role.DEPOSIT)
            or re.search("服务|志愿", amount.label)
        ):
            return False
        captions = [self._layout.sheet_name, *self._layout.titles]
        is_listed = any(map(_SPENDING_CAPTION.search, captions))
        return is_listed and not _SERVICE_CAPTION.search(self.captions)

    def split_by_period(self, headings: Sequence[Heading]) -> tuple[list[Heading], list[Heading]]:
        """Divide columns into those of the period and the cumulative ones.

        本年 (this year) counts as cumulative beside a shorter period, such as 本月 (this month).
        """
        totals = [item for item in headings if self.meanings[item].is_cumulative]
        own = [item for item in headings if item not in totals]
        yearly = [item for item in own if self.meanings[item].is_yearly]
        if yearly and any(self.meanings[item].is_periodic for item in own if item not in yearly):
            return [item for item in own if item not in yearly], [*yearly, *totals]
        return own, totals


def holds_figures(layout: Layout, heading: Heading) -> bool:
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


def _mostly_agree(first: Sequence[int], second: Sequence[int]) -> bool:
    """Check that two columns of minutes agree in most of the rows in which the first is not 0."""
    agree = [abs(own - other) <= TOLERANCE for own, other in zip(first, second, strict=True) if own]
    return 2 * sum(agree) > len(agree)
