"""What is counted is told, once: repeats, parts of a total, imported duty hours and expenses."""

import pytest

from shared.contracts.hours_imports import EarlierHoursCredited
from shared.ids import id_from
from tests.integration.registers.office_records import PROJECT
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
)
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN_PATH, VILLAGE

__all__ = ["call", "item"]

pytestmark = pytest.mark.usefixtures("item")


def whole_text(report):
    return "".join(row["text"] for row in paragraphs(report).values())


def test_a_named_activity_is_marked_as_part_of_its_total(call, deliver, item):
    deliver([talk("探访", 10, belongs_to=[item])])
    assert "完成全年计划。其中，3月，在礼堂开展义诊" in paragraphs(call())[item]["text"]


def test_activities_of_one_title_are_counted_together(call, deliver):
    results = {"guests": 5, "goods": {}, "fen": 0}
    deliver(
        [
            sample_events.activity(f"river{number}", MARCH, title="河道清洁", results=results)
            for number in range(10)
        ]
    )
    text = whole_text(call())
    assert "3月开展河道清洁10场。" in text
    assert text.count("河道清洁") == 1


def test_activities_without_a_sentence_are_counted_at_the_end(call, deliver):
    deliver([talk(f"{name}宣传", 90 - index) for index, name in enumerate("甲乙丙丁戊己庚辛壬癸")])
    assert "还开展戊宣传、己宣传、庚宣传、辛宣传等活动6场。" in whole_text(call())


def test_a_projects_expenses_are_told_even_without_activities(call):
    key = call("/api/v1/projects", PROJECT | {"organisation_id": VILLAGE}, status=201)["project_id"]
    expense = {"project_id": key, "reason": "场地布置", "yuan": 300, "day": "2026-03-05"}
    call("/api/v1/expenses", expense | {"paper": "0012"}, status=201)
    assert "全年支出300元" in paragraphs(call())[key]["text"]


def test_imported_hours_on_duty_are_told_as_such(call, deliver):
    entries = [
        {"journal_id": f"{id_from(title)}-000", "date": "2026-06", "title": title, "minutes": 3000}
        for title in ("妇女之家值班", "河道清洁")
    ]
    deliver([sample_events.event(EarlierHoursCredited, entries=entries)])
    assert "全年1名志愿者参加值班，值班时长50小时。" in whole_text(call())


def test_the_largest_activity_is_named_whatever_its_category(call, deliver):
    small = [talk(f"{name}宣传", 10, kind="志愿服务") for name in "甲乙丙丁戊己庚辛"]
    deliver([*small, talk("健步走", 300, kind="文体")])
    assert "“健步走”活动，服务群众300人次" in whole_text(call())


def test_money_has_one_name_in_a_support_visit_and_in_the_total(call, deliver):
    def visit(title, fen, **data):
        results = {"guests": 20, "goods": {}, "fen": fen}
        return talk(title, 20, nature="support_visit", results=results, **data)

    body = {"title": "送温暖", "organisation_id": VILLAGE, "first_month": 1, "last_month": 12}
    key = call("/api/v1/tasks", body | {"year": 2026}, status=201)["task_id"]
    deliver([visit("春节慰问", 400_000, belongs_to=[key]), visit("六一慰问", 100_000)])
    text = whole_text(call())
    assert "发放慰问金4000元" in text
    assert "全年累计慰问40人次，共送去慰问金5000元" in text


def test_the_opening_says_when_it_counts_lower_organisations(call):
    assert "年，村妇联开展活动2场" in whole_text(call())
    assert "年，全镇各级妇联开展活动2场" in whole_text(call(at=TOWN_PATH))


def test_repeats_of_one_title_do_not_suggest_other_activities(call, deliver):
    body = {"title": "美化村庄", "organisation_id": VILLAGE, "first_month": 1, "last_month": 12}
    key = call("/api/v1/tasks", body | {"year": 2026}, status=201)["task_id"]
    deliver([talk(name, 5, title="入户指导", belongs_to=[key]) for name in "甲乙丙"])
    assert "开展“入户指导”活动3场" in paragraphs(call())[key]["text"]


def test_a_list_of_activities_is_in_the_order_of_their_months(call, deliver):
    body = {"title": "理论宣讲", "organisation_id": VILLAGE, "first_month": 1, "last_month": 12}
    key = call("/api/v1/tasks", body | {"year": 2026}, status=201)["task_id"]
    deliver(
        [
            talk(f"{name}宣讲", month * 10, MARCH.replace(month=month), belongs_to=[key])
            for name, month in (("春季", 3), ("夏季", 6), ("秋季", 9))
        ]
    )
    assert "春季宣讲、夏季宣讲、秋季宣讲" in paragraphs(call())[key]["text"]


def test_a_lower_committee_is_not_told_as_the_offices_own(call):
    term = {"organisation_id": VILLAGE, "ordinal": 3, "starts": "2025-09-01", "ends": "2030-08-31"}
    term_id = call("/api/v1/committee-terms", term, status=201)["committee_term_id"]
    member = {"term_id": term_id, "name": "孙丽", "post": "member"}
    call("/api/v1/committee-members", member, status=201)
    assert "现有执委1名" in whole_text(call())
    assert "各级妇联现有" not in whole_text(call())
    assert "各级妇联现有执委1名" in whole_text(call(at=TOWN_PATH))
