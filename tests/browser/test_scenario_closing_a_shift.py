"""An organiser closes a shift: missing check-outs, absences, photos and the summary.

``office`` is the running sample installation, reached through its API. ``office.call`` checks
sign-ups in or out by the organiser's roll call. ``browsers.open_in_profile(profile, user)`` opens a
page signed in as that user, with the profile's screen width, language and JavaScript setting.
``profile.translate(zh, en)`` picks the text in that language.
"""

from io import BytesIO
from typing import Any

from PIL import Image
from playwright.sync_api import Page, expect

from tests.browser.browser_sessions import Browsers, reload_until
from tests.browser.office_steps import open_office_page, reveal_action
from tests.browser.organiser_steps import (
    activity_row,
    assert_layout,
    publish_starting_soon,
)
from tests.browser.profiles import BrowserProfile
from tests.browser.sample_office import SampleOffice


def test_the_organiser_closes_activity_with_photos_and_the_summary(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """One volunteer is still checked in and one never came. The file gets three photos."""
    title = f"晚间收尾 {profile}"
    activity, rows, (_, absent) = publish_starting_soon(office, title)
    office.call(activity, "in", rows[:1])
    office.advance_clock(hours=2, minutes=20)
    with browsers.open_in_profile(profile, "organiser") as page:
        open_office_page(page, "/organise/to-close")
        activity_row(page, title).locator("a[href$='/close']").click()
        absent_row = page.locator("#people .attendee", has_text=absent.name)
        expect(absent_row).to_contain_text(profile.translate("缺席", "Absent"))
        assert_layout(page)
        page.locator("button[value=end]").click()
        expect(page.locator("#end-form")).to_have_count(0)
        assert_layout(page)
        page.locator("main a[href$='/summary']").click()
        _add_photos(page, profile)
        page.locator("#f-summary").fill("清理垃圾三十袋。")
        page.locator("#results button[value=count]").click()
        expect(page.get_by_role("status").first).to_be_visible()
        page.goto(f"/organise/{activity['activity_id']}/archive")
        expect(page.locator("main")).to_contain_text("清理垃圾三十袋。")
        expect(page.locator("main img")).to_have_count(3)
        assert_layout(page)
        open_office_page(page, "/organise/past")
        expect(
            activity_row(page, title).locator(f"a[href$='/{activity['activity_id']}']")
        ).to_be_visible()
    now = office.get(f"activities/{activity['activity_id']}", office.organiser)
    assert now["status"] == "closed"


def test_a_pasted_list_is_credited_and_closes_in_ten_steps(
    browsers: Browsers, office: SampleOffice
) -> None:
    """Each click or filled field is one step. The ledger credits what the last page showed."""
    people = [office.register_volunteer(), office.register_volunteer()]
    lines = [f"{number}. {row.name} {row.phone}" for number, row in enumerate(people, 1)]
    with browsers.open_as("organiser") as page:
        page.goto("/office")
        reveal_action(page, "开始活动").click()
        page.locator("#f-title").fill("便民理发")
        page.locator("#f-nature-service").check()
        page.locator("#f-address").fill("文化广场")
        page.locator("#f-people").fill("\n".join(["#接龙", *lines]))
        page.get_by_role("button", name="开始活动").click()
        page.locator("#f-here").check()
        page.get_by_role("button", name="加入这2人").click()
        expect(page.locator(".tick.here")).to_have_count(2)
        office.advance_clock(minutes=10)
        page.get_by_role("link", name="结束活动").click()
        shown = page.locator("#people strong").all_inner_texts()
        page.get_by_role("button", name="结束并记录时长").click()
        reload_until(page, page.url, "已记录")
        assert page.locator("#people strong").all_inner_texts() == shown
    credited = [office.get("hours/me", person)["minutes"] for person in people]
    assert [f"{minutes}分钟" for minutes in credited] == shown
    assert min(credited) >= 10


def _add_photos(page: Page, profile: BrowserProfile) -> None:
    """Upload one photo, then two more and an invalid file, which alone is refused by name.

    With JavaScript the files go one by one; without it they go together.
    """
    first, *others = (_photo(colour) for colour in ("olive", "red", "blue"))
    _upload(page, profile, first)
    expect(page.locator(".photos img")).to_have_count(1)
    _upload(page, profile, *others, {**first, "name": "letter.png", "buffer": b"%PDF"})
    message = page.locator("#photo-progress" if profile.script else "#e-photo")
    expect(message).to_contain_text("letter.png")
    assert_layout(page)
    if profile.script:
        expect(message).to_contain_text(
            profile.translate("其余已添加：2 张", "Other photos added: 2")
        )
        page.reload()
    expect(page.locator(".photos img")).to_have_count(3)


def _upload(page: Page, profile: BrowserProfile, *photos: Any) -> None:
    page.locator("#f-photo").set_input_files(files=list(photos))
    page.locator("#photos").get_by_role("button", name=profile.translate("上传", "Upload")).click()


def _photo(colour: str) -> dict[str, Any]:
    buffer = BytesIO()
    Image.new("RGB", (640, 480), colour).save(buffer, "PNG")
    return {"name": f"{colour}.png", "mimeType": "image/png", "buffer": buffer.getvalue()}
