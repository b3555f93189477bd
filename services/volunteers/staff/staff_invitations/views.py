"""List invitations with their status, for the staff who manage roles."""

from datetime import datetime
from typing import TypedDict

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.staff.staff_invitations.domain import Status, status_of
from shared.security.auth import Identity


class InvitationRow(TypedDict):
    invitation_id: str
    role: str
    organisation_id: str
    organisation: str
    status: Status
    invited_by: str
    inviter: str
    created_at: datetime
    expires_at: datetime
    ended_by: str | None  # who used or revoked it
    ended_by_name: str | None
    ended_at: datetime | None
    can_revoke: bool


def list_invitations(by: Identity, *, context: Context) -> list[InvitationRow]:
    """List the invitations to organisations that are now in the caller's scope."""
    store = context.store
    units = {key: store.organisations.get(key) for key in store.invitations.organisation_ids()}
    in_scope = [key for key, unit in units.items() if by.reaches("coordinator", unit["path"])]
    invitations = store.invitations.newest(in_scope)
    inviters = {key: store.people.get(key) for key in {row["by"] for row in invitations}}
    names = store.people.names(row["used_by"] or row["revoked_by"] for row in invitations)
    grants = store.people.get(by.volunteer_id)["grants"]
    rows = []
    for row in invitations:
        unit = units[row["organisation_id"]]
        inviter = inviters[row["by"]]
        status = status_of(row, inviter, unit, context.clock())
        ended_by = row["used_by"] or row["revoked_by"]
        rows.append(
            InvitationRow(
                invitation_id=row["_id"],
                role=row["role"],
                organisation_id=unit["_id"],
                organisation=unit["name"],
                status=status,
                invited_by=row["by"],
                inviter=inviter["name"],
                created_at=row["at"],
                expires_at=row["expires_at"],
                ended_by=ended_by,
                ended_by_name=names.get(ended_by or ""),
                ended_at=row["ended_at"],
                can_revoke=status == "open" and roles.can_grant(grants, row["role"], unit["path"]),
            )
        )
    return rows
