"""Office pages for approving hours over the daily limit.

Minutes above 480 a day are "held" (not counted) until a higher organisation approves them.
``office_site.open(who, grants)`` returns a signed-in browser, by default of a county
coordinator. ``office_site.credit_attendance`` credits VOLUNTEER in the town (PATH), and DAY is the
approval page for that day. FILER is a staff member who records the attendance. SCRIPT is HTML that
must be escaped.
"""

from typing import Any

import pytest

from tests.integration.hours.access_matrix.callers import PATH, VOLUNTEER
from tests.integration.hours.office_api import APPROVER, FILER
from tests.integration.hours.office_site import SCRIPT, OfficeSite, find_form, flash_message, submit

DAY = f"/office/approvals/{VOLUNTEER}/2026-05-03"


@pytest.fixture
def long_day(office_site: OfficeSite) -> Any:
    """Credit ten hours, two of them held, and open the approval page."""
    office_site.credit_attendance("08:00", "18:00", shift=("08:00", "18:00"), activity_title=SCRIPT)
    return office_site.open().get("/office/approvals").click(href=DAY)


def test_decision_is_applied_and_the_next_day_is_shown(
    office_site: OfficeSite, long_day: Any
) -> None:
    more = {"day": 1, "name": "next"}
    office_site.credit_attendance("08:00", "18:00", shift=("08:00", "18:00"), **more)
    assert "8 h" in long_day.text
    assert "2 h" in long_day.text
    page = submit(find_form(long_day, "decision"), minutes_up_to="540", reason="防汛值守")
    assert office_site.service.minutes(VOLUNTEER) == 540 + 480
    assert flash_message(page) == "Decision saved. The next item is shown below."
    assert page.request.path.endswith("2026-05-04")
    page = submit(find_form(page, "decision"), decision="decline", reason="没有必要")
    assert flash_message(page) == "Decision saved. There is nothing else to review."
    assert office_site.service.minutes(VOLUNTEER) == 540 + 480
    history = office_site.open().get("/office/approvals").click("Decided")
    assert [badge.text for badge in history.html.select("tbody .badge")] == ["Rejected", "Approved"]
    town = office_site.open(grants=[("coordinator", PATH)])
    assert not town.get("/office/approvals?state=decided").html.select("tbody"), (
        "the county decides"
    )


def test_errors_appear_beside_their_fields_and_input_is_kept(long_day: Any) -> None:
    page = submit(find_form(long_day, "decision"), minutes_up_to="900", reason="防汛值守")
    assert page.status_int == 422
    assert (
        "Enter a daily total between 481 and 600 minutes"
        in page.html.select_one("#e-minutes_up_to").text
    )
    assert find_form(page, "reason")["reason"].value == "防汛值守"
    page = submit(find_form(page, "reason"), minutes_up_to="", reason="")
    assert page.html.select_one("#e-reason").text == "Fill in this field."


def test_activity_title_is_escaped(long_day: Any) -> None:
    assert SCRIPT not in long_day.text
    assert SCRIPT in long_day.html.select_one("table").text


def test_owner_and_recorder_see_why_they_cannot_decide(
    office_site: OfficeSite,
) -> None:
    office_site.credit_attendance("08:00", "18:00", shift=("08:00", "18:00"), recorded_by=FILER)
    for who, why in ((VOLUNTEER, "your own"), (FILER, "You recorded this attendance.")):
        page = office_site.open(who).get(DAY)
        assert not page.html.select("textarea")
        assert why in page.html.select_one("[role=note]").text
    assert office_site.open().get(DAY).html.select("textarea")
    office_site.open(APPROVER, [("coordinator", PATH)]).get(DAY, status=403)


def test_owners_forged_approval_is_refused(office_site: OfficeSite, long_day: Any) -> None:
    browser = office_site.open(VOLUNTEER)
    page = browser.get("/office/rules/change")
    fields = {
        "csrf": find_form(page, "csrf")["csrf"].value,
        "decision": "approve",
        "reason": "好的",
    }
    assert "your own" in browser.post(DAY, fields, status=403).text
    assert office_site.service.minutes(VOLUNTEER) == 480


@pytest.mark.parametrize(
    "path", [f"/office/approvals/{VOLUNTEER}/2026-05-09", "/office/approvals/x/y"]
)
def test_day_without_extra_hours_returns_404(office_site: OfficeSite, path: str) -> None:
    page = office_site.open().get(path, status=404)
    assert "This volunteer has no extra hours on that day." in page.html.select_one("main").text
    assert not page.html.select("main form")
