"""The office page of a ledger entry, with its correction and reversal forms.

``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. SECOND is another staff member. ``office_site.credit_attendance(check_in, check_out)``
credits VOLUNTEER with an attendance, by default of 148 minutes on 3 May 2026. A back-entry records
hours afterwards for a volunteer who did not check in.
"""

from tests.integration.hours.access_matrix.callers import VOLUNTEER
from tests.integration.hours.office_site import SECOND, OfficeSite, find_form, flash_message, submit


def test_entry_page_explains_the_credit_and_offers_a_correction_form(
    office_site: OfficeSite,
) -> None:
    """The form posts to the activities service, whose own tests cover the correction."""
    key = office_site.credit_attendance()
    page = office_site.open().get(f"/office/hours/lines/{key}")
    assert "2 h 28 min credited" in page.text
    form = find_form(page, "check_in_at", "check_out_at", "reason", "void")
    assert form.action == f"/organise/attendances/{key.rpartition('-')[0]}"
    assert [form[name].value[-5:] for name in ("check_in_at", "check_out_at")] == ["09:02", "11:47"]


def test_coordinator_reverses_a_back_entry(office_site: OfficeSite) -> None:
    assert office_site.approve(office_site.file_with_proof()).status_code == 200
    [journal] = office_site.service.journals()
    page = office_site.open(SECOND).get(f"/office/hours/lines/{journal['_id']}")
    page = submit(find_form(page, "reason"), reason="")
    assert page.html.select_one("#e-reason")
    page = submit(find_form(page, "reason"), reason="重复登记")
    assert flash_message(page) == "Entry reversed. The volunteer will be notified of the reason."
    assert "重复登记" in page.html.select_one(".alert-warning").text
    assert not page.html.select("textarea")
    assert office_site.service.minutes(VOLUNTEER) == 0


def test_coordinator_cannot_reverse_own_entry(office_site: OfficeSite) -> None:
    path = f"/office/hours/lines/{office_site.credit_attendance()}"
    page = office_site.open(VOLUNTEER).get(path)
    assert "cannot manage your own hours" in page.text
    assert not page.html.select("textarea")
    office_site.open().get("/office/hours/lines/x", status=404)
