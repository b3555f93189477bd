"""Rules of the case policies that a route's own role check would hide from the API tests."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from services.registers.casework.families.cases.policy import (
    LOCAL_ORGANISATION,
    LocalPolicy,
    local_organisations,
)
from services.registers.casework.rights_desk.cases.policy import (
    DeskPolicy,
    exclusion_filters,
    invitation_filter,
    own_desks,
)
from services.registers.settings import RegistersSettings
from shared.cases import ANONYMOUS, RolePolicy
from shared.cases.policy import Access, Caller, OrganisationFields, id_filters
from shared.cases.refusals import ActionNotAllowed
from shared.ids import id_from
from shared.security.auth import Grant, Identity, OutOfScope
from tests.integration.registers import desks
from tests.integration.registers.desks import CITY, COUNTY, OTHER_TOWN, PATHS, TOWN, VILLAGE
from tests.support.contexts import make_context

RECORD = {"organisation_id": TOWN, "organisation_path": PATHS[TOWN]}
LOW_ID, MIDDLE_ID, HIGH_ID = (digit * 24 for digit in "15f")
MOMENT, SECOND = datetime(2026, 1, 1, tzinfo=UTC), timedelta(seconds=1)


@pytest.fixture
def context(store, clock):
    desks.add_organisations(store.database)
    return make_context(store, clock, RegistersSettings())


@pytest.fixture
def caller(context):
    return lambda principal: Caller(principal, context, OrganisationFields())


def user(role, path=PATHS[TOWN]):
    return Identity(MIDDLE_ID, "V1", (Grant(role, path),))


def matches(store, filters, case):
    """Return whether the database finds the case with any of the filters."""
    pipelines = ([{"$documents": [case]}, {"$match": condition}] for condition in filters)
    return any(store.database.aggregate(pipeline).to_list() for pipeline in pipelines)


def matched_organisations(store, filters):
    return {key for key in PATHS if matches(store, filters, {"organisation_id": key})}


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


def test_each_access_level_is_above_the_one_before():
    assert Access.NONE < Access.METADATA < Access.READ_ONLY < Access.CONTENT


def test_only_the_role_policy_lets_an_outsider_learn_that_a_case_exists():
    policies = (DeskPolicy(), LocalPolicy(), RolePolicy())
    assert [policy.conceals_cases for policy in policies] == [True, True, False]


@pytest.mark.parametrize("policy", [RolePolicy(), DeskPolicy(), LocalPolicy()])
def test_a_visitor_reads_no_case(caller, store, policy):
    desks.add_member(store.database, "member", TOWN)
    rules = policy.single_case_rules(caller(ANONYMOUS))
    assert not any([rules.content, rules.read_only, rules.on_request, rules.metadata])


def test_a_coordinator_lists_only_unrestricted_records_of_their_subtree(caller, store):
    coordinator = caller(user("coordinator"))
    assert matched_organisations(store, RolePolicy().rules(coordinator).content) == {TOWN, VILLAGE}
    policy = RolePolicy(restriction=lambda identity: {"about": {"$ne": identity.volunteer_id}})
    filters = policy.rules(coordinator).content
    assert matches(store, filters, RECORD | {"about": LOW_ID})
    assert not matches(store, filters, RECORD | {"about": MIDDLE_ID})


def test_a_record_belongs_to_its_organisation_id_or_else_to_the_end_of_its_path():
    fields, record = OrganisationFields(), {"organisation_path": PATHS[TOWN]}
    assert fields.id_of(record) == TOWN
    assert fields.id_of(record | {"organisation_id": VILLAGE}) == VILLAGE


def test_a_caller_is_also_the_profiles_merged_into_theirs(caller, store):
    person = desks.add_person(store.database, "person", TOWN)
    merge = {"$set": {"merged_ids": [LOW_ID]}}
    store.database.people.update_one({"_id": person.volunteer_id}, merge)
    assert caller(person).person_ids == [person.volunteer_id, LOW_ID]
    assert caller(ANONYMOUS).person_ids == []


def test_the_desk_above_reads_cases_unasked_only_if_their_desk_is_unstaffed(caller, store):
    member = caller(desks.add_member(store.database, "member", COUNTY))
    desks.add_member(store.database, "town member", TOWN)
    desks.add_member(store.database, "village member", VILLAGE)
    suspended = desks.add_member(store.database, "suspended member", OTHER_TOWN)
    suspension = {"$set": {"status": "suspended"}}
    store.database.people.update_one({"_id": suspended.volunteer_id}, suspension)
    rules = DeskPolicy().rules(member)
    assert matched_organisations(store, rules.content) == {COUNTY, OTHER_TOWN}
    assert matched_organisations(store, rules.on_request) == {TOWN}


def test_a_former_resident_is_excluded_from_cases_recorded_before_they_left(store):
    person = replace(store.desks.person(MIDDLE_ID), former_ties=frozenset({(VILLAGE, MOMENT)}))
    case = {"excluded_organisations": [{"organisation_id": VILLAGE}]}
    assert matches(store, exclusion_filters(person), case | {"at": MOMENT})
    assert not matches(store, exclusion_filters(person), case | {"at": MOMENT + SECOND})


def test_an_adviser_loses_the_invitations_from_before_a_suspension(context, store):
    case = {"advisers": [{"id": MIDDLE_ID, "until": context.today.isoformat(), "at": MOMENT}]}
    assert matches(store, [invitation_filter(MIDDLE_ID, context)], case)
    assert not matches(store, [invitation_filter(MIDDLE_ID, context, MOMENT + SECOND)], case)


@pytest.mark.parametrize("policy", [DeskPolicy(), LocalPolicy()])
def test_only_the_handling_organisation_exports_a_confidential_case(caller, store, policy):
    policy.check_export(caller(desks.add_member(store.database, "member", TOWN)), RECORD)
    for other_id in (COUNTY, OTHER_TOWN):
        outsider = caller(desks.add_member(store.database, other_id, other_id))
        with pytest.raises(ActionNotAllowed):
            policy.check_export(outsider, RECORD)


def test_a_desk_above_does_not_learn_which_village_has_a_case(caller, store):
    member = desks.add_member(store.database, "member", COUNTY)
    villager = desks.add_member(store.database, "village member", VILLAGE)
    desks.add_member(store.database, "town member", TOWN)
    assert DeskPolicy().concealed_organisations(caller(member)) == [VILLAGE]
    assert DeskPolicy().concealed_organisations(caller(villager)) == []


def test_only_a_desk_member_names_people_from_the_whole_city(caller, store):
    member = desks.add_member(store.database, "member", TOWN)
    assert DeskPolicy().people_paths(caller(member)) == ["/"]
    assert DeskPolicy().people_paths(caller(user("organiser"))) == [PATHS[TOWN]]
    assert DeskPolicy().people_paths(caller(ANONYMOUS)) == []
