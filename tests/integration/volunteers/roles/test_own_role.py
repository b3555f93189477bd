"""A lone administrator makes herself her office's coordinator, and nobody else can.

"root" administers 试点市. Below it, 东区 has "administrator" and "coordinator".
"""

from datetime import timedelta

import pytest

from shared.pages import cookies
from tests.integration.volunteers.browsing import browser_as

PAGE = "/office/grants/new?own=1"
REASON = "本单位只有我一人"


def take(service, role="coordinator", organisation="试点市", **body):
    body |= {"volunteer_id": service.person("root")["_id"], "role": role}
    body["organisation_id"] = service.organisation_id(organisation)
    return service.call("POST", "/grants", "root", json=body)


def remove_colleagues(service):
    for name in ("administrator", "coordinator"):
        person = service.person(name)
        for grant in person["grants"]:
            path = f"/grants/{person['_id']}/{grant['role']}/{grant['organisation_id']}"
            assert service.call("DELETE", path, "root").status_code == 204


def roles_of_root(service):
    return [grant["role"] for grant in service.person("root")["grants"]]


def test_a_coordinator_below_bars_her_until_a_week_after_losing_the_role(service):
    assert take(service, alone_reason=REASON).json["type"] == "/problems/own-role"
    browser = browser_as(service, "root")
    browser.get("/office/grants").mustcontain(no=PAGE)
    assert browser.get(PAGE).location == "/office/grants/invitations"
    remove_colleagues(service)
    assert take(service, alone_reason=REASON).status_code == 403
    assert roles_of_root(service) == ["administrator"]
    service.clock.now += timedelta(days=7)
    assert take(service, alone_reason=REASON).status_code == 201


@pytest.fixture
def alone(service):
    remove_colleagues(service)
    service.clock.now += timedelta(days=7)
    return service


def test_she_takes_the_role_once_and_it_is_logged(alone):
    form = browser_as(alone, "root").get("/office/grants").click(href="own=1").forms["own-role"]
    form.submit(status=422)
    form["alone_reason"] = REASON
    response = form.submit(status=303)
    assert response.location.startswith("/session/renew")
    assert cookies.SESSION not in response.test_app.cookies  # so the token is renewed
    assert take(alone, alone_reason=REASON).status_code == 201

    assert roles_of_root(alone) == ["administrator", "coordinator"]
    log = alone.call("GET", "/sole-decisions/volunteers", "root").json["items"]
    assert [(row["kind"], row["reason"]) for row in log] == [("own_role", REASON)]


def test_she_needs_a_reason_and_gets_no_other_role_or_organisation(alone):
    attempts = (
        take(alone),
        take(alone, "organiser", alone_reason=REASON),
        take(alone, organisation="东一镇", alone_reason=REASON),
    )
    assert {attempt.json["type"] for attempt in attempts} == {"/problems/own-role"}
    assert roles_of_root(alone) == ["administrator"]
