"""A password that only her phone's holder may know opens no power that staff give to her.

``service`` is the volunteers service (see conftest.py), which can send SMS.
"""

import pytest

from services.volunteers.core.accounts.operations.staff_sessions import replicate_powers
from tests.integration.volunteers.accounts.evidence_helpers import identity_of, problem
from tests.integration.volunteers.accounts.sms_sign_in_helpers import use_new_code
from tests.unit.volunteers.samples import card


@pytest.fixture
def woman(service):
    """A volunteer whose phone was verified together with the password, at registration."""
    own = {"reached_by": {"sms": None, "email": None}, "phone_proved_at": service.clock.now}
    service.store.people.collection.update_many({}, {"$set": own})
    service.signed_in("volunteer")
    return service.person("volunteer")


def post(service, path, **body):
    response = service.call("POST", path, "administrator", json=body)
    assert response.status_code < 300, response.json
    return response


def give_role(service, woman):
    assignment = {"role": "organiser", "organisation_id": woman["organisation_id"]}
    post(service, "/grants", volunteer_id=woman["_id"], **assignment)


def found_team(service, woman):
    team = {"name": "巾帼队", "organisation_id": woman["organisation_id"]}
    post(service, "/teams", leader_ids=[woman["_id"]], **team)


def promote_in_team(service, woman):
    team = post(service, "/teams", name="宣传队", organisation_id=woman["organisation_id"])
    path = f"/teams/{team.json['team_id']}"
    response = service.call("PATCH", path, "administrator", json={"leader_ids": [woman["_id"]]})
    assert response.status_code == 200


def link_child(service, woman):
    child_id = service.register(number=card(sequence=77), phone="13712340077").json["volunteer_id"]
    people = service.store.people
    people.change_silently(
        people.get(child_id), {"birth_date": f"{service.clock().year - 16}-01-01"}
    )
    post(service, f"/volunteers/{child_id}/guardians", guardian_id=woman["_id"])


def pair_with_family(service, woman):
    data = {"volunteer_id": woman["_id"], "powers": [{"kind": "pairing"}], "revision": 1}
    replicate_powers([{"type": "registers.powers_changed", "data": data}], service.context)


def name_as_successor(service, woman):
    terms = {"predecessor_id": service.person("organiser")["_id"], "parts": ["roles"]}
    post(service, "/grants/hand-overs", successor_id=woman["_id"], **terms)


APPOINTMENTS = [
    give_role,
    found_team,
    promote_in_team,
    link_child,
    pair_with_family,
    name_as_successor,
]


def sign_in_by_code(service, woman):
    service.clock.advance(seconds=61)
    assert "access_token" in use_new_code(service, woman["phone"]).json


def opens_powers(service, woman):
    service.clock.advance(seconds=5)
    return identity_of(service, service.sign_in(woman["phone"])).opens_powers


def confirm(service, woman):
    headers = service.sign_in(woman["phone"])
    shown = service.call("GET", "/volunteers/me/confirmation", headers=headers).json
    post(service, f"/volunteers/{woman['_id']}/vouch", check_number=shown["check_number"])


@pytest.mark.parametrize("appoint", APPOINTMENTS)
def test_new_power_waits_until_she_shows_that_she_knows_the_password(service, woman, appoint):
    sign_in_by_code(service, woman)
    his_session = service.sign_in(woman["phone"])
    appoint(service, woman)
    assert not opens_powers(service, woman)
    assert service.call("GET", "/volunteers/me", headers=his_session).status_code == 401
    unseen = service.call("POST", f"/volunteers/{woman['_id']}/vouch", "administrator", json={})
    assert problem(unseen)[1] == "check-number-needed"
    confirm(service, woman)
    assert opens_powers(service, woman)


@pytest.mark.parametrize("appoint", APPOINTMENTS)
def test_woman_who_uses_only_her_password_is_not_asked(service, woman, appoint):
    appoint(service, woman)
    assert opens_powers(service, woman)


def test_woman_without_powers_is_not_asked(service, woman):
    sign_in_by_code(service, woman)
    assert opens_powers(service, woman)


def test_leader_who_later_signs_in_by_code_is_asked_only_at_her_next_power(service, woman):
    found_team(service, woman)
    sign_in_by_code(service, woman)
    assert opens_powers(service, woman)
    pair_with_family(service, woman)
    assert not opens_powers(service, woman)


def test_power_that_is_published_again_is_not_new(service, woman):
    pair_with_family(service, woman)
    sign_in_by_code(service, woman)
    pair_with_family(service, woman)
    assert opens_powers(service, woman)


def test_member_of_staff_who_also_signs_in_by_code_is_not_asked(service, woman):
    give_role(service, woman)
    sign_in_by_code(service, woman)
    pair_with_family(service, woman)
    assert opens_powers(service, woman)


def test_she_is_asked_once(service, woman):
    sign_in_by_code(service, woman)
    link_child(service, woman)
    confirm(service, woman)
    sign_in_by_code(service, woman)
    found_team(service, woman)
    assert opens_powers(service, woman)


def test_session_that_is_older_than_the_record_of_sign_ins_counts(service, woman):
    sign_in_by_code(service, woman)
    service.store.sign_ins.collection.delete_many({})
    found_team(service, woman)
    assert not opens_powers(service, woman)
