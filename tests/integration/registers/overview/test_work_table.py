"""The table of the work. It is 10 June 2026, and VILLAGE and a workplace lie under TOWN."""

import random
from datetime import UTC, date, datetime, timedelta
from io import BytesIO

import pytest
from python_calamine import CalamineWorkbook

from shared.contracts.hours_imports import EarlierHoursCredited
from shared.ids import id_from, new_id
from shared.pages.gathering import decode
from tests.integration.registers.figures.offices import TOWN_CHAIR, town, village  # noqa: F401
from tests.support.database_commands import count_examined, count_queries
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import (
    TOWN,
    TOWN_PATH,
    VILLAGE,
    VILLAGE_PATH,
    activity,
    credit,
    event,
)

pytestmark = pytest.mark.usefixtures("organisations")
BANK = id_from("bank")
SECOND_QUARTER = "from=2026-04-01&to=2026-06-30"


def organisation(name, path, level, **more):
    data = {"organisation_id": id_from(name), "path": path, "level": level, "name": name}
    return event(sample_events.volunteers.OrganisationChanged, **data, status="active", **more)


@pytest.fixture
def organisations(deliver, clock):
    clock.now = datetime(2026, 6, 10, 4, tzinfo=UTC)
    places = {
        "town": (TOWN_PATH, "town"),
        "village": (VILLAGE_PATH, "village"),
        "bank": (f"{TOWN_PATH}{BANK}/", "unit"),
    }
    deliver([organisation(name, *place) for name, place in places.items()])


@pytest.fixture
def chair(app, visitor):
    return visitor(app, "0" * 24, TOWN_CHAIR, language="en")


def morning(day):
    return datetime.fromisoformat(f"{day}T01:00Z")


def held(name, day, guests, nature="talk", path=VILLAGE_PATH, fen=0):
    results = {"guests": guests, "goods": {}, "fen": fen}
    data = {"title": name, "nature": nature, "results": results, "organisation_path": path}
    return activity(name, morning(day), **data)


def served(name, day, path=VILLAGE_PATH):
    credited = credit(f"{day}{path}", morning(day), name, 60)
    return credited | {"data": credited["data"] | {"organisation_path": path}}


def imported(name, period, minutes):
    entry = {"journal_id": f"{new_id()}-000", "date": period, "title": None, "minutes": minutes}
    return event(EarlierHoursCredited, entries=[entry], volunteer_id=id_from(name))


@pytest.fixture
def season(deliver):
    deliver(
        [
            held("lecture", "2026-04-24", 150, path=TOWN_PATH),
            held("uncounted talk", "2026-05-02", 0),
            held("river", "2026-05-03", 0, "service"),
            held("class", "2026-05-04", 40, "class"),
            held("visit", "2026-05-05", 12, "support_visit", fen=2400_50),
            held("in March", "2026-03-08", 70),
            held("tomorrow", "2026-06-11", 0),
            held("a year ago", "2025-06-10", 30),
            held("later last year", "2025-06-11", 500),
            served("li", "2026-05-03"),
            served("li", "2026-04-24", TOWN_PATH),
            served("wang", "2026-05-03"),
        ]
    )


def read(office, query=SECOND_QUARTER):
    table = office.call("GET", f"overview/work?{query}")
    return table, {row["name"]: row for row in table["rows"]}


def above_zero(figures):
    return {name: value for name, value in figures.items() if value != 0}


@pytest.mark.usefixtures("season", "check_openapi")
def test_each_unit_has_its_work_and_the_same_days_of_last_year(town):  # noqa: F811
    table, rows = read(town)
    assert above_zero(rows["town"]["current"]) == {
        "activities": 1, "reached": 150, "volunteers": 1, "hours": 1,
    }  # fmt: skip
    assert above_zero(table["total"]["current"]) == {
        "activities": 4, "reached": 162, "courses": 1, "learners": 40, "consoled": 12,
        "consolation_money": 2400.5, "volunteers": 2, "hours": 3,
    }  # fmt: skip
    assert table["previous_period"] == {"from": "2025-04-01", "to": "2025-06-10"}
    assert above_zero(rows["village"]["previous"]) == {"activities": 1, "reached": 30}
    assert {name: row["without_head_count"] for name, row in rows.items()} == {
        "town": 0, "village": 1, "bank": 0,
    }  # fmt: skip
    assert read(town, "from=2025-01-01&to=2026-01-01")[0]["previous_period"] is None


@pytest.mark.usefixtures("season")
def test_a_years_total_is_the_work_reports(town):  # noqa: F811
    town.enter("consoled", 30, day="2026-02-01")
    total = read(town, "from=2026-01-01&to=2026-12-31")[0]["total"]["current"]
    report = town.call("GET", "reports/2026")
    figures = {
        figure["name"]: figure["value"]
        for sentence in report["sentences"]
        for figure in sentence["figures"]
    }
    names = {
        "activities": "held.activities", "reached": "held.reached", "courses": "courses.courses",
        "learners": "courses.learners", "consoled": "consoled.consoled",
        "consolation_money": "consoled.money", "volunteers": "volunteers.people",
        "hours": "volunteers.hours",
    }  # fmt: skip
    assert {column: figures[name] for column, name in names.items()} == above_zero(total)
    assert total["consoled"] == 42


@pytest.mark.parametrize("by", ["host", "home"])
def test_any_two_dates_count_each_volunteer_once(deliver, town, by):  # noqa: F811
    chance = random.Random(3)
    days = [str(date(2024, 1, 1) + timedelta(chance.randrange(880))) for _ in range(40)]
    days = sorted({*days})
    service = [(f"v{chance.randrange(12)}", day) for day in days]
    hosts = {day: chance.choice((TOWN_PATH, VILLAGE_PATH)) for day in days}
    deliver([served(name, day, hosts[day]) for name, day in service])
    for _ in range(8):
        first, last = sorted(chance.sample(days, 2))
        table, rows = read(town, f"from={first}&to={last}&by={by}&organisation_id={TOWN}")
        within = [(name, day) for name, day in service if first <= day <= last]
        total = table["total"]["current"]
        assert (total["volunteers"], total["hours"]) == (len(dict(within)), len(within))
        in_village = {name for name, day in within if hosts[day] == VILLAGE_PATH}
        # Nobody here is a member of the village.
        assert rows["village"]["current"]["volunteers"] == (len(in_village) if by == "host" else 0)


@pytest.mark.usefixtures("season")
@pytest.mark.parametrize("by", ["host", "home"])
def test_more_organisations_need_no_more_queries(deliver, store, chair, by):
    url = f"/office/overview?period=2026-Q2&by={by}"

    def count():
        chair.get(url)  # fills the read cache
        return count_queries(store.database, lambda: chair.get(url))

    before = count()
    for name in (f"hamlet {number}" for number in range(8)):
        path = f"{TOWN_PATH}{id_from(name)}/"
        deliver([organisation(name, path, "village")])
        deliver([held(name, "2026-05-06", 0, path=path), served(name, "2026-05-06", path)])
    chair.get(url).mustcontain("hamlet 7")
    assert count() == before


@pytest.mark.usefixtures("season")
@pytest.mark.parametrize("has_moved", [False, True])
def test_the_activities_of_other_years_are_not_read(deliver, store, town, has_moved):  # noqa: F811
    if has_moved:
        moved = {"former_parents": [{"last_year": 2025, "parent_id": TOWN}], "revision": 99}
        deliver([organisation("bank", f"/{id_from('elsewhere')}/{BANK}/", "unit", **moved)])

    def count():
        query = "from=2025-11-01&to=2026-06-10"
        read(town, query)  # fills the read cache
        return count_examined(store.database, lambda: read(town, query))

    before = count()
    deliver([held(f"old {number}", "2022-05-06", 0, "support_visit") for number in range(50)])
    after = count()
    assert after.documents - before.documents < 50
    assert after.keys - before.keys < 50


def test_hours_without_a_day_count_only_in_a_period_that_contains_them(deliver, town, chair):  # noqa: F811
    deliver([imported("li", "2025", 600), imported("wang", "2025-05", 120)])
    deliver([served("li", "2026-05-03")])

    def read_hours(first, last):
        table, _ = read(town, f"from={first}&to={last}")
        total = table["total"]["current"]
        return total["volunteers"], total["hours"], table["undated_hours"]

    assert read_hours("2025-01-01", "2025-12-31") == (2, 12, 0)
    assert read_hours("2025-04-01", "2025-06-30") == (1, 2, 10)
    assert read_hours("2025-05-02", "2025-06-30") == (0, 0, 12)
    page = chair.get("/office/overview?period=2026-Q2")
    page.mustcontain(
        "10 imported hours with only a month or year are not in last", no="on last year"
    )


def from_ledger(name, period):
    """Build an imported activity that has only a month or a year."""
    results = {"guests": 90, "goods": {}, "fen": 0}
    data = {"title": name, "nature": "talk", "results": results, "status": "closed"}
    held_at = f"{period}-01"[:7] + "-01T00:00:00.000+00:00"
    return activity(name, held_at=held_at, held_in=period, **data)


@pytest.mark.parametrize(
    ("first", "last", "counted", "left_out"),
    [
        ("2025-01-01", "2025-12-31", 2, 0),
        ("2025-05-01", "2025-05-31", 1, 1),
        ("2025-05-02", "2025-06-30", 0, 2),
        ("2025-01-01", "2025-05-30", 0, 2),
        ("2025-12-01", "2026-06-10", 0, 2),
        ("2026-01-01", "2026-12-31", 1, 0),
        ("2024-01-01", "2024-12-30", 0, 0),
    ],
)
def test_an_activity_without_a_day_is_counted_or_said_to_be_left_out(
    deliver,
    town,  # noqa: F811
    first,
    last,
    counted,
    left_out,
):
    deliver([from_ledger(period, period) for period in ("2025", "2025-05", "2026")])
    table, rows = read(town, f"from={first}&to={last}")
    for row in (table["total"], rows["village"]):
        assert (row["current"]["activities"], row["undated_activities"]) == (counted, left_out)
    assert rows["town"]["undated_activities"] == 0


def test_a_unit_whose_activity_has_no_day_is_not_shown_as_idle(deliver, chair):
    deliver([from_ledger("old ledger", "2025"), held("dated", "2025-03-08", 70)])
    page = chair.get("/office/overview?period=2025-Q2&by=host")
    heading = page.html.select("#work tbody th")[1]
    assert heading.text.split() == ["village", "1", "without", "a", "day"]
    records = chair.get(heading.select_one("a:has(.badge)")["href"]).html
    assert [title.text for title in records.select("tbody th a")] == ["old ledger"]
    note = "1 imported activity with only a month or year is not in this period."
    page.mustcontain(note)
    book = CalamineWorkbook.from_filelike(BytesIO(page.click(href="work.xlsx").body))
    rows = {row[0]: row for row in book.get_sheet_by_index(0).to_python()}
    assert note in rows
    assert rows["village"][-1] == "1 without a day"


def test_no_change_is_claimed_against_an_incomplete_figure(deliver, chair):
    deliver([held("talk", "2025-05-02", 100), held("uncounted", "2026-05-02", 0)])
    chair.get("/office/overview?period=2026-05").mustcontain("Same as last year", no="Down 100")
    deliver([from_ledger("old ledger", "2025")])
    chair.get("/office/overview?period=2026-05").mustcontain(
        "1 imported activity with only a month or year is not in last", no="Same as last year"
    )


def test_a_unit_is_not_idle_while_its_course_runs(deliver, town):  # noqa: F811
    lessons = map(morning, ("2026-02-27", "2026-04-01", "2026-06-20", "2026-07-01"))
    course = {"qualification": None, "share": 80, "months": None}
    deliver([activity("sewing", *lessons, course=course)])
    months = {"01": 31, "02": 28, "03": 31, "04": 30, "06": 30}
    working = [
        month
        for month, last in months.items()
        if read(town, f"from=2026-{month}-01&to=2026-{month}-{last}")[1]["village"]["has_records"]
    ]
    assert working == ["02", "04"]


def test_a_row_of_dashes_says_why_it_is_not_idle(deliver, chair):
    lessons = map(morning, ("2026-04-01", "2026-07-01"))
    course = {"qualification": None, "share": 80, "months": None}
    deliver([activity("sewing", *lessons, course=course)])
    chair.get("/office/overview?period=2026-04").mustcontain("Only a running course or other")


@pytest.mark.usefixtures("check_openapi")
@pytest.mark.parametrize(
    ("nature", "unknown"),
    [
        ("talk", {"reached"}),
        ("class", {"learners"}),
        ("support_visit", {"reached", "consoled", "consolation_money"}),
        ("service", set()),
    ],
)
def test_people_whom_nobody_counted_are_unknown(deliver, town, nature, unknown):  # noqa: F811
    deliver([held("now", "2026-05-02", 0, nature), held("before", "2025-05-02", 0, nature)])
    table, rows = read(town)
    for row in (table["total"], rows["village"]):
        for figures in (row["current"], row["previous"]):
            assert {name for name, value in figures.items() if value is None} == unknown
    assert None not in rows["bank"]["current"].values()


def test_the_headline_and_workbook_give_no_zero_for_a_missing_head_count(deliver, chair):
    deliver([held("talk", "2026-05-02", 0)])
    page = chair.get("/office/overview?period=2026-05")
    page.mustcontain("Unknown")
    book = CalamineWorkbook.from_filelike(BytesIO(page.click(href="work.xlsx").body))
    assert ["Total", 1, ""] in [row[:3] for row in book.get_sheet_by_index(0).to_python()]


@pytest.mark.usefixtures("check_openapi")
def test_a_support_visit_without_an_amount_is_not_counted_as_no_money(deliver, town, chair):  # noqa: F811
    rice = {"guests": 5, "goods": {"rice": 5}, "fen": 0}
    deliver(
        [
            held("no amount", "2026-05-02", 8, "support_visit"),
            held("cash", "2026-05-03", 20, "support_visit", TOWN_PATH, fen=500_00),
            activity("only goods", morning("2026-05-04"), nature="support_visit", results=rice),
        ]
    )

    table, rows = read(town)

    assert rows["village"]["current"]["consolation_money"] is None
    assert table["total"]["current"]["consolation_money"] == 500
    assert (table["total"]["without_amount"], rows["town"]["without_amount"]) == (1, 0)
    page = chair.get("/office/overview?period=2026-05")
    page.mustcontain("500 yuan · 1 without an amount")
    page.click("1 without an amount", index=0).mustcontain("no amount", no=["cash", "only goods"])
    book = CalamineWorkbook.from_filelike(BytesIO(page.click(href="work.xlsx").body))
    assert "1 without an amount" in [row[-1] for row in book.get_sheet_by_index(0).to_python()]


def test_the_column_of_people_reached_is_named_as_its_definition(app, visitor):
    page = visitor(app, "0" * 24, TOWN_CHAIR, language="zh").get("/office/overview")
    page.mustcontain('data-label="受益"', "受益群众")


def test_a_village_counts_for_the_town_that_it_was_in(deliver, town):  # noqa: F811
    deliver([held("talk", "2025-05-02", 20), served("li", "2025-05-02")])
    moved = {"former_parents": [{"last_year": 2025, "parent_id": TOWN}], "revision": 99}
    deliver([organisation("village", f"/{id_from('elsewhere')}/{VILLAGE}/", "village", **moved)])
    deliver([held("after the move", "2026-05-02", 7), served("wang", "2026-05-02")])
    table, rows = read(town, "from=2025-02-02&to=2026-06-01")
    expected = {"activities": 1, "reached": 20, "volunteers": 1, "hours": 1}
    assert above_zero(table["total"]["current"]) == expected
    assert above_zero(rows["village"]["current"]) == expected


def test_a_village_that_moved_out_of_reach_is_not_a_link(deliver, chair):
    deliver([held("talk", "2025-05-02", 20)])
    url, link = "/office/overview?period=2025", ">village</a>"
    chair.get(url).mustcontain(link)
    moved = {"former_parents": [{"last_year": 2025, "parent_id": TOWN}], "revision": 99}
    deliver([organisation("village", f"/{id_from('elsewhere')}/{VILLAGE}/", "village", **moved)])
    chair.get(url).mustcontain(f"unit_id={VILLAGE}", no=link)


def test_a_typed_total_below_its_parts_leaves_the_own_share_unknown(town, village):  # noqa: F811
    village.enter("consoled", 30, day="2026-05-01")
    town.enter("consoled", 25, day="2026-06-01", meaning="running", is_total=True)
    table, rows = read(town, "from=2026-01-01&to=2026-12-31")
    consoled = [row["current"]["consoled"] for row in (rows["town"], rows["village"])]
    assert (consoled, table["total"]["current"]["consoled"]) == ([None, 30], 25)


@pytest.mark.usefixtures("season")
def test_each_figure_opens_its_own_records(chair):
    page = chair.get("/office/overview?period=2026-Q2&by=host")
    own, below, folded, total, last_year = page.html.select("#work tbody tr")

    def list_titles(link):
        records = chair.get(link["href"]).html
        assert records.select_one(".stat-value").text.split()[0] == link.text.split()[0]
        return [title.text for title in records.select("tbody th a")]

    assert list_titles(own.select_one("td a")) == ["lecture"]
    assert list_titles(below.select_one("td a")) == ["visit", "river", "uncounted talk"]
    assert list_titles(below.select_one("th a:has(.badge)")) == ["uncounted talk"]
    assert list_titles(total.select_one("[data-label='Aid given'] a")) == ["visit"]
    assert list_titles(total.select_one("[data-label='Learners'] a")) == ["class"]
    assert "village" in chair.get(below.th.a["href"]).html.select_one(".page-subtitle").text
    assert "1 workplace federation recorded nothing" in folded.text
    assert last_year.select("td")[1].text == "30"
    assert "Up 3 on last year" in page.html.select_one(".stat").text


@pytest.mark.usefixtures("season")
def test_the_workbook_has_both_years_and_says_what_is_incomplete(chair):
    body = chair.get("/office/overview?period=2026-Q2&by=host").click(href="work.xlsx").body
    book = CalamineWorkbook.from_filelike(BytesIO(body))
    current, previous = (book.get_sheet_by_index(index).to_python() for index in (0, 1))
    assert ["village", 3, 12, 1, 40, 12, 2400.5, 0, 2, 2, "1 without a head count"] in current
    assert ["Total", 1, 30, 0, 0, 0, 0, 0, 0, 0] in previous


@pytest.mark.usefixtures("season")
def test_an_organiser_gets_no_figure_from_the_records_of_families(app, visitor, client, bearer):
    organiser = ("0" * 24, [("organiser", TOWN_PATH)])
    table = client.get(f"/api/v1/overview/work?{SECOND_QUARTER}", headers=bearer(*organiser))
    assert table.json["total"]["current"]["activities"] == 4
    assert "consol" not in table.text
    browser = visitor(app, *organiser, language="en")
    browser.get("/office/overview").mustcontain(no="2,400")
    browser.get("/office/overview/records?figure=consoled", status=403)


def test_only_a_unit_without_any_work_has_no_records(deliver, chair, town, village):  # noqa: F811
    def list_working():
        query = f"organisation_id={TOWN}&{SECOND_QUARTER}"
        return decode(chair.get(f"/registers/parts/units?{query}").text)

    deliver([held("tomorrow", "2026-06-11", 0), held("in March", "2026-03-08", 70)])
    village.enter("legal_aid", 1, day="2026-05-01")
    assert list_working() == []
    village.enter("proposals", 2, day="2026-05-01")
    deliver([held("lecture", "2026-04-24", 150, path=TOWN_PATH)])
    assert {*list_working()} == {TOWN, VILLAGE}
    assert [name for name, row in read(town)[1].items() if not row["has_records"]] == ["bank"]


@pytest.mark.parametrize(
    ("query", "message"),
    [
        ("from=2026-05-02&to=2026-05-01", "The last day is before the first day."),
        ("from=2026-05-02&to=", "Enter a first and a last day"),
        ("period=2026-Q3", "That period has not begun."),
    ],
)
def test_a_wrong_period_says_why(chair, query, message):
    chair.get(f"/office/overview?{query}", status=422).mustcontain(message, no='id="work"')
