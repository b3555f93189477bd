"""Create the example district's committee, with contact villages and a few duties."""

from functools import partial
from typing import NamedTuple

from deploy.county.clock import Timeline
from deploy.example import programme
from deploy.example.state import ExampleCounty


class Member(NamedTuple):
    """A delegate, who is on the committee if she has a ``post``."""

    name: str
    post: str | None
    workplace: str
    villages: tuple[str, ...]


MEMBERS = (
    Member("钱慧敏", "chair", "区妇联主席", ("青禾村妇联", "桥头村妇联")),
    Member("郑雅琴", "part_time_vice_chair", "青禾小学校长", ("溪南村妇联",)),
    Member("冯雪梅", "member", "区人民医院护士长", ("石桥村妇联", "古井村妇联")),
    Member("卢月华", "member", "长塘村妇联主席", ("长塘村妇联", "南湖村妇联")),
    Member("陆彩霞", None, "巧手手工艺协会会长", ()),
)


class PerformedDuty(NamedTuple):
    """One thing that a member did in her office."""

    member: str
    days_ago: int
    kind: str
    text: str


_DUTIES = (
    PerformedDuty("钱慧敏", 73, "visit", "走访留守妇女5户，了解就业需求。"),
    PerformedDuty("郑雅琴", 54, "proposal", "建议在村文化礼堂开设暑期托管班。"),
    PerformedDuty("冯雪梅", 37, "help", "为石桥村妇女联系了免费体检。"),
    PerformedDuty("卢月华", 16, "visit", "走访独居老人3户，登记送餐需求。"),
    PerformedDuty("钱慧敏", 6, "meeting", "主持执委会议，研究困难家庭帮扶工作。"),
)
_HOUR = 16


def elect_committee(example: ExampleCounty, timeline: Timeline) -> None:
    """Create the committee, and schedule its members' duties."""
    office = example.coordinator
    day = example.at(programme.FIRST_DAY)
    term = {"organisation_id": example.county_id, "ordinal": 5}
    term |= {"starts": f"{day.year - 2}-06-18", "ends": f"{day.year + 3}-06-17"}
    term_id = office.post("committee-terms", term)["committee_term_id"]
    member_ids = {}
    for name, post, workplace, villages in MEMBERS:
        member = {"name": name, "post": post, "is_delegate": True, "workplace": workplace}
        links = {"term_id": term_id, "village_ids": [example.organisations[v] for v in villages]}
        member_ids[name] = office.post("committee-members", member | links)["committee_member_id"]
    for name, days_ago, kind, text in _DUTIES:
        duty = {"member_id": member_ids[name], "day": example.date(-days_ago)}
        record = partial(office.post, "committee-duties", duty | {"kind": kind, "text": text})
        timeline.at(example.at(-days_ago, _HOUR), record)
