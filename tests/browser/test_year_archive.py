"""A year's records are packaged for the archives, on the page (no JavaScript) and by command.

The coordinator acts as the archivist. A year yields two ZIP packages (BagIt bags), one of
activities and one of office records, each with a catalogue and a transfer form. The fonds number is
the organisation's code at the archives, and D10 means ten years' retention.

``office`` is the running sample installation, reached through its API;
``office.register_volunteer()`` registers a volunteer. ``office.call`` checks sign-ups in or out by
the organiser's roll call.
"""

from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from click.testing import CliRunner
from playwright.sync_api import expect

from deploy.commands.archive import command
from tests.browser.office_steps import downloaded, open_office_page
from tests.browser.profiles import DESKTOP, BrowserProfile
from tests.support.archives import catalogue, item_text, pdf_text, unpack


def test_filing_a_year(browsers, office, tmp_path):
    volunteer, user = office.register_volunteer(), office.coordinator
    activity = office.publish("整理村史", begins=timedelta(minutes=5), lasts=timedelta(minutes=15))
    sign_ups = office.sign_up(activity, volunteer)
    for action, minutes in (("in", 5), ("out", 16)):
        office.advance_clock(minutes=minutes)
        office.call(activity, action, sign_ups)
    office.post(f"activities/{activity['activity_id']}/close", {}, office.organiser)
    year = str(
        datetime.fromisoformat(activity["ends_at"]).astimezone(ZoneInfo("Asia/Shanghai")).year
    )

    with browsers.open_in_profile(BrowserProfile(DESKTOP, script=False), "coordinator") as page:
        open_office_page(page, "/desk/archives")
        page.fill("#f-year", year)
        page.fill("#f-fonds", "妇联")
        page.click("#retention > summary")
        page.select_option("[name='retention.activities']", "D10")
        page.get_by_role("button", name="生成档案包").click()
        expect(page.locator("#e-fonds")).to_contain_text("字母或数字")
        page.fill("#f-fonds", "j001")
        page.get_by_role("button", name="生成档案包").click()
        links = page.get_by_role("link", name="下载档案包")
        expect(links).to_have_count(2, timeout=120_000)
        activities, office_bag = (unpack(downloaded(page, link), tmp_path) for link in links.all())
        page.locator(".item .more > summary").first.click()
        form = downloaded(page, page.get_by_role("link", name="下载移交登记表").first)
    [item] = [item for item in catalogue(activities) if item["title"] == "整理村史"]
    assert item["number"].startswith(f"J001-WS·{year}-D10-ZYF-")
    assert volunteer.number in item_text(activities, item)
    assert volunteer.phone[-11:] not in item_text(activities, item)
    assert all(item["pages"] != 0 for item in catalogue(office_bag))
    assert f"J001-{year}-activities.zip" in pdf_text(form)

    sign_in = ["--url", office.url, "--phone", user.phone, "--password", user.password]
    result = CliRunner().invoke(command, [year, str(tmp_path / "out"), "--fonds", "J001", *sign_in])
    assert result.exit_code == 0, result.output
    again = unpack((tmp_path / f"out/J001-{year}-activities.zip").read_bytes(), tmp_path)
    assert item in catalogue(again)
