"""From a directory search to an invitation accepted in one tap, across three services.

On the Chinese pages, a coordinator finds a volunteer, sends her a message and invites her to an
activity. She accepts from her inbox and has a place.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_as(user)`` opens a page
signed in as that user.
"""

from datetime import timedelta

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import reload_until
from tests.browser.office_steps import open_more, reveal_action


def test_a_directory_result_is_messaged_and_invited(browsers, office):
    volunteer = office.register_volunteer()
    number = office.get("volunteers/me", volunteer)["number"]
    office.publish("河道巡护", begins=timedelta(days=3), lasts=timedelta(hours=2))
    office.settle()
    with browsers.open_as("coordinator") as page:
        page.goto(f"/office/people?q={number}&period=this_year")
        assert page_checks.layout(page) == []
        expect(page.locator("main tbody tr")).to_have_count(1)
        assert page.locator("main tbody tr").bounding_box()["height"] < 100, "at most three lines"
        open_more(page).get_by_role("link", name="给全部1人发消息").click()
        page.get_by_label("标题").fill("Welcome")
        page.get_by_label("内容").fill("An invitation will follow.")
        page.get_by_role("button", name="发送").click()
        expect(page.get_by_role("status").first).to_contain_text("消息已发给1人")
        page.locator("main tbody").get_by_role("checkbox").check()
        reveal_action(page, "邀请参加活动", ".bulk").click()
        page.get_by_role("button", name="河道巡护").click()
        assert page_checks.layout(page) == []
        page.get_by_role("button", name="发出邀请").click()
        expect(page.get_by_role("status").first).to_contain_text("已邀请1人")
    with browsers.open_as(volunteer) as page:
        reload_until(page, "/messages", "通知：Welcome")
        reload_until(page, "/messages", "活动邀请：河道巡护")
        page.get_by_role("link", name="活动邀请：河道巡护").click()
        assert page_checks.layout(page) == []
        page.get_by_role("button", name="接受邀请").click()
        expect(page.locator("main .badge").first).to_have_text("已通过")
