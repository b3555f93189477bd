"""Authorise access to an organisation's records."""

from collections.abc import Mapping
from typing import Any

from services.hours.store import Store
from shared.auth import Identity


def get_authorised_organisation(
    organisation_id: str, role: str, by: Identity, *, store: Store
) -> Mapping[str, Any]:
    """Return the organisation if the caller has ``role`` there.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = store.copies.known_organisation(organisation_id)
    by.must_reach(role, organisation["path"])
    return organisation
