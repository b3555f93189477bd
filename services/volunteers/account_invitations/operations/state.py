"""Read whether a person can be invited, and the status of her latest invitation."""

from datetime import datetime
from typing import TypedDict

from pymongo.client_session import ClientSession

from services.volunteers.account_invitations import domain
from services.volunteers.claims.domain import is_open
from services.volunteers.context import Context
from services.volunteers.records.domain.types import AccountInvitation, Volunteer
from shared.refusal import Refusal


class InvitationState(TypedDict):
    status: domain.Status
    invited_by: str | None
    created_at: datetime | None
    expires_at: datetime | None
    used_at: datetime | None
    can_invite: bool
    can_withdraw: bool


def find_obstacle(
    person: Volunteer, context: Context, session: ClientSession | None = None
) -> Refusal | None:
    """Return why the person cannot be invited, if there is a reason."""
    records = context.store.listed_records
    obstacles = records.list_obstacles(person, "invitation", context.today, session)
    return domain.find_refusal(person, obstacles)


def get_status(
    person: Volunteer, context: Context, session: ClientSession | None = None
) -> domain.Status:
    """Return the status of the person's latest invitation."""
    if not (invitation := person.get("invitation")):
        return "none"
    return domain.get_status(
        person,
        context.store.people.get(invitation["by"], session),
        context.clock(),
        wrong_pins=context.store.daily_counts.get_count(build_guess_key(invitation)),
        is_invitable=find_obstacle(person, context, session) is None,
    )


def build_guess_key(invitation: AccountInvitation) -> str:
    """Return the key of the counter of wrong PINs."""
    return f"invitation {invitation['token_hash']}"


def describe_invitation(person: Volunteer, context: Context) -> InvitationState:
    invitation = person.get("invitation")
    return {
        "status": get_status(person, context),
        "invited_by": invitation["by"] if invitation else None,
        "created_at": invitation["at"] if invitation else None,
        "expires_at": invitation["expires_at"] if invitation else None,
        "used_at": invitation["used_at"] if invitation else None,
        "can_invite": find_obstacle(person, context) is None,
        "can_withdraw": domain.can_withdraw(person),
    }


def has_open_claim(person: Volunteer, context: Context) -> bool:
    """Return whether somebody has registered who may be this person, and needs no invitation."""
    claims = context.store.claims
    return any(
        claim["record_id"] == person["_id"] and is_open(claim, *claims.load_profiles(claim))
        for claim in claims.list_for_profile(person["_id"])
    )
