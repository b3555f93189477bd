"""Rules for the annual work plan (工作计划): months, targets, progress and assessment.

A plan item runs from ``first_month`` of its ``year`` to ``last_month`` of that year or, in a
long-term plan, of ``end_year``. Its ``weight`` is its assessment points. Goals are above zero.
"""

import re
from collections.abc import Iterable, Mapping
from datetime import date, timedelta
from decimal import ROUND_HALF_UP, Decimal
from typing import Any, NamedTuple

from services.registers.core.documents.domain import format_quantity
from services.registers.core.figures.domain.figures import WITHOUT_DUTIES, Figure
from services.registers.core.figures.domain.indicators import Indicator
from shared.fields import Words
from shared.language.english import agree
from shared.parsing.numbers import PERCENT, number_in
from shared.refusal import Conflict, Invalid

POINTS = ("个百分点", " percentage point[s]")
_DAYS_TO_BEGIN = 28
_ALMOST_ALL = 99.9
# A Chinese numeral from 1 to 99.
_NUMERAL = re.compile("[二三四五六七八九]?十[一二三四五六七八九]?|[一二三四五六七八九]")


class EndMonthBeforeStart(Invalid):
    problem_type = "months-turned"
    zh = "完成月份不能早于开始月份。"
    en = "The end month cannot be before the start month."


class HandedDown(Conflict):
    zh = "已下达给{names}；同一工作事项对每个组织只能下达一次。"
    en = "This item is already assigned to {names}."


class NobodyChosen(Invalid):
    zh = "请至少选择一个组织。"
    en = "Select at least one organisation."


class NotBelow(Invalid):
    zh = "只能下达给下级组织。"
    en = "You can only assign an item to lower organisations."


class NothingToCopy(Conflict):
    zh = "{year}年的计划里没有可复制的工作，或已全部复制。"
    en = "The {year} plan has no items left to copy."


class Target(NamedTuple):
    """A type of numeric target, with its labels and the aggregate that measures it.

    ``figure`` counts the records of the activities that are linked to a plan item or project.
    """

    zh: str
    en: str
    unit: str
    aggregate: str  # the aggregate, such as "rows" (a count) or "sum:people"
    what: str  # the type of record counted, such as "session"
    only: str = ""  # the filter that narrows sessions, if any

    def figure(self, key: str) -> Figure:
        """Return the figure that measures this target for the given id."""
        narrowing = {"only": self.only} if self.only else {}
        return Figure(self.aggregate, {"what": self.what, "ids": key, **narrowing})


# The keys are also stored fields of an item. "different:who" over "presence" counts the distinct
# volunteers who attended.
TARGETS = {
    "sessions": Target("活动场次", "sessions held", "场", "rows", "session", WITHOUT_DUTIES),
    "people": Target("受益人次", "people reached", "人次", "sum:people", "session"),
    "courses": Target("培训期数", "courses held", "期", "rows", "course"),
    "learners": Target("培训人次", "people trained", "人次", "sum:people", "learner"),
    "volunteers": Target("参与志愿者", "volunteers", "人", "different:who", "presence"),
}


class Progress(NamedTuple):
    """Progress towards one of TARGETS, or towards a goal in an ``indicator``.

    ``wanted`` is the goal, ``reached`` the value so far, and ``arranged`` includes scheduled
    activities. ``behind`` is the shortfall against the pro-rata goal; ``lines`` is the URL of the
    underlying rows.
    """

    name: str
    wanted: float
    reached: float
    arranged: float
    behind: float = 0
    lines: str = ""
    last_year: float | None = None  # the result of the item that this one was copied from
    indicator: Indicator | None = None
    has_value: bool = True  # False if the indicator has no figure yet, or a suppressed one
    by_year: tuple[float | None, ...] = ()  # each year's result for a long-term item
    may_have_unlinked: bool = False  # unlinked activities could make up for the remainder
    may_have_incomplete: bool = False  # so could records that lack a date or level

    @property
    def target(self) -> Target | Indicator:
        """Return the measure, which has names and a unit."""
        return self.indicator or TARGETS[self.name]

    @property
    def percent(self) -> float:
        """Return the completion rate, rounded half up. A missed target never reads 100%."""
        exact = 100 * Decimal(str(self.reached)) / Decimal(str(self.wanted))
        rounded = float(exact.quantize(Decimal("0.1"), ROUND_HALF_UP))
        return min(rounded, _ALMOST_ALL) if self.reached < self.wanted else rounded

    @property
    def remaining(self) -> float:
        return max(round(self.wanted - self.reached, 4), 0)

    @property
    def is_percentage(self) -> bool:
        return self.target.unit == PERCENT

    @property
    def gap(self) -> Words:
        """Return the remainder as text. Two percentages differ by percentage points."""
        amount = self.remaining
        unit = self.target.unit
        if self.is_percentage:
            return f"{amount:g}{POINTS[0]}", f"{amount:g}{agree(POINTS[1], amount)}"
        return format_quantity(amount, unit), str(amount)


def chapter_sort_key(chapter: str) -> str:
    """Return a sort key that orders Chinese numerals by value (二 before 三)."""
    # 三 becomes "a03", which sorts after digits and before Chinese words.
    key = _NUMERAL.sub(lambda numeral: f"a{int(number_in(numeral[0]) or 0):02}", chapter)
    return key.replace("、", " ")


def validate_months(first_month: int, last_month: int) -> None:
    """Require the end month not to precede the start month. Raises EndMonthBeforeStart."""
    if last_month < first_month:
        raise EndMonthBeforeStart(field="last_month")


def last_day(item: Mapping[str, Any]) -> date:
    """Return the last day of the item's end month."""
    year = item.get("end_year") or item["year"]
    month = item["last_month"]
    return date(year + month // 12, month % 12 + 1, 1) - timedelta(days=1)


def pro_rata_goal(item: Mapping[str, Any], goal: int, today: date) -> int:
    """Return the pro-rata part of a goal that is due by today: none in an item's first weeks."""
    first = date(item["year"], item["first_month"], 1)
    total_days = (last_day(item) - first).days + 1
    days_passed = (today - first).days
    if days_passed < _DAYS_TO_BEGIN:
        return 0
    return goal * min(days_passed, total_days) // total_days


def indicator_shortfall(item: Mapping[str, Any], target: Progress, today: date) -> float:
    """Return how far a goal in an indicator is behind. Only a known amount is due pro rata.

    An "amount" adds up over the year. Running totals, stocks and ratios are not behind until the
    item's last day has passed.
    """
    if target.may_have_incomplete:
        return 0
    if today > last_day(item):
        return target.remaining
    if not (target.has_value and target.indicator and target.indicator.kind == "amount"):
        return 0
    # pro_rata_goal rounds down to a whole number, so scale up to keep at most two decimals.
    scale: int = 10 ** min(target.indicator.decimal_places, 2)
    due = pro_rata_goal(item, round(target.wanted * scale), today)
    return max(round((due / scale if scale > 1 else due) - target.reached, 4), 0)


def suggested_points(item: Mapping[str, Any], progress: Iterable[Progress]) -> float | None:
    """Suggest assessment points: weight × mean completion, with each target capped at 100%.

    An item without targets earns its full weight once completed, and has no score until then.
    An item without a weight has no score.
    """
    if (weight := item["weight"]) is None:
        return None
    if shares := [min(1.0, target.reached / target.wanted) for target in progress]:
        return round(float(weight * sum(shares) / len(shares)), 1)
    return float(weight) if item["status"] == "done" else None
