"""Re-encrypt signing keys and proof-file keys with the newest master key."""

from services.hours.store import Store


def renew_signing_keys(*, store: Store) -> int:
    """Return the number of keys re-encrypted; 0 means older master keys can be removed.

    Safe to rerun. Raises KeyMissing if a required master key is not configured.
    """
    return store.keys.reencrypt() + store.proofs.renew_keys()
