"""A coordinator asks the organisations below for a figure, and records one answer by phone."""

import pytest
from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.profiles import BrowserProfile


def test_a_coordinator_asks_for_a_table_and_sees_the_sum(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    words = profile.translate
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/desk/office-notices/new")
        page.locator("#f-title").fill("Reading rooms")
        page.locator("#f-due").fill("2099-01-01")
        page.locator("#f-columns > summary").click()
        page.locator("[name='columns.0.name']").fill("Books")
        page.locator("[name='columns.0.kind']").select_option("number")
        page.get_by_role("button", name=words("发通知", "Send notice")).click()

        rows = page.locator("#recipients tbody tr")
        rows.filter(has_text=words("没有妇联干部账号", "No coordinator")).first.get_by_role(
            "link", name=words("代录报送", "Record their answer")
        ).click()
        page.get_by_label("Books").fill("1.2万")
        assert page_checks.layout(page) == []
        page.get_by_role("button", name=words("报送", "Send answer"), exact=True).click()
        expect(page.locator("#sent")).to_contain_text("12,000")

        page.goto("/desk/office-notices")
        page.get_by_role("link", name="Reading rooms").first.click()
        expect(rows.first).to_contain_text("12,000")


@pytest.mark.needs_script
def test_attaching_the_table_of_hours_keeps_what_was_typed(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    words = profile.translate
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/desk/office-notices/new")
        page.locator("#f-title").fill("Events and hours")
        page.locator("#f-due").fill("2099-01-01")
        page.locator("#f-columns > summary").click()
        page.locator("[name='columns.0.name']").fill("Guests")
        page.locator("[name='columns.0.kind']").select_option("number")
        for name in ("has_many_rows", "needs_file"):
            page.locator(f"[name={name}]").evaluate("box => { box.checked = true; }")
        page.get_by_role("button", name=words("发通知", "Send notice")).click()
        page.get_by_role("link", name=words("代录报送", "Record their answer")).first.click()
        cells = page.locator("[name^='rows.']")
        cells.first.fill("12")
        first_added = page.locator(f"[name='rows.{cells.count()}.0']")
        page.get_by_role("button", name=words("增加行", "Add rows")).click()
        first_added.fill("34")

        page.get_by_role("link", name=words("附上时长统计表", "Attach the table of hours")).click()
        page.get_by_role("button", name=words("附上此表", "Attach this table")).click()

        expect(page.locator("[name=is_attached]")).to_be_checked()
        expect(first_added).to_be_visible()
        expect(first_added).to_have_value("34")
        expect(cells.first).to_have_value("12")
