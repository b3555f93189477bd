"""The key ring that all services have, for data that one of them publishes for the others.

It is derived from ``BLIND_INDEX_KEYS``, and is the same throughout an installation. A process gets
it once, when it connects to its database, so code that has only a database can use it.
"""

from functools import cache

from shared.security.keyring import KeyRing, keyed_hash
from shared.settings import Keys

_SETTING = "BLIND_INDEX_KEYS"
_index_keys: dict[int, bytes] = {}


def derive_ring(index_keys: Keys) -> KeyRing:
    """Return keys of their own, so that no key both hashes and encrypts."""
    derived = {
        version: bytes.fromhex(keyed_hash(key, "common keys"))
        for version, key in index_keys.items()
    }
    return KeyRing(_SETTING, derived)


def use_keys(index_keys: Keys) -> None:
    """Set the keys of this process."""
    _index_keys.clear()
    _index_keys.update(index_keys)
    get_ring.cache_clear()


@cache
def get_ring() -> KeyRing:
    """Return this process's ring, which is the same object until its keys change."""
    return derive_ring(_index_keys)
