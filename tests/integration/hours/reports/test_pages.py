"""Office pages for the annual report and the export.

``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. That coordinator is 陈书记. FILER is an organiser of TOWN (镇), and ELSEWHERE another
county. ``office_site.credit_attendance(check_in, check_out)`` credits VOLUNTEER with an attendance,
by default of 148 minutes on 3 May 2026.
"""

from datetime import datetime
from functools import partial
from io import BytesIO
from zipfile import ZipFile
from zoneinfo import ZoneInfo

from services.hours.store.format import STEPS
from tests.integration.hours.access_matrix.callers import COUNTY, ELSEWHERE, TOWN
from tests.integration.hours.office_api import FILER
from tests.integration.hours.office_site import ORGANISERS, OfficeSite, find_form, submit
from tests.support.database_commands import count_examined
from tests.support.menu_reads import count_menu_reads
from tests.support.migrations import check_migration
from tests.support.piles import pile_up

EXPORT = "/office/reports/export"


def test_annual_report_shows_totals_and_tables(office_site: OfficeSite) -> None:
    office_site.credit_attendance()
    office_site.credit_attendance(day=31, name="june")
    page = office_site.open().get("/office/reports", {"organisation_id": COUNTY, "year": "2026"})
    figures = {
        stat.select_one(".stat-label").text: stat.select_one(".stat-value").text.strip()
        for stat in page.html.select(".stat")
    }
    figures |= {row.dt.text: row.dd.text.strip() for row in page.html.select(".panel dl > div")}
    assert (figures["Hours"], figures["Attendances"]) == ("4.9 h", "2")
    assert (figures["Active volunteers"], figures["Registered volunteers"]) == ("1", "4")
    rows = {
        name: [
            [cell.text.strip() for cell in row.select("th, td")]
            for row in page.html.select(f"#{name} .data-table tbody tr")
        ]
        for name in ("months", "kinds")
    }
    # Hours and attendances. Back-entries get a column once there are any.
    assert rows["months"][3:7] == [
        ["Apr 2026", "0 min", "0"],
        ["May 2026", "2 h 28 min", "1"],
        ["Jun 2026", "2 h 28 min", "1"],
        ["Jul 2026", "–", "–"],
    ]
    assert len(page.html.select("#months .chart rect")) == 2
    assert [row[1:3] for row in rows["kinds"]] == [["4.9 h", "2"]]
    assert (
        "No hours or activities for this year yet"
        in office_site.open().get("/office/reports?year=2025").text
    )


def test_organiser_reads_only_own_organisations_report(office_site: OfficeSite) -> None:
    browser = office_site.open(FILER, ORGANISERS)
    assert browser.get("/office/reports", {"organisation_id": TOWN}).status_int == 200
    browser.get("/office/reports", {"organisation_id": ELSEWHERE}, status=403)


def test_export_has_five_record_types_and_is_logged(office_site: OfficeSite) -> None:
    office_site.credit_attendance()
    browser = office_site.open()
    form = find_form(browser.get(EXPORT), "format")
    form["from"], form["to"], form["format"] = "2026-05-01", "2026-05-31", "csv"
    response = form.submit()
    assert response.headers["Content-Disposition"].endswith('.zip"')
    assert response.headers["Cache-Control"] == "no-store"
    assert len(ZipFile(BytesIO(response.body)).namelist()) == 5
    form["format"] = "xlsx"
    assert form.submit().body.startswith(b"PK")
    noted = browser.get(EXPORT).html.select("#export-log li")
    assert len(noted) == 2
    assert "陈书记" in noted[0].text
    assert "1 May 2026 – 31 May 2026" in noted[0].text


def test_export_that_is_asked_for_again_is_logged_again(office_site: OfficeSite) -> None:
    for count in (1, 2):
        form = find_form(office_site.open().get(EXPORT), "format")
        form["from"], form["to"] = "2026-05-01", "2026-05-31"
        assert form.submit().body.startswith(b"PK")
        assert len(office_site.open().get(EXPORT).html.select("#export-log li")) == count


def test_invalid_export_period_is_refused(office_site: OfficeSite) -> None:
    form = find_form(office_site.open().get(EXPORT), "format")
    form["from"], form["to"] = "2020-01-01", "2026-05-31"
    page = submit(form)
    assert page.status_int == 422
    assert find_form(page, "format")["from"].value == "2020-01-01"
    assert office_site.service.database["exports"].count_documents({}) == 0


def test_annual_statistics_open_on_the_year_just_ended_until_march(office_site, clock):
    def heading(*day):
        clock.now = datetime(*day, tzinfo=ZoneInfo("Asia/Shanghai"))
        page = office_site.open().get("/office/reports").click(href="#year$")
        return page.html.select_one("#scope").text

    office_site.credit_attendance()
    office_site.service.context.store.counts.catch_up()
    assert heading(2027, 1, 1).endswith("2026")
    assert heading(2027, 2, 28).endswith("2026")
    assert heading(2027, 3, 1).endswith("2027")
    assert heading(2028, 1, 1).endswith("2028")  # 2027 has no hours


def test_the_menu_reads_no_hours_of_another_county(office_site):
    store, app = office_site.service.context.store, office_site.api.application
    path = store.replicas.known_organisation(ELSEWHERE)["path"]
    browser, reads = office_site.open(grants=[("coordinator", path)]), []
    for day in (0, 31):
        office_site.credit_attendance(day=day, name=str(day))
        store.counts.catch_up()
        reads.append(count_menu_reads(app, browser, store.database))
    assert "/office/reports" in reads[0]
    assert reads[0] == reads[1]


def test_totals_read_no_notices_of_another_county_whatever_plan_is_cached(office_site):
    store = office_site.service.context.store
    path = store.replicas.known_organisation(ELSEWHERE)["path"]
    open_totals = partial(office_site.open(grants=[("coordinator", path)]).get, "/office/reports")
    office_site.credit_attendance()
    # MongoDB reuses the plan of an earlier query. These notices favour the index of all due dates.
    notices = store.database["notices"]
    notices.insert_many({"organisation_path": path} for _ in range(200))
    for _ in range(3):
        open_totals()
    notices.delete_many({"organisation_path": path})
    store.counts.catch_up()
    before = count_examined(store.database, open_totals).documents

    office_site.credit_attendance(day=31, name="later")
    store.counts.catch_up()
    open_totals()

    assert count_examined(store.database, open_totals).documents == before


def test_the_upgrade_counts_existing_hours_and_members(office_site, make_database):
    office_site.credit_attendance()
    office_site.service.context.store.counts.catch_up()
    database = office_site.service.database
    before = {
        name: list(database[name].find({}, {"year": 0}))
        for name in ("journals", "accounts", "registrations")
    }
    [step] = (step for step in STEPS if "running counts" in step.says)
    after = check_migration(make_database("hours"), step, before)
    for name in ("series", "counted_subjects", "counted_blocks", "head_counts", "registrations"):
        assert after[name] == list(database[name].find().sort("_id"))


def test_the_export_history_has_pages(office_site: OfficeSite) -> None:
    browser = office_site.open()
    find_form(browser.get(EXPORT), "format").submit()
    pile_up(office_site.service.database["exports"], {}, 22)
    first = browser.get(EXPORT)
    pages = (first, first.click("Next page"))
    assert [len(page.html.select("#export-log li")) for page in pages] == [20, 3]
