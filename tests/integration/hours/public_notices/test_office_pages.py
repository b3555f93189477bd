"""Office pages for deciding objections.

New hours are on public notice for some working days, during which members of the organisation
may object. The hours are VOLUNTEER's, FILER recorded them, and CHECKER (赵干事) objects.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. ``#e-<field>`` selects a field's error message.
"""

import pytest

from tests.integration.hours.access_matrix.callers import ELSEWHERE, VOLUNTEER
from tests.integration.hours.office_api import CHECKER, FILER
from tests.integration.hours.office_site import OfficeSite, find_form, flash_message, submit


@pytest.fixture
def objection(office_site: OfficeSite) -> str:
    """Return the URL of CHECKER's objection to a credit of 148 minutes."""
    body = {
        "journal_id": office_site.credit_attendance(recorded_by=FILER),
        "reason": "当天没有看到她",
    }
    response = office_site.request("POST", "objections", body, by=office_site.headers_for(CHECKER))
    return f"/office/objections/{response.json['objection_id']}"


def test_a_coordinator_sees_the_current_notice_of_her_organisations_only(
    office_site: OfficeSite, objection: str
) -> None:
    office_site.credit_attendance(day=1, name="next")
    page = office_site.open().get("/office/objections")
    entries, held, _ = (figure.text for figure in page.html.select("#on-notice .stat-value > span"))
    assert (entries, held) == ("2", "1")
    assert len(page.click("View public notice").html.select("#lines li")) == 2
    stranger = office_site.open(grants=[("coordinator", f"/{ELSEWHERE}/")])
    assert "No hours are on public notice" in stranger.get("/office/objections").text


def test_upheld_objection_reverses_the_hours(office_site: OfficeSite, objection: str) -> None:
    browser = office_site.open()
    page = browser.get("/office/objections").click(href=objection)
    assert "当天没有看到她" in page.text
    assert "2 h 28 min credited" in page.text
    assert "赵干事" not in page.text, "the objector is not shown"
    page = submit(find_form(page, "verdict"), verdict="upheld", reason="照片里没有她")
    assert flash_message(page) == "Decision saved. There are no more pending items."
    assert office_site.service.minutes(VOLUNTEER) == 0
    decided_page = browser.get(objection)
    assert "Upheld" in decided_page.text
    assert not decided_page.html.select("textarea")


def test_missing_reason_is_refused_and_the_verdict_stays_selected(
    office_site: OfficeSite, objection: str
) -> None:
    page = submit(
        find_form(office_site.open().get(objection), "verdict"), verdict="dismissed", reason=" "
    )
    assert page.status_int == 422
    assert page.html.select_one("#e-reason")
    assert find_form(page, "verdict")["verdict"].value == "dismissed"
    assert office_site.service.minutes(VOLUNTEER) == 148


@pytest.mark.parametrize("who", [VOLUNTEER, CHECKER, FILER])
def test_owner_objector_and_recorder_cannot_decide(
    office_site: OfficeSite, objection: str, who: str
) -> None:
    page = office_site.open(who).get(objection)
    assert "You cannot make this decision" in page.text
    assert not page.html.select("textarea")
