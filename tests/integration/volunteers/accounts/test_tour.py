"""The guided tour signs in without a password, but only locally and only to example accounts.

The tour belongs to a trial installation with example data: a bar on each page switches between its
example accounts, which ``tour_file`` lists. Without that file there is no tour. ``LOCAL`` describes
a request made directly from the same machine. The stranger is not listed, and so stands for a real
account.

``service`` is the volunteers service (see conftest.py). Its accounts include "root" (administrator
of the whole city 试点市), "administrator" (of the county 东区), "coordinator" (of the county 东区),
"organiser" (of the town 东一镇), "volunteer" (in the town 东一镇) and "stranger" (a volunteer in
another county). The third argument of ``call`` is the account that sends the request.
"""

from dataclasses import replace
from datetime import timedelta
from pathlib import Path

import pytest

from services.volunteers.core.accounts.operations.sessions import end_tour_sessions
from services.volunteers.wsgi import create
from shared.pages.tour_accounts import (
    TourAccount,
    TourKiosk,
    kiosk_path,
    write_accounts,
    write_kiosk,
)
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD

LOCAL = {"HTTP_HOST": "127.0.0.1:8080", "REMOTE_ADDR": "127.0.0.1", "HTTP_X_DIRECT_LOOPBACK": "1"}
CHROME = "text/html,application/xml;q=0.9,*/*;q=0.8,application/signed-exchange;v=b3;q=0.7"
ROLES = ("administrator", "coordinator", "organiser", "volunteer")


@pytest.fixture(scope="module")
def example_app(shared_app, tmp_path_factory):
    """The service's application as the launcher starts it for an example."""
    shared, own = shared_app
    settings = shared.app.extensions["kindhours"].settings
    tour_path = tmp_path_factory.mktemp("example") / "tour.json"
    return create(replace(settings, tour_file=str(tour_path)), clock=shared.clock, own=own)


@pytest.fixture
def tour_file(service, example_app):
    path = Path(example_app.extensions["kindhours"].settings.tour_file)
    people = {role: service.person(role) for role in ROLES}
    accounts = [
        TourAccount(role, person["name"], person["_id"], PASSWORD)
        for role, person in people.items()
    ]
    write_accounts(path, accounts)
    kiosk_path(path).unlink(missing_ok=True)
    service.app = example_app
    return path


def browser_at(service, **environ):
    browser = open_browser(service.app)
    browser.extra_environ |= LOCAL | environ
    return browser


def switch(browser, role, **fields):
    """Submit the tour's form that signs in as the example account with this role."""
    csrf = browser.get("/about").html.select_one("meta[name=csrf]")["content"]
    return browser.post("/session/tour", {"csrf": csrf, "role": role, **fields}, status="*")


def assert_no_tour(service, browser):
    sessions = service.store.sessions.collection.count_documents({})
    assert not browser.get("/about").html.select(".tour")
    assert switch(browser, "administrator").status_code == 404
    assert switch(browser, "", start="yes").status_code == 404
    assert service.store.sessions.collection.count_documents({}) == sessions
    assert_no_screens(service, browser)


def assert_no_screens(service, browser):
    """Even with a valid session in a screen's cookie, naming that screen changes nothing."""
    token = service.signed_in("volunteer")["Authorization"].removeprefix("Bearer ")
    browser.set_cookie("tour_volunteer_session", token)
    referrer = {"Referer": f"http://{browser.extra_environ['HTTP_HOST']}/?tour_screen=volunteer"}
    for query, headers in (("&tour_screen=volunteer", {}), ("", referrer)):
        response = browser.get(f"/about?size=large{query}", headers=headers, status=200)
        assert response.headers["X-Frame-Options"] == "DENY"
        assert response.headers["Content-Security-Policy"].endswith("frame-ancestors 'none'")
        assert service.person("volunteer")["name"] not in response.text
    assert browser.cookies["size"] == "large"
    assert [name for name in browser.cookies if "tour" in name] == ["tour_volunteer_session"]
    assert "<li" not in browser.get("/parts/gathered/tour-events", status="*").text


def open_screen(browser, screen, path="/me"):
    return browser.get(f"{path}?tour_screen={screen}").maybe_follow()


def test_one_tap_switches_account_and_ends_the_previous_session(service, tour_file):
    browser = browser_at(service)
    for role in ROLES:
        assert switch(browser, role).status_code == 303
        assert service.person(role)["name"] in browser.get("/me").html.select_one(".tour").text
        assert service.store.sessions.collection.distinct("volunteer_id") == [
            service.person(role)["_id"]
        ]


def test_the_tours_sessions_end_with_the_tour(service, tour_file):
    settings = replace(service.context.settings, tour_file=str(tour_file))
    context = replace(service.context, settings=settings)
    with_password = service.signed_in("coordinator")
    browser = browser_at(service)
    switch(browser, "coordinator")
    end_tour_sessions(context=context)
    assert browser.get("/me").status_code == 200
    tour_file.unlink()
    end_tour_sessions(context=context)
    assert browser.get("/me", status="*").status_code != 200
    assert (
        service.app.test_client().get("/api/v1/volunteers/me", headers=with_password).json["name"]
    )


def test_an_example_account_with_a_new_phone_can_still_be_switched_to(service, tour_file):
    path = f"/volunteers/{service.person('volunteer')['_id']}"
    assert service.call("PATCH", path, "root", json={"phone": "13700001111"}).status_code == 200
    assert switch(browser_at(service), "volunteer").status_code == 303


def test_only_a_local_browser_becomes_the_kiosk_and_is_signed_out(service, tour_file):
    browser = browser_at(service)
    switch(browser, "coordinator")
    assert switch(browser, "kiosk").status_code == 404  # an earlier release's example has none
    write_kiosk(tour_file, TourKiosk("token", {}, "2026-05-04T12:00:00+08:00"))
    assert switch(browser_at(service, HTTP_X_DIRECT_LOOPBACK="0"), "kiosk").status_code == 404
    assert switch(browser, "kiosk").location.endswith("/kiosk")
    assert browser.cookies["kiosk"] == "token"
    assert "session" not in browser.cookies
    assert not service.store.sessions.collection.find_one()


def test_each_screen_has_its_own_account_and_the_visitor_keeps_hers(service, tour_file):
    browser = browser_at(service)
    switch(browser, "coordinator")
    own = dict(browser.cookies)
    assert switch(browser, "", start="yes").status_code == 307
    service.clock.now += timedelta(hours=1)  # each screen has to renew its own session
    for screen in ("organiser", "volunteer"):
        page = open_screen(browser, screen)
        assert service.person(screen)["name"] in page.html.main.text
        assert page.headers["X-Frame-Options"] == "SAMEORIGIN"
        assert page.headers["Content-Security-Policy"].endswith("frame-ancestors 'self'")
    browser.get("/about?lang=en&size=large&tour_screen=volunteer")
    assert {name: value for name, value in browser.cookies.items() if "tour" not in name} == own
    link = {"Referer": "http://127.0.0.1:8080/about?tour_screen=volunteer", "Accept": CHROME}
    assert browser.get("/me", headers=link).location.endswith("/me?tour_screen=volunteer")
    tab = browser.get("/me", headers=link | {"Sec-Fetch-Dest": "document"}).maybe_follow()
    assert service.person("coordinator")["name"] in tab.html.main.text
    assert tab.headers["X-Frame-Options"] == "DENY"
    browser.post("/session/tour/end", {"csrf": own["csrf"]})
    assert browser.cookies.keys() == own.keys()
    assert service.store.sessions.collection.distinct("volunteer_id") == [
        service.person("coordinator")["_id"]
    ]


def test_a_real_account_cannot_be_signed_in_to_inside_a_screen(service, tour_file):
    browser = browser_at(service)
    browser.get("/about")
    before = dict(browser.cookies)
    fields = {"phone": service.person("stranger")["phone"], "password": PASSWORD}
    browser.post("/sign-in?tour_screen=volunteer", {"csrf": before["csrf"], **fields}, status=303)
    assert browser.cookies == before


def test_a_production_start_has_no_tour(service, example_app):
    def list_rules(app):
        return {rule.rule for rule in app.url_map.iter_rules()}

    assert list_rules(example_app) - list_rules(service.app) == {"/parts/gathered/tour-events"}
    assert_no_tour(service, browser_at(service))


def test_deleting_the_file_of_example_accounts_ends_the_tour(service, tour_file):
    tour_file.unlink()
    assert_no_tour(service, browser_at(service))


@pytest.mark.parametrize(
    "environ",
    [
        {"HTTP_X_DIRECT_LOOPBACK": "0"},
        {"HTTP_X_DIRECT_LOOPBACK": ""},
        {"HTTP_HOST": "hours.example.org"},
        {"HTTP_HOST": "127.0.0.1.example.org"},
        {"REMOTE_ADDR": "203.0.113.5"},
    ],
)
def test_a_proxied_or_remote_request_has_no_tour(service, tour_file, environ):
    assert_no_tour(service, browser_at(service, **environ))


def test_a_real_account_has_no_tour_and_cannot_be_switched_to(service, tour_file):
    browser, person = browser_at(service), service.person("stranger")
    assert switch(browser, person["_id"]).status_code == 404
    csrf = browser.cookies["csrf"]
    browser.post("/sign-in", {"csrf": csrf, "phone": person["phone"], "password": PASSWORD})
    assert_no_tour(service, browser)


def test_an_example_account_with_a_new_password_cannot_be_switched_to(service, tour_file):
    changes = {"password_hash": service.store.passwords.hash("a password of my own")}
    service.store.people.change_silently(service.person("administrator"), changes)
    browser = browser_at(service)
    assert switch(browser, "administrator").status_code == 409
    assert "session" not in browser.cookies


def test_another_site_can_neither_switch_nor_be_redirected_to(service, tour_file):
    browser = browser_at(service)
    assert switch(browser, "volunteer", csrf="forged").status_code == 403
    assert "example.org" not in switch(browser, "volunteer", next="//example.org").location
