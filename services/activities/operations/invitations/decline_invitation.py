"""Decline an invitation. Accepting one is an ordinary sign-up."""

from services.activities.context import Context
from services.activities.domain.invitations import NoSuchInvitation
from services.activities.domain.sign_up_rules import ACTIVE_STATUSES, AlreadySignedUp


def decline_invitation(shift_id: str, volunteer_id: str, *, context: Context) -> None:
    """Record the refusal; signing up stays possible. Raises AlreadySignedUp, NoSuchInvitation."""
    row = context.store.sign_ups.get_for_shift(shift_id, volunteer_id)
    if row and row["status"] in ACTIVE_STATUSES:
        raise AlreadySignedUp()
    if not context.store.invitations.decline(shift_id, volunteer_id):
        raise NoSuchInvitation()
