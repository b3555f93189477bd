"""Common tasks of four roles, each with its exact number of clicks and filled-in fields.

A change that makes a task longer fails here.

``user`` is an ``Effort``, which acts on the page and counts. ``user.sum`` is (clicks, fields filled
in), so (11, 7) means 11 clicks and 7 fields. The pages are in Chinese.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call. ``browsers.open_as(user)`` opens a page signed in as that user.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from datetime import date, timedelta
from pathlib import Path
from random import Random

import pytest
from playwright.sync_api import Browser, Page, expect

from deploy.county.people import identity_number
from deploy.county.waiting import wait_for
from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.effort import Effort
from tests.browser.migration_steps import move_in, move_out
from tests.browser.organiser_steps import publish_starting_soon
from tests.browser.profiles import DESKTOP
from tests.browser.registration_steps import register_for_activity
from tests.browser.sample_office import PASSWORD, SampleOffice
from tests.browser.scenario_check_in_and_out_helpers import publish_open_activity
from tests.support.moments import AT_START


def test_a_volunteer_registers_serves_and_gets_a_certificate(
    browsers: Browsers, office: SampleOffice
) -> None:
    activity = publish_open_activity(office, 99)
    with browsers.open_as() as page:
        user = Effort(page)
        page.goto("/")
        user.type("#f-q", activity["title"])
        user.press("main form[role=search] button")
        user.press(page.get_by_role("link", name=activity["title"]))
        user.press("main a[href^='/register']")
        _register(user, "沈秀英", date(1962, 5, 4), "13915759999")
        expect(page.locator("main .badge").first).to_have_text("已通过")
        for step in ("签到", "签退"):
            user.press("a[href='/c']:visible")
            digits = office.code(activity["shifts"][0]["shift_id"])["digits"]
            user.type("main input[name=digits]", digits)
            user.press(page.locator("main").get_by_role("button", name=step))
            expect(page.locator("h1")).to_have_text(f"您已{step}")
            office.advance_clock(minutes=30)
        reload_until(page, "/hours", activity["title"])
        user.press(page.get_by_role("link", name="开具证明"))
        user.press(page.get_by_role("button", name="开具证明"))
        expect(page.get_by_role("link", name="下载 PDF")).to_be_visible()
    assert user.sum == (11, 7)


def test_a_newcomer_gets_a_place_from_a_shared_link_in_large_text(
    browsers: Browsers, office: SampleOffice
) -> None:
    activity = publish_open_activity(office, 98)
    with browsers.open_as() as page:
        user = Effort(page)
        page.goto(f"/activities/{activity['activity_id']}?size=large")
        user.press("main a[href^='/register']")
        _register(user, "沈桂花", date(1963, 6, 5), "13915759998")
        expect(page.locator("main .badge").first).to_have_text("已通过")
        expect(page.locator("h1")).to_have_text(activity["title"])
    assert user.sum == (3, 4)


def _register(user: Effort, name: str, born: date, phone: str) -> None:
    number = identity_number("330603", born, "female", Random(7))
    register_for_activity(user, name, number, phone)


def _publish_one_shift(page: Page, office: SampleOffice, button: str) -> Effort:
    """Publish from Today, on a form that fits the screen. The end follows the start."""
    user = Effort(page)
    page.goto("/office")
    user.press("main a[href='/organise/new']:visible")
    publish = page.get_by_role("button", name=button, exact=True)
    for part in (page.locator("#f-title"), publish):
        expect(part).to_be_in_viewport(ratio=1)
    last_row = page.locator("#settings-more").bounding_box()
    assert last_row["y"] + last_row["height"] <= page.locator(".form-footer").bounding_box()["y"]
    user.type("#f-title", "敬老院包饺子")
    user.type("[name='shifts.0.day']", f"{office.clock.now() + timedelta(days=20):%Y-%m-%d}")
    user.type("[name='shifts.0.start']", "14:00")
    user.type("[name='shifts.0.roles.0.places']", "12")
    user.type("#f-address", "青禾镇敬老院")
    expect(page.locator("#f-nature-service")).to_be_checked()
    user.press(publish)
    expect(page.get_by_role("status").first).to_contain_text("已发布")
    expect(page.locator("main")).to_contain_text("14:00–16:00")
    return user


def test_an_organiser_publishes_one_shift_on_one_phone_screen(
    browsers: Browsers, office: SampleOffice
) -> None:
    """The title suggests its nature, and the risks are those of her last activity."""
    with browsers.open_as("organiser") as page:
        assert _publish_one_shift(page, office, "发布").sum == (2, 5)


def test_a_first_publication_takes_no_more_steps(browsers: Browsers, office: SampleOffice) -> None:
    """The button states that there are no risks, until the organiser names one."""
    newcomer = office.register_volunteer()
    grant = {
        "volunteer_id": newcomer.volunteer_id,
        "role": "organiser",
        "organisation_id": newcomer.organisation_id,
    }
    office.post("grants", grant, office.people["administrator"])
    with browsers.open_as(newcomer) as page:
        page.goto("/organise/new")
        page.locator("#f-risks").fill("河边湿滑")
        expect(page.get_by_role("button", name="发布", exact=True)).to_be_visible()
        expect(page.locator("#f-bodily_risk")).to_be_visible()
        assert _publish_one_shift(page, office, "无特殊风险，发布").sum == (2, 5)
        expect(page.locator("main .details")).to_contain_text("无特殊风险")


def test_an_organiser_plans_eight_weeks_with_two_roles(browsers: Browsers) -> None:
    """Publishing creates the first week, and one confirmation adds the other seven."""
    with browsers.open_as("organiser") as page:
        user = Effort(page)
        page.goto("/office")
        user.press("main a[href='/organise/new']:visible")
        user.type("#f-title", "周末爱心早餐")
        user.press("#f-nature-service")
        user.type("#f-address", "青禾镇暖心驿站")
        user.press("#settings-more > summary")
        user.press("button[value='add_role:0']")
        user.type("[name='shifts.0.roles.0.name']", "做早餐")
        user.type("[name='shifts.0.roles.1.name']", "送早餐")
        user.type("[name='shifts.0.roles.1.places']", "4")
        user.choose("#f-weeks", label="连续 8 周")
        user.press(page.get_by_role("button", name="发布", exact=True))
        user.press(page.get_by_role("button", name="确认创建"))
        expect(page.get_by_role("status").first).to_contain_text("已创建：7次")
        expect(page.locator("main .item .badge-success")).to_have_count(7)
    assert user.sum == (6, 6)


def test_a_coordinator_sees_last_months_volunteers_of_a_town(browsers: Browsers) -> None:
    with browsers.open_as("coordinator", width=DESKTOP) as page:
        user = Effort(page)
        page.goto("/office")
        user.press(page.locator(".office-menu").get_by_role("link", name="志愿者"))
        user.press(page.get_by_role("link", name="上月参加服务"))
        page.wait_for_url("**/office/people?*")
        town = page.locator("#f-organisation_id option", has_text="青禾镇妇联")
        with page.expect_navigation():
            user.choose("#f-organisation_id", value=town.get_attribute("value"))
        expect(page.locator("#f-organisation_id :checked")).to_have_text("青禾镇妇联")
        applied = ["统计期间：上月", "期间内参加服务：是"]
        expect(page.locator(".filters a.chip.on")).to_contain_text(applied)
    assert user.sum == (2, 1)


def test_a_coordinator_corrects_an_hour(browsers: Browsers, office: SampleOffice) -> None:
    activity, rows, [volunteer, _] = publish_starting_soon(office, "整理旧衣")
    office.call(activity, "in", rows)
    office.advance_clock(hours=2)
    office.call(activity, "out", rows)
    with browsers.open_as("coordinator", width=DESKTOP) as page:
        reload_until(page, f"/hours/people/{volunteer.volunteer_id}", activity["title"])
        user = Effort(page)
        page.goto("/office")
        user.find(volunteer.number)
        user.press(page.locator("main").get_by_role("link", name=volunteer.name))
        user.press("main a[href^='/office/hours/lines/']")
        checked_in = page.locator("#f-check_in_at").input_value()
        user.type(
            "#f-check_out_at",
            f"{checked_in[:11]}{int(checked_in[11:13]) + 1:02d}{checked_in[13:16]}",
        )
        user.type("#f-reason", "她提前走了")
        user.press(page.get_by_role("button", name="更正", exact=True))
        expect(page.get_by_role("status")).to_contain_text("已更正")
    assert user.sum == (4, 3)


def test_a_coordinator_changes_the_leader_of_a_team(
    browsers: Browsers, office: SampleOffice
) -> None:
    body = {"name": "换队长的服务队", "organisation_id": office.organiser.organisation_id}
    old, new = office.register_volunteer(), office.register_volunteer()
    team = office.post("teams", {**body, "leader_ids": [old.volunteer_id]}, office.coordinator)
    path = f"/api/v1/teams/{team['team_id']}/members/{new.volunteer_id}"
    office.client.send_ok("PUT", path, token=office.coordinator.token)
    with browsers.open_as("coordinator", width=DESKTOP) as page:
        user = Effort(page)
        page.goto("/office")
        user.find("换队长")
        user.press(page.locator("main").get_by_role("link", name=body["name"]))
        user.press(page.get_by_role("button", name=f"设为队长: {new.name}"))
        user.press(page.get_by_role("button", name=f"取消队长: {old.name}"))
        expect(page.locator("main tbody tr", has_text="队长").locator(".badge")).to_have_count(1)
    assert user.sum == (4, 1)


@pytest.fixture
def setup_link(tmp_path: Path) -> Iterator[str]:
    """Start an empty installation with ``kindhours run --setup``; yield the link it prints."""
    command = [sys.executable, "-m", "deploy.cli", "run", "--setup", AT_START]
    environment = {**os.environ, "KINDHOURS_DATA": str(tmp_path)}
    with subprocess.Popen(command, env=environment, stdout=subprocess.PIPE, text=True) as run:
        try:
            yield next(line.strip() for line in run.stdout if "/setup?token=" in line)
        finally:
            run.terminate()
            run.communicate()


def _set_up(page: Page, link: str) -> None:
    """Create the federation and its first administrator on the set-up page."""
    page.goto(link)
    values = {"federation": "海宁市妇联", "code": "330481", "name": "王丽", "phone": "13857300001"}
    values |= {"birth_date": "1979-03-08", "password": PASSWORD, "password_again": PASSWORD}
    for name, value in values.items():
        page.fill(f"#f-{name}", value)
    page.select_option("#f-level", "county")
    page.check("input[name=is_cadre][value=false]")
    page.select_option("#f-sex", "female")
    page.check("#f-consent_version")
    page.get_by_role("button", name="创建并登录").click()
    page.wait_for_url("**/office")
    reload_until(page, "/office", "发布第一个活动")


@pytest.mark.release
def test_an_administrator_sets_up_a_new_installation(
    setup_link: str, chromium: Browser, tmp_path: Path
) -> None:
    """From an empty installation to the first activity, by the set-up checklist.

    Then ``move_in`` imports an office's existing workbooks and ``move_out`` exports the data again.
    Neither they, the secrets nor the first set-up form count towards ``user.sum``.
    """
    url = setup_link.partition("/setup")[0]
    context = chromium.new_context(base_url=url, viewport={"width": DESKTOP, "height": 900})
    context.add_cookies([{"name": "language", "value": "zh", "url": url}])
    page = context.new_page()
    _set_up(page, setup_link)
    user = Effort(page)
    _enter_office_details(user)
    _invite_colleague(user, chromium)
    for _ in ("volunteers", "earlier hours"):  # imported below
        user.press(page.locator("#first-day").get_by_role("button", name="跳过"))
        page.wait_for_load_state()
    _set_certificate_signer(user)
    _open_next_step(user)
    user.type("[name=title]", "敬老院包粽子")
    user.press("#f-nature-service")
    user.type("[name=address]", "许村镇敬老院")
    user.press(page.get_by_role("button", name="无特殊风险，发布"))
    expect(page.get_by_role("status")).to_contain_text("已发布")

    _save_secrets(page)

    def is_checklist_gone() -> bool:  # the hours service learns of the activity later
        return page.goto("/office").ok and page.locator("#first-day").count() == 0

    wait_for(is_checklist_gone, "the end of the checklist")
    move_in(page, url, chromium)
    move_out(page, url, tmp_path / "exported")
    context.close()
    assert user.sum == (14, 9)


def _save_secrets(page: Page) -> None:
    page.goto("/office")
    url = page.locator("#first-day a.btn[href$='/secrets']").get_attribute("href")
    reload_until(page, url, "您的登录密码", seconds=90)  # `watch` prepares the file
    page.fill("#f-password", PASSWORD)
    with page.expect_download() as download:
        page.get_by_role("button", name="下载密钥文件").click()
    assert b"sealed-1" in download.value.path().read_bytes()
    page.get_by_text("我已保存密钥").click()
    page.get_by_role("button", name="确认已保存").click()
    page.wait_for_url("**/office")


def _open_next_step(user: Effort) -> None:
    """Open the first unfinished step of the set-up checklist."""
    expect(user.page.locator("#first-day")).to_be_visible()
    user.press("#first-day a.btn")


def _submit_step(user: Effort, page: Page) -> None:
    """Submit a step's form, which returns to the checklist."""
    user.press(page.locator("main form button[type=submit]:not([tabindex])").last)
    expect(page.get_by_role("status")).to_be_visible()


def _enter_office_details(user: Effort) -> None:
    _open_next_step(user)
    user.type("#f-contact", "水月亭西路336号")
    _submit_step(user, user.page)
    _open_next_step(user)
    user.type("#f-rows", "许村镇妇联\n  永福村妇联\n长安镇妇联\n市人民医院妇委会，单位")
    _submit_step(user, user.page)


def _invite_colleague(user: Effort, chromium: Browser) -> None:
    """Invite a town's coordinator, who registers in a browser of her own."""
    page = user.page
    _open_next_step(user)
    user.choose("#f-role", value="coordinator")
    user.choose("#f-organisation_id", label="　许村镇妇联")
    user.press(page.get_by_role("button", name="生成链接和二维码"))
    with chromium.new_context(locale="zh-CN") as context:
        colleague = context.new_page()
        colleague.goto(page.locator("#invitation-link").inner_text())
        number = identity_number("330481", date(1985, 9, 9), "female", Random(8))
        values = {"name": "沈芳", "identity.number": number, "phone": "13857300002"}
        for name, value in (values | {"password": PASSWORD, "password_again": PASSWORD}).items():
            colleague.fill(f"[name='{name}']", value)
        colleague.check("[name=consent_version]")
        colleague.get_by_role("button", name="注册并接受邀请").click()
        colleague.wait_for_url("**/office")
    user.press(page.get_by_role("link", name="完成", exact=True))


def _set_certificate_signer(user: Effort) -> None:
    _open_next_step(user)
    for name, text in {"responsible": "王丽", "handler": "沈芳", "contact": "87291234"}.items():
        user.type(f"#f-{name}", text)
    user.press(user.page.get_by_role("button", name="保存"))
