"""After migration, the access restrictions in release 0.3's records survive account changes.

An exclusion bars a person from a confidential case, a seat is membership of a desk, and a pause
bars a volunteer from visiting families. Each test removes the fields that release 0.3 did not
store, shows that someone wrongly has access, and migrates.

``federation`` (federation.py) changes people and organisations in the volunteers service;
``deliver(order)`` passes the events on to the registers service. ``head`` leads the county's desk,
its team for confidential cases. ``reads(person, case)`` says whether the person can open the case,
and ``card()`` makes an identity card number.
"""

import pytest

from services.registers.store.format import STEPS as REGISTERS_STEPS
from services.volunteers.membership.privacy.operations.deletion import hash_deleted_accounts
from services.volunteers.store.format import STEPS as VOLUNTEERS_STEPS
from shared.contracts.volunteer_fields import PAST_FIELDS
from tests.integration.registers.families.pauses_helpers import can_visit, pause, report
from tests.integration.registers.federation import federation
from tests.integration.registers.rights_desk.lasting_access_helpers import excluding, invite
from tests.integration.registers.rights_desk.office import office
from tests.support.migrations import check_migration
from tests.unit.volunteers.samples import card

__all__ = ["federation", "office"]


@pytest.fixture
def migrate(store):
    """Run a step, with interruptions, on a copy of some collections, and store the result."""
    scratch = store.database.client[f"{store.database.name}_step"]

    def run(database, step, *names):
        before = {name: database[name].find().to_list() for name in names}
        for name, rows in check_migration(scratch, step, before).items():
            database[name].delete_many({})
            database[name].insert_many(rows)

    yield run
    scratch.client.drop_database(scratch.name)


def unset(collection, *names):
    collection.update_many({}, {"$unset": dict.fromkeys(names, "")})


@pytest.mark.slow
def test_earlier_moves_revocations_and_deletions_take_effect(federation, migrate, monkeypatch):
    mover, former = federation.add_member(federation.village), federation.add_member()
    accused = federation.register(number=(number := card()))
    case, volunteers = (
        federation.request(**excluding(federation.village)),
        federation.volunteers_app.store,
    )
    pause(federation, accused)
    with monkeypatch.context() as earlier_release:
        earlier_release.setattr(
            "services.volunteers.core.people.domain.payloads.past_payload", lambda _: {}
        )
        federation.edit(mover, organisation_id=federation.county)
        federation.revoke(former, federation.county)
        federation.grant(former, federation.county)
        federation.delete(accused)
        returned = federation.register(number=number)
    unset(volunteers.database.people, "former_homes", "former_identities", "former_account_ids")
    assert can_visit(federation, returned)
    assert not federation.office.database.people.find_one(
        {"$or": [{name: {"$exists": True}} for name in PAST_FIELDS]}
    )
    assert all(federation.reads(member, case) for member in (mover, former))

    migrate(volunteers.database, VOLUNTEERS_STEPS[1], "people")
    hash_deleted_accounts(context=federation.volunteers_app.context)
    assert not can_visit(federation, returned)
    assert not any(federation.reads(member, case) for member in (mover, former))
    assert volunteers.former_identities.list_unhashed() == []


def test_earlier_pauses_and_invitations_gain_their_links(federation, migrate):
    sister, accused, lawyer = federation.add_member(), federation.register(), federation.register()
    report(federation, "走访人触摸儿童", excluded_people=[{"person_id": sister}])
    paused, case = pause(federation, accused), federation.request()
    federation.suspend_and_reinstate(lawyer)
    invite(federation, case, lawyer)
    database = federation.office.database
    unset(database.visit_pauses, "person_ids", "_sources", "_returns")
    unset(database.help_requests, "advisers.$[].at")
    assert federation.reads(sister, paused)

    migrate(database, REGISTERS_STEPS[1], "people", "visit_pauses", "incidents", "help_requests")
    assert [federation.reads(key, paused) for key in (sister, federation.head)] == [False, True]
    assert not can_visit(federation, accused)
    assert federation.reads(lawyer, case)
