"""An award round in the browser, from its rules to the winner's certificate.

The coordinator (``office_page``) opens the round, a volunteer (``own``) nominates herself, and a
visitor (``public``) objects during the public notice. The award is refused until the objection is
dismissed.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``browsers.open_in_profile(profile, user)``
opens a page signed in as that user (a visitor if none is given), with the profile's screen width,
language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that language.
"""

from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser.browser_sessions import choose_from_menu
from tests.browser.office_steps import (
    downloaded,
    open_more,
    open_office_page,
    reveal_action,
    sheet_text,
)
from tests.browser.profiles import ALL_PROFILES
from tests.browser.sample_awards import end_notice


def follow(page, ending):
    """Click the first link whose URL ends with ``ending``, which may be under More."""
    link = page.locator(f"main a[href$='{ending}']").first
    link.wait_for(state="attached")
    if not link.is_visible():
        open_more(page)
    link.click()


def submit(page, **values):
    """Fill in and submit the form: True ticks a box, a list selects, and a string is typed."""
    for name, value in values.items():
        control = page.locator(f"#f-{name}")
        control.wait_for(state="attached")
        if not control.is_visible():
            page.locator("details", has=control).locator("> summary").click()
        if value is True:
            control.check()
        elif control.locator("[type=radio]").count():
            control.locator(f"[value={value[0]}]").check()
        elif isinstance(value, list):
            control.select_option(value)
        else:
            control.fill(value)
    page.locator("main [type=submit]").click()


def take(page, step, **values):
    """Open the form of a workflow step and submit it with these values."""
    follow(page, f"/{step}")
    submit(page, **values)


def test_an_award_round(browsers, office, profile):
    title, nominee = f"巾帼标兵{ALL_PROFILES.index(profile)}", office.register_volunteer()
    with (
        browsers.open_in_profile(profile, "coordinator") as office_page,
        browsers.open_in_profile(profile, nominee) as own,
        browsers.open_in_profile(profile) as public,
    ):
        open_office_page(office_page, "/desk/awards")
        take(
            office_page,
            "new",
            title=title,
            organisation_id=[office.coordinator.organisation_id],
            level=["county"],
            nominee_type=["person"],
            places="1个",
            nominate_by="2099-12-31",
            min_age="18岁",
        )

        own.goto("/")
        choose_from_menu(own, "/awards")
        own.get_by_role("link", name=title).click()
        follow(own, "self=1")
        submit(own, deeds="照顾独居老人十二年。")
        key = own.url.rpartition("/")[2]
        wait_for(
            lambda: office.get(f"nominations/{key}", office.coordinator)["service_as_of"], "hours"
        )
        take(own, "consent", confirmed=True)

        office_page.reload()
        follow(office_page, key)
        expect(office_page.locator("main")).to_contain_text(
            profile.translate("服务记录截至", "Service record as of")
        )
        take(office_page, "review", opinion="同意推荐")
        take(office_page, "vet", confirmed=True, evidence="征求意见表")
        office_page.get_by_role(
            "button", name=profile.translate("发布公示", "Publish notice")
        ).click()

        public.goto("/awards")
        follow(public, key)
        public.locator("main .fold > summary").click()
        submit(public, text="年限有误", phone="138 0000 0421")
        expect(public.get_by_role("status")).to_contain_text(
            profile.translate("异议已提交", "received")
        )

        end_notice(office, key)
        take(office_page, "award")
        expect(office_page.locator("#trouble")).to_contain_text(
            profile.translate("还有异议", "still open")
        )
        follow(office_page, key)
        follow(office_page, "objections?state=open")
        office_page.locator("main tbody a").first.click()
        take(office_page, "dismiss", finding="经核实无误")
        follow(office_page, key)
        take(office_page, "award", decision="县妇字8号")
        follow(office_page, "/form")
        assert nominee.name in sheet_text(
            downloaded(office_page, reveal_action(office_page, "Excel"))
        )

        wait_for(lambda: office.get("honours/me", nominee)["items"], "the honour")
        own.goto("/honours")
        follow(own, "/certificate")
        expect(own.locator(".award-certificate")).to_contain_text(nominee.name)
        own.locator(".award-certificate a").click()
        expect(own.locator("main")).to_contain_text(
            profile.translate("该荣誉属实", "This award is genuine")
        )
