"""Each organisation has one signing key, stored encrypted.

``store.keys.signer(organisation)`` returns the organisation's key, creating it on first use. OLD
and NEW are master keys, which encrypt the signing keys; ``Store`` takes them by version number.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest
from cryptography.exceptions import InvalidSignature, InvalidTag

from services.hours.benefits.certificates.operations.issuers import renew_signing_keys
from services.hours.store import Store
from shared.ids import new_id
from shared.security.keyring import KeyMissing
from tests.integration.hours.service import HoursService

OLD, NEW = b"o" * 32, b"n" * 32


@pytest.fixture
def store(service: HoursService) -> Store:
    return Store(service.database, {1: OLD})


def test_concurrent_callers_create_one_key_per_organisation(store: Store) -> None:
    organisation = new_id()
    with ThreadPoolExecutor(8) as many:
        signers = list(many.map(lambda _: store.keys.signer(organisation), range(40)))
    assert len({signer.key_id for signer in signers}) == 1
    assert len({signer.key.private_bytes_raw() for signer in signers}) == 1
    assert store.keys.signer(new_id()).key_id != signers[0].key_id


def test_signature_verifies_with_the_public_key(store: Store) -> None:
    signer = store.keys.signer(new_id())
    public = store.keys.public(signer.key_id)
    assert public is not None
    public.verify(signer.key.sign(b"text"), b"text")
    with pytest.raises(InvalidSignature):
        public.verify(signer.key.sign(b"text"), b"test")
    assert store.keys.public("0" * 16) is None


def test_private_key_is_stored_encrypted(store: Store, service: HoursService) -> None:
    signer = store.keys.signer(new_id())
    row = service.database["signing_keys"].find_one({"_id": signer.key_id})
    assert row is not None
    assert signer.key.private_bytes_raw() not in b"".join(
        value for value in row.values() if isinstance(value, bytes)
    )


def test_encrypted_key_cannot_be_copied_to_another_organisation(
    store: Store, service: HoursService
) -> None:
    own, other = new_id(), new_id()
    store.keys.signer(own)
    stolen = service.database["signing_keys"].find_one({"organisation_id": own})
    store.keys.signer(other)
    assert stolen is not None
    service.database["signing_keys"].update_one(
        {"organisation_id": other}, {"$set": {"cipher": stolen["cipher"]}}
    )
    with pytest.raises(InvalidTag):
        store.keys.signer(other)


def test_retired_key_stops_signing_but_still_verifies(service: HoursService, store: Store) -> None:
    organisation = new_id()
    before = store.keys.signer(organisation)
    service.database["signing_keys"].update_one(
        {"organisation_id": organisation}, {"$unset": {"in_use": ""}}
    )
    after = store.keys.signer(organisation)
    assert after.key_id != before.key_id
    public = store.keys.public(before.key_id)
    assert public is not None
    public.verify(before.key.sign(b"text"), b"text")


def test_old_master_key_is_needed_until_signing_keys_are_reencrypted(
    service: HoursService, store: Store
) -> None:
    organisation = new_id()
    pair = store.keys.signer(organisation)
    between = Store(service.database, {1: OLD, 2: NEW})
    after = Store(service.database, {2: NEW})
    assert between.keys.signer(organisation).key_id == pair.key_id
    with pytest.raises(KeyMissing):
        after.keys.signer(organisation)
    assert renew_signing_keys(store=between) == 1
    assert renew_signing_keys(store=between) == 0
    assert after.keys.signer(organisation).key_id == pair.key_id


def test_without_a_master_key_nothing_is_signed(service: HoursService) -> None:
    with pytest.raises(KeyMissing):
        Store(service.database).keys.signer(new_id())
