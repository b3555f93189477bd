"""Authorise reads of a person's hours or an organisation's records, and log the former."""

from collections.abc import Iterable, Mapping
from typing import Any

from services.hours.context import Context
from services.hours.core.replicas.domain import NoSuchVolunteer
from services.hours.store import Store
from shared.security.auth import Identity

COORDINATOR = "coordinator"


def authorise_read(volunteer_id: str, by: Identity, *, context: Context) -> None:
    """Admit the owner and the owner's coordinators, and log a coordinator's read.

    Raises NoSuchVolunteer, OutOfScope.
    """
    if volunteer_id == by.own_id:
        return
    person = context.store.replicas.person(volunteer_id)
    if person is None:
        raise NoSuchVolunteer
    by.must_reach("coordinator", person["organisation_path"])
    log_read([volunteer_id], by, context=context)


def log_read(volunteer_ids: Iterable[str], by: Identity, *, context: Context) -> None:
    """Log an authorised read before its response goes out. The owner's own reads are left out."""
    if others := sorted(set(volunteer_ids) - {by.own_id or ""}):
        context.store.reads.add(by.volunteer_id, others, context.clock(), by.key_name)


def get_authorised_organisation(
    organisation_id: str, role: str, by: Identity, *, store: Store
) -> Mapping[str, Any]:
    """Return the organisation if the caller has ``role`` there.

    Raises NoSuchOrganisation, OutOfScope.
    """
    organisation = store.replicas.known_organisation(organisation_id)
    by.must_reach(role, organisation["path"])
    return organisation
