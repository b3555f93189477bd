"""Encrypt the digests of left-off names, so that a copy of a database confirms no guessed name.

A keyed hash would not do: an erased name is gone, so it could not be hashed again under a new key.
"""

import json
from base64 import b64decode, b64encode
from collections.abc import Iterable
from typing import NamedTuple, TypedDict

from cryptography.exceptions import InvalidTag

from shared.observability.logs import logger
from shared.security.keyring import KeyMissing, KeyRing

FIELD = "sealed_digests"
_LABEL = "left_off_names/digests"


class Sealed(TypedDict):
    key_version: int | None  # None after a migration, which has no keys, until they are published
    content: str  # base64


class Digests(NamedTuple):
    present: frozenset[str]  # of present and earlier names and nicknames, and of phones
    erased: frozenset[str]  # the same, of those who were left off when they were erased


class Opened(NamedTuple):
    digests: Digests
    unreadable: list[Sealed]
    """Encrypted under a key that is lost. They are kept, in case it is found."""


def seal(digests: Digests, ring: KeyRing | None) -> Sealed:
    """Return the digests as they are stored. Only a migration passes no ring."""
    content = json.dumps(list(map(sorted, digests))).encode()
    if ring is None:
        return Sealed(key_version=None, content=b64encode(content).decode())
    encrypted = ring.encrypt(content, _LABEL)
    return Sealed(key_version=ring.version, content=b64encode(encrypted).decode())


def open_digests(stored: Iterable[Sealed], ring: KeyRing) -> Opened:
    """Return all of these digests. Raises KeyMissing if the process has no keys at all."""
    present: set[str] = set()
    erased: set[str] = set()
    unreadable = []
    for sealed in stored:
        try:
            more_present, more_erased = json.loads(_decrypt(sealed, ring))
        except (KeyMissing, InvalidTag):
            if not ring.versions:
                raise
            unreadable.append(sealed)
            continue
        present.update(more_present)
        erased.update(more_erased)
    for version in {sealed["key_version"] for sealed in unreadable}:
        logger().error("left-off names need a lost key", version=version)
    return Opened(Digests(frozenset(present), frozenset(erased)), unreadable)


def _decrypt(sealed: Sealed, ring: KeyRing) -> bytes:
    content = b64decode(sealed["content"])
    version = sealed["key_version"]
    return content if version is None else ring.decrypt(content, version, _LABEL)
