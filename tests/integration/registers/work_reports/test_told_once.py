"""What is counted is told, once: repeats, parts of a total, imported duty hours and expenses."""

import pytest

from tests.integration.registers.office_records import PROJECT
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    call,
    item,
    paragraphs,
    talk,
)
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import VILLAGE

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
