"""People who were imported or entered by staff claim their records when they register.

``service`` is the volunteers service, which can send SMS. Its account "coordinator" manages the
county 东区, with the town 东一镇 and the village 东一村. ``add_listed`` imports 李桂英 without an
ID document. ``enter_with_document`` enters 王小芳 with one.
"""

from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from datetime import timedelta
from typing import Any

import pytest

from services.volunteers.core.accounts.domain import CODES_PER_RECIPIENT_A_DAY
from services.volunteers.membership.claims.operations.decisions import accept_claim
from services.volunteers.membership.claims.operations.proof import (
    has_asked_lately,
    request_own_code,
)
from services.volunteers.membership.reorganisation.operations import (
    follow_moves,
    merge_organisation,
)
from shared.refusal import Refusal
from shared.security.auth import Grant, Identity
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.browsing import browser_as, form_posting_to, form_with
from tests.integration.volunteers.claimants import (
    add_listed,
    codes_sent_to,
    enter_with_document,
    file_claim,
)
from tests.integration.volunteers.claims.claims_helpers import (
    NEW_PHONE,
    PHONE,
    open_claims,
    register,
)
from tests.integration.volunteers.conftest import VolunteersService
from tests.integration.volunteers.privacy.privacy_helpers import publish, reply
from tests.integration.volunteers.registration.registration_pages_helpers import filled_form
from tests.support.contexts import make_context
from tests.support.pages import open_browser
from tests.unit.volunteers.samples import PASSWORD, card

OWN_CODE = "/volunteers/me/claim-code"


def can_sign_in(service: VolunteersService, login: str) -> bool:
    body = {"phone": login, "password": PASSWORD}
    return service.call("POST", "/sessions", json=body).status_code == 201


def test_volunteer_claims_her_record_by_code_and_a_coordinator_can_undo_it(
    service: VolunteersService,
) -> None:
    record = service.store.people.get(add_listed(service, phone=PHONE, born="1980-02"))
    account_id, headers = register(service)
    [claim] = open_claims(service)
    service.call("POST", OWN_CODE, headers=headers)
    [code] = codes_sent_to(service, record["_id"])
    response = service.call("PUT", OWN_CODE, headers=headers, json={"code": code})
    assert response.get_json() == {"numbers": [record["number"]]}
    assert service.store.people.get(record["_id"])["merged_into"] == account_id
    assert can_sign_in(service, record["number"])
    assert open_claims(service) == []
    assert service.call("PUT", OWN_CODE, headers=headers, json={"code": code}).status_code == 422

    path = f"/volunteers/claims/{claim['claim_id']}/undo"
    assert service.call("POST", path, "coordinator", json={"reason": "同名"}).status_code == 200
    assert service.store.people.get(record["_id"])["status"] == "active"
    assert not can_sign_in(service, record["number"])
    _, headers = register(service)  # a second try, under a new account
    service.call("POST", OWN_CODE, headers=headers)
    assert codes_sent_to(service, record["_id"]) == [code]


def test_claimant_sees_the_same_whether_or_not_there_is_a_record(
    service: VolunteersService,
) -> None:
    add_listed(service, phone=PHONE)
    seen = []
    for phone in (PHONE, NEW_PHONE):
        _, headers = register(service, phone=phone)
        responses = [service.call("POST", OWN_CODE, headers=headers) for _ in range(5)]
        responses.append(service.call("PUT", OWN_CODE, headers=headers, json={"code": "1"}))
        seen.append([(row.status_code, row.get_json().get("detail")) for row in responses])
    assert seen[0] == seen[1]
    assert {status for status, _ in seen[0]} == {202, 422, 429}


@pytest.mark.parametrize(
    ("record", "claimant", "tasks"),
    [
        ({"name": "张大妈"}, {}, 0),  # a shared or recycled phone
        ({"born": "1955"}, {}, 1),
        ({"born": "2010-03-01"}, {"birth_date": "2010-03-01"}, 1),
        ({}, {"birth_date": "2010-03-01"}, 1),
        ({"phone": None}, {}, 1),
        ({"phone": None, "born": "1955"}, {}, 0),
    ],
)
def test_doubtful_match_gets_no_code(
    service: VolunteersService, record: dict[str, Any], claimant: dict[str, Any], tasks: int
) -> None:
    record_id = add_listed(service, **{"phone": PHONE, **record})
    _, headers = register(service, **claimant)
    assert service.call("POST", OWN_CODE, headers=headers).status_code == 202
    assert (codes_sent_to(service, record_id), len(open_claims(service))) == ([], tasks)


@pytest.mark.parametrize(
    ("path", "body"), [("death", {}), ("suspend", {"reason": "x"}), ("leave", {"reason": "x"})]
)
def test_code_stops_working_when_the_record_ceases_to_be_active(
    service: VolunteersService, path: str, body: dict[str, str]
) -> None:
    record_id, registration = enter_with_document(service)
    claim = file_claim(service, registration)
    [code] = codes_sent_to(service, record_id)
    assert (
        service.call("POST", f"/volunteers/{record_id}/{path}", "root", json=body).status_code
        == 200
    )
    assert service.call("PUT", f"{claim}/code", json={"code": code}).status_code == 422
    assert service.call("POST", f"{claim}/accept", "coordinator", json={}).status_code == 409
    assert service.store.people.get(record_id)["password_hash"] is None


def test_claim_survives_the_merger_of_its_village(service: VolunteersService) -> None:
    record_id = add_listed(service)
    account_id, _ = register(service)
    village = {"name": "东二村", "level": "village", "parent_id": service.organisation_id("东一镇")}
    successor_id = service.call("POST", "/organisations", "root", json=village).get_json()[
        "organisation_id"
    ]
    merger = {"organisation_id": service.organisation_id("东一村"), "successor_id": successor_id}
    merge_organisation(merger | {"revision": 1}, context=service.context)
    follow_moves(context=service.context)
    [claim] = open_claims(service)
    path = f"/volunteers/claims/{claim['claim_id']}/accept"
    assert service.call("POST", path, "coordinator", json={}).status_code == 200
    record = service.store.people.get(record_id)
    assert (record["merged_into"], record["organisation_id"]) == (account_id, successor_id)


@pytest.mark.parametrize("erased", ["record", "account", "record with a document"])
def test_erasure_ends_a_claim_and_keeps_nothing_of_it(
    service: VolunteersService, erased: str
) -> None:
    if erased == "record with a document":
        key, body = enter_with_document(service)
        file_claim(service, body, phone=PHONE)
    else:
        key = {"record": add_listed(service), "account": register(service)[0]}[erased]
    [claim] = open_claims(service)
    body = {"number": service.store.people.get(key)["number"], "received": "in_person"}
    assert service.call("POST", f"/volunteers/{key}/erasure", "root", json=body).status_code < 300
    assert open_claims(service) == []
    path = f"/volunteers/claims/{claim['claim_id']}/accept"
    assert service.call("POST", path, "coordinator", json={}).status_code in (404, 409)
    publish(service)
    reply(service, {"_id": key}, retained=0)  # the other services have erased their part
    assert service.store.database["claims"].count_documents({}) == 0


def test_holder_of_a_listed_document_finishes_registering_with_a_code(
    service: VolunteersService,
) -> None:
    number = card(birth="19650308")
    record_id, _ = enter_with_document(service, number=number, birth_date="1965-03-08")
    record = service.store.people.get(record_id)
    form = filled_form(service, open_browser(service.app), **{"identity.number": number})
    page = form.submit().follow()
    assert not any(text in page.text for text in (record["number"], record["phone"][-4:] + "<"))
    assert not can_sign_in(service, PHONE)
    form = form_with(page, "code")
    [form["code"]] = codes_sent_to(service, record_id)
    assert record["number"] in form.submit().follow().text
    me = service.call("GET", "/volunteers/me", headers=service.sign_in(PHONE)).get_json()
    assert (me["volunteer_id"], me["provisional"]) == (record_id, False)


def test_code_completes_only_the_claim_that_asked_for_it(service: VolunteersService) -> None:
    record_id, body = enter_with_document(service)
    impostor = file_claim(service, body, phone=NEW_PHONE, password="一把新的好伞 indeed")
    own = file_claim(service, body)
    impostors_code, own_code = codes_sent_to(service, record_id)
    assert service.call("PUT", f"{own}/code", json={"code": impostors_code}).status_code == 422
    reset = {"phone": service.store.people.get(record_id)["number"], "new_password": PASSWORD}
    path = "/volunteers/forgotten-password"
    assert service.call("PUT", path, json=reset | {"code": own_code}).status_code == 422
    assert service.call("PUT", f"{own}/code", json={"code": own_code}).status_code == 200
    assert service.call("PUT", f"{impostor}/code", json={"code": impostors_code}).status_code == 422
    assert can_sign_in(service, body["phone"])
    assert NEW_PHONE not in str(list(service.store.database["claims"].find()))


def test_account_in_use_cannot_be_claimed(service: VolunteersService) -> None:
    number = service.identity_numbers["volunteer"]
    _, body = enter_with_document(service)
    file_claim(service, body, identity={"kind": "resident_card", "number": number})
    assert open_claims(service) == []
    assert codes_sent_to(service, service.person("volunteer")["_id"]) == []


def test_staff_record_needs_a_tap_and_a_second_coordinator(service: VolunteersService) -> None:
    record_id, body = enter_with_document(service)
    grant = {"volunteer_id": record_id, "organisation_id": body["organisation_id"]}
    service.call("POST", "/grants", "root", json=grant | {"role": "organiser"})
    claim = file_claim(service, body)
    assert codes_sent_to(service, record_id) == []
    assert service.call("POST", f"{claim}/accept", "coordinator", json={}).status_code == 200
    issuer = service.person("coordinator")["_id"]
    assert service.store.people.get(record_id)["provisional_by"] == issuer


def test_undo_locks_the_claimant_out_and_restores_the_phone(service: VolunteersService) -> None:
    record_id, body = enter_with_document(service)
    claim = file_claim(service, body, phone=NEW_PHONE)
    service.call("POST", f"{claim}/accept", "coordinator", json={})
    assert can_sign_in(service, NEW_PHONE)
    service.call("POST", f"{claim}/undo", "coordinator", json={"reason": "冒名"})
    record = service.store.people.get(record_id)
    assert (record["phone"], record["password_hash"]) == (f"+86{body['phone']}", None)
    assert service.store.sessions.collection.count_documents({"volunteer_id": record_id}) == 0
    events = unpack_events(service.store.people.collection.find_one(record_id)["outbox"])
    generations = [event["data"] for event in events if "generation" in event["data"]]
    assert ["disowned_since" in data for data in generations] == [False, True]
    file_claim(service, body)
    assert len(codes_sent_to(service, record_id)) == 1


def test_only_one_of_two_simultaneous_claims_is_accepted(service: VolunteersService) -> None:
    add_listed(service)
    register(service)
    register(service, phone=NEW_PHONE)
    actor = Identity(service.person("coordinator")["_id"], "", (Grant("coordinator", "/"),))

    def accept(claim: dict[str, Any]) -> str:
        try:
            return accept_claim(claim["claim_id"], actor=actor, context=service.context)["status"]
        except Refusal as refusal:
            return type(refusal).__name__

    with ThreadPoolExecutor(2) as threads:
        assert sorted(threads.map(accept, open_claims(service))) == ["ClaimNotPending", "accepted"]


@pytest.mark.parametrize(("decision", "is_merged"), [("accept", True), ("decline", False)])
def test_coordinator_decides_a_claim_from_today(
    service: VolunteersService, decision: str, is_merged: bool
) -> None:
    record_id = add_listed(service)
    _, headers = register(service)
    tasks = service.call("GET", "/today/volunteers", "coordinator").get_json()["items"]
    [href] = [task["href"] for task in tasks if task["kind"] == "claim"]
    browser = browser_as(service, "coordinator")
    assert href in browser.get(f"/office/people/{record_id}").text
    page = browser.get(href)
    assert PHONE in page.text
    form_posting_to(page, f"{href}/{decision}").submit(status=303).follow()
    assert bool(service.store.people.get(record_id).get("merged_into")) == is_merged
    service.call("POST", OWN_CODE, headers=headers)
    assert open_claims(service) == []


def test_newcomer_who_volunteered_before_is_led_to_her_hours(service: VolunteersService) -> None:
    record_id = add_listed(service, "王小芳", PHONE)
    page = filled_form(service, open_browser(service.app), has_history="on").submit().follow()
    form = form_with(form_with(page, "form").submit().follow(), "code")
    [form["code"]] = codes_sent_to(service, record_id)
    assert form.submit().follow().location == "/me", "this code has proved her phone too"
    assert service.store.people.get(record_id)["merged_into"]


def test_site_without_sms_sends_no_code(service: VolunteersService) -> None:
    record_id = add_listed(service, phone=PHONE)
    account_id, _ = register(service)
    settings = replace(service.settings, code_channels={"email": True})
    context = make_context(service.store, service.clock, settings)
    request_own_code(address="a", actor=Identity(account_id, ""), context=context)
    assert codes_sent_to(service, record_id) == []


def test_phone_gets_a_limited_number_of_codes_a_day(service: VolunteersService) -> None:
    record_id, body = enter_with_document(service)
    claim = file_claim(service, body)
    for _ in range(CODES_PER_RECIPIENT_A_DAY):
        service.clock.now += timedelta(minutes=61)
        assert service.call("POST", f"{claim}/code").status_code == 202
    assert len(codes_sent_to(service, record_id)) == CODES_PER_RECIPIENT_A_DAY


def test_phone_alone_cannot_reset_the_password_of_an_unclaimed_record(
    service: VolunteersService,
) -> None:
    record_id = add_listed(service, phone=PHONE)
    service.call("POST", "/volunteers/forgotten-password", json={"phone": PHONE})
    assert codes_sent_to(service, record_id) == []


def test_leadership_stays_behind_in_a_claim_and_returns_on_undo(service: VolunteersService) -> None:
    record_id = add_listed(service)
    body = {"name": "巾帼队", "organisation_id": service.organisation_id("东一镇")}
    team = service.call("POST", "/teams", "root", json=body | {"leader_ids": [record_id]})
    team_id = team.get_json()["team_id"]
    account_id, _ = register(service)
    [claim] = open_claims(service)
    path = f"/volunteers/claims/{claim['claim_id']}"
    assert service.call("POST", f"{path}/accept", "coordinator", json={}).status_code == 200
    assert service.store.teams.get(team_id)["leader_ids"] == []
    assert service.store.people.get(account_id)["team_ids"] == [team_id]
    service.call("POST", f"{path}/undo", "coordinator", json={"reason": "同名"})
    assert service.store.teams.get(team_id)["leader_ids"] == [record_id]
    assert service.store.people.get(account_id)["team_ids"] == []


def test_claimant_is_sent_to_the_nearest_office_with_a_coordinator(
    service: VolunteersService,
) -> None:
    _, headers = register(service)
    browser = open_browser(service.app, headers["Authorization"].removeprefix("Bearer "), "zh")
    browser.get("/me/claim").mustcontain("找东区的妇联干部")


def test_people_from_a_list_are_one_task_on_today(service: VolunteersService) -> None:
    for name in ("李桂英", "王秀英", "陈玉梅", "黄彩云"):
        record = service.store.people.get(add_listed(service, name))
        service.store.people.change_silently(record, {"from_list": True})
    tasks = service.call("GET", "/today/volunteers", "coordinator").get_json()["items"]
    [task] = [task for task in tasks if task["kind"] == "unknown_age"]
    assert "4" in task["title"]
    assert not task.get("more")


def test_request_is_remembered_for_two_weeks_even_without_a_record(
    service: VolunteersService,
) -> None:
    account_id, _ = register(service)
    settings = replace(service.settings, code_channels={"email": True})
    context = make_context(service.store, service.clock, settings)
    request_own_code(address="a", actor=Identity(account_id, ""), context=context)
    assert has_asked_lately(account_id, context)
    service.clock.now += timedelta(days=14)
    assert not has_asked_lately(account_id, context)
