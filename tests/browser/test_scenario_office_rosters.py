"""A coordinator filters sign-ups, saves the view and exports it to Excel.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``browsers.open_in_profile(profile, user)`` opens a page signed in as
that user, with the profile's screen width, language and JavaScript setting.
"""

import re
from datetime import timedelta

from playwright.sync_api import Page, expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import (
    choose_filter,
    downloaded,
    expect_confirmation,
    open_office_page,
    sheet_text,
    submit_form,
)
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import Person, Plain, SampleOffice

ROSTERS_URL = "/office/rosters"


def test_a_coordinator_filters_saves_and_exports_a_roster(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The roster opens on this week, which the coordinator narrows to one person."""
    name, (activity, present, other) = (
        f"在现场的人 {profile}",
        check_in_one_of_two(office, f"有名单 {profile}"),
    )
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, ROSTERS_URL)
        expect(page.locator(".period-picker > summary")).to_contain_text(
            re.compile("本周|This week")
        )
        filter_by_presence(page, office, activity, present)
        assert page_checks.layout(page) == []
        [row] = page.locator("main tbody tr").all()
        expect(row).to_contain_text(present.name)
        expect(row).to_contain_text(activity["title"])
        table = sheet_text(downloaded(page, page.locator(f"a[href^='{ROSTERS_URL}/export.xlsx']")))
        assert present.number in table
        assert other.number not in table
        keeping = page.locator(f"form[action='{ROSTERS_URL}/views']")
        keeping.locator("[name=name]").fill(name)
        submit_form(keeping)
        expect_confirmation(page)
        open_office_page(page, ROSTERS_URL)
        page.get_by_role("link", name=name).click()
        expect(page.locator("main tbody tr")).to_have_count(1)
        expect(page.locator("#f-presence")).to_have_value("in")
        open_office_page(page, ROSTERS_URL)
        submit_form(page.locator("#views li", has_text=name))
        expect_confirmation(page)
        assert page.get_by_role("link", name=name).count() == 0


def check_in_one_of_two(office: SampleOffice, title: str) -> tuple[Plain, Person, Person]:
    """Sign up two volunteers and check in one. Return (activity, present one, absent one)."""
    activity = office.publish(title, begins=timedelta(minutes=10), lasts=timedelta(hours=2))
    present, other = office.register_volunteer(), office.register_volunteer()
    office.call(activity, "in", office.sign_up(activity, present, other)[:1])
    return activity, present, other


def filter_by_presence(page: Page, office: SampleOffice, activity: Plain, present: Person) -> None:
    """Filter by organisation, activity, name and presence. Shifts are offered after that."""
    search = page.locator(f"form[action='{ROSTERS_URL}']")
    search.locator(".period-picker > summary").click()
    with page.expect_navigation():
        search.locator(".period-presets a").last.click()  # all dates
    search.locator("[name=q]").fill(present.name)
    for name, value in (("activity_id", activity["activity_id"]), ("presence", "in")):
        field = search.locator(f"[name={name}]")
        if not field.is_visible():  # with JavaScript, the fold stays open after a choice
            search.locator("summary").last.click()
        choose_filter(field, value=value)
    choose_filter(search.locator("[name=organisation_id]"), value=office.organiser.organisation_id)
    search.locator("summary").last.click()
    expect(page.locator("#f-shift_id")).to_be_visible()
