"""The definition of a register (台账), and the columns that registers share."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from services.registers.context import Context
from services.registers.domain.headings import Column
from services.registers.views.figures import FigureScope
from shared.fields import Words

Row = Mapping[str, Any]
MAX_ROWS = 5_000
"""The maximum number of rows in a register; the latest are shown."""


class Register(NamedTuple):
    """A table generated from records.

    ``rows`` returns the rows, keyed by column name, for an organisation's subtree and a period.
    ``own`` returns the custom columns at a path.
    """

    title: Words
    columns: tuple[Column, ...]
    rows: Callable[[FigureScope], list[Row]]
    own: Callable[[str, Context], Iterable[Column]] = lambda path, context: ()

    def at(self, path: str, context: Context) -> "Register":
        """Return this register with the custom columns that apply at ``path``."""
        return self._replace(columns=(*self.columns, *self.own(path, context)))


NUMBER = Column("number", "序号", "No.", ("编号",))
"""The row number, which is the first column of every register."""
DAY = Column("day", "日期", "Day", ("时间", "活动日期", "活动时间", "开展时间"))
UNIT = Column(
    "organisation", "单位", "Organisation", ("所属单位", "主办单位", "举办单位", "村社区")
)
