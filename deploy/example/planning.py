"""Create the example's work plan and projects, to which its activities are linked.

The plan's months and targets fit the activities on any start date.
"""

from dataclasses import dataclass
from datetime import date, timedelta
from itertools import groupby
from typing import NamedTuple

from deploy.county.waiting import wait_for
from deploy.example import county, programme
from deploy.example.early_history import early_activities, first_day
from deploy.example.programme import ActivityScript
from deploy.example.state import ExampleCounty
from deploy.example.talks import EVENTS_BY_KIND, TALK_KIND, TALKS
from shared.contracts.activity_fields import CLASS


class Heading(NamedTuple):
    """The parts of a plan item that are the same in every year."""

    title: str
    chapter: str
    weight: int


_CARE = "关爱“一老一小”"
_RIGHTS = "妇女权益与发展"
_FAMILY = "家庭文明建设"
_ITEMS = {  # by the kind of activity that counts towards the item
    "关爱儿童": Heading("困境儿童关爱行动", _CARE, 20),
    "助老": Heading("邻里助老服务", _CARE, 15),
    "法律援助": Heading("反家暴普法宣传", _RIGHTS, 15),
    "技能培训": Heading("妇女技能培训", _RIGHTS, 10),
    "环境保护": Heading("美丽庭院创建", _FAMILY, 10),
    "大型活动": Heading("巾帼志愿服务进村社", _FAMILY, 10),
}
_COUNTS_AS = {"文化体育": "大型活动", "便民服务": "大型活动"}  # kinds without an item of their own
_ANNUAL_ITEMS = {  # the same, for the events of January and February
    "困难家庭帮扶": Heading("新春送温暖行动", _CARE, 5),
    "妇女创业就业": Heading("春风送岗行动", _RIGHTS, 5),
    "妇女健康": Heading("妇女健康宣教", _RIGHTS, 5),
    "基层妇联建设": Heading("村妇联规范化建设", "妇联组织建设", 5),
}
_NEXT_YEAR = {
    "关爱儿童": {"sessions": 50, "people": 600},
    "助老": {"sessions": 24, "volunteers": 40},
    "法律援助": {"sessions": 12, "people": 1_000},
    "技能培训": {"courses": 6, "learners": 90},
    "环境保护": {"sessions": 12},
    "大型活动": {"sessions": 20},
}
_NEXT_YEARS_WEIGHTS = dict(zip(_NEXT_YEAR, (25, 20, 20, 15, 10, 10), strict=True))
_NEXT_YEARS_TEXT = {  # each paragraph, and the kind of its item
    "新的一年，区妇联将把力量用到村和社区，为妇女、儿童和家庭办好六件实事。现制定计划如下。": "",
    "一、关爱“一老一小”": "",
    "为困境儿童开展陪伴阅读、课业辅导等活动50场，服务600人次。寒暑假前逐户了解需求。": "关爱儿童",
    "组织40名志愿者就近结对独居老人，开展助老活动24场，做到每月有人上门。": "助老",
    "二、妇女权益与发展": "",
    "邀请律师进村开展反家暴普法宣传12场，覆盖1000人次，让妇女知道向谁求助。": "法律援助",
    "围绕家政、电商和手工制作举办培训班6期，培训妇女90人次，结业后跟进就业情况。": "技能培训",
    "三、家庭文明建设": "",
    "开展庭院整治活动12场，组织邻里互看互评，带动更多家庭参与。": "环境保护",
    "围绕节庆、文体和便民服务开展志愿活动20场，做到村村有服务。": "大型活动",
    "四、工作要求": "",
    "各镇妇联要结合实际作出安排，活动结束后及时登记。区妇联每季度通报一次进展。": "",
}
_PLANNED_AHEAD = timedelta(days=60)
_MAX_GROWTH = 2  # a few days of January say little about the pace of a quarter
_PROJECT = "暖心银龄项目"
_PROJECT_KIND = "助老"
_PROJECTS_LAST_DAY = 90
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


@dataclass(frozen=True, slots=True)
class Target:
    """A numeric goal and the progress made so far."""

    reached: int
    goal: int


@dataclass(frozen=True, slots=True)
class PlanItem:
    """A work plan item: the targets for one activity category (``kind``) in one year."""

    kind: str
    title: str
    chapter: str
    weight: int
    year: int
    first_month: int
    last_month: int
    targets: dict[str, Target]


def plan_items(today: date) -> list[PlanItem]:
    """Return an item for each kind of activity in each year that has one, and for next year."""
    schedule: dict[tuple[int, str], list[ActivityScript]] = {}
    courses = (programme.COURSE, programme.NEXT_COURSE)
    for script in (
        *(month.script for month in early_activities(today)),
        *programme.saturdays(today),
        *programme.past(today),
        *programme.UPCOMING,
        *courses,
    ):
        year = (today + timedelta(days=script.day)).year
        schedule.setdefault((year, _COUNTS_AS.get(script.kind, script.kind)), []).append(script)
    items = [
        _plan_item(year, kind, scripts, today)
        for (year, kind), scripts in schedule.items()
        if year <= today.year
    ]
    for year in range(first_day(today).year, today.year + 1):
        items += [_annual_item(year, kind, today) for kind in _ANNUAL_ITEMS]
    for kind, goals in _NEXT_YEAR.items():
        title, chapter, _ = _ITEMS[kind]
        targets = {name: Target(0, goal) for name, goal in goals.items()}
        weight = _NEXT_YEARS_WEIGHTS[kind]
        items.append(PlanItem(kind, title, chapter, weight, today.year + 1, 1, 12, targets))
    return items


def _annual_item(year: int, kind: str, today: date) -> PlanItem:
    days = [date(year, *annual.month_and_day) for annual in EVENTS_BY_KIND[kind]]
    targets = {"sessions": Target(sum(day < today for day in days), len(days))}
    return PlanItem(kind, *_ANNUAL_ITEMS[kind], year, 1, max(days).month, targets)


def _plan_item(year: int, kind: str, scripts: list[ActivityScript], today: date) -> PlanItem:
    """Build an item whose goals continue the pace so far, so that it looks on schedule."""
    first = (today + timedelta(days=min(script.day for script in scripts))).replace(day=1)
    last = min(today + _PLANNED_AHEAD, date(year, 12, 31))
    elapsed = min(max((today - first).days, 1) / (last - first).days, 1)

    def target(reached: int, scheduled: int, step: int = 1) -> Target:
        at_this_pace = int(reached * min(1 / elapsed, _MAX_GROWTH)) // step * step
        return Target(reached, max(at_this_pace, scheduled))

    targets = {}
    sessions = [script.day for script in scripts if script.gives == "service"]
    courses = [row.day for row in scripts if row.nature == CLASS]
    for name, days in (("sessions", sessions), ("courses", courses)):
        if days:
            targets[name] = target(sum(day < 0 for day in days), len(days))
    guests = sum(script.guests for script in scripts if _has_results(script))
    if guests:
        targets["people"] = target(guests, 0, step=10)
    return PlanItem(kind, *_ITEMS[kind], year, first.month, last.month, targets)


def _has_results(script: ActivityScript) -> bool:
    return script.title in programme.CLOSED or script.day < programme.FIRST_DAY


def create_early_items(example: ExampleCounty) -> None:
    """Create the plan items of the early history's years."""
    history = early_activities(example.today.date())
    for year in sorted({example.at(month.script.day).year for month in history}):
        _create_items(example, year)
    _wait_for_links(example)


def _create_items(example: ExampleCounty, year: int) -> None:
    """Create a year's plan items, unless they exist."""
    if any(year == item_year for item_year, _ in example.plan_items):
        return
    scope = {"organisation_id": example.county_id}
    for item in (item for item in plan_items(example.today.date()) if item.year == year):
        fields = {
            "title": item.title,
            "chapter": item.chapter,
            "weight": item.weight,
            "year": item.year,
            "first_month": item.first_month,
            "last_month": item.last_month,
            **{name: target.goal for name, target in item.targets.items()},
        }
        task = example.coordinator.post("tasks", scope | fields)
        example.plan_items[item.year, item.kind] = task["task_id"]
    for kind, counted_as in _COUNTS_AS.items():
        example.plan_items[year, kind] = example.plan_items[year, counted_as]


def _wait_for_links(example: ExampleCounty) -> None:
    """Wait until activities can be linked to the plan items, projects and venues."""
    ids = [*{*example.plan_items.values(), *example.projects.values(), *example.venues.values()}]
    replicas = example.databases.activities["cases"]
    query = {"_id": {"$in": ids}}
    wait_for(lambda: replicas.count_documents(query) == len(ids), "the replicas of the plan")


def create_plan(example: ExampleCounty) -> None:
    """Create the remaining plan items and the project, to which activities can then be linked."""
    scope = {"organisation_id": example.county_id}
    for year in (example.today.year, example.today.year + 1):
        _create_items(example, year)
    _plan_talks(example)
    body = {
        "title": _PROJECT,
        "starts": example.date(programme.FIRST_DAY),
        "ends": example.date(_PROJECTS_LAST_DAY),
        "yuan": 50_000,
        "fund": "省级公益创投资金",
        "purpose": "让独居老人每月有人上门、有病有人陪、有难有人帮。",
    }
    project = example.coordinator.post("projects", scope | body)["project_id"]
    example.projects[_PROJECT_KIND] = project
    expense = {
        "reason": "购买血压计和理发工具",
        "yuan": 1_860,
        "day": body["starts"],
        "paper": "00317",
    }
    example.coordinator.post("expenses", expense | {"project_id": project})
    _wait_for_links(example)


def write_next_years_plan(example: ExampleCounty) -> None:
    """Save the text of next year's plan, and put each existing item beside its paragraph."""
    office = example.coordinator
    year = example.today.year + 1
    body = {"organisation_id": example.county_id, "year": year, "text": "\n".join(_NEXT_YEARS_TEXT)}
    draft = office.post("plans/drafts", body)
    office.post(f"plans/drafts/{draft['draft_id']}/save", {"year": year})
    for block, kind in zip(draft["blocks"], _NEXT_YEARS_TEXT.values(), strict=True):
        if kind:
            path = f"plans/{year}/blocks/{block['block_id']}/items"
            item = {"task_id": example.plan_items[year, kind]}
            office.post(f"{path}?organisation_id={example.county_id}", item)


def _plan_talks(example: ExampleCounty) -> None:
    """Add each year's plan item for the talks, with a target that they miss by one."""
    for year, group in groupby((example.at(talk.day) for talk in TALKS), lambda day: day.year):
        months = [day.month for day in group]
        body = {
            "title": "家教巡回讲座",
            "chapter": _FAMILY,
            "organisation_id": example.county_id,
            "year": year,
            "first_month": months[0],
            "last_month": months[-1],
            "sessions": len(months) + 1,
        }
        example.plan_items[year, TALK_KIND] = example.coordinator.post("tasks", body)["task_id"]


def finish_past_items(example: ExampleCounty) -> None:
    """Finish the items whose months have passed, so that they are not listed as overdue."""
    today = example.today.date()
    past = [key for key in example.plan_items if key[1] == TALK_KIND] + [
        (item.year, item.kind)
        for item in plan_items(today)
        if (item.year, item.last_month) < (today.year, today.month)
    ]
    for key in past:
        example.coordinator.post(f"tasks/{example.plan_items[key]}/finish", {})


def create_call(example: ExampleCounty) -> None:
    """Create a call for projects and two applications from the town."""
    days = {"starts": example.date(programme.FIRST_DAY), "ends": example.date(_PROJECTS_LAST_DAY)}
    scope = {"organisation_id": example.county_id, "starts": days["starts"]}
    until = {"apply_by": f"{example.at(30):%Y-%m-%d}"}
    call = example.coordinator.post("calls", _CALL | scope | until)["call_id"]
    scope = {"organisation_id": example.organisations[county.TOWN], "call_id": call}
    first, _ = [
        example.organiser.post("applications", application | days | scope)["application_id"]
        for application in _APPLICATIONS
    ]
    example.coordinator.post(f"applications/{first}/judge", {"verdict": "judged"})
    number = f"{example.at(programme.FIRST_DAY).year}-01"
    example.coordinator.post(f"applications/{first}/sign", {"number": number})
