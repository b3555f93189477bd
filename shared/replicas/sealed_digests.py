"""Encrypt the digests of left-off names, so that a copy of a database confirms no guessed name.

A keyed hash would not do: an erased name is gone, so it could not be hashed again under a new key.
"""

import json
from base64 import b64decode, b64encode
from collections.abc import Mapping
from typing import Any, NamedTuple, TypedDict

from cryptography.exceptions import InvalidTag

from shared.observability.logs import logger
from shared.security.keyring import KeyMissing, KeyRing

FIELD = "sealed_digests"
PLAIN_FIELDS = ("name_digests", "erased_digests")
"""Where release 0.8 stored them. They count until the activities worker has encrypted them."""
_LABEL = "left_off_names/digests"


class Sealed(TypedDict):
    key_version: int
    content: str  # base64


class Digests(NamedTuple):
    present: frozenset[str]  # of present and earlier names and nicknames, and of phones
    erased: frozenset[str]  # the same, of those who were left off when they were erased


class Opened(NamedTuple):
    digests: Digests
    unreadable: list[Sealed]
    """Encrypted under a key that is lost. They are kept, in case it is found."""


def seal(digests: Digests, ring: KeyRing) -> Sealed:
    content = ring.encrypt(json.dumps(list(map(sorted, digests))).encode(), _LABEL)
    return Sealed(key_version=ring.version, content=b64encode(content).decode())


def open_digests(row: Mapping[str, Any], ring: KeyRing) -> Opened:
    """Return the digests of a stored list. Raises KeyMissing if the process has no keys at all."""
    present, erased = (set(row.get(name, ())) for name in PLAIN_FIELDS)
    unreadable = []
    for sealed in row.get(FIELD, ()):
        try:
            content = ring.decrypt(b64decode(sealed["content"]), sealed["key_version"], _LABEL)
        except (KeyMissing, InvalidTag):
            if not ring.versions:
                raise
            logger().error("left-off names need a lost key", version=sealed["key_version"])
            unreadable.append(sealed)
            continue
        more_present, more_erased = json.loads(content)
        present.update(more_present)
        erased.update(more_erased)
    return Opened(Digests(frozenset(present), frozenset(erased)), unreadable)
