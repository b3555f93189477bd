"""A child appears in a guardian's access token only after staff have linked their accounts.

The token's ``child_ids`` let a guardian act for those children. ``GUARDIAN`` is what the child's
registration says about her mother. Here "root" makes the links.

``service`` is the volunteers service (see conftest.py). One of its accounts is "root"
(administrator of the whole city 试点市). The third argument of ``call`` is the account that sends
the request.
"""

from services.volunteers.store.format import STEPS
from services.volunteers.store.migrations import publish_guardians
from shared.security.tokens import verify
from shared.storage.outbox import unpack_events
from tests.migrations import check_migration

GUARDIAN = {"name": "王芳", "relation": "mother", "phone": "13712345678", "accompanies": True}


def register_child(service):
    return service.register(birth_date="2017-05-01", guardian=GUARDIAN).json["volunteer_id"]


def link(service, child, guardian):
    path = f"/volunteers/{child}/guardians"
    return service.call("POST", path, "root", json={"guardian_id": guardian})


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
