"""Coordinators see the system's health on a status page, in a banner and through the API.

A monitoring process, named "watch", runs the health checks and stores their results.
``site.open(volunteer_id, grants)`` returns a browser signed in with those roles, by default as a
volunteer without any. ``bearer`` returns the same sign-in as API headers.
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
ORGANISATION_PATH = "/a/"  # where a role applies; any organisation will do
SERVICES = ("volunteers", "activities", "hours", "notifications", "registers")
RESULT_LIFETIME = timedelta(minutes=5)


def browse_as(site: Any, role: str, language: str = "zh") -> Any:
    return site.open(grants=[(role, ORGANISATION_PATH)], language=language)


def open_status_page(site: Any) -> Any:
    """Return the English status page as a coordinator sees it."""
    return browse_as(site, "coordinator").get("/office/health?lang=en").html


def make_check(name: str, status: Status) -> Check:
    title, advice = Bilingual(name, name), Bilingual("建议", "advice")
    return Check(name, title, status, advice)


def store_check_results(site: Any, *checks: Check, minutes_ago: int = 0) -> None:
    """Store ``checks`` as the monitoring process does, with its own sign of life."""
    at = system_clock() - timedelta(minutes=minutes_ago)
    for check in (make_check("watch", "ok"), *checks):
        store.record(site.service.store.database, check, at, RESULT_LIFETIME)


def test_status_page_includes_every_service(site: Any) -> None:
    """nginx replaces each include with that service's section, in an "answer" element."""
    for language, title in (("zh", "系统状态"), ("en", "System status")):
        page = browse_as(site, "coordinator", language).get(f"/office/health?lang={language}")
        assert title in page.html.h1.text
        assert page.html.select_one("#version").text.endswith(VERSION)
        for service in SERVICES:
            assert f'include virtual="/{service}/parts/health?lang={language}"' in page.text
        service_down_warnings = page.html.select(".answer + .no-answer")
        assert len(service_down_warnings) == len(SERVICES)

    # The stylesheet shows such a warning when the service's section is empty.
    stylesheet = page.html.find("link", href=lambda url: "health" in url)
    assert ".answer:empty" in site.open().get(stylesheet["href"]).text


def test_the_hours_section_reports_a_worker_that_is_not_running(site: Any) -> None:
    section = browse_as(site, "coordinator").get("/hours/parts/health")
    assert "后台程序无响应" in section.text  # "the worker is not responding"
    assert not section.html.select("details[open]")


def test_status_page_requires_a_coordinator(site: Any) -> None:
    volunteer, organiser, signed_out = site.open(), browse_as(site, "organiser"), site.open(None)
    volunteer.get("/office/health", status=403)
    organiser.get("/office/health", status=403)
    assert signed_out.get("/office/health").status_int == 303


def test_the_verdict_and_the_failing_checks_come_first(site: Any) -> None:
    store_check_results(site, make_check("holidays", "warning"), make_check("disk", "failing"))
    page = open_status_page(site)
    assert "1 fault needs attention" in page.select_one("#verdict").text
    assert [row["id"] for row in page.select("#problems .item")] == ["check-disk", "check-holidays"]
    assert not page.select_one("#passed").has_attr("open")
    assert "tell your administrator" in page.select_one("#verdict").text


def test_the_page_reports_that_monitoring_never_ran_or_has_stopped(site: Any) -> None:
    check = open_status_page(site).select_one("#check-watch")
    assert "never run" in check.select_one(".item-detail").text
    assert "kindhours" not in check.select_one(".item-detail").text
    assert "kindhours watch" in check.select_one("details:not([open])").text
    store_check_results(site, make_check("disk", "ok"), minutes_ago=6)  # past RESULT_LIFETIME
    [problem] = open_status_page(site).select("#problems .item")
    assert "have stopped" in problem.text


def test_every_office_page_has_the_banner_for_coordinators(site: Any) -> None:
    coordinator = browse_as(site, "coordinator")
    for path in ("/office", "/office/hours"):
        assert coordinator.get(path).text.count(BANNER) == 1
    assert BANNER not in coordinator.get("/hours").text
    store_check_results(site, make_check("broker", "failing"))
    open_status_page(site)  # refreshes the results that the banner caches
    assert "急事请打电话" in coordinator.get(BANNER).text  # "telephone in urgent cases"


def test_server_matters_are_tasks_of_the_top_administrator_and_no_banner(
    site: Any, bearer: Any
) -> None:
    store_check_results(site, make_check("contact", "warning"), make_check("backup", "failing"))
    open_status_page(site)  # refreshes the results that the banner caches
    for role in ("administrator", "coordinator"):
        assert browse_as(site, role).get(f"{BANNER}?home=1").text.strip() == ""
        headers = bearer(VOLUNTEER, [(role, ORGANISATION_PATH)]) | {"Accept-Language": "en"}
        tasks = site.open(None).get("/api/v1/today/hours", headers=headers).text
        for text in ("Needs attention: backup", "Set up fault messages"):
            assert (text in tasks) == (role == "administrator")


def test_the_api_lists_the_checks_in_the_callers_language(site: Any, bearer: Any) -> None:
    store_check_results(site, make_check("disk", "failing"))
    headers = bearer(VOLUNTEER, [("coordinator", ORGANISATION_PATH)]) | {"Accept-Language": "en"}
    report = site.open(None).get("/api/v1/health", headers=headers).json
    disk = {"name": "disk", "title": "disk", "status": "failing", "text": "advice"}
    assert report["has_fault"]
    assert disk in report["checks"]


def test_the_api_reports_the_fault_that_the_page_shows_before_it_is_recorded(
    site: Any, bearer: Any
) -> None:
    """No worker runs in these tests, whatever the last recorded check says."""
    store_check_results(site, make_check("hours", "ok"))
    headers = bearer(VOLUNTEER, [("coordinator", ORGANISATION_PATH)])
    report = site.open(None).get("/api/v1/health", headers=headers).json
    [check] = [check for check in report["checks"] if check["name"] == "hours"]
    assert (report["has_fault"], check["status"]) == (True, "failing")
    assert check["text"] in browse_as(site, "coordinator").get("/hours/parts/health").text


def test_restore_hold_is_left_to_its_own_banner(site: Any) -> None:
    store_check_results(site, make_check("restore", "failing"))
    assert open_status_page(site).select("#problems #check-restore")
    assert not browse_as(site, "coordinator").get(BANNER).html.select(".alert-danger")
