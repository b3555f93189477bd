"""The work report as a document: its draft, edited text, sections, annexes and layout.

``call(path, body)`` calls the API of the 2026 report as the village's coordinator
(``at=TOWN_PATH``: the town's) on 5 January 2027. ``item`` is a plan item with a target of 3
sessions, of which 2 were held, for 300 and 84 guests. In a request, ``left`` leaves a section out,
and /send submits the report to the town. The paragraph "missed-<id>" names an item's unmet
targets. A figure's ``lines`` is the URL of the rows behind it.
"""

import io
from hashlib import sha256

import pytest
from docx.oxml.ns import qn
from PIL import Image

from services.registers.core.figures.domain.service_rows import apply_imported_entry
from tests.integration.registers.work_reports.draft_helpers import (
    MARCH,
    TEAM,
    call,
    item,
    paragraphs,
    talk,
    tick_shortfalls,
    word_document,
    word_lines,
)
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, event

__all__ = ["call", "item"]

pytestmark = pytest.mark.usefixtures("item", "check_openapi")


@pytest.mark.slow
def test_copying_the_plan_skips_an_item_already_entered(call):
    call("/api/v1/tasks/copies", {"organisation_id": VILLAGE, "year": 2027}, status=409)
    [entered] = call(f"/api/v1/plans/2027?organisation_id={VILLAGE}")["items"]
    assert entered["targets"][0]["last_year"] == 2


@pytest.mark.slow
def test_activities_without_a_summary_share_the_sentence_with_the_totals(call, deliver, item):
    deliver([talk("探访", 10, belongs_to=[item])])
    assert paragraphs(call())[item]["text"].startswith(
        "助老行动。开展“理发”、“探访”等活动3场，服务群众394人次，完成全年计划。"
        "其中，3月，在礼堂开展义诊，"
    )


def test_the_draft_states_the_records(call):
    tick_shortfalls(call)
    call("", {"annexes": []}, method="PATCH")
    call("/sections", {"name": "building", "left": True})
    assert word_lines(call) == [
        "村妇联2026年工作总结",
        "镇妇联：",
        "2026年，村妇联开展活动2场，服务群众384人次；1名志愿者累计服务2小时。现将全年工作总结如下。",
        "一、关爱服务",
        (
            "助老行动。3月，在礼堂开展义诊，为400位老人量了{血压}，服务群众300人次。"
            "同月，在礼堂开展“理发”活动，服务群众84人次。"
        ),
        "二、存在的问题",
        "助老行动方面，计划开展活动3场，尚差1场。",
        "三、2027年工作打算",
        "助老行动。全年计划开展活动5场。",
        "村妇联",
        "2027年1月5日",
    ]


def test_a_plans_structural_headings_are_neither_chapters_nor_leads(call):
    body = {"organisation_id": VILLAGE, "first_month": 1, "last_month": 12}
    for year, chapter, title in (
        (2026, "第二章 主要任务和措施", "建强组织"),
        (2027, "二、2027年重点工作", "强化思想引领"),
        (2027, "二、2027年重点工作", "服务妇女发展"),
        (2027, "四、时间安排", "召开执委会议"),
        (2027, "四、时间安排", "举办家庭文化节"),
        (2027, "五、家庭工作", "寻找最美家庭"),
    ):
        task = call(
            "/api/v1/tasks", body | {"year": year, "chapter": chapter, "title": title}, status=201
        )
        if year == 2026:
            call(f"/api/v1/tasks/{task['task_id']}/finish", {})
    sections = {
        section["title"]: {row["text"] for row in section["paragraphs"]}
        for section in call()["sections"]
    }
    assert sections["主要工作开展情况"] == {"建强组织。该项工作已完成。"}
    outlook = sections["2027年工作打算"]
    assert {"强化思想引领。", "服务妇女发展。", "寻找最美家庭。"} < outlook
    assert outlook & {
        "此外，召开执委会议。举办家庭文化节。",
        "此外，举办家庭文化节。召开执委会议。",
    }


def test_the_outlook_quotes_the_plan_and_ends_with_its_schedule(call):
    call("/api/v1/plans/2027/blocks", {"text": "重点工作", "style": "heading1"}, status=201)
    body = {"organisation_id": VILLAGE, "first_month": 1, "last_month": 12, "year": 2027}
    call("/api/v1/tasks", body | {"chapter": "时间安排", "title": "召开执委会议"}, status=201)
    for text, style, targets in (
        ("深化家庭建设", "heading2", None),
        ("开展家庭教育讲座24场", "prose", {"sessions": 24, "people": 900}),
        ("举办两期家长培训班", "prose", {"courses": 2}),
    ):
        call("/api/v1/plans/2027/blocks", {"text": text, "style": style}, status=201)
        if targets:
            item = body | targets | {"chapter": "重点工作", "title": text}
            choice = {"task_id": call("/api/v1/tasks", item, status=201)["task_id"]}
            blocks = call("/api/v1/plans/2027/text")["blocks"]
            key = next(row["block_id"] for row in blocks if row["text"] == text)
            call(f"/api/v1/plans/2027/blocks/{key}/items", choice, status=201)
    outlook = [row["marker"] + row["text"] for row in call()["sections"][-1]["paragraphs"]]
    assert {"开展家庭教育讲座24场。", "举办两期家长培训班。"} < {text[2:] for text in outlook}
    assert outlook[3:] == ["此外，召开执委会议。"]


def test_more_than_ten_paragraphs_are_numbered_in_brackets(call):
    body = {"organisation_id": VILLAGE, "first_month": 1, "last_month": 12, "year": 2027}
    for letter in "ABCDEFGHIJ":
        call("/api/v1/tasks", body | {"chapter": "重点工作", "title": letter}, status=201)
    assert call()["sections"][-1]["paragraphs"][-1]["marker"] == "（十一）"


def test_a_target_in_a_title_does_not_read_as_a_result(call, deliver):
    body = {"organisation_id": VILLAGE, "first_month": 1, "last_month": 12, "year": 2026}
    key = call("/api/v1/tasks", body | {"title": "开展讲座24场"}, status=201)["task_id"]
    deliver([talk("家教", 30, belongs_to=[key])])
    assert paragraphs(call())[key]["text"].startswith("开展讲座。3月，")


def test_a_paragraph_typed_under_a_structural_heading_still_replaces_its_items(call, store):
    body = {"organisation_id": VILLAGE, "first_month": 1, "last_month": 12, "year": 2027}
    call("/api/v1/tasks", body | {"chapter": "二、重点工作", "title": "思想引领"}, status=201)
    call("", {"annexes": []}, method="PATCH")
    name = "outlook-" + sha256("重点工作".encode()).hexdigest()[:12]  # as release 0.3 named it
    store.database.reports.update_one({}, {"$set": {f"texts.{name}.zh": ["抓好思想引领。"]}})
    texts = [row["text"] for row in paragraphs(call()).values()]
    assert [text for text in texts if "思想引领" in text] == ["抓好思想引领。"]


def test_last_year_is_shown_only_where_it_has_an_answer(call, app, visitor):
    for fact, day, number in (
        ("parcels", "2026-06-30", 123),
        ("screened", "2026-06-30", 40),
        ("screened", "2025-06-30", 0),
    ):
        entry = {"organisation_id": VILLAGE, "fact": fact, "day": day, "number": number}
        call("/api/v1/reported", entry | {"paper": "半年报表"}, status=201)
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/report/2026")
    text = "".join(page.html.get_text().split())
    assert "两癌普查40人次(0)" in text
    assert "母亲邮包123个(" not in text


def test_the_assessment_names_each_rate_and_gives_no_score_without_points(call, app, visitor):
    body = {"title": "宣讲", "organisation_id": VILLAGE, "year": 2026, "sessions": 1, "people": 9}
    call("/api/v1/tasks", body | {"first_month": 1, "last_month": 12}, status=201)
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/plan/2026/assessment")
    assert "场\n受益人次" in page.text
    assert "0%\n0%" in page.text
    assert [cell.text for cell in page.html.select("tbody td:nth-child(8)")] == ["", ""]


def test_every_figure_leads_to_its_records(call, item):
    rows = paragraphs(tick_shortfalls(call))
    assert [row["title"] for row in rows[item]["records"]] == ["助老行动", "义诊", "理发"]
    for figure in (figure for row in rows.values() for figure in row["figures"]):
        source = call(figure["lines"])
        if not figure["name"].endswith(("change", "rate", "remaining")):
            assert source.get("value", source.get("sessions")) == figure["value"]


@pytest.mark.slow
def test_half_years_measure_targets_from_january(call, item):
    first, second = (paragraphs(tick_shortfalls(call, f"?half={half}")) for half in (1, 2))
    assert f"missed-{item}" not in first
    assert [*first.values()][-1]["text"].endswith("3场。下半年还需开展活动1场。")
    assert "尚差1场" in second[f"missed-{item}"]["text"]


@pytest.mark.slow
def test_a_running_item_is_behind_and_a_completed_one_has_missed(call, clock, item, app, visitor):
    clock.now = MARCH.replace(month=4)
    assert call()["shortfalls"] == []
    body = {"title": "宣讲", "organisation_id": VILLAGE, "year": 2026, "sessions": 12}
    call("/api/v1/tasks", body | {"first_month": 1, "last_month": 12}, status=201)
    call(f"/api/v1/tasks/{item}/finish", {})
    rows = paragraphs(tick_shortfalls(call))
    texts = [row["text"] for row in rows.values()]
    assert "宣讲方面，全年计划开展活动12场，尚未开展，落后于序时进度。" in texts
    assert "尚差1场" in rows[f"missed-{item}"]["text"]
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get(f"/desk/tasks/{item}")
    page.mustcontain("<span>66.7%</span>", "尚差1场")


@pytest.mark.slow
def test_a_surplus_does_not_hide_a_shortfall_in_the_plan_total(call, deliver, app, visitor):
    body = {"title": "宣讲", "organisation_id": VILLAGE, "year": 2026, "sessions": 1}
    task_id = call("/api/v1/tasks", body | {"first_month": 1, "last_month": 12}, status=201)[
        "task_id"
    ]
    deliver([talk(name, 10, belongs_to=[task_id]) for name in ("座谈会", "普法")])
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/plan/2026/table")
    assert "1场" in page.text.rpartition("100%")[2]


@pytest.mark.slow
def test_imported_hours_are_set_apart_only_in_the_annex(call, store):
    entry = {"journal_id": "j", "minutes": 600, "date": "2026", "organisation_path": VILLAGE_PATH}
    row = apply_imported_entry(None, {"data": entry | {"volunteer_id": "li"}})
    store.transaction(lambda session: store.lines.put({}, {"imported": row}, session))
    assert "2名志愿者累计服务12小时。现将" in paragraphs(call())["held"]["text"]
    assert (
        "注：服务时长含导入时长，其中未注明具体日期的不计人次，只有年份的不计入各月。"
        in word_lines(call)
    )


@pytest.mark.parametrize("name", [None, "held"])
def test_text_entered_by_the_user_is_never_changed(call, deliver, name):
    text = "家庭医生签约400户，３８４人、384人次，近400元，2场 {{7*7}} <b>。\n第二行"
    call("/sentences", {"name": name, "text": text, "rounded": True})
    deliver([talk("新增", 50)])
    assert text in [row["text"] for row in call()["sentences"]]
    call("/sentences", {"name": "held", "text": text})  # its records have changed
    assert text in "\n".join(word_lines(call))


@pytest.mark.slow
def test_an_edited_paragraph_keeps_its_live_figures(call, deliver, item):
    template = paragraphs(call())[item]["template"]
    call(
        "/sentences",
        {
            "name": item,
            "text": template + "共{{ID.sessions}}场，{{ID.sessions.rate}}%。".replace("ID", item),
        },
    )
    deliver([talk(f"大{number}", 900, belongs_to=[item]) for number in range(4)])
    text = paragraphs(call())[item]["text"]
    assert "共6场，200%" in text
    assert "服务群众84人次" in text


@pytest.mark.slow
def test_numbers_linked_by_an_earlier_release_are_flagged(call, store, app, visitor):
    call("/sentences", {"name": "held", "text": "x"})
    pieces = ["签", {"figure": "held.guests", "about": True}, "户。"]
    change = {"$set": {"texts.held.zh": pieces}, "$unset": {"layout": 1, "order": 1}}
    store.database["reports"].update_one({}, change)
    assert paragraphs(call())["held"]["text"] == "签300多户。"
    page = visitor(app, "0" * 24, [("coordinator", VILLAGE_PATH)]).get("/desk/report/2026")
    assert page.html.select_one(".unchecked").text == "300多"
    form = next(form for form in page.forms.values() if "text" in form.fields)
    assert not form.submit().follow().html.select(".unchecked")
    assert paragraphs(call())["held"]["text"] == "签300多户。"


@pytest.mark.slow
def test_sections_are_added_moved_renamed_and_excluded(call, item):
    name = call("/sections", {"title": "思想引领", "position": 2})["sections"][1]["name"]
    call("/sentences", {"text": "学习12次。", "section": name})
    call("/sentences", {"name": item, "section": name, "position": 1})
    tick_shortfalls(call)
    call("/sections", {"name": "outlook", "title": "明年思路", "position": 3})
    expected = ["一、思想引领", "一是助老行动", "二是学习12", "二、明年思路"]
    assert [line[:6] for line in word_lines(call)[3:7]] == expected
    call("/sections", {"name": name, "title": ""}, status=409)
    report = call("/sections", {"name": name, "left": True})
    assert item not in [row["name"] for row in report["sentences"]]
    assert word_lines(call)[3] == "一、明年思路"
    call("/sections", {"name": "nowhere", "left": True}, status=404)
    call("/sections", {}, status=422)
    call("/sections", {"title": "迟"}, headers={"If-Match": '"old"'}, status=412)
    call("/sentences", {"text": "丢", "section": "nowhere"}, status=404)
    assert call() == report


@pytest.mark.slow
def test_submission_freezes_the_document_and_shares_its_photos(call, deliver, clock, store):
    image = io.BytesIO()
    Image.new("RGB", (40, 30)).save(image, "PNG")
    call("/photos", data={"photo": (io.BytesIO(b"text"), "a.png")}, status=422)
    for _ in range(2):
        upload = {"photo": (io.BytesIO(image.getvalue()), "a.png"), "caption": "义诊现场"}
        [photo] = call("/photos", data=upload)["photos"]
    assert photo.keys() == {"photo_id", "caption"}
    url = f"/photos/{photo['photo_id']}?organisation_id={VILLAGE}"
    call(url, at=TOWN_PATH, status=404)
    call(
        f"/photos/{photo['photo_id']}", method="DELETE", at=TOWN_PATH
    )  # from the town's own report
    before = word_lines(call)
    assert "义诊现场" in before
    assert len(word_document(call).inline_shapes) == 3
    call("/send", {})
    deliver([talk("新增", 50)])
    clock.now = clock.now.replace(day=20)
    assert word_lines(call) == before
    assert call(url, at=TOWN_PATH).startswith(b"\xff\xd8")
    call(url, method="DELETE", status=409)
    store.database["reports"].update_many({}, {"$unset": {"sent.paper": 1}})  # an earlier release
    assert word_lines(call)[2] == "开展活动2场，服务群众384人次。"
    call("/take-back", {})
    call(url, method="DELETE")
    assert not store.database["case_files.files"].find_one()


def test_word_layout_follows_the_official_document_format(call):
    document = word_document(call)
    page, styles = document.sections[0], {row.style.name: row.style for row in document.paragraphs}
    margins = (page.top_margin, page.bottom_margin, page.left_margin, page.right_margin)
    assert [round(margin.mm) for margin in margins] == [37, 35, 28, 26]
    for name, font, size in (
        ("Title", "方正小标宋简体", 22),
        ("Body Text", "仿宋", 16),
        ("Heading 1", "黑体", 16),
        ("Heading 2", "楷体", 16),
    ):
        style = styles[name]
        assert (style.element.rPr.rFonts.get(qn("w:eastAsia")), style.font.size.pt) == (font, size)
        assert "Theme" not in style.element.xml
    assert "".join(page.footer._element.xpath(".//w:t/text()")) == "— 1 —"


def test_a_cited_team_is_a_link_only_for_those_who_manage_it(app, visitor, deliver, call, store):
    """Reports that earlier releases submitted cite teams."""
    call("/send", {})
    cited = [{"kind": "team", "id": TEAM, "title": "青禾队"}]
    fields = {f"sent.paper.{key}.sections.0.paragraphs.0.records": cited for key in ("zh", "en")}
    store.database.reports.update_one({}, {"$set": fields})
    team = {"team_id": TEAM, "name": "青禾队", "revision": 99}
    owner = {"organisation_id": TOWN, "organisation_path": TOWN_PATH}
    deliver([event(sample_events.volunteers.TeamChanged, **team, **owner)])
    for path, is_linked in ((TOWN_PATH, True), (VILLAGE_PATH, False)):
        url = f"/desk/report/2026?organisation_id={VILLAGE}"
        page = visitor(app, "0" * 24, [("coordinator", path)]).get(url)
        assert "青禾队" in page
        assert (f"/office/teams/{TEAM}" in page) == is_linked
