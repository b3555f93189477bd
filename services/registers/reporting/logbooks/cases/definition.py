"""The definition of a register (台账), and the columns that registers share."""

from collections.abc import Callable, Iterable, Mapping
from typing import Any, NamedTuple

from services.registers.context import Context
from services.registers.core.figures.views.figures import FigureScope
from services.registers.reporting.logbooks.domain import Column
from shared.fields import Words

Row = Mapping[str, Any]
MAX_ROWS = 5_000
"""The maximum number of rows in a register; the latest are shown."""


class Register(NamedTuple):
    """A table generated from records.

    ``rows`` returns the rows, keyed by column name, for an organisation's subtree and a period.
    Pages and files list them in the order of their ``day``.
    ``custom_columns`` returns the custom columns at a path.
    """

    title: Words
    columns: tuple[Column, ...]
    rows: Callable[[FigureScope], list[Row]]
    custom_columns: Callable[[str, Context], Iterable[Column]] = lambda path, context: ()
    exported: str = ""
    """The English title in downloads and the API, where it differs."""
    summed: tuple[str, ...] = ()
    """The columns that the total row adds up."""
    unmasked_rows: Callable[[FigureScope, str], list[Row]] | None = None
    """For a register of confidential records: returns the rows in full, and logs the reason."""
    count_records: Callable[[FigureScope], float | None] | None = None
    """Counts the records without reading them. A confidential register has no count."""
    has_period: bool = True
    """False if the rows are whatever is outstanding now, so that no year describes them."""
    template_columns: tuple[Column, ...] = ()
    """Further columns, which appear only where an office's uploaded template has them."""

    def heading(self, *, export: bool) -> Words:
        """Return the title for an export or for a page."""
        return (self.title[0], self.exported) if export and self.exported else self.title

    def is_truncated(self, rows: list[Row]) -> bool:
        """Check whether the limit was reached. An activity's row merges that day's sessions.

        A register that drops records after reading them marks its rows with ``is_cut``.
        """
        is_marked = any(row.get("is_cut") for row in rows)
        return is_marked or sum(int(row.get("merged", 1)) for row in rows) >= MAX_ROWS

    def export_row(self, row: Row) -> Row:
        """Return the row with its choices and states worded for downloads and the API."""
        cells = dict(row)
        for column in self.columns:
            if column.exported_cells and row[column.name] in column.exported_cells:
                cells[column.name] = column.exported_cells[row[column.name]]
        return cells

    def with_custom_columns(self, path: str, context: Context) -> "Register":
        """Return this register with the custom columns that apply at ``path``."""
        return self._replace(columns=(*self.columns, *self.custom_columns(path, context)))


NUMBER = Column("number", "序号", "No.", synonyms=("编号",))
"""The row number, which is the first column of every register."""
DAY = Column(
    "day", "日期", "Date", synonyms=("时间", "活动日期", "活动时间", "开展时间"), exported="Day"
)
UNIT = Column(
    "organisation", "单位", "Organisation", synonyms=("所属单位", "主办单位", "举办单位", "村社区")
)
