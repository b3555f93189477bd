"""The system status page, its banner and its API.

"watch" is the monitoring process that runs the health checks; ``record_round`` stores the
results of one of its rounds, valid for five minutes. ``site.open(who, grants)`` returns a
signed-in browser, by default of VOLUNTEER without roles. ``None`` is an anonymous visitor.
``open_status`` returns the status page as a coordinator sees it.
"""

from datetime import timedelta
from typing import Any

from shared.health import store
from shared.health.checks import Check, Status
from shared.pages import Bilingual
from shared.time.clock import system_clock
from shared.version import VERSION
from tests.integration.hours.access_matrix.callers import VOLUNTEER

BANNER = "/hours/parts/health-banner"


def test_status_page_includes_every_service(site: Any) -> None:
    for language, title in (("zh", "系统状态"), ("en", "System status")):
        page = site.open(grants=[("coordinator", "/a/")], language=language)
        page = page.get(f"/office/health?lang={language}")
        assert title in page.html.h1.text
        assert page.html.select_one("#version").text.endswith(VERSION)
        for service in ("volunteers", "activities", "hours", "notifications", "registers"):
            assert f'include virtual="/{service}/parts/health?lang={language}"' in page.text
        assert len(page.html.select(".answer + .no-answer")) == 5
    sheet = page.html.find("link", href=lambda to: "health" in to)
    assert ".answer:empty" in site.open().get(sheet["href"]).text


def test_hours_fragment_reports_an_unresponsive_worker(site: Any) -> None:
    browser = site.open(grants=[("coordinator", "/a/")])
    assert "后台程序无响应" in browser.get("/hours/parts/health").text


def test_status_page_requires_a_coordinator(site: Any) -> None:
    site.open().get("/office/health", status=403)
    site.open(VOLUNTEER, [("organiser", "/a/")]).get("/office/health", status=403)
    assert site.open(None).get("/office/health").status_int == 303


def record_round(site: Any, *checks: Check, minutes_ago: int = 0) -> None:
    at = system_clock() - timedelta(minutes=minutes_ago)
    for check in (make_check("watch", "ok"), *checks):
        store.record(site.service.store.database, check, at, timedelta(minutes=5))


def make_check(name: str, status: Status) -> Check:
    return Check(name, Bilingual(name, name), status, Bilingual("建议", "advice"))


def open_status(site: Any) -> Any:
    return site.open(grants=[("coordinator", "/a/")]).get("/office/health?lang=en").html


def test_the_verdict_and_the_failing_checks_come_first(site: Any) -> None:
    record_round(site, make_check("holidays", "warning"), make_check("disk", "failing"))
    page = open_status(site)
    assert "1 fault needs attention" in page.select_one("#verdict").text
    assert [row["id"] for row in page.select("#problems > li")] == ["check-disk", "check-holidays"]
    assert not page.select_one("#technical").has_attr("open")


def test_the_page_says_that_watch_never_ran_or_has_stopped(site: Any) -> None:
    assert "never run" in open_status(site).select_one("#check-watch").text
    record_round(site, make_check("disk", "ok"), minutes_ago=6)
    [problem] = open_status(site).select("#problems > li")
    assert "They have stopped" in problem.text


def test_every_office_page_has_the_banner_for_coordinators(site: Any) -> None:
    coordinator = site.open(grants=[("coordinator", "/a/")])
    for path in ("/office", "/office/hours"):
        assert coordinator.get(path).text.count(BANNER) == 1
    assert BANNER not in coordinator.get("/hours").text
    record_round(site, make_check("disk", "failing"))
    open_status(site)
    assert "急事请打电话" in coordinator.get(BANNER).text


def test_administrator_without_contact_details_is_warned_on_the_home_page(site: Any) -> None:
    record_round(site, make_check("contact", "warning"))
    open_status(site)
    administrator = site.open(grants=[("administrator", "/a/")])
    assert "可能收不到通知" in administrator.get(f"{BANNER}?home=1").text
    assert administrator.get(BANNER).text.strip() == ""


def test_the_api_lists_the_checks_in_the_callers_language(site: Any, bearer: Any) -> None:
    record_round(site, make_check("disk", "failing"))
    headers = bearer(VOLUNTEER, [("coordinator", "/a/")]) | {"Accept-Language": "en"}
    report = site.open(None).get("/api/v1/health", headers=headers).json
    disk = {"name": "disk", "title": "disk", "status": "failing", "text": "advice"}
    assert (report["has_fault"], report["checks"][0]) == (True, disk)
