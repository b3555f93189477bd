"""Office pages for checking and deciding correction requests.

VOLUNTEER asks to have hours corrected, CHECKER checks the facts, and a different person decides.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. ``credit_attendance`` credits 10:00 to 11:00. SCRIPT is HTML that must be escaped.
``#e-<field>`` selects a field's error message.
"""

from typing import Any

from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.corrections.requests import (
    check,
    credit_attendance,
    request_correction,
)
from tests.integration.hours.office_api import CHECKER, SHIFT
from tests.integration.hours.office_site import (
    ORGANISERS,
    SCRIPT,
    OfficeSite,
    find_form,
    flash_message,
    submit,
)


def file_request(office_site: OfficeSite, **about: Any) -> str:
    """File a request for 09:00 to 12:00 and return its page's URL."""
    correction_id = request_correction(office_site, **(about or {"shift_id": SHIFT})).json[
        "correction_id"
    ]
    return f"/office/corrections/{correction_id}"


def test_organiser_checks_and_coordinator_decides(office_site: OfficeSite) -> None:
    path = file_request(office_site)
    page = office_site.open(CHECKER, ORGANISERS).get("/office/corrections").click(href=path)
    assert "No hours are recorded for this shift" in page.text
    assert "/office/people/" not in page.text, "an organiser may not open it"
    page = submit(find_form(page, "finding"), finding="名单上有她的签名")
    assert flash_message(page) == "Decision saved. There is nothing else to review."
    page = office_site.open(CHECKER).get(path)
    assert "You cannot make this decision" in page.text, "the checker cannot decide"
    page = office_site.open().get("/office/corrections").click(href=path)
    assert "名单上有她的签名" in page.text
    assert page.html.select_one(f".panel a[href='/office/people/{VOLUNTEER}']")
    page = submit(
        find_form(page, "decision"),
        decision="accept",
        check_in_at="2026-05-03T10:00",
        reason="属实",
    )
    assert flash_message(page) == "Decision saved. There is nothing else to review."
    assert office_site.service.minutes(VOLUNTEER) == 120, "from ten, not from nine"
    decided_page = office_site.open().get(path)
    assert "Approved" in decided_page.text
    [journal] = office_site.service.journals()
    link = f"/office/back-entries/{journal['evidence']['back_entry_id']}"
    assert office_site.open().get(link).follow().request.path == path


def test_page_shows_the_current_entry_with_its_explanation(office_site: OfficeSite) -> None:
    page = office_site.open().get(
        file_request(office_site, journal_id=credit_attendance(office_site), text=SCRIPT)
    )
    assert "1 h credited" in page.text
    assert SCRIPT not in page.text
    assert SCRIPT in page.html.select_one("dl").text


def test_invalid_times_stay_in_the_form(office_site: OfficeSite) -> None:
    path = file_request(office_site)
    check(office_site, path.rpartition("/")[2])
    page = submit(
        find_form(office_site.open().get(path), "decision"),
        decision="accept",
        check_out_at="2026-05-03T08:00",
        reason="属实",
    )
    assert page.status_int == 422
    assert page.html.select_one("#e-check_out_at")
    form = find_form(page, "decision")
    assert (form["reason"].value, form["check_out_at"].value) == ("属实", "2026-05-03T08:00")
    page = submit(form, decision="decline", reason="")
    assert page.html.select_one("#e-reason")


def test_owner_cannot_check_or_decide(office_site: OfficeSite) -> None:
    path = file_request(office_site)
    page = office_site.open(VOLUNTEER).get(path)
    assert "You cannot make this decision" in page.text
    check(office_site, path.rpartition("/")[2])
    assert not office_site.open(VOLUNTEER).get(path).html.select("textarea")
