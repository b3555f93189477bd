"""A volunteer joins a full shift's waitlist, is promoted and cancels. The calendar follows.

The sample volunteer ``helper`` holds the only place until she withdraws.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from datetime import datetime, timedelta
from typing import Any
from urllib.parse import urlsplit

import requests
from icalendar import Calendar
from playwright.sync_api import Page, expect

from deploy.county.waiting import wait_for
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, reload_until, search
from tests.browser.profiles import ALL_PROFILES, BrowserProfile
from tests.browser.sample_office import Plain, SampleOffice


def publish_full_shift(office: SampleOffice, profile: BrowserProfile) -> Plain:
    """Publish an activity whose only place is taken, on a day unique to the profile."""
    begins, hour = timedelta(days=30 + ALL_PROFILES.index(profile)), timedelta(hours=1)
    start = office.clock.now() + begins
    shift = {"start": start.isoformat(), "end": (start + hour).isoformat()}
    role = {"name": "队员", "places": 1}
    return office.publish(
        f"候补 {profile}", begins=begins, lasts=hour, shifts=[shift | {"roles": [role]}]
    )


def test_the_waitlisted_volunteer_is_promoted_and_can_cancel(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """A withdrawal promotes and notifies the volunteer.

    The calendar feed shows each state, and the new time of a moved shift.
    """
    activity, volunteer = publish_full_shift(office, profile), office.register_volunteer()
    [first_sign_up] = office.sign_up(activity, office.people["helper"])
    with browsers.open_in_profile(profile, volunteer) as page:
        page.goto("/")
        page.locator("main a[href='/activities']").first.click()
        search_for(page, activity["title"])
        page.get_by_role("button", name=profile.translate("排队候补", "Join the waitlist")).click()
        badge = page.locator("main .badge").first
        expect(badge).to_have_text(profile.translate("候补中", "On the waitlist"))
        expect(page.locator("main")).to_contain_text(profile.translate("第 1 位", "number 1 on"))
        assert page_checks.layout(page) == []
        shift_page = page.url
        feed = subscribe(page)
        assert calendar_event(feed, activity)["STATUS"] == "TENTATIVE"
        office.post(
            f"sign-ups/{first_sign_up['sign_up_id']}/withdraw", None, office.people["helper"]
        )
        reload_until(page, shift_page, profile.translate("已通过", "Accepted"))
        assert calendar_event(feed, activity)["STATUS"] == "CONFIRMED"
        read_promotion_message(page, activity, profile)
        before = calendar_event(feed, activity)
        start = move_shift(office, activity, timedelta(minutes=90))
        wait_for(lambda: calendar_event(feed, activity)["DTSTART"].dt == start, "the moved entry")
        after = calendar_event(feed, activity)
        assert after["UID"] == before["UID"]
        assert after["SEQUENCE"] > before["SEQUENCE"]
        cancel_sign_up(page, shift_page, profile)
        assert calendar_event(feed, activity)["STATUS"] == "CANCELLED"


def search_for(page: Page, title: str) -> None:
    search(page, title)
    page.get_by_role("link", name=title, exact=True).click()


def subscribe(page: Page) -> str:
    """Return the URL of the volunteer's calendar feed."""
    page.get_by_role("navigation").locator("a[href='/my/shifts']").first.click()
    page.locator("main a[href='/my/shifts/calendar']").click()
    assert page_checks.layout(page) == []
    address = page.locator("textarea#address").input_value()
    link = page.locator("main a[href^='webcal:']").get_attribute("href")
    assert str(link).partition(":")[2] == address.partition(":")[2]
    return address


def calendar_event(feed: str, activity: Plain) -> Any:
    """Fetch the activity's entry from the feed without signing in."""
    answer = requests.get(feed, timeout=20)
    assert answer.headers["Content-Type"].startswith("text/calendar")
    file: Any = Calendar.from_ical(answer.content)
    [zone] = file.walk("VTIMEZONE")
    assert str(zone["TZID"]) == "Asia/Shanghai"
    [entry] = [
        component for component in file.walk("VEVENT") if activity["title"] in component["SUMMARY"]
    ]
    assert entry["DTSTART"].params["TZID"] == "Asia/Shanghai"
    assert entry["DTSTART"].dt.utcoffset() == timedelta(hours=8)
    return entry


def move_shift(office: SampleOffice, activity: Plain, delta: timedelta) -> datetime:
    """Move the shift as the organiser, and return its new start in whole seconds."""
    path = f"/api/v1/activities/{activity['activity_id']}"
    now = office.client.get(path, office.organiser.token)
    [shift] = now["shifts"]
    for edge in ("start", "end"):
        shift[edge] = (datetime.fromisoformat(shift[edge]) + delta).isoformat()
    body = {name: shift[name] for name in ("shift_id", "start", "end")}
    body["roles"] = [
        {name: role[name] for name in ("role_id", "name", "places")} for role in shift["roles"]
    ]
    if_match = {"If-Match": f'"{now["revision"]}"'}
    office.client.send_ok(
        "PATCH", path, {"shifts": [body]}, token=office.organiser.token, headers=if_match
    )
    return datetime.fromisoformat(shift["start"]).replace(microsecond=0)


def read_promotion_message(page: Page, activity: Plain, profile: BrowserProfile) -> None:
    """Check that the message is counted as unread, links to the shift and is marked read."""
    moved_up = profile.translate("候补成功：", "Accepted from the waitlist: ")
    reload_until(page, "/messages", f"{moved_up}{activity['title']}")
    assert page_checks.layout(page) == []
    page.goto("/messages?unread=true")
    messages = page.locator("main .item")
    before = messages.count()
    messages.filter(has_text=activity["title"]).first.get_by_role("link").click()
    expect(page.locator("main")).to_contain_text(activity["title"])
    expect(page.locator("main a.btn-primary").first).to_be_visible()
    page.goto("/messages?unread=true")
    expect(messages).to_have_count(before - 1)


def cancel_sign_up(page: Page, shift_page: str, profile: BrowserProfile) -> None:
    page.goto("/")
    page.get_by_role("navigation").locator("a[href='/my/shifts']").first.click()
    page.locator(f"main a.item-title[href='{urlsplit(shift_page).path}']").click()
    page.locator("summary", has_text=profile.translate("取消报名", "Cancel sign-up")).click()
    page.get_by_role("button", name=profile.translate("确认取消", "Yes, cancel sign-up")).click()
    expect(page.get_by_role("status")).to_be_visible()
    expect(page.locator("main .badge").first).to_have_text(
        profile.translate("已取消报名", "Sign-up cancelled")
    )
