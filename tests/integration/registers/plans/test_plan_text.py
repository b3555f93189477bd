"""A plan as a document: its import and review, its editor, its Word file and plans of five years.

``office`` is a browser signed in as the town's coordinator, in English. ``call(method, path,
body)`` sends her API requests for the town. Deleting the "idempotency" collection makes a retry
run again instead of getting the stored response.
"""

import io
from datetime import UTC, datetime
from types import SimpleNamespace
from urllib.parse import quote

from docx import Document

from deploy.example import office_work, planning
from shared.pages.gathering import decode
from tests.integration.registers.office_records import (
    TASK,
    USER_ID,
    organisation_tree,
    published_data,
)
from tests.integration.registers.plans.plan_text_helpers import (
    TEXT,
    block_with,
    call,
    office,
    review_of,
    words,
)
from tests.integration.registers.plans.plans_helpers import COORDINATOR, MARCH, talk
from tests.unit.registers.sample_events import TOWN, VILLAGE, VILLAGE_PATH

__all__ = ["call", "office", "organisation_tree"]
PLAN_PAGE = f"/desk/plan/2026?organisation_id={TOWN}"


def save_plan(call, text=TEXT, **decisions):
    """Read a text and confirm all of its items, without their targets."""
    draft = call("POST", "plans/drafts", {"year": 2026, "text": text}).json
    items = {key: {"title": item["title"]} for key, item in draft["items"].items()}
    body = {"year": draft["year"], "end_year": draft["end_year"], "items": items}
    saved = call(
        "POST", f"plans/drafts/{draft['draft_id']}/save", body | {"whole_year": True} | decisions
    )
    assert saved.status_code == 200, saved.text
    return saved.json["blocks"]


def test_coordinator_pastes_reviews_and_saves_a_plan_with_targets(
    office, call, store, clock, app, visitor
):
    form = review_of(office, TEXT).forms["review"].submit("tick_all").forms["review"]
    [asking] = [
        name[:-8]
        for name in form.fields
        if name and name.endswith(".measure") and not form[name].value
    ]
    form[f"{asking}.measure"] = "new"
    form[f"{asking}.new_indicator.name"] = "美丽庭院"
    form[f"{asking}.new_indicator.kind"] = "amount"
    refused = form.submit(status=422)
    assert "Items without a start or end month: 1" in refused.text
    assert store.database["tasks"].count_documents({}) == 0
    form = refused.forms["review"]
    form["whole_year"] = True
    page = form.submit().follow()
    assert words(call) == TEXT.replace("\n", "")
    courses, courtyards, talks = call("GET", "plans/2026").json["items"]
    assert (courses["first_month"], courses["last_month"]) == (3, 5)
    assert [(row["name"], row["wanted"]) for row in courses["targets"] + talks["targets"]] == [
        ("courses", 2), ("sessions", 5)
    ]  # fmt: skip
    assert talks["chapter"] == "二、做好维权服务"
    assert "target 100 households, no figure yet" in page.text
    [target] = courtyards["indicator_targets"]
    figure = {"organisation_id": TOWN, "fact": target["indicator"], "paper": "挂牌名单"}
    call("POST", "reported", figure | {"number": 40, "day": "2026-03-31"})
    office.get(PLAN_PAGE).mustcontain("40 of 100 households", "60 to go")
    call("POST", f"tasks/{courtyards['task_id']}/hand-down", {"organisation_ids": [VILLAGE]})
    [share] = call("GET", f"plans/2026?organisation_id={VILLAGE}").json["items"]
    assert share["indicator_targets"][0].items() >= {"wanted": 100, "reached": None}.items()
    store.database["tasks"].delete_many({"_id": {"$ne": courtyards["task_id"]}})
    for month, note in ((4, "Nothing behind schedule"), (10, "1 item behind schedule")):
        clock.now = datetime(2026, month, 1, tzinfo=UTC)
        later = visitor(app, USER_ID, COORDINATOR, language="en")
        assert note in decode(later.get("/registers/parts/tasks?cards=1").text)["cards"]["figures"]


def test_saving_without_ticks_keeps_the_whole_text_and_creates_no_item(office, call):
    page = review_of(office, TEXT).forms["review"].submit().follow()
    assert call("GET", "plans/2026").json["items"] == []
    paper = Document(io.BytesIO(page.click("Download Word").body))
    assert [paragraph.text for paragraph in paper.paragraphs] == TEXT.splitlines()
    chinese = call("GET", "plans/2026/text.docx", **{"Accept-Language": "zh"})
    assert quote("湖镇妇联2026年工作计划") in chinese.headers["Content-Disposition"]
    [group] = call("GET", "search/registers?word=美丽庭院").json["items"]
    assert group["hits"][0]["href"].startswith(f"{PLAN_PAGE}#block-")


def test_a_text_over_the_limit_stays_in_the_form_and_is_not_stored(office, store):
    form = office.get("/desk/plan/import").forms[0]
    form["text"] = text = "开展活动。" * 20_001
    assert form.submit(status=422).forms[0]["text"].value.strip() == text
    assert store.database["plan_drafts"].count_documents({}) == 0


def test_a_retried_save_writes_once_and_another_office_cannot_save(call, store):
    draft = call("POST", "plans/drafts", {"year": 2026, "text": TEXT}).json
    url = f"plans/drafts/{draft['draft_id']}/save"
    body = {"year": 2026, "items": {"0": {"title": "培训", "first_month": 3, "last_month": 5}}}
    assert call("POST", url, body, [("coordinator", VILLAGE_PATH)]).status_code == 403
    for _ in range(2):
        store.database["idempotency"].delete_many({})
        assert call("POST", url, body, **{"Idempotency-Key": "save"}).status_code == 200
    assert call("POST", url, body).json["type"] == "/problems/draft-saved"
    for _ in range(2):
        store.database["idempotency"].delete_many({})
        call("POST", "plans/2026/blocks", {"text": "附言。"}, **{"Idempotency-Key": "add"})
    assert (store.database["tasks"].count_documents({}), words(call).count("附言。")) == (1, 1)


def test_a_second_plan_replaces_the_text_on_request_and_keeps_the_items(office, call):
    save_plan(call)
    items = call("GET", "plans/2026").json["items"]
    revised = TEXT.replace("服务妇女和家庭", "服务全镇妇女")
    form = review_of(office, revised).forms["review"].submit("tick_all").forms["review"]
    form = form.submit(status=409).forms["review"]
    form["replace"] = True
    page = form.submit().follow()
    assert words(call) == revised.replace("\n", "")
    after = call("GET", "plans/2026").json["items"]
    assert [item["task_id"] for item in after] == [item["task_id"] for item in items]
    page.forms["undo"].submit().follow()
    assert words(call) == TEXT.replace("\n", "")


def test_coordinator_moves_a_section_removes_a_paragraph_and_makes_one_an_item(office, call):
    blocks = save_plan(call)

    def editor(text):
        return office.get(f"{PLAN_PAGE}&edit={block_with(blocks, text)}").forms["edit-text"]

    editor("做好维权服务").submit("action", value="up").follow()
    assert "家庭。一、做好维权服务1、6月，开展普法宣传活动5场。二、提升妇女技能1、3月" in words(
        call
    )
    assert call("GET", "plans/2026").json["items"][0]["chapter"] == "一、做好维权服务"
    before = words(call)
    page = editor("美丽庭院").submit("action", value="remove").follow()
    assert "为100户挂牌" not in words(call)
    assert len(page.html.select(".plan .item-title")) == 3
    page.forms["undo"].submit().follow()
    assert words(call) == before
    form = editor("围绕中心工作").submit("action", value="item").follow().forms["make-item"]
    form["title"], form["first_month"], form["last_month"] = "服务家庭", "1", "12"
    form.submit().follow()
    assert call("GET", "plans/2026").json["items"][0]["title"] == "服务家庭"


def test_two_people_editing_at_once_lose_nothing(office, call):
    blocks = save_plan(call)
    keys = [block_with(blocks, text) for text in ("美丽庭院", "美丽庭院", "普法", "家政")]
    first, second, other, removed = (
        office.get(f"{PLAN_PAGE}&edit={key}").forms["edit-text"] for key in keys
    )
    first["text"], second["text"], other["text"], removed["text"] = (
        "甲改。",
        "乙改。",
        "丙改。",
        "丁改。",
    )
    first.submit().follow()
    other.submit().follow()
    conflict = second.submit(status=412).html.select_one(".conflict").text
    assert "甲改。" in conflict
    assert "乙改。" in conflict
    call("DELETE", f"plans/2026/blocks/{keys[3]}")
    removed.submit(status=409).forms["add-text"].submit().follow()
    assert all(text in words(call) for text in ("甲改。", "丙改。", "丁改。"))


def test_items_keep_the_order_of_entry_in_tables_copies_and_assignments(office, call):
    titles = [f"第{number}项工作" for number in range(1, 7)]
    body = {**TASK, "organisation_id": TOWN}
    keys = [
        call("POST", "tasks", body | {"title": title}, **{"Idempotency-Key": f"key{number}"})
        for number, title in enumerate(titles)
    ]
    for created in reversed(keys):
        call("POST", f"tasks/{created.json['task_id']}/hand-down", {"organisation_ids": [VILLAGE]})
    call("POST", "tasks/copies", {"organisation_id": TOWN, "year": 2027})
    for year, organisation_id in ((2026, TOWN), (2027, TOWN), (2026, VILLAGE)):
        table = office.get(f"/desk/plan/{year}/table?organisation_id={organisation_id}")
        assert [cell.text for cell in table.html.select("tbody th")] == titles


def test_an_item_from_the_form_joins_its_section_and_next_years_copy_has_the_text(call):
    save_plan(call)
    item = {**TASK, "organisation_id": TOWN, "chapter": "一、提升妇女技能"}
    call("POST", "tasks", item)
    call("POST", "tasks/copies", {"organisation_id": TOWN, "year": 2027})
    assert words(call, 2027) == words(call).replace("2026年工作", "2027年工作")
    paper = Document(io.BytesIO(call("GET", "plans/2027/text.docx").data))
    lines = [paragraph.text for paragraph in paper.paragraphs]
    assert lines[lines.index("二、做好维权服务") - 1].startswith("家教巡回报告 (March to November;")
    assert len(lines) == len(TEXT.splitlines()) + 1


def test_a_five_year_plan_adds_amounts_and_takes_the_latest_stock(
    app, visitor, call, deliver, clock
):
    clock.now = datetime(2027, 12, 1, tzinfo=UTC)
    office = visitor(app, USER_ID, COORDINATOR, language="en")
    text = "湖镇妇联2026—2030年工作规划\n一、家庭建设\n1、举办家教讲座50场。"
    save_plan(call, text, targets={"0": {"amount": 50, "measure": "sessions"}})
    [item] = call("GET", "plans/2026?end_year=2030").json["items"]
    goals = [{"indicator": "womens_groups", "amount": 30}, {"indicator": "job_posts", "amount": 90}]
    assert call("PUT", f"tasks/{item['task_id']}/targets", {"targets": goals}).status_code == 200
    for year, number in ((2026, 10), (2027, 25)):
        annual = call("POST", "tasks", {**TASK, "organisation_id": TOWN, "year": year}).json
        form = office.get(f"/desk/plan/items/{annual['task_id']}/targets").forms[0]
        form["part_of"] = item["task_id"]
        form.submit().follow()
        assigned = call(
            "POST", f"tasks/{annual['task_id']}/hand-down", {"organisation_ids": [VILLAGE]}
        )
        deliver(
            [talk(f"of {year}", MARCH.replace(year=year), assigned.json["items"][0]["task_id"])]
        )
        figure = {
            "organisation_id": TOWN,
            "number": number,
            "day": f"{year}-06-30",
            "paper": "报表",
        }
        for goal in goals:
            assert call("POST", "reported", figure | {"fact": goal["indicator"]}).status_code == 201
    page = office.get(PLAN_PAGE).click("2026—2030")
    assert [
        [cell.text for cell in row.select("td")][1:]
        for row in page.html.select("#results tbody tr")
    ] == [
        ["50", "1", "1", "–", "–", "–", "2", "4%"],
        ["30", "10", "25", "–", "–", "–", "25", "83.3%"],
        ["90", "10", "25", "–", "–", "–", "35", "38.9%"],
    ]
    assert [row["title"] for row in call("GET", "plans/2026").json["items"]] == [TASK["title"]]


def test_a_plan_with_hundreds_of_targets_shows_its_progress(call, store, deliver):
    key = call("POST", "tasks", {**TASK, "organisation_id": TOWN}).json["task_id"]
    item = store.database["tasks"].find_one({"_id": key})
    store.database["tasks"].insert_many({**item, "_id": f"{n:024x}"} for n in range(499))
    deliver([talk("one", MARCH, key)])
    items = call("GET", "plans/2026").json["items"]
    assert (len(items), sum(row["targets"][0]["arranged"] for row in items)) == (500, 1)


def test_the_review_asks_for_years_that_the_text_does_not_state(office):
    page = review_of(office, "妇女发展“十四五”规划\n第一章 主要目标\n1、每年举办讲座5场。")
    assert "The text states no year" in page.text
    assert "第一章 主要目标" in page.text
    form = page.forms["review"]
    assert (form["year"].value, form["targets.0.measure"].value) == ("", "")
    form = form.submit(status=422).forms["review"]
    form["year"], form["end_year"] = "2021", "2025"
    assert "/2021?" in form.submit().location


def test_targets_match_presets_by_synonym_and_own_indicators_by_name_and_unit(call):
    own = {"organisation_id": TOWN, "kind": "amount"}
    yards, fund = (
        call("POST", "indicators", own | {"title": title, "unit": unit}).json["indicator_id"]
        for title, unit in (("美丽庭院示范户数", "户"), ("助学资金", "万元"))
    )
    text = (
        "2026年工作计划\n1、完成“两癌”免费筛查800人。\n2、发放创业贷款30万元。\n"
        "3、建设美丽庭院，创建示范户60户。\n4、发放助学资金5万元。\n5、评选书香示范户9户。\n"
        "6、两癌筛查宣传覆盖500人次。"
    )
    targets = call("POST", "plans/drafts", {"year": 2026, "text": text}).json["targets"]
    assert [(row["measure"], row["amount"]) for row in targets.values()] == [
        ("screened", 800), ("loans", 300_000), (yards, 60), (fund, 5), ("", 9), ("people", 500)
    ]  # fmt: skip


def test_coordinator_creates_an_indicator_from_a_targets_words_with_one_tick(office, call):
    page = review_of(office, "2026—2030年工作规划\n1、每年创建“书香家庭”20户。")
    form = page.forms["review"]
    form["items.0.tick"] = form["targets.0.define"] = True
    form.submit().follow()
    [indicator] = call("GET", "indicators").json["items"]
    assert indicator.items() >= {"title": "书香家庭", "unit": "户", "kind": "amount"}.items()
    [item] = call("GET", "plans/2026?end_year=2030").json["items"]
    assert item["indicator_targets"][0]["wanted"] == 100


def test_the_example_gets_a_written_plan_around_its_items_and_an_indicator(call, clock):
    """``example`` has what these two steps need of the county, with the town in its place."""

    def post(path, body):
        response = call("POST", path, body)
        assert response.status_code < 300, response.text
        return response.json

    today, items = clock.now, {}
    for item in planning.plan_items(today.date())[-6:]:
        values = {"title": item.title, "chapter": item.chapter, "year": item.year}
        created = post("tasks", {**TASK, "organisation_id": TOWN, **values})
        items[item.year, item.kind] = created["task_id"]
    example = SimpleNamespace(
        coordinator=SimpleNamespace(post=post), county_id=TOWN, today=today, plan_items=items
    )
    planning.write_next_years_plan(example)
    office_work.enter_figures(example)
    blocks = call("GET", f"plans/{today.year + 1}/text").json["blocks"]
    assert [row["kind"] for row in blocks] == [
        "introduction", *["heading", "prose", "prose"] * 3, "heading", "prose"
    ]  # fmt: skip
    assert [key for row in blocks for key in row["task_ids"]] == [*items.values()]
    assert len(call("GET", "indicators").json["items"]) == 1


def test_the_review_names_each_target_of_a_clause_or_cell_by_its_own_words(office):
    text = "2026年工作计划\n1、建成示范点3个、维权站5个。\n任务\t目标\n美丽庭院\t1.2万户"
    labels = review_of(office, text).html.select(".proposed-target .form-check-label")
    names = [label.text.removeprefix("Target: ").removeprefix("目标：") for label in labels]
    assert names == ["示范点 3个", "维权站 5个", "美丽庭院 1.2万户"]


def test_a_bare_number_in_a_table_is_matched_by_the_work_of_its_row(call):
    text = "2026年工作计划\n任务\t目标\n技能培训\t100人次\n两癌筛查\t800人\n志愿服务\t12次"
    targets = call("POST", "plans/drafts", {"year": 2026, "text": text}).json["targets"]
    assert [row["measure"] for row in targets.values()] == ["learners", "screened", "sessions"]


def test_a_rate_of_growth_is_not_proposed_as_an_indicator(office):
    form = review_of(office, "2026年工作计划\n1、志愿者人数增长20%。").forms["review"]
    assert "targets.0.amount" in form.fields
    assert "targets.0.define" not in form.fields


def test_coordinator_adds_a_row_to_a_table_and_removes_only_an_empty_one(office, call):
    _, table = save_plan(call, "2026年工作计划\n时间\t任务\n3月\t走访\n9月\t讲座")

    def texts():
        rows = call("GET", "plans/2026/text").json["blocks"][1]["rows"]
        return ["".join(cell["text"] for cell in row) for row in rows]

    form = office.get(f"{PLAN_PAGE}&edit={table['block_id']}").forms["edit-text"]
    form["cells.2.1.text"], form["row"] = "宣讲", "1"
    form = form.submit("action", value="add_row").follow().forms["edit-text"]
    form["cells.2.0.text"], form["cells.2.1.text"] = "6月", "培训"
    form = form.submit("action", value="add_row").follow().forms["edit-text"]
    assert texts() == ["时间任务", "3月走访", "6月培训", "9月宣讲", ""]
    form = form.submit("action", value="remove_row").follow().forms["edit-text"]
    assert "Clear its cells" in form.submit("action", value="remove_row", status=422).text
    url = f"plans/2026/blocks/{table['block_id']}"
    assert call("PATCH", url, {"add_row": 4}).status_code == 422
    assert texts() == ["时间任务", "3月走访", "6月培训", "9月宣讲"]


def test_the_word_file_keeps_a_reference_number_and_a_cover_note_above_their_titles(call):
    cover = "湖妇发〔2026〕3号\n关于印发工作计划的通知\n现将计划印发给你们。\n"
    save_plan(call, cover + TEXT)
    paragraphs = Document(io.BytesIO(call("GET", "plans/2026/text.docx").data)).paragraphs
    assert [paragraph.text for paragraph in paragraphs] == (cover + TEXT).splitlines()
    assert [at for at, line in enumerate(paragraphs) if line.style.name == "Title"] == [1, 3]


def test_changing_a_number_in_the_text_says_that_the_target_is_unchanged(call, office):
    blocks = save_plan(call)
    block = next(row for row in blocks if "两期" in row["text"])
    item = {**TASK, "organisation_id": TOWN, "courses": 2}
    choice = {"task_id": call("POST", "tasks", item).json["task_id"]}
    call("POST", f"plans/2026/blocks/{block['block_id']}/items", choice)
    for text, is_warned in (("举办两期电商培训班。", False), ("举办三期电商培训班。", True)):
        page = office.get(f"{PLAN_PAGE}&edit={block['block_id']}")
        form = next(form for form in page.forms.values() if "marker" in form.fields)
        form["text"] = text
        assert ("still tracked (courses held: 2)" in form.submit().follow()) is is_warned


def test_review_titles_name_the_task_and_an_earlier_clause_names_the_indicator(call):
    text = """一、重点工作
1、在新经济组织、新社会组织中新建妇联组织，不断扩大组织覆盖和工作覆盖。
2、开展“美丽庭院”创建，按照成熟一个、发展一个的原则，年底前为100户挂牌。
3、在巩固创建成果的基础上，推进“两癌”免费筛查，完成筛查8,000人，救助患病妇女20人。
4、开展“两癌”筛查宣传，覆盖妇女500人。"""
    draft = call("POST", "plans/drafts", {"year": 2026, "text": text}).json
    titles = [item["title"] for item in draft["items"].values()]
    assert titles[0].startswith("在新经济组织、新社会组织中新建妇联组织")
    assert titles[1] == "开展“美丽庭院”创建"
    assert titles[2].startswith("推进“两癌”免费筛查")
    screened = [row["amount"] for row in draft["targets"].values() if row["measure"] == "screened"]
    assert screened == [8000]


def test_an_imported_item_publishes_its_own_text(call, store):
    save_plan(call, "一、服务\n（一）学习理论。举办渔嫂学堂4场。\n（二）守护海岸。净滩2次。")
    store.database["tasks"].delete_one({"title": "守护海岸"})
    [event] = published_data(store, "tasks")
    assert event["imported_text"] == "（一）学习理论。举办渔嫂学堂4场。"
