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
    Talk(
        "科学家教进乡村",
        TOWN,
        "青禾镇便民服务中心",
        -150,
        186,
        "讲师围绕亲子沟通和习惯养成授课，并就孩子沉迷手机等问题为家长答疑。",
    ),
    Talk(
        "家庭教育促进法宣讲",
        STONE,
        "白石镇文化礼堂",
        -125,
        142,
        "律师以案释法，讲清父母的监护责任，引导家长依法带娃。",
    ),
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
    summary: str


EVENTS_BY_KIND = {
    "困难家庭帮扶": (
        AnnualEvent(
            "迎新春走访慰问",
            COUNTY,
            "溪南村妇女之家",
            (1, 8),
            64,
            "妇联干部分组走访单亲母亲、患病妇女和低保家庭，送去米油和棉被。"
            "走访中逐户登记就医、就学方面的困难，会同民政部门核实后分类办理。",
        ),
        AnnualEvent(
            "暖冬围巾编织",
            WILLOW,
            "南湖村儿童之家",
            (1, 15),
            48,
            "村里的编织能手现场教学，带领妇女为留守儿童赶织围巾和手套。"
            "成品附上手写的祝福卡片，由各村妇联执委在寒假前送到孩子家中。",
        ),
        AnnualEvent(
            "救助政策咨询会",
            STONE,
            "石桥村居家养老站",
            (1, 22),
            73,
            "工作人员讲解低收入妇女“两癌”救助的申请条件和办理流程，现场帮助填写申请表。"
            "对材料不全的家庭，列出补办清单并约定上门时间。",
        ),
    ),
    "妇女创业就业": (
        AnnualEvent(
            "春风行动女性专场招聘会",
            COUNTY,
            "柯桥区市民广场",
            (2, 26),
            320,
            "纺织、家政和养老服务企业到场招聘，并为需要接送孩子的妇女提供弹性工时岗位。"
            "现场设有咨询台，解答劳动合同和生育保险方面的问题。",
        ),
        AnnualEvent(
            "农产品直播带货课堂",
            STONE,
            "古井村文化礼堂",
            (1, 12),
            56,
            "返乡创业的女店主从选品、拍摄讲到包装发货，学员用自家的笋干和茶叶上机试播。"
            "课后建立了交流群，由讲师继续解答开店中遇到的问题。",
        ),
        AnnualEvent(
            "创业贷款对接会",
            TOWN,
            "青禾镇便民服务中心",
            (2, 24),
            42,
            "银行客户经理介绍创业担保贷款的额度、贴息和申请材料，与民宿、家庭农场的女负责人逐一面谈。"
            "有意向的经营户当场预约了实地评估。",
        ),
    ),
    "妇女健康": (
        AnnualEvent(
            "“两癌”防治知识讲座",
            TOWN,
            "青禾镇文化长廊",
            (2, 25),
            128,
            "妇幼保健院医生讲解宫颈癌、乳腺癌的早期症状，用模型示范自查方法。"
            "各村妇联同步登记适龄妇女的筛查意向，告知检查时间和注意事项。",
        ),
        AnnualEvent(
            "女职工心理减压沙龙",
            COUNTY,
            "柯桥区妇女之家",
            (1, 18),
            45,
            "心理咨询师通过绘画和呼吸练习，引导女职工认识压力、表达情绪。"
            "大家交流了兼顾工作与照料家人的办法，有需要的另行预约个别咨询。",
        ),
        AnnualEvent(
            "孕产妇保健课堂",
            WILLOW,
            "柳岸镇便民服务中心",
            (1, 10),
            38,
            "助产士讲解孕期营养、产后恢复和新生儿护理，指导准爸爸练习抱婴和换尿布。"
            "卫生院为到场的孕妇核对了产检安排，并留下随访联系方式。",
        ),
    ),
    "基层妇联建设": (
        AnnualEvent(
            "村妇联执委述职交流会",
            STONE,
            "白石镇文化礼堂",
            (1, 6),
            52,
            "各村妇联执委汇报联系妇女群众和领办实事的情况，接受妇女代表评议。"
            "会上梳理了走访中反映较多的托育、就业问题，明确了跟进人员。",
        ),
        AnnualEvent(
            "妇女议事会",
            WILLOW,
            "长塘村儿童之家",
            (1, 20),
            36,
            "妇女代表围绕村道照明、校门口接送秩序和红白事简办展开讨论。"
            "议定的建议书面提交村委会，办理结果在村务公开栏向村民反馈。",
        ),
        AnnualEvent(
            "妇女之家开放日",
            TOWN,
            "溪南村妇女之家",
            (2, 27),
            90,
            "村民参观图书角、调解室和手工坊，了解妇女之家的开放时间和服务内容。"
            "工作人员现场征集活动需求，据此排出了春季的课程和值班表。",
        ),
    ),
}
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
