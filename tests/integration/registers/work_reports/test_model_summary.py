"""A town's year, entered with the forms' defaults, reads like a summary that an office wrote.

``call(path, body)`` calls the API of the 2026 report as the town's coordinator on 5 January 2027.
"""

from datetime import UTC, date, datetime, timedelta
from functools import partial

import pytest

from services.registers.store import Store
from shared.contracts.hours import StarReached
from shared.contracts.hours_rewards import HonourAwarded
from shared.ids import id_from
from tests.integration.registers.desks import KEYS
from tests.integration.registers.work_reports.draft_helpers import call, paragraphs, tick_shortfalls
from tests.unit.registers.sample_events import (
    TOWN,
    TOWN_PATH,
    activity,
    attendance,
    credit,
    event,
    shift,
    volunteers,
)

__all__ = ["call"]
pytestmark = pytest.mark.slow
EARLIER = datetime(2024, 3, 1, tzinfo=UTC)
PLAN = """云溪镇妇联2026年工作计划
一、建强组织阵地
1.用好妇女儿童之家。
2.壮大巾帼志愿队伍。全年志愿服务不少于600小时。
二、服务妇女发展
1.促进就业创业。
2.抓好技能培训。举办技能培训班2期。
三、做实维权关爱
1.加强普法维权。
2.关爱困难妇女儿童。"""
NEXT_PLAN = """云溪镇妇联2027年工作计划
一、重点工作
1.壮大巾帼志愿队伍。在石桥村组建服务队，全年志愿服务不少于800小时。
2.用好妇女儿童之家。暑期增设周末值班。
3.抓好技能培训。举办育婴、电商培训班2期。
4.关爱困难妇女儿童。对单亲母亲每季度走访一次。"""
TARGETS = {
    "壮大巾帼志愿队伍": [
        {"indicator": "hours", "amount": 600},
        {"indicator": "team_villages", "amount": 4},
    ]
}
SUMMARY = """\
2026年，在镇党委和县妇联指导下，镇妇联开展活动6场，服务群众742人次；举办培训1期，走访困难家庭6户；
  16名志愿者累计服务698小时，比上年增加88小时。现将全年工作总结如下。
一、建强组织阵地
一是用好妇女儿童之家。每周二、周五下午安排志愿者值班，全年值班97天，16人轮流到岗，累计服务582小时。
二是壮大巾帼志愿队伍。新成立服务队1支，现有3支，覆盖4个村中的3个；新增志愿者4名，
  2人获评星级志愿者。志愿服务时长超过全年600小时的目标。7月，12名志愿者参加“美丽庭院”环境整治；
  10月，10名志愿者到镇敬老院开展重阳节敬老服务，为老人理发、量血压，服务群众120人次。
二、服务妇女发展
一是促进就业创业。2月，会同镇劳动保障所举办女性专场招聘会，260人次参加，12家企业提供岗位135个，
  41人当场达成意向。
二是抓好技能培训。4月举办家政技能培训班，46人次参训，9名学员与家政公司签约。
三、做实维权关爱
一是加强普法维权。开展“三八”普法宣传、反家暴宣传2场，服务群众330人次，发放宣传资料300份。
  全年接到妇女求助2件，均已办结。
二是关爱困难妇女儿童。入户走访困难家庭12次，慰问4人次，送去慰问金2000元。
  6月，在镇中心小学开展“六一”关爱活动，为32名留守儿童送去书包和图书。
一年来，1名志愿者被平川县妇联评为“最美巾帼志愿者”。
四、存在的问题
一是石桥村尚未建立服务队。
二是培训计划举办2期，实际举办1期。
三是值班骨干年龄偏大，年轻志愿者较少。
五、2027年工作打算
一是壮大巾帼志愿队伍。在石桥村组建服务队，全年志愿服务不少于800小时。
二是用好妇女儿童之家。暑期增设周末值班。
三是抓好技能培训。举办育婴、电商培训班2期。
四是关爱困难妇女儿童。对单亲母亲每季度走访一次。
恳请县妇联在培训师资上给予支持。"""
"""An indented line continues the paragraph above."""


@pytest.fixture
def store(store):
    return Store(store.database, KEYS)


@pytest.fixture
def town(call, deliver):
    """Replicate the town and its four villages, and return its coordinator's client."""
    units = {TOWN_PATH: ("云溪镇妇联", "town")}
    for name in ("上坪村", "河口村", "青山村", "石桥村"):
        units[f"{TOWN_PATH}{id_from(name)}/"] = (name, "village")
    deliver(
        [
            event(
                volunteers.OrganisationChanged,
                organisation_id=path.split("/")[-2],
                path=path,
                name=name,
                level=level,
                status="active",
                at=EARLIER,
            )
            for path, (name, level) in units.items()
        ]
    )
    return partial(call, at=TOWN_PATH)


def import_plan(town, year, text):
    """Accept all that the review proposes, and return the items' ids by title."""
    body = {"organisation_id": TOWN, "year": year, "text": text}
    draft = town("/api/v1/plans/drafts", body, status=201)
    choices = {
        "items": {key: {"title": row["title"]} for key, row in draft["items"].items()},
        "targets": {
            key: {"amount": row["amount"], "measure": row["measure"]}
            for key, row in draft["targets"].items()
            if row["measure"]
        },
    }
    url = f"/api/v1/plans/drafts/{draft['draft_id']}/save"
    town(url, {"year": year, "whole_year": True, **choices})
    return {row["title"]: row["task_id"] for row in town(f"/api/v1/plans/{year}")["items"]}


def held(name, start, guests, people, minutes, goods=(), **data):
    """Build an activity at which each of ``people`` served for ``minutes``."""
    here = {"organisation_path": TOWN_PATH}
    results = {"guests": guests, "goods": dict(goods), "fen": 0}
    defaults = {"title": name, "kind": "志愿服务", "address": "", "co_hosts": []}
    events = [activity(name, start, results=results, **here, **(defaults | data))]
    for person in map(str, people):
        events += [attendance(name, start, person, **here), credit(name, start, person, minutes)]
    return events


def in_month(month, year=2026):
    return datetime(year, month, 10, 1, tzinfo=UTC)


def duty(links):
    days = (date(2026, 1, 1) + timedelta(days=number) for number in range(365))
    events = []
    for number, day in enumerate([day for day in days if day.weekday() in (1, 4)][:97]):
        name = f"duty{number}"
        start = datetime(day.year, day.month, day.day, 6, tzinfo=UTC)
        data = {"duty_id": "d" * 24, "staffed_shift_ids": [shift(name, start)], "belongs_to": links}
        pair = (2 * number % 16, 2 * number % 16 + 1)
        events += held(name, start, 0, pair, 180, title="妇女儿童之家值班", **data)
    return events


def enter_year(town, deliver, store, items):
    def under(title):
        return [items[title]] if items else []

    fair = {
        "co_hosts": ["镇劳动保障所"],
        "summary_excerpt": "12家企业提供岗位135个，41人当场达成意向",
    }
    law = {"belongs_to": under("加强普法维权"), "goods": {"宣传资料": 150}}
    team = {"belongs_to": under("壮大巾帼志愿队伍")}
    care = {"address": "镇敬老院", "summary_excerpt": "为老人理发、量血压"}
    children = {"address": "镇中心小学", "summary_excerpt": "为32名留守儿童送去书包和图书"}
    children["belongs_to"] = under("关爱困难妇女儿童")
    course = {"belongs_to": under("抓好技能培训"), "summary_excerpt": "9名学员与家政公司签约"}
    honour = {"title": "最美巾帼志愿者", "unit": "平川县妇联", "date": "2026-12-05"}
    deliver(
        [
            *held("去年", in_month(5, 2025), 0, range(61), 600),
            *duty(under("用好妇女儿童之家")),
            *held(
                "女性专场招聘会",
                in_month(2),
                260,
                range(5),
                120,
                **fair,
                belongs_to=under("促进就业创业"),
            ),
            *held("“三八”普法宣传", in_month(3), 180, range(5), 180, **law),
            *held("反家暴宣传", in_month(11), 150, range(5), 180, **law),
            *held("“六一”关爱活动", in_month(6), 32, range(5), 180, **children),
            *held("“美丽庭院”环境整治", in_month(7), 0, range(12), 180, **team),
            *held("重阳节敬老服务", in_month(10), 120, range(10), 150, **team, **care),
            *held("家政技能培训班", in_month(4), 46, (), 0, **course),
            event(HonourAwarded, **honour, level="county"),
            *(
                event(
                    volunteers.TeamChanged,
                    team_id=id_from("team", name),
                    organisation_id=id_from(name),
                    organisation_path=f"{TOWN_PATH}{id_from(name)}/",
                    status="active",
                    at=founded,
                )
                for name, founded in (
                    ("上坪村", EARLIER),
                    ("河口村", EARLIER),
                    ("青山村", in_month(5)),
                )
            ),
            *(
                event(
                    volunteers.VolunteerRegistered,
                    volunteer_id=id_from(name),
                    organisation_path=TOWN_PATH,
                )
                for name in "0123"
            ),
        ]
    )
    deliver([event(StarReached, volunteer_id=id_from(name), star=1) for name in "01"])
    store.database.people.insert_one({"_id": "0" * 24, "status": "active"})
    for number, name in enumerate(("王芳", "李梅", "张兰", "刘英", "陈霞", "杨红")):
        family = {"name": name, "types": ["low_income"], "consent": "self", "organisation_id": TOWN}
        link = {"family_id": town("/api/v1/families", family, status=201)["family_id"]}
        for day in ("2026-05-11", "2026-12-11"):
            town("/api/v1/visits", link | {"outcome": "seen", "day": day}, status=201)
        if number < 4:
            town("/api/v1/gifts", link | {"kind": "gift", "cash": 500, "day": day}, status=201)
    for fact, number in (("visits", 1), ("calls", 1), ("handled", 2)):
        entry = {"organisation_id": TOWN, "fact": fact, "number": number, "day": "2026-12-31"}
        town("/api/v1/reported", entry | {"paper": "信访登记簿"}, status=201)


def lines_of(report):
    return [
        line
        for section in report["sections"]
        if section["paragraphs"]
        for line in (
            section["heading"],
            *(row["marker"] + row["text"] for row in section["paragraphs"]),
        )
        if line
    ]


def test_a_towns_summary_follows_its_plan(town, deliver, store):
    items = import_plan(town, 2026, PLAN)
    for title, targets in TARGETS.items():
        town(f"/api/v1/tasks/{items[title]}/targets", {"targets": targets}, method="PUT")
    import_plan(town, 2027, NEXT_PLAN)
    enter_year(town, deliver, store, items)
    boxes = {
        "opening": "在镇党委和县妇联指导下",
        "problems": "三是值班骨干年龄偏大，年轻志愿者较少",
        "closing": "恳请县妇联在培训师资上给予支持",
    }
    tick_shortfalls(town)
    report = town("", {"boxes": boxes}, method="PATCH")
    for figure in (figure for row in paragraphs(report).values() for figure in row["figures"]):
        source = town(figure["lines"])
        if not figure["name"].endswith(("difference", "goal")):
            assert source["value"] == figure["value"], figure
    assert lines_of(report) == SUMMARY.replace("\n  ", "").splitlines()
    assert lines_of(town("?half=1"))[-4:] == [
        "四、下半年工作打算",
        "一是继续用好妇女儿童之家，促进就业创业，加强普法维权，关爱困难妇女儿童。",
        "二是壮大巾帼志愿队伍。全年志愿服务不少于600小时。下半年还需开展志愿服务248小时。",
        "三是抓好技能培训。全年举办技能培训班2期。下半年还需举办培训1期。",
    ]


def test_a_year_without_a_plan_has_the_fixed_headings(town, deliver, store):
    enter_year(town, deliver, store, {})
    lines = lines_of(town())
    assert [line for line in lines if line[1] == "、"] == [
        "一、活动开展情况",
        "二、维权服务与关爱帮扶",
        "三、组织、阵地和队伍建设",
    ]
    assert lines[2].startswith("一是坚持志愿值班。妇女儿童之家每周二、周五下午安排志愿者值班，")
    assert lines[3].startswith("二是开展各类活动。2月，会同镇劳动保障所举办女性专场招聘会，")
    assert lines_of(town("/api/v1/reports/2024"))[-1] == "新成立服务队2支，覆盖4个村中的2个。"


def test_villages_that_were_typed_in_later_are_not_left_out_of_the_coverage(town, deliver, store):
    enter_year(town, deliver, store, {})
    key = id_from("village typed in later")
    unit = {"organisation_id": key, "path": f"{TOWN_PATH}{key}/", "name": "桃源村妇联"}
    typed_at = EARLIER.replace(year=2025)
    changed = volunteers.OrganisationChanged
    deliver([event(changed, **unit, level="village", status="active", at=typed_at)])
    assert lines_of(town("/api/v1/reports/2024"))[-1] == "新成立服务队2支，覆盖2个村。"
