"""Collect the ways into an account that this service knows."""

from datetime import datetime
from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.accounts.store.wechat_links import WeChatLink
from services.volunteers.core.accounts.views import SessionRow, list_sessions
from services.volunteers.staff.api_keys.views import KeyRow, list_keys
from services.volunteers.staff.staff_invitations.views import InvitationRow, list_invitations
from shared.security.auth import Identity


class AccountAccess(NamedTuple):
    sessions: list[SessionRow]
    wechat_linked_at: datetime | None
    invitations: list[InvitationRow]
    api_keys: list[KeyRow]
    email: str | None
    """It can receive her messages and reset codes, and an intruder may have entered his own."""


def get_account_access(
    caller: Identity, link: WeChatLink | None, *, context: Context
) -> AccountAccess:
    """Return what is open. Invitations and keys need a role, which only some sessions carry."""
    own_id = caller.volunteer_id
    invitations = list_invitations(caller, context=context) if caller.has("coordinator") else []
    keys = list_keys(caller, context=context) if caller.has("administrator") else []
    return AccountAccess(
        list_sessions(caller, context.store, context.clock()),
        link["changed_at"] if link else None,
        [row for row in invitations if row["invited_by"] == own_id and row["status"] == "open"],
        [row for row in keys if row["created_by"] == own_id and row["status"] == "active"],
        context.store.people.get(own_id)["email"],
    )
