"""Office pages for recording and revoking honours, trainings and evaluations.

``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. FILER is an organiser. "Vaaa" (VOLUNTEER) and "V333" are volunteer numbers; "V000"
and "V999" are unknown. ``honour`` submits the form for a new honour. SCRIPT is HTML that must be
escaped. ``#e-<field>`` selects a field's error message.
"""

from typing import Any

from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.office_api import ACTIVITY, FILER
from tests.integration.hours.office_site import (
    ORGANISERS,
    SCRIPT,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)

RECORDS = "/office/records"


def honour(office_site: OfficeSite, **values: str) -> Any:
    page = office_site.open().get(f"{RECORDS}/honours/new?volunteer_id=Vaaa")
    form_values = {"title": "优秀志愿者", "date": "2026-05-01", **values}
    return submit(find_form(page, "title"), **form_values)


def test_an_honour_is_recorded_shown_and_revoked(office_site: OfficeSite) -> None:
    page = honour(office_site, title=SCRIPT)
    assert flash_message(page) == "Record saved."
    assert SCRIPT not in page.text
    assert SCRIPT in page.html.select_one("dl").text
    page = submit(find_form(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "reason"), reason="重复登记")
    assert flash_message(page) == "Status updated. The record has been kept."
    assert "重复登记" in page.text
    assert not page.html.select("textarea")


def test_errors_appear_beside_their_fields(office_site: OfficeSite) -> None:
    page = honour(office_site, volunteer_id="V000", date="2026-05-02")
    assert page.html.select_one("#e-volunteer_id")
    assert find_form(page, "title")["title"].value == "优秀志愿者"
    page = honour(office_site, date="2030-01-01")
    assert page.html.select_one("#e-date")
    own_page = office_site.open(VOLUNTEER).get(f"{RECORDS}/honours/new")
    page = submit(
        find_form(own_page, "title"), volunteer_id="Vaaa", title="优秀", date="2026-05-01"
    )
    assert page.status_int == 403
    assert "your own records" in page.html.select_one("#e-volunteer_id").text


def test_training_is_recorded_on_the_form_for_a_past_activity(office_site: OfficeSite) -> None:
    browser = office_site.open(FILER, ORGANISERS)
    form_url = "/organise/held?training=on"
    assert browser.get(f"{RECORDS}/trainings").html.select(f"main a[href='{form_url}']")


def test_beneficiarys_evaluation_requires_the_beneficiarys_name(office_site: OfficeSite) -> None:
    office_site.credit_attendance(activity_id=ACTIVITY)
    browser = office_site.open(FILER, ORGANISERS)
    page = browser.get(f"{RECORDS}/evaluations/new?activity_id={ACTIVITY}")
    form = find_form(page, "score")
    assert form["activity_id"].value == ACTIVITY
    page = submit(form, volunteer_id="Vaaa", kind="served", score="5", text="很耐心")
    assert page.html.select_one("#e-said_by")
    form = find_form(page, "score")
    assert [value for value, *_ in form["score"].options] == ["1", "2", "3", "4", "5"]
    form["score"].force_value("6")
    page = submit(form, said_by="李奶奶")
    assert page.html.select_one("#e-score")
    page = submit(find_form(page, "score"), score="5")
    assert flash_message(page) == "Record saved."
    facts = page.html.main.text
    assert all(text in facts for text in ("By a beneficiary", "李奶奶", "很耐心", "敬老院陪伴"))


def test_coordinator_cannot_revoke_own_record(office_site: OfficeSite) -> None:
    honour(office_site)
    page = (
        office_site.open(VOLUNTEER).get(f"{RECORDS}/honours").click(href="/honours/[0-9a-f]{24}$")
    )
    assert "You cannot make this decision" in page.text
    office_site.open().get("/office/records/fame/x", status=404)
