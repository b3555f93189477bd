"""A county's monthly form is filled completely, with the figures of the table by person."""

import pytest

from services.hours.core.ledger.domain.imported import build_import
from shared.contracts.volunteers import OrganisationChanged, VolunteerRegistered
from shared.ids import new_id
from shared.spreadsheets import read_sheets
from tests.integration.hours.access_matrix.callers import PATH, TOWN, VOLUNTEER
from tests.integration.hours.handovers.desk import Desk, read_file, serve
from tests.integration.hours.office_site import submit
from tests.integration.hours.service import organisation, person
from tests.support.form_templates import build

EAST, WEST, NORTH = "4" * 24, "5" * 24, "6" * 24
CHILD, RESTING = "7" * 24, "8" * 24


def add_villages(service):
    """Credit 148 minutes to 王秀英 in April and twice in May, and to two others once."""
    for key, name in {EAST: "东河村妇联", WEST: "西山村妇联", NORTH: "北岭村妇联"}.items():
        service.replicate(OrganisationChanged, organisation(name, f"{PATH}{key}/", level="village"))
    service.replicate(
        VolunteerRegistered,
        person(VOLUNTEER, f"{PATH}{WEST}/", revision=2),
        person(CHILD, f"{PATH}{EAST}/", name="陈小雨", number="V7", birth_date="2012-01-01"),
        person(RESTING, f"{PATH}{EAST}/", name="孙桂兰", number="V8"),
    )
    serve(service, "april", day=-10)
    serve(service, "may 2", day=-1)
    serve(service, "may 3")
    serve(service, "child", volunteer_id=CHILD)
    serve(service, "resting", volunteer_id=RESTING, day=-10)


def import_hours(service):
    decision = {"volunteer_id": VOLUNTEER, "organisation_id": TOWN, "organisation_path": PATH}
    decision |= {"import_id": "", "submitted_by": "", "approved_by": ""}
    for day, minutes in (("2025-12-30", 60), ("2026-03-05", 180), ("2026-04", 90)):
        row = {"key": day, "date": day, "title": None, "source": "", "honorary": False}
        journal = build_import(
            new_id(), decision, row | {"minutes": minutes}, service.clock(), service.context.zone
        )
        service.database["journals"].insert_one(dict(journal))
    service.store.counts.rebuild()


def monthly_form(book):
    sheet = book.add_worksheet("月报")
    plain = book.add_format()
    sheet.merge_range("A1:F1", "2025年10月巾帼志愿服务月报表", plain)
    sheet.merge_range("A2:F2", "填报单位（盖章）：   乡镇：   统计月份：    年   月", plain)
    headings = ["序号", "姓名", "所在村", "本月服务次数", "本月时长（小时）", "本年累计时长"]
    sheet.write_row("A3", headings)
    sheet.write("A5", "合计")
    sheet.write_row("A6", ["填表人", None, "负责人：", None, "填报日期：  年  月  日"])


def month_rows(desk, month="2026-05"):
    return read_file(desk.post("month/file", month=month).data)


def test_the_countys_form_takes_one_click_and_needs_no_editing(office_site, service):
    add_villages(service)
    browser = office_site.open()
    form = browser.get("/office/reports/templates").forms["template-form"]
    form["file"] = ("模板.xlsx", build(monthly_form))
    page = submit(submit(form, name="区妇联", organisation_id=TOWN).forms["columns-form"])
    assert "Download April 2026" in page.text
    page = page.goto(f"{page.request.path}?month=2026-05")
    assert "陈小雨 (2.47 h)" in page.html.select_one("#waiting").text
    file = browser.get(f"{page.request.path}/month?month=2026-05")
    lines = [line.cells for line in read_sheets("", file.body)[0].lines]
    assert lines[0][0] == "2026年5月巾帼志愿服务月报表"
    assert lines[1][0].split() == ["填报单位（盖章）：镇", "乡镇：镇", "统计月份：2026年5月"]
    assert lines[3:7] == [
        ["1", "志愿者", "东河村", "1", "2.47", "2.47"],
        ["2", "王秀英", "西山村", "2", "4.93", "7.4"],
        ["", "本月未服务的人员", "", "", "", "2.47"],
        ["合计", "", "", "3", "7.4", "12.34"],
    ]
    assert lines[7][:5] == ["填表人", "陈书记", "负责人：", "", "填报日期：2026年5月3日"]
    april = browser.get("/office/reports/templates").click(href="month=2026-04")
    assert "孙桂兰" in str([line.cells for line in read_sheets("", april.body)[0].lines])


def test_a_villages_year_counts_those_who_did_not_serve_this_month(office_api, service):
    add_villages(service)
    desk = Desk(office_api, "村别,志愿者人数,服务人次,服务时长,本年累计", row_unit="village")
    assert month_rows(desk) == [
        ["东河村", "1", "1", "2.47", "4.93"],
        ["西山村", "1", "2", "4.93", "7.4"],
        ["北岭村", "0", "0", "0", "0"],
    ]
    assert service.database["handovers"].count_documents({}) == 0
    assert desk.get("month?month=2026-05")["volunteer_ids"] == []


def test_a_month_is_filled_again_with_later_hours_and_hands_nothing_over(office_api, service):
    serve(service, "first")
    desk = Desk(office_api, "姓名,服务时长,统计月份", row_unit="person")
    assert month_rows(desk) == [["王秀英", "2.47", "2026年5月"]]
    serve(service, "late", day=-1)
    assert month_rows(desk) == [["王秀英", "4.93", "2026年5月"]]
    assert desk.get("pending")["services"] == 2


def test_new_hours_have_the_village_and_the_year_too(office_api, service):
    add_villages(service)
    desk = Desk(office_api, "姓名,所在村,服务时长,本年累计", row_unit="person", since="2026-05-01")
    assert desk.next_rows() == [["王秀英", "西山村", "4.93", "7.4"]]


@pytest.mark.parametrize(
    ("month", "status"), [("2026-13", 422), ("2026-06", 422), ("2027", 422), ("2026-01", 409)]
)
def test_a_month_that_cannot_be_filled_is_refused_and_not_logged(
    office_api, service, month, status
):
    serve(service, "first")
    assert Desk(office_api).post("month/file", month=month).status_code == status
    assert service.database["exports"].count_documents({}) == 0


def test_a_villages_row_cannot_hold_a_persons_details(office_api):
    desk = Desk(office_api, "姓名,所在村,服务时长", row_unit="person")
    assert desk.change(row_unit="village").status_code == 422


def test_the_page_of_new_hours_counts_the_imported_ones_that_it_leaves_out(office_site, service):
    serve(service, "may 3")
    browser = office_site.open()
    form = browser.get("/office/reports/templates").forms["template-form"]
    form["file"] = ("模板.csv", "姓名,服务时长\n".encode())
    settings = submit(form, name="区妇联", organisation_id=TOWN).forms["columns-form"]
    page = submit(settings, period="new", since="2026-01-01")
    assert not page.html.select("#imported-hours")

    import_hours(service)
    notice = browser.get(page.request.path).html.select_one("#imported-hours")
    assert "Another 4.5 h of this period were imported" in notice.text


def test_an_annual_form_is_filled_with_the_whole_year(office_site, service):
    serve(service, "may 3")
    import_hours(service)
    browser = office_site.open()
    form = browser.get("/office/reports/templates").forms["template-form"]
    form["file"] = ("模板.csv", "2026年度统计表\n姓名,服务时长\n".encode())
    settings = submit(form, name="区妇联", organisation_id=TOWN).forms["columns-form"]
    page = submit(settings, period="month")
    assert "2026年度统计表" in page.html.select_one("#unused-text").text
    assert page.html.select_one("#f-month option[value='2026']")
    file = browser.get(f"{page.request.path}/month?month=2026")
    assert read_file(file.body)[1] == ["王秀英", "6.97"]


def test_a_month_with_only_imported_hours_says_why_it_has_no_rows(office_api, office_site, service):
    serve(service, "may 3")
    import_hours(service)
    desk = Desk(office_api)
    page = office_site.open().get(f"/office/reports/{desk.path.partition('/')[2]}?month=2026-03")
    assert "3 h were imported" in page.text
    assert "No hours in" not in page.text
    assert "imported" in desk.post("month/file", month="2026-03").json["detail"]


def test_a_form_by_village_has_its_town_activities_and_people(office_api, service):
    add_villages(service)
    desk = Desk(office_api, "乡镇,村别,活动次数,参加人数,服务人次", row_unit="village")
    assert month_rows(desk)[1] == ["镇", "西山村", "1", "1", "2"]
    [unused] = desk.get("month?month=2026-05")["unused_text"]
    assert (unused["reason"], unused["letter"]) == ("activities_attended", "C")

    columns = [{"holds": holds} for holds in ("town", "village", "times", "people", "times")]
    desk.change(row_unit="village", columns=columns)
    [unused] = desk.get("month?month=2026-05")["unused_text"]
    assert (unused["reason"], unused["heading"]) == ("other_figure", "活动次数")


def test_a_form_by_village_always_says_that_it_lacks_the_activities_held(
    office_api, office_site, service
):
    add_villages(service)
    desk = Desk(office_api, "村别,开展活动次数,服务时长", row_unit="village")
    assert desk.change(row_unit="village", accepts_unused_text=True).status_code == 200
    url = f"/office/reports/{desk.path.partition('/')[2]}/month?month=2026-05"
    [warning] = office_site.open().get(url).follow().html.select("#unused-text li")
    assert "not those that the village held" in warning.text
    assert warning.a["href"].endswith(f"/activities?organisation_id={TOWN}&year=2026")


def test_the_columns_and_blanks_that_stay_empty_are_named_until_accepted(office_api, service):
    serve(service, "may 3")
    form = "附件1：\n单位：   年度：   联系电话：____\n姓名,服务时长,受益群众人数,备注"
    desk = Desk(office_api, form, row_unit="person")
    unused_text = desk.get("month?month=2026")["unused_text"]
    assert [(unused["reason"], unused["text"]) for unused in unused_text] == [
        ("left_empty", "受益群众人数"),
        ("left_empty", "联系电话："),
    ]
    assert month_rows(desk, "2026")[0][0].split() == ["单位：镇", "年度：2026", "联系电话：____"]
    desk.change(row_unit="person", accepts_unused_text=True)
    assert desk.get("month?month=2026")["unused_text"] == []


def test_a_count_of_activities_says_how_many_imported_attendances_it_lacks(
    office_api, office_site, service
):
    add_villages(service)
    import_hours(service)
    desk = Desk(office_api, "姓名,活动次数,服务人次,服务时长", row_unit="person")
    assert desk.get("month?month=2026-05")["unused_text"] == []
    [unused] = desk.get("month?month=2026")["unused_text"]
    assert (unused["reason"], unused["letter"], unused["text"]) == ("imports_left_out", "B", "1")

    url = f"/office/reports/{desk.path.partition('/')[2]}/month?month=2026"
    warning = office_site.open().get(url).follow().html.select_one("#unused-text").text
    assert "Imported attendances that are not counted as activities: 1" in warning


def test_an_annual_form_with_a_group_heading_is_filled_as_proposed(office_site, service):
    def draw(book):
        sheet = book.add_worksheet("汇总")
        sheet.merge_range("A1:A2", "姓名", book.add_format())
        sheet.merge_range("B1:C1", "全年服务情况", book.add_format())
        sheet.write_row("B2", ["参加活动次数", "服务时长（小时）"])

    serve(service, "may 3")
    import_hours(service)
    browser = office_site.open()
    form = browser.get("/office/reports/templates").forms["template-form"]
    form["file"] = ("模板.xlsx", build(draw))
    page = submit(submit(form, name="区妇联", organisation_id=TOWN).forms["columns-form"])
    month = browser.get(f"{page.request.path}?month=2026-05")
    assert "is not the file's" in month.html.select_one("#unused-text").text
    file = browser.get(f"{page.request.path}/month?month=2026")
    assert read_file(file.body)[-1] == ["王秀英", "2", "6.97"]
