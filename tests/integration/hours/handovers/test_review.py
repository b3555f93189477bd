"""The review shows the filled template, keeps her choices, and reports what is not followed."""

from io import BytesIO

import pytest

from shared.contracts.volunteers import VolunteerRegistered
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.handovers.desk import Desk, read_file, serve
from tests.integration.hours.office_api import CHECKER, FILER
from tests.integration.hours.office_site import submit
from tests.integration.hours.service import person
from tests.support.form_templates import build
from tests.support.left_off import left_off_list

TEMPLATES = "/office/reports/templates"


def draw_platform_form(book):
    sheet = book.add_worksheet("导入")
    sheet.write_row("A1", ["姓名", "活动名称", "服务日期", "服务时长"])
    sheet.write_row("A2", ["必填", "请选择", "yyyy/MM/dd", "单位：分钟，不含路途"])
    sheet.data_validation("B3:B99", {"validate": "list", "source": ["助老", "环保"]})


def upload(browser, data):
    form = browser.get(TEMPLATES).forms["template-form"]
    form["file"] = ("模板.xlsx", data)
    return submit(form, name="省平台", organisation_id=TOWN)


def read_sample(page):
    return [[cell.text for cell in row("td")] for row in page.html.select("#sample tbody tr")]


def list_reasons(body):
    return [(unused["letter"], unused["reason"]) for unused in body["unused_text"]]


def test_her_choices_show_in_the_sample_and_outlast_two_new_files(office_site, service):
    serve(service, "first")
    browser = office_site.open()
    page = upload(browser, build(draw_platform_form))
    assert read_sample(page) == [["王秀英", "敬老院陪伴", "2026/05/03", "148"]]
    assert "单位：分钟，不含路途" in page.html.select(".template-column")[3].text
    overview = submit(page.forms["columns-form"])
    warning = overview.html.select_one("#unused-text").text
    assert "not in the list “助老 / 环保”: 敬老院陪伴" in warning
    assert "不含路途" in warning

    form = browser.get(page.request.path).forms["columns-form"]
    form["columns.1.values.0.theirs"] = "助老"
    form["columns.2.format"] = "yyyyMMdd"
    form["accepts_unused_text"].checked = True
    page = form.submit("preview").follow()
    for _ in range(2):
        assert read_sample(page) == [["王秀英", "助老", "20260503", "148"]]
        [remaining] = page.html.select("#unused-text li")
        assert "format differs from “yyyy/MM/dd”" in remaining.text
        form = browser.get(f"{overview.request.path}/file").forms["template-form"]
        form["file"] = ("模板.xlsx", build(draw_platform_form))
        page = submit(form)
    submit(page.forms["columns-form"])
    file = browser.get(f"{overview.request.path}/month?month=2026-05&reviewed=1")
    assert read_file(file.body)[1] == ["王秀英", "助老", "20260503", "148"]


def test_another_unit_drops_the_format_of_the_earlier_one_in_the_made_up_row(office_site):
    page = upload(office_site.open(), "姓名,服务时长（保留一位小数）".encode())
    assert read_sample(page) == [["示例", "2.5"]]
    form = page.forms["columns-form"]
    form["columns.1.holds"] = "minutes"
    assert read_sample(form.submit("preview").follow()) == [["示例", "148"]]


def test_the_sample_has_the_files_totals(office_site, service):
    serve(service, "first")
    serve(service, "second", day=-1)
    page = upload(office_site.open(), "服务人员,服务日期,服务时长\n\n合计".encode())
    assert [cell.text for cell in page.html.select("#sample tfoot td")] == ["合计", "", "4.94"]


def test_the_sample_names_and_logs_only_whom_the_file_would_name(office_site, service):
    child = person(FILER, PATH, name="李小孩", birth_date="2012-01-01", revision=2)
    service.replicate(VolunteerRegistered, child)
    service.store.left_off_names.keep([left_off_list(CHECKER)])
    for volunteer_id in (VOLUNTEER, FILER, CHECKER):
        serve(service, volunteer_id, volunteer_id=volunteer_id)
    page = upload(office_site.open(), "姓名,身份证号,服务时长".encode())
    assert read_sample(page) == [["王秀英", "(added on download)", "2.47"]]
    [entry] = service.database["reads"].find()
    assert [key for key in (VOLUNTEER, FILER, CHECKER) if key in str(entry)] == [VOLUNTEER]
    assert service.database["exports"].count_documents({}) == 0


def test_a_months_shortcut_leads_to_the_warning_first(office_site, service):
    serve(service, "first")
    browser = office_site.open()
    page = upload(browser, "第一季度月报表\n姓名,服务时长".encode())
    path = submit(page.forms["columns-form"]).request.path
    page = browser.get(f"{path}/month?month=2026-05").follow()
    assert "第一季度月报表" in page.html.select_one("#unused-text").text
    download = next(form for form in page.forms.values() if "/month?" in form.action)
    assert "王秀英" in download.submit().body.decode()


def test_a_template_of_release_0_6_is_filled_as_before_and_reports_its_hints(office_api, service):
    serve(service, "first")
    desk = Desk(office_api, "姓名,服务日期,服务时长\n必填,格式yyyy/M/d,单位：分钟")
    columns = [{"holds": holds, "text": ""} for holds in ("name", "date", "hours")]
    service.database["handover_templates"].update_one({}, {"$set": {"columns": columns}})
    expected = [("B", "other_format"), ("C", "other_unit")]
    assert list_reasons(desk.get("pending")) == expected
    assert list_reasons(desk.get("month?month=2026-05")) == expected
    handover = desk.post("handovers").json
    assert list_reasons(handover) == expected
    assert read_file(desk.act(handover, "file").data)[1] == ["王秀英", "2026-05-03", "2.47"]


@pytest.mark.parametrize(
    ("pattern", "cell", "total"), [("0.0", "2.5", "5"), ("H:mm", "2:28", "4:56")]
)
def test_a_total_has_its_columns_format(office_api, service, pattern, cell, total):
    serve(service, "first")
    serve(service, "second", day=-1)
    columns = [{"holds": "name"}, {"holds": "hours", "format": pattern}]
    desk = Desk(office_api, "姓名,服务时长\n\n合计", columns=columns)
    assert [row[1] for row in desk.next_rows()] == [cell, cell, total]


@pytest.mark.parametrize(
    ("choice", "problem"),
    [
        ({"holds": "date", "format": "HH:mm"}, "column-format-invalid"),
        ({"holds": "kind", "values": [{"ours": "敬老", "theirs": "其他"}]}, "column-value-invalid"),
        (
            {"holds": "place", "values": [{"ours": "老街", "theirs": "助老"}]},
            "column-value-invalid",
        ),
    ],
)
def test_an_unusable_choice_is_refused(office_api, choice, problem):
    desk = Desk(office_api)
    file = {"file": (BytesIO(build(draw_platform_form)), "a.xlsx")}
    template = office_api.api.post(f"/api/v1/{desk.path}/file", data=file, headers=desk.by).json
    assert template["columns"][1]["options"] == ["助老", "环保"]
    columns = [{"holds": "name"}, choice, {"holds": "empty"}, {"holds": "minutes"}]
    assert desk.change(columns=columns).json["type"].endswith(problem)


@pytest.mark.parametrize(
    ("rows", "expected"),
    [
        ("1,王秀英\n2,李梅\n3", [("replaced_rows", "2, 3")]),
        ("1,例：王秀英\n2,李梅", [("replaced_rows", "3")]),
        ("1,张三", []),
        ("1,王秀英\n\n填表说明：3.示例行请删除。", []),
        ("1,王秀英\n\n注：第2行为示例，上传前请删除", []),
        ("\n注：示例行请删除", [("not_understood", "注：示例行请删除")]),
        ("1,张三\n\n注：示例行请勿删除", []),
    ],
)
def test_only_a_marked_example_is_removed_without_a_warning(office_api, rows, expected):
    unused_text = Desk(office_api, f"序号,姓名,服务时长\n{rows}").get("pending")["unused_text"]
    assert [(unused["reason"], unused["text"]) for unused in unused_text] == expected


def test_names_that_are_replaced_and_columns_that_cannot_be_filled_are_named(office_site):
    page = upload(office_site.open(), "序号,姓名,2025年服务时长,2026年服务时长\n1,李梅".encode())
    assert "Example rows removed" not in page.text
    assert "already filled in (2)" in page.html.select_one("#unused-text").text
    refused = page.forms["columns-form"].submit(expect_errors=True)
    assert "Nothing is chosen for 2025年服务时长" in refused.text


def test_a_form_by_quarters_gets_the_years_total_and_reports_the_rest(office_api, service):
    serve(service, "first")
    desk = Desk(office_api, "姓名,一季度,二季度,全年合计,备注", row_unit="person")
    unfilled = [("B", "not_understood"), ("C", "not_understood")]
    assert list_reasons(desk.get("month?month=2026")) == unfilled
    assert read_file(desk.post("month/file", month="2026").data)[0][3] == "2.47"


@pytest.mark.parametrize(
    ("title", "heading", "month", "letters"),
    [
        ("2026年度统计表", "服务时长", "2026-05", [""]),
        ("年度统计表", "服务时长", "2026-05", [""]),
        ("2026年度统计表", "2026年服务时长", "2026", []),
        ("2025年度统计表", "2025年服务时长", "2026", ["B", ""]),
        ("2026年志愿服务月报表", "5月时长", "2026-05", []),
        ("2026年统计表", "本月时长", "2026-05", []),
        ("2026年志愿服务月报表", "本月时长", "2026", ["B", ""]),
        ("月报表", "全年时长", "2026-05", ["B"]),
        ("统计表", "一季度", "2026-05", ["B"]),
    ],
)
def test_a_title_or_heading_of_another_period_is_reported(
    office_api, service, title, heading, month, letters
):
    serve(service, "first")
    columns = [{"holds": "name"}, {"holds": "hours"}, {"holds": "empty"}]
    desk = Desk(office_api, f"{title}\n姓名,{heading},备注", columns=columns)
    expected = [(letter, "other_period") for letter in letters]
    assert list_reasons(desk.get(f"month?month={month}")) == expected
