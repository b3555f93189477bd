"""Create the example's work plan, projects and venue, to which its activities are linked.

The example is the fictional sample data that a trial installation starts with.
"""

from deploy.demo.waiting import wait_for
from deploy.example import county
from deploy.example.api_client import ExampleClient
from deploy.example.awards import publish_first_notice
from deploy.example.plan_items import plan_items
from deploy.example.report_records import log_talks, plan_talks

_PROJECT, _PROJECT_KIND = "暖心银龄项目", "助老"
_CALL = {
    "title": "巾帼公益创投",
    "yuan": 200_000,
    "fund": "福利彩票公益金",
    "purpose": "关爱留守儿童、助老、家庭教育。全年滚动申报。",
}
_APPLICATIONS = (
    {
        "title": "“小候鸟”周末课堂",
        "partner": "春风社会工作服务中心",
        "own_yuan": 10_000,
        "budget": "教材和文具 12000\n教师补贴 20000\n场地 8000",
    },
    {
        "title": "巧手妈妈手工坊",
        "partner": "巧手手工艺协会",
        "own_yuan": 2_000,
        "budget": "材料 15000\n展销 5000",
    },
)
"""The first is signed; the second awaits review."""
_PLACE = "青禾村儿童之家"


def create_plan(cast: ExampleClient) -> None:
    """Create the plan items, projects and venue, and wait for the activities service's replicas."""
    scope = {"organisation_id": cast.units[county.COUNTY]}
    for item in plan_items(cast.today.date()):
        fields = {
            "title": item.title,
            "chapter": item.chapter,
            "weight": item.weight,
            "year": item.year,
            "first_month": item.first_month,
            "last_month": item.last_month,
            **{name: target.wanted for name, target in item.targets.items()},
        }
        task = cast.send("tasks", scope | fields, "coordinator")
        cast.plan_items[item.year, item.kind] = task["task_id"]
    plan_talks(cast)
    body = {
        "title": _PROJECT,
        "starts": f"{cast.at(-86, 0):%Y-%m-%d}",
        "ends": f"{cast.at(90, 0):%Y-%m-%d}",
        "yuan": 50_000,
        "fund": "省级公益创投资金",
        "purpose": "让独居老人每月有人上门、有病有人陪、有难有人帮。",
    }
    project = cast.send("projects", scope | body, "coordinator")["project_id"]
    cast.projects[_PROJECT_KIND] = project
    expense = {
        "reason": "购买血压计和理发工具",
        "yuan": 1_860,
        "day": body["starts"],
        "paper": "00317",
    }
    cast.send("expenses", expense | {"project_id": project}, "coordinator")
    _create_call(cast, {name: f"{body[name]}" for name in ("starts", "ends")})
    place = {
        "organisation_id": cast.units["青禾村妇联"],
        "title": _PLACE,
        "type": "children",
        "address": "青禾镇青禾村文化路12号",
        "point": "29.9971, 120.4763",
        "radius": 100,
        "hours": "周二至周日 8:30–17:00",
        **dict.fromkeys(("sign", "room", "equipped", "posted", "regular"), True),
    }
    cast.places[_PLACE] = cast.send("places", place, "organiser")["place_id"]
    publish_first_notice(cast)
    replicas, expected = cast.databases.activities["cases"], len(cast.plan_items) + 3
    wait_for(lambda: replicas.count_documents({}) >= expected, "the replicas of the plan")
    log_talks(cast)


def finish_last_year(cast: ExampleClient) -> None:
    """Mark last year's items as done, so that they are not listed as overdue."""
    for (year, _), task_id in cast.plan_items.items():
        if year < cast.today.year:
            cast.send(f"tasks/{task_id}/finish", {}, "coordinator")


def _create_call(cast: ExampleClient, days: dict[str, str]) -> None:
    """Create a call for projects and two applications from the town."""
    scope = {"organisation_id": cast.units[county.COUNTY], "starts": days["starts"]}
    until = {"apply_by": f"{cast.at(30, 0):%Y-%m-%d}"}
    call = cast.send("calls", _CALL | scope | until, "coordinator")["call_id"]
    scope = {"organisation_id": cast.units[county.TOWN], "call_id": call}
    first, _ = [
        cast.send("applications", application | days | scope, "organiser")["application_id"]
        for application in _APPLICATIONS
    ]
    cast.send(f"applications/{first}/judge", {"verdict": "judged"}, "coordinator")
    cast.send(f"applications/{first}/sign", {"number": f"{cast.at(-86, 0).year}-01"}, "coordinator")
