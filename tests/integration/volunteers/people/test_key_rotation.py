"""Identity keys rotate in two steps, without allowing duplicate registrations in between.

An identity number is stored encrypted, and with a keyed hash (blind index) that finds duplicates.
``A1`` and ``A2`` are the old and new encryption keys, ``B1`` and ``B2`` the old and new index keys.
``renew_identity_keys`` re-encrypts records and returns how many. ``service`` starts with six
accounts under the old keys. ``card()`` makes an identity number.
"""

from dataclasses import replace

import pytest
from cryptography.exceptions import InvalidTag

from services.volunteers.core.accounts.operations.key_renewal import renew_identity_keys
from services.volunteers.core.people.domain.documents import parse_document
from services.volunteers.settings import VolunteerSettings
from services.volunteers.store import Store
from shared.security.keyring import KeyMissing
from tests.integration.volunteers.conftest import VolunteersService
from tests.unit.volunteers.samples import card

A1, A2, B1, B2 = b"a" * 32, b"A" * 32, b"b" * 32, b"B" * 32


def with_keys(
    service: VolunteersService, identity: dict[int, bytes], index: dict[int, bytes]
) -> Store:
    service_settings: VolunteerSettings = replace(
        service.settings, identity_keys=identity, blind_index_keys=index
    )
    return Store(service.store.database, service_settings)


def deploy_keys(service: VolunteersService, store: Store) -> None:
    """Give the running service these keys, as a deployment would."""
    service.store.vault.__dict__.update(store.vault.__dict__)
    live = service.app.view_functions["registration.register"]
    cells = [cell.cell_contents for cell in _closures(live)]
    for value in cells:
        if isinstance(value, Store):
            value.vault = store.vault


def _closures(view: object) -> list[object]:
    cells: list[object] = []
    while view is not None:
        cells += list(getattr(view, "__closure__", None) or ())
        view = getattr(view, "__wrapped__", None)
    return cells


def test_duplicates_are_detected_throughout_a_rotation(service: VolunteersService) -> None:
    early, later = card(sequence=200), card(sequence=201)
    assert service.register(number=early).status_code == 201

    between = with_keys(service, {1: A1, 2: A2}, {1: B1, 2: B2})
    deploy_keys(service, between)
    assert service.register(number=early).status_code == 409, "found under the old key"
    assert service.register(number=later).status_code == 201
    assert renew_identity_keys(store=between, limit=3) == 3
    assert renew_identity_keys(store=between) == 4
    assert renew_identity_keys(store=between) == 0

    after = with_keys(service, {2: A2}, {2: B2})
    deploy_keys(service, after)
    for number in (early, later, *service.identity_numbers.values()):
        assert service.register(number=number).status_code == 409
    assert renew_identity_keys(store=after) == 8, "the old key's indexes are dropped"
    assert renew_identity_keys(store=after) == 0
    people = list(after.people.collection.find())
    assert {len(person["identity"]["indexes"]) for person in people} == {1}
    numbers = {after.vault.decrypt(person["identity"], person["_id"]).number for person in people}
    assert numbers == {early, later, *service.identity_numbers.values()}
    assert len(service.events()) == 8, "rotation publishes no events"


def test_key_removed_too_early_can_be_restored_without_loss(service: VolunteersService) -> None:
    new_keys_only = with_keys(service, {2: A2}, {2: B2})
    with pytest.raises(KeyMissing):
        renew_identity_keys(store=new_keys_only)
    both_keys = with_keys(service, {1: A1, 2: A2}, {1: B1, 2: B2})
    assert renew_identity_keys(store=both_keys) == 6


def test_ciphertext_copied_to_another_record_does_not_decrypt(service: VolunteersService) -> None:
    volunteer, other = service.person("volunteer"), service.person("stranger")
    service.store.people.collection.update_one(
        {"_id": volunteer["_id"]}, {"$set": {"identity.cipher": other["identity"]["cipher"]}}
    )
    forged = service.person("volunteer")
    with pytest.raises(InvalidTag):
        service.store.vault.decrypt(forged["identity"], forged["_id"])


def test_reencryption_does_not_overwrite_an_identity_number_changed_meanwhile(
    service: VolunteersService,
) -> None:
    person = service.person("volunteer")
    encrypted = service.store.vault.seal(parse_document("resident_card", card()), person["_id"])
    assert service.store.people.save_reencrypted(person, encrypted)
    assert not service.store.people.save_reencrypted(person, encrypted), (
        "it was read before the change"
    )
