"""Records for the example's work report: organisers' summaries and logged talks."""

from datetime import timedelta
from itertools import groupby
from typing import NamedTuple

from deploy.example.api_client import ExampleClient
from deploy.example.county import COUNTY, STONE, TOWN, WILLOW
from deploy.example.plan_items import FAMILY

SUMMARIES = {
    "环溪清洁行动": "志愿者分段清理溪岸垃圾和杂草，并向沿岸住户讲解垃圾分类方法。",
    "美丽庭院互评": "各户对照整洁、绿化、家风等标准互看互评，现场交流庭院布置经验。",
    "亲子绘本共读": "志愿者带领家长和孩子同读绘本，示范亲子阅读的方法。",
    "留守儿童心愿行动": (
        "志愿者逐户征集孩子们的微心愿，"
        "将书包、台灯等礼物送到他们手中，并陪同与在外务工的父母视频通话。"
    ),
    "反诈宣传进村口": (
        "志愿者结合身边案例，用方言讲解常见骗局，同时介绍反家庭暴力法和12338妇女维权热线。"
    ),
    "急救知识培训日": "医护人员现场示范心肺复苏和止血包扎，学员分组练习、逐一过关。",
    "健康义诊引导": "志愿者为老年人提供挂号引导和陪诊服务，协助医生测量血压、血糖。",
    "高龄老人入户探访": "志愿者上门了解老人的生活状况，帮助打扫卫生、排查用电隐患。",
    "旧衣捐赠整理": "居民捐赠的衣物经分拣、消毒后，送往敬老院和困难家庭。",
    "家风家训展讲解": "讲解员围绕本地家训和最美家庭事迹，为村民和学生讲述家风故事。",
    "乡村夜市秩序引导": "志愿者在主要路口疏导人流、引导车辆停放，帮助走散的儿童找到家人。",
    "科学家教进乡村": "讲师围绕亲子沟通和习惯养成授课，并就孩子沉迷手机等问题为家长答疑。",
    "家庭教育促进法宣讲": "律师以案释法，讲清父母的监护责任，引导家长依法带娃。",
}


class Talk(NamedTuple):
    """A talk held without volunteers, ``day`` days from today."""

    title: str
    unit: str
    address: str
    day: int
    guests: int


_SERIES = (
    Talk("科学家教进乡村", TOWN, "青禾镇便民服务中心", -150, 186),
    Talk("家庭教育促进法宣讲", STONE, "白石镇文化礼堂", -125, 142),
    Talk("隔代教育课堂", WILLOW, "长塘村儿童之家", -100, 95),
)
TALKS = (
    *(talk._replace(day=talk.day - 365, guests=talk.guests - 20) for talk in _SERIES),
    *_SERIES,
)
_KIND = "家庭教育"


def plan_talks(cast: ExampleClient) -> None:
    """Add each year's plan item for the talks, with a target that they miss by one."""
    for year, group in groupby((cast.at(talk.day, 0) for talk in TALKS), lambda day: day.year):
        months = [day.month for day in group]
        body = {
            "title": "家教巡回讲座",
            "chapter": FAMILY,
            "organisation_id": cast.units[COUNTY],
            "year": year,
            "first_month": months[0],
            "last_month": months[-1],
            "sessions": len(months) + 1,
        }
        cast.plan_items[year, _KIND] = cast.send("tasks", body, "coordinator")["task_id"]


def log_talk(cast: ExampleClient, talk: Talk, kind: str, summary: str) -> None:
    """Log a talk, under the plan item for its kind if there is one."""
    start = cast.at(talk.day, 14)
    task_id = cast.plan_items.get((start.year, kind))
    body = {
        "title": talk.title,
        "kind": kind,
        "organisation_id": cast.units[talk.unit],
        "address": talk.address,
        "belongs_to": [task_id] if task_id else [],
        "start": start.isoformat(),
        "end": (start + timedelta(hours=2)).isoformat(),
        "results": {"guests": talk.guests},
        "summary": summary,
    }
    cast.send("activities/held", body, "coordinator")


def log_talks(cast: ExampleClient) -> None:
    """Log the talks, and finish this year's item so that it is not listed as overdue."""
    cast.all(lambda talk: log_talk(cast, talk, _KIND, SUMMARIES.get(talk.title, "")), TALKS)
    if task_id := cast.plan_items.get((cast.today.year, _KIND)):
        cast.send(f"tasks/{task_id}/finish", {}, "coordinator")
