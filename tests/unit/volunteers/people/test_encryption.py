"""Encryption of identity numbers, and rotation of its keys.

``Vault(encryption keys, index keys)`` takes keys by version. ``seal(document, owner's id)``
encrypts an identity document's number, and ``indexes`` returns the keyed hashes by which duplicates
are found. ``card()`` makes a valid identity number.
"""

import base64

import pytest
from cryptography.exceptions import InvalidTag
from environs import ValidationError

from services.volunteers.core.people.domain.documents import parse_document
from services.volunteers.core.people.store.encryption import Vault
from shared.security.keyring import KeyMissing
from shared.settings import parse_keys
from tests.unit.volunteers.samples import card

OLD_KEY, NEW_KEY = b"o" * 32, b"n" * 32


def test_number_decrypts_only_for_its_owner_and_if_unaltered() -> None:
    vault, document = Vault({1: OLD_KEY}, {1: NEW_KEY}), parse_document("resident_card", card())
    encrypted = vault.seal(document, "p1")
    assert vault.decrypt(encrypted, "p1") == document
    assert document.number.encode() not in encrypted["cipher"]
    with pytest.raises(InvalidTag):
        vault.decrypt(encrypted, "p2")
    broken = {
        **encrypted,
        "cipher": encrypted["cipher"][:-1] + bytes([encrypted["cipher"][-1] ^ 1]),
    }
    with pytest.raises(InvalidTag):
        vault.decrypt(broken, "p1")
    assert vault.seal(document, "p1")["cipher"] != encrypted["cipher"]


def test_keys_rotate_in_two_steps() -> None:
    document = parse_document("resident_card", card())
    before = Vault({1: OLD_KEY}, {1: OLD_KEY})
    between = Vault({1: OLD_KEY, 2: NEW_KEY}, {1: OLD_KEY, 2: NEW_KEY})
    after = Vault({2: NEW_KEY}, {2: NEW_KEY})
    encrypted = before.seal(document, "p")
    assert between.decrypt(encrypted, "p") == document
    assert not between.is_current(encrypted)
    assert set(before.indexes(document)) < set(between.indexes(document))
    renewed = between.seal(document, "p")
    assert renewed["key_version"] == 2
    assert between.is_current(renewed)
    assert after.decrypt(renewed, "p") == document
    assert set(after.indexes(document)) < set(renewed["indexes"])
    with pytest.raises(KeyMissing):
        after.decrypt(encrypted, "p")


def test_key_setting_is_parsed_and_errors_hide_it() -> None:
    text = ",".join(
        f"{n}:{base64.b64encode(key).decode()}" for n, key in ((1, OLD_KEY), (2, NEW_KEY))
    )
    assert parse_keys(text) == {1: OLD_KEY, 2: NEW_KEY}
    for bad in (
        "",
        "1:short",
        "x:" + base64.b64encode(OLD_KEY).decode(),
        text + "," + text,
        "1:c2g=",
    ):
        with pytest.raises(ValidationError) as error:
            parse_keys(bad)
        assert not bad or bad not in str(error.value)
