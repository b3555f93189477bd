"""A coordinator finds next week's short shift on the schedule, and fills it from its panel.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting.
"""

import re
from datetime import timedelta
from zoneinfo import ZoneInfo

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import expect_confirmation, open_section
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_a_coordinator_invites_people_in_three_taps_and_accepts_an_applicant(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The shift starts just after next Monday's midnight, so it leads next week's list."""
    now, title = office.clock.now().astimezone(ZoneInfo("Asia/Shanghai")), f"下周巡河 {profile}"
    monday = (now + timedelta(days=7 - now.weekday())).replace(hour=0, minute=30)
    activity = office.publish(
        title, begins=monday - now, lasts=timedelta(hours=2), mode="organiser_chooses"
    )
    applicant = office.register_volunteer()
    office.register_volunteer()
    office.register_volunteer()
    office.sign_up(activity, applicant)
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/office")
        open_section(page, "排班", "Schedule")
        page.locator("#coming").get_by_role("link", name=title).click()
        panel = page.locator("#shift")
        panel.get_by_role("button", name=re.compile("邀请全部|Invite all")).click()
        expect_confirmation(page)
        expect(panel).to_contain_text(re.compile(r"已邀请\d+人|\d+ invited"))
        panel.get_by_role("button", name=re.compile(f"^(通过|Accept): {applicant.name}")).click()
        accepted = panel.locator("li", has=page.locator(".badge-success"))
        expect(accepted).to_contain_text(applicant.name)
        expect(page.locator(".shift[aria-current=true]:visible")).to_contain_text(title)
        assert page_checks.layout(page) == []
    office.post(
        f"activities/{activity['activity_id']}/cancel", {"reason": "下雨"}, office.organiser
    )
