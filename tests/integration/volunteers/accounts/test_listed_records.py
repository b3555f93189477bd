"""One rule decides which listed records a link or a code may open, and an upgrade applies it too.

``add_listed`` imports 李桂英 of 东一村, in the county of the account "coordinator".
"""

from collections.abc import Callable
from typing import Any
from unittest.mock import patch

import pytest

from services.volunteers.core.people.store.opening import ListedRecords
from services.volunteers.store.wrongly_opened import close_wrongly_opened
from tests.integration.volunteers.browsing import browser_as
from tests.integration.volunteers.claimants import (
    add_listed,
    codes_sent_to,
    enter_with_document,
    file_claim,
)
from tests.integration.volunteers.claims.claims_helpers import NEW_PHONE, PHONE, register
from tests.integration.volunteers.conftest import Response, VolunteersService
from tests.unit.volunteers.samples import PASSWORD

RESET = "/volunteers/forgotten-password"
GUARDIAN = {"name": "林妈妈", "relation": "mother", "phone": "+8613700000001"}


def as_root(service: VolunteersService, method: str, path: str, **body: Any) -> Any:
    response = service.call(method, path, "root", json=body)
    assert response.status_code < 300, response.text
    return response.get_json(silent=True)


def store_fields(service: VolunteersService, record_id: str, **fields: Any) -> str:
    service.store.people.collection.update_one({"_id": record_id}, {"$set": fields})
    return record_id


def number_of(service: VolunteersService, record_id: str) -> str:
    return service.store.people.get(record_id)["number"]


def enter_code(service: VolunteersService, number: str, code: str) -> Response:
    body = {"phone": number, "code": code, "new_password": PASSWORD}
    return service.call("PUT", RESET, json=body)


def reset(service: VolunteersService, record_id: str) -> Response:
    """Ask for a code with the record's number, and enter the latest one that its phone got."""
    number = number_of(service, record_id)
    assert service.call("POST", RESET, json={"phone": number}).status_code == 204
    return enter_code(service, number, ["000000", *codes_sent_to(service, record_id)][-1])


def use_sign_in_code(service: VolunteersService, record_id: str) -> None:
    code = as_root(service, "POST", f"/volunteers/{record_id}/sign-in-code")["code"]
    body = {"number": number_of(service, record_id), "code": code, "new_password": PASSWORD}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204


def use_invitation(service: VolunteersService, record_id: str) -> None:
    link = as_root(service, "POST", f"/volunteers/{record_id}/invitation")
    body = {"token": link["url"].partition("token=")[2], "pin": link["pin"]}
    body["new_password"] = PASSWORD
    assert service.call("POST", "/volunteers/invitations/accept", json=body).status_code == 200


def adult(service: VolunteersService) -> str:
    return add_listed(service, phone=PHONE, born="1970")


def child(service: VolunteersService) -> str:
    born = str(service.clock.now.year - 14)
    return store_fields(service, adult(service), birth_date=born, guardian=GUARDIAN)


def unknown_age(service: VolunteersService) -> str:
    return add_listed(service, phone=PHONE)


def with_a_child_merged_in(service: VolunteersService) -> str:
    record_id = adult(service)
    as_root(
        service,
        "POST",
        f"/volunteers/{child(service)}/merge",
        into=record_id,
        reason="同一人",
        phone_checked=True,
    )
    return record_id


def team_leader(service: VolunteersService) -> str:
    record_id = adult(service)
    town_id = service.organisation_id("东一镇")
    as_root(
        service, "POST", "/teams", name="巾帼队", organisation_id=town_id, leader_ids=[record_id]
    )
    return record_id


def suspended(service: VolunteersService) -> str:
    record_id = adult(service)
    as_root(service, "POST", f"/volunteers/{record_id}/suspend", reason="待核实")
    return record_id


def separated(service: VolunteersService) -> str:
    record_id = adult(service)
    path = f"/volunteers/{add_listed(service, '王兰', PHONE, '1971')}"
    as_root(service, "POST", f"{path}/merge", into=record_id, reason="同一人", phone_checked=True)
    as_root(service, "POST", f"{path}/unmerge", reason="同名")
    return record_id


def with_a_new_phone(service: VolunteersService) -> str:
    record_id = add_listed(service, phone=NEW_PHONE, born="1970")
    as_root(service, "PATCH", f"/volunteers/{record_id}", phone=PHONE)
    return record_id


def with_a_withdrawn_invitation(service: VolunteersService) -> str:
    record_id = adult(service)
    use_invitation(service, record_id)
    as_root(service, "DELETE", f"/volunteers/{record_id}/invitation")
    return record_id


@pytest.mark.parametrize(
    ("add_record", "open_ways"),
    [
        (adult, {"invitation", "claim", "reset"}),
        (unknown_age, {"claim"}),
        (with_a_new_phone, {"invitation"}),
        (with_a_withdrawn_invitation, {"invitation"}),
        (child, set()),
        (with_a_child_merged_in, set()),
        (team_leader, set()),
        (suspended, set()),
        (separated, set()),
    ],
)
def test_every_way_in_follows_the_rule(
    service: VolunteersService, add_record: Callable[[VolunteersService], str], open_ways: set[str]
) -> None:
    record_id = add_record(service)
    born = service.store.people.get(record_id)["birth_date"]
    invitation = as_root(service, "GET", f"/volunteers/{record_id}/invitation")
    account_id, headers = register(service)
    # The claimant gives the listed year of birth, unless it is a child's.
    if born == "1970":
        store_fields(service, account_id, birth_date="1970-05-01")
    service.call("POST", "/volunteers/me/claim-code", headers=headers)
    works = {
        "invitation": invitation["can_invite"],
        "claim": bool(codes_sent_to(service, record_id)),
        "reset": reset(service, record_id).status_code == 204,
    }
    assert {way for way in works if works[way]} == open_ways


def test_reset_answers_for_a_child_as_for_an_unknown_number(service: VolunteersService) -> None:
    record_id = child(service)
    refused = reset(service, record_id)
    assert codes_sent_to(service, record_id) == []
    number = number_of(service, record_id)
    service.store.people.collection.delete_one({"_id": record_id})
    unknown = enter_code(service, number, "000000")
    assert refused.status_code == 422
    assert refused.json["detail"] == unknown.json["detail"]


def test_code_sent_before_an_obstacle_arose_opens_nothing(service: VolunteersService) -> None:
    record_id = adult(service)
    number = number_of(service, record_id)
    service.call("POST", RESET, json={"phone": number})
    [code] = codes_sent_to(service, record_id)
    store_fields(service, record_id, guardian=GUARDIAN)
    assert enter_code(service, number, code).status_code == 422


def test_wrong_claimant_cannot_return_by_a_reset(service: VolunteersService) -> None:
    record_id, body = enter_with_document(service)
    claim = file_claim(service, body)
    as_root(service, "POST", f"{claim}/accept")
    as_root(service, "POST", f"{claim}/undo", reason="不是本人")
    assert reset(service, record_id).status_code == 422


def reset_without_the_rule(service: VolunteersService, record_id: str) -> dict[str, str]:
    """Open the record as release 0.6 allowed, and return the headers of a session."""
    with patch.object(ListedRecords, "list_obstacles", return_value=set()):
        assert reset(service, record_id).status_code == 204
    return service.sign_in(number_of(service, record_id))


def upgrade(service: VolunteersService) -> None:
    close_wrongly_opened(service.store.database, lambda _done, _total: None)


def list_accounts_to_confirm(service: VolunteersService) -> list[str]:
    tasks = service.call("GET", "/today/volunteers", "coordinator").json["items"]
    return [task["href"] for task in tasks if task["kind"] == "password_reset"]


@pytest.mark.parametrize(
    "add_record", [child, unknown_age, team_leader, with_a_withdrawn_invitation]
)
def test_upgrade_closes_and_lists_a_wrongly_opened_record(
    service: VolunteersService, add_record: Callable[[VolunteersService], str]
) -> None:
    record_id = add_record(service)
    headers = reset_without_the_rule(service, record_id)
    generation = service.store.people.get(record_id)["generation"]

    upgrade(service)
    closed = service.store.people.get(record_id)
    upgrade(service)

    assert service.store.people.get(record_id) == closed
    assert closed["password_hash"] is None
    assert closed["generation"] > generation
    assert service.store.sessions.list_for_volunteer(record_id, service.clock.now) == []
    assert service.call("GET", "/volunteers/me", headers=headers).status_code == 401
    assert reset(service, record_id).status_code == 422
    [href] = list_accounts_to_confirm(service)
    browser_as(service, "coordinator").get(href).mustcontain("该密码已作废")


def test_closed_record_opens_with_a_sign_in_code(service: VolunteersService) -> None:
    record_id = child(service)
    reset_without_the_rule(service, record_id)
    upgrade(service)
    use_sign_in_code(service, record_id)
    headers = service.sign_in(number_of(service, record_id))
    assert service.call("GET", "/volunteers/me", headers=headers).json["unconfirmed"] == []


def test_upgrade_leaves_the_accounts_that_were_rightly_opened(service: VolunteersService) -> None:
    by_reset = adult(service)
    reset(service, by_reset)
    in_person = child(service)
    use_sign_in_code(service, in_person)
    reset(service, in_person)
    invited = add_listed(service, "王兰", NEW_PHONE, "1971")
    use_invitation(service, invited)
    store_fields(service, invited, guardian=GUARDIAN)
    confirmed = add_listed(service, "周红", NEW_PHONE)
    reset_without_the_rule(service, confirmed)
    as_root(service, "POST", f"/volunteers/{confirmed}/vouch")
    reset(service, confirmed)
    before = list(service.store.people.collection.find())

    upgrade(service)

    assert list(service.store.people.collection.find()) == before
