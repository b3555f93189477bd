"""The work report states what happened, and keeps what was typed.

``call(path, body)`` calls the API of the 2026 report as the village's coordinator on 5 January
2027. ``item`` is a plan item in the chapter 关爱服务, with two sessions for 384 people.
``talk(title, guests)`` is the event of a one-session activity in March.
"""

from datetime import UTC, datetime

import pytest

from services.registers.core.figures.domain.figures import TRAINING
from services.registers.core.figures.store.recount import count_logged_classes
from shared.contracts.hours_rewards import HonourAwarded
from shared.storage.format import Migration
from tests.integration.registers.work_reports.draft_helpers import (
    call,
    item,
    paragraphs,
    talk,
    tick_shortfalls,
    word_lines,
)
from tests.integration.registers.work_reports.true_report_helpers import enter
from tests.support.migrations import check_migration
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event
from tests.unit.registers.sample_events import volunteers as contracts

__all__ = ["call", "item"]
pytestmark = pytest.mark.usefixtures("item")
TASK = {"organisation_id": VILLAGE, "year": 2026, "first_month": 1, "last_month": 12}
TYPED = "全年累计放贷727.32万元。"


def test_logged_classes_count_once_as_training(call, deliver):
    body = {**TASK, "title": "技能提升", "courses": 2, "learners": 100}
    key = call("/api/v1/tasks", body, status=201)["task_id"]
    held = [("插花", 60, "技能培训"), ("育婴师培训班（二期）", 50, "文化")]
    deliver([talk(title, guests, kind=kind, belongs_to=[key]) for title, guests, kind in held] * 2)
    deliver([talk("培训基地揭牌仪式", 9, kind="技能培训"), talk("培训需求调研", 9, kind="文化")])
    rows = paragraphs(call())
    assert rows[key]["text"].endswith("等培训2期，参训110人次，完成全年计划。")
    assert "开展活动4场，402人次参加；举办培训2期" in rows["held"]["text"]
    assert not any("courses" in name for name in rows)
    deliver([talk("插花", 60, kind="技能培训", belongs_to=[key], revision=2, voided=True)])
    deliver([talk("电商培训班", 7)])
    assert "举办培训2期，参训57人次" in paragraphs(call())["held"]["text"]


def test_the_upgrade_counts_classes_logged_earlier(deliver, store, make_database):
    deliver([talk("家政培训班", 60)])
    rows = store.database["lines"]
    expected = list(rows.find({"kind": "logged"}).sort("_id"))
    rows.delete_many({"kind": "logged"})
    rows.update_many({}, {"$pull": {"ids": TRAINING}})  # which a later migration adds
    before = {name: list(store.database[name].find()) for name in ("lines", "activities")}
    after = check_migration(make_database("old"), Migration(5, "", count_logged_classes), before)
    assert [row["what"] for row in expected] == ["course", "learner"]
    assert [row for row in after["lines"] if row.get("kind") == "logged"] == expected


def test_moved_in_teams_count_as_founded_only_in_their_stated_year(call, deliver):
    """The fixture's own team was created in 2026."""
    team = {"organisation_id": VILLAGE, "status": "active"}
    deliver(
        [
            event(contracts.TeamChanged, **team, team_id=f"{number:024}", founded_on=founded_on)
            for number, founded_on in enumerate(("2015-03", "", "2026-02-01"))
        ]
    )
    assert "新成立服务队2支，现有4支" in paragraphs(call())["teams"]["text"]
    assert "新成立服务队1支" in paragraphs(call("/api/v1/reports/2015"))["teams"]["text"]


def test_typed_text_and_its_figures_outlive_a_cancelled_item(call, item, app, visitor):
    call("/sentences", {"name": item, "text": TYPED + "共{{助老行动·场次}}场。"})
    call(f"/api/v1/tasks/{item}/drop", {"reason": "并入其他工作"})
    call("/sentences", {"name": item, "text": paragraphs(call())[item]["template"]})
    lines = word_lines(call)
    assert lines[lines.index("一、关爱服务") + 1] == TYPED + "共2场。"
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/report/2026")
    assert "已不在本期" in page.html.select_one(f"#sentence-{item}").text


def test_typed_text_outlives_a_record_that_is_gone(call, item, store):
    call("/sentences", {"name": item, "text": TYPED})
    call("/sections", {"name": "other", "left": True})
    store.database["tasks"].delete_one({"_id": item})
    call("/sentences", {"name": item, "text": paragraphs(call())[item]["template"]})
    assert any(line.endswith(TYPED) for line in word_lines(call))


def test_the_successor_reads_a_merged_villages_draft(call, deliver):
    call("/sentences", {"text": TYPED})
    url = f"?organisation_id={VILLAGE}"
    assert TYPED not in str(call(url, at=TOWN_PATH))
    village = {"organisation_id": VILLAGE, "path": VILLAGE_PATH, "level": "village"}
    merged = {"status": "closed", "successor_id": TOWN, "revision": 9}
    deliver([event(contracts.OrganisationChanged, **village, **merged)])
    assert TYPED in str(call(url, at=TOWN_PATH))


def test_no_verb_is_put_before_a_title(call, deliver):
    titles = ("制定镇妇联培训方案", "着力为返乡妇女提供就业服务", "邀请专家作报告")
    for title in titles:
        call("/api/v1/tasks", {**TASK, "title": title, "year": 2027}, status=201)
        key = call("/api/v1/tasks", {**TASK, "title": title}, status=201)["task_id"]
        deliver([talk(title, 5, belongs_to=[key])])
    text = "".join(word_lines(call))
    verbs = ("开展", "实施", "推进", "组织", "举办", "组织了", "开展了")
    assert [verb + title for verb in verbs for title in titles if verb + title in text] == []


def test_a_category_is_a_theme_unless_it_is_the_default(call, deliver):
    for kind in ("文艺", "志愿服务"):
        deliver([talk(f"{kind}{name}", 10, kind=kind) for name in ("晚会", "比赛")])
    texts = [row["text"] for row in paragraphs(call()).values() if "晚会" in row["text"]]
    assert [text[:7] for text in texts] == ["开展文艺活动。", "开展各类活动。"]


def test_parents_schools_are_reported_without_what_their_rooms_held(call, deliver):
    school = {
        "title": "村家长学校",
        "type": "school",
        "organisation_id": VILLAGE,
        "address": "礼堂",
    }
    key = call("/api/v1/places", school, status=201)["place_id"]
    deliver([talk("家教课", 40, datetime(2027, 1, 2, tzinfo=UTC), place_id=key)])
    rows = paragraphs(call("/api/v1/reports/2027")).values()
    [text] = [row["text"] for row in rows if "家长学校1所" in row["text"]]
    assert "40" not in text


def test_an_imported_activity_with_only_a_year_is_given_no_month(call, deliver):
    dates = {"shifts": [], "held_at": "2026-01-01T00:00:00.000+00:00", "held_in": "2026"}
    deliver([talk("旧台账晚会", 10, kind="文艺", status="closed", **dates)])
    assert "年内" in next(line for line in word_lines(call) if "旧台账晚会" in line)


def test_honours_are_listed_by_level_and_title(call, deliver):
    honours = [("优秀志愿者", "county"), ("三八红旗手", "province"), ("优秀志愿者", "county")]
    common = {"date": "2026-03-08", "unit": "妇联"}
    deliver(
        [
            event(HonourAwarded, **common, honour_id=f"{number:024}", title=title, level=level)
            for number, (title, level) in enumerate(honours)
        ]
    )
    assert paragraphs(call())["honours"]["text"] == (
        "一年来，1名志愿者被妇联评为“三八红旗手”，2名志愿者被妇联评为“优秀志愿者”。"
    )


def test_the_report_states_progress_towards_a_target_in_an_indicator(call):
    goal = {"indicator": "screened", "amount": 800}
    for year in (2026, 2027):
        body = {**TASK, "year": year, "title": "两癌筛查", "chapter": "妇女健康"}
        key = call("/api/v1/tasks", body, status=201)["task_id"]
        call(f"/api/v1/tasks/{key}/targets", {"targets": [goal]}, method="PUT")
    entry = {"organisation_id": VILLAGE, "fact": "screened", "paper": "卫生院年报"}
    call("/api/v1/reported", entry | {"number": 600, "day": "2026-12-31"}, status=201)
    text = "".join(row["text"] for row in paragraphs(tick_shortfalls(call)).values())
    assert "两癌筛查。据有关单位统计，两癌普查600人次。" in text
    assert "两癌普查目标为800人次，实际600人次" in text
    assert "75%" not in text
    assert "全年计划两癌普查达到800人次" in text


def add_target(call, indicator, amount):
    key = call("/api/v1/tasks", {**TASK, "title": "夯实基础"}, status=201)["task_id"]
    body = {"targets": [{"indicator": indicator, "amount": amount}]}
    call(f"/api/v1/tasks/{key}/targets", body, method="PUT")
    return key


@pytest.mark.parametrize("edit", [{"left": True}, {"text": "另行报告。"}])
def test_a_figure_returns_to_its_topic_when_its_item_no_longer_states_it(call, edit):
    key = add_target(call, "screened", 800)
    enter(call, screened=600)
    report = tick_shortfalls(call)
    assert not any("others" in name for name in paragraphs(report))
    assert "两癌普查600人次。" in [row["text"] for row in report["sentences"]]
    rows = paragraphs(call("/sentences", {"name": key, **edit}))
    assert "600人次" in rows["other-others-teams"]["text"]
    assert "实际600人次" in rows[f"missed-{key}"]["text"]


def test_a_rate_falls_short_by_percentage_points(call, app, visitor):
    body = {"title": "妇女之家覆盖率", "unit": "%", "kind": "stock", "organisation_id": VILLAGE}
    rate = call("/api/v1/indicators", body, status=201)["indicator_id"]
    key = add_target(call, rate, 90)
    enter(call, **{rate: 72})
    tick_shortfalls(call)
    text = "".join(word_lines(call))
    assert "妇女之家覆盖率目标为90%，实际72%。" in text
    assert "80%" not in text
    browser = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)])
    for path in (f"tasks/{key}", "plan/2026", "plan/2026/table", "plan/2026/assessment"):
        browser.get(f"/desk/{path}").mustcontain("18个百分点", no="18%")


def test_the_reports_own_rates_measure_targets_without_revealing_small_numbers(call):
    text = "2026年工作计划\n一、做好信访接待\n来信来访处理率达到97%以上。\n二、建强组织\n"
    body = {"organisation_id": VILLAGE, "year": 2026, "text": text + "两新组织妇联组建率达到90%。"}
    targets = call("/api/v1/plans/drafts", body, status=201)["targets"].values()
    assert [row["measure"] for row in targets] == ["handled_rate", "units_rate"]
    key = add_target(call, "handled_rate", 97)

    def reached(at=VILLAGE_PATH):
        items = call(f"/api/v1/plans/2026?organisation_id={VILLAGE}", at=at)["items"]
        return next(target["reached"] for row in items for target in row["indicator_targets"])

    enter(call, visits=4)
    assert reached() is None
    enter(call, handled=3)
    assert (reached(), reached(TOWN_PATH)) == (75, None)
    enter(call, handled=42)
    assert reached() is None  # more were handled than received
    enter(call, visits=26, calls=20)
    assert reached() == 90
    assert "处理率90%" in paragraphs(call())[key]["text"]


def test_people_attend_a_meeting_and_a_single_activitys_figure_is_stated_once(call, deliver):
    key = call("/api/v1/tasks", {**TASK, "title": "执委履职", "people": 50}, status=201)["task_id"]
    deliver([talk("六届三次执委会议", 37, belongs_to=[key])])
    deliver([talk("工作推进会", 21, kind="其他"), talk("座谈会（第二场）", 8, kind="其他")])
    report = call()
    rows = [*paragraphs(report).values(), *report["sentences"]]
    text = "".join(row["text"] for row in rows if row["name"] == key or "推进会" in row["text"])
    assert not any(word in text for word in ("受益", "惠及", "服务群众"))
    assert "21人次参加" in text
    assert paragraphs(report)[key]["text"].count("37") == 1


def test_model_venues_are_reported_with_their_levels(call):
    for kind, level in (("women", "city"), ("children", "county"), ("school", "province")):
        venue = {"title": kind, "type": kind, "level": level, "address": "礼堂"}
        call("/api/v1/places", venue | {"organisation_id": VILLAGE}, status=201)
    text = paragraphs(call("/api/v1/reports/2027"))["teams-homes-places-models"]["text"]
    assert text.endswith("建有市级示范妇女之家1个、县级示范儿童之家1个、省级示范家长学校1所。")
