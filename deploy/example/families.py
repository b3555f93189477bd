"""Create the fictional families that the example's coordinator supports, and visits to them."""

from datetime import timedelta
from functools import partial
from typing import NamedTuple

from deploy.county.clock import Timeline
from deploy.county.users import User
from deploy.example.state import ExampleCounty
from shared.json_types import JsonDict

_ADULT_AGE = 18
_OFFICE_HOUR = 10
_VISITING_HOUR = 15
_SCREENED_DAYS_BEFORE = 6


class Family(NamedTuple):
    """A family, named after the woman or child whom the office supports."""

    name: str
    age: int
    types: str  # separated by spaces
    added_days_ago: int
    helper: str = ""  # the paired volunteer


_NEEDS = {
    Family("林小雨", 9, "left_behind", 84, "volunteer"): "父母在外务工，由奶奶照看。",
    Family("高玉珍", 83, "elderly", 82, "沈玉兰"): "独居，行动不便。",
    Family("唐春梅", 38, "single_parent", 79): "想找一份离家近的工作。",
    Family("孔秀娥", 54, "cancer low_income", 76, "韩洁"): "术后化疗中，就医需要人陪同。",
    Family("严欣怡", 11, "unsupported", 72, "许文静"): "随外婆生活，功课无人辅导。",
    Family("华阿香", 87, "elderly destitute", 69, "余素琴"): "听力差，需要每月代配降压药。",
    Family("陶金花", 47, "disability low_income", 65): "腿部残疾，希望在家做来料加工。",
    Family("戚小燕", 35, "left_behind_woman", 60, "魏红梅"): "独自照顾公婆，农忙时缺人手。",
    Family("邹诗涵", 7, "migrant_child", 57): "刚随父母迁来，放学后无人照看。",
    Family("柏桂英", 79, "elderly", 52, "杜月英"): "子女在外地，家中电线老化。",
    Family("苏丽娟", 42, "illness", 47): "每周透析三次，医药费负担重。",
    Family("葛梦琪", 13, "orphan", 43, "石慧敏"): "由姑姑抚养，性格内向，需要陪伴。",
    Family("彭亚芬", 44, "single_parent low_income", 38): "收入不稳定，想参加家政培训。",
    Family("韦招娣", 81, "elderly", 33, "吕巧云"): "做饭困难，希望有人送餐。",
    Family("苗雨桐", 6, "disabled_child", 28): "需要长期康复训练，往返不便。",
    Family("花惠珍", 58, "cancer", 23, "谢婉清"): "康复期情绪低落，需要心理疏导。",
    Family("薛佳宁", 10, "left_behind", 18): "想念父母，希望有一张书桌。",
    Family("雷冬梅", 51, "low_income", 13): "屋顶漏雨，正在申请修缮补助。",
    Family("贺彩娟", 40, "left_behind_woman", 8): "想学直播，销售自家的笋干。",
    Family("汤杏花", 76, "elderly illness", 3): "刚出院，需要有人上门照应。",
}
FAMILIES = tuple(_NEEDS)
_ADDRESSES = ("青禾村溪边路", "桥头村樟树弄", "石桥村后街", "长塘村东岸", "南湖村菱塘路")


class Visit(NamedTuple):
    """A visit by the family's helper, or else by the coordinator."""

    family: str
    days_ago: int
    outcome: str
    note: str


_VISITS = (
    Visit("林小雨", 71, "seen", "一起读了绘本，奶奶身体还好。"),
    Visit("孔秀娥", 63, "seen", "陪同到医院复查，指标平稳。"),
    Visit("高玉珍", 33, "seen", "帮忙打扫了房间，卫生间需要装扶手。"),
    Visit("林小雨", 39, "seen", "陪她和妈妈视频通话，心情很好。"),
    Visit("陶金花", 57, "seen", "已联系加工点，下月送料上门。"),
    Visit("唐春梅", 26, "seen", "推荐了两个岗位，她准备去面试。"),
    Visit("华阿香", 28, "seen", "送去一个月的药，血压正常。"),
    Visit("戚小燕", 21, "seen", "已约好邻里帮工。"),
    Visit("严欣怡", 19, "seen", "辅导了数学作业，成绩有进步。"),
    Visit("邹诗涵", 16, "seen", "已安排放学后到儿童之家。"),
    Visit("柏桂英", 14, "seen", "电工已更换厨房线路。"),
    Visit("高玉珍", 12, "phoned", "在女儿家小住，过几天回来。"),
    Visit("苏丽娟", 10, "seen", "协助填写了医疗救助申请。"),
    Visit("孔秀娥", 9, "seen", "化疗已结束，胃口好转。"),
    Visit("葛梦琪", 6, "seen", "一起去了图书馆，话比以前多了。"),
    Visit("韦招娣", 2, "seen", "已开始送餐，饭菜合口味。"),
)


class Gift(NamedTuple):
    """A gift to a family. ``values`` are fields of the request."""

    family: str
    days_ago: int
    values: JsonDict


_GIFTS = (
    Gift("林小雨", 66, {"cash": 500, "goods": "书包", "goods_value": 120, "occasion": "助学慰问"}),
    Gift("孔秀娥", 58, {"cash": 2000, "occasion": "大病慰问"}),
    Gift("华阿香", 46, {"goods": "米、油", "goods_value": 180, "occasion": "敬老慰问"}),
    Gift("葛梦琪", 32, {"cash": 800, "occasion": "助学慰问"}),
    Gift("苏丽娟", 22, {"cash": 1000, "occasion": "大病慰问"}),
    Gift("彭亚芬", 17, {"kind": "parcel", "quantity": 1}),
    Gift("薛佳宁", 5, {"goods": "书桌", "goods_value": 360, "occasion": "微心愿", "planned": True}),
    Gift("唐春梅", 2, {"kind": "parcel", "quantity": 1, "planned": True}),
)


def schedule_families(example: ExampleCounty, timeline: Timeline) -> None:
    """Schedule the families, pairings, visits and gifts. A few families end up due for a visit."""
    helpers = {family.name: family.helper or "coordinator" for family in FAMILIES}

    def record(by: str, path: str, name: str, values: JsonDict) -> None:
        example.users[by].post(path, {"family_id": example.families[name], **values})

    for family in FAMILIES:
        timeline.at(
            example.at(-family.added_days_ago, _OFFICE_HOUR), partial(_add_family, example, family)
        )
    for name, days, outcome, note in _VISITS:
        visit = partial(record, helpers[name], "visits", name, {"outcome": outcome, "note": note})
        timeline.at(example.at(-days, _VISITING_HOUR), visit)
    for name, days, values in _GIFTS:
        gift = partial(record, "coordinator", "gifts", name, {"kind": "gift", **values})
        timeline.at(example.at(-days, _VISITING_HOUR), gift)


def _add_family(example: ExampleCounty, family: Family) -> None:
    """Add a family after a first visit, and pair it. A child's helper is screened first."""
    post = example.coordinator.post
    scope = {"organisation_id": example.county_id}
    index = FAMILIES.index(family)
    is_child = family.age < _ADULT_AGE
    body = {
        "name": family.name,
        "sex": "female",
        "birth_date": f"{example.today.year - family.age}-{index * 5 % 12 + 1:02}-{index + 3:02}",
        "types": family.types.split(),
        "consent": "guardian" if is_child else "self",
        "phone": f"138057502{index + 10}",
        "address": _ADDRESSES[index % len(_ADDRESSES)],
        "needs": _NEEDS[family],
        "every_days": 30 if family.helper else 60,
        "seen_before": example.date(-family.added_days_ago - 1),
    }
    example.families[family.name] = family_id = post("families", scope | body)["family_id"]
    if not family.helper:
        return
    helper = {"volunteer_id": example.users[family.helper].volunteer_id}
    if is_child:
        checked_on = example.date(-family.added_days_ago - _SCREENED_DAYS_BEFORE)
        post("screenings", scope | helper | {"checked_on": checked_on, "source": "青禾派出所"})
    post("pairings", {**helper, "family_id": family_id, "guardian_consent": is_child})


def create_timed_visits(example: ExampleCounty) -> None:
    """Have two volunteers visit the families that they are paired with, which earns hours.

    The first visit is confirmed; the second awaits confirmation. The first volunteer finds nobody
    at home, so that family remains on the list of visits due.
    """
    visit = _visit(example, example.users["沈玉兰"], "not_reached", 15)
    times = {name: visit[name] for name in ("started_at", "ended_at")}
    example.coordinator.post(f"visits/{visit['visit_id']}/confirm", times)
    _visit(example, example.volunteer, "seen", 50)


def _visit(example: ExampleCounty, visitor: User, outcome: str, minutes: int) -> JsonDict:
    pairings = visitor.get("pairings")["items"]
    [pairing] = [row for row in pairings if row.get("volunteer_id") == visitor.volunteer_id]
    visit = visitor.post("visits/start", {"pairing_id": pairing["pairing_id"]})
    example.clock.move_to(example.clock.now() + timedelta(minutes=minutes))
    return visitor.post(f"visits/{visit['visit_id']}/end", {"outcome": outcome})
