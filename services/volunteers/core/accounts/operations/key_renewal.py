"""Re-encrypt ID numbers, second factors and data keys with the newest identity key."""

from services.volunteers.store import Store


def renew_identity_keys(*, store: Store, limit: int = 2000) -> int:
    """Re-encrypt up to ``limit`` records and return the count. At 0, old keys can be retired.

    Raises KeyMissing if a record needs a key that has been removed.

    The blind indexes (keyed hashes for finding an ID number) are rebuilt for the active keys. The
    job is safe to interrupt or rerun. It publishes no events, because no public data changes.
    """
    renewed = store.second_factors.renew_keys() + store.data_keys.renew()
    vault = store.vault
    for person in store.people.iter_with_outdated_keys(vault.version, vault.index_versions()):
        document = vault.decrypt(person["identity"], person["_id"])
        if store.people.save_reencrypted(person, vault.seal(document, person["_id"])):
            renewed += 1
        if renewed >= limit:
            break
    return renewed
