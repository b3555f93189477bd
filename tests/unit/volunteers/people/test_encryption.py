"""Encryption of identity numbers, and rotation of its keys."""

import base64

import pytest
from cryptography.exceptions import InvalidTag
from environs import ValidationError

from services.volunteers.people.domain.documents import parse_document
from services.volunteers.people.store.encryption import Vault
from shared.security.keyring import KeyMissing
from shared.settings import parse_keys
from tests.unit.volunteers.samples import card

OLD, NEW = b"o" * 32, b"n" * 32


def test_a_sealed_number_opens_only_in_its_place() -> None:
    vault, document = Vault({1: OLD}, {1: NEW}), parse_document("resident_card", card())
    sealed = vault.seal(document, "p1")
    assert vault.decrypt(sealed, "p1") == document
    assert document.number.encode() not in sealed["cipher"]
    with pytest.raises(InvalidTag):
        vault.decrypt(sealed, "p2")
    broken = {**sealed, "cipher": sealed["cipher"][:-1] + bytes([sealed["cipher"][-1] ^ 1])}
    with pytest.raises(InvalidTag):
        vault.decrypt(broken, "p1")
    assert vault.seal(document, "p1")["cipher"] != sealed["cipher"]


def test_keys_change_in_two_steps() -> None:
    document = parse_document("resident_card", card())
    before = Vault({1: OLD}, {1: OLD})
    between = Vault({1: OLD, 2: NEW}, {1: OLD, 2: NEW})
    after = Vault({2: NEW}, {2: NEW})
    sealed = before.seal(document, "p")
    assert between.decrypt(sealed, "p") == document
    assert not between.is_current(sealed)
    assert set(before.indexes(document)) < set(between.indexes(document))
    renewed = between.seal(document, "p")
    assert renewed["key_version"] == 2
    assert between.is_current(renewed)
    assert after.decrypt(renewed, "p") == document
    assert set(after.indexes(document)) < set(renewed["indexes"])
    with pytest.raises(KeyMissing):
        after.decrypt(sealed, "p")


def test_keys_as_they_are_set() -> None:
    text = ",".join(f"{n}:{base64.b64encode(key).decode()}" for n, key in ((1, OLD), (2, NEW)))
    assert parse_keys(text) == {1: OLD, 2: NEW}
    for bad in ("", "1:short", "x:" + base64.b64encode(OLD).decode(), text + "," + text, "1:c2g="):
        with pytest.raises(ValidationError) as no:
            parse_keys(bad)
        assert not bad or bad not in str(no.value)
