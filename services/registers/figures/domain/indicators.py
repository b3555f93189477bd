"""Indicators that are entered by hand, and those to which records add a count.

Each has labels, a unit and a ``confidential`` flag that marks figures about help seekers.
Reports mark their values as "reported".
"""

from typing import NamedTuple

from services.registers.figures.domain.figures import Figure

PARCEL = "母亲邮包"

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


class Indicator(NamedTuple):
    zh: str
    en: str
    unit: str
    confidential: bool = False


INDICATORS = {
    "visits": Indicator(
        "来信来访", "help requests by letter or in person", "人次", confidential=True
    ),
    "calls": Indicator("来电", "help requests by phone", "人次", confidential=True),
    "legal_aid": Indicator("法律援助", "people given legal aid", "人", confidential=True),
    "handled": Indicator(
        "已处理的来信来访和来电", "help requests handled", "件", confidential=True
    ),
    "consoled": Indicator("慰问", "people who received support visits", "人次"),
    "consolation_money": Indicator("慰问金", "aid given on support visits", "元"),
    "parcels": Indicator("母亲邮包", "parcels for mothers", "个"),
    "children_visits": Indicator("儿童慰问与结对活动", "visits and pairings for children", "次"),
    "children_money": Indicator("儿童赠物折款", "value of gifts for children", "元"),
    "children": Indicator("受益儿童", "children helped", "人"),
    "posts_county": Indicator("县级巾帼文明岗", "women's model workplaces (county)", "个"),
    "posts_city": Indicator("市级巾帼文明岗", "women's model workplaces (city)", "个"),
    "posts_province": Indicator("省级巾帼文明岗", "women's model workplaces (province)", "个"),
    "units": Indicator(
        "两新组织（现有）", "private enterprises and social organisations (total)", "个"
    ),
    "screened": Indicator("两癌普查", "women screened for cancer", "人次"),
    "loans": Indicator("小额贷款", "small loans", "元"),
}
CONFIDENTIAL = frozenset(name for name, indicator in INDICATORS.items() if indicator.confidential)


def recorded_part(figure: Figure) -> Figure | None:
    """Return the figure that counts the records behind an indicator's total, if there is one."""
    name = figure.filters.get("kind")
    if name not in RECORDED:
        return None
    aggregate = "sum:fen" if INDICATORS[name].unit == "元" else "sum:people"
    return (
        RECORDED[name] if figure == Figure(aggregate, {"what": "reported", "kind": name}) else None
    )


def session_aggregate(figure: Figure) -> str | None:
    """Return what the sessions for children add to an indicator's total, if anything."""
    return _FROM_CHILDRENS_SESSIONS.get(figure.filters["kind"]) if recorded_part(figure) else None
