"""Re-encrypt the channels' credentials with the newest key."""

from services.notifications.store import Store


def renew_secrets(*, store: Store) -> int:
    """Return the number of records re-encrypted; at 0, older keys can be removed.

    Safe to interrupt and rerun. Raises KeyMissing if a key that is still in use is missing.
    """
    return store.sending.renew()
