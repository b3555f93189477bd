"""Import three untidy workbooks, get a certificate covering ten years, and export the data."""

import io
import subprocess
import sys
from datetime import date
from random import Random
from zipfile import ZipFile

from playwright.sync_api import expect
from pypdf import PdfReader

from deploy.county.people import identity_number
from shared.spreadsheets import workbook
from tests.browser import page_checks
from tests.browser.browser_sessions import reload_until, wait_for_job
from tests.browser.effort import Effort
from tests.browser.registration_steps import register
from tests.browser.sample_office import PASSWORD
from tests.support.tables import read_table

VETERAN, ELDER, COLLEAGUE = (
    identity_number("330481", date(year, 5, 4), "female", Random(year))
    for year in (1962, 1948, 1990)
)
YEARS = range(2015, 2025)
PEOPLE = {
    "名册": [
        ["海宁市巾帼志愿者名册"],
        [],
        ["序号", "队员", "身份证 号码", "联系电话", "备注"],
        [1, "沈桂香", VETERAN, 13857300011, "骨干"],
        [2, "朱阿婆", f"'{ELDER}", "无"],
        ["填表人：王丽"],
    ]
}
HOURS = {
    "早年": [
        ["志愿服务时长登记表"],
        ["姓名", "身份证号", "年度", "认定时数"],
        *(["沈桂香", VETERAN, f"{year}年", "30小时"] for year in YEARS[:5]),
        ["朱阿婆", ELDER, 2016, "两个半小时"],
        ["合计", "", "", 152.5],
    ],
    "近年": [
        ["服务日期", "姓 名", "手机号", "活动名称", "服务时长"],
        *([f"{year}.3.5", "沈桂香", "138 5730 0011", "敬老探访", "2:24"] for year in YEARS[5:]),
    ],
}
HONOURS = {
    "表彰": [["历年表彰"], ["获奖人", "评为", "获奖时间"], ["沈桂香", "最美志愿者", "2019年3月8日"]]
}


def move_in(office_page, url, chromium):
    """Import the workbooks. ``office_page`` belongs to a new installation's administrator."""
    with (
        chromium.new_context(base_url=url, locale="zh-CN") as first,
        chromium.new_context(base_url=url, locale="zh-CN") as second,
    ):
        veteran, colleague = first.new_page(), second.new_page()
        _register(veteran, "沈桂香", VETERAN, "13857300011")
        _register(colleague, "陆敏", COLLEAGUE, "13857300012")
        office_page.goto("/office/grants/new")
        office_page.fill("#f-number", "陆敏")
        office_page.check("[name=role][value=coordinator]")
        office_page.select_option("#f-organisation_id", label="海宁市妇联")
        _submit(office_page)

        _upload(office_page, "导入志愿者", PEOPLE)
        _choose_meaning(office_page, "队员", "name")
        assert VETERAN not in office_page.content()
        assert page_checks.layout(office_page) == []
        _confirm(office_page, "导入完成")

        _upload(office_page, "导入历史时长", HOURS, source="纸质台账")
        wait_for_job(office_page, ".sheet")
        for _ in HOURS:  # either sheet's name might have meant that it is void
            _accept_proposals(office_page)
            _press(office_page, office_page.locator(".answer:has(b:text-is('导入'))"))
        _confirm(office_page, "查看审核情况")
        second.clear_cookies()  # the new role applies at once after signing in
        review = office_page.get_by_role("link", name="查看审核情况").get_attribute("href")
        colleague.goto(review)
        colleague.fill("#f-phone", "13857300012")
        colleague.fill("#f-password", PASSWORD)
        colleague.locator("main").get_by_role("button", name="登录").click()
        expect(colleague.locator("main")).to_contain_text("通过并计入")
        colleague.get_by_role("button", name="通过并计入").click()

        _upload(office_page, "导入荣誉", HONOURS)
        _choose_meaning(office_page, "评为", "title")
        _accept_proposals(office_page)
        if not office_page.locator("#f-all_unit").is_visible():
            office_page.locator("#defaults summary").click()
        office_page.fill("#f-all_unit", "嘉兴市妇联")
        _press(office_page, office_page.locator(".import-bar button"))
        _accept_proposals(office_page)
        # A name alone is no proof.
        expect(office_page.locator("#questions legend")).to_contain_text("“沈桂香”是哪一位")
        _press(office_page, office_page.locator(".answer", has_text="沈桂香"))
        _confirm(office_page, "导入完成")

        reload_until(veteran, "/honours", "最美志愿者")
        reload_until(veteran, "/hours", "纸质台账")
        veteran.goto("/my/certificates/new?from=2015-01-01&to=2024-12-31")
        veteran.get_by_role("button", name="开具证明").click()
        pdf = veteran.request.get(
            veteran.get_by_role("link", name="下载 PDF").get_attribute("href")
        )
        text = "".join(page.extract_text() for page in PdfReader(io.BytesIO(pdf.body())).pages)
    for expected in ("沈桂香", "纸质台账", "162小时", *map(str, YEARS)):
        assert expected in "".join(text.split())


def move_out(office_page, url, folder):
    """Export what ``move_in`` imported, with the page and with the command."""
    office_page.goto("/office/move-out")
    office_page.click("#with-id-numbers summary")
    office_page.check("#f-identity_numbers")
    office_page.get_by_role("button", name="下载人员数据").click()
    expect(office_page.locator("#e-reason")).to_contain_text("须填写理由")
    office_page.fill("#f-reason", "迁往市级平台")
    for button, name, expected in (
        ("下载人员数据", "volunteers.xlsx", ELDER),
        ("下载时长数据", "hours.xlsx", "朱阿婆"),
    ):
        with office_page.expect_download() as download:
            office_page.get_by_role("button", name=button).click()
        with ZipFile(download.value.path()) as archive:
            assert expected in str(read_table(name, archive.read(name)))
    reload_until(office_page, "/office/move-out", "王丽 · 海宁市妇联 · 含证件号码 · 迁往市级平台")
    sign_in = ["--url", url, "--phone", "13857300012", "--password", PASSWORD]
    subprocess.run([sys.executable, "-m", "deploy.cli", "export", folder, *sign_in], check=True)
    hours, people = (
        read_table(name, (folder / name).read_bytes()) for name in ("hours.xlsx", "volunteers.xlsx")
    )
    assert sum(round(float(row.cells["Hours"]) * 60) for row in hours.rows) == 162 * 60 + 150
    assert ELDER not in str(people)


def _register(page, name, number, phone):
    page.goto("/register")
    register(Effort(page), name, number, phone, label="海宁市妇联")
    expect(page.get_by_role("status").first).to_be_visible()


def _submit(page):
    page.locator("main form button[type=submit]:not([tabindex])").last.click()
    expect(page.get_by_role("status").first).to_be_visible()


def _upload(page, step, sheets, **fields):
    file = io.BytesIO()
    with workbook(file) as book:
        for title, rows in sheets.items():
            sheet = book.add_worksheet(title)
            for number, row in enumerate(rows):
                sheet.write_row(number, 0, row)
    page.goto("/office/move-in")
    page.locator("main").get_by_role("link", name=step).click()
    page.set_input_files(
        "#f-file", {"name": "台账.xlsx", "mimeType": "", "buffer": file.getvalue()}
    )
    for name, value in fields.items():
        page.fill(f"#f-{name}", value)
    _submit(page)


def _press(page, button):
    with page.expect_navigation():
        button.click()


def _choose_meaning(page, heading, field):
    with page.expect_navigation():
        page.get_by_label(f"{heading}: 含义").select_option(field)


def _accept_proposals(page):
    while page.locator(".answer.is-proposed").count():
        _press(page, page.locator(".answer.is-proposed"))


def _confirm(page, outcome):
    wait_for_job(page, ".sheet")
    _accept_proposals(page)
    expect(page.locator(".open-work")).to_contain_text("尚未导入")
    for declaration in page.locator(".declarations > .form-check input").all():
        declaration.check()
    _press(page, page.locator("#decide button"))
    reload_until(page, page.url, outcome)
