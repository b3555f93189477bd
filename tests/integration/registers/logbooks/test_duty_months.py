"""The activity register shows a duty or a weekly series as one row a month."""

import io
from datetime import UTC, datetime, timedelta

import pytest
from docx import Document

from shared.ids import id_from
from shared.spreadsheets import read_sheets
from tests.integration.registers.office_records import USER_ID, api, organisation_tree
from tests.unit.registers import sample_events
from tests.unit.registers.sample_events import TOWN, TOWN_PATH

__all__ = ["api", "organisation_tree"]
ORGANISER = [("organiser", TOWN_PATH)]
URL = "/desk/registers/activities"
RESULTS = {"guests": 3, "goods": {"大米": 2}, "fen": 10}


def on(day):
    """Return 09:00 on a day counted from 1 March."""
    return datetime(2026, 3, 1, 1, tzinfo=UTC) + timedelta(days=day - 1)


def duty_day(day, *people, duty="home", title="值班", **data):
    name = f"{duty}{day}"
    staffed = [sample_events.shift(name, on(day))] if people else []
    data |= {"duty_id": id_from(duty), "series_id": id_from(duty), "staffed_shift_ids": staffed}
    credited = [sample_events.credit(name, on(day), person, 90) for person in people]
    return [sample_events.activity(name, on(day), title=title, **data), *credited]


@pytest.fixture(autouse=True)
def spring(deliver, clock, organisation_tree):
    clock.now = datetime(2026, 6, 1, tzinfo=UTC)
    series = {"series_id": id_from("week1"), "title": "课堂"}
    deliver(
        [
            *duty_day(2, "mei", "lan", results=RESULTS),
            *duty_day(3, "mei", title="接待", results=RESULTS | {"fen": 20}),
            *duty_day(4),
            *duty_day(5, "fang", voided=True),
            *duty_day(6, "fang", duty="namesake"),
            *duty_day(
                9, "lan", organisation_id=TOWN, organisation_path=TOWN_PATH
            ),  # after a merger
            *duty_day(32, "mei"),
            sample_events.activity("week1", on(20), title="课堂"),
            sample_events.activity("week2", on(27), **series),
            sample_events.activity("week3", on(34), **series),
        ]
    )


def test_months_have_the_totals_of_their_days(api):
    url = f"registers/activities?organisation_id={TOWN}"
    daily = api("GET", url, None, ORGANISER).json["items"]
    monthly = api("GET", f"{url}&duties=monthly", None, ORGANISER).json["items"]

    assert len(daily) == 8
    assert sorted((row["day"], row["title"], row["summary"]) for row in monthly) == [
        ("2026-03", "值班", "1 day, 1 person, 1 h 30 min"),
        ("2026-03", "值班", "1 day, 1 person, 1 h 30 min"),
        ("2026-03", "值班, 接待", "2 days, 2 people, 4 h 30 min"),
        ("2026-03", "课堂", "2 days, 0 people, 0 min"),
        ("2026-04", "值班", "1 day, 1 person, 1 h 30 min"),
        ("2026-04-03", "课堂", ""),
    ]
    [renamed] = [row for row in monthly if "接待" in row["title"]]
    assert (renamed["goods"], renamed["yuan"]) == ("大米4", 0.3)
    for name in ("sessions", "volunteers", "people"):
        assert sum(row[name] or 0 for row in monthly) == sum(row[name] or 0 for row in daily)


def count_rows(excel):
    [sheet] = read_sheets("x.xlsx", excel.body)
    return sum(line.cells[0].isdigit() for line in sheet.lines)


def test_downloads_follow_the_page_and_the_released_address_keeps_its_rows(app, visitor):
    browser = visitor(app, USER_ID, ORGANISER)
    page = browser.get(URL)
    assert len(page.html.select("tbody tr")) == count_rows(page.click("Excel")) == 6
    assert "2天，2人" in Document(io.BytesIO(page.click("Word").body)).element.xml
    assert count_rows(browser.get("/desk/registers").click(href="activities.*xlsx")) == 6
    assert count_rows(browser.get(f"{URL}?format=xlsx")) == 8

    [form] = [form for form in page.forms.values() if "duties" in form.fields]
    form["duties"] = "daily"
    daily = form.submit()
    assert len(daily.html.select("tbody tr")) == count_rows(daily.click("Excel")) == 8
    assert daily.html.tfoot.text.split() == page.html.tfoot.text.split()


def test_a_replayed_event_of_an_earlier_release_does_not_lose_the_series(api, deliver):
    deliver([sample_events.activity("week2", on(27), title="课堂")])
    rows = api("GET", "registers/activities?duties=monthly").json["items"]
    assert [row["day"] for row in rows if row["title"] == "课堂"] == ["2026-04-03", "2026-03"]
