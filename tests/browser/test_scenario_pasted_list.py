"""An organiser takes a WeChat 接龙 to credited hours in at most ten steps."""

import re
from datetime import timedelta

from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser.browser_sessions import Browsers
from tests.browser.effort import Effort
from tests.browser.organiser_steps import assert_layout
from tests.browser.sample_office import SampleOffice


def test_pasted_list_becomes_credited_hours(browsers: Browsers, office: SampleOffice) -> None:
    """One woman is registered, and two are new to the office."""
    known = office.register_volunteer()
    activity = office.publish("接龙到时长", begins=timedelta(minutes=2), lasts=timedelta(hours=3))
    text = f"#接龙\n巡河\n\n1. {known.name} {known.phone}\n2. 闵秀琴 晚到\n3. 裘爱娣 13900004321"
    with browsers.open_as("coordinator") as page:
        page.goto(f"/onsite/{activity['shifts'][0]['shift_id']}")
        effort = Effort(page)
        effort.type("#f-text", text)
        effort.press("#box button")
        assert_layout(page)
        effort.press("#rows .action-bar button")
        effort.press("form[action$='/everyone'] button")
        expect(page.locator(".tick.here")).to_have_count(3)
        assert_layout(page)
        office.advance_clock(hours=2)
        office.settle()
        page.reload()
        effort.press(page.get_by_role("link", name="结束活动"))
        expect(page.locator("#total")).to_contain_text(re.compile("3人"))
        effort.press(page.get_by_role("button", name="结束并记录时长"))
        assert sum(effort.sum) == 6
    sign_ups = office.live_system.county.databases.activities["sign_ups"]
    credited = {"activity_id": activity["activity_id"], "intervals.credited": {"$gt": 100}}
    wait_for(lambda: sign_ups.count_documents(credited) == 3, "the credited hours")
