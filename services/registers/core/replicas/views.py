"""Resolve and authorise the organisation named in a request."""

from services.registers.context import Context
from services.registers.core.replicas.domain import NoOrganisation
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


def resolve_organisation(
    organisation_id: str | None, by: Identity, *, context: Context, role: str = "coordinator"
) -> OrganisationReplica:
    """Return the organisation if the caller has ``role`` there; None selects their highest one.

    Raises NoOrganisation, OutOfScope.
    """
    if organisation_id is None:
        if highest := context.store.replicas.highest(by.paths(role)):
            return highest
        raise NoOrganisation
    organisation = context.store.replicas.organisation(organisation_id)
    if organisation is None:
        raise NoOrganisation(field="organisation_id")
    by.must_reach(role, organisation["path"])
    return organisation


def counting_organisation(
    organisation: OrganisationReplica, year: int, context: Context
) -> OrganisationReplica:
    """Return the organisation, or its successor if they had merged by the end of ``year``.

    A merged organisation's plan items and projects still count the activities it handed over.
    """
    replicas = context.store.replicas
    if organisation.get("successor_id") and (
        successor := replicas.final_successor(organisation["_id"])
    ):
        members = replicas.within_year([successor["path"]], year)
        if any(member["_id"] == organisation["_id"] for member in members):
            return successor
    return organisation
