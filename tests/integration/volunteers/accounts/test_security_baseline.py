"""SECURITY_BASELINE: the second factor, the idle limit, address ranges and the request log."""

import json
from base64 import urlsafe_b64decode
from dataclasses import replace
from ipaddress import ip_network

import pytest

from deploy.health.probes import PROBES, Installation
from services.volunteers.core.accounts.operations import password_sign_in
from services.volunteers.core.accounts.operations.staff_sessions import replicate_powers
from shared.baseline import Baseline
from shared.security.tokens import NotSignedIn
from shared.web import revocation_cache
from shared.web.access import authenticate_token
from tests.integration.volunteers.accounts.second_factor_helpers import (
    current_code,
    enable_second_factor,
)
from tests.integration.volunteers.accounts.sign_in_pages_helpers import phone_of, submit_sign_in
from tests.integration.volunteers.browsing import form_posting_to
from tests.integration.volunteers.conftest import start_service
from tests.support.databases import restore, take_snapshot
from tests.unit.volunteers.samples import PASSWORD

PEOPLE, SCREEN, POLL = "/office/people", "/onsite/1/screen/now", "/onsite/1/list"


@pytest.fixture(scope="module")
def started(mongo_uri, token_keys, tmp_path_factory):
    baseline = Baseline(
        admin_networks=(ip_network("127.0.0.0/24"),), log_folder=tmp_path_factory.mktemp("logs")
    )
    for service in start_service(mongo_uri, token_keys, baseline):
        service.app.extensions["request_log"].files.start = lambda: None  # tests flush it
        yield service, take_snapshot(service.store.database)


@pytest.fixture
def service(started, monkeypatch):
    service, snapshot = started
    monkeypatch.setattr(revocation_cache, "RELOAD_SECONDS", 0)
    restore(service.store.database, snapshot)
    service.clock.advance(minutes=1)
    take_log(service)
    return service


def take_log(service):
    service.app.extensions["request_log"].files.flush()
    entries = []
    for file in sorted(service.settings.baseline.log_folder.rglob("*.jsonl")):
        entries += map(json.loads, file.read_text().splitlines())
        file.unlink()
    return entries


def sign_in(service, role, **more):
    body = {"phone": phone_of(service, role), "password": PASSWORD, **more}
    return service.call("POST", "/sessions", json=body).get_json()


def enrol(service, role):
    secret = enable_second_factor(service, role)
    service.clock.advance(seconds=30)
    return sign_in(service, role, one_time_code=current_code(service, secret))


def refresh(service, tokens):
    body = {"refresh_token": tokens["refresh_token"]}
    return service.call("POST", "/sessions/refresh", json=body).get_json()


def outcome(service, tokens, method="GET", path="/volunteers", address="127.0.0.1", **more):
    headers = {"Authorization": f"Bearer {tokens['access_token']}", "X-Forwarded-For": address}
    response = service.call(method, path, headers=headers, **more)
    return "ok" if response.status_code < 300 else response.json["type"].rpartition("/")[2]


def identify(service, token, path="/"):
    return authenticate_token(token, service.app.extensions["kindhours"], {"PATH_INFO": path})


@pytest.fixture
def browser(service):
    """A coordinator's browser, which is led through enrolment to the page that she wanted."""
    browser, response = submit_sign_in(
        service, phone_of(service, "coordinator"), to=f"/sign-in?next={PEOPLE}"
    )
    page = form_posting_to(response.maybe_follow(), f"/me/second-factor?next={PEOPLE}").submit()
    form = form_posting_to(page, f"/me/second-factor/confirm?next={PEOPLE}")
    form["one_time_code"] = current_code(service, page.html.find("code").text)
    assert form.submit().maybe_follow().request.path == PEOPLE
    return browser


def test_staff_have_no_powers_without_a_second_factor_and_cannot_drop_it(service):
    for role in ("organiser", "coordinator", "root"):
        tokens = sign_in(service, role)
        assert outcome(service, tokens) == "second-factor-needed"
        assert outcome(service, tokens, path="/volunteers/me") == "ok"
    earlier = sign_in(service, "coordinator")
    tokens = enrol(service, "coordinator")
    assert outcome(service, tokens) == "ok"
    assert refresh(service, earlier)["status"] == 401
    own = "/volunteers/me/second-factor"
    assert outcome(service, tokens, "DELETE", own, json={}) == "second-factor-required"


def test_a_later_role_needs_the_factor(service):
    tokens = sign_in(service, "volunteer")
    grant = {
        "volunteer_id": tokens["volunteer_id"],
        "role": "coordinator",
        "organisation_id": service.organisation_id("东一镇"),
    }
    assert outcome(service, enrol(service, "root"), "POST", "/grants", json=grant) == "ok"
    assert outcome(service, refresh(service, tokens)) == "second-factor-needed"


@pytest.mark.parametrize("kind", ["desk_seat", "adviser"])
def test_a_later_place_at_a_desk_needs_the_factor(service, kind):
    tokens = sign_in(service, "volunteer")
    assert identify(service, tokens["access_token"]).opens_powers
    data = {"volunteer_id": tokens["volunteer_id"], "powers": [{"kind": kind}], "revision": 1}
    replicate_powers([{"type": "registers.powers_changed", "data": data}], service.context)
    assert outcome(service, tokens) == "not-signed-in"
    assert not identify(service, refresh(service, tokens)["access_token"]).opens_powers


def test_a_session_from_before_the_setting_opens_no_powers(service):
    before = replace(service.context, settings=replace(service.settings, baseline=None))
    phone = phone_of(service, "coordinator")
    old = password_sign_in.sign_in(
        password_sign_in.SignInRequest(phone=phone, password=PASSWORD, address="a"), context=before
    )
    tokens = {"access_token": old.access_token, "refresh_token": old.refresh_token}
    assert outcome(service, tokens) == "not-signed-in"
    assert outcome(service, refresh(service, tokens)) == "second-factor-needed"


@pytest.mark.parametrize("method", ["sms", "wechat"])
def test_a_phone_cannot_enrol_and_has_no_idle_limit(service, method):
    person_id = service.person("coordinator")["_id"]
    token = service.store.sessions.begin(person_id, "", service.clock.now, method)
    service.clock.advance(hours=1)
    tokens = refresh(service, {"refresh_token": token})
    for request in (("GET", "/volunteers"), ("POST", "/volunteers/me/second-factor")):
        assert outcome(service, tokens, *request, json={}) == "password-sign-in-needed"


def test_replacing_a_lost_factor_takes_two_people(service):
    path = f"/volunteers/{enrol(service, 'coordinator')['volunteer_id']}"
    first, second = enrol(service, "administrator"), enrol(service, "root")
    assert outcome(service, first, "DELETE", f"{path}/second-factor") == "ok"
    tokens, own = sign_in(service, "coordinator"), "/volunteers/me/second-factor"
    assert outcome(service, tokens, "POST", own, json={}) == "confirmation-needed"
    assert outcome(service, first, "POST", f"{path}/vouch") == "issuer-vouches"
    assert outcome(service, second, "POST", f"{path}/vouch") == "ok"
    assert outcome(service, enrol(service, "coordinator")) == "ok"


def test_only_administrators_are_bound_to_the_networks(service):
    outside, own = "203.0.113.9", "/volunteers/me/second-factor"
    refused = "outside-admin-networks"
    assert outcome(service, sign_in(service, "root"), "POST", own, outside, json={}) == refused
    tokens = enrol(service, "root")
    assert outcome(service, tokens, address="::ffff:127.0.0.9") == "ok"
    assert outcome(service, tokens, address=outside) == refused
    assert outcome(service, tokens, address=f"127.0.0.1, {outside}") == refused
    assert outcome(service, tokens, path="/volunteers/me", address=outside) == "ok"
    assert outcome(service, enrol(service, "coordinator"), address=outside) == "ok"


def test_actions_keep_a_session_until_it_is_idle(service, browser):
    volunteer = sign_in(service, "volunteer")
    for minutes in (5, 29, 2, 29):
        service.clock.advance(minutes=minutes)
        assert browser.get(PEOPLE).maybe_follow().request.path == PEOPLE
    service.clock.advance(minutes=31)
    assert "长时间未操作" in browser.get(PEOPLE).maybe_follow().text
    assert "access_token" in refresh(service, volunteer)


@pytest.mark.parametrize(
    "target", [POLL, SCREEN, "/onsite/1/now", "/c/attendances/1/now", "/progress"]
)
def test_polling_does_not_keep_a_session(service, browser, target):
    service.clock.advance(minutes=29)
    headers = {"Referer": "http://kindhours.test/progress"}
    browser.get(f"/session/renew?next={target}", headers=headers, status=307)
    service.clock.advance(minutes=2)
    assert outcome(service, {"access_token": browser.cookies["session"]}) == "not-signed-in"
    assert browser.get(PEOPLE).maybe_follow().request.path == "/sign-in"


def test_an_idle_session_serves_only_the_check_in_screen_for_a_day(service, browser):
    for _ in range(2):
        service.clock.advance(hours=9)
        browser.get(f"/session/renew?next={POLL}", status=401)
        browser.get(f"/session/renew?next={SCREEN}", status=307)
        assert identify(service, browser.cookies["session"], SCREEN).has("coordinator")
        with pytest.raises(NotSignedIn):
            identify(service, browser.cookies["session"], POLL)
    service.clock.advance(hours=9)
    assert browser.get(f"/session/renew?next={SCREEN}").follow().request.path == "/sign-in"


def test_the_log_has_account_and_address_and_nothing_of_the_url(service):
    sign_in(service, "volunteer", password="secret but wrong")
    tokens = sign_in(service, "volunteer")
    outcome(service, tokens, path="/volunteers/secret?q=secret", address="203.0.113.9")
    service.client.get("/secret", headers={"Referer": "/help"})
    entries = failed, _, read, unrouted = take_log(service)
    assert (failed["named_accounts"], failed["status"]) == ([tokens["volunteer_id"]], 401)
    assert (read["account"], read["address"]) == (tokens["volunteer_id"], "203.0.113.9")
    assert "named_accounts" not in unrouted
    assert "secret" not in json.dumps(entries)


def test_a_visit_to_help_leaves_no_line(service, browser):
    take_log(service)
    for minutes in (0, 20, 60):
        service.clock.advance(minutes=minutes)
        for path in ("/help", "/help/empty.css", "/%68elp/x", "/assets/now/kindhours.css"):
            browser.get(path, status="*").maybe_follow(status="*")
    assert take_log(service) == []


def test_desk_members_without_a_factor_are_reported(service, browser, monkeypatch):
    def seat(role, organisation_id):
        powers = [{"kind": "desk_seat", "organisation_id": organisation_id}]
        data = {"volunteer_id": service.person(role)["_id"], "powers": powers, "revision": 1}
        replicate_powers([{"type": "registers.powers_changed", "data": data}], service.context)

    def count_tasks():
        tasks = urlsafe_b64decode(browser.get("/volunteers/parts/tasks").body)
        return tasks.count(b'"desk_second_factor"')

    def examine():
        [probe] = [probe for probe in PROBES if probe.name == "desks"]
        finding = probe.examine(Installation(lambda _: service.store.database, service.clock.now))
        return finding and finding[0]

    own = service.person("coordinator")["grants"][0]["organisation_id"]
    seat("volunteer", own)
    seat("organiser", own)
    seat("root", service.store.organisations.root()["_id"])  # outside her scope
    assert (count_tasks(), examine()) == (2, None)
    monkeypatch.setenv("SECURITY_BASELINE", "yes")
    enrol(service, "volunteer")
    assert (count_tasks(), examine()) == (1, "failing")
    enrol(service, "root")
    assert examine() == "warning"
    enrol(service, "organiser")
    assert (count_tasks(), examine()) == (0, None)


def test_the_code_is_asked_for_plainly_and_only_a_wrong_one_is_an_error(service):
    enrol(service, "coordinator")
    _, prompt = submit_sign_in(service, phone_of(service, "coordinator"))
    assert not prompt.html.select("#trouble, .is-invalid, button[value=sms]")
    assert PASSWORD not in prompt.text
    for password in (PASSWORD, "a mistyped password"):
        form = prompt.forms[0]
        form["password"], form["one_time_code"] = password, "abcdef"
        page = form.submit(status=422)
        assert len(page.html.select("#trouble, [name=one_time_code]")) == 2
