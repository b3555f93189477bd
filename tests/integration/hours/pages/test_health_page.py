"""/office/health: all services, each told by itself; one that does not answer is seen."""

from typing import Any

from shared.version import VERSION
from tests.integration.hours.matrix import HER


def test_it_puts_all_together(desk: Any) -> None:
    for language, title in (("zh", "系统状态"), ("en", "System status")):
        page = desk.open(grants=[("coordinator", "/a/")], language=language)
        page = page.get(f"/office/health?lang={language}")
        assert title in page.html.h1.text
        assert page.html.select_one("#version").text.endswith(VERSION)
        for service in ("volunteers", "activities", "hours", "notifications", "registers"):
            assert f'include virtual="/{service}/parts/health?lang={language}"' in page.text
        assert len(page.html.select(".answer + .no-answer")) == 5
    sheet = page.html.find("link", href=lambda to: "health" in to)
    assert ".answer:empty" in desk.open().get(sheet["href"]).text


def test_the_banks_own_piece_names_its_work(desk: Any) -> None:
    browser = desk.open(grants=[("coordinator", "/a/")])
    assert "后台程序无响应" in browser.get("/hours/parts/health").text


def test_only_coordinators_see_it(desk: Any) -> None:
    desk.open().get("/office/health", status=403)
    desk.open(HER, [("organiser", "/a/")]).get("/office/health", status=403)
    assert desk.open(None).get("/office/health").status_int == 303
