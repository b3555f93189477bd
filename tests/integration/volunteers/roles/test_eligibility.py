"""Every route to a role refuses a child, and an account that may be the grantor's own.

"administrator" grants the roles in 东区, which has another coordinator. Today is 2026-11-21.
"""

import pytest

from services.volunteers.core.people.domain.roles import RoleHolderTooYoung
from services.volunteers.workspace.site.operations import InitialAccount, build_first_person
from tests.integration.volunteers.staff_invitations.invitations_helpers import (
    API,
    accept,
    invite,
    statuses,
)
from tests.unit.volunteers.samples import PASSWORD, card, registration_body


def grant(service, role="coordinator", volunteer_id=None):
    body = {
        "volunteer_id": volunteer_id or service.person("volunteer")["_id"],
        "role": role,
        "organisation_id": service.organisation_id("东一镇"),
    }
    return service.call("POST", "/grants", "administrator", json=body)


def accept_link(service, role="coordinator"):
    return accept(service, invite(service, role))


def register(service, role, **details):
    token = invite(service, role).json["url"].partition("token=")[2]
    body = {"name": "沈芳", "phone": "13857300002", "password": PASSWORD, "consent_version": "1"}
    return service.call("POST", f"{API}/register", json=body | {"token": token, **details})


def store(service, account, **fields):
    service.store.people.change_silently(service.person(account), fields)


def problem(response):
    return response.json.get("type", "").removeprefix("/problems/")


@pytest.mark.parametrize("route", [grant, accept_link])
@pytest.mark.parametrize("tie", ["phone", "email", "former_account_ids"])
def test_second_account_of_the_grantor_gets_no_role(service, route, tie):
    store(service, "administrator", email="lan@example.org")
    grantor = service.person("administrator")
    ties = {
        "phone": grantor["phone"],
        "email": "Lan@example.org",
        "former_account_ids": [grantor["_id"]],
    }
    headers = {name: service.signed_in(name) for name in ("administrator", "volunteer")}
    service.signed_in = headers.get  # a shared phone and password would not sign in
    store(service, "volunteer", **{tie: ties[tie]})
    assert problem(route(service)) == "grantors-account"
    assert service.person("volunteer")["grants"] == []


def test_account_opened_with_the_grantors_code_gets_a_role_once_confirmed(service):
    store(service, "volunteer", provisional_by=service.person("administrator")["_id"])
    assert problem(grant(service)) == "grantor-controls-account"
    assert accept_link(service).status_code == 403
    path = f"/volunteers/{service.person('volunteer')['_id']}/vouch"
    service.call("POST", path, "coordinator", json={})
    assert grant(service).status_code == 201


def test_invitation_form_refuses_the_inviters_phone(service):
    phone = service.person("administrator")["phone"]
    response = register(service, "coordinator", phone=phone, identity={"number": card()})
    assert problem(response) == "inviters-phone"


def test_organiser_invited_without_an_id_number_needs_one_to_become_a_coordinator(service):
    account = register(service, "organiser", birth_date="1985-09-09", sex="female").json
    assert problem(grant(service, volunteer_id=account["volunteer_id"])) == "identity-number-needed"
    token = invite(service).json["url"].partition("token=")[2]
    headers = service.sign_in("13857300002")
    response = service.call("POST", f"{API}/accept", headers=headers, json={"token": token})
    assert problem(response) == "identity-number-needed"
    assert "used" not in statuses(service)[:1]


@pytest.mark.parametrize("route", [grant, accept_link])
@pytest.mark.parametrize(
    ("born", "is_refused"),
    [("2008-11-22", True), ("2008", True), ("2008-11-21", False), ("2007", False), ("", False)],
)
def test_role_needs_an_age_of_18(service, route, born, is_refused):
    store(service, "volunteer", birth_date=born)
    assert problem(route(service, "organiser")) == ("administrator-too-young" if is_refused else "")
    assert bool(service.person("volunteer")["grants"]) != is_refused


def test_teenager_gets_no_new_account_with_a_role(service):
    response = register(service, "organiser", birth_date="2010-01-01", sex="female")
    assert problem(response) == "administrator-too-young"
    assert statuses(service) == ["open"]
    fields = registration_body("", birth_date="2010-01-01")
    del fields["organisation_id"], fields["consent_version"]
    planned = InitialAccount(fields, "东区", [("administrator", "东区")])
    with pytest.raises(RoleHolderTooYoung):
        build_first_person(planned, service.bootstrap.organisations, service.context)


@pytest.mark.parametrize(("account", "status"), [("organiser", 422), ("volunteer", 200)])
def test_role_holder_cannot_be_made_a_child(service, account, status):
    identity = {"kind": "resident_card", "number": card("20100101")}
    body = {"birth_date": "2010-01-01", "identity": identity}
    path = f"/volunteers/{service.person(account)['_id']}"
    assert service.call("PATCH", path, "administrator", json=body).status_code == status
