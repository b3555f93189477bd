"""Rules of the case policies that a route's own role check would hide from the API tests."""

from dataclasses import replace

import pytest

from services.registers.families.cases.policy import LOCAL_ORGANISATION, local_organisations
from services.registers.rights_desk.cases.policy import DeskPolicy, own_desks
from services.registers.settings import RegistersSettings
from shared.cases import ANONYMOUS, RolePolicy
from shared.cases.policy import Caller, OrganisationFields, id_filters
from shared.cases.refusals import ActionNotAllowed
from shared.ids import id_from
from shared.security.auth import Grant, Identity, OutOfScope
from tests.contexts import context_of
from tests.integration.registers import desks
from tests.integration.registers.desks import CITY, COUNTY, OTHER_TOWN, PATHS, TOWN

RECORD = {"organisation_id": TOWN, "organisation_path": PATHS[TOWN]}
LOW_ID, MIDDLE_ID, HIGH_ID = (digit * 24 for digit in "15f")


@pytest.fixture
def context(store, clock):
    desks.add_organisations(store.database)
    return context_of(store, clock, RegistersSettings())


@pytest.fixture
def caller(context):
    return lambda principal: Caller(principal, context, OrganisationFields())


def user(role, path=PATHS[TOWN]):
    return Identity(MIDDLE_ID, "V1", (Grant(role, path),))


@pytest.mark.parametrize("count", [0, 1, 200, 201, 450])
def test_id_filters_match_every_id_exactly_once(count):
    ids = [id_from(str(number)) for number in range(count)]
    chunks = [condition["desk"]["$in"] for condition in id_filters("desk", ids)]
    assert [key for chunk in chunks for key in chunk] == ids
    assert all(0 < len(chunk) <= 200 for chunk in chunks)


def test_outside_the_organisation_only_the_owner_reads_a_record(caller):
    policy, outsider = RolePolicy(owner_field="by"), caller(user("coordinator", PATHS[OTHER_TOWN]))
    policy.check_read(outsider, RECORD | {"by": "5" * len(MIDDLE_ID)})
    for owner_id in (LOW_ID, HIGH_ID):
        with pytest.raises(OutOfScope):
            policy.check_read(outsider, RECORD | {"by": owner_id})
    with pytest.raises(ActionNotAllowed):
        policy.check_read(caller(ANONYMOUS), RECORD)


def test_any_signed_in_user_creates_a_record_only_if_its_type_is_open_to_volunteers(caller):
    outsider = caller(user("coordinator", PATHS[OTHER_TOWN]))
    RolePolicy(create_role="volunteer").check_create(outsider, RECORD)
    with pytest.raises(ActionNotAllowed):
        RolePolicy(create_role="volunteer").check_create(caller(ANONYMOUS), RECORD)
    with pytest.raises(OutOfScope):
        RolePolicy().check_create(outsider, RECORD)


@pytest.mark.parametrize("policy", [RolePolicy(), DeskPolicy()])
def test_staff_cannot_apply_a_transition_meant_for_the_public(caller, store, policy):
    member = caller(desks.add_member(store.database, "member", TOWN))
    for role in ("coordinator", "volunteer"):
        policy.check_transition(member, RECORD, "note", role)
    with pytest.raises(ActionNotAllowed):
        policy.check_transition(member, RECORD, "add", "public")


@pytest.mark.parametrize("desk_id", [TOWN, COUNTY])
def test_only_the_receiving_desk_takes_over_a_case(caller, store, desk_id):
    member, policy = caller(desks.add_member(store.database, "member", desk_id)), DeskPolicy()
    policy.check_transition(member, RECORD | {"offered_to": desk_id}, "take_over", "coordinator")
    for other_id in ("0" * 24, HIGH_ID):
        with pytest.raises(ActionNotAllowed):
            policy.check_transition(
                member, RECORD | {"offered_to": other_id}, "take_over", "coordinator"
            )


def test_a_provisional_account_sits_on_no_desk(context, store):
    member = desks.add_member(store.database, "member", TOWN)
    assert [desk.id for desk in own_desks(member, context)] == [TOWN]
    assert own_desks(replace(member, provisional=True), context) == []


@pytest.mark.parametrize(
    ("role", "path", "organisation_ids"),
    [
        ("coordinator", PATHS[TOWN], [TOWN]),
        ("coordinator", "/", [CITY]),
        ("organiser", PATHS[TOWN], []),
        ("administrator", PATHS[TOWN], []),
    ],
)
def test_only_a_coordinator_role_opens_an_organisations_families(
    context, role, path, organisation_ids
):
    assert local_organisations(user(role, path), context) == organisation_ids


def test_family_form_offers_only_active_organisations(context, store):
    merger = {"$set": {"status": "closed", "successor_id": TOWN}}
    store.database.organisations.update_one({"_id": OTHER_TOWN}, merger)
    assert LOCAL_ORGANISATION.options(user("coordinator"), context) == [(TOWN, "Town 2")]
