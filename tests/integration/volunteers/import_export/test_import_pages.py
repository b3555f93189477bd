"""Importing volunteers in the browser, and the pending work on the office's start page.

A fragment is the part of the start page that this service renders.

``service`` and ``shared_service`` run the volunteers service (see conftest.py). Its accounts
include "root" (administrator of the whole city 试点市), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇) and "volunteer" (in the town 东一镇). The third argument of
``call`` is the account that sends the request. The city 试点市 has the counties 东区 and 西区. 东区
contains the town 东一镇 with its village 东一村; 西区 contains the town 西一镇.
"""

from typing import Any

import pytest
from webtest import Upload

from services.volunteers.imports.earlier_hours.operations.crediting import import_hours
from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.import_export.import_pages_helpers import (
    IMPORT_PAGE,
    row,
    run_worker,
    table,
    upload,
)
from tests.support.gathering import list_task_titles, open_tasks
from tests.support.import_reviews import accept_proposals, press, question
from tests.support.workbooks import build_workbook


def test_list_is_previewed_confirmed_and_imported(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    valid, invalid = row("李春花", "13812340011"), row("李秋月", "12")
    response = upload(service, browser, valid, invalid)
    url = response.headers["Location"]
    page = response.follow()
    assert "http-equiv" not in page.text
    assert "其余 1 行本次不导入" in page.text
    assert invalid["证件号码"] not in page.text
    sheet = browser.get(f"{url}/problems.csv")
    assert "电话号码不正确" in sheet.text
    assert service.store.people.collection.count_documents({"name": "李春花"}) == 0
    form_posting_to(page, f"{url}/decide").submit()
    run_worker(service)
    result = browser.get(url)
    result.mustcontain("有 1 行没有导入", no="导入完成")
    assert result.html.select_one(".notice .btn-primary")["href"] == "/office/people?sort=newest"
    assert service.store.people.collection.count_documents({"name": "李春花"}) == 1
    assert service.store.people.collection.count_documents({"name": "李秋月"}) == 0


@pytest.mark.parametrize(
    "text", ["姓名\t手机号\r\n李春花\t13812340011\r\n王秋月\t\r\n", "李春花\r\n王秋月"]
)
def test_pasted_list_is_previewed_like_a_file(service: VolunteersService, text: str) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["pasted"] = text
    form.submit(status=303).follow().mustcontain("粘贴的名单", "李春花", "王秋月")
    assert service.store.database["imports"].find_one()["total"] == 2
    form["file"] = Upload("名单.csv", table(row("李春花", "13812340011")))
    form.submit(status=422).mustcontain("只保留一种")


def test_unused_text_is_asked_about_once_and_remembered(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")

    def upload_with_void_sheet(person: dict[str, str]) -> Any:
        void = row("王秋月", "13812340019")
        sheets = {"名单": [[*person], [*person.values()]], "作废": [[*void], [*void.values()]]}
        form = form_with(browser.get(IMPORT_PAGE), "file")
        form["organisation_id"] = service.organisation_id("东区")
        form["file"] = Upload("名单.xlsx", build_workbook(sheets))
        return form.submit().follow()

    page = upload_with_void_sheet(row("李春花", "13812340011"))
    assert question(page) == "这些行是否导入？"
    page.mustcontain("工作表名称“作废”未能识别", no="/decide")
    page = press(page, "不导入", "#questions")
    form_posting_to(page, f"{page.request.path}/decide").submit()
    run_worker(service)
    people = service.store.people.collection
    assert people.distinct("name", {"name": {"$in": ["李春花", "王秋月"]}}) == ["李春花"]

    page = upload_with_void_sheet(row("周夏荷", "13812340012"))
    assert question(page) == ""
    page.mustcontain("“作废”：相关各行跳过", "/decide")


def test_missing_file_shows_a_field_error(shared_service: VolunteersService) -> None:
    form = form_with(browser_as(shared_service, "coordinator").get(IMPORT_PAGE), "file")
    refused = form.submit(expect_errors=True)
    assert refused.status_int == 422
    assert "请选择要导入的表格" in refused.text


def test_import_of_another_county_is_forbidden(service: VolunteersService) -> None:
    browser = browser_as(service, "root")
    form = form_with(browser.get(IMPORT_PAGE), "file")
    form["organisation_id"] = service.organisation_id("西区")
    form["file"] = Upload("名单.csv", table(row("李春花", "13812340011")))
    url = form.submit().headers["Location"]
    other = browser_as(service, "coordinator")
    assert other.get(url, expect_errors=True).status_int == 403


def test_start_page_fragment_lists_a_pending_import(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    assert not list_task_titles(browser, "volunteers")
    upload(service, browser, row("李春花", "13812340011"))
    run_worker(service)
    service.call(
        "POST",
        f"/volunteers/{service.person('volunteer')['_id']}/suspend",
        "coordinator",
        json={"reason": "查实"},
    )
    html = open_tasks(browser, "volunteers").text
    assert html.count('class="item"') == 1  # a suspension is no task
    assert "志愿者导入：" in html
    form_with(open_tasks(browser, "volunteers"), "discard").submit(status=303)
    assert not list_task_titles(browser, "volunteers")


def test_start_page_fragment_is_empty_without_the_coordinator_role(
    shared_service: VolunteersService,
) -> None:
    for role in (None, "volunteer"):
        assert browser_as(shared_service, role).get("/volunteers/parts/tasks").text == ""
    assert not list_task_titles(browser_as(shared_service, "organiser"), "volunteers")


def test_approver_sees_edits_and_whoever_edited_cannot_approve(service: VolunteersService) -> None:
    href, number = "/office/people/import-hours", service.person("volunteer")["number"]
    form = form_with(browser_as(service, "coordinator").get(href), "file")
    form["organisation_id"], form["source"] = service.organisation_id("东区"), "台账"
    form["file"] = Upload("时长.csv", f"志愿者编号,服务时长\n{number},很多\n".encode())
    form = browser_as(service, "administrator").get(form.submit().location).forms["review"]
    form["cell_2_1"] = "30"
    page = form.submit().follow()
    job_id = page.request.path.rpartition("/")[2]
    form_posting_to(
        browser_as(service, "coordinator").get(page.request.path), f"{href}/{job_id}/decide"
    ).submit()
    import_hours(context=service.context)
    assert "B2: 很多 → 30" in browser_as(service, "root").get(f"{href}/records/{job_id}").text
    refused = service.call("POST", f"/imports/hours/{job_id}/approve", "administrator")
    assert refused.status_code == 403


def test_coordinator_chooses_the_header_row_that_was_misjudged(service: VolunteersService) -> None:
    browser = browser_as(service, "coordinator")
    form = form_with(browser.get(IMPORT_PAGE), "file")
    form["organisation_id"] = service.organisation_id("东区")
    form["file"] = Upload("名单.csv", "姓名,性别,手机号\n本人同意,姓名,\n是,欧阳梅,\n".encode())
    url = form.submit().location
    run_worker(service)
    page = browser.get(url)
    form = form_with(press(page, "修改第 2 行"), "row_2")
    form["row_2"] = "header"
    url = form.submit().location
    run_worker(service)
    page = press(browser.get(url.partition("#")[0]), "修改表头（第 2 行）")
    rows = page.html.select("table.sheet tr[id]")
    assert [line["class"] for line in rows] == [["title"], ["header"], ["new"]]


def test_page_imports_nothing_until_proposals_are_answered(service: VolunteersService) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["file"] = Upload("a.csv", "姓名,同意,标记\n钱春花,是,男\n钱秋月,是,已退出\n".encode())
    page = form.submit().follow().forms["review"].submit().follow()  # saving confirms nothing
    assert "decide" not in page.forms
    likely = page.html.select("#f-column_2 > option")
    assert [option["value"] for option in likely] == ["", "sex", "status"]
    page = accept_proposals(page)
    assert "导入这 1 人" in page.text
    assert "按“标记”列不导入" in page.html.select_one("#row-3").text
    page = press(page, "撤销: “标记”：不导入")
    assert "导入这 2 人" in press(page, "导入", ".question").text


def test_title_places_rows_and_a_remark_awaits_her_decision(service: VolunteersService) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    text = "东一镇东一村帮帮团通讯录\n队员,性别,同意,备注\n钱春花,女,是,\n钱秋月,女,是,联系不上\n"
    form["organisation_id"] = service.organisation_id("东区")
    form["file"] = Upload("a.csv", text.encode())
    page = form.submit().follow()
    page = accept_proposals(page)
    assert "东一村" in page.html.select_one("#row-3 .result").text
    assert "decide" not in page.forms
    assert "导入这 1 人" in press(page, "不导入", ".question").text


@pytest.mark.parametrize("language", ["zh", "en"])
def test_untidy_pasted_lines_become_names_and_phones(
    service: VolunteersService, language: str
) -> None:
    page = browser_as(service, "coordinator").get(f"{IMPORT_PAGE}?lang={language}").maybe_follow()
    form = form_with(page, "file")
    form["pasted"] = (
        "1. 张 芳  139 0000 2222\n\n2、王丽，女，１３９００００３３３３\n"
        " 赵小敏 电话:139-0000-4444\n孙梅"
    )
    review = form.submit(status=303).follow().html.main
    assert {"zh": "新增 4", "en": "New 4"}[language] in " ".join(review.text.split())
    people = [("张芳", "2222"), ("王丽", "3333"), ("赵小敏", "4444"), ("孙梅", "")]
    for line, (name, phone_end) in zip(review.select("tbody tr"), people, strict=True):
        assert name in str(line)
        assert phone_end in str(line)


def test_pasted_lines_with_an_age_are_read(service: VolunteersService) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["pasted"] = "1. 王秀英 女 52岁 13800000001\n2. 李桂兰 女 48岁 13800000002\n3. 孙梅"
    review = form.submit(status=303).follow().html.main
    assert "新增 3" in " ".join(review.text.split())


@pytest.mark.parametrize("number", ["", "{}. "])
def test_pasted_lines_give_name_village_and_phone_in_any_order(
    service: VolunteersService, number: str
) -> None:
    lines = [
        "王秀英 东一村 13905713000",
        "东一村、李桂兰、女、48岁、13905713001",
        "13905713002，女，孙梅，东一镇，东一村",
        "赵小敏,东一村,13905713003",
    ]
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["pasted"] = "\n".join(number.format(at) + line for at, line in enumerate(lines, 1))
    response = form.submit(status=303)
    review = response.follow()
    decision = form_posting_to(review, f"{response.headers['Location']}/decide")
    for box in review.html.select(".declarations input[type=checkbox]"):
        decision[box["name"]] = True
    decision.submit()
    run_worker(service)
    for at, name in enumerate(["王秀英", "李桂兰", "孙梅", "赵小敏"]):
        person = service.store.people.collection.find_one({"name": name})
        assert person["organisation_id"] == service.organisation_id("东一村")
        assert f"300{at}" in str(review.html.select("tbody tr")[at])


def test_a_numbered_line_that_says_more_is_asked_about(service: VolunteersService) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["pasted"] = "1. 王秀英 东一村 13905713000\n2. 周芳 东一村 13905713004（儿子）"
    text = " ".join(form.submit(status=303).follow().html.main.text.split())
    assert "新增 1 待确认 1" in text
    assert "在名单下方" not in text


def upload_village_list(service: VolunteersService, organisation: str = "", row: str = "") -> Any:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    if organisation:
        form["organisation_id"] = service.organisation_id(organisation)
    form["file"] = Upload("a.csv", f"东一村志愿者名单\n姓名,性别,入队\n王秀英,女,{row}\n".encode())
    return form.submit(status=303).follow()


@pytest.mark.parametrize(("is_changed", "home"), [(False, "东一村"), (True, "东区")])
def test_a_titles_village_replaces_the_default_organisation_unasked(
    service: VolunteersService, is_changed: bool, home: str
) -> None:
    review = upload_village_list(service)
    assert question(review) == ""
    assert "按表格标题，导入东一村" in review.html.select_one("#settled").text
    if is_changed:
        review = press(review, "改为东区")
        assert "改为东区" in review.html.select_one("#choices").text
    decision = form_posting_to(review, f"{review.request.path}/decide")
    for box in review.html.select(".declarations input[type=checkbox]"):
        decision[box["name"]] = True
    decision.submit()
    run_worker(service)
    person = service.store.people.collection.find_one({"name": "王秀英"})
    assert person["organisation_id"] == service.organisation_id(home)


def test_a_titles_village_is_confirmed_against_a_chosen_organisation(
    service: VolunteersService,
) -> None:
    review = upload_village_list(service, "东一镇")
    assert "导入东一村，而不是东一镇" in review.html.select_one(".question").text


def test_unused_dates_become_the_registration_date_with_one_button(
    service: VolunteersService,
) -> None:
    review = upload_village_list(service, row="2020年3月")
    assert not review.html.select(".answer.is-proposed")
    review = press(review, "“入队”是注册日期")
    assert (question(review), review.forms["review"]["column_2"].value) == ("", "registered_on")


@pytest.mark.parametrize(
    ("heading", "home"),
    [
        ("#接龙\n东一村巾帼志愿者报名", "东一村"),
        ("#接龙 东一村巾帼志愿者报名", "东一村"),
        ("东一村巾帼志愿者报名\n请写上姓名和电话，谢谢！", "东一村"),
        ("#接龙\n巾帼志愿者报名\n例 张三 东一村 13800000000", "东区"),
    ],
)
def test_a_pasted_list_goes_to_the_village_in_its_title(
    service: VolunteersService, heading: str, home: str
) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    form["pasted"] = f"{heading}\n1. 王芳 13800001111\n2. 倪晓云 13857316425 会开车"
    review = form.submit(status=303).follow()
    assert question(review) == ""
    review.mustcontain("会开车")
    decision = form_posting_to(review, f"{review.request.path}/decide")
    for box in review.html.select(".declarations input[type=checkbox]"):
        decision[box["name"]] = True
    decision.submit()
    run_worker(service)
    for name in ("王芳", "倪晓云"):
        person = service.store.people.collection.find_one({"name": name})
        assert person["organisation_id"] == service.organisation_id(home)


@pytest.mark.parametrize(
    ("title", "heading", "cell", "unused"),
    [
        ("东一村“爱心妈妈”志愿服务队人员名单", "性别", "女", ["服务队"]),
        ("柳溪村志愿者名单", "性别", "女", ["村（社区）"]),
        ("东一镇柳溪村巾帼志愿服务队名单", "性别", "女", ["村（社区）", "服务队"]),
        ("东一村助老服务队名单", "服务队", "助老服务队", []),
        ("柳溪村志愿者名单", "家庭住址", "东一村2组", []),
        ("2026年东一村志愿者名单", "性别", "女", []),
        ("志愿者名单（大岙村）", "性别", "女", ["村（社区）"]),
        ("东一镇各村志愿者名单", "性别", "女", ["村（社区）"]),
        ("东一镇志愿者名单", "性别", "女", []),
        ("巾帼志愿者队伍建设情况统计表", "性别", "女", []),
    ],
)
def test_review_says_that_the_team_or_village_in_a_title_is_not_used(
    service: VolunteersService, title: str, heading: str, cell: str, unused: list[str]
) -> None:
    form = form_with(browser_as(service, "coordinator").get(IMPORT_PAGE), "file")
    text = f"{title}\n姓名,手机号,{heading}\n李春花,13812340011,{cell}\n"
    form["file"] = Upload("名单.csv", text.encode())
    page = form.submit().follow()
    notices = " ".join(notice.text for notice in page.html.select("#settled .notice"))
    texts = {
        "村（社区）": f"“{title}”没有对应到已有的村",
        "服务队": f"不会按标题“{title}”加入服务队",
    }
    assert [subject for subject, text in texts.items() if text in notices] == unused
