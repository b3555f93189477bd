"""The office page of the working-day calendar.

An override makes one date a working day or a day off, against the official schedule.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. FILER is an organiser, and SECOND the administrator of all organisations.
"""

import pytest

from tests.integration.hours.office_api import FILER
from tests.integration.hours.office_site import (
    ADMINISTRATOR,
    ORGANISERS,
    SECOND,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)


def test_only_the_top_administrator_adds_and_removes_a_calendar_override(
    office_site: OfficeSite,
) -> None:
    path = "/office/hours/calendar"
    year = office_site.open(FILER, ORGANISERS, language="zh").get(f"{path}?year=2025")
    october = year.html.select("#year section")[9]
    assert [row.text.strip() for row in october.select("li")] == [
        "1–8日 国庆节、中秋节",
        "11日 调休上班",
    ]
    assert "18个工作日" in october.h3.text
    assert not office_site.open().get(path).html.select("main input[name=working]")
    of_a_town = office_site.open(SECOND, [("administrator", "/county/town/")])
    assert not of_a_town.get(path).html.select("main input[name=working]")
    form = find_form(office_site.open(SECOND, ADMINISTRATOR).get(path), "working")
    page = submit(form, day="2026-06-10", working="no", reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "working"), reason="县政府停工通知")
    assert "/activities/parts/calendar-change?day=2026-06-10&working=no" in page.text
    page = submit(page.forms["confirm"])
    assert flash_message(page) == "The calendar is updated."
    assert "10 Jun Day off" in page.html.select_one("#year").text
    assert "县政府停工通知" in page.text
    page = submit(next(f for f in page.forms.values() if f.action.endswith("/forget")))
    assert '/activities/parts/calendar-change?day=2026-06-10"' in page.text
    assert page.html.select_one("a[href*='lang=zh']")["href"] == f"{path}?lang=zh"
    page = submit(page.forms["confirm"])
    assert flash_message(page) == "Default restored."
    assert "县政府停工通知" not in page.html.select_one("main").text
    question = submit(page.forms["undo"])
    assert "县政府停工通知" in submit(question.forms["confirm"]).html.select_one("main").text
    assert "has no schedule for 2035" in office_site.open().get(f"{path}?year=2035").text


@pytest.mark.parametrize(
    ("day", "sentence"),
    [("2026-10-01", "will be a public holiday again"), ("2026-10-13", "come back with their")],
)
def test_restoring_the_default_says_what_the_day_becomes(
    office_site: OfficeSite, day: str, sentence: str
) -> None:
    page = office_site.open(SECOND, ADMINISTRATOR).get("/office/hours/calendar")
    page = submit(find_form(page, "working"), day=day, working="no", reason="县政府通知")
    page = submit(page.forms["confirm"])
    question = submit(next(f for f in page.forms.values() if f.action.endswith("/forget")))
    assert sentence in question.html.select_one("#confirm").text
