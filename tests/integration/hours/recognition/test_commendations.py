"""A coordinator ticks volunteers in the year's table, commends them and prints certificates.

The hours are served in May 2026, and the office commends on 4 January 2027.
"""

from datetime import datetime
from io import BytesIO

import pytest
from docx import Document
from pypdf import PdfReader

from services.hours.reporting.statistics.views import year_totals
from shared.ids import id_from
from shared.security.auth import Grant, Identity
from tests.integration.hours.access_matrix.callers import PATH, TOWN
from tests.integration.hours.office_api import APPROVER, CHECKER
from tests.integration.hours.office_of_one_helpers import REASON, appoint
from tests.integration.hours.office_site import find_form, submit
from tests.integration.hours.person_totals.conftest import NEIGHBOUR, WEST, Town
from tests.integration.hours.rewards.shop import set_rules
from tests.support.left_off import left_off_list
from tests.unit.hours.attendances import ZONE

TOWN_ROLE = ("coordinator", PATH)
JANUARY = datetime(2027, 1, 4, 10, tzinfo=ZONE)


@pytest.fixture
def town(office_site):
    town = Town(office_site)
    town.add("1", "周秀兰")
    town.add("2", "李桂芳", WEST)
    town.add("3", "外来客", NEIGHBOUR)
    town.serve("1", "09:00", "10:00")
    town.serve("2", "09:00", "12:00")
    town.serve("3", "09:00", "11:00")
    return town


def open_year(town, query=""):
    town.service.clock.now = JANUARY
    browser = town.site.open(grants=[TOWN_ROLE], language="zh")
    return browser.get(f"/office/reports?period=2026&{query}")


def tick_all(page, button):
    """Do what a browser does with the checkboxes that name their form."""
    form = page.html.select_one("#ticked")
    inputs = [*form.select("input"), *page.html.select("input[form=ticked]")]
    [action] = [tag for tag in page.html.select("button[form=ticked]") if tag.text == button]
    query = [(tag["name"], tag["value"]) for tag in inputs]
    return page.test_app.get(action.get("formaction", form["action"]), query)


def commend(town, *numbers, ids=(), **changes):
    town.service.clock.now = JANUARY
    body = {"volunteer_ids": [*map(id_from, numbers), *ids], "title": "助老之星", "for_year": 2026}
    headers = town.site.headers_for(APPROVER, TOWN_ROLE)
    return town.site.request("POST", "honours/commendations", body | changes, by=headers)


def read_pdf(response):
    return [
        "".join(page.extract_text().split()) for page in PdfReader(BytesIO(response.body)).pages
    ]


def count_honours(town):
    return town.service.database["honours"].count_documents({"revoked": None})


def test_ticks_in_the_years_table_become_honours_a_list_and_certificates(town):
    table = open_year(town)
    names = [cell.text.strip() for cell in table.html.select("#people .row-line th")]
    assert names == ["李桂芳", "外来客", "周秀兰"]
    page = submit(find_form(tick_all(table, "通报表扬"), "title"))
    lines = [line.text for line in page.html.select("#name-list p")]
    assert lines[1:] == ["东河村妇联：周秀兰", "西山村妇联：李桂芳"], "a guest cannot be ticked"
    first, second = read_pdf(page.click("下载证书"))
    assert "周秀兰：在2026年度志愿服务工作中表现突出，被评为优秀巾帼志愿者" in first
    assert first.endswith("镇2027年1月4日")
    assert "李桂芳" in second
    assert page.click("周秀兰").click("名单和证书").request.path == page.request.path
    assert town.service.database["honours"].distinct("level") == ["town"]


@pytest.mark.parametrize(
    ("language", "title", "wording"),
    [
        ("zh", "通报表扬", "表现突出，特予通报表扬"),
        ("zh", "志愿服务贡献奖", "表现突出，荣获志愿服务贡献奖"),
        ("zh", "助老之星", "表现突出，被评为助老之星"),
        ("zh", "２０２６年度助老之星", "在志愿服务工作中表现突出，被评为2026年度助老之星"),
        ("en", "Helper", "outstandingservicein2026asHelper"),
    ],
)
def test_the_certificates_verb_suits_the_honour(town, language, title, wording):
    commendation_id = commend(town, "1", title=title).json["commendation_id"]
    browser = town.site.open(grants=[TOWN_ROLE], language=language)
    [paper] = read_pdf(browser.get(f"/office/records/commendations/{commendation_id}.pdf"))
    assert wording in paper


def test_an_honour_given_in_january_counts_in_the_year_that_it_is_for(town):
    commend(town, "1", "2")
    by = Identity(APPROVER, "V2", (Grant(*TOWN_ROLE),))
    totals = [year_totals(TOWN, year, by, store=town.service.store)[0] for year in (2026, 2027)]
    assert [row["honours"] for row in totals] == [2, 0]


def test_sending_again_adds_only_the_one_who_was_forgotten(town):
    first = commend(town, "1").json
    second = commend(town, "1", "2", "2").json
    assert second["commendation_id"] == first["commendation_id"]
    assert (len(second["recipients"]), count_honours(town)) == (2, 2)
    refused = commend(town, "1", date="2027-01-03")
    assert (refused.status_code, count_honours(town)) == (409, 2)
    assert "周秀兰" in refused.json["detail"]


@pytest.mark.parametrize(
    ("number", "changes", "status"),
    [
        ("3", {}, 403),
        ("unknown", {}, 404),
        ("erased", {}, 403),
        ("2", {"for_year": 2028}, 422),
        ("2", {"title": "2025年度助老之星"}, 422),
        ("2", {"title": "２０２５年度助老之星"}, 422),
        ("2", {"date": "2027-01-05"}, 422),
    ],
)
def test_one_fault_records_nobody(town, number, changes, status):
    town.add("erased", "已注销", status="left", closed="erased")
    assert (commend(town, "1", number, **changes).status_code, count_honours(town)) == (status, 0)


def test_a_merged_profile_is_commended_once_and_an_honour_may_be_posthumous(town):
    town.add("4", "周秀兰", status="left", merged_into=id_from("1"))
    town.add("5", "吴玉梅", status="left", closed="deceased")
    recipients = commend(town, "4", "1", "5").json["recipients"]
    assert [row["number"] for row in recipients] == ["1", "5"]


def test_she_commends_herself_only_without_a_colleague_and_with_a_reason(town):
    appoint(town.site, APPROVER)
    appoint(town.site, CHECKER)
    town.service.database["people"].update_one(
        {"_id": APPROVER}, {"$set": {"organisation_id": TOWN, "organisation_path": PATH}}
    )
    assert commend(town, "1", ids=[APPROVER], **REASON).status_code == 403
    town.service.database["people"].delete_one({"_id": CHECKER})  # as if never appointed
    assert commend(town, "1", ids=[APPROVER]).status_code == 403
    assert count_honours(town) == 0
    assert commend(town, "1", ids=[APPROVER], **REASON).status_code == 201
    assert (count_honours(town), town.service.database["sole_decisions"].count_documents({})) == (
        2,
        1,
    )


def test_the_list_for_sharing_names_no_child_and_nobody_who_is_left_off(town):
    town.add("4", "小雨", birth_date="2014-01-01")
    town.service.store.left_off_names.keep([left_off_list(id_from("2"))])
    key = commend(town, "1", "2", "4").json["commendation_id"]
    page = open_year(town).test_app.get(f"/office/records/commendations/{key}")
    word = Document(BytesIO(page.click("下载名单").body)).element.xml
    for text in (word, str(page.html.select_one("#name-list"))):
        assert "周秀兰" in text
        assert "2人不列姓名" in text
        assert not any(hidden in text for hidden in ("李桂芳", "西山村", "小雨"))
    assert len(read_pdf(page.click("下载证书"))) == 3


def test_a_certificate_hides_a_left_off_name_in_the_honour_but_not_its_holders(town):
    town.service.store.left_off_names.keep([left_off_list(id_from("2"))])
    key = commend(town, "1", "2", title="李桂芳工作室之星").json["commendation_id"]
    page = open_year(town).test_app.get(f"/office/records/commendations/{key}")
    assert "一名志愿者工作室之星" in page.html.select_one(".alert-info").text
    papers = read_pdf(page.click("下载证书"))
    assert all("一名志愿者工作室之星" in paper for paper in papers)
    assert sorted(paper.count("李桂芳") for paper in papers) == [0, 1]


def test_a_commendation_is_revoked_at_once_and_can_be_given_again(town):
    url = f"/office/records/commendations/{commend(town, '1', '2').json['commendation_id']}"
    browser = open_year(town).test_app
    page = submit(find_form(browser.get(url), "reason"), reason="名单有误")
    assert count_honours(town) == 0
    assert not page.html.select("#name-list")
    browser.get(f"{url}.pdf", status=409)
    recipients = commend(town, "2").json["recipients"]
    assert [row["is_revoked"] for row in recipients] == [True, False]
    assert len(read_pdf(browser.get(f"{url}.pdf"))) == 1


def test_the_table_shows_who_reached_a_star_and_its_ticks_print_their_certificates(town):
    town.import_hours("1", "2024-03-08", 6_000)
    town.import_hours("2", "2024-03-08", 5_900)
    for number, minutes in (("1", 6_000), ("2", 5_900), ("3", 6_000)):
        account = {"_id": f"volunteer:{id_from(number)}"}
        town.service.database["accounts"].update_one(account, {"$inc": {"minutes": minutes}})
    table = open_year(town)
    rows = table.html.select("#people .row-line")
    badges = [[badge.text.strip() for badge in row.select(".badge")] for row in rows]
    assert badges == [["新晋一星级"], [], ["一星级"]], "a guest's star is not shown"
    [paper] = read_pdf(tick_all(table.click("本年达到星级"), "打印星级证书").click("下载证书"))
    assert "李桂芳：截至2027年1月4日，累计参加志愿服务100小时，被评定为一星级志愿者" in paper


def test_no_certificate_is_printed_for_a_star_that_must_still_be_applied_for(town):
    set_rules(town.service, stars=[60], stars_on_application=True)
    page = tick_all(open_year(town), "打印星级证书")
    assert "所选人员中没有在册的星级志愿者" in page.text
    url = f"/office/records/star-certificates.pdf?volunteer_ids={id_from('2')}"
    page.test_app.get(url, status=409)


@pytest.mark.parametrize(("stated", "counts"), [({}, [1, 0]), ({"for_year": 2027}, [0, 1])])
def test_a_single_honour_counts_in_the_year_that_its_title_names(town, stated, counts):
    town.service.clock.now = JANUARY
    body = {"volunteer_id": id_from("1"), "title": "2026年度优秀志愿者", "date": "2027-01-04"}
    town.site.request(
        "POST", "honours", body | stated, by=town.site.headers_for(APPROVER, TOWN_ROLE)
    )
    by = Identity(APPROVER, "V2", (Grant(*TOWN_ROLE),))
    totals = [year_totals(TOWN, year, by, store=town.service.store)[0] for year in (2026, 2027)]
    assert [row["honours"] for row in totals] == counts


def test_the_page_names_a_woman_whose_name_the_certificate_cannot_print(town):
    town.add("4", "李𪸩")
    key = commend(town, "1", "4").json["commendation_id"]
    page = town.site.open(grants=[TOWN_ROLE]).get(f"/office/records/commendations/{key}")
    assert page.html.select_one("#rare-names strong").text == "李𪸩"


def test_the_list_still_counts_a_woman_whose_account_was_deleted(town):
    key = commend(town, "1", "2").json["commendation_id"]
    town.service.database["people"].update_one(
        {"_id": id_from("2")}, {"$set": {"closed": "erased", "status": "left"}}
    )
    page = open_year(town).test_app.get(f"/office/records/commendations/{key}")
    word = Document(BytesIO(page.click("下载名单").body)).element.xml
    for text in (word, str(page.html.select_one("#name-list"))):
        assert "以下2名" in text
        assert "1人不列姓名" in text
        assert "李桂芳" not in text
    assert len(read_pdf(page.click("下载证书"))) == 1
