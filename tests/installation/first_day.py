"""An office's first activity, in a browser: from the set-up link to a volunteer's hours."""

from datetime import date, timedelta
from random import Random
from uuid import uuid4

from playwright.sync_api import expect

from deploy.county.people import identity_number
from deploy.county.waiting import wait_for
from tests.browser import camera_frames
from tests.browser.browser_sessions import reload_until
from tests.browser.effort import Effort
from tests.browser.registration_steps import register
from tests.browser.sample_office import PASSWORD

TITLE = "敬老院包粽子"
ADMINISTRATOR, VOLUNTEER = "13857300001", "13857300002"
_FETCH = """async ([method, path, headers, body]) => {
  const options = {method, headers, body: body && JSON.stringify(body)};
  const response = await fetch(`/api/v1/${path}`, options);
  return [response.status, await response.json()];
}"""


def new_page(browser, url):
    context = browser.new_context(base_url=url, locale="zh-CN")
    context.set_default_timeout(60_000)
    return context.new_page()


def api(page, method, path, body=None, token=None):
    """Call the API from inside the browser, which alone is on the test network."""
    headers = {"Content-Type": "application/json", "Idempotency-Key": uuid4().hex}
    headers |= {"Authorization": f"Bearer {token}"} if token else {}
    status, answer = page.evaluate(_FETCH, [method, path, headers, body])
    assert status < 300, answer
    return answer


def access_token(page, phone):
    return api(page, "POST", "sessions", {"phone": phone, "password": PASSWORD})["access_token"]


def set_up_office(page, link):
    page.goto(link)
    values = {"federation": "海宁市妇联", "code": "330481", "name": "王丽", "phone": ADMINISTRATOR}
    values |= {"birth_date": "1979-03-08", "password": PASSWORD, "password_again": PASSWORD}
    for name, value in values.items():
        page.fill(f"#f-{name}", value)
    page.select_option("#f-level", "county")
    page.check("input[name=is_cadre][value=false]")
    page.select_option("#f-sex", "female")
    page.check("#f-consent_version")
    page.get_by_role("button", name="创建并登录").click()
    page.wait_for_url("**/office")
    reload_until(page, "/office", "发布第一个活动", seconds=60)


def publish(page, start, title=TITLE):
    """Publish an activity as the administrator, and return its shift's id."""
    token = access_token(page, ADMINISTRATOR)
    shift = {"start": start.isoformat(), "end": (start + timedelta(hours=2)).isoformat()}
    body = {
        "title": title,
        "kind": "助老",
        "description": "陪老人包粽子、聊天。",
        "risks": "无特殊风险",
        "address": "许村镇敬老院",
        "organisation_id": api(page, "GET", "volunteers/me", token=token)["organisation_id"],
        "shifts": [shift | {"roles": [{"name": "队员", "places": 20}]}],
    }
    draft = api(page, "POST", "activities", body, token)
    activity = api(page, "POST", f"activities/{draft['activity_id']}/publish", token=token)
    return activity["shifts"][0]["shift_id"]


def download_secrets(page):
    token = access_token(page, ADMINISTRATOR)
    return api(page, "POST", "checklist/secrets-file", {"password": PASSWORD}, token)["content"]


def send_test_sms(page):
    page.goto("/office/settings/sending")
    page.get_by_role("button", name="给自己发测试短信").click()
    page.wait_for_load_state()
    return page.locator("main").inner_text()


def listed_shifts(page):
    activities = api(page, "GET", "activities", token=access_token(page, VOLUNTEER))["items"]
    return {shift["shift_id"] for activity in activities for shift in activity["shifts"]}


def sign_in(page, phone=VOLUNTEER):
    """Sign in, in place of any earlier session."""
    page.context.clear_cookies()
    page.goto("/sign-in")
    page.fill("main [name=phone]", phone)
    page.fill("main [name=password]", PASSWORD)
    page.press("main [name=password]", "Enter")
    page.wait_for_url(lambda url: "/sign-in" not in url)


def register_and_sign_up(page, name="沈秀英", phone=VOLUNTEER, title=TITLE):
    page.goto("/register")
    number = identity_number("330481", date(1962, 5, 4), "female", Random(phone))
    register(Effort(page), name, number, phone, label="海宁市妇联")
    expect(page.get_by_role("status")).to_contain_text("注册成功")

    def is_offered():  # once the activities service knows her
        page.goto("/")
        page.get_by_role("link", name=title).first.click()
        return page.locator("main").get_by_role("button", name="报名").count()

    wait_for(is_offered, "the sign-up button")
    page.locator("main").get_by_role("button", name="报名").click()
    expect(page.locator("main .badge").first).to_have_text("已通过")


def scan(page, screen, shift_id, action):
    """Photograph the QR code on the organiser's screen, open it and press ``action``."""
    screen.goto(f"/onsite/{shift_id}/screen")
    camera = new_page(page.context.browser, None)
    camera_frames.load_reader(camera)
    address = camera_frames.read(
        camera, camera_frames.photograph_element(screen.locator("[data-picture]"))
    )
    camera.context.close()
    page.goto(address)
    page.locator("main").get_by_role("button", name=action).click()
    expect(page.locator("h1")).to_have_text(f"您已{action}")
    return address
