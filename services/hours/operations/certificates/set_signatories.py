"""Set the signatories and contact details printed on an organisation's certificates."""

from collections.abc import Mapping
from typing import Any

from services.hours.context import Context
from services.hours.domain.refusals import NoSuchOrganisation
from shared.auth import Identity
from shared.storage.repeats import command_id_field, is_retry


def set_signatories(
    organisation_id: str, profile: Mapping[str, Any], *, by: Identity, context: Context
) -> dict[str, Any]:
    """Replace {name, responsible, handler, contact}; descendants without their own inherit it.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = context.store.copies.organisation(organisation_id)
    if organisation is None:
        raise NoSuchOrganisation
    by.must_reach("coordinator", organisation["path"])
    existing = context.store.certificates.issuers.nearest([organisation_id])
    if existing and is_retry(existing):
        return existing
    row = {
        "_id": organisation_id,
        **profile,
        "by": by.volunteer_id,
        "at": context.clock(),
        **command_id_field(),
    }
    context.store.certificates.issuers.put(organisation_id, row)
    return row
