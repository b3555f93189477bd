"""The office's start page: pending tasks, deadlines and the year's charts.

``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. ``office_site.credit_attendance(check_in, check_out)`` credits VOLUNTEER with an
attendance, by default of 148 minutes on 3 May 2026. ``office_site.file_with_proof()`` files a
back-entry (hours recorded afterwards) that awaits approval. FILER and CHECKER are staff of the
town. ``at(time, days)`` counts days from 3 May 2026. The other services' parts of the page are
server-side includes.
"""

from datetime import datetime
from zoneinfo import ZoneInfo

from services.hours.anomalies.domain.detectors import Thresholds
from services.hours.anomalies.operations import detect
from tests.integration.hours.access_matrix.callers import COUNTY, TOWN
from tests.integration.hours.corrections.requests import request_correction
from tests.integration.hours.office_api import CHECKER, FILER, SHIFT
from tests.integration.hours.office_site import ORGANISERS, OfficeSite
from tests.unit.hours.attendances import at


def test_fragments_follow_a_language_switch_at_once(office_site):
    page = office_site.open().get("/office?lang=zh")
    assert '<!--# include virtual="/activities/parts/office?lang=zh" -->' in page.text


def test_start_page_says_when_there_are_no_tasks(office_site: OfficeSite) -> None:
    page = office_site.open().get("/office")
    assert "You have no tasks" in page.text
    assert '<!--# include virtual="/activities/parts/office" -->' in page.text
    assert '<!--# include virtual="/volunteers/parts/office" -->' in page.text
    assert '<!--# include virtual="/registers/parts/office" -->' in page.text
    assert page.html.find("a", href="/organise/held")


def test_each_task_count_links_to_its_list(office_site: OfficeSite) -> None:
    office_site.file_with_proof()
    office_site.credit_attendance("06:00", "20:00", shift=("06:00", "20:00"), name="long")
    request_correction(office_site, shift_id=SHIFT)
    line = office_site.credit_attendance(name="other", day=-1)
    body = {"journal_id": line, "reason": "当天没有看到她"}
    assert (
        office_site.request(
            "POST", "objections", body, by=office_site.headers_for(CHECKER)
        ).status_code
        == 201
    )
    browser = office_site.open()
    rows = browser.get("/office").html.select("ul[aria-labelledby=today] > li:not(.none)")
    links = {item.a["href"]: item.strong.text for item in rows}
    assert set(links.values()) == {"1"}
    subjects = {href.split("?")[0].split("/")[2] for href in links}
    assert subjects == {"corrections", "approvals", "objections", "back-entries"}
    for href in links:
        assert browser.get(href).status_int == 200


def test_organiser_sees_only_organiser_tasks(office_site: OfficeSite) -> None:
    office_site.file_with_proof()
    request_correction(office_site, shift_id=SHIFT)
    page = office_site.open(FILER, ORGANISERS).get("/office")
    [link] = page.html.select("ul[aria-labelledby=today] a")
    assert link["href"].startswith("/office/corrections")
    assert "/office/approvals" not in page.text
    assert "/office/reports/export" not in page.text


def test_overdue_task_comes_first_with_its_deadline(office_site: OfficeSite) -> None:
    """Hours must be recorded within ten working days of the shift. 1 to 5 May are holidays."""
    office_site.file_with_proof()
    office_site.service.clock.now = at("18:00", 5)
    rows = "ul[aria-labelledby=today] > li"
    first = office_site.open().get("/office").html.select(rows)[0]
    assert " due Mon 18 May" in first.text
    office_site.service.clock.now = at("18:00", 40)
    first = office_site.open().get("/office").html.select(rows)[0]
    assert first["class"] == ["late"]
    assert "overdue" in first.text
    assert "working days overdue" in office_site.open().get("/office/hours").text
    assert (
        office_site.open().get("/hours/parts/late").html.select_one("a")["href"] == "/office/hours"
    )
    assert office_site.visitor(office_site.api.application).get("/hours/parts/late").text == ""


def test_charts_add_up_to_the_totals(office_site: OfficeSite) -> None:
    office_site.credit_attendance()
    office_site.credit_attendance(
        "13:00", "14:00", shift=("13:00", "14:00"), name="2", kind="teaching"
    )
    office_site.credit_attendance("09:00", "10:00", name="3", day=31)
    page = office_site.open().get("/office", {"year": "2026"})
    figures = [element.text for element in page.html.select(".figures dd")]
    # Hours in all, hours from back-entries, attendances.
    assert figures == ["4 h 28 min", "0 min", "3"]
    pictures = {
        table.caption.text: [row.text for row in table.select(".figure")]
        for table in page.html.select("table.bars")
    }
    assert pictures["Hours by month"] == ["3 h 28 min", "1 h"]
    assert pictures["Attendances by month"] == ["2", "1"]
    assert sorted(pictures["Attendances by activity type"]) == ["1", "2"]
    assert sorted(pictures["Hours by activity type"]) == ["1 h", "3 h 28 min"]
    elsewhere = office_site.open().get("/office", {"year": "2025", "organisation_id": TOWN})
    assert "No hours for this year yet" in elsewhere.text
    assert not elsewhere.html.select("table.bars")
    narrowed = office_site.open().get("/office", {"organisation_id": COUNTY})
    assert narrowed.html.select_one(f"option[value='{COUNTY}']").has_attr("selected")
    assert office_site.open().get("/office", {"organisation_id": "e" * 24}, status=403)


def test_attendances_by_kind_match_the_accounts(office_site: OfficeSite) -> None:
    """Two check-ins to one shift count once; voided and reversed credits do not count."""
    office_site.credit_attendance("09:00", "10:00", name="a", shift_id="5" * 24)
    office_site.credit_attendance("10:10", "11:00", name="b", shift_id="5" * 24)
    office_site.credit_attendance("09:00", "10:00", name="c", day=1)
    office_site.credit_attendance(
        "09:00", "10:00", name="c", day=1, revision=2, void=True, reason="误登"
    )
    office_site.credit_attendance("09:00", "10:00", name="d", day=2, revision=1)
    office_site.credit_attendance("09:00", "10:30", name="d", day=2, revision=2)
    [report] = office_site.service.store.services.totals_by_kind(2026, [TOWN])
    [month] = office_site.service.store.accounts.issued_totals(
        [TOWN], "2026-01", "2026-12", "month"
    )
    assert (report["attendances"], report["minutes"]) == (month["attendances"], month["minutes"])
    assert report["attendances"] == 2


def test_open_findings_are_listed_as_tasks(office_site: OfficeSite) -> None:
    for day in range(2):
        office_site.credit_attendance(
            "21:00", "25:00", shift=("21:00", "25:00"), day=day, name=f"n{day}"
        )
    office_site.service.clock.now = at("26:00", 1)
    limits = Thresholds(back_entries=3, unattended_people=3)
    detect(context=office_site.service.context, limits=limits)
    links = [
        element["href"]
        for element in office_site.open().get("/office").html.select("ul[aria-labelledby=today] a")
    ]
    assert "/office/findings" in links


def test_charts_are_cached_for_five_minutes(office_site: OfficeSite) -> None:
    def kinds() -> list[str]:
        page = office_site.open().get("/office?year=2026")
        pictures = {table.caption.text: table for table in page.html.select("table.bars")}
        return [
            element.text for element in pictures["Attendances by activity type"].select(".figure")
        ]

    office_site.credit_attendance()
    assert kinds() == ["1"]
    office_site.credit_attendance(day=1, name="2")
    assert kinds() == ["1"]
    office_site.service.clock.advance(minutes=5)
    assert kinds() == ["2"]


def test_in_january_the_charts_show_the_year_just_ended_if_it_has_hours(office_site, clock):
    def opening_year(*day):
        clock.now = datetime(*day, tzinfo=ZoneInfo("Asia/Shanghai"))
        return office_site.open().get("/office").html.select_one("[name=year] [selected]")["value"]

    office_site.credit_attendance()
    assert opening_year(2026, 12, 31, 23, 59) == "2026"
    assert opening_year(2027, 1, 1) == opening_year(2027, 1, 31) == "2026"
    assert opening_year(2027, 2, 1) == "2027"
    assert opening_year(2028, 1, 2) == "2028"
