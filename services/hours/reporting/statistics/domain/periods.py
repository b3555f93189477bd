"""Reporting periods of whole months."""

from dataclasses import dataclass

from shared.refusal import Invalid

MAX_MONTHS = 120


class PeriodInvalid(Invalid):
    zh = "请重新选择月份：结束月份不能早于开始月份，最长{months}个月。"
    en = "The period cannot end before it starts or be longer than {months} months."


@dataclass(frozen=True, slots=True)
class Period:
    """An inclusive range of months: "2026-01" to "2026-06"."""

    first: str
    last: str

    def __post_init__(self) -> None:
        """Raise PeriodInvalid if the range is reversed or longer than ten years."""
        if not 0 <= _month_index(self.last) - _month_index(self.first) < MAX_MONTHS:
            raise PeriodInvalid(field="to", months=MAX_MONTHS)

    def by_year(self) -> dict[int, "Period"]:
        """Split the period at each New Year."""
        return {
            year: Period(max(self.first, f"{year:04}-01"), min(self.last, f"{year:04}-12"))
            for year in range(int(self.first[:4]), int(self.last[:4]) + 1)
        }


def _month_index(month: str) -> int:
    return int(month[:4]) * 12 + int(month[5:])
