"""Decide which actions a volunteer's record offers to the member of staff who reads it."""

from typing import NamedTuple

from services.volunteers.context import Context
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.people.domain.attributes import is_minor
from services.volunteers.core.people.domain.roles import can_manage
from services.volunteers.core.people.domain.volunteers import (
    is_unclaimed,
)
from services.volunteers.core.people.views import Profile
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.membership.account_invitations.domain import can_withdraw


class Offers(NamedTuple):
    """The actions that the page offers. Their operations make the full checks."""

    edit: bool
    manage: bool  # hours, honours, merging, death and deletion
    invite: bool
    certify: bool  # issue a certificate
    attest: bool  # edit qualifications
    link_guardians: bool
    assign_role: bool
    audit: bool  # see whose data this person has accessed
    issue_code: bool
    invite_to_account: bool  # or withdraw such an invitation
    reset_second_factor: bool
    vouch: bool  # confirm in person that the account is in its owner's hands
    refer_vouching: bool  # that is needed, but the reader may not manage the person's role
    suspend: bool
    reinstate: bool
    leave: bool


def list_offers(volunteer: Volunteer, profile: Profile, reader_id: str, context: Context) -> Offers:
    """Decide which actions a volunteer's page offers to the member of staff who reads it."""
    is_other = volunteer["_id"] != reader_id
    is_editable = not profile["merged_into"] and "erased_at" not in volunteer
    manage = is_other and is_editable  # staff cannot manage their own record
    is_active = profile["status"] == "active"
    has_left = profile["status"] == "left"
    manages_active = manage and is_active
    is_unconfirmed = manages_active and evidence.needs_confirmation(volunteer)
    # If the volunteer holds a role, only a reader who may manage that role controls the account.
    outranks = not volunteer["grants"] or can_manage(context.store.people.get(reader_id), volunteer)
    controls_account = manage and outranks
    has_invitation_page = is_unclaimed(volunteer) or can_withdraw(volunteer)
    return Offers(
        edit=is_editable,
        manage=manage,
        invite=manages_active,
        certify=is_editable and is_active,
        attest=manage and not has_left,
        link_guardians=is_minor(volunteer, context.today) or bool(volunteer.get("guardian_links")),
        assign_role=manages_active,
        audit=is_other and outranks and bool(profile["role_history"]),
        issue_code=controls_account and not has_left,
        invite_to_account=manages_active and has_invitation_page,
        reset_second_factor=controls_account and profile["second_factor"],
        vouch=is_unconfirmed and controls_account,
        refer_vouching=is_unconfirmed and not controls_account,
        suspend=controls_account and is_active,
        reinstate=controls_account and not is_active and not volunteer.get("closed"),
        leave=controls_account and not has_left,
    )
