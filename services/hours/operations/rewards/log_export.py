"""Authorise an export of an organisation's records and write it to the audit log."""

from datetime import date

from services.hours.context import Context
from services.hours.domain.rewards.export import validate_export_period
from shared.auth import Identity
from shared.ids import new_id
from shared.storage.mongo import Document


def log_export(
    organisation_id: str,
    first: date,
    last: date,
    kind: str,
    *,
    by: Identity,
    context: Context,
    key: str | None = None,
) -> Document:
    """Log the export before it runs and return the organisation.

    ``kind`` is "csv" or "xlsx". ``key`` is the log entry's id, given when a page polls for
    progress. Raises NoSuchOrganisation, OutOfScope, ExportPeriodInvalid.
    """
    organisation = context.store.copies.known_organisation(organisation_id)
    by.must_reach("coordinator", organisation["path"])
    validate_export_period(first, last)
    context.store.people.log_export(
        {
            "_id": key or new_id(),
            "by": by.volunteer_id,
            "at": context.clock(),
            "organisation_id": organisation_id,
            "from": first.isoformat(),
            "to": last.isoformat(),
            "format": kind,
            "rows": 0,
            "made": key is None,
        }
    )
    return organisation
