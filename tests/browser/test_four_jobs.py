"""Four users' tasks from start to finish, with a limit on the clicks and typed fields of each.

A change that makes a task longer fails here.
"""

import os
import subprocess
import sys
from collections.abc import Iterator
from datetime import date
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
from tests.browser.sample_office import PASSWORD, SampleOffice
from tests.browser.test_scenario_check_in_and_out import publish_open_activity
from tests.moments import AT_START


def test_a_volunteer_registers_serves_and_gets_a_certificate(
    browsers: Browsers, office: SampleOffice
) -> None:
    activity = publish_open_activity(office, 99)
    with browsers.opened() as page:
        her = Effort(page)
        page.goto("/")
        her.type("#q", activity["title"])
        her.press("main form[role=search] button")
        her.press(page.get_by_role("link", name=activity["title"]))
        her.press("main a[href^='/sign-in']")
        her.press("main a[href^='/register']")
        _register(her, office)
        her.press(page.locator("main").get_by_role("button", name="报名"))
        expect(page.locator("main .badge").first).to_have_text("已录取")
        for step in ("签到", "签退"):
            her.press(page.get_by_role("navigation").get_by_role("link", name="签到", exact=True))
            digits = office.code(activity["shifts"][0]["shift_id"])["digits"]
            her.type("main input[name=digits]", digits)
            her.press(page.locator("main").get_by_role("button", name=step))
            expect(page.locator("h1")).to_have_text(f"您已{step}")
            office.advance_clock(minutes=30)
        reload_until(page, "/hours", activity["title"])
        her.press(page.get_by_role("link", name="开具证明"))
        her.press(page.get_by_role("button", name="开具证明"))
        expect(page.get_by_role("link", name="下载 PDF")).to_be_visible()
    assert her.sum == (13, 9)


def _register(her: Effort, office: SampleOffice) -> None:
    her.type("#f-name", "沈秀英")
    her.type(
        "[name='identity.number']", identity_number("330603", date(1962, 5, 4), "female", Random(7))
    )
    her.type("[name=phone]", "13915759999")
    her.choose("#f-organisation_id", value=office.organiser.organisation_id)
    her.type("[name=password]", PASSWORD)
    her.type("[name=password_again]", PASSWORD)
    her.press("[name=consent_version]")
    her.press("main form button[type=submit]:not([tabindex])")
    expect(her.page.get_by_role("status")).to_contain_text("注册成功")


def test_an_organiser_plans_eight_weeks_with_two_roles(browsers: Browsers) -> None:
    with browsers.opened("organiser") as page:
        she = Effort(page)
        page.goto("/office")
        she.press(page.locator(".ways a.part", has_text="活动"))
        she.press("main a[href='/organise/new']")
        for name, text in {
            "title": "周末爱心早餐",
            "kind": "助老",
            "description": "为独居老人做早餐、送早餐。",
            "address": "青禾镇暖心驿站",
            "risks": "无特殊风险",
        }.items():
            she.type(f"[name={name}]", text)
        she.press("button[value='add_role:0']")
        she.type("[name='shifts.0.roles.0.name']", "做早餐")
        she.type("[name='shifts.0.roles.1.name']", "送早餐")
        she.type("[name='shifts.0.roles.1.places']", "4")
        she.choose("#f-weeks", label="连续 8 周")
        she.press(page.get_by_role("button", name="发布", exact=True))
        she.press(page.get_by_role("button", name="确认创建"))
        expect(page.get_by_role("status").first).to_contain_text("已创建：7次")
        expect(page.locator("main ul.rows .badge-success")).to_have_count(7)
    assert she.sum == (5, 9)


def test_a_coordinator_sees_last_months_volunteers_in_two_clicks(browsers: Browsers) -> None:
    with browsers.opened("coordinator", width=DESKTOP) as page:
        she = Effort(page)
        page.goto("/office")
        she.press(page.locator(".ways a.part", has_text="人员"))
        town = page.locator("main tr", has_text="青禾镇妇联")
        she.press(town.get_by_role("link", name="上月参加服务"))
        expect(page.locator("main")).to_contain_text("青禾镇妇联 · 统计期间：上月")
    assert she.sum == (2, 0)


def test_a_coordinator_corrects_an_hour(browsers: Browsers, office: SampleOffice) -> None:
    activity, rows, [her, _] = publish_starting_soon(office, "整理旧衣")
    office.call(activity, "in", rows)
    office.advance_clock(hours=2)
    office.call(activity, "out", rows)
    with browsers.opened("coordinator", width=DESKTOP) as page:
        reload_until(page, f"/hours/people/{her.volunteer_id}", activity["title"])
        she = Effort(page)
        page.goto("/office")
        she.find(her.number)
        she.press(page.locator("main").get_by_role("link", name=her.name))
        she.press("main a[href^='/office/hours/lines/']")
        came = page.locator("#f-check_in_at").input_value()
        she.type("#f-check_out_at", f"{came[:11]}{int(came[11:13]) + 1:02d}{came[13:16]}")
        she.type("#f-reason", "她提前走了")
        she.press(page.get_by_role("button", name="更正", exact=True))
        expect(page.get_by_role("status")).to_contain_text("已更正")
    assert she.sum == (4, 3)


def test_a_coordinator_changes_the_leader_of_a_team(
    browsers: Browsers, office: SampleOffice
) -> None:
    body = {"name": "换队长的服务队", "organisation_id": office.organiser.organisation_id}
    old, new = office.newcomer(), office.newcomer()
    team = office.post("teams", {**body, "leader_ids": [old.volunteer_id]}, office.coordinator)
    path = f"/api/v1/teams/{team['team_id']}/members/{new.volunteer_id}"
    office.client.send_ok("PUT", path, token=office.coordinator.token)
    with browsers.opened("coordinator", width=DESKTOP) as page:
        she = Effort(page)
        page.goto("/office")
        she.find("换队长")
        she.press(page.locator("main").get_by_role("link", name=body["name"]))
        she.press(page.get_by_role("button", name=f"设为队长: {new.name}"))
        she.press(page.get_by_role("button", name=f"取消队长: {old.name}"))
        expect(page.locator("main tbody tr", has_text="队长").locator(".badge")).to_have_count(1)
    assert she.sum == (4, 1)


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
    page.goto(link)
    values = {"federation": "海宁市妇联", "code": "330481", "name": "王丽", "phone": "13857300001"}
    values |= {"birth_date": "1979-03-08", "password": PASSWORD, "password_again": PASSWORD}
    for name, value in values.items():
        page.fill(f"#f-{name}", value)
    page.select_option("#f-level", "county")
    page.select_option("#f-sex", "female")
    page.check("#f-consent_version")
    page.get_by_role("button", name="创建并登录").click()
    page.get_by_role("link", name="进入办公页面").click()
    reload_until(page, "/office", "发布第一个活动")


def test_an_administrator_sets_up_a_new_installation(
    setup_link: str, chromium: Browser, tmp_path: Path
) -> None:
    """From an empty installation to the first activity, then an import and an export."""
    url = setup_link.partition("/setup")[0]
    context = chromium.new_context(base_url=url, viewport={"width": DESKTOP, "height": 900})
    context.add_cookies([{"name": "language", "value": "zh", "url": url}])
    page = context.new_page()
    _set_up(page, setup_link)
    she = Effort(page)
    _enter_office_details(she)
    _appoint_colleague(she)
    _set_certificate_signer(she)
    _open_next_step(she)
    for name, text in {
        "title": "敬老院包粽子",
        "kind": "助老",
        "description": "陪老人包粽子、聊天。",
        "address": "许村镇敬老院",
        "risks": "无特殊风险",
    }.items():
        she.type(f"[name={name}]", text)
    she.press(page.get_by_role("button", name="发布", exact=True))
    expect(page.get_by_role("status")).to_contain_text("已发布")

    def is_checklist_gone() -> bool:  # the hours service shows it, and learns of the activity later
        return page.goto("/office").ok and page.locator("main ol.rows").count() == 0

    wait_for(is_checklist_gone, "the end of the checklist")
    move_in(page, url, chromium)
    move_out(page, url, tmp_path / "exported")
    context.close()
    assert she.sum == (13, 17)


def _open_next_step(she: Effort) -> None:
    """Open the first unfinished step of the set-up checklist."""
    expect(she.page.locator("#first")).to_be_visible()
    she.press("main ol.rows a.btn")


def _submit_step(she: Effort, page: Page) -> None:
    """Submit a step's form, which returns to the checklist."""
    she.press(page.locator("main form button[type=submit]:not([tabindex])").last)
    expect(page.get_by_role("status")).to_be_visible()


def _enter_office_details(she: Effort) -> None:
    _open_next_step(she)
    she.type("#f-contact", "水月亭西路336号")
    _submit_step(she, she.page)
    _open_next_step(she)
    she.type("#f-rows", "许村镇妇联\n  永福村妇联\n长安镇妇联\n市人民医院妇委会，单位")
    _submit_step(she, she.page)


def _appoint_colleague(she: Effort) -> None:
    page = she.page
    town = "许村镇妇联"
    _open_next_step(she)
    she.type("#f-name", "沈芳")
    number = identity_number("330481", date(1985, 9, 9), "female", Random(8))
    she.type("[name='identity.number']", number)
    she.type("[name=phone]", "13857300002")
    she.choose("#f-organisation_id", label=f"　{town}")
    she.press("[name=consent_version]")
    _submit_step(she, page)
    _open_next_step(she)
    she.type("#f-number", "沈芳")
    she.choose("#f-role", value="coordinator")
    she.choose("#f-organisation_id", label=f"　{town}")
    _submit_step(she, page)


def _set_certificate_signer(she: Effort) -> None:
    _open_next_step(she)
    for name, text in {"responsible": "王丽", "handler": "沈芳", "contact": "87291234"}.items():
        she.type(f"#f-{name}", text)
    she.press(she.page.get_by_role("button", name="保存"))
