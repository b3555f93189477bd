"""A coordinator uploads a list, repairs it on the review page and confirms the import.

``office`` is the running sample installation, reached through its API.
``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

import csv
import io
from datetime import date, timedelta
from random import Random
from typing import Any

from playwright.sync_api import Page, expect

from deploy.county.people import identity_number
from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers, wait_for_job
from tests.browser.office_steps import (
    downloaded,
    expect_confirmation,
    open_office_page,
    sheet_text,
    submit_form,
)
from tests.browser.profiles import ALL_PROFILES, BrowserProfile
from tests.browser.sample_office import SampleOffice

PEOPLE, ACTIVITIES = "/office/people/import", "/office/activities/import"


def test_the_coordinator_imports_a_list_of_volunteers(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The error sheet names the invalid rows, and the corrected one appears in the directory."""
    born = date(1964, 1, 1) + timedelta(days=ALL_PROFILES.index(profile))
    number = identity_number("330603", born, "female", Random(f"list {profile}"))
    phone = f"1391577000{ALL_PROFILES.index(profile)}"
    right = {
        ("姓名", "Name"): "俞杏娟",
        ("性别", "Sex"): profile.translate("女", "Female"),
        ("出生日期", "Birth date"): born.isoformat(),
        ("证件号码", "Document number"): number,
        ("居住区域代码", "Area of residence"): "330603100",
        ("手机号", "Phone"): phone,
        ("本人同意", "Consent"): profile.translate("是", "yes"),
    }
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, PEOPLE)
        import_rows(page, PEOPLE, right, ("出生日期", "Birth date"), profile, office)
        open_office_page(page, "/office/people")
        page.locator("#f-q").fill(phone)
        with page.expect_navigation():
            page.locator("#f-q").press("Enter")
        page.locator("main tbody a").click()
        expect(page.locator("h1")).to_have_text("俞杏娟")


def test_the_coordinator_imports_activities_as_drafts(
    browsers: Browsers, office: SampleOffice, profile: BrowserProfile
) -> None:
    """The organiser in charge finds them among their own activities."""
    title = f"名单里的义诊 {profile}"
    right = {
        ("活动名称", "Title"): title,
        ("活动类别", "Kind"): "健康",
        ("日期", "Date"): f"{office.clock.now() + timedelta(days=40):%Y-%m-%d}",
        ("起止时间", "Times"): "09:00-11:00",
        ("人数", "Places"): "12",
    }
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, ACTIVITIES)
        import_rows(page, ACTIVITIES, right, ("日期", "Date"), profile, office)
        page.goto("/organise?status=draft")  # without the filter, the list shows only five drafts
        expect(page.get_by_role("link", name=title, exact=True)).to_be_visible()


def test_a_list_is_shown_first_and_asks_one_question_at_a_time(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    lines = (
        "姓名,手机号,男女,备注",
        "王兰,13915770101,女,",
        "李梅,13915770102,女,",
        "周红,13915770103,女,已退出",
    )
    with browsers.open_in_profile(profile, "coordinator") as page:
        open_office_page(page, PEOPLE)
        upload(page, "\n".join(lines).encode())
        wait_for_job(page, ".sheet")
        expect(page.locator(".sheet thead")).to_be_in_viewport()
        meaning = page.locator("#f-column_2 option:checked")
        expect(meaning).to_have_text(profile.translate("性别？", "Sex?"))
        with page.expect_navigation():
            page.locator(".answer.is-proposed").press("Enter")
        expect(meaning).to_have_text(profile.translate("性别", "Sex"))
        expect(page.locator("#questions legend")).to_contain_text("周红")
        expect(page.locator("#row-4 .asked")).to_have_text("已退出")
        assert page_checks.layout(page) == []
        if profile.script:  # any cell is edited in place
            page.locator("#row-2 td").first.click()
            for key in ("Escape", "ArrowDown", "Enter"):
                page.keyboard.press(key)
            page.keyboard.type("李枚")
            page.keyboard.press("Tab")
            expect(page.locator("#row-3 [name=cell_3_1]")).to_be_focused()
            with page.expect_navigation():
                page.keyboard.press("Enter")
            expect(page.locator("#row-3 .edited")).to_contain_text("李枚")
        page.locator("main .page-actions .more > summary").click()
        page.locator("main .page-actions .ask-once > summary").click()
        page.locator("main [name=discard]").click()
        expect(page.get_by_role("status").first).to_contain_text(
            profile.translate("已放弃", "Discarded")
        )


def test_a_known_row_is_changed_to_another_woman(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    index = ALL_PROFILES.index(profile)
    data = f"姓名,手机号,本人同意\n倪彩{'凤霞云娥琴珠莲萍'[index]},1391577020{index},是".encode()
    with browsers.open_in_profile(profile, "coordinator", is_new=True) as page:
        open_office_page(page, PEOPLE)
        upload(page, data)
        wait_for_job(page, ".sheet")
        submit_form(page.locator("main form[action$='/decide']"))
        wait_for_job(page, ".stats")
        open_office_page(page, PEOPLE)
        upload(page, data)
        wait_for_job(page, ".sheet")
        with page.expect_navigation():
            page.locator("#row-2 .to-question").click()
        assert page_checks.layout(page) == []
        with page.expect_navigation():
            page.locator(".row-question button").last.click()
        wait_for_job(page, ".sheet")
        expect(page.locator("#row-2 .badge")).to_have_text(profile.translate("新增", "New"))


def import_rows(
    page: Page,
    path: str,
    row: dict[tuple[str, str], str],
    date_column: tuple[str, str],
    profile: BrowserProfile,
    office: SampleOffice,
) -> None:
    """Upload the row twice with the date 某天 ("some day"), then correct one and skip the other.

    The row maps (Chinese heading, English heading) to a value.
    """
    right_date, wrong = row[date_column], row | {date_column: "某天"}
    upload(page, table(template(page, path), [wrong, wrong], profile))
    wait_for_job(page, ".sheet")
    expect(page.locator(".wrong-cell")).to_have_count(2)
    assert page_checks.layout(page) == []
    menu = page.locator("main .page-actions .more > summary")
    menu.click()
    mistakes = downloaded(page, page.locator("main a[href$='/problems.xlsx']"))
    assert "某天" in sheet_text(mistakes)
    menu.click()
    with page.expect_navigation():
        page.locator("button[name=row_3]").click()
    date_cell = page.locator("#row-2 .wrong-cell input")
    expect(date_cell).to_have_value("某天")
    date_cell.fill(right_date)
    with page.expect_navigation():
        date_cell.press("Enter")
    wait_for_job(page, ".sheet")
    expect(page.locator("#row-2 .edited")).to_contain_text(right_date)
    expect(page.locator("#choices .choice")).to_have_count(2)
    expect(page.locator("#row-3 .status")).to_contain_text(profile.translate("不导入", "Left out"))
    submit_form(page.locator("main form[action$='/decide']"))
    expect_confirmation(page)
    wait_for_job(page, ".stats")
    expect(page.locator("main .alert-success").last).to_be_visible()
    expect(page.locator("main .stat-value").first).to_have_text(profile.translate("1 行", "1"))
    office.settle()


def template(page: Page, path: str) -> list[str]:
    """Return the template's column headings, in the page's language."""
    text = downloaded(page, page.locator(f"main a[href='{path}/template.csv']"))
    return next(csv.reader(io.StringIO(text.decode("utf-8-sig"))))


def table(
    titles: list[str], rows: list[dict[tuple[str, str], str]], profile: BrowserProfile
) -> bytes:
    """Return a CSV file with these headings."""
    buffer = io.StringIO()
    writer = csv.writer(buffer)
    writer.writerow(titles)
    for row in rows:
        known = {profile.translate(*names): value for names, value in row.items()}
        writer.writerow([known.get(heading.rstrip("*"), "") for heading in titles])
    return buffer.getvalue().encode()


def upload(page: Page, data: bytes) -> None:
    file: Any = {"name": "list.csv", "mimeType": "text/csv", "buffer": data}
    page.locator("#f-file").set_input_files(files=[file])
    submit_form(page.locator("main form[enctype]"))
    expect_confirmation(page)
