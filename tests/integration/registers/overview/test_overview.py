"""The overview's hours, volunteers and retention, and Today's figures.

It is 10 June 2026. VILLAGE lies under TOWN. ``served(name, day)`` credits a volunteer with an hour
in the village. ``values`` gives a comparison as [this year, last year].
"""

from datetime import UTC, datetime
from io import BytesIO

import pytest
from python_calamine import CalamineWorkbook

from shared.contracts.hours_imports import EarlierHoursCredited
from shared.ids import id_from, new_id
from shared.office.overview.measures import MONTHS, NO_FIGURE, rate
from shared.pages.gathering import _encode
from tests.support.gathering import read_card
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH, VILLAGE, VILLAGE_PATH, credit, event

API = "/api/v1/overview/volunteering"
ORGANISER = ("0" * 24, [("organiser", TOWN_PATH)])


@pytest.fixture(autouse=True)
def organisations(deliver, clock):
    clock.now = datetime(2026, 6, 10, 4, tzinfo=UTC)
    for key, path, level in ((TOWN, TOWN_PATH, "town"), (VILLAGE, VILLAGE_PATH, "village")):
        data = {"organisation_id": key, "path": path, "level": level, "name": level}
        deliver([event(sample_events.volunteers.OrganisationChanged, **data, status="active")])


@pytest.fixture
def measures(client, bearer):
    def read(**query):
        response = client.get(API, query_string=query, headers=bearer(*ORGANISER))
        return {measure["name"]: measure for measure in response.json["measures"]}

    return read


def served(name, day):
    return credit(day, datetime.fromisoformat(f"{day}T01:00Z"), name, 60)


def values(comparison):
    return [comparison["current"]["value"], comparison["previous"]["value"]]


@pytest.mark.usefixtures("check_openapi")
def test_totals_compare_the_same_days_and_future_months_have_no_figure(deliver, measures):
    deliver([served("li", day) for day in ("2025-02-01", "2025-06-10", "2026-03-01")])
    deliver([served("wang", day) for day in ("2025-06-11", "2025-09-01")])
    hours, volunteers = measures()["hours"], measures()["volunteers"]
    assert (values(hours["total"]), values(volunteers["total"])) == ([1, 2], [1, 1])
    assert [values(hours["months"][index]) for index in (2, 5, 8)] == [[1, 0], [0, 2], [None, 1]]
    by_name = {unit["name"]: values(unit) for unit in hours["organisations"]}
    assert by_name == {"town": [0, 0], "village": [1, 2]}
    assert values(measures(year=2025)["hours"]["total"]) == [4, 0]


def test_retention_judges_only_newcomers_who_have_had_ninety_days(deliver, measures):
    days = {
        "returns on day 90": ("2026-01-01", "2026-04-01"),
        "returns on day 91": ("2026-01-01", "2026-04-02"),
        "has earlier hours": ("2026-01-05", "2026-01-06"),
        "is back after six years": ("2020-05-01", "2026-01-05", "2026-01-06"),
        "too recent": ("2026-03-01", "2026-03-02"),
        "last February": ("2025-02-01", "2025-02-02", "2026-01-01"),
        "last March": ("2025-03-01",),
    }
    deliver([served(name, day) for name in days for day in days[name]])
    entry = {"journal_id": f"{new_id()}-000", "date": "2019", "title": None, "minutes": 60}
    deliver(
        [event(EarlierHoursCredited, entries=[entry], volunteer_id=id_from("has earlier hours"))]
    )
    retention = measures()["retention"]
    assert (retention["last_day"], values(retention["total"])) == ("2026-02-28", [50, 100])
    january, february, march = (row["current"] for row in retention["months"][:3])
    assert (january["count"], january["out_of"]) == (1, 2)
    assert (february["value"], february["too_early"]) == (None, False)
    assert (march["value"], march["too_early"]) == (None, True)


def test_report_table_rounds_hours_only_after_adding_the_minutes(deliver, app, visitor):
    """50 and 67 minutes are 1.95 hours, which is 2.0. Rounded one by one, they would be 1.9."""
    other = id_from("other village")
    place = {"organisation_id": other, "path": f"{VILLAGE_PATH}{other}/", "level": "village"}
    deliver([event(sample_events.volunteers.OrganisationChanged, **place, status="active")])
    start = datetime(2026, 3, 1, 1, tzinfo=UTC)
    first, second = credit("a", start, "li", 50), credit("b", start, "wang", 67)
    second["data"]["organisation_id"], second["data"]["organisation_path"] = other, place["path"]
    deliver([first, second])
    page = visitor(app, "0" * 24, [("coordinator", TOWN_PATH)]).get("/desk/report/2026")
    month, organisation = (row.select("td") for row in page.html.select("tbody tr"))
    assert month[0].text.strip() == organisation[-1].text.strip() == "2.0"


def test_leap_day_is_compared_with_the_end_of_february(deliver, measures, clock):
    clock.now = datetime(2028, 2, 29, 4, tzinfo=UTC)
    deliver([served("li", "2027-02-28"), served("li", "2027-03-01")])
    assert values(measures(year=2028)["hours"]["total"]) == [0, 1]


@pytest.mark.parametrize(
    "path", ["/office/overview", "/desk/registers", "/desk/indicators", "/desk/statistics"]
)
def test_february_opens_on_last_year_only_if_it_has_records(app, visitor, deliver, clock, path):
    clock.now = datetime(2027, 2, 10, 4, tzinfo=UTC)
    browser = visitor(app, "0" * 24, [("coordinator", TOWN_PATH)])

    def shown_year():
        chosen = "[name=year] [selected], .period-presets [aria-current], .chip[aria-current]"
        return browser.get(path).html.select_one(chosen).text

    deliver([served("li", "2027-01-05")])
    assert "2027" in shown_year()
    deliver([served("li", "2026-12-05")])
    assert "2026" in shown_year()
    register = browser.get("/desk/registers/activities").click(href="year=2026", index=0)
    assert "2026" in register.html.h1.text


def test_village_organiser_cannot_read_the_town_or_a_future_year(app, visitor):
    browser = visitor(app, "0" * 24, [("organiser", VILLAGE_PATH)])
    assert TOWN not in browser.get("/office/overview").text
    for path in ("/office/overview", "/office/overview/volunteering.xlsx"):
        browser.get(path, {"organisation_id": TOWN}, status=403)
        browser.get(path, {"year": 2027}, status=422)
    assert browser.get("/registers/parts/overview", {"organisation_id": TOWN}).text == ""


def gather_rates(browser, filled):
    """Make nginx's request. ``filled`` is the places that were filled; None stops that service."""
    query = {"organisation_id": TOWN, "year": "2026"}
    page = _encode({"services": ["registers", "activities"], "query": query, "csrf": ""})
    total = {"current": rate(filled or 0, 10), "previous": NO_FIGURE}
    months = [{"month": month, **total} for month in MONTHS]
    fill_rate = {"name": "fill_rate", "last_day": "2026-06-10", "total": total, "months": months}
    turnout = "" if filled is None else _encode({"measures": [fill_rate | {"organisations": []}]})
    registers = browser.get("/registers/parts/overview").text
    return browser.request(
        "http://kindhours.test/parts/gathered/overview?lang=en",
        body=f"page={page}&registers={registers}&activities={turnout}".encode(),
        content_type="application/x-www-form-urlencoded",
    ).html


def test_rates_appear_only_where_there_are_sign_ups(app, visitor, deliver):
    deliver([served("li", "2026-02-01"), served("li", "2026-02-02")])
    browser = visitor(app, *ORGANISER)
    assert not gather_rates(browser, filled=0).text.strip()
    html = gather_rates(browser, filled=4)
    assert [value.text.strip() for value in html.select(".stat-value")] == ["40%", "100%"]
    assert [row.text.strip() for row in html.select("#organisations tbody th")] == ["village"]
    assert "Newcomers from Mar on are not counted yet" in html.select_one("#retention").text


def test_page_names_a_stopped_service(app, visitor):
    html = gather_rates(visitor(app, *ORGANISER), filled=None)
    assert "Fill rate and no-shows are missing" in html.select_one(".alert").text


def test_download_leaves_months_without_a_figure_empty(app, visitor, deliver):
    deliver([served("li", "2026-03-01")])
    body = visitor(app, *ORGANISER).get("/office/overview/volunteering.xlsx").body
    rows = CalamineWorkbook.from_filelike(BytesIO(body)).get_sheet_by_index(0).to_python()
    assert [rows[month][1:3] for month in (3, 7)] == [[0, 1], [0, ""]]


def read_figures(app, visitor, language="en"):
    return read_card(visitor(app, *ORGANISER, language=language), "registers", "figures")


def test_todays_figures_appear_once_there_are_hours(app, visitor, deliver):
    assert read_figures(app, visitor).text == ""
    deliver([served("li", day) for day in ("2025-06-10", "2025-06-11", "2026-06-01")])
    deliver([served("wang", "2026-06-01")])
    card = read_figures(app, visitor)
    assert [" ".join(stat.text.split()) for stat in card.select(".stat")] == [
        "Hours this month 2 up 100% on last year (1)",
        "Active volunteers 2 up 1 on last year (1)",
    ]
    assert card.select("a[href^='/office/reports?'][href*='period=2026-']")
    notes = read_figures(app, visitor, "zh").select(".stat-note")
    assert [note.text.strip() for note in notes] == ["同比增长100%", "同比增加1人"]


def test_today_claims_no_fall_in_a_month_that_may_be_incomplete(app, visitor, deliver):
    deliver([served("li", day) for day in ("2025-06-01", "2025-06-02", "2026-06-01")])
    page = read_figures(app, visitor)
    assert page.select_one(".stat-note").text.strip() == "2 last year"


def test_today_shows_last_month_in_the_first_days_of_a_year(app, visitor, deliver, clock):
    deliver([served("li", day) for day in ("2026-11-10", "2026-12-10", "2026-12-31")])
    clock.now = datetime(2027, 1, 2, 4, tzinfo=UTC)
    page = read_figures(app, visitor)
    assert " ".join(page.select_one(".stat").text.split()) == (
        "Hours in December 2 1 in the month before"
    )
    assert "period=2026-12" in page.select_one(".stat a")["href"]


def belongs(name, path, **data):
    home = {"organisation_id": path.split("/")[-2], "organisation_path": path}
    changed = sample_events.volunteers.VolunteerChanged
    return event(changed, volunteer_id=id_from(name), **home, **data)


def served_for(path, name, day):
    host = {"organisation_id": path.split("/")[-2], "organisation_path": path}
    credited = served(name, day)
    return credited | {"data": credited["data"] | host}


def hours_by_name(measures):
    return {unit["name"]: values(unit) for unit in measures["hours"]["organisations"]}


def test_a_towns_hours_are_split_by_each_volunteers_village(deliver, measures):
    elsewhere = f"/{id_from('elsewhere')}/"
    deliver([belongs("li", VILLAGE_PATH), belongs("guest", elsewhere)])
    deliver([served_for(TOWN_PATH, name, "2026-03-01") for name in ("li", "guest")])
    deliver([served("li", "2026-03-02"), served_for(elsewhere, "li", "2026-03-03")])

    assert hours_by_name(measures()) == {"town": [2, 0], "village": [1, 0]}
    by_home = measures(by="home")
    assert hours_by_name(by_home) == {"town": [1, 0], "village": [2, 0]}
    for name in ("hours", "volunteers", "retention"):
        assert by_home[name]["total"] == measures()[name]["total"]
    village = measures(by="home", organisation_id=VILLAGE)
    assert [values(village[name]["total"]) for name in ("hours", "volunteers")] == [[3, 0], [1, 0]]


def test_a_newcomer_counts_in_her_village_in_the_year_of_her_first_day(deliver, measures):
    elsewhere = f"/{id_from('elsewhere')}/"
    service = {
        "returns elsewhere": [(TOWN_PATH, "2025-12-20"), (elsewhere, "2026-01-10")],
        "never returns": [(TOWN_PATH, "2025-12-20")],
        "began elsewhere": [(elsewhere, "2025-12-01"), (TOWN_PATH, "2025-12-20")],
        "began long ago": [(TOWN_PATH, "2020-05-01"), (TOWN_PATH, "2025-12-20")],
    }
    deliver([belongs(name, VILLAGE_PATH) for name in service])
    deliver([served_for(path, name, day) for name in service for path, day in service[name]])

    def returned_of_newcomers(organisation_id):
        retention = measures(by="home", year=2025, organisation_id=organisation_id)["retention"]
        unit = next(row for row in retention["organisations"] if row["name"] == "village")
        return unit["current"]["count"], unit["current"]["out_of"]

    assert returned_of_newcomers(TOWN) == (1, 2)
    assert returned_of_newcomers(VILLAGE) == (2, 3)


def test_last_years_hours_stay_with_the_village_that_she_has_left(deliver, measures):
    left = [{"id": VILLAGE, "until": "2026-02-01T00:00:00.000+00:00"}]
    deliver([belongs("li", TOWN_PATH, former_organisations=left)])
    deliver([served_for(TOWN_PATH, "li", day) for day in ("2025-03-01", "2026-03-01")])

    assert hours_by_name(measures(by="home")) == {"town": [1, 0], "village": [0, 1]}
    assert values(measures(by="home", organisation_id=VILLAGE)["hours"]["total"]) == [0, 1]


def test_the_page_counts_by_her_village_and_says_so(app, visitor):
    page = visitor(app, *ORGANISER).get("/office/overview?lang=en").maybe_follow()

    assert page.html.select_one("#f-by [selected]").text.strip() == "Hours by her village"
    assert "under each volunteer's village" in page.html.select_one("#counted").text


def test_imported_hours_that_a_later_merge_brings_stay_with_the_duplicates_village(
    deliver, measures
):
    old_id = id_from("old")
    kept_id = id_from("kept")
    deliver([belongs("old", VILLAGE_PATH, merged_into=kept_id, merge_chain=[kept_id])])
    deliver([belongs("kept", TOWN_PATH, merged_ids=[old_id])])
    entry = {"journal_id": f"{new_id()}-002", "date": "2025-03", "title": None, "minutes": 60}
    moved = {"volunteer_id": kept_id, "merged_ids": [old_id, kept_id], "entries": [entry]}
    credited = event(EarlierHoursCredited, organisation_path=TOWN_PATH, **moved)
    deliver([credited | {"time": "2026-02-01T00:00:00.000Z"}])

    assert hours_by_name(measures(by="home", year=2025)) == {"town": [0, 0], "village": [1, 0]}


def test_a_towns_split_reads_no_days_of_earlier_years(deliver, measures, store):
    deliver([belongs("li", VILLAGE_PATH)])
    deliver([served("li", f"{year}-03-01") for year in range(2016, 2027)])
    locations = [f"{year}{VILLAGE_PATH}" for year in (2025, 2026)]

    [history] = store.histories.read_for_counting(locations).values()

    assert [day for days in history.values() for day in days] == ["2025-03-01+", "2026-03-01+"]
    assert hours_by_name(measures(by="home"))["village"] == [1, 1]
