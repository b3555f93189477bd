"""The table on Hours › Totals, on paper, in Excel and on its way to a return."""

import re
from base64 import b64decode
from datetime import datetime
from io import BytesIO
from zipfile import ZipFile

import pytest

from services.hours.reporting.person_totals.pages import section
from services.hours.reporting.person_totals.views import choice
from shared.pages import carried_files
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, PATH
from tests.integration.hours.office_api import FILER
from tests.integration.hours.office_site import ORGANISERS, SCRIPT, find_form
from tests.integration.hours.person_totals.conftest import NEIGHBOUR, WEST, id_of
from tests.unit.hours.attendances import ZONE


def title_on(town, *day):
    town.service.clock.now = datetime(*day, tzinfo=ZONE)
    return town.open().html.select_one("#people h2").text


def test_the_page_opens_on_the_month_being_reported_unless_only_the_other_has_hours(town):
    town.add("1", "王秀英")
    assert "还没有时长" in town.open().html.select_one("#people .empty").text
    town.serve("1")
    assert title_on(town, 2026, 5, 4) == title_on(town, 2026, 6, 20) == "2026年5月个人时长"
    town.serve("1", day=30)
    assert title_on(town, 2026, 6, 3) == "2026年5月个人时长"
    assert title_on(town, 2026, 6, 20) == "2026年6月个人时长"


def test_an_organiser_sees_the_year_but_no_person(town):
    town.add("1", "王秀英")
    town.serve("1")
    page = town.site.open(FILER, ORGANISERS).get("/office/reports")
    assert page.html.select("#months")
    assert "王秀英" not in page.text
    for path in ("", "/paper", "/by-person.xlsx"):
        town.open(path, key=ELSEWHERE, status=403)


def test_typed_days_replace_the_period_and_bad_ones_are_explained(town):
    form = find_form(town.open(), "period", "from")
    form["from"] = "2026-04-26"
    refused = form.submit(status=422)
    assert "请填写开始和结束日期" in refused.html.select_one("#trouble").text
    form = find_form(refused, "period", "from")
    form["to"] = "2026-04-25"
    assert "结束日期早于开始日期" in form.submit(status=422).html.select_one("#trouble").text
    form["to"] = "2026-05-25"
    paper = form.submit().click("打印统计表")
    assert "2026年4月26日至2026年5月25日" in paper.html.select_one(".hours-paper h2").text
    town.open("/by-person.xlsx", "period=2026-13", status=422)


def test_an_office_with_too_many_attendances_is_told_so_and_keeps_its_year(town, monkeypatch):
    town.add("1", "王秀英")
    town.serve("1")
    monkeypatch.setattr(choice, "MAX_ATTENDANCES", 0)
    page = town.open().html
    assert "请选择下级组织" in page.select_one("#obstacle").text
    assert page.select("#months")
    town.open("/by-person.xlsx", status=422)


def test_a_large_table_is_read_only_on_request(town, monkeypatch):
    town.add("1", "王秀英")
    town.serve("1")
    monkeypatch.setattr(choice, "MAX_UNREQUESTED_ATTENDANCES", 0)
    page = town.open()
    assert page.html.select("#months")
    assert not page.html.select("#people")
    assert "王秀英" in page.click("按人列出时长").html.select_one("#people").text
    assert "王秀英" in town.open("/paper").text


def test_every_page_of_a_long_table_has_the_whole_total(town, monkeypatch):
    monkeypatch.setattr(section, "PAGE_SIZE", 2)
    for number in "123":
        town.add(number, f"第{number}人")
        town.serve(number)
    first = town.open()
    for page, count in ((first, 2), (first.click("下一页"), 1), (town.open(query="page=9"), 1)):
        assert len(page.html.select("#people .row-line")) == count
        total = page.html.select_one("#people .total-line").text.split()
        assert total == ["合计", "3人", "3", "7.4", "7.4"]
    assert "四舍五入" in first.html.select_one("#people .box-footer").text  # 3 × 2.5


def test_the_workbook_has_a_title_numbers_signatures_and_no_formula(town):
    town.add("1", "=1+1")
    town.add("2", f"𠮷😀{SCRIPT}", WEST)
    town.serve("1")
    town.serve("2", "09:00", "09:20")
    rows = town.workbook("group_by=village")["镇"]
    assert rows[0][0].split() == ["镇2026年5月", "巾帼志愿服务时长统计表"]
    assert rows[2] == ["序号", "姓名", "所在村", "服务次数", "本月时长", "本年累计"]
    assert [row[:3] for row in rows[3:7]] == [
        ["1", "=1+1", "东河村"],
        ["小计", "1人", "东河村"],
        ["2", f"𠮷😀{SCRIPT}", "西山村"],
        ["小计", "1人", "西山村"],
    ]
    assert rows[-1] == ["填表人：", "负责人：", "2026年5月3日"]
    with ZipFile(BytesIO(town.open("/by-person.xlsx").body)) as book:
        sheet = book.read("xl/worksheets/sheet1.xml").decode()
        assert "!$3:$3" in book.read("xl/workbook.xml").decode()  # the heading repeats
    first, second, total = map(float, re.findall(r'<c r="E[456]" s="\d+"><v>(.*?)<', sheet))
    assert first + second == pytest.approx(total) == 2.8
    assert 'paperSize="9"' in sheet
    assert "<f>" not in sheet
    assert SCRIPT not in town.open("/paper").text + town.open().text


def test_a_county_gets_each_towns_own_table(town):
    town.add("1", "王秀英")
    town.serve("1")
    town.serve("1", day=-1, host=NEIGHBOUR)
    town.serve("1", day=-2, host=f"/{COUNTY}/")
    book = town.workbook("by_unit=1", COUNTY)
    assert [*book] == ["汇总", "邻镇", "镇", "县（本级）"]
    assert book["汇总"][6][:3] == ["合计", "1人", "3"]
    assert book["汇总"][-1][0] == "填表人：陈书记"
    for name, path in (("镇", PATH), ("邻镇", NEIGHBOUR)):
        assert book[name] == town.workbook(key=id_of(path))[name]
    assert "所在村" not in book["邻镇"][2]
    page = town.open(key=COUNTY)
    assert "镇 东河村" in page.click("按个人").html.select_one("#people .row-line").text
    assert len(page.click("打印统计表").html.select(".hours-paper")) == 4


def test_the_paper_carries_its_workbook_to_a_return(town, monkeypatch):
    town.add("1", "王秀英")
    town.serve("1")
    query = f"return_id={'9' * 24}"
    page = find_form(town.open("/paper", query), "period").submit()
    form = find_form(page, "carried_content")
    assert form.action == f"/desk/returns/{'9' * 24}#answer"
    assert form["carried_name"].value == "镇2026年5月巾帼志愿服务时长统计表.xlsx"
    assert b64decode(form["carried_content"].value) == town.open("/by-person.xlsx").body
    assert "carried_content" not in town.open("/paper", "return_id=//elsewhere").text
    monkeypatch.setattr(carried_files, "MAX_BYTES", 100)
    assert "此表较大" in town.open("/paper", query).text
