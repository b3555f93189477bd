"""A woman asks for help online, and a village director reports an incident.

She needs no account: a receipt number lets her read the reply. The quick-exit button leaves for a
harmless site, faked here as a weather page. The organiser account plays the director, and the
coordinator staffs the rights desk, which receives both kinds of report.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser import page_checks
from tests.browser.effort import Effort
from tests.browser.office_steps import open_more, open_office_page
from tests.support.chromium import launch_options

STORY = "He locks me in at night"


def test_woman_exits_then_asks_and_reads_the_reply(browsers, office, profile):
    with browsers.context(*profile) as browser:
        browser.route(
            lambda url: not url.startswith(office.url),
            lambda route: route.fulfill(content_type="text/html", body="<h1>Weather</h1>"),
        )
        page = browser.new_page()
        page.goto("/")
        page.locator("main a[href='/help']").click()
        expect(page.locator("main a").first).to_have_attribute("href", "tel:110")
        page.locator("[name=story]").fill(STORY)
        page.locator("#quick-exit").click()
        expect(page.locator("h1")).to_have_text("Weather")
        page.go_back()
        if profile.script:
            expect(page).to_have_url(f"{office.url}/")
            page.goto("/help")
        expect(page.locator("[name=story]")).to_have_value("")

        page.locator("[name=story]").fill(STORY)
        page.locator("[name=phone]").fill("138")
        page.locator("#request button").click()
        expect(page.locator("#trouble")).to_be_visible()
        expect(page.locator("[name=story]")).to_have_value(STORY)
        page.locator("[name=phone]").fill("")
        page.locator("#request button").click()
        receipt = page.locator("#receipt").inner_text()
        assert page_checks.layout(page) == []

        help_request_id = office.get("help-requests", office.coordinator)["items"][0][
            "help_request_id"
        ]
        office.post(
            f"help-requests/{help_request_id}/reply", {"text": "Come on Monday"}, office.coordinator
        )
        page.goto("/help")
        page.locator("[name=receipt]").fill(receipt)
        page.locator("#lookup button").click()
        expect(page.locator("main")).to_contain_text("Come on Monday")
        page.locator("[name=text]").fill(STORY)
        page.locator("#addition button").click()
        expect(page.locator(".alert-success")).to_be_visible()
        assert STORY not in page.content()
        assert page.url == f"{office.url}/help"
        assert page_checks.layout(page) == []


def test_back_forward_cache_does_not_restore_the_text_without_javascript(browsers, office):
    """Real browsers have this cache. Playwright turns it off, and cannot follow a restored page."""
    options = launch_options() | {"ignore_default_args": ["--disable-back-forward-cache"]}
    options["args"].append("--enable-bfcache")
    with browsers.browser.browser_type.launch(**options) as browser:
        page = browser.new_page(java_script_enabled=False)
        page.goto(f"{office.url}/help")
        page.locator("[name=story]").fill(STORY)
        assert page.context.cookies() == []
        page.goto(f"{office.url}/assets/now/icon.svg")  # which changes no cookie
        devtools = page.context.new_cdp_session(page)
        previous = devtools.send("Page.getNavigationHistory")["entries"][-2]
        devtools.send("Page.navigateToHistoryEntry", {"entryId": previous["id"]})

        def story():
            query = {"expression": "document.querySelector('textarea')?.value"}
            return devtools.send("Runtime.evaluate", query)["result"].get("value")

        wait_for(lambda: story() is not None, "the form")
        assert story() == ""


def test_resending_does_not_show_the_receipt_again_without_javascript(browsers, office):
    with browsers.browser.new_context(java_script_enabled=False) as browser:
        page = browser.new_page()
        page.goto(f"{office.url}/help")
        page.locator("[name=story]").fill(STORY)
        page.locator("#request button").click()
        expect(page.locator("#receipt")).to_be_visible()
        page.wait_for_load_state()
        with page.expect_request(lambda request: request.method == "POST"):
            page.reload()  # sends the form again, as Back and "Resend" do
        expect(page.locator("[name=story]")).to_have_value("")
        expect(page.locator("#receipt")).to_have_count(0)


def test_director_reports_in_four_taps_and_sees_the_acknowledgement(browsers, profile):
    """``effort.sum`` is (clicks, fields filled in); each counts as one tap."""
    with (
        browsers.open_in_profile(profile, "organiser") as page,
        browsers.open_in_profile(profile, "coordinator") as desk,
    ):
        page.goto("/")
        effort = Effort(page)
        effort.press("main a[href='/desk/incidents/new']")
        effort.press("[name=dangers][value=minor]")
        effort.type("[name=what]", "A child was beaten")
        effort.press(
            page.get_by_role("button", name=profile.translate("上报", "Send report"), exact=True)
        )
        expect(page.locator("main")).to_contain_text(
            profile.translate("尚未开通短信", "SMS is not set up")
        )
        expect(page.locator("main")).not_to_contain_text(profile.translate("企业微信", "WeCom"))
        expect(page.locator("main dd").first).to_contain_text(
            profile.translate("尚未确认", "Not yet")
        )
        assert "beaten" not in page.content()
        assert sum(effort.sum) == 4
        assert page_checks.layout(page) == []

        open_office_page(desk, "/desk/incidents")
        desk.locator(".alert-danger a").first.click()
        expect(desk.locator("main")).to_contain_text("A child was beaten")
        assert page_checks.layout(desk) == []
        desk.get_by_role(
            "button", name=profile.translate("已知悉", "Acknowledge"), exact=True
        ).click()
        open_more(desk).locator("a[href$='/report']").click()
        desk.locator("[name=reason]").fill("For the city")
        with desk.expect_download() as download:
            desk.get_by_role("button", name="Word").click()
        assert download.value.suggested_filename == profile.translate(
            "情况报告.docx", "report.docx"
        )

        page.reload()
        expect(page.locator("main dd").first).to_contain_text(
            profile.translate("已知悉", "Acknowledged")
        )
