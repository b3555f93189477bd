"""A coordinator reviews hours on the page. The town has 李梅, 赵兰 and two people called 王芳."""

import json
from dataclasses import replace

import pytest

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from shared.imports.jobs import list_pending_previews
from shared.spreadsheets import write_csv
from tests.integration.imports.hours_review_helpers import upload
from tests.integration.imports.lists import HEADER, TOWN, VILLAGE, counts, person_row
from tests.integration.volunteers.browsing import form_posting_to, form_with
from tests.support.contexts import make_context
from tests.support.import_reviews import accept_proposals, chips, press, question, save
from tests.support.pages import open_browser
from tests.unit.volunteers.earlier_hours.files import workbook

LOG = [["姓名", "手机号", "日期", "时长"], ["李梅", "13800000002", "2019-03-05", "2"]]


@pytest.fixture
def hours(volunteers, clock):
    names = {2: "李梅", 4: "王芳", 6: "王芳", 8: "赵兰"}
    rows = [person_row(number, 姓名=name) for number, name in names.items()]
    volunteers.run_import(write_csv(HEADER, rows))
    context = make_context(store=volunteers.store, settings=volunteers.settings, clock=clock)
    return replace(volunteers, name="hours", work=lambda: import_hours(context=context))


@pytest.fixture
def browser(hours):
    token = hours.headers["Authorization"].removeprefix("Bearer ")
    return open_browser(hours.client.application, token)


def confirm(hours, page):
    form_posting_to(page, f"{page.request.path}/decide").submit()
    hours.work()


def approve(hours, job_id, bearer):
    colleague = bearer("d" * 24, [("coordinator", f"/{TOWN}/")])
    assert hours.client.post(f"{hours.path}/{job_id}/approve", headers=colleague).status_code < 300
    hours.work()


def test_each_name_in_a_cell_is_confirmed_and_gets_the_hours(browser):
    page = upload(browser, "日期,活动内容,参加人员,每人时长\n2025-01-15,包饺子,李梅、赵兰,3")
    assert chips(page) == ["待确认 1"]
    assert not page.html.select("#row-2 input")
    result = press(page, "确认所有").html.select_one("#row-2 .result").text
    assert result.count("2025-01-15 包饺子 3 小时") == 2


def test_each_name_in_a_cell_gets_the_qualification(hours, volunteers):
    qualifications, table = (
        replace(volunteers, name="qualifications"),
        "姓名,证书,有效期\n李梅、赵兰,急救员,长期",
    )
    assert counts(qualifications.run_import(table)) == ("done", 2, 0, 0)
    assert counts(qualifications.run_import(table)) == ("done", 0, 2, 0)


def test_file_imported_without_its_activity_column_adds_nothing(hours, bearer):
    table = "姓名,手机号,日期,活动内容,时长\n" + "".join(
        f"李梅,13800000002,2019-03-05,{title},2\n" for title in ("探访", "巡河")
    )
    as_before = json.dumps({"headings": {"活动内容": ""}})
    approve(hours, hours.run_import(table, as_before, source="台账")["id"], bearer)
    assert counts(hours.run_import(table, source="台账")) == ("done", 0, 2, 0)


def test_unrecognised_sheet_is_a_question_on_the_page_and_in_the_api(hours, browser):
    data = workbook(("甲", LOG), ("乙", [["队友", "时长"], ["赵兰", "3"]]))
    [question] = hours.upload(data, source="台账").json["questions"]
    skipped = json.dumps(question["options"][0]["choices"])
    assert counts(hours.run_import(data, skipped, source="台账", preview=True)) == ("done", 1, 0, 0)
    page = upload(browser, data)
    assert "“乙”有 1 行无法读取" in page.text
    assert "/decide" not in page.text
    assert "导入这 1 行" in save(page, answer_0="0").text
    mapped = save(upload(browser, data), answer_0="1")
    assert "赵兰" in mapped.html.select_one(".sheet .asked").text


def test_same_file_is_read_with_its_earlier_choices_and_is_no_task(hours, browser, bearer, clock):
    table = "姓名,日期,时长\n王芳,2019-03-05,2\n李梅,2019-03-05,很多"
    page = save(upload(browser, table), answer_0="1", row_3="skip")
    assert chips(page) == ["新增 1", "不导入 1"]
    confirm(hours, page)
    approve(hours, page.request.path.rpartition("/")[2], bearer)
    again = upload(browser, table)
    assert "同一份文件已导入过" in again.text
    assert "没有新内容" in again.text
    assert list_pending_previews(hours.store.database, "hours", [f"/{TOWN}/"], clock(), 5) == []
    afresh = again.forms["review"].submit("forget").follow()
    assert "同一份文件已导入过" in afresh.text
    assert "“王芳”是哪一位" in afresh.text
    assert "同一份文件" not in upload(browser, table.replace("03-05", "03-06")).text


def test_roster_uploaded_as_hours_leads_to_the_import_of_volunteers(browser):
    page = upload(browser, "序号,姓名,性别,出生年月\n1,李梅,女,1970年5月\n2,赵兰,女,1971年6月")
    assert page.html.select(".alert a[href='/office/people/import']")
    assert not page.html.select("#questions .answer")  # no column could hold hours


def test_empty_required_cell_is_named(browser):
    assert "请填写“姓名”" in upload(browser, "姓名,日期,时长\n,2019-03-05,2").text


def test_hours_are_a_count_times_a_typed_length(browser):
    page = save(upload(browser, "姓名,手机号,服务次数\n李梅,13800000002,12"), answer_0="0")
    assert "18 小时" in save(page, typed_0="1.5").html.select_one("#row-2 .result").text


def test_a_volunteer_number_and_a_date_are_not_masked_as_one_id_number(hours, browser):
    hours.store.database["people"].update_one(
        {"name": "李梅"}, {"$set": {"number": "330603202601"}}
    )
    row = "李梅,13800000002,2019-11-08,户主110105 19491231 002X,2"
    page = upload(browser, f"姓名,手机号,日期,活动,时长\n{row}")
    assert "李梅 330603202601 · 2019-11-08" in page.html.select_one("#row-2 .result").text
    assert "19491231" not in page.text


def test_an_unused_phone_is_masked_and_a_group_is_one_question(browser):
    page = upload(browser, "姓名,时长,家长电话\n周红,2,137 0575 8800\n吴娟,2,13705758801")
    assert "0575 8800" not in page.text
    assert "13705758801" not in page.text
    page = accept_proposals(page)
    assert "还不在系统中" in question(page)
    page = press(page, "下一项")
    assert question(page) == "跳过所有找不到的人？"
    assert "“周红”是哪一位" in question(press(page, "逐项确认"))


@pytest.mark.parametrize("stored", ["2025-04,义卖", ",", "2025-04-12,", "2025-04-12,实际"])
@pytest.mark.parametrize("is_approved", [False, True])
def test_a_file_that_was_read_with_less_detail_is_asked_about(
    hours, browser, bearer, stored, is_approved
):
    """The first upload stores what release 0.4 may have read from the second."""
    page = upload(browser, f"姓名,手机号,日期,活动,时长\n李梅,13800000002,{stored},2")
    confirm(hours, page)
    if is_approved:
        approve(hours, page.request.path.rpartition("/")[2], bearer)
    page = upload(browser, "姓名,手机号,日期,活动,实际时长\n李梅,13800000002,2025-04-12,义卖,2")
    assert "是同一批时长吗" in page.text


def test_what_a_title_gave_is_listed_in_words_and_can_be_dropped(browser):
    page = upload(browser, "活动名称：义卖\n2025年4月12日\n姓名,手机号,时长\n李梅,13800000002,2")
    page = accept_proposals(page)
    assert " of " not in page.html.select_one(".made-choices").text
    assert "2025-04-12 义卖" in page.html.select_one("#row-4").text
    row = save(page, caption_0="").html.select_one("#row-4").text
    assert "2025-04-12" not in row
    assert "义卖" not in row


def test_the_upload_starts_at_the_organisation_of_the_list(browser):
    options = form_with(browser.get("/office/people/import"), "file")["organisation_id"].options
    keys = [option[0] for option in options if option[0]]
    assert len(keys) > 1
    page = browser.get(f"/office/people?organisation_id={keys[-1]}")
    link = page.html.select_one('a[href^="/office/people/import?"]')["href"]
    assert form_with(browser.get(link), "file")["organisation_id"].value == keys[-1]


@pytest.mark.parametrize("is_approved", [False, True])
def test_the_same_file_with_other_hours_is_credited_once(hours, bearer, is_approved):
    """Release 0.4 took the length of one service for the hours."""
    table = "姓名,手机号,次数,每次时长\n李梅,13800000002,12,2"
    first = hours.run_import(table, json.dumps({"headings": {"每次时长": "hours"}}), source="台账")
    if is_approved:
        approve(hours, first["id"], bearer)
    product = {"headings": {"次数": "service_counts", "每次时长": "service_length"}}
    [question] = hours.run_import(table, json.dumps(product), source="台账")["questions"]
    results = [
        counts(hours.run_import(table, json.dumps(product | option["choices"]), source="台账"))
        for option in question["options"]
    ]
    assert results == [("done", 0, 1, 0), ("done", 1, 0, 0)]


@pytest.mark.parametrize("former", ["日期", "活动"])
def test_the_same_file_with_another_day_or_activity_is_asked_about(hours, bearer, former):
    """Release 0.7 joined struck text with its correction, as the column 旧 does here."""
    joined = {"日期": "2019-03-12", "活动": "护河探访"}[former]
    table = f"姓名,手机号,日期,活动,时长,旧\n李梅,13800000002,2019-03-02,探访,2,{joined}"
    headings = {former: "", "旧": {"日期": "date", "活动": "title"}[former]}
    first = hours.run_import(table, json.dumps({"headings": headings}), source="台账")
    approve(hours, first["id"], bearer)
    [question] = hours.run_import(table, source="台账")["questions"]
    assert "是同一批时长吗" in question["zh"]


@pytest.mark.parametrize("reference", ["", "J1"])
def test_a_file_saved_with_other_hours_is_asked_about(hours, browser, reference):
    table = f"记录编号,姓名,手机号,日期,时长\n{reference},李梅,13800000002,2019-03-05,"
    hours.run_import(f"{table}2", source="台账")
    assert "是同一批时长吗" in upload(browser, f"{table}3").text


def test_a_record_that_gains_the_activity_in_its_title_counts_once(hours, browser, bearer):
    table = "“护河”台账\n记录编号,姓名,手机号,日期,时长\nJ1,李梅,13800000002,2019-03-05,2"
    approve(hours, hours.run_import(table, source="台账")["id"], bearer)
    page = accept_proposals(upload(browser, table))
    assert ("护河 2 小时" in page.text, chips(page)) == (True, ["已有或重复 1"])


def test_new_people_join_the_village_in_the_title_which_an_api_client_confirms(hours, browser):
    table = "和平村台账\n姓名,日期,时长\n周红,2019-03-05,2"
    assert "导入和平村" in upload(browser, table).html.select_one("#settled").text
    [proposal] = hours.run_once(table, source="台账")["proposals"]
    answers = proposal["ticks"][0]["on"]["answers"] | {"unknown people": "add with consent"}
    hours.run_import(table, json.dumps({"answers": answers}), source="台账")
    assert hours.store.database["people"].find_one({"name": "周红"})["organisation_id"] == VILLAGE


def test_a_row_that_was_skipped_is_added_without_a_question(hours):
    table = "姓名,手机号,日期,时长\n李梅,13800000002,2019-03-05,2\n李梅,13800000002,2019-03-05,3"
    hours.run_import(table, json.dumps({"rows": {"2": "skip"}}), source="台账")
    assert not hours.run_import(table, source="台账")["questions"]


def test_hours_once_named_after_their_heading_are_not_credited_again(hours, browser, bearer):
    table = "记录编号,姓名,手机号,日期,活动,{}\nJ1,李梅,13800000002,2025-04-12,{},2"
    page = upload(browser, table.format("时长", "义卖 计入"))
    confirm(hours, page)
    approve(hours, page.request.path.rpartition("/")[2], bearer)
    assert chips(upload(browser, table.format("计入时长", "义卖"))) == ["已有或重复 1"]


def test_unused_values_precede_the_button_and_stay_out_of_the_job(hours, browser):
    texts = ["随儿子住13900139000", "在家", "去杭州", "在女儿家带孩子"]
    rows = (f"\n李梅,13800000002,2019-03-0{n},2,{text}" for n, text in enumerate(texts, 1))
    table = "姓名,手机号,日期,时长,去向" + "".join(rows)
    page = accept_proposals(upload(browser, table))
    assert page.text.index("去向: 随儿子住*********00 (E2)") < page.text.index('id="decide"')
    hours.run_import(table, json.dumps({"counted": {"去向": {texts[3]: "skip"}}}), source="台账")
    stored = str([*hours.store.database["imports"].find()])
    assert not any(text[:4] in stored for text in texts)


def test_the_choices_kept_for_an_approver_quote_no_note_about_a_person(hours, browser):
    rows = "姓名,日期,时长\n李梅,2019-03-05,2\n赵兰,2019-03-05,2\n注：李梅正在化疗，请假"
    page = press(upload(browser, rows), "导入", "#questions")
    assert "化疗" in page.html.find(id="choices").text
    edits = hours.job(page.request.path.rpartition("/")[2])["edits"]
    assert edits
    assert "化疗" not in str(edits)


def test_the_card_about_a_remark_leads_to_the_hours_of_its_row(browser):
    page = upload(browser, "姓名,手机号,日期,时长,备注\n李梅,13800000002,2019-03,4,每天")
    page = press(page, "先修改这一行")
    [field] = page.html.select('#row-2 input[value="4"]:not([type=hidden])')
    page = press(save(page, **{field["name"]: "12"}), "导入", "#questions")
    assert "12 小时" in page.html.select_one("#row-2 .result").text
