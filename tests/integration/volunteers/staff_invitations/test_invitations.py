"""Colleagues are invited by a single-use link that carries a role.

"root" administers the city, and "administrator" and "coordinator" its county 东区. "volunteer" and
"stranger" have no role.
"""

from concurrent.futures import ThreadPoolExecutor
from datetime import timedelta
from urllib.parse import urlsplit

import pytest

from services.volunteers.membership.reorganisation.operations import merge_organisation
from shared.ids import new_id
from tests.integration.volunteers.browsing import browser_as, field_errors, form_with
from tests.integration.volunteers.staff_invitations.invitations_helpers import (
    API,
    accept,
    invite,
    statuses,
)
from tests.unit.volunteers.samples import PASSWORD, card


def open_link(browser, invitation):
    url = urlsplit(invitation.json["url"])
    return browser.get(f"{url.path}?{url.query}")


def filled_form(service, invitation, **changes):
    form = form_with(open_link(browser_as(service, None), invitation), "password")
    values = {"name": "沈芳", "phone": "13857300002", "consent_version": True}
    values |= {"password": PASSWORD, "password_again": PASSWORD, **changes}
    for name, value in values.items():
        form[name] = value
    return form


def test_first_colleague_registers_without_an_id_number_and_has_the_role_at_once(service):
    form = form_with(browser_as(service, "root").get("/office/grants/invitations"), "role")
    form["role"], form["organisation_id"] = "coordinator", service.organisation_id("西区")
    page = form.submit(status=200)
    assert page.html.select_one("main img")["src"].startswith("data:image/png")
    token = page.html.select_one("#invitation-link").text.partition("token=")[2]
    assert token not in str([*service.store.database["staff_invitations"].find()])
    browser = browser_as(service, None)
    preview = browser.get(f"/register/colleague?token={token}")
    assert preview.headers["Referrer-Policy"] == "strict-origin"
    assert statuses(service) == ["open"]
    form = form_with(preview, "password")
    values = {"name": "沈芳", "phone": "13857300002", "birth_date": "1985-09-09", "sex": "female"}
    for name, value in {**values, "password": PASSWORD, "password_again": PASSWORD}.items():
        form[name] = value
    form["consent_version"] = True
    assert form.submit(status=303).location == "/me/phone?sent=1&next=/office"
    assert (
        "沈芳" in browser.get("/office/grants/invitations", status=200).html.select_one("main").text
    )
    browser_as(service, None).get(f"/register/colleague?token={token}", status=403)


def test_inviter_cannot_become_her_own_second_person(service):
    invitation = invite(service)
    assert accept(service, invitation, "administrator").json["type"] == "/problems/own-invitation"
    assert [*field_errors(filled_form(service, invitation).submit(status=422))] == [
        "identity.number"
    ]
    assert "确保一人只有一个账号" in open_link(browser_as(service, None, "zh"), invitation).text
    own_number = {"identity.number": card(sequence=401)}
    filled_form(service, invitation, **own_number).submit(status=409)
    assert statuses(service) == ["open"]


def test_volunteer_signs_in_and_accepts_without_the_token_in_another_address(service):
    browser = browser_as(service, None, "en")
    sign_in = open_link(browser, invite(service)).click("Have an account")
    assert "token" not in sign_in.request.url
    form = form_with(sign_in, "password")
    form["phone"], form["password"] = service.person("volunteer")["phone"], PASSWORD
    renewal = form_with(form.submit().follow(), "token").submit(status=303)
    assert renewal.follow().location == "/office"
    browser.get("/office/grants", status=200)


def test_one_of_two_people_who_use_a_link_at_once_gets_the_role(service):
    invitation, people = invite(service), ("volunteer", "stranger")
    for person in people:
        service.signed_in(person)
    with ThreadPoolExecutor(2) as pool:
        codes = pool.map(lambda person: accept(service, invitation, person).status_code, people)
    assert sorted(codes) == [200, 403]
    assert sum(len(service.person(person)["grants"]) for person in people) == 1


def test_nobody_invites_to_more_than_she_may_assign(service):
    assert invite(service, by="coordinator").status_code == 403
    assert invite(service, organisation="西区").status_code == 403
    assert statuses(service) == []


@pytest.mark.parametrize("end", ["revoked", "expired", "role regained", "suspension", "closure"])
def test_link_stops_working(service, end):
    invitation = invite(service, organisation="东一村")
    inviter, county = service.person("administrator")["_id"], service.organisation_id("东区")
    service.clock.now += timedelta(days=7 if end == "expired" else 1)
    grant = {"volunteer_id": inviter, "role": "administrator", "organisation_id": county}
    requests = {
        "revoked": [("DELETE", f"{API}/{invitation.json['invitation_id']}", None)],
        "role regained": [
            ("DELETE", f"/grants/{inviter}/administrator/{county}", None),
            ("POST", "/grants", grant),
        ],
        "suspension": [("POST", f"/volunteers/{inviter}/suspend", {"reason": "调查"})],
        "closure": [
            ("PATCH", f"/organisations/{service.organisation_id('东一村')}", {"status": "closed"})
        ],
    }
    for method, path, body in requests.get(end, ()):
        assert service.call(method, path, "root", json=body).status_code < 300
    assert accept(service, invitation).json["type"] == "/problems/invitation-invalid"
    assert statuses(service) == [end if end in ("revoked", "expired") else "void"]


def test_signing_out_everywhere_ends_the_inviters_open_invitations(service):
    invitation = invite(service)
    assert service.call("DELETE", "/sessions", "administrator").status_code == 204
    assert statuses(service) == ["void"]
    assert accept(service, invitation).status_code == 403


def change_village(service, **changes):
    path = f"/organisations/{service.organisation_id('东一村')}"
    assert service.call("PATCH", path, "root", json=changes).status_code == 200


def close_and_reopen(service):
    change_village(service, status="closed")
    change_village(service, status="active")


def move_away_and_back(service):
    for town in ("西一镇", "东一镇"):
        change_village(service, parent_id=service.organisation_id(town))


def merge_and_undo(service):
    for revision, successor_id in enumerate((service.organisation_id("东一镇"), None), 1):
        data = {"organisation_id": service.organisation_id("东一村"), "revision": revision}
        merge_organisation(data | {"successor_id": successor_id}, context=service.context)


def suspend_and_reinstate(service):
    for step in ("suspend", "return"):
        path = f"/volunteers/{service.person('administrator')['_id']}/{step}"
        assert service.call("POST", path, "root", json={"reason": "调查"}).status_code == 200


def reset_and_confirm(service):
    inviter = service.person("administrator")
    service.store.people.change_silently(inviter, {"provisional_by": new_id()})
    path = f"/volunteers/{inviter['_id']}/vouch"
    assert service.call("POST", path, "root", json={}).status_code < 300


@pytest.mark.parametrize(
    "interrupt",
    [
        close_and_reopen,
        move_away_and_back,
        merge_and_undo,
        suspend_and_reinstate,
        reset_and_confirm,
    ],
)
def test_void_link_stays_void_and_a_new_one_works(service, interrupt):
    invitation = invite(service, organisation="东一村")
    interrupt(service)
    assert accept(service, invitation).json["type"] == "/problems/invitation-invalid"
    assert statuses(service) == ["void"]
    assert accept(service, invite(service, organisation="东一村")).status_code == 200


def test_link_survives_renaming_and_moves_within_the_inviters_reach(service):
    invitation = invite(service, organisation="东一村")
    change_village(service, name="东二村")
    change_village(service, parent_id=service.organisation_id("东区"))
    assert accept(service, invitation).status_code == 200
