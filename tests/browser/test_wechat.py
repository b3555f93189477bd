"""A volunteer in WeChat's browser, at 390 px in large text, against the imitation of WeChat."""

import re
from datetime import timedelta

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, set_preferences
from tests.browser.effort import Effort
from tests.browser.sample_office import SampleOffice
from tests.support import wechat as mock

PAGE = "/office/settings/sending"


def test_volunteer_links_once_then_signs_up_in_two_taps_and_checks_in_with_one(
    browsers: Browsers, office: SampleOffice, live_wechat: mock.WeChat
) -> None:
    person = office.register_volunteer()
    activity = office.publish("河边捡垃圾", begins=timedelta(minutes=10), lasts=timedelta(hours=1))
    with browsers.open_as("administrator") as settings:
        settings.goto(PAGE)
        card = settings.locator("#wechat")
        card.get_by_text("填写设置").click()
        card.locator("[name=appid]").fill(mock.APP_ID)
        card.locator("[name=secret]").fill(mock.SECRET)
        card.get_by_role("button", name="保存微信设置").click()
        expect(settings.locator("#wechat")).to_contain_text("已开通")
    office.settle()

    with browsers.context(user_agent=mock.user_agent("mei")) as context:
        page = context.new_page()

        def arrive_signed_out(url: str) -> Effort:
            context.clear_cookies()
            set_preferences(context, office.url, "zh", large=True)
            page.goto(url)
            return Effort(page)

        linking = arrive_signed_out("/sign-in")
        linking.type("[name=phone]", person.phone)
        linking.type("[name=password]", person.password)
        linking.press(page.locator("main").get_by_role("button", name="登录", exact=True))
        expect(page.locator("h1")).to_have_text("绑定微信")
        assert page_checks.layout(page) == []
        linking.press(page.get_by_role("button", name="绑定微信"))
        expect(page.locator("body")).to_contain_text("已绑定微信")
        assert linking.sum == (2, 2)

        signing_up = arrive_signed_out(f"/activities/{activity['activity_id']}")
        signing_up.press(page.locator("main a[href^='/sign-in']"))
        signing_up.press(page.get_by_role("button", name=re.compile("报名")))
        expect(page).to_have_url(re.compile("/my/shifts/"))
        assert signing_up.sum == (2, 0)

        checking_in = arrive_signed_out(office.code(activity["shifts"][0]["shift_id"])["url"])
        checking_in.press(page.locator("main").get_by_role("button", name="签到"))
        expect(page.locator("main")).to_contain_text("您已签到")
        assert checking_in.sum == (1, 0)
