"""Forms that a saturated service refuses are sent again, unchanged.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_as(user)`` opens a page
signed in as that user.
"""

import os
import signal
import socket
from contextlib import contextmanager, suppress
from datetime import timedelta

import requests
from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser.organiser_steps import assert_layout, publish_starting_soon


@contextmanager
def overloaded(office):
    """Pause the activities service and exceed the 400 requests that nginx lets wait for it."""
    stack = office.live_system.stack
    group = stack.process("activities.web").pid
    health = f"{office.url}/activities/healthz"

    def is_refused():
        with suppress(requests.Timeout):  # then this request has taken a place too
            return requests.get(health, timeout=1).status_code == 503
        return False

    os.killpg(group, signal.SIGSTOP)
    try:
        for _ in range(410):
            with socket.create_connection(("127.0.0.1", stack.run.ports["nginx"])) as client:
                client.sendall(b"GET /activities/healthz HTTP/1.1\r\nHost: here\r\n\r\n")
        # The browser's open connection would overtake those that nginx has yet to accept.
        wait_for(is_refused, "a full queue")
        yield
    finally:
        os.killpg(group, signal.SIGCONT)
        wait_for(lambda: requests.get(health, timeout=30).ok, "room")


def submit_during_overload(page, office, message):
    """Submit the form; expect a 503 with Retry-After of 2 seconds, and ``message`` on the page."""
    with overloaded(office):
        with page.expect_response(lambda response: response.request.method == "POST") as refused:
            page.locator("main form button").first.click()
        assert (refused.value.status, refused.value.headers["retry-after"]) == (503, "2")
        expect(page.locator("#resend")).to_contain_text(message)


def test_a_sign_up_and_a_check_in_are_resent_automatically(browsers, office):
    activity = office.publish("高峰报名", begins=timedelta(minutes=10), lasts=timedelta(hours=2))
    shift_id, person = activity["shifts"][0]["shift_id"], office.register_volunteer()
    form = {"emergency_contact": "off", "questions": [{"text": "特长", "required": True}]}
    path = f"/api/v1/activities/{activity['activity_id']}/sign-up-form"
    office.client.send_ok("PUT", path, form, token=office.organiser.token)
    with browsers.open_as(person, is_new=True) as page:
        bodies = []
        page.on("request", lambda sent: sent.post_data and bodies.append(sent.post_data))
        page.goto(f"/activities/shifts/{shift_id}/form")
        page.get_by_label("特长").fill('急救 & "<b>摄影"')
        submit_during_overload(page, office, "正在自动重试")
        page.wait_for_url("**/my/shifts/*")
        assert len(bodies) > 1
        assert len(set(bodies)) == 1
        assert page.evaluate("sessionStorage.getItem('pending-form')") is None
        answers = office.get(f"sign-ups/{page.url.rpartition('/')[2]}/answers", person)
        assert '急救 & "<b>摄影"' in str(answers)

        page.goto(office.code(shift_id)["url"])
        office.advance_clock(minutes=2)
        submit_during_overload(page, office, "请留在现场")
        expect(page.get_by_role("alert")).to_contain_text("签到码已过期", timeout=20_000)
        expect(page.locator("#resend")).to_have_count(0)


def test_without_javascript_reloading_resends_a_check_out(browsers, office):
    activity, _, [person] = publish_starting_soon(office, "高峰签退", office.register_volunteer())
    shift_id = activity["shifts"][0]["shift_id"]
    office.post(
        "check-ins", {"shift_id": shift_id, "digits": office.code(shift_id)["digits"]}, person
    )
    office.advance_clock(minutes=30)
    with browsers.open_as(person, language="en", script=False) as page:
        page.goto("/c")
        page.locator("#f-digits").fill(office.code(shift_id)["digits"])
        submit_during_overload(page, office, "Reload this page")
        assert_layout(page)
        page.reload()
        expect(page.locator("h1")).to_have_text("You've checked out")
