"""Talks and annual events that the example office holds without volunteers, for its work report.

The programme's busy months can lie mostly outside the work report that opens by default. That
report always covers a January and February that have passed, so the annual events appear in it.
"""

from collections.abc import Iterable
from datetime import date, timedelta
from functools import partial
from typing import NamedTuple

from deploy.example.county import COUNTY, STONE, TOWN, WILLOW
from deploy.example.state import ExampleCounty
from shared.contracts.activity_fields import CULTURE, MEETING, SERVICE_WORK, SUPPORT_VISIT, TALK
from shared.time.dates import year_in_review

TALK_KIND = "家庭教育"


class Talk(NamedTuple):
    """A talk or other event held without volunteers, ``day`` days from today."""

    title: str
    host: str
    address: str
    day: int
    guests: int
    summary: str = ""
    kind: str = TALK_KIND


_SERIES = (
    Talk("科学家教进乡村", TOWN, "青禾镇便民服务中心", -150, 186),
    Talk("家庭教育促进法宣讲", STONE, "白石镇文化礼堂", -125, 142, "请律师讲监护责任"),
    Talk("隔代教育课堂", WILLOW, "长塘村儿童之家", -100, 95),
)
TALKS = (
    *(talk._replace(day=talk.day - 365, guests=talk.guests - 20) for talk in _SERIES),
    *_SERIES,
)


class AnnualEvent(NamedTuple):
    """An event held every January or February."""

    title: str
    host: str
    address: str
    month_and_day: tuple[int, int]
    guests: int
    summary: str = ""


EVENTS_BY_KIND = {
    "困难家庭帮扶": (
        AnnualEvent("迎新春走访慰问", COUNTY, "溪南村妇女之家", (1, 8), 64, "送去米油和棉被"),
        AnnualEvent("暖冬围巾编织", WILLOW, "南湖村儿童之家", (1, 15), 48),
        AnnualEvent("救助政策咨询会", STONE, "石桥村居家养老站", (1, 22), 73),
    ),
    "妇女创业就业": (
        AnnualEvent(
            "春风行动女性专场招聘会",
            COUNTY,
            "柯桥区市民广场",
            (2, 26),
            320,
            "12家企业提供岗位135个",
        ),
        AnnualEvent("农产品直播带货课堂", STONE, "古井村文化礼堂", (1, 12), 56),
        AnnualEvent("创业贷款对接会", TOWN, "青禾镇便民服务中心", (2, 24), 42),
    ),
    "妇女健康": (
        AnnualEvent("“两癌”防治知识讲座", TOWN, "青禾镇文化长廊", (2, 25), 128),
        AnnualEvent("女职工心理减压沙龙", COUNTY, "柯桥区妇女之家", (1, 18), 45),
        AnnualEvent("孕产妇保健课堂", WILLOW, "柳岸镇便民服务中心", (1, 10), 38),
    ),
    "基层妇联建设": (
        AnnualEvent("村妇联执委述职交流会", STONE, "白石镇文化礼堂", (1, 6), 52),
        AnnualEvent("妇女议事会", WILLOW, "长塘村儿童之家", (1, 20), 36, "商量村道照明问题"),
        AnnualEvent("妇女之家开放日", TOWN, "溪南村妇女之家", (2, 27), 90),
    ),
}
_NATURES = {
    "迎新春走访慰问": SUPPORT_VISIT,
    **dict.fromkeys(("暖冬围巾编织", "春风行动女性专场招聘会", "创业贷款对接会"), SERVICE_WORK),
    **dict.fromkeys(("村妇联执委述职交流会", "妇女议事会"), MEETING),
    "妇女之家开放日": CULTURE,
}
"""The events that are no talks, by title."""
_YEARLY_GROWTH = 7  # in people reached per event


def annual_events(today: date) -> list[Talk]:
    """Return the events held so far, from the year with which the default report compares."""
    held = []
    first_year = year_in_review(today) - 1
    for kind, events in EVENTS_BY_KIND.items():
        for title, host, address, month_and_day, guests, summary in events:
            for years_ago in range(today.year - first_year, -1, -1):
                day = (date(today.year - years_ago, *month_and_day) - today).days
                reached = guests - years_ago * _YEARLY_GROWTH
                if day < 0:
                    held.append(Talk(title, host, address, day, reached, summary, kind))
    return held


def log_talks(example: ExampleCounty, talks: Iterable[Talk]) -> None:
    """Log the talks, which must lie before the example's clock."""
    example.map(partial(_log_talk, example), talks)


def _log_talk(example: ExampleCounty, talk: Talk) -> None:
    """Log a talk, under the plan item for its kind if there is one."""
    start = example.at(talk.day, 14)
    body = {
        "title": talk.title,
        "kind": talk.kind,
        "nature": _NATURES.get(talk.title, TALK),
        "organisation_id": example.organisations[talk.host],
        "address": talk.address,
        "place_id": example.venues.get(talk.address),
        "belongs_to": example.find_plan_items(talk.kind, [start.year]),
        "start": start.isoformat(),
        "end": (start + timedelta(hours=2)).isoformat(),
        "results": {"guests": talk.guests},
        "summary": talk.summary,
    }
    example.coordinator.post("activities/held", body)
