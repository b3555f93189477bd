"""A sole administrator confirms accounts alone, and recovers her own from the server.

"root" administers the city and is the only coordinator over 西区, home of "stranger".
东区 also has "administrator" and "coordinator".
"""

import re
from datetime import timedelta

import pytest
from click.testing import CliRunner

from deploy.commands import reset_password
from services.volunteers.core.accounts.views import describe_confirmation
from shared.security.auth import Identity
from tests.integration.volunteers.accounts.second_factor_helpers import enable_second_factor
from tests.integration.volunteers.browsing import browser_as, form_posting_to

NEW_PASSWORD = "另一把好伞 for sunshine"
REASON = {"alone_reason": "本单位只有我一人"}


def use_code(service, number, code):
    body = {"number": number, "code": code, "new_password": NEW_PASSWORD}
    assert service.call("PUT", "/volunteers/password", json=body).status_code == 204


def make_provisional(service, account):
    """Let root issue a code with which the account gets a password; return the path to confirm."""
    person = service.person(account)
    issued = service.call("POST", f"/volunteers/{person['_id']}/sign-in-code", "root")
    use_code(service, person["number"], issued.json["code"])
    return f"/volunteers/{person['_id']}/vouch"


def appoint(service, account, organisation):
    """Make the account a coordinator; return the path that revokes that."""
    ids = service.person(account)["_id"], service.organisation_id(organisation)
    body = {"volunteer_id": ids[0], "role": "coordinator", "organisation_id": ids[1]}
    assert service.call("POST", "/grants", "root", json=body).status_code == 201
    return f"/grants/{ids[0]}/coordinator/{ids[1]}"


def log(service, reader="root"):
    return service.call("GET", "/sole-decisions/volunteers", reader).json["items"]


def test_she_confirms_somebody_elses_account_without_a_reason_and_it_is_logged(service):
    make_provisional(service, "stranger")
    profile = f"/office/people/{service.person('stranger')['_id']}"
    page = browser_as(service, "root", "en").get(f"{profile}?tab=account")
    confirmed = form_posting_to(page, f"{profile}/vouch").submit(status=303).follow()
    assert "Decided alone: Account confirmed" in confirmed.text
    assert service.person("stranger")["provisional_by"] is None
    assert [(row["kind"], row["name"]) for row in log(service)] == [("account", "林月")]
    assert log(service, "coordinator") == []


def test_reason_does_not_help_while_a_colleague_exists_or_has_just_been_removed(service):
    grant, path = appoint(service, "organiser", "西区"), make_provisional(service, "stranger")
    colleague = f"/volunteers/{service.person('organiser')['_id']}"
    for change, body in (
        (("GET", colleague), None),
        (("POST", f"{colleague}/suspend"), {"reason": "调查"}),
        (("DELETE", grant), None),
    ):
        assert service.call(*change, "root", json=body).status_code < 300
        assert service.call("POST", path, "root", json=REASON).status_code == 403
    service.clock.now += timedelta(days=7)
    assert service.call("POST", path, "root", json=REASON).status_code == 200


def test_administrator_cannot_take_over_her_only_colleagues_account(service):
    appoint(service, "stranger", "西区")
    record = f"/office/people/{service.person('stranger')['_id']}?tab=account"
    browser_as(service, "root").get(record).mustcontain("改请运维人员在服务器上重设密码")
    refused = service.call("POST", make_provisional(service, "stranger"), "root", json=REASON)
    assert refused.status_code == 403
    person, root = service.person("stranger"), Identity(service.person("root")["_id"], "")
    assert describe_confirmation(person, root, service.store)["confirmers"] == []
    assert "在服务器上重设密码" in refused.json["detail"]


def test_command_replaces_password_and_second_factor_and_ends_sessions(service, monkeypatch):
    database, person = service.store.database, service.person("root")
    enable_second_factor(service, "root")
    monkeypatch.setenv("PUBLIC_URL", "https://office.test")
    monkeypatch.setattr(reset_password, "database_of", lambda _: database)
    monkeypatch.setattr(reset_password, "system_clock", service.clock)
    monkeypatch.setattr(type(database.client), "__exit__", lambda *_: None)  # the tests share it
    assert CliRunner().invoke(reset_password.command, ["13000000000"]).exit_code == 1
    output = CliRunner().invoke(reset_password.command, [person["phone"], "--second-factor"]).output
    assert database["sessions"].count_documents({"volunteer_id": person["_id"]}) == 0
    assert service.person("root")["password_hash"] is None
    use_code(service, person["number"], re.search(r"code: (\w+)", output)[1])
    service.clock.now += timedelta(minutes=1)
    headers = service.sign_in(person["phone"], NEW_PASSWORD)
    assert service.call("GET", "/grants", headers=headers).status_code == 200
    entries = service.call("GET", "/volunteers/me/accesses", headers=headers).json["items"]
    assert {row["what"] for row in entries} == {
        "server_reset_password",
        "server_reset_second_factor",
    }


@pytest.mark.parametrize("has_had_a_role", [False, True])
def test_only_coordinator_of_a_county_needs_the_city_only_for_staff(service, has_had_a_role):
    """Root, in the city, is a colleague, but too far away to confirm a plain volunteer."""
    appoint(service, "organiser", "西区")
    person = service.person("stranger")
    if has_had_a_role:
        grant = appoint(service, "stranger", "西一镇")
        assert service.call("DELETE", grant, "root").status_code < 300
    issued = service.call("POST", f"/volunteers/{person['_id']}/sign-in-code", "organiser")
    use_code(service, person["number"], issued.json["code"])
    caller = Identity(person["_id"], "")
    confirmation = describe_confirmation(service.person("stranger"), caller, service.store)
    offices = [row["organisation"] for row in confirmation["confirmers"]]
    response = service.call("POST", f"/volunteers/{person['_id']}/vouch", "organiser", json=REASON)
    if has_had_a_role:
        assert (offices, response.status_code) == (["试点市"], 403)
    else:
        assert (offices, response.status_code) == (["西区"], 200)
        assert [row["name"] for row in log(service)] == ["张敏"]
