"""Authorise and log an export of an organisation's records."""

from datetime import date

from services.hours.context import Context
from services.hours.reporting.reports.domain import validate_export_period
from shared.ids import new_id
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity


def log_export(
    organisation_id: str,
    first: date,
    last: date,
    kind: str,
    *,
    by: Identity,
    context: Context,
) -> OrganisationReplica:
    """Log the export before it runs, and return the organisation.

    ``kind`` is "csv" or "xlsx". Raises NoSuchOrganisation, OutOfScope, ExportPeriodInvalid.
    """
    organisation = context.store.replicas.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    validate_export_period(first, last)
    context.store.people.log_export(
        {
            "_id": new_id(),
            "by": by.volunteer_id,
            "at": context.clock(),
            "organisation_id": organisation_id,
            "from": first.isoformat(),
            "to": last.isoformat(),
            "format": kind,
        }
    )
    return organisation
