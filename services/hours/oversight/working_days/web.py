"""Check that the caller may change site-wide settings, for the pages and the API."""

from services.hours.store import Store
from shared.security.auth import Identity
from shared.web import current


def require_root_administrator(store: Store) -> Identity:
    """Return the caller, who must administer the root organisation: the calendar is site-wide."""
    by = current()
    root = store.replicas.root()
    by.must_reach("administrator", root["path"] if root else "/")
    return by
