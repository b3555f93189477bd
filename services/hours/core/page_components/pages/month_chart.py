"""Hours by month, prepared for the column chart."""

from collections.abc import Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple

from shared.pages import Bilingual, t
from shared.pages.charts import Series
from shared.pages.words import minutes, on_day

_PARTS = {
    "back_minutes": Bilingual("其中补录", "Back-entries"),
    "imported_minutes": Bilingual("其中导入", "Imported"),
}


class MonthChart(NamedTuple):
    """The arguments of the macro ``month_chart``. Only the table has the ``details``."""

    labels: list[str]
    row_labels: list[str]
    hours: Series
    details: list[Series]

    @property
    def is_empty(self) -> bool:
        return not any(self.hours.values)


def build_month_chart(months: Sequence[Mapping[str, Any]]) -> MonthChart:
    """Chart rows of a ``month`` and its sums. A row without ``minutes`` has no figure yet."""
    keys = [str(row["month"]) for row in months]
    firsts = [date.fromisoformat(f"{key}-01") for key in keys]
    details = [
        _hours_series(str(name), months, key)
        for key, name in _PARTS.items()
        if any(row.get(key) for row in months)
    ]
    if any(row.get("attendances") for row in months):
        counts = [row.get("attendances") for row in months]
        details.append(Series(t("人次", "Attendances"), counts))
    return MonthChart(
        [t(f"{first.month}月", f"{first:%b}") for first in firsts],
        [on_day(key) for key in keys],
        _hours_series(t("服务时长", "Hours"), months, "minutes"),
        details,
    )


def _hours_series(name: str, months: Sequence[Mapping[str, Any]], key: str) -> Series:
    totals = [row.get(key) for row in months]
    hours = [None if total is None else total / 60 for total in totals]
    return Series(name, hours, [minutes(total or 0) for total in totals])
