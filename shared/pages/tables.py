"""The columns of the table component (templates/components/tables.html)."""

import re
from collections.abc import Callable, Iterable, Sequence
from itertools import cycle
from typing import NamedTuple

from markupsafe import Markup

from shared.pages.markup import attributes

_STATUS_LABELS = ("状态", "Status")
_AMOUNT_LABEL = re.compile(r"(累计|期间|服务)?时长|(Total )?[Hh]ours")
_SELF_EVIDENT_LABEL = re.compile(
    r"(所属|所在|申报)?组织|单位|村（社区）|(联系)?电话|时间|(走访|发放或计划)?日期|场次|地点|活动"
    r"|志愿者或服务队|人员|角色|操作|方式|状态|场次与岗位|到场|报名情况|数值"
    r"|(累计|期间|服务)?时长|.*(类型|类别|职务|结果)|管理范围|资格和特长|推荐理由|其他信息"
    r"|Person|Organisation|Village|Phone|Time|When|Date|Shift|Place|Activity|Role|Action|Status"
    r"|(Total )?[Hh]ours|Type|Kind|Category|Outcome|Qualifications and skills|Why|Details"
    r"|Shift and role|Attendance|Sign-ups"
)
"""The headings that a phone omits: 青禾村妇联 is plainly an organisation, but 3 needs its label."""


class Column(NamedTuple):
    """A column. ``ascending`` and ``descending`` are the values of ``?sort=`` that order by it."""

    label: object
    ascending: str = ""
    descending: str = ""
    is_number: bool = False
    is_hidden: bool = False
    """Only screen readers get the label, as for a column of buttons."""

    def order(self, sort: str) -> str:
        """Return this column's ``aria-sort`` value if the table is ordered by it."""
        orders = {self.ascending: "ascending", self.descending: "descending"}
        return orders.get(sort, "") if sort else ""

    def next_sort(self, sort: str) -> str:
        """Return the order that a click on the heading selects. Numbers start with the largest."""
        orders = [order for order in (self.ascending, self.descending) if order]
        if self.is_number:
            orders.reverse()
        return next((order for order in orders if order != sort), sort if orders else "")


def as_columns(columns: Iterable[object]) -> list[Column]:
    """Turn labels into columns. Falsy ones are dropped, so ``is_shown and label`` can hide one."""
    return [item if isinstance(item, Column) else Column(item) for item in columns if item]


def cell_attributes(columns: Sequence[Column], is_stacked: bool = True) -> Callable[..., Markup]:
    """Return a function that gives the attributes of the next cell, row after row.

    A phone shows a cell that ``is_minor`` only once its row is unfolded.
    """
    cells = cycle(
        attributes(
            data_label=is_stacked and not column.is_hidden and column.label,
            data_status=is_stacked and column.label in _STATUS_LABELS,
            data_amount=is_stacked and bool(_AMOUNT_LABEL.fullmatch(str(column.label))),
            data_plain=is_stacked and bool(_SELF_EVIDENT_LABEL.fullmatch(str(column.label))),
            **{"class": column.is_number and "number"},
        )
        for column in columns
    )

    def next_cell(is_minor: bool = False) -> Markup:
        return next(cells) + Markup(" data-minor") if is_minor else next(cells)

    return next_cell
