"""An organiser records yesterday's activity from its 接龙, and a coordinator approves it."""

from datetime import timedelta

from playwright.sync_api import expect

from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.effort import Effort
from tests.browser.organiser_steps import assert_layout
from tests.browser.sample_history import picture
from tests.browser.sample_office import ZONE, SampleOffice


def test_a_pasted_group_note_becomes_hours(browsers: Browsers, office: SampleOffice):
    known = office.register_volunteer()
    title = "社区义诊"
    yesterday = office.clock.now().astimezone(ZONE) - timedelta(days=1)
    sheet = {"name": "sheet.png", "mimeType": "image/png", "buffer": picture()}
    with browsers.open_as("organiser") as page:
        user = Effort(page)
        page.goto("/organise/held")
        heading = f"#接龙\n{yesterday.month}月{yesterday.day}日 9:00-11:00 {title}"
        user.type("#f-people", f"{heading}\n\n1. {known.name} {known.phone}\n2. 郦素珍")
        expect(page.locator("#adults")).to_contain_text("郦素珍")
        expect(page.locator("#f-title")).to_have_value(title)
        page.set_input_files("#f-sheet", sheet)
        expect(page.locator("#sheet-photos img")).to_have_count(1)
        assert_layout(page)
        user.press(page.get_by_role("button", name="保存"))
        expect(page.locator(".mark.pending")).to_have_count(2)
        link = page.locator("#batches a")
        expect(link).to_be_visible(timeout=30_000)
        batch_url = link.get_attribute("href")
        assert user.sum == (1, 1)
    with browsers.open_as("coordinator") as page:
        reload_until(page, batch_url, title)
        expect(page.locator("#proof img")).to_be_visible()
        assert_layout(page)
        page.get_by_role("button", name="通过并计入时长").click()
        expect(page.locator("main .badge").first).to_have_text("已通过")
    assert office.get("hours/me", known)["minutes"] == 120


def test_the_form_says_what_a_class_will_count_as(browsers: Browsers, office: SampleOffice):
    today = office.clock.now().astimezone(ZONE).date()
    with browsers.open_as("organiser") as page:
        page.goto("/organise/held")
        page.locator("#f-title").fill("月嫂技能班")
        expect(page.locator("#f-nature-class")).to_be_checked()
        page.locator("#f-day").fill(str(today - timedelta(days=4)))
        page.locator("#f-last_day").fill(str(today - timedelta(days=2)))
        page.get_by_label("参训人数").fill("40")
        expect(page.locator("#will-count")).to_contain_text("培训1期（3天），参训40人次")
        assert_layout(page)

        page.locator("#f-nature-meeting").check()
        page.locator("#f-title").fill("月嫂培训班")
        expect(page.locator("#will-count")).to_contain_text("活动1场，40人次参加")
