"""Authorise and log an export of an organisation's records, and record its progress."""

from datetime import date

from services.hours.context import Context
from services.hours.reporting.reports.domain import validate_export_period
from services.hours.store import Store
from shared.ids import new_id
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity

PROGRESS_INTERVAL = 1_000
"""Rows between progress updates."""


def log_export(
    organisation_id: str,
    first: date,
    last: date,
    kind: str,
    *,
    by: Identity,
    context: Context,
    key: str | None = None,
) -> OrganisationReplica:
    """Log the export before it runs and return the organisation.

    ``kind`` is "csv" or "xlsx". ``key`` is the log entry's id, given when a page polls for
    progress. Raises NoSuchOrganisation, OutOfScope, ExportPeriodInvalid.
    """
    organisation = context.store.replicas.known_organisation(organisation_id)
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


def record_export_progress(key: str, rows: int | None, *, store: Store) -> None:
    """Update the export log entry ``key``; ``rows`` is None once it has finished or failed."""
    if rows is None:
        store.people.finish_export(key)
    elif rows % PROGRESS_INTERVAL == 0:
        store.people.set_export_progress(key, rows)
