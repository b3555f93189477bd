"""The sentences on a plan item and its activities, and the numbers of headings."""

from collections import defaultdict
from dataclasses import replace

from services.registers.planning.plans.domain import Progress
from services.registers.reporting.work_reports.domain.material import (
    LABELS,
    Highlight,
    PlanItem,
    target_facts,
)
from services.registers.reporting.work_reports.domain.outline import Section, add_numbering
from services.registers.reporting.work_reports.domain.pieces import Number, render_text
from services.registers.reporting.work_reports.domain.prose.opening import opening_paragraphs
from services.registers.reporting.work_reports.domain.prose.outlook import outlook_paragraphs
from services.registers.reporting.work_reports.domain.prose.plan_items import plan_item_paragraph
from services.registers.reporting.work_reports.domain.prose.writer import Writer
from services.registers.reporting.work_reports.domain.yearly import plan_item_sentence
from tests.unit.registers.work_reports.topics_helpers import MATERIAL

ITEM = PlanItem(
    id="i",
    title="助老",
    chapter="",
    last_month=12,
    is_done=False,
    is_due=True,
    targets=[],
)
ACTIVITY = Highlight(
    id="a",
    title="义诊",
    host="",
    co_hosts=[],
    location="",
    first_month=3,
    last_month=3,
    is_course=False,
    nature="service",
    excerpt="",
)


def write(values, language="zh", item=ITEM, activities=()):
    clauses = plan_item_sentence("i", item.title, ("资料",)).by_figure_name
    numbers = {
        name: Number(value, "") for name, value in (dict.fromkeys(clauses, 0) | values).items()
    }
    writer = Writer(replace(MATERIAL, highlights={"i": activities}), clauses, numbers, language)
    paragraph = plan_item_paragraph(writer, item, "", (), (), ())
    return render_text(paragraph.pieces, numbers, language).strip()


def test_activities_and_courses_are_counted_apart_and_share_what_was_handed_out():
    values = {"i.activities": 3, "i.reached": 120, "i.courses": 2, "i.learners": 129, "i.资料": 50}
    assert write(values) == (
        "助老。开展活动3场，服务群众120人次。举办培训2期，参训129人次。发放资料50份。"
    )


def test_met_targets_get_one_clause_and_a_title_loses_its_numbers():
    targets = [Progress("sessions", 3, 3, 3), Progress("people", 9, 9, 9)]
    item = replace(ITEM, title="举办家教讲座不少于3场", targets=targets)
    assert write({"i.activities": 3}, item=item) == "举办家教讲座。开展活动3场，完成全年计划。"


def test_numbered_sessions_are_named_once():
    rows = [replace(ACTIVITY, title=f"义诊（第{number}场）") for number in (1, 2)]
    assert write({"i.activities": 2, "a.sessions": 1}, activities=rows) == "助老。开展义诊2场。"


def test_only_another_organisation_is_named_as_host():
    values = {"i.activities": 1, "a.sessions": 1, "a.guests": 30}
    assert write(values, activities=[ACTIVITY]) == "助老。3月开展义诊，服务群众30人次。"
    below = [replace(ACTIVITY, host="上坪村妇联")]
    assert write(values, activities=below) == "助老。3月，上坪村妇联开展义诊，服务群众30人次。"
    assert write(values, "en", activities=below) == (
        "助老. In March, 上坪村妇联 held “义诊” and reached 30 people."
    )


def test_a_summary_that_names_its_activity_stands_alone():
    activity = replace(ACTIVITY, excerpt="3月5日，义诊在礼堂举行，30名老人受益。")
    values = {"i.activities": 1, "a.sessions": 1, "a.guests": 30}
    assert write(values, activities=[activity]) == f"助老。{activity.excerpt}"


def test_an_only_section_has_no_number():
    rows = [{"name": "a", "text": "义诊。", "left": False}]
    section = Section(name="a", title="活动", heading="活动", left=False, paragraphs=rows)
    add_numbering([section], "zh")
    assert section["heading"] == "活动"


def test_a_target_that_is_not_tracked_withholds_the_verdict():
    text = "开展家庭教育讲座2场、亲子阅读活动2场。"
    item = replace(ITEM, text=text, targets=[Progress("sessions", 2, 2, 2)])
    assert write({"i.activities": 2}, item=item) == "助老。开展活动2场。"


def test_one_activity_in_several_villages_is_named_once():
    rows = [replace(ACTIVITY, title=f"义诊（{village}）") for village in ("杜黄村", "城东社区")]
    assert write({"i.activities": 2, "a.sessions": 1}, activities=rows) == "助老。开展义诊2场。"


def test_a_total_does_not_read_as_the_last_titles_count():
    rows = [replace(ACTIVITY, title="宣讲"), ACTIVITY, ACTIVITY]
    text = write({"i.activities": 3, "a.sessions": 1}, activities=rows)
    assert text == "助老。开展宣讲、义诊等活动3场。"


def test_the_only_activity_without_a_summary_is_not_put_into_the_total():
    talk = replace(ACTIVITY, title="宣讲", first_month=5, last_month=5)
    rows = [replace(ACTIVITY, excerpt="反响很好"), talk]
    item = replace(ITEM, targets=[Progress("sessions", 2, 2, 2)])
    assert write({"i.activities": 2, "a.sessions": 1}, item=item, activities=rows) == (
        "助老。开展活动2场，完成全年计划。其中，3月开展义诊，反响很好。5月开展宣讲。"
    )


def test_an_event_of_another_kind_does_not_fulfil_a_plan_of_talks():
    item = replace(ITEM, text="举办健康讲座2场。", targets=[Progress("sessions", 2, 2, 2)])
    talk = replace(ACTIVITY, title="健康讲座")
    values = {"i.activities": 2, "a.sessions": 1}
    assert "完成" not in write(values, item=item, activities=[talk, ACTIVITY])
    assert "完成全年计划" in write(values, item=item, activities=[talk, talk])


def test_the_second_half_leaves_out_what_is_over_and_marks_the_years_targets():
    text = "助老。办好母亲节活动，开展宣传3场，服务群众90人次。"
    targets = [Progress("sessions", 3, 0, 1), Progress("people", 90, 95, 45)]
    material = replace(MATERIAL, half=1, next_plan=[replace(ITEM, text=text, targets=targets)])
    [paragraph] = outlook_paragraphs(Writer(material, {}, {}, "zh"), ())
    assert render_text(paragraph.pieces, {}, "zh") == "助老。全年开展宣传3场。"


def test_the_opening_does_not_call_a_meetings_participants_people_served():
    material = replace(MATERIAL, highlights={"i": [replace(ACTIVITY, nature="meeting")]})
    numbers = defaultdict(lambda: Number(0, ""), {"held.reached": Number(21, "")})
    writer = Writer(material, {}, numbers, "zh")
    held = opening_paragraphs(writer, "", (), lambda row: row.pieces, has_body=False)[1]
    assert render_text(held.pieces, numbers, "zh").endswith("21人次参加。")


def test_a_target_in_courses_needs_no_id_to_tell_it_from_the_items_own_count():
    item = replace(ITEM, targets=[Progress("courses", 2, 1, 1)._replace(lines="/lines")])
    assert (
        target_facts(item, ("助老", "助老"))["i.courses.reached"].label[0] != LABELS["courses"][0]
    )


def test_sessions_of_one_title_are_counted_directly_although_one_has_a_summary():
    reading = replace(ACTIVITY, title="阅读活动")
    rows = [reading, reading, replace(reading, excerpt="共读绘本")]
    assert write({"i.activities": 3, "a.sessions": 1}, activities=rows) == (
        "助老。开展阅读活动3场。其中，3月开展阅读活动，共读绘本。"
    )


def test_a_total_follows_two_titles_directly_only_if_they_are_of_a_kind():
    values = {"i.activities": 2, "a.sessions": 1}
    law, drugs = (replace(ACTIVITY, title=title) for title in ("普法宣传", "禁毒宣传"))
    assert write(values, activities=[law, drugs]) == "助老。开展普法宣传、禁毒宣传2场。"
    assert write(values, activities=[law, ACTIVITY]) == "助老。开展普法宣传、义诊等活动2场。"


def second_half(text):
    material = replace(MATERIAL, half=1, next_plan=[replace(ITEM, text=text, targets=[])])
    [paragraph] = outlook_paragraphs(Writer(material, {}, {}, "zh"), ())
    return render_text(paragraph.pieces, {}, "zh")


def test_the_second_half_drops_past_festivals_from_a_list_unless_a_number_covers_them():
    assert second_half("组织好“三八”节、中秋节活动。") == "组织好中秋节活动。"
    assert second_half("办好春节、端午、重阳活动。") == "办好重阳活动。"
    assert second_half("在春节、中秋节开展慰问2次。") == "在春节、中秋节开展慰问2次。"


def test_a_weekly_task_later_in_the_sentence_leaves_a_target_the_years():
    assert second_half("开展宣传4场，坚持每周值班。") == "全年开展宣传4场，坚持每周值班。"
    assert second_half("每月进村，开展宣传1场。") == "每月进村，开展宣传1场。"
