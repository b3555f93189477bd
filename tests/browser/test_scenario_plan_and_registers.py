"""The office prints a register and downloads the annual plan as a Word file.

A register is a printable table of the office's records. Further tests edit the work report
(``/desk/report``), in which each sentence has a form of its own, and the fields that a call for
projects asks for (``/desk/calls/asked``).

``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

from io import BytesIO

import pytest
from docx import Document
from playwright.sync_api import Locator, Page, expect
from pypdf import PdfReader

from tests.browser import page_checks
from tests.browser.browser_sessions import Browsers
from tests.browser.office_steps import downloaded, open_more, open_office_page, reveal_action
from tests.browser.profiles import BrowserProfile


@pytest.mark.needs_script
def test_a_village_director_prints_a_register(browsers: Browsers, profile: BrowserProfile) -> None:
    """The organiser account plays the director. From the front page, with no typing."""
    with browsers.open_in_profile(profile, "organiser") as page:
        open_office_page(page, "/desk/registers")
        page.locator("main .chips a").first.click()  # this year
        page.locator("main a[href='/desk/registers/activities']").click()
        expect(page.locator("main tbody")).to_contain_text("敬老院陪伴")
        assert page_checks.layout(page) == []
        page.evaluate("window.print = () => { document.title = 'on paper' }")
        page.locator("[data-print]").click()
        expect(page).to_have_title("on paper")
        page.emulate_media(media="print")
        expect(page.locator(".office-top")).to_be_hidden()
        expect(page.locator("main tbody")).to_be_visible()


def test_a_coordinator_downloads_the_plan_as_the_word_file(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    """Signed in as the organiser. The file lists the task that the plan page shows."""
    with browsers.open_in_profile(profile, "organiser") as page:
        open_office_page(page, "/desk/plan")
        item = page.locator("main li", has_text="家教巡回报告")
        expect(item.first).to_contain_text(profile.translate("/ 9", "of 9"))
        assert page_checks.layout(page) == []
        table = profile.translate("工作计划表", "View as table")
        open_more(page).get_by_role("link", name=table).click()
        paper = Document(BytesIO(downloaded(page, reveal_action(page, "Word"))))
        cells = [cell.text for cell in paper.tables[0].rows[1].cells]
        assert "家教巡回报告" in cells


def test_a_coordinator_pastes_reviews_and_edits_a_plan(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    """The plan is for a year of its own in each profile, so that no other test sees it."""
    year = 2040 + 4 * (profile.width > 390) + 2 * (profile.language == "zh") + profile.script
    text = f"镇妇联{year}年工作计划\n一、提升妇女技能\n1、3月至5月，举办两期家政培训班。"
    with browsers.open_in_profile(profile, "coordinator") as page:

        def press(zh: str, en: str) -> None:
            page.get_by_role("button", name=profile.translate(zh, en), exact=True).click()

        page.goto("/desk/plan/import")
        page.locator("#f-text").fill(text)
        press("读取并核对", "Read and review")
        press("全部勾选", "Tick all")
        expect(page.locator("[name='targets.0.tick']")).to_be_checked()
        assert page_checks.layout(page) == []
        press("保存计划", "Save plan")
        row = page.locator(".plan-passage", has_text="举办两期家政培训班。")
        expect(row.locator(".meter")).to_be_visible()
        expect(row).to_contain_text(profile.translate("0 / 2", "0 of 2"))
        row.locator(".plan-edit").click()
        page.locator("#f-text").fill("3月至5月，在各村举办两期家政培训班。")
        assert page_checks.layout(page) == []
        press("保存", "Save")
        expect(page.locator(".plan-row:target")).to_contain_text("在各村举办")


_SELECT = """(paragraph, words) => {
    const text = paragraph.firstChild, start = text.data.lastIndexOf(words);
    getSelection().setBaseAndExtent(text, start, text, start + words.length);
}"""


@pytest.mark.needs_script
def test_selected_words_become_an_item_and_a_target_in_place(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    """The review is long enough to scroll, and to fill its menus only when they are used."""
    lines = [f"{number}、走访困难家庭。" for number in range(1, 71)]
    lines[30] = "31、宣传绿化村道。绿化村道12公里。"
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/desk/plan/import")
        page.locator("#f-text").fill("\n".join(["镇妇联2050年工作计划", *lines]))
        page.get_by_role("button", name=profile.translate("读取并核对", "Read and review")).click()
        month = page.locator("[name='items.0.first_month']")
        month.focus()
        month.select_option("4")
        paragraph = page.locator(".plan-text", has_text="12公里")
        paragraph.evaluate("text => text.scrollIntoView({block: 'start', behavior: 'instant'})")
        top = paragraph.bounding_box()["y"]
        paragraph.evaluate(_SELECT, "绿化村道")
        page.get_by_role("button", name=profile.translate("设为工作事项", "Make an item")).click()
        item = page.locator(".plan-item", has=page.locator("[name$=title][value='绿化村道']"))
        expect(item.locator("#result")).to_be_focused()
        assert paragraph.bounding_box()["y"] == pytest.approx(top, abs=2)
        paragraph.evaluate(_SELECT, "12公里")
        expect(page.locator("#selection")).to_be_visible()
        for key in ("Tab", "Tab", "Enter"):
            page.keyboard.press(key)
        expect(item.locator("[name$='.amount']")).to_have_value("12")
        item.locator(".proposed-target .plan-open").click()
        expect(page.locator("#tools")).to_be_focused()
        assert page_checks.layout(page) == []
        page.locator("#tools").get_by_role("button", name="宣传绿化村道").click()
        expect(page.locator("#item-30 [name$='.amount']")).to_have_value("12")
        expect(month).to_have_value("4")


def edit_a_section_of_the_report(page: Page) -> Locator:
    """Open the editors of a section that has two paragraphs, and return its paragraphs."""
    page.goto("/desk/report")
    if not page.locator(".report li + li").count():
        page.locator(".fold:has(#t-new) > summary").click()
        page.locator("#t-new").fill("补充的一段。")
        page.locator("#s-new").select_option(index=1)
        page.locator("form:has(#t-new) .btn-primary").click()
    page.locator(".report section:has(li + li) > form.editor button").first.click()
    return page.locator(".edited li")


def reword(paragraph: Locator, text: str) -> None:
    """Type into a paragraph's editor, which is open already if its records have changed."""
    if paragraph.locator("details.editor").get_attribute("open") is None:
        paragraph.locator(".editor > summary").click()
    paragraph.locator("textarea").focus()  # the script moves the caret when it first sees it
    paragraph.locator("textarea").fill(text)


@pytest.mark.needs_script
def test_the_single_save_keeps_the_edits_of_two_sentences(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    with browsers.open_in_profile(profile, "coordinator") as page:
        sentences = edit_a_section_of_the_report(page)
        for number, text in enumerate(("今年第一句。", "今年第二句。")):
            reword(sentences.nth(number), text)
        sentences.nth(1).get_by_role("button", name=profile.translate("保存", "Save")).click()
        expect(page.locator("main")).to_contain_text("今年第二句。")
        expect(sentences.nth(0)).to_contain_text("今年第一句。")


def test_an_unsaved_sentence_survives_a_conflict(browsers):
    """Another tab saves the first sentence while this one edits the first and the second.

    Saving shows the conflict and overwrites nothing. Confirming it saves both edits.
    """

    def edit(page, number, text):
        sentence = page.locator(".edited li").nth(number)
        reword(sentence, text)
        return sentence.get_by_role("button", name="保存")

    with browsers.open_as("coordinator", language="zh") as page:
        other = page.context.new_page()
        edit_a_section_of_the_report(page)
        edit_a_section_of_the_report(other)
        edit(other, 0, "同事写的。").click()
        expect(other.locator(".edited .lead").first).to_contain_text("同事写的。")
        edit(page, 0, "我写的。")
        save = edit(page, 1, "另一句。")
        save.click()
        expect(page.locator(".conflict")).to_contain_text("同事写的。")
        save.click()
        expect(page.locator(".conflict")).to_be_focused()
        other.reload()
        expect(other.locator(".edited .lead").first).to_contain_text("同事写的。")
        page.locator("form:has(.conflict)").get_by_role("button", name="保存").click()
        expect(page.locator(".edited .lead", has_text="另一句。")).to_be_visible()
        expect(page.locator(".edited .lead").first).to_contain_text("我写的。")


@pytest.mark.needs_script
def test_an_unticked_box_stays_unticked_when_a_field_is_added(
    browsers: Browsers, profile: BrowserProfile
) -> None:
    """The page has two separate forms."""
    with browsers.open_in_profile(profile, "coordinator") as page:
        page.goto("/desk/calls/asked")
        page.locator("#fields [value=purpose]").uncheck()
        page.locator("#add-field > summary").click()
        page.locator("#own [name=name]").fill("联系人")
        page.locator("#own button[type=submit]").click()
        expect(page.locator("main")).to_contain_text("联系人")
        expect(page.locator("#fields [value=purpose]")).not_to_be_checked()
        page.get_by_role("button", name=profile.translate("移除", "Remove")).click()
        expect(page.locator("main")).not_to_contain_text("联系人")


def test_the_printed_report_keeps_its_monitoring_annex(browsers: Browsers) -> None:
    year, village = browsers.office.known["year"], browsers.office.organiser.organisation_id
    with browsers.open_as("coordinator") as page:
        page.goto(f"/desk/report/{year}?organisation_id={village}")
        page.emulate_media(media="print")
        expect(page.locator(".wide-annex", has_text="孕产妇死亡率")).to_be_visible()
        last = PdfReader(BytesIO(page.pdf(prefer_css_page_size=True))).pages[-1]
        assert last.mediabox.width > last.mediabox.height
