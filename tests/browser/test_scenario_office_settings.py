"""The office sets hour rules, working days and the certificate signer, and checks health.

Hour rules turn attendance into credited minutes; ``step`` is the unit they round to. A trial
previews a rule on past records. A dead letter is a message that its handler could not process, and
"the watch" is the monitor that records the queues' state.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

import json
from datetime import date, timedelta

import pytest
from kombu import Connection
from playwright.sync_api import Page, expect

from deploy.county.waiting import wait_for
from shared.health import bus_store
from shared.messaging.dead_letters import publish_dead_letters
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, wait_for_job
from tests.browser.office_steps import (
    choose_filter,
    expect_confirmation,
    open_more,
    open_office_page,
    submit_form,
)
from tests.browser.profiles import ALL_PROFILES, BrowserProfile, profiles_using
from tests.browser.sample_office import SampleOffice

RULES, HANDLER = "/office/rules", "hours.keep_team"


def far_ahead(office: SampleOffice, profile: BrowserProfile) -> date:
    """Return a day unique to the profile, too far ahead to affect anybody's hours."""
    return (office.clock.now() + timedelta(days=500 + ALL_PROFILES.index(profile))).date()


def test_rules_are_tried_proposed_confirmed_and_withdrawn(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """A trial applies nothing, and the proposer cannot confirm."""
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, RULES)
        run_trial(page, office)
        expect(page.locator("main [role=note]")).to_be_visible()
        assert page_checks.layout(page) == []
        open_office_page(page, RULES)
        page.locator(f"main a[href^='{RULES}/change'].btn-primary").click()
        page.locator("#f-organisation_id").select_option(office.coordinator.organisation_id)
        page.locator("#f-from").fill(far_ahead(office, profile).isoformat())
        page.locator(".fold:has([id='f-values.step']) > summary").click()
        page.locator("[id='f-values.step']").fill("10")
        if not profile.script:
            page.locator("#preview button").click()
        expect(page.locator("#example .credited")).to_contain_text("40")  # 2 h 45 min, rounded down
        page.locator("main form .btn-primary").click()
        expect_confirmation(page)
        assert page.locator("main .btn-success").count() == 0
        row = page.url.rpartition("/")[2]
    with browsers.open_in_profile(profile, "administrator") as page:
        open_office_page(page, RULES)
        open_more(page).locator(f"a[href='{RULES}/waiting']").click()
        page.locator(f"main a[href$='{row}']").click()
        page.locator("main .btn-success").click()
        expect_confirmation(page)
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, RULES)
        page.locator(f"main a[href$='{row}']").click()
        open_more(page).locator("details.ask-once summary").click()
        submit_form(page.locator("main details.ask-once form"))
        expect(page.locator("main .alert-warning")).to_be_visible()


def run_trial(page: Page, office: SampleOffice) -> None:
    """Try a rounding step on the last 30 days, as other tests move the clock.

    A step of 45 minutes changes the sample's eight hours, whichever tests have run before.
    """
    open_more(page).locator(f"a[href^='{RULES}/trials']").click()
    page.locator(f"main a[href^='{RULES}/trials/new']").click()
    today = office.clock.now() + timedelta(hours=8)
    page.locator("#f-organisation_id").select_option(office.coordinator.organisation_id)
    page.locator("#f-from").fill(f"{today - timedelta(days=30):%Y-%m-%d}")
    page.locator("#f-to").fill(f"{today:%Y-%m-%d}")
    page.locator(".fold:has([id='f-values.step']) > summary").click()
    page.locator("[id='f-values.step']").fill("45")
    submit_form(page.locator("main form[method=post]"))
    wait_for_job(page, "tbody tr")
    expect(page.locator("main tbody tr", has_text="李秀兰").first).to_be_visible()


def test_the_office_sets_a_working_day_and_certificate_signer(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    day = far_ahead(office, profile)
    with browsers.open_in_profile(profile, "administrator") as page:
        open_office_page(page, "/office/hours/calendar")
        page.locator("#f-day").fill(day.isoformat())
        page.locator("[name=working][value=no]").check()
        page.locator("#f-reason").fill("市政府通知")
        submit_form(page.locator("main form", has=page.locator("[name=reason]")))
        expect(page.locator("#impact")).to_be_visible()
        submit_form(page.locator("#confirm"))
        written = profile.translate(
            f"{day.year}年{day.month}月{day.day}日", f"{day.day} {day:%b} {day.year}"
        )
        listed = page.locator("main li", has_text=written)
        expect(listed).to_contain_text("市政府通知")
        assert page_checks.layout(page) == []
        submit_form(listed)
        submit_form(page.locator("#confirm"))
        expect(page.locator("main li", has_text="市政府通知")).to_have_count(0)
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/hours/certificates")
        village = office.people["volunteer"].organisation_id
        if page.locator("#f-organisation_id").input_value() != village:
            choose_filter(page.locator("#f-organisation_id"), value=village)
        expect(
            page.locator("main [role=note]").or_(page.locator("#f-responsible"))
        ).not_to_have_count(0)
        for summary in page.locator("#signatories summary.btn").all():
            summary.click()
        for name, value in (("responsible", "周敏"), ("handler", "何静"), ("contact", "82012338")):
            page.locator(f"#f-{name}").fill(value)
        submit_form(page.locator("main form", has=page.locator("[value=issuer]")))
        expect_confirmation(page)


@pytest.fixture(scope="module")
def dead_letters(office: SampleOffice, request: pytest.FixtureRequest) -> dict[BrowserProfile, str]:
    """Create an unprocessable message for each profile, and wait until the monitor sees them."""
    keys = {profile: f"letter-{profile}" for profile in profiles_using("dead_letters", request)}
    dead = [
        (json.dumps({"id": key, "type": "volunteers.team_changed"}), "breaks its contract: no name")
        for key in keys.values()
    ]
    publish_dead_letters(Connection(office.live_system.stack.run.amqp_uri), HANDLER, dead)

    def has_dead_letter() -> bool:
        snapshot = bus_store.load_snapshot(office.live_system.county.databases.hours)
        return any(queue["dead"] for queue in (snapshot or {"queues": []})["queues"])

    wait_for(has_dead_letter, "the watch")
    return keys


def test_a_dead_letter_is_explained_and_then_set_aside(
    browsers: Browsers, dead_letters: dict[BrowserProfile, str], profile: BrowserProfile
) -> None:
    """A coordinator sees that a decision is needed; a top-level administrator makes it."""
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, "/office/health")
        hours = page.locator("section#hours")
        expect(hours).to_contain_text(profile.translate("部分消息处理失败", "Some messages failed"))
        wait_for(lambda: are_other_services_idle(page, profile), "idle services", seconds=120)
        assert hours.locator("form").count() == 0
        assert page_checks.layout(page) == []
    with browsers.open_in_profile(profile, "administrator") as page:
        open_office_page(page, "/office/health")
        letter = page.locator("section#hours li", has_text=dead_letters[profile])
        expect(letter).to_contain_text(profile.translate("消息格式不符", "invalid message format"))
        letter.locator(".ask-once summary").click()
        submit_form(letter.locator(".ask-once form"))
        expect_confirmation(page)
        wait_for(lambda: is_set_aside(page, dead_letters[profile]), "the watch")


def are_other_services_idle(page: Page, profile: BrowserProfile) -> bool:
    """Reload the page, whose last check of a service may have caught an event on its way."""
    page.reload()
    idle = profile.translate("运行正常", "Working normally")
    return all(
        idle in page.locator(f"section#{name}").text_content()
        for name in ("volunteers", "activities", "notifications")
    )


def is_set_aside(page: Page, key: str) -> bool:
    """Return whether the page lists the letter as set aside and not as waiting."""
    page.locator(".page-actions a[href='/office/health']").click()
    listed = page.locator("section#hours li", has_text=key)
    return listed.count() > 0 and listed.locator(".ask-once").count() == 0
