"""The sentences on a plan item, its activities and a project, and the numbers of headings."""

from dataclasses import replace

from services.registers.plans.domain import Progress
from services.registers.work_reports.domain.material import Highlight, PlanItem, Project
from services.registers.work_reports.domain.outline import Section, add_numbering
from services.registers.work_reports.domain.pieces import Number, render_text
from services.registers.work_reports.domain.prose.plan_items import plan_item_paragraph
from services.registers.work_reports.domain.prose.projects import project_paragraph
from services.registers.work_reports.domain.prose.writer import Writer
from services.registers.work_reports.domain.yearly import plan_item_sentence
from tests.unit.registers.work_reports.topics_helpers import MATERIAL

ITEM = PlanItem(
    id="i",
    title="助老",
    chapter="",
    last_month=12,
    responsible="",
    is_done=False,
    is_due=True,
    targets=[],
)
ACTIVITY = Highlight(
    id="a",
    title="义诊",
    host="镇妇联",
    co_hosts=[],
    location="",
    first_month=3,
    last_month=3,
    is_course=False,
    is_meeting=False,
    excerpt="",
    teams=[],
)


def write(values, language="zh", subject=ITEM, activities=(), **material):
    names = ("sessions", "guests", "courses", "learners", "leaflets", "people", "given")
    numbers = {f"i.{name}": Number(values.get(name, 0), "") for name in names}
    for name in ("a.sessions", "a.guests", "i.sessions.rate", "i.people.rate"):
        numbers[name] = Number(0, "")
    sentences = {"i": plan_item_sentence("i", subject.title, ("leaflets",))}
    records = replace(MATERIAL, highlights={"i": activities}, **material)
    writer = Writer(records, sentences, numbers, language)
    if isinstance(subject, Project):
        paragraph = project_paragraph(writer, subject, 0)
    else:
        paragraph = plan_item_paragraph(writer, subject, "", 0)
    return render_text(paragraph.pieces, numbers, language, 5).strip()


def test_sessions_and_training_are_stated_apart():
    values = {"sessions": 3, "guests": 120, "courses": 2, "learners": 129}
    assert write(values, class_sessions={"i": 1}) == (
        "助老。累计开展活动3场（含群众培训班），受益120人次；"
        "举办培训2期（含志愿者培训），参训129人次。"
    )


def test_targets_that_were_all_met_share_one_verb():
    targets = [Progress("sessions", 3, 3, 3), Progress("people", 9, 9, 9)]
    item = replace(ITEM, title="家教讲座", targets=targets)
    assert write({"sessions": 3}, subject=item) == (
        "开展家教讲座。全年举办3场。活动场次、受益人次均已完成年度目标。"
    )


def test_a_title_with_a_verb_of_its_own_gets_no_other():
    item = replace(ITEM, title="办好家教讲座")
    assert write({"sessions": 3}, subject=item) == "办好家教讲座。全年举办3场。"


def test_an_activity_without_a_location_is_a_whole_sentence():
    activities = [ACTIVITY, replace(ACTIVITY, title="河道清洁")]
    assert write({"sessions": 2}, activities=activities).endswith(
        "3月，我会主办了“义诊”活动。同月，还举办了“河道清洁”活动。"
    )


def test_english_does_not_repeat_a_word_that_a_title_may_have():
    project = Project("i", "Ageing Well project", "Visit monthly", "", "the county")
    course = replace(ACTIVITY, title="First aid course", host="Qinghe", is_course=True)
    assert write({"sessions": 2}, "en", project, [course]) == (
        "Under “Ageing Well project”, the federation held 2 sessions. "
        "The project is funded by the county and has set itself this goal: “Visit monthly”. "
        "In March, Qinghe held the last lesson of “First aid course”."
    )
    assert write({"leaflets": 1314}, "en").endswith("distributed leaflets (1,314 items).")


def test_an_only_section_has_no_number():
    rows = [{"text": "义诊。", "left": False}]
    section = Section(name="a", title="活动", heading="活动", left=False, paragraphs=rows)
    add_numbering([section], "zh")
    assert section["heading"] == "活动"
