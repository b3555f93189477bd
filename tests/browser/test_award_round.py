"""An award round in the browser, from its rules to the winner's certificate."""

from playwright.sync_api import expect

from deploy.county.waiting import wait_for
from tests.browser.office_steps import downloaded, enter, sheet
from tests.browser.profiles import EVERY
from tests.browser.sample_awards import end_notice


def follow(page, ending):
    page.locator(f"main a[href$='{ending}']").first.click()


def submit(page, **values):
    for name, value in values.items():
        control = page.locator(f"#f-{name}")
        if value is True:
            control.check()
        elif isinstance(value, list):
            control.select_option(value)
        else:
            control.fill(value)
    page.locator("main [type=submit]").click()


def take(page, step, **values):
    follow(page, f"/{step}")
    submit(page, **values)


def test_an_award_round(visits, scene, way):
    title, nominee = f"巾帼标兵{EVERY.index(way)}", scene.newcomer()
    with (
        visits.by(way, "coordinator") as office,
        visits.by(way, nominee) as own,
        visits.by(way) as public,
    ):
        enter(office, "/desk/awards")
        take(
            office,
            "new",
            title=title,
            organisation_id=[scene.coordinator.organisation_id],
            level=["county"],
            nominee_type=["person"],
            places="1个",
            nominate_by="2099-12-31",
            min_age="18岁",
        )

        own.goto("/")
        own.locator("footer a[href='/awards']").click()
        own.get_by_role("link", name=title).click()
        follow(own, "self=1")
        submit(own, deeds="照顾独居老人十二年。")
        key = own.url.rpartition("/")[2]
        wait_for(
            lambda: scene.get(f"nominations/{key}", scene.coordinator)["service_as_of"], "hours"
        )
        take(own, "consent", confirmed=True)

        office.reload()
        follow(office, key)
        expect(office.locator("main")).to_contain_text(way.say("培训时长", "Training hours"))
        take(office, "review", opinion="同意推荐")
        take(office, "vet", confirmed=True, evidence="征求意见表")
        office.get_by_role("button", name=way.say("发布公示", "Publish notice")).click()

        public.goto("/awards")
        follow(public, key)
        submit(public, text="年限有误", phone="138 0000 0421")
        expect(public.get_by_role("status")).to_contain_text(way.say("异议已提交", "received"))

        end_notice(scene, key)
        take(office, "award")
        expect(office.locator("#trouble")).to_contain_text(way.say("尚有异议", "still open"))
        follow(office, key)
        follow(office, "objections?state=open")
        office.locator("main .rows a").first.click()
        take(office, "dismiss", finding="经核实无误")
        follow(office, key)
        take(office, "award", decision="县妇字8号")
        follow(office, "/form")
        assert nominee.name in sheet(downloaded(office, office.get_by_role("link", name="Excel")))

        wait_for(lambda: scene.get("honours/me", nominee)["items"], "the honour")
        own.goto("/honours")
        follow(own, "/certificate")
        expect(own.locator(".award-certificate")).to_contain_text(nominee.name)
        own.locator(".award-certificate a").click()
        expect(own.locator("main")).to_contain_text(way.say("该荣誉属实", "This award is genuine"))
