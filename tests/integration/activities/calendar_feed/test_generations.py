"""Links and codes end with their account's generation, however late or often the event comes."""

from dataclasses import replace
from datetime import timedelta

import pytest

from services.activities.on_site.offline_roll_call.domain.personal_codes import (
    PersonalCodeNotOurs,
    hash_code,
)
from services.activities.on_site.offline_roll_call.operations.download import (
    personal_codes,
    prepare_roster,
)
from services.activities.on_site.offline_roll_call.operations.sync import read_personal_code
from shared.contracts.envelope import format_instant
from shared.contracts.volunteers import GenerationsPublished, GenerationStarted
from shared.health import bus_store
from shared.security.auth import Grant, Identity
from shared.security.tokens import sign
from shared.time.clock import system_clock
from tests.integration.activities.browsers import (
    browser_for,
    form_posting_to,
    main_text,
    organiser_browser,
)
from tests.integration.activities.kiosks.builders import KioskScenario
from tests.integration.activities.samples import ORGANISER

LINK = "/sign-ups/mine/calendar-link"
PART = "/activities/parts/own-links"


@pytest.fixture
def signed_in(service, token_keys):
    """Return a function that gives the headers of a token issued now, in some generation."""

    def build(volunteer_id, generation=0, **fields):
        identity = replace(Identity(volunteer_id, "1" * 12, generation=generation), **fields)
        token = sign(identity, token_keys[0], at=service.clock.now, minutes=15)
        return {"Authorization": f"Bearer {token}"}

    return build


def start(service, volunteer_id, generation, *, revokes=True):
    not_before = format_instant(service.clock.now + timedelta(seconds=2)) if revokes else None
    data = {"volunteer_id": volunteer_id, "generation": generation, "not_before": not_before}
    service.deliver(GenerationStarted, data)


def confirm(service, **age):
    as_of = format_instant(system_clock() - timedelta(**age))
    service.deliver(GenerationsPublished, {"as_of": as_of})


def open_list(browser):
    browser.get("/my/shifts")  # sets the CSRF cookie, which a fragment does not
    return browser.get(PART)


def get_link(service, headers):
    return service.request("GET", LINK, by=headers).json


def fetch(service, link):
    return service.client.get(link["url"].removeprefix("http://kindhours.test")).status_code


def test_old_link_ends_and_its_owner_is_shown_the_new_one(service, signed_in):
    person = service.put_volunteer()
    old = get_link(service, signed_in(person))
    assert (old["last_fetched_at"], fetch(service, old)) == (None, 200)
    assert get_link(service, signed_in(person))["last_fetched_at"]
    start(service, person, 7, revokes=False)
    assert fetch(service, old) == 404
    page = browser_for(service, person, language="en").get("/my/shifts/calendar")
    assert "your earlier link no longer works" in main_text(page)
    assert fetch(service, {"url": page.html.textarea.text}) == 200
    assert not get_link(service, signed_in(person, 7))["replaces_ended_link"]


def test_late_event_ends_only_the_link_of_the_old_token(service, signed_in):
    person = service.put_volunteer()
    old, new = get_link(service, signed_in(person)), get_link(service, signed_in(person, 7))
    assert (fetch(service, old), fetch(service, new)) == (404, 200), "the token is proof enough"
    for generation in (7, 3, 7):
        start(service, person, generation)
        assert (fetch(service, old), fetch(service, new)) == (404, 200)


def test_generation_that_arrives_before_its_person_counts(service, signed_in):
    person = "5a" * 12
    old = get_link(service, signed_in(person))
    start(service, person, 7)
    service.put_volunteer(volunteer_id=person)
    assert fetch(service, old) == 404
    assert fetch(service, get_link(service, signed_in(person, 7))) == 200


@pytest.mark.parametrize(("revokes", "limited"), [(True, False), (False, True)])
def test_token_of_an_ended_session_gets_nothing_new(service, signed_in, revokes, limited):
    person = service.put_volunteer()
    headers, code = signed_in(person, limited=limited), f"/kiosks/codes/{person}"
    start(service, person, 7, revokes=revokes)
    for method, path in (("GET", LINK), ("GET", code), ("POST", code)):
        assert service.request(method, path, by=headers).json["type"].endswith("token-outdated")


def test_merged_duplicates_link_is_refused(service, signed_in):
    kept, duplicate = service.put_volunteer(), service.put_volunteer()
    link = get_link(service, signed_in(duplicate))
    service.store.people.rows.update_one({"_id": duplicate}, {"$set": {"merged_into": kept}})
    assert fetch(service, link) == 404


def test_link_and_then_kiosk_code_pause_while_no_heartbeat_arrives(service, signed_in):
    scenario = KioskScenario(service)
    link = get_link(service, signed_in(scenario.people[0]))
    confirm(service, hours=25)
    assert scenario.enter().json["type"].endswith("kiosk-codes-paused")
    confirm(service, minutes=31)
    assert (fetch(service, link), scenario.enter().status_code) == (503, 200)
    confirm(service, minutes=20)
    confirm(service, minutes=40)
    assert fetch(service, link) == 200


def test_heartbeat_does_not_vouch_for_a_dead_letter(service, signed_in):
    link = get_link(service, signed_in(service.put_volunteer()))
    confirm(service, minutes=31)
    queues = [{"handler": "activities.end_links", "waiting": 0, "dead": 1, "letters": []}]
    bus_store.save_snapshot(service.store.database, {"queues": queues}, system_clock())
    confirm(service, minutes=0)
    assert fetch(service, link) == 503


def test_kiosk_code_and_personal_code_end(service):
    scenario = KioskScenario(service)
    person, codes = scenario.people[0], personal_codes(service.activity_settings)
    generation = int(service.clock.now.timestamp()) + 1
    start(service, person, generation, revokes=False)
    for code in (scenario.kiosk_code, codes.generate(person, service.context.today)):
        assert scenario.enter(code).json["type"].endswith("no-shift-at-kiosk")
    page = browser_for(service, person, language="en").get("/my/code")
    assert "any printed card no longer work" in main_text(page)
    page = form_posting_to(page, "/my/code/kiosk").submit().follow()
    assert scenario.enter(page.html.select_one(".kiosk-digits").text).status_code == 200
    new_code = codes.generate(person, service.context.today, generation)
    assert scenario.enter(new_code).status_code == 200
    organiser = Identity(ORGANISER, "2" * 12, (Grant("organiser", "/"),))
    [row] = prepare_roster(scenario.shift_id, organiser, context=service.context)["people"]
    assert hash_code(new_code) in row["marks"]


def test_offline_scan_from_before_the_new_generation_still_counts(service):
    person, scanned_at = service.put_volunteer(), service.clock.now
    code = personal_codes(service.activity_settings).generate(person, service.context.today)
    service.clock.advance(minutes=1)
    start(service, person, int(service.clock.now.timestamp()))
    service.clock.advance(minutes=1)
    assert read_personal_code(code, scanned_at, service.context) == person
    with pytest.raises(PersonalCodeNotOurs):
        read_personal_code(code, service.clock.now, service.context)


def test_owner_ends_her_link_and_code_from_the_list(service, signed_in):
    scenario = KioskScenario(service)
    link = get_link(service, signed_in(scenario.people[0]))
    part = open_list(browser_for(service, scenario.people[0]))
    assert link["url"].partition("key=")[2] not in part.text
    assert "前台" not in part.text
    for action in ("/my/shifts/calendar/renew", "/my/code/kiosk/end"):
        assert form_posting_to(part, action).submit().location == "/me/sessions"
    assert (fetch(service, link), scenario.enter().status_code) == (404, 409)


def test_organiser_revokes_a_kiosk_that_she_added_from_the_list(service):
    scenario = KioskScenario(service)
    assert "前台" not in browser_for(service, ORGANISER).get(PART).text, "no role in this session"
    part = open_list(organiser_browser(service))
    assert form_posting_to(part, "/revoke").submit().location == "/me/sessions"
    assert scenario.enter().json["type"].endswith("kiosk-not-paired")


def test_list_leads_to_the_replacements_of_what_has_ended(service, signed_in):
    person = KioskScenario(service).people[0]
    fetch(service, get_link(service, signed_in(person)))
    start(service, person, 7, revokes=False)
    buttons = browser_for(service, person).get(PART).html.select("a.btn")
    assert [button["href"] for button in buttons] == ["/my/shifts/calendar", "/my/code/kiosk"]
