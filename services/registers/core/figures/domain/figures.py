"""Figures (指标): aggregate queries over the fact rows, also by linked plan item, project or venue.

``aggregate``   rows (count) · sum:<field> · different:<field> (distinct count)
``filters``     the field values that rows must match
``timing``      in: dated within the period · standing: valid on its last day
``denominator`` a key of DENOMINATORS if the figure is a percentage, else ""

For example, ``Figure("sum:fen", {"what": "gift"})`` is the money given as gifts, in 0.01 yuan.

Sessions include the shifts of duties and of training. The filter ``only`` narrows them:
``Figure("rows", {"what": "session", "only": DUTY_DAYS})`` is the number of days with a duty.

``Sums`` are a linked record's fact rows, summed by row type and by past or future:
{_id: {what, ahead, links}, rows, activities, people, minutes, fen, goods: [one per row],
who: distinct people}. ``activities`` counts each activity once, with its last row.
"""

from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import date, timedelta
from typing import Any, NamedTuple

from shared.refusal import Invalid, NotFound

SUM_FIELDS = ("people", "minutes", "fen")
GROUPED_FIELDS = ("kind", "level")
SCHEDULED_TYPES = ("session", "course")
"""Row types that exist before they take place, and carry their activity's links."""
TIMED_TYPES = (*SCHEDULED_TYPES, "learner")
"""Row types that count from the instant in ``ends``, and therefore have no rollups."""
FOUNDED_TYPES = ("team", "organisation", "place")
"""Row types that may have been founded on an unknown day, which the rollups cannot tell."""
NEW_VOLUNTEER = "volunteer"
"""The row type of registrations. It has no rollup, because staff count only once they serve."""
SCHOOLS = "5c4001".ljust(24, "0")
"""The reserved linked id that stands for all parents' schools (家长学校)."""
DUTIES = "d07135".ljust(24, "0")
"""The reserved linked id that every day of a standing duty (值班) carries."""
TRAINING = "c1a555".ljust(24, "0")
"""The reserved linked id that the sessions of a course or of a logged class carry."""
SUPPORT_VISITS = "5a9907".ljust(24, "0")
"""The reserved linked id that the sessions of a support visit (慰问) carry."""
OUTSIDE_PLAN = "0ff91a".ljust(24, "0")
"""The reserved linked id of rows that await no plan item: staff said so, or it was cancelled."""
ACTIVITIES = "activities"
WITHOUT_DUTIES = "without_duties"
DUTY_DAYS = "duty_days"
EXCLUDED_LINKS = {ACTIVITIES: {DUTIES, TRAINING}, WITHOUT_DUTIES: {DUTIES}}
"""The links of the sessions that each value of the filter ``only`` leaves out."""
NARROWINGS = (*EXCLUDED_LINKS, DUTY_DAYS)
VILLAGES = "different:village"
"""The aggregate that counts the villages which have a row, such as those with a team."""
_ROLLUP_DIMENSIONS = {"what", "kind"}
_HALF_YEAR_ENDS = ("06-30", "12-31")

# One group's totals; ``what`` is the row type, ``ahead`` marks rows yet to take place.
Sums = Mapping[str, Any]


class Period(NamedTuple):
    """An inclusive range of local ISO dates."""

    first: str
    last: str

    def until(self, today: str) -> "Period":
        """Cut the period off at today, to exclude scheduled activities. A future period becomes
        empty.
        """
        return PeriodToDate(self.first, today) if today < self.last else self

    @property
    def is_whole_half_years(self) -> bool:
        return self.first[5:] in ("01-01", "07-01") and self.last[5:] in _HALF_YEAR_ENDS

    @property
    def year_before(self) -> "Period":
        return Period(*(f"{int(day[:4]) - 1}{day[4:]}" for day in self))


class PeriodToDate(Period):
    """A period cut off at today, so that whatever took place this month or year lies within it."""

    __slots__ = ()


@dataclass(frozen=True)
class Figure:
    """The definition of one statistic, such as the number of sessions held.

    A tuple in ``filters`` matches any of its values. "sum:goods.大米" sums one kind of goods.
    """

    aggregate: str = "rows"
    filters: Mapping[str, Any] = field(default_factory=dict)
    timing: str = "in"
    denominator: str = ""

    def filter_values(self, name: str) -> tuple[str, ...]:
        """Return the values that a filter accepts, or none if the figure has no such filter."""
        value = self.filters.get(name, ())
        return value if isinstance(value, tuple) else (value,)

    def to_display_units(self, value: float) -> float:
        """Convert a raw value to display units: minutes to hours, fen to yuan."""
        if self.denominator:
            return round(value, 2)
        if self.aggregate == "sum:minutes":
            return round_to_hours(value)
        return value / 100 if self.aggregate == "sum:fen" else value


def round_to_hours(minutes: float) -> float:
    """Round half up to a tenth of an hour, as Excel does: 20,475 minutes are 341.3 hours."""
    return (minutes + 3) // 6 / 10


def _reported(*kinds: str) -> Figure:
    """Sum these indicators' values. A reported row stores any whole count under ``people``."""
    return Figure("sum:people", {"what": "reported", "kind": kinds})


# "visits" and "calls" are help requests. "units" are enterprises and social organisations.
DENOMINATORS = {"help": _reported("visits", "calls"), "units": _reported("units")}
"""The denominators of percentage figures."""


def period_of(year: int, half: int | None = None) -> Period:
    """Return a year's period, or that of its first or second half."""
    first, last = {None: (1, 12), 1: (1, 6), 2: (7, 12)}[half]
    return Period(f"{year}-{first:02}-01", f"{year}-{last:02}-{30 if last == 6 else 31}")


def rollup_for(figure: Figure, period: Period) -> str | None:
    """Return the rollup that can answer a figure: "months" or None.

    Rollups use the fact rows' field names; ``day`` is the first day of the month.

    They serve only counts and sums over whole months. None means that the fact rows must be read.
    """
    if (
        figure.timing != "in"
        or not figure.filters.keys() <= _ROLLUP_DIMENSIONS
        or figure.filters["what"] in (*TIMED_TYPES, *FOUNDED_TYPES, NEW_VOLUNTEER)
    ):
        return None
    if figure.aggregate == "rows" or figure.aggregate.removeprefix("sum:") in SUM_FIELDS:
        after = (date.fromisoformat(period.last) + timedelta(days=1)).isoformat()
        return "months" if period.first.endswith("-01") and after.endswith("-01") else None
    return None


def is_linked_figure(figure: Figure) -> bool:
    """Check whether the figure can be computed from these per-id sums."""
    return figure.filters.keys() - {"only"} == {"what", "ids"} and figure.timing == "in"


def is_plain_sum(figure: Figure) -> bool:
    """Check whether the figure can be read from its row type's sums by kind and level."""
    what = figure.filters["what"]
    narrowing = {"only"} if figure.timing == "in" else set()
    return (
        isinstance(what, str)
        and what != "reported"
        and figure.filters.keys() <= {"what", *GROUPED_FIELDS, *narrowing}
        and (figure.aggregate == "rows" or figure.aggregate.removeprefix("sum:") in SUM_FIELDS)
    )


def value_from_groups(figure: Figure, groups: Iterable[Sums]) -> int:
    """Compute a plain sum from its row type's groups.

    These groups are not by linked record. Each is {_id: {kind, level}, rows, people, minutes, fen},
    with at least the keys that the figure needs.
    """
    wanted = {name: figure.filter_values(name) for name in GROUPED_FIELDS if name in figure.filters}
    return sum(
        int(group[figure.aggregate.removeprefix("sum:")])
        for group in groups
        if all(group["_id"].get(name) in values for name, values in wanted.items())
    )


def completed(sums: Iterable[Sums]) -> list[Sums]:
    """Leave out the sums of sessions and courses that have not ended."""
    return [group for group in sums if not group["_id"]["ahead"]]


def narrow(sums: Sequence[Sums], only: str) -> list[Sums]:
    """Apply the filter ``only`` to sums of sessions that do not overlap."""
    if only == DUTY_DAYS:
        # Each day of a duty is one activity, however many shifts it has.
        duties = (group for group in sums if DUTIES in group["_id"]["links"])
        return [{**group, "rows": group["activities"]} for group in duties]
    return [group for group in sums if EXCLUDED_LINKS[only].isdisjoint(group["_id"]["links"])]


def value_from_sums(figure: Figure, sums: Iterable[Sums]) -> int:
    """Compute a figure's value from the sums for its id."""
    sums = [group for group in sums if group["_id"]["what"] == figure.filters["what"]]
    if only := figure.filters.get("only"):
        sums = narrow(sums, only)
    aggregate, _, field = figure.aggregate.partition(":")
    if aggregate == "different":
        return len({volunteer_id for group in sums for volunteer_id in group["who"]})
    name, _, goods_name = field.partition(".")
    if goods_name:
        return total_goods(sums)[goods_name]
    return sum(group[name or "rows"] for group in sums)


def total_goods(sums: Iterable[Sums]) -> Counter[str]:
    """Total the goods distributed, by name."""
    totals: Counter[str] = Counter()
    for group in sums:
        for goods in group["goods"]:
            totals.update(goods)
    return totals


class PeriodTurned(Invalid):
    zh = "结束日期不能早于开始日期。"
    en = "The end date cannot be before the start date."


class NoSuchFigure(NotFound):
    """Raised when a figure page's query parameters are invalid."""

    zh = "链接不完整，请从工作总结中点击数字查看。"
    en = "This link is incomplete. Open the figure from the work report."
