"""An organiser plans, copies and repeats an activity, then chooses and messages applicants.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user, with the profile's screen width, language and JavaScript
setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from datetime import datetime, timedelta
from itertools import count
from zoneinfo import ZoneInfo

from playwright.sync_api import Page, expect

from deploy.county.waiting import wait_for
from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.office_steps import open_more, reveal_action
from tests.browser.organiser_steps import activity_row, assert_layout, open_own_activities
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import Person, SampleOffice

_ZONE = ZoneInfo("Asia/Shanghai")
# The form offers the latest activities to copy, so each profile's is later than the last.
_DAYS_AHEAD = count(100, 30)


def test_an_organiser_plans_the_activity_and_repeats_copy_weekly(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """It has two shifts and two roles. Input survives an error, and the copy runs three times."""
    title, ahead = f"河道巡护 {profile}", timedelta(days=next(_DAYS_AHEAD))
    with browsers.open_in_profile(profile, "organiser") as page:
        open_own_activities(page)
        page.locator("main a[href='/organise/new']").first.click()
        _fill(page, profile, title)
        _plan(page, profile, office.clock.now() + ahead)
        assert_layout(page)
        last = page.locator("[name='shifts.1.roles.1.name']")
        last.fill(page.locator("[name='shifts.1.roles.0.name']").input_value())
        publish(page, profile)
        expect(page.locator("[id='e-shifts.1.roles.1.name']")).to_be_visible()
        expect(page.get_by_label(profile.translate("活动名称", "Title")).first).to_have_value(title)
        expect(page.locator("[name='shifts.1.roles.1.places']")).to_have_value("2")
        assert_layout(page)
        last.fill("物资")
        publish(page, profile)
        expect(page.locator("h1")).to_have_text(title)
        expect(page.locator(".role-fill")).to_have_count(4)
        assert_layout(page)
        _copy_and_repeat(page, profile, title)
        open_more(page).get_by_role(
            "link", name=profile.translate("查看公开页面", "View public page")
        ).click()
        expect(page.locator("h1")).to_have_text(title)
        expect(page.locator("main")).to_contain_text("物资")
    visible_activities = office.get(f"activities?q={title}&limit=50", office.people["volunteer"])[
        "items"
    ]
    # The original, its copy and the copy's two repeats.
    assert len([item for item in visible_activities if item["title"] == title]) == 4


def _unfold(page: Page, name: str) -> None:
    for summary in page.locator(f"#settings-{name}:not([open]) > summary").all():
        summary.click()


def _fill(page: Page, profile: BrowserProfile, title: str) -> None:
    _unfold(page, "about")
    _unfold(page, "contact")
    texts = {
        profile.translate("活动名称", "Title"): title,
        profile.translate("类别", "Category"): "环境保护",
        profile.translate("活动内容", "Description"): "清理河道垃圾",
        profile.translate("地点", "Location"): "北河码头",
        profile.translate("风险提示", "Risks"): "无特殊风险",
    }
    for label, text in texts.items():
        page.locator("input, textarea").and_(page.get_by_label(label)).first.fill(text)
    page.locator("#f-nature-service").check()
    if profile.script:
        expect(page.locator("#settings-about .fold-value")).to_contain_text("环境保护")


def _plan(page: Page, profile: BrowserProfile, start: datetime) -> None:
    """Add a role, then a shift, which gets the same roles. Move that to the next day."""
    day = start.astimezone(_ZONE).date()
    for name, text in {"day": str(day), "start": "13:00", "end": "14:30"}.items():
        page.locator(f"[name='shifts.0.{name}']").fill(text)
    _unfold(page, "more")
    page.locator("button[value='add_role:0']").click()
    page.locator("[name='shifts.0.roles.1.name']").fill("物资")
    page.locator("[name='shifts.0.roles.1.places']").fill("2")
    page.locator("button[value=add_shift]").click()
    expect(page.locator("[name='shifts.1.roles.1.name']")).to_have_value("物资")
    second = page.locator("[name='shifts.1.start']")
    expect(second).to_have_value(page.locator("[name='shifts.0.end']").input_value())
    page.locator("[name='shifts.1.day']").fill(str(day + timedelta(days=1)))
    second.fill("09:00")
    end = page.locator("[name='shifts.1.end']")
    end_text = "10:30"
    if profile.script:
        expect(end).to_have_value(end_text)
    else:
        end.fill(end_text)


def publish(page: Page, profile: BrowserProfile) -> None:
    page.get_by_role("button", name=profile.translate("发布", "Publish"), exact=True).click()


def _copy_and_repeat(page: Page, profile: BrowserProfile, title: str) -> None:
    """Copy the last activity to a week later, publish it and repeat it twice."""
    page.locator(".breadcrumbs a[href='/organise']").click()
    page.locator("main a[href='/organise/new']").first.click()
    open_more(page).get_by_role("link", name=title).click()
    expect(page.get_by_label(profile.translate("活动名称", "Title")).first).to_have_value(title)
    expect(page.locator("fieldset.shift")).to_have_count(2)
    _unfold(page, "more")
    page.locator("#f-weeks").select_option("2")
    publish(page, profile)
    expect(page.locator("#f-times")).to_have_value("2")
    expect(page.locator("#f-publish")).to_be_checked()
    page.get_by_role("button", name=profile.translate("确认创建", "Add dates")).click()
    expect(page.locator("main .item")).to_have_count(2)
    assert_layout(page)
    page.locator("main a.item-title").last.click()
    expect(page.locator("h1")).to_have_text(title)


def test_the_organiser_accepts_one_applicant_and_declines_another(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The first gets the place and a message; the second gets the reason."""
    title, chosen, other = (
        f"心理疏导小组 {profile}",
        office.register_volunteer(),
        office.register_volunteer(),
    )
    text = f"请带好身份证 {profile}"
    activity = office.publish(
        title, begins=timedelta(hours=30), lasts=timedelta(hours=1), mode="organiser_chooses"
    )
    office.sign_up(activity, chosen, other)
    with browsers.open_in_profile(profile, "organiser") as page:
        open_own_activities(page)
        activity_row(page, title).locator("a[href*='status=applied']").click()
        if not profile.script:  # with JavaScript, the button appears with the first selected row
            page.locator("#decide button[value=accept]").click()
            expect(page.locator("main")).to_contain_text(
                profile.translate("请先勾选人员", "Select at least one person")
            )
        assert_layout(page)
        page.locator("tr", has_text=chosen.name).locator("button[value=accept]").click()
        expect(page.get_by_role("status").first).to_contain_text(
            profile.translate("已通过", "accepted")
        )
        page.locator("tr", has_text=other.name).get_by_role("checkbox").check()
        reveal_action(page, profile.translate("不通过", "Decline"), ".bulk").click()
        page.locator("#f-reason").fill("名额已满")
        page.get_by_role("button", name=profile.translate("确认不通过", "Decline selected")).click()
        expect(page.get_by_role("status").first).to_contain_text(
            profile.translate("未通过", "declined")
        )
        page.locator("nav.tabs a[href$='/message']").click()
        page.locator("#f-text").fill(text)
        page.get_by_role("button", name=profile.translate("发送", "Send")).click()
        confirmation = profile.translate("消息已发给1人", "Message sent to 1 person")
        expect(page.get_by_role("status").first).to_contain_text(confirmation)
        expect(page.locator("main")).to_contain_text(text)
        assert_layout(page)
    _read_message(browsers, profile, chosen, title, text)

    def has_received(words: str) -> bool:
        return any(words in message["body"] for message in office.get("messages", other)["items"])

    wait_for(lambda: has_received("名额已满"), "the reason for declining")
    assert not has_received(text)


def _read_message(
    browsers: Browsers, profile: BrowserProfile, person: Person, title: str, text: str
) -> None:
    """Find the unread message in the inbox and open it."""
    with browsers.open_in_profile(profile, person) as page:
        page.goto("/")
        page.get_by_role("navigation").locator("a[href='/messages']").first.click()
        # The earlier message about her acceptance has the activity's title too.
        subject = profile.translate(f"负责人留言：{title}", f"From the organiser: {title}")
        reload_until(page, "/messages", subject)
        page.get_by_role("link", name=subject).click()
        expect(page.locator("main")).to_contain_text(text)
        assert_layout(page)
