"""The year or years that a plan covers."""

from collections.abc import Mapping
from typing import Any, NamedTuple

from shared.refusal import Invalid

MAX_YEARS = 10


class YearsInvalid(Invalid):
    zh = "结束年度须晚于开始年度，且规划最长{limit}年。年度计划不填结束年度。"
    en = "A plan ends after its first year and lasts up to {limit}. For one year, leave this empty."


class Span(NamedTuple):
    """The year of an annual plan, or the first and last year of a longer one."""

    year: int
    end_year: int | None = None

    @classmethod
    def of(cls, record: Mapping[str, Any]) -> "Span":
        return cls(record["year"], record.get("end_year"))

    @property
    def years(self) -> range:
        return range(self.year, (self.end_year or self.year) + 1)

    @property
    def label(self) -> str:
        return f"{self.year}—{self.end_year}" if self.end_year else str(self.year)

    def validated(self, field: str = "end_year") -> "Span":
        """Return the span. Raises YearsInvalid."""
        if self.end_year and not 1 < len(self.years) <= MAX_YEARS:
            raise YearsInvalid(field=field, limit=MAX_YEARS)
        return self
