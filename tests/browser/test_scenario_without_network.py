"""Offline roll call: the roster is saved in advance, and taps are queued and synced once.

``tapped`` is checked in by a tap and ``coded`` by her QR code. ``guest`` is scanned without having
signed up. ``present`` is tapped too, but is checked in online before the sync.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``browsers.open_in_profile(profile, user)`` opens a page signed in as
that user, with the profile's screen width, language and JavaScript setting. ``profile.translate(zh,
en)`` picks the text in that language.
"""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
from playwright.sync_api import Page, Route, expect

from deploy.local.keys import load_or_generate
from services.activities.on_site.offline_roll_call.domain.personal_codes import PersonalCodes
from tests.browser.browser_sessions import Browsers
from tests.browser.organiser_steps import assert_layout, go_on_site, publish_starting_soon
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import Person, Plain, SampleOffice

_ZONE = ZoneInfo("Asia/Shanghai")


@pytest.mark.needs_script
def test_an_organiser_syncs_offline_taps_and_scans_exactly_once(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """Covers a tap, a volunteer's code, a guest's code and an unknown number.

    The page is closed in between and the first response is lost. Refused entries are shown and can
    be retried.
    """
    title, present, guest = (
        f"离线点名 {profile}",
        office.register_volunteer(),
        office.register_volunteer(),
    )
    tapped, coded = office.register_volunteer(), office.register_volunteer()
    activity, rows, _ = publish_starting_soon(office, title, tapped, coded, present)
    shift_id = activity["shifts"][0]["shift_id"]
    with browsers.open_in_profile(profile, "organiser") as page:
        _save_for_offline(page, title)
        page.context.set_offline(True)
        expect(page.locator("[data-trouble]")).to_be_visible()
        for row in (rows[0], rows[2]):
            page.locator(f"#p-{row['sign_up_id']} .tick").click()
        page.reload()  # the battery ran low, the page was closed
        count = page.locator("[data-waiting]")
        expect(count).to_contain_text("2")
        _scan_codes(page, profile, code_of(office, coded), code_of(office, guest))
        _type(page, "KH00000000")
        page.locator("#day").get_by_role("button").last.click()
        expect(count).to_contain_text("5")
        assert_layout(page)
        office.call(activity, "in", rows[2:])  # meanwhile somebody else checked this volunteer in
        page.route("**/sync", _lose_response, times=1)
        page.context.set_offline(False)
        expect(count).to_contain_text(profile.translate("全部已发送", "All records have been sent"))
        _check_conflicts(page, profile, present)
        assert_layout(page)
    _each_counted_once(
        office, shift_id, {person.volunteer_id for person in (tapped, coded, present, guest)}
    )


def _save_for_offline(page: Page, title: str) -> None:
    """Save the roster and the page while online."""
    go_on_site(page, title)
    expect(page.locator(".day-row")).to_have_count(3)
    expect(page.locator("[data-page]")).not_to_be_empty()
    assert_layout(page)


def _scan_codes(page: Page, profile: BrowserProfile, known: str, strange: str) -> None:
    """Type codes as a hand scanner does. A repeated code counts once; the guest is on no roster."""
    for _ in range(2):
        _type(page, known)
        expect(page.locator("[data-scanned]")).to_contain_text(profile.translate("已扫", "Scanned"))
    _type(page, strange)
    page.locator("[data-scanned] button").click()


def _check_conflicts(page: Page, profile: BrowserProfile, present: Person) -> None:
    """One entry is already recorded. An unknown number is refused again on a retry."""
    conflicts = page.locator("[data-conflicts] li")
    expect(conflicts).to_have_count(2)
    expect(conflicts.filter(has_text=present.name)).to_have_count(1)
    wrong = conflicts.filter(has_text="KH00000000")
    expect(wrong.locator(".wrong")).not_to_be_empty()
    again = profile.translate("重新发送", "Send again")
    with page.expect_response("**/sync"):
        wrong.get_by_role("button", name=again).click()
    expect(wrong.get_by_role("button", name=again)).to_be_visible()
    for left in (1, 0):
        conflicts.first.get_by_role("button", name=profile.translate("知道了", "Dismiss")).click()
        expect(conflicts).to_have_count(left)


def _each_counted_once(office: SampleOffice, shift_id: str, who: set[str]) -> None:
    """Assert that exactly these volunteers are checked in, none with a finished attendance."""
    roster = office.get(f"rosters?shift_id={shift_id}", office.organiser)["items"]
    assert {row["volunteer_id"] for row in roster if row["present"]} == who
    sign_ups = office.live_system.county.databases.activities["sign_ups"].find(
        {"shift_id": shift_id}
    )
    inside: list[Plain] = list(sign_ups)
    assert len(inside) == len(who)
    assert all(not row["intervals"] for row in inside)


def _type(page: Page, text: str) -> None:
    page.locator("#f-text").fill("")
    page.locator("#f-text").press_sequentially(text)


def code_of(office: SampleOffice, person: Person) -> str:
    """Return the text of the volunteer's personal QR code for today."""
    secret = load_or_generate(office.live_system.stack.folder)["CODE_SECRET"].encode()
    now: datetime = office.clock.now()
    return PersonalCodes(secret, _ZONE).generate(person.volunteer_id, now.astimezone(_ZONE).date())


def _lose_response(route: Route) -> None:
    """Let the request reach the server, and drop the response."""
    route.fetch()
    route.abort()
