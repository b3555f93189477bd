"""The import page: upload, preview and confirm a spreadsheet of activities.

``browser`` is a county coordinator. GOOD is a CSV file with two valid rows, and MIXED adds one
without a date. A short file is checked at once. The background job imports it after
confirmation at /decide.
"""

from typing import Any

import pytest
from webtest import Upload

from services.activities.workspace.import_export.operations.importer import import_activities
from tests.integration.activities.browsers import browser_for, form_posting_to, main_text
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, ORGANISER, OTHER, PATHS, TOWN, shift_fields
from tests.support.gathering import list_task_titles, open_tasks
from tests.support.import_reviews import question, save
from tests.support.tables import read_table

pytestmark = pytest.mark.slow

HEAD = "编号,活动名称,活动类别,日期,起止时间,人数\n"
GOOD = HEAD + "a1,义诊,健康,2027-03-01,09:00-12:00,5\na2,<script>,健康,2027-03-02,09:00-12:00,5\n"
MIXED = GOOD + "a3,缺日期,健康,,09:00-12:00,5\n"
HREF = "/office/activities/import"


@pytest.fixture
def browser(service: ActivitiesService) -> Any:
    return browser_for(service, ORGANISER, [("coordinator", PATHS[COUNTY])])


def upload(browser: Any, text: str, name: str = "计划.csv") -> Any:
    """Upload a file and return the import job's page."""
    form = browser.get(HREF).forms[0]
    form["organisation_id"] = TOWN
    form["file"] = Upload(name, text.encode(), "text/csv")
    return form.submit().follow()


def run_import_job(service: ActivitiesService) -> None:
    import_activities(context=service.context)


def test_file_is_previewed_and_then_imported(service: ActivitiesService, browser: Any) -> None:
    page = upload(browser, GOOD)
    assert not page.html.find("meta", {"http-equiv": "refresh"})
    assert "尚未导入任何内容" in main_text(page)
    assert service.store.activities.rows.count_documents({}) == 0
    form_posting_to(page, "/decide").submit()
    assert "正在检查" in main_text(browser.get(page.request.path))
    run_import_job(service)
    assert "导入完成。" in main_text(browser.get(page.request.path))
    assert service.store.activities.rows.count_documents({"organisation_id": TOWN}) == 2
    assert "计划.csv" in main_text(browser.get(HREF))


def test_invalid_rows_are_listed_and_valid_rows_can_be_imported(
    service: ActivitiesService, browser: Any
) -> None:
    page = upload(browser, MIXED, "<script>.csv")
    run_import_job(service)
    page = browser.get(page.request.path)
    assert "&lt;script&gt;.csv" in page.text
    assert "<script>.csv" not in page.text
    assert page.html.select_one("#row-4 .wrong-cell input")["aria-label"] == "D4"
    sheet = page.click(href=r"/problems\.csv$")
    assert read_table("problems.csv", sheet.body).rows[0].cells["行 Row"] == "4"
    assert page.click(href=r"/problems\.xlsx$").body.startswith(b"PK")
    form_posting_to(page, "/decide").submit()
    run_import_job(service)
    assert service.store.activities.rows.count_documents({}) == 2


def test_unreadable_file_shows_a_field_error(browser: Any) -> None:
    form = browser.get(HREF).forms[0]
    page = form.submit(status=422)
    assert "请选择要导入的表格。" in page.html.find(id="e-file").text
    form["file"] = Upload("list.csv", HEAD.encode())
    page = form.submit(status=422)
    assert "没有数据行" in page.html.find(id="e-file").text
    form["file"] = Upload("list.csv", GOOD.encode())
    form["mapping"] = Upload("map.toml", b"not toml")
    page = form.submit(status=422)
    assert page.html.find(id="e-mapping")


def test_unknown_headings_are_matched_on_the_page(service: ActivitiesService, browser: Any) -> None:
    text = "历年台账\n做了什么,哪天,地点,{经办}\n敬老,2019-03-05,不详,330603197105011428\n"
    page = upload(browser, text)
    assert "没有找到“活动名称”" in main_text(page)
    assert "3306031971" not in page.text
    decide, csrf = f"{page.request.path}/decide", {"csrf": browser.cookies["csrf"]}
    browser.post(decide, csrf, status=409)
    form = page.forms["review"]
    assert form["column_2"].value == "address"
    form["column_0"], form["column_1"], form["column_2"] = "title", "date", ""
    form["all_kind"] = "{助老}"
    page = form.submit().follow()
    path = page.request.path
    assert form.submit().follow().request.path == path  # submitted twice
    form = page.forms["review"]
    assert (form["column_0"].value, form["all_kind"].value) == ("title", "{助老}")
    form["all_past"] = "archive"
    form.submit()
    page = browser.post(f"{path}/decide", csrf).follow()
    assert "刚被修改过，尚未导入" in main_text(page)
    form_posting_to(page, "/decide").submit()
    run_import_job(service)
    [activity] = service.store.activities.rows.find()
    assert (activity["title"], activity["kind"], activity["address"]) == ("敬老", "{助老}", "")
    assert not service.store.database["imports"].count_documents({"file": {"$exists": True}})
    page = upload(browser, text.replace("敬老", "义诊"))
    assert "已按您上次的回答" in main_text(page)
    assert page.forms["review"]["column_0"].value == "title"
    assert page.forms["review"]["all_kind"].value == ""


def test_rows_are_repaired_in_one_submit(service: ActivitiesService, browser: Any) -> None:
    text = (
        MIXED
        + "a4,草稿,健康,某天,09:00-12:00,5\na5,330603197105011428,健康,2027-03-05,09:00-12:00,5\n"
    )
    path = upload(browser, text).request.path
    colleagues = browser.get(f"{path}?edit=6").forms["review"]
    page = save(browser.get(f"{path}?edit=6"), cell_4_3="2027-03-03", row_5="skip")
    choices = [label.text for label in page.html.select("#choices .choice")]
    assert choices == ["D4: （空） → 2027-03-03", "第 5 行：跳过"]  # and no edit of the masked cell
    assert "您的改动没有保存" in main_text(colleagues.submit().follow())
    form = save(page, undo_1=True).forms["review"]
    form["cell_5_3"] = "还是某天"
    assert form.submit().location.endswith("#row-5")


def test_long_file_is_checked_by_the_worker(service: ActivitiesService, browser: Any) -> None:
    page = upload(browser, HEAD + "a,义诊,健康,某天,09:00-12:00,5\n" * 1001)
    assert page.html.find("meta", {"http-equiv": "refresh"})
    run_import_job(service)
    assert "第 21 页，共 21 页" in main_text(browser.get(f"{page.request.path}?page=99"))


def test_file_over_one_megabyte_is_accepted(browser: Any) -> None:
    long = GOOD + "".join(
        f"b{number},{'很长的活动名称' * 10},健康,2027-03-01,09:00-12:00,5\n"
        for number in range(5_000)
    )
    assert len(long.encode()) > 1024 * 1024
    assert "0 / 5002 行" in main_text(upload(browser, long))


def test_template_downloads_as_xlsx_and_csv(browser: Any) -> None:
    page = browser.get(HREF)
    assert page.click("Excel 模板").body.startswith(b"PK")
    assert page.click("CSV 模板").body.decode("utf-8-sig").startswith("编号,活动名称")


def test_only_coordinators_in_scope_can_access_an_import(
    service: ActivitiesService, browser: Any
) -> None:
    page = upload(browser, GOOD)
    run_import_job(service)
    other = browser_for(service, "0e" * 12, [("coordinator", PATHS[OTHER])])
    other.get(page.request.path, status=403)
    assert "计划.csv" not in other.get(HREF).text
    csrf = other.cookies["csrf"]
    other.post(f"{page.request.path}/decide", {"csrf": csrf}, status=403)
    browser_for(service, "0d" * 12, [("organiser", PATHS[COUNTY])]).get(HREF, status=403)
    run_import_job(service)
    assert service.store.activities.rows.count_documents({}) == 0


def test_office_to_do_list_shows_pending_work(service: ActivitiesService, browser: Any) -> None:
    assert "活动导入：" not in open_tasks(browser, "activities").text
    page = upload(browser, GOOD)
    run_import_job(service)
    assert "活动导入：" in open_tasks(browser, "activities").text
    activity = service.publish_activity(
        mode="organiser_chooses", shifts=[shift_fields(service, places=3)]
    )
    for person in service.put_volunteers(2):
        service.sign_up(activity["shifts"][0]["shift_id"], person)
    result_page = open_tasks(browser, "activities")
    result_page.mustcontain("2人申请参加")
    result_page.click("查看全部申请").mustcontain("李000", "李001")
    form_posting_to(browser.get(page.request.path), "/decide").submit()
    service.clock.advance(hours=100)
    later = browser_for(service, ORGANISER, [("coordinator", PATHS[COUNTY])])
    assert not list_task_titles(later, "activities")
    assert browser_for(service, "0d" * 12).get("/activities/parts/tasks").body == b""


def test_a_ledger_of_past_activities_is_archived_unasked(
    service: ActivitiesService, browser: Any
) -> None:
    ledger = "2019年活动台账\n活动名称,活动类别,日期\n敬老,健康,3月5日\n义诊,健康,4月6日\n"
    page = upload(browser, ledger)
    assert question(page) == ""
    assert "作为历史档案导入" in page.html.select_one("#settled").text
    form_posting_to(page, "/decide").submit()
    run_import_job(service)
    assert [row["status"] for row in service.store.activities.rows.find()] == ["closed"] * 2


def test_past_activities_among_planned_ones_are_asked_about(browser: Any) -> None:
    page = upload(browser, GOOD + "a3,敬老,健康,2019-03-05,09:00-12:00,5\n")
    assert "已经结束的活动" in question(page)
