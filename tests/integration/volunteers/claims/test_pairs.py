"""A shift's staff check in person that an account and a listed profile are one woman's.

``open_check`` stands for the activities service, which has found the caller to be on that staff.
"""

import re
from typing import Any

import pytest

from services.volunteers.membership.claims.operations.pairs import publish_pairs, review_pairs
from tests.integration.volunteers.browsing import browser_as, form_with
from tests.integration.volunteers.claimants import add_listed, codes_sent_to, open_check
from tests.integration.volunteers.claims.claims_helpers import (
    NEW_PHONE,
    PHONE,
    open_claims,
    register,
)
from tests.integration.volunteers.conftest import VolunteersService

PROOF = "/volunteers/me/phone-proof"


def prove_phone(service: VolunteersService, account_id: str, headers: dict[str, str]) -> None:
    service.call("POST", PROOF, headers=headers)
    [code] = codes_sent_to(service, account_id)
    assert service.call("PUT", PROOF, headers=headers, json={"code": code}).status_code < 300


def answer(service: VolunteersService, key: str, role: str = "organiser", **body: str) -> Any:
    """Return the outcome, or the type of the problem."""
    path = f"/volunteers/{key}/pair-check"
    result = service.call("PUT", path, role, json={"answer": "same", **body}).get_json()
    return result.get("outcome") or re.split("[/#:]", result["type"])[-1]


def marked(service: VolunteersService, record_id: str) -> list[str]:
    """Return the accounts that the record's latest event pairs with it."""
    publish_pairs(context=service.context)
    states = [row["data"] for row in service.events(_id=record_id) if "revision" in row["data"]]
    return states[-1].get("claimant_ids", [])


def merged_into(service: VolunteersService, record_id: str) -> str | None:
    return service.store.people.get(record_id).get("merged_into")


def test_organisers_word_is_enough_once_the_listed_phone_is_proved(
    service: VolunteersService,
) -> None:
    record_id = add_listed(service, phone=PHONE)
    account_id, headers = register(service)
    prove_phone(service, account_id, headers)
    untouched, [claim] = service.store.people.get(account_id), open_claims(service)
    assert marked(service, record_id) == [account_id]
    assert service.store.people.get(account_id) == untouched, "she can observe nothing of the pair"
    open_check(service, account_id)
    assert answer(service, account_id) == "merged"
    assert (merged_into(service, record_id), marked(service, record_id)) == (account_id, [])
    undo = f"/volunteers/claims/{claim['claim_id']}/undo"
    assert service.call("POST", undo, "coordinator", json={"reason": "有误"}).status_code == 200
    assert (merged_into(service, record_id), marked(service, record_id)) == (None, [])
    assert answer(service, account_id) == "check-not-open"


@pytest.mark.parametrize(
    ("listed_phone", "is_proved"), [(PHONE, False), (NEW_PHONE, True), (None, True)]
)
def test_spare_account_needs_a_coordinators_tap_as_well(
    service: VolunteersService, listed_phone: str | None, is_proved: bool
) -> None:
    record_id = add_listed(service, phone=listed_phone)
    account_id, headers = register(service)
    if is_proved:
        prove_phone(service, account_id, headers)
    open_check(service, account_id)
    assert answer(service, account_id) == "awaits_coordinator"
    assert (merged_into(service, record_id), marked(service, record_id)) == (None, [])
    tasks = service.call("GET", "/today/volunteers", "coordinator").get_json()["items"]
    [task] = [task for task in tasks if task["kind"] == "claim"]
    assert service.person("organiser")["name"] in task["detail"]
    browser = browser_as(service, "coordinator")
    form = browser.get(task["href"]).forms[0]
    [action] = task["actions"]
    tap = browser.post(action["href"], {"csrf": form["csrf"].value, **action["values"]})
    assert (tap.location, merged_into(service, record_id)) == ("/office", account_id)


def test_coordinator_does_not_complete_her_own_check(service: VolunteersService) -> None:
    add_listed(service, phone=PHONE)
    account_id, _ = register(service)
    open_check(service, account_id, "coordinator")
    assert answer(service, account_id, "coordinator") == "awaits_coordinator"
    accept = f"/volunteers/claims/{open_claims(service)[0]['claim_id']}/accept"
    refused = service.call("POST", accept, "coordinator", json={"alone_reason": "只有我"})
    assert refused.get_json()["type"].endswith("own-check")
    assert service.call("POST", accept, "root", json={}).status_code == 200


def test_only_an_open_check_of_somebody_else_can_be_answered(service: VolunteersService) -> None:
    record_id = add_listed(service, phone=PHONE)
    account_id, _ = register(service)
    assert answer(service, account_id) == answer(service, "0" * 24) == "check-not-open"
    open_check(service, account_id)
    assert answer(service, account_id, "volunteer") == "check-not-open"
    assert answer(service, record_id) == "check-not-open"
    service.clock.advance(minutes=15)
    assert answer(service, account_id) == "check-not-open"
    organiser = service.person("organiser")
    own_record_id = add_listed(service, organiser["name"], organiser["phone"])
    service.call("POST", "/volunteers/me/claim-code", "organiser")
    open_check(service, own_record_id)
    assert answer(service, own_record_id, number_tail=organiser["number"][-4:]) == "own-claim"


def test_listed_woman_shows_which_account_is_hers(service: VolunteersService) -> None:
    record_id = add_listed(service, phone=PHONE, born="1980-02")
    impostor_id, account_id = register(service)[0], register(service)[0]
    assert {*marked(service, record_id)} == {impostor_id, account_id}
    browser, url = browser_as(service, "organiser"), f"/me/pair-checks/{record_id}?then=/onsite/s"
    assert "waits=1" in browser.get(f"{url}&waits=2").headers["Refresh"]
    open_check(service, record_id)
    page, number = browser.get(f"{url}&waits=1"), service.store.people.get(account_id)["number"]
    assert not [text for text in (PHONE, "1980", number) if text in page.text]
    form = form_with(page, "number_tail")
    form["number_tail"] = "x"
    assert "后4位" in form.submit(status=422).text
    form["number_tail"] = number[-4:]
    assert form.submit().location == "/onsite/s"
    checks = {claim["account_id"]: bool(claim["check"]) for claim in open_claims(service)}
    assert (checks, marked(service, record_id)) == ({impostor_id: False, account_id: True}, [])


def test_mark_goes_with_a_no_or_a_departure_and_returns_with_an_undo(
    service: VolunteersService,
) -> None:
    record_id = add_listed(service, phone=PHONE)
    account_id, _ = register(service)
    open_check(service, account_id)
    assert answer(service, account_id, answer="different") == "different"
    assert marked(service, record_id) == []
    assert answer(service, account_id, answer="unsure") == "unchecked"
    assert marked(service, record_id) == [account_id]
    service.call("POST", f"/volunteers/{account_id}/death", "root", json={})
    review_pairs(context=service.context)
    assert marked(service, record_id) == []


def test_namesakes_are_left_to_a_coordinator(service: VolunteersService) -> None:
    record_ids = [add_listed(service), add_listed(service, phone=NEW_PHONE)]
    account_id, _ = register(service)
    open_check(service, account_id)
    assert [marked(service, key) for key in record_ids] == [[], []]
    assert (answer(service, account_id), len(open_claims(service))) == ("check-not-open", 2)
