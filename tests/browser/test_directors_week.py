"""A director's week: import families, visit, pass on a concern, give a gift, print the sheet.

The director heads a village's women's federation; the coordinator account plays her. ``first`` and
``second`` are two families in need, both overdue for a visit. A concern noted on a visit becomes a
help request. The gift distribution sheet shows names only once a reason is given.

``browsers.open_in_profile(profile, user)`` opens a page signed in as that user, with the profile's
screen width, language and JavaScript setting. ``profile.translate(zh, en)`` picks the text in that
language.
"""

import re

from playwright.sync_api import expect

from tests.browser import page_checks
from tests.browser.browser_sessions import reload_until
from tests.browser.office_steps import (
    downloaded,
    open_more,
    open_office_page,
    reveal_action,
    sheet_text,
    show_shortcuts,
)


def test_the_directors_week(browsers, profile):
    first, second = f"Gao {profile}", f"Tang {profile}"
    rows = "".join(f"{name},单亲,本人同意,Bridge Road,2020-01-01\n" for name in (first, second))
    table = f"姓名,困难类型,建档依据,住址,最近走访\n{rows}".encode()
    with browsers.open_in_profile(profile, "coordinator") as page:
        main = page.locator("main")

        def tap(zh, en, role="link"):
            assert page_checks.layout(page) == []
            main.get_by_role(role, name=profile.translate(zh, en), exact=True).click()

        def record(zh, en):
            show_shortcuts(page)
            tap(zh, en)

        open_office_page(page, "/desk/families")
        open_more(page)
        tap("导入家庭", "Import families")
        page.set_input_files("#f-file", {"name": "a.csv", "mimeType": "text/csv", "buffer": table})
        main.locator("form [type=submit]").click()
        page.wait_for_url(re.compile("/import/"))
        reload_until(page, page.url, profile.translate("导入这 2 行", "Import 2 rows"))
        tap("导入这 2 行", "Import 2 rows", "button")
        reload_until(page, "/desk/visits/due", second)

        record("登记走访", "Record a visit")
        tap(f"登记走访: {first}", f"Record visit: {first}")
        tap("见到了", "Seen", "button")
        expect(page.get_by_role("status")).to_contain_text(
            profile.translate("已记录", "Visit recorded")
        )
        assert main.inner_text().index(second) < main.inner_text().index(first)

        tap(f"登记走访: {second}", f"Record visit: {second}")
        main.locator("summary").click()
        page.fill("#f-note", "Her wages are unpaid.")
        page.select_option("#f-concern", "help")
        tap("见到了", "Seen", "button")
        expect(page.get_by_role("status")).to_contain_text(profile.translate("权益岗", "passed on"))
        page.goto("/desk/requests?state=all")
        main.locator("tbody th a").first.click()
        expect(main).to_contain_text("Her wages are unpaid.")

        page.goto("/desk/families")
        main.locator("tr", has_text=second).get_by_role("link").click()
        open_more(page)
        tap("新增慰问", "Add gift")
        page.check("[name=kind][value=gift]")
        page.fill("#f-cash", "500元")
        page.check("[name=planned]")
        tap("保存慰问", "Save gift", "button")
        expect(page.get_by_role("status")).to_be_visible()
        page.goto("/desk/gifts")
        open_more(page)
        tap("发放表", "Distribution sheet")
        expect(main).not_to_contain_text(second)
        page.fill("#f-reason", "Signatures")
        tap("显示完整台账", "Show in full", "button")
        cells = sheet_text(downloaded(page, reveal_action(page, "Excel")))
        assert f"{second}\tBridge Road" in cells

        for label in (
            ("补录活动", "Log an activity"),
            ("登记求助", "Help request"),
            ("事件上报", "Incident"),
        ):
            record(*label)
            expect(main.locator("form[method=post]").first).to_be_visible()
