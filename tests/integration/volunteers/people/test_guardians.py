"""A child appears in a guardian's access token only after staff have linked their accounts.

The token's ``child_ids`` let a guardian act for those children. ``GUARDIAN`` is what the child's
registration says about her mother. Here "root" makes the links.

``service`` is the volunteers service (see conftest.py). One of its accounts is "root"
(administrator of the whole city 试点市). The third argument of ``call`` is the account that sends
the request.
"""

from datetime import datetime

from services.volunteers.core.people.domain.evidence import get_editor
from services.volunteers.store.format import STEPS
from services.volunteers.store.migrations import publish_guardians
from shared.security.tokens import verify
from shared.storage.outbox import unpack_events
from tests.integration.volunteers.people.guardians_helpers import GUARDIAN, link, register_child
from tests.support.migrations import check_migration


def test_mothers_token_names_the_child_only_while_their_accounts_are_linked(service, token_keys):
    def children(headers):
        token = headers["Authorization"].removeprefix("Bearer ")
        return verify(token, token_keys[1], service.clock.now).child_ids

    child = register_child(service)
    mother = service.register(name="王芳", phone=GUARDIAN["phone"]).json["volunteer_id"]
    assert children(service.sign_in(GUARDIAN["phone"])) == ()
    assert [link(service, child, mother).status_code for _ in range(2)] == [204, 204]
    headers, path = service.sign_in(GUARDIAN["phone"]), f"/volunteers/{child}/guardians"
    assert children(headers) == (child,)
    assert [row["name"] for row in service.call("GET", path, "root").json["items"]] == ["王芳"]
    service.call("DELETE", f"{path}/{mother}", "root")
    service.clock.advance(seconds=5)
    assert service.client.get("/api/v1/volunteers/me", headers=headers).status_code == 401
    assert children(service.sign_in(GUARDIAN["phone"])) == ()


def test_link_needs_a_child_and_an_adult_guardian_other_than_the_caller(service):
    child, adult = register_child(service), service.register().json["volunteer_id"]
    for pair, problem in (
        ((adult, child), "not-a-child"),
        ((child, child), "guardian-ineligible"),
        ((child, service.person("root")["_id"]), "own-guardian-link"),
    ):
        assert link(service, *pair).json["type"] == f"/problems/{problem}"


def test_upgrade_publishes_the_links_of_earlier_releases(service, make_database):
    child, mother = register_child(service), service.register().json["volunteer_id"]
    link(service, child, mother)
    [step] = [step for step in STEPS if step.work is publish_guardians]
    before = {"people": [service.store.people.get(child)]}
    [migrated] = check_migration(make_database("volunteers"), step, before)["people"]
    [event] = unpack_events(migrated["outbox"])
    assert event["data"]["guardian_ids"] == [mother]


def edit(service, key, **changes):
    response = service.call("PATCH", f"/volunteers/{key}", "root", json=changes)
    assert response.status_code == 200, response.json


def test_a_link_is_announced_to_the_child_and_the_other_guardians(service):
    child = register_child(service)
    mother, other = (service.register().json["volunteer_id"] for _ in range(2))
    for guardian in (mother, other):
        link(service, child, guardian)
    notices = [row["data"] for row in service.events() if row["type"].endswith("guardian_linked")]
    assert sorted(row["volunteer_id"] for row in notices) == sorted([child, child, mother])


def test_an_account_with_the_coordinators_phone_is_her_own_link(service):
    service.signed_in("root")
    spare = service.register(name="李四", phone=service.person("root")["phone"]).json
    refusal = link(service, register_child(service), spare["volunteer_id"])
    assert refusal.json["type"] == "/problems/own-guardian-link"


def test_an_adult_who_was_edited_into_a_minor_gets_no_guardian(service):
    adult, spare = (service.register().json["volunteer_id"] for _ in range(2))
    passport = {"kind": "passport", "number": "E12345678"}
    edit(service, adult, birth_date="2011-03-12", identity=passport, guardian=GUARDIAN)
    assert link(service, adult, spare).json["type"] == "/problems/age-unconfirmed"


def test_she_is_an_adult_from_the_local_start_of_her_eighteenth_birthday(service):
    service.clock.now = datetime.fromisoformat("2027-03-11T23:00:00+00:00")  # 07:00 on the 12th
    adult = service.register(birth_date="2009-03-12").json["volunteer_id"]
    spare = service.register().json["volunteer_id"]
    passport = {"kind": "passport", "number": "E12345678"}
    edit(service, adult, birth_date="2012-03-12", identity=passport, guardian=GUARDIAN)
    assert link(service, adult, spare).json["type"] == "/problems/age-unconfirmed"


def test_an_edit_does_not_revive_the_links_of_a_child_who_has_grown_up(service):
    child, father = register_child(service), service.register().json["volunteer_id"]
    link(service, child, father)
    passport = {"kind": "passport", "number": "E12345678"}
    for born in ("2000-05-01", "2017-05-01"):
        edit(service, child, birth_date=born, identity=passport)
    assert service.call("GET", f"/volunteers/{child}/guardians", "root").json["items"] == []


def test_children_who_shared_their_mothers_phone_get_her_new_one(service):
    old, new = GUARDIAN["phone"], "13787654321"
    mother = service.register(name="王芳", phone=old).json["volunteer_id"]
    sharing = service.register(name="王小雨", birth_date="2017-05-01", guardian=GUARDIAN, phone=old)
    sharing, with_own_phone = sharing.json["volunteer_id"], register_child(service)
    for child in (sharing, with_own_phone):
        link(service, child, mother)
    before = {key: service.store.people.get(key) for key in (sharing, with_own_phone)}
    edit(service, mother, phone=new)
    child = service.store.people.get(sharing)
    assert child["phone"] == child["guardian"]["phone"] == f"+86{new}"
    assert child["generation"] > before[sharing].get("generation", 0)
    assert get_editor(child, "phone") == service.person("root")["_id"]
    assert service.store.people.get(with_own_phone)["phone"] == before[with_own_phone]["phone"]


def test_a_coordinator_cannot_reach_a_child_elsewhere_through_the_mothers_phone(service):
    old = GUARDIAN["phone"]
    mother = service.register(name="王芳", phone=old).json["volunteer_id"]
    fields = {"name": "王小雨", "birth_date": "2017-05-01", "guardian": GUARDIAN, "phone": old}
    child = service.register("西一镇", **fields).json["volunteer_id"]
    link(service, child, mother)
    changes = {"phone": "13787654321"}
    response = service.call("PATCH", f"/volunteers/{mother}", "coordinator", json=changes)
    assert response.status_code == 200
    assert service.store.people.get(child)["phone"] == f"+86{old}"
