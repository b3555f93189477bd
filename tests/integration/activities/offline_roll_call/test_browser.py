"""The day's page in a real browser while the server stops and restarts.

``context`` is an organiser's phone. The day's page stores the roster in the browser and queues taps
(check-ins and check-outs) until they can be sent. The volunteers are named 李000, 李001 and so on,
and ``scenario.row(n)`` is volunteer n's stored sign-up, with the current check-in in ``open``.
"""

import threading
from collections.abc import Iterator
from datetime import UTC, datetime, timedelta
from typing import Any

import pytest
from flask import Flask
from playwright.sync_api import Browser, Page, expect
from werkzeug.serving import BaseWSGIServer, make_server

from services.activities.on_site.offline_roll_call.operations.download import personal_codes
from shared.pages import cookies
from tests.integration.activities.harness import ActivitiesService
from tests.integration.activities.samples import COUNTY, PATHS, shift_id_of
from tests.integration.activities.scenario import OTHER_ORGANISER, ShiftScenario

pytestmark = [pytest.mark.system, pytest.mark.release]

expect.set_options(timeout=15_000)


class Server:
    """The app under http://localhost, which browsers trust with service workers."""

    def __init__(self, app: Flask) -> None:
        self.app, self.port = app, 0
        self.start()

    def start(self) -> None:
        self.server: BaseWSGIServer = make_server("localhost", self.port, self.app, threaded=True)
        self.port = self.server.server_port
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def stop(self) -> None:
        self.server.shutdown()
        self.server.server_close()

    def address(self, path: str) -> str:
        return f"http://localhost:{self.port}{path}"


@pytest.fixture
def server(service: ActivitiesService) -> Iterator[Server]:
    server = Server(service.client.application)
    yield server
    server.stop()


@pytest.fixture
def context(service: ActivitiesService, chromium: Browser, server: Server) -> Iterator[Any]:
    """An organiser's phone, signed in."""
    context = chromium.new_context(
        locale="zh-CN", timezone_id="UTC", viewport={"width": 390, "height": 800}
    )
    context.set_default_timeout(10_000)
    token = service.bearer(OTHER_ORGANISER, [("organiser", PATHS[COUNTY])])["Authorization"]
    context.add_cookies(
        [
            {
                "name": cookies.SESSION,
                "value": token.removeprefix("Bearer "),
                "url": server.address("/"),
            }
        ]
    )
    yield context
    context.close()


def open_(context: Any, url: str) -> Page:
    """Open a page; a script error fails the test."""
    page: Page = context.new_page()
    page.on("pageerror", lambda fault: pytest.fail(str(fault)))
    page.goto(url)
    return page


def test_taps_survive_the_outage_and_a_closed_page(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    scenario = ShiftScenario(service, people=4)
    url = server.address(f"/onsite/{scenario.shift_id}")
    page = open_(context, url)
    expect(page.get_by_text("共 4 人")).to_be_visible()
    expect(page.get_by_text("本页可离线打开")).to_be_visible()
    server.stop()
    page.get_by_role("button", name="签到: 李000").click()
    expect(page.get_by_text("待发送：1")).to_be_visible()
    page.get_by_role("button", name="签到: 李003").click()
    page.get_by_role("button", name="撤销: 李003").click()
    page.close()
    page = open_(context, url)  # served by the service worker
    expect(page.get_by_text("待发送：1")).to_be_visible()
    page.locator("#f-text").fill("李001")
    page.get_by_role("button", name="签到: 李001").click()
    page.locator("#f-text").fill("lichun")
    page.get_by_role("button", name="签到: 李002").click()
    page.get_by_role("button", name="立即发送").click()
    expect(page.get_by_text("现在没有网络")).to_be_visible()
    assert all(row["open"] is None for row in service.sign_ups())
    withdrawn = {"$set": {"status": "withdrawn"}}
    service.store.sign_ups.rows.update_one({"_id": scenario.sign_up_ids[1]}, withdrawn)
    scenario.check_in(scenario.people[2])
    server.start()
    expect(page.get_by_text("全部已发送")).to_be_visible()
    assert scenario.row(0)["open"]["by"] == "offline"
    assert scenario.row(3)["open"] is None
    expect(page.locator(f"#p-{scenario.sign_up_ids[0]}")).to_contain_text("离线点名")
    conflicts = page.locator("[data-conflicts] li")
    expect(conflicts).to_have_count(2)
    expect(conflicts.nth(0)).to_contain_text("已取消报名")
    expect(conflicts.nth(1)).to_contain_text("扫码")
    for _ in range(2):
        conflicts.nth(0).get_by_role("button", name="知道了").click()
    expect(conflicts).to_have_count(0)


def test_phone_deletes_a_roster_that_its_owner_may_no_longer_open(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    scenario = ShiftScenario(service, people=2)
    page = open_(context, server.address(f"/onsite/{scenario.shift_id}"))
    expect(page.get_by_text("本页可离线打开")).to_be_visible()
    assert "李000" in page.evaluate("JSON.stringify(localStorage)")
    token = service.bearer(OTHER_ORGANISER)["Authorization"].removeprefix("Bearer ")
    context.add_cookies([{"name": cookies.SESSION, "value": token, "url": server.address("/")}])
    another_shift = shift_id_of(service.publish_activity())
    assert page.goto(server.address(f"/onsite/{another_shift}")).status == 403
    assert "李000" not in page.evaluate("JSON.stringify(localStorage)")


def test_personal_code_is_recognised_offline(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    scenario = ShiftScenario(service, people=2)
    page = open_(context, server.address(f"/onsite/{scenario.shift_id}"))
    expect(page.get_by_text("共 2 人")).to_be_visible()
    today = service.clock.now.astimezone(service.activity_settings.zone).date()
    code = personal_codes(service.activity_settings).generate(scenario.people[1], today)
    code_hash = page.evaluate("code => OfflineStore.hash(code)", code)
    roster = page.evaluate("shift => OfflineStore.roster(shift)", scenario.shift_id)
    assert [person["id"] for person in roster["people"] if code_hash in person["marks"]] == [
        scenario.sign_up_ids[1]
    ]
    server.stop()
    for _ in range(2):  # a code held before the camera is seen more than once
        page.evaluate("code => QrScanner.onScan(code)", code)
        expect(page.get_by_text("已扫：李001")).to_be_visible()
    expect(page.get_by_text("待发送：1")).to_be_visible()
    server.start()
    expect(page.get_by_text("全部已发送")).to_be_visible()
    assert scenario.row(1)["open"]["by"] == "offline"
    page.evaluate(
        "shift => OfflineStore.taps(shift)"
        ".map(t => (t.state = 'waiting', OfflineStore.put(shift, t)))",
        scenario.shift_id,
    )  # as if the response had been lost
    page.locator("[data-do=send]").evaluate("button => button.click()")
    page.wait_for_function("shift => !OfflineStore.waiting(shift).length", arg=scenario.shift_id)
    assert scenario.row(1)["intervals"] == []


def test_list_is_live_and_a_removed_copy_stays_removed(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    scenario = ShiftScenario(service, people=3)
    page = open_(context, server.address(f"/onsite/{scenario.shift_id}"))
    page.get_by_role("button", name="签到: 李001").click()
    expect(page.get_by_role("button", name="撤销: 李001")).to_be_focused()
    scenario.check_in(scenario.people[0])
    expect(page.locator(".chip [data-count=absent]")).to_have_text("1")
    assert scenario.row(1)["open"]["by"] == "roll_call"
    page.get_by_text("从本机删除名单").click()
    page.get_by_role("button", name="确认删除").click()
    page.reload()
    page.locator("#f-text").fill("李002")
    expect(page.locator(".day-row")).to_have_count(1)
    assert "李00" not in page.evaluate("JSON.stringify(localStorage)")
    server.stop()
    page.get_by_role("button", name="签到: 李002").click()
    expect(page.get_by_text("本次操作未保存")).to_be_visible()
    for _ in range(2):  # the second poll starts only after the page has handled the first
        page.wait_for_event("requestfailed")
    expect(page.get_by_text("本次操作未保存")).to_be_visible()
    server.start()
    assert scenario.row(2)["open"] is None


def test_screen_refreshes_the_code_automatically(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    scenario = ShiftScenario(service, people=1)
    page = open_(context, server.address(f"/onsite/{scenario.shift_id}/screen"))
    first = page.locator("[data-digits]").inner_text()
    scenario.advance(seconds=31)
    expect(page.locator("[data-digits]")).not_to_have_text(first)
    scenario.check_in(scenario.people[0])
    expect(page.locator("[data-count=there]")).to_have_text("1")


def test_copy_has_the_offices_time_and_expires_on_any_page_unless_taps_wait(
    service: ActivitiesService, server: Server, context: Any
) -> None:
    """The shift lasts two hours, and check-out closes an hour later."""
    scenario, now = ShiftScenario(service, people=1), datetime(2030, 1, 1, 0, 14, tzinfo=UTC)
    context.clock.set_fixed_time(now)
    page = open_(context, server.address(f"/onsite/{scenario.shift_id}"))
    expect(page.get_by_text("名单已于 08:14 保存到本机")).to_be_visible()
    tap = f"onsite:{scenario.shift_id}:tap:1"
    page.goto(server.address("/organise"))
    for minutes, state, is_kept in (
        (179, "done", True),
        (181, "waiting", True),
        (181, "done", False),
    ):
        page.evaluate(
            "([key, state]) => localStorage.setItem(key, JSON.stringify({state}))", [tap, state]
        )
        context.clock.set_fixed_time(now + timedelta(minutes=minutes))
        page.reload()
        assert ("李000" in page.evaluate("JSON.stringify(localStorage)")) == is_kept
