"""The office page for deciding star applications.

A star is a rating that a volunteer reaches by hours served. The rule here sets the first star at
60 minutes and requires an application. ``office_site.credit_attendance(check_in, check_out)``
credits VOLUNTEER with an attendance, by default of 148 minutes on 3 May 2026.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county coordinator.
"""

from tests.integration.hours.access_matrix.callers import COUNTY, VOLUNTEER
from tests.integration.hours.office_site import OfficeSite, find_form, flash_message, submit


def test_a_star_is_granted_on_application(office_site: OfficeSite) -> None:
    row = {"organisation_id": COUNTY, "path": f"/{COUNTY}/", "from": "2020-01-01", "by": "x"}
    values = {"stars": [60], "stars_on_application": True}
    office_site.service.database["rules"].insert_one(
        {"_id": "r", **row, "at": office_site.service.clock(), "values": values, "taken_back": None}
    )
    office_site.credit_attendance()
    assert (
        office_site.request("POST", "stars/applications", by=office_site.volunteer).status_code
        == 201
    )
    page = office_site.open().get("/office/hours/stars").click(href="/office/hours/stars/.")
    assert "2 h 28 min" in page.text
    page = submit(find_form(page, "verdict"), verdict="declined")
    assert page.html.select_one("#e-reason"), "declined only with a reason"
    own = office_site.open(VOLUNTEER).get(page.request.path)
    assert "cannot review your own" in own.text
    page = submit(find_form(page, "verdict"), verdict="granted")
    assert flash_message(page) == "Decision saved. There are no more pending items."
    assert office_site.service.store.star_applications.granted_star(VOLUNTEER) == 1
