"""Indicators (指标): the presets, the definitions of an office, and the values that they allow.

The kind says what a value means:

amount   what was done in a period; values add up
running  the total since 1 January; the latest counts
stock    what exists on a day; the latest counts, also in later years
ratio    one indicator divided by another; computed from their sums and never entered

Values are Decimals. None is no answer, and 0 is an answer. ``entries`` combines them over time
and over the organisation tree.
"""

from collections.abc import Iterable
from decimal import ROUND_HALF_UP, Decimal
from typing import Literal, NamedTuple

from services.registers.core.figures.domain.figures import SUPPORT_VISITS, Figure
from shared.fields import Words
from shared.parsing.numbers import COUNTERS, PERCENT, YUAN, number_in, number_in_own_unit
from shared.refusal import Invalid

IndicatorKind = Literal["amount", "running", "stock", "ratio"]
KINDS: dict[str, Words] = {
    "amount": ("本期数", "Amount for a period"),
    "running": ("本年累计数", "Running total for the year"),
    "stock": ("期末实有数", "Count on a date"),
    "ratio": ("比率", "Ratio of two indicators"),
}
INSTRUCTIONS: dict[str, Words] = {
    "amount": (
        "只填本期新增的数，各次填报相加。",
        "Enter only what is new in this period. Entries are added up.",
    ),
    "running": (
        "填1月1日至截止日期的总数。多次填报的，以最新一次为准。",
        "Enter the total from 1 January to the end date. It replaces your earlier entries.",
    ),
    "stock": (
        "填截止日期当天实际有多少。多次填报的，以最新一次为准。",
        "Enter how many there are on the end date. It replaces your earlier entries.",
    ),
    "ratio": (
        "由两项指标的合计数算出，无需填报。",
        "Calculated from the totals of two indicators, so there is nothing to enter.",
    ),
}
MAX_VALUE = 10**12
VALUE = "sum:value"
RATIO = "ratio"
"""The aggregates of the figures for an office's own indicators."""
PARCEL = "母亲邮包"

# The presets that are also counted from the system's own records, with the query for each.
RECORDED = {
    **{
        f"posts_{level}": Figure("rows", {"what": "award", "kind": "workplace", "level": level})
        for level in ("county", "city", "province")
    },
    "consoled": Figure("rows", {"what": "gift"}),
    "consolation_money": Figure("sum:fen", {"what": "gift"}),
    "parcels": Figure(f"sum:goods.{PARCEL}", {"what": "goods", f"goods.{PARCEL}": {"$gt": 0}}),
    "children_visits": Figure("rows", {"what": "visit", "kind": "child"}),
    "children_money": Figure("sum:fen", {"what": "goods", "kind": "child"}),
    "children": Figure("different:who", {"what": "gift", "kind": "child"}),
}
_FROM_CHILDRENS_SESSIONS = {"children_visits": "rows", "children_money": "sum:fen"}
"""The indicators that also aggregate the sessions of the plan items for children."""
AT_SUPPORT_VISITS = {
    "consoled": Figure("sum:people", {"what": "session", "ids": SUPPORT_VISITS}),
    "consolation_money": Figure("sum:fen", {"what": "session", "ids": SUPPORT_VISITS}),
}
"""What the activities that are support visits add to the gifts; see support_visits.py."""


class Indicator(NamedTuple):
    """A preset or an office's definition, whose ``key`` is the id of its record."""

    key: str
    zh: str
    en: str
    unit: str
    kind: IndicatorKind = "amount"
    confidential: bool = False
    """Small values could identify people. A ratio is confidential if either of its parts is."""
    numerator: str = ""
    denominator: str = ""
    organisation_id: str = ""
    """The organisation that defined it; empty for a preset."""
    is_retired: bool = False
    register_id: str = ""
    """The custom register whose rows it counts, or whose ``column`` it sums."""
    column: str = ""

    @property
    def words(self) -> Words:
        return self.zh, self.en[:1].upper() + self.en[1:]

    @property
    def unit_words(self) -> Words:
        """The unit, translated if it is a common one."""
        return self.unit, _ENGLISH_UNITS.get(self.unit, self.unit)

    @property
    def suffixes(self) -> Words:
        """The text after a value. A preset's English name implies what is counted."""
        zh, en = self.unit_words
        is_implied = zh in _MEASURE_WORDS or (zh in _COUNTING_WORDS and not self.organisation_id)
        if is_implied:
            return zh, ""
        if en == PERCENT:
            return zh, en
        return zh, f" {en}"

    @property
    def parts(self) -> tuple[str, ...]:
        """The keys under which its values are entered: its own, or a ratio's two."""
        return (self.numerator, self.denominator) if self.kind == "ratio" else (self.key,)

    @property
    def decimal_places(self) -> int:
        """Zero for things that are counted, two for yuan, and four for 万元, 亩 and the like."""
        if self.unit in _WHOLE_UNITS:
            return 0
        return 2 if self.unit == YUAN else 4

    @property
    def figure(self) -> Figure:
        """The figure that computes it in reports."""
        # For a preset, "people" stands for any whole count, also of parcels or proposals.
        aggregate = "sum:fen" if self.unit == YUAN else "sum:people"
        if self.organisation_id:
            aggregate = RATIO if self.kind == "ratio" else VALUE
        return Figure(aggregate, {"what": "reported", "kind": self.key})


_ENGLISH_UNITS = {
    **dict.fromkeys(("人", "名"), "people"),
    **dict.fromkeys(("人次", "次"), "times"),
    **dict.fromkeys(("个", "件"), "in all"),
    "户": "households",
    "场": "sessions",
    "期": "courses",
    "小时": "hours",
    "元": "yuan",
    "万元": "× 10,000 yuan",
}
# English shows no unit for these, and for the next only in an office's own indicator.
_MEASURE_WORDS = ("个", "件")
_COUNTING_WORDS = ("人", "名", "人次", "次", "天", "支", "对", "所")
_WHOLE_UNITS = {*COUNTERS, *"篇起例座处笔批对", "households", "sessions", "cases"}
# The keys are stored in records and must not change. A final True means confidential.
_PRESETS = (
    Indicator("visits", "来信来访", "help requests by letter or in person", "人次", "amount", True),
    Indicator("calls", "来电", "help requests by phone", "人次", "amount", True),
    Indicator("legal_aid", "法律援助", "people given legal aid", "人", "amount", True),
    Indicator("handled", "已处理的来信来访和来电", "help requests handled", "件", "amount", True),
    Indicator("mediated", "调解纠纷", "disputes mediated", "件", "amount", True),
    Indicator("consoled", "慰问", "people who received support visits", "人次"),
    Indicator("consolation_money", "慰问金", "aid given on support visits", "元"),
    Indicator("parcels", "母亲邮包", "parcels for mothers", "个"),
    Indicator("children_visits", "儿童慰问与结对活动", "visits and pairings for children", "次"),
    Indicator("children_money", "儿童赠物折款", "value of gifts for children", "元"),
    Indicator("children", "受益儿童", "children helped", "人"),
    Indicator("posts_county", "县级巾帼文明岗", "women's model workplaces (county)", "个"),
    Indicator("posts_city", "市级巾帼文明岗", "women's model workplaces (city)", "个"),
    Indicator("posts_province", "省级巾帼文明岗", "women's model workplaces (province)", "个"),
    Indicator(
        "units",
        "两新组织（现有）",
        "private enterprises and social organisations (total)",
        "个",
        "stock",
    ),
    Indicator("screened", "两癌普查", "women screened for cancer", "人次", "running"),
    Indicator("loans", "小额贷款", "small loans", "元", "running"),
    Indicator("donations", "募集捐款捐物", "donations raised in cash and goods", "元"),
    Indicator("womens_groups", "妇女小组", "women's groups", "个", "stock"),
    Indicator("job_posts", "招聘会提供岗位", "posts offered at job fairs", "个"),
    Indicator("proposals", "提交议案提案和建议", "motions and proposals submitted", "件"),
)
INDICATORS = {preset.key: preset for preset in _PRESETS}
"""The presets, which every organisation has."""
CONFIDENTIAL = frozenset(preset.key for preset in _PRESETS if preset.confidential)


class ValueUnreadable(Invalid):
    zh = "请填写以“{unit}”为单位的数，没有的填 0。"
    en = "Enter a number in {unit}, or 0 for none."


class ValueNotWhole(Invalid):
    zh = "请填整数。"
    en = "Enter a whole number."


class ValueTooPrecise(Invalid):
    zh = "最多保留{places}位小数。"
    en = "Use at most {places} decimal places."


def parse_value(indicator: Indicator, value: str | float | Decimal, field: str) -> Decimal:
    """Read a number, or a text such as 12.5万元, exactly and in the indicator's unit.

    Raises ValueUnreadable, ValueNotWhole or ValueTooPrecise for ``field``.
    """
    number = _read(value, indicator.unit) if isinstance(value, str) else Decimal(str(value))
    if number is None or not number.is_finite() or not 0 <= number <= MAX_VALUE:
        raise ValueUnreadable(field=field, unit=indicator.unit)
    if number != round(number, places := indicator.decimal_places):
        if places:
            raise ValueTooPrecise(field=field, places=places)
        raise ValueNotWhole(field=field)
    # ``abs`` only turns -0 into 0. Formatting keeps 100 from becoming 1E+2.
    return Decimal(f"{abs(number).normalize():f}")


def _read(text: str, unit: str) -> Decimal | None:
    """Read an amount. For 万元, one that names another unit of money is converted."""
    number = number_in_own_unit(text, unit)
    if number is None and unit == "万元" and text.strip().endswith(YUAN):
        yuan = number_in(text, YUAN)
        return None if yuan is None else yuan / 10_000
    return number


def plain_number(value: Decimal) -> int | float:
    """Convert a finished value for JSON or a table cell."""
    return int(value) if value == int(value) else float(value)


def sum_of(values: Iterable[Decimal | None]) -> Decimal | None:
    """Add the answers of several organisations, or return None if there is no answer."""
    answers = [value for value in values if value is not None]
    return sum(answers, Decimal(0)) if answers else None


def ratio_of(
    indicator: Indicator, numerator: Decimal | None, denominator: Decimal | None
) -> Decimal | None:
    """Divide two sums to two decimal places. A missing part or a zero denominator gives None."""
    if numerator is None or not denominator:
        return None
    quotient = numerator * (100 if indicator.unit == PERCENT else 1) / denominator
    return quotient.quantize(Decimal("0.01"), ROUND_HALF_UP)


def recorded_part(figure: Figure) -> Figure | None:
    """Return the figure that counts the records behind an indicator's total, if there is one."""
    name = figure.filters.get("kind")
    if name not in RECORDED:
        return None
    return RECORDED[name] if figure == INDICATORS[name].figure else None


def session_aggregate(figure: Figure) -> str | None:
    """Return what the sessions for children add to an indicator's total, if anything."""
    return _FROM_CHILDRENS_SESSIONS.get(figure.filters["kind"]) if recorded_part(figure) else None


def recorded_figures(key: str, childrens_item_ids: tuple[str, ...]) -> list[Figure]:
    """Return all figures that count records towards an indicator."""
    figures = [RECORDED[key]] if key in RECORDED else []
    if key in AT_SUPPORT_VISITS:
        figures.append(AT_SUPPORT_VISITS[key])
    if key in _FROM_CHILDRENS_SESSIONS and childrens_item_ids:
        filters = {"what": "session", "ids": childrens_item_ids}
        figures.append(Figure(_FROM_CHILDRENS_SESSIONS[key], filters))
    return figures
