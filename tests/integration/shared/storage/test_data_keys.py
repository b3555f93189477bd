"""Data keys survive a rotation of their ring, and are gone once destroyed.

A data key encrypts one record, and is stored encrypted under a version of the key ring, the setting
CASE_KEYS. ``renew()`` encrypts the data keys under the newest version, and returns how many it
changed.
"""

from concurrent.futures import ThreadPoolExecutor

import pytest
from cryptography.exceptions import InvalidTag

from shared.security.keyring import KeyMissing, KeyRing
from shared.storage.data_keys import COLLECTION, DataKeys


@pytest.fixture
def database(make_database):
    return make_database("registers")


def keys_under(database, *versions):
    """Return the data keys as a service sees them whose ring has these versions."""
    return DataKeys(database, KeyRing("CASE_KEYS", {n: bytes([n]) * 32 for n in versions}))


def test_concurrent_callers_get_one_key_that_is_not_stored_in_clear(database):
    with ThreadPoolExecutor(4) as pool:
        (key,) = set(pool.map(keys_under(database, 1).get_or_create, ["index"] * 8))
    assert key not in database[COLLECTION].find_one()["key"]


def test_rotation_keeps_keys_and_does_not_bring_back_a_destroyed_one(database):
    old, both, new = keys_under(database, 1), keys_under(database, 1, 2), keys_under(database, 2)
    key = old.get_or_create("a")
    old.get_or_create("b")
    old.destroy("b")
    with pytest.raises(KeyMissing, match="CASE_KEYS has no version 1"):
        new.get_many("a")
    assert (both.renew(), both.renew()) == (1, 0)
    assert new.get_many("ab") == {"a": key}


def test_a_key_copied_to_another_record_does_not_decrypt(database):
    keys = keys_under(database, 1)
    keys.get_or_create("a")
    database[COLLECTION].insert_one({**database[COLLECTION].find_one(), "_id": "b"})
    with pytest.raises(InvalidTag):
        keys.get_many("b")


def test_nothing_is_written_without_the_setting(database):
    with pytest.raises(KeyMissing, match="CASE_KEYS is not configured"):
        keys_under(database).get_or_create("a")
    assert database[COLLECTION].find_one() is None
