"""Indicators that are entered by hand, because they come from other bodies or predate the system.

Each has labels, a unit and a ``confidential`` flag that marks figures about help seekers.
Reports mark their values as "reported".
"""

from typing import NamedTuple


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
