"""Bootstrapping creates the first organisations and accounts.

``service`` is already bootstrapped with ``TREE`` (six organisations) and six accounts. 13900000000
is the phone of "root", the top administrator.
"""

from typing import Any

import pytest

from services.volunteers.workspace.site.operations import (
    BootstrapRecords,
    InitialAccount,
    bootstrap_installation,
)
from tests.integration.volunteers.conftest import TREE, VolunteersService
from tests.unit.volunteers.samples import card, registration_body


def bootstrap_again(service: VolunteersService, **overrides: Any) -> Any:
    people = []
    for person in service.bootstrap.people:
        number = service.identity_numbers["root"]
        fields = registration_body("", name=person["name"], phone=person["phone"], number=number)
        del fields["organisation_id"], fields["consent_version"]
        people.append(InitialAccount(fields, "东区"))
    initial = BootstrapRecords(overrides.get("tree", TREE), overrides.get("people", people))
    return bootstrap_installation(initial, context=service.context)


def test_bootstrap_creates_accounts_and_publishes_events(service: VolunteersService) -> None:
    assert len(service.events("organisations")) == 6
    assert len(service.events("people")) == 6
    assert service.sign_in("13900000000")


def test_second_bootstrap_changes_nothing(service: VolunteersService) -> None:
    service.call(
        "PATCH",
        f"/organisations/{service.organisation_id('东区')}",
        "root",
        json={"name": "新东区"},
    )
    before = list(service.store.people.collection.find())
    result = bootstrap_again(service)
    assert list(service.store.people.collection.find()) == before
    assert result.organisations["东区"]["name"] == "新东区", "later edits are kept"
    assert service.store.organisations.collection.count_documents({}) == 6


def test_invalid_plan_is_refused(service: VolunteersService) -> None:
    twice = {"name": "甲", "level": "city", "children": [{"name": "甲", "level": "county"}]}
    with pytest.raises(ValueError, match="duplicate organisation name"):
        bootstrap_again(service, tree=twice, people=[])
    fields = registration_body("", name="新人", number=card())
    del fields["organisation_id"], fields["consent_version"]
    with pytest.raises(ValueError, match="unknown role"):
        bootstrap_again(service, people=[InitialAccount(fields, "东区", [("queen", "东区")])])
