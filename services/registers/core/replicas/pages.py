"""Determine which organisation an office page shows, and whose records are on hold."""

from datetime import datetime

from flask import request

from services.registers.context import Context
from services.registers.core.replicas.domain import NoOrganisation
from shared.replicas.records import OrganisationReplica
from shared.web import current


def selected_organisation(context: Context) -> OrganisationReplica:
    """Return the requested organisation if it is in the caller's scope, else their highest one.

    Raises NoOrganisation.
    """
    in_scope = context.store.replicas.within(current().paths("organiser"))
    if not in_scope:
        raise NoOrganisation
    requested = [row for row in in_scope if row["_id"] == request.args.get("organisation_id")]
    return min(requested or in_scope, key=lambda row: (row["path"].count("/"), row["path"]))


def find_hold_end(context: Context, organisation_id: str | None = None) -> datetime | None:
    """Return when the last hold in the caller's scope ends, optionally that of one organisation."""
    ends = (
        datetime.fromisoformat(hold["until"])
        for row in context.store.replicas.list_held()
        if (hold := row["hold"])
        and organisation_id in (None, row["_id"])
        and current().reaches("coordinator", row["path"])
    )
    return max(ends, default=None)
