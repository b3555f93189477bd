"""Hill Village is merged into River Village, under which it is then found."""

from io import BytesIO
from zipfile import ZipFile

import pytest

from services.hours.reporting.person_totals.pages.paper import DOWNLOAD_URL
from tests.integration.activities.back_entries.held_activity import Held, text
from tests.integration.activities.back_entries.town import at


def merge_villages(town):
    """Merge them, and return the ids of Hill and River."""
    hill, river = (town.county.organisation(f"{name} Village").id for name in ("Hill", "River"))
    body = {"from_organisation_id": hill, "to_organisation_id": river, "hands_over": True}
    town.call("POST successions", reason="行政区划调整", **body)
    town.county.bus.settle(all_jobs=True)
    town.county.expire_tokens()
    return hill, river


def test_a_filter_by_the_successor_lists_the_old_villages_records(town):
    for label in ("Hill Village", "River Village"):
        organisation_id = town.county.organisation(label).id
        venue = {"title": label, "type": "station", "address": label}
        town.call("POST places", organisation_id=organisation_id, **venue)

    _, river = merge_villages(town)

    places = town.call(f"GET places?organisation_id={river}")["items"]
    assert sorted(place["title"] for place in places) == ["Hill Village", "River Village"]


def test_the_successor_opens_the_old_villages_commendation(town):
    body = {"volunteer_ids": [town.mei.id], "title": "优秀志愿者", "for_year": 2026}
    key = town.call("POST honours/commendations", **body)["commendation_id"]
    river = town.county.organisation("River Village").id
    town.call("POST grants", volunteer_id=town.lan.id, role="coordinator", organisation_id=river)

    merge_villages(town)

    browser = town.browser(town.lan)
    url = f"/office/records/commendations/{key}"
    honour = browser.get(url).click(town.mei.name)
    assert honour.html.select_one(f"a[href='{url}']")


@pytest.mark.slow
def test_last_years_pages_name_the_village_that_they_leave_out_and_link_to_it(town):
    Held(town)
    town.county.wait_until(at(8, 9).replace(year=2027, month=1))
    hill, river = merge_villages(town)
    browser = town.browser()

    for url in (
        "/office/reports?period={year}&",
        "/office/reports?year={year}&",
        "/office/reports/paper?period={year}&",
        "/office/overview?period={year}&",
        "/desk/report/{year}?",
        "/desk/registers/honours?year={year}&",
    ):
        page = browser.get(f"{url.format(year=2026)}organisation_id={river}")
        assert "kept apart: 山村妇联" in text(page, ".kept-apart"), url
        link = page.html.select_one(".kept-apart a")["href"]
        assert hill in link
        assert not browser.get(link).html.select(".kept-apart"), url
    for url in (
        f"{DOWNLOAD_URL}?period=2026",
        "/office/overview/work.xlsx?period=2026",
        "/desk/registers/honours?year=2026&format=xlsx",
        "/desk/registers/honours?year=2026&format=docx",
        "/desk/report/2026?format=docx",
        "/desk/report/2026?format=xlsx",
    ):
        file = ZipFile(BytesIO(browser.get(f"{url}&organisation_id={river}").body))
        content = b"".join(map(file.read, file.namelist()))
        assert "kept apart: 山村妇联".encode() in content, url
    for path in ("reports/{year}?", "registers/honours?year={year}&"):
        for year, apart in ((2026, [{"organisation_id": hill, "name": "山村妇联"}]), (2027, [])):
            answer = town.call(f"GET {path.format(year=year)}organisation_id={river}")
            assert answer["kept_apart"] == apart
    this_year = browser.get(f"/office/reports?period=2027-01&organisation_id={river}")
    town_year = browser.get("/office/reports?period=2026")
    assert not [page for page in (this_year, town_year) if page.html.select(".kept-apart")]
    table = browser.get(f"/office/reports?period=2026&organisation_id={hill}")
    assert town.mei.name in text(table, "#people")


@pytest.mark.slow
def test_an_honour_for_last_year_stays_with_the_village_that_has_merged_since(town):
    town.county.wait_until(at(8, 9).replace(year=2027, month=1))
    hill, river = merge_villages(town)

    for year in (2026, 2027):
        body = {"volunteer_ids": [town.mei.id], "title": f"{year}年度助老之星", "for_year": year}
        key = town.call("POST honours/commendations", **body)["commendation_id"]
        assert town.mei.name in town.browser().get(f"/office/records/commendations/{key}")
    town.county.bus.settle(all_jobs=True)

    for year, village in ((2026, hill), (2027, river)):
        rows = town.call(f"GET registers/honours?year={year}&organisation_id={village}")["items"]
        assert [row["title"] for row in rows] == [f"{year}年度助老之星"]
