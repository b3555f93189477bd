"""Issue, revoke and accept invitations.

An invitation is a single-use link that gives a colleague a role. It is "open" until it is used,
revoked, expired or void. It becomes void if the organisation closes, or the inviter loses her role,
is suspended or signs out everywhere. The last raises her account's ``generation`` above the one
stored in the invitation.
"""

from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Organisation, RoleGrant, Volunteer
from services.volunteers.core.registration.operations.register import check_phone
from services.volunteers.core.registration.operations.staff import StaffDetails, build_staff_account
from services.volunteers.core.roles import operations as role_operations
from services.volunteers.core.roles.domain import GrantorsAccount, IdentityNumberNeeded
from services.volunteers.core.teams.domain import NotActive
from services.volunteers.staff.staff_invitations.domain import (
    VALIDITY,
    Invitation,
    InvitationInvalid,
    InvitationUsed,
    InvitersPhone,
    OwnInvitation,
    status_of,
)
from services.volunteers.staff.staff_invitations.store import hash_token
from shared.ids import command_id
from shared.refusal import NotFound
from shared.security.auth import Identity
from shared.security.generations import get_generation
from shared.storage.repeats import is_retry

PAGE = "/register/colleague"


class IssuedInvitation(NamedTuple):
    invitation: Invitation
    url: str


class OpenInvitation(NamedTuple):
    invitation: Invitation
    inviter: Volunteer
    organisation: Organisation


def invite(
    role: str, organisation_id: str, *, actor: Identity, context: Context
) -> IssuedInvitation:
    """Create an invitation and its link. Raises RoleNotYours, OrganisationClosed."""
    store = context.store
    at = context.clock()
    invitation_id = command_id()
    organisation = store.organisations.get_active(organisation_id, field="organisation_id")
    inviter = store.people.get_actor(actor.volunteer_id)
    roles.check_can_grant(inviter["grants"], role, organisation["path"])
    # A retried request has the same id, and so gets the same link.
    token = store.invitations.derive_token(invitation_id)
    invitation = Invitation(
        _id=invitation_id,
        token_hash=hash_token(token),
        role=role,
        organisation_id=organisation_id,
        by=actor.volunteer_id,
        at=at,
        expires_at=at + VALIDITY,
        used_by=None,
        revoked_by=None,
        ended_at=None,
        generation=get_generation(actor, inviter.get("generation", 0), inviter.get("not_before")),
    )
    url = f"{context.url.rstrip('/')}{PAGE}?token={token}"
    return IssuedInvitation(store.invitations.add(invitation), url)


def revoke_invitation(invitation_id: str, *, actor: Identity, context: Context) -> None:
    """Revoke an invitation to a role that the caller could grant. Idempotent.

    Raises NotFound, RoleNotYours, InvitationUsed.
    """
    store = context.store

    def write(session: ClientSession) -> None:
        if not (invitation := store.invitations.find(invitation_id, session)):
            raise NotFound
        path = store.organisations.get(invitation["organisation_id"], session)["path"]
        grants = store.people.get_actor(actor.volunteer_id, session)["grants"]
        roles.check_can_grant(grants, invitation["role"], path)
        if invitation["used_by"]:
            raise InvitationUsed
        if not invitation["revoked_by"]:
            at = context.clock()
            store.invitations.end(invitation_id, "revoked_by", actor.volunteer_id, at, session)

    store.transaction(write)


def open_invitation(
    token: str, context: Context, session: ClientSession | None = None
) -> OpenInvitation:
    """Look up an invitation without using it. Raises InvitationInvalid."""
    store = context.store
    invitation = store.invitations.find_by_token(token, session)
    if invitation and "hand_over" not in invitation:  # that has its own pages and checks
        inviter = store.people.get(invitation["by"], session)
        organisation = store.organisations.get(invitation["organisation_id"], session)
        if status_of(invitation, inviter, organisation, context.clock()) == "open":
            return OpenInvitation(invitation, inviter, organisation)
    raise InvitationInvalid


def needs_identity_number(offer: OpenInvitation, context: Context) -> bool:
    """Return whether the form for a new account must ask for an ID number."""
    role = offer.invitation["role"]
    return role_operations.needs_identity_number(role, offer.organisation, offer.inviter, context)


def accept_invitation(token: str, *, actor: Identity, context: Context) -> Volunteer:
    """Give the caller the role.

    Raises InvitationInvalid, OwnInvitation, NotActive, and as ``require_powers`` and
    ``build_grant`` do.
    """
    # Refuse a session that could not use a role, such as one opened without the password.
    actor.require_powers()
    store = context.store

    def write(session: ClientSession) -> Volunteer:
        person = store.people.get(actor.volunteer_id, session)
        if is_retry(person):
            return person
        offer = open_invitation(token, context, session)
        if offer.inviter["_id"] == person["_id"]:
            raise OwnInvitation
        if person["status"] != "active":
            raise NotActive(name=person["name"])
        changes = roles.grant_changes(person, _use(offer, person, context, session))
        return store.people.change(
            person, changes, told="details", at=context.clock(), session=session
        )

    return store.transaction(write)


def register_by_invitation(token: str, details: StaffDetails, *, context: Context) -> Volunteer:
    """Create an account that has the role, and use the invitation, in one transaction.

    Raises InvitationInvalid, InvitersPhone, IdentityNumberNeeded and the errors of registration.
    """
    store = context.store
    person_id = command_id()

    def write(session: ClientSession) -> Volunteer:
        invitation = store.invitations.find_by_token(token, session)
        if invitation and invitation["used_by"] == person_id:  # the same form, sent twice
            return store.people.get(person_id, session)
        offer = open_invitation(token, context, session)
        if not details.identity and needs_identity_number(offer, context):
            raise IdentityNumberNeeded(field="identity.number")
        person = build_staff_account(details, person_id, offer.organisation, context)
        [person] = store.former_identities.with_former_accounts([person])
        try:
            person["grants"] = [_use(offer, person, context, session)]
        except GrantorsAccount as refusal:
            # The new account may be the inviter's own. If the phone shows that, point to its field.
            is_phone = person["phone"] == offer.inviter["phone"]
            raise (InvitersPhone(field="phone") if is_phone else refusal) from None
        check_phone(person["phone"], context)
        store.people.insert(store.people.prepare_insert(person, context.clock()), session)
        return person

    return store.transaction(write)


def _use(
    offer: OpenInvitation, person: Volunteer, context: Context, session: ClientSession
) -> RoleGrant:
    """Build the invitation's grant for the person, mark the invitation as used and log that."""
    invitation, inviter, organisation = offer
    grant = role_operations.build_grant(person, invitation["role"], organisation, inviter, context)
    context.store.invitations.end(invitation["_id"], "used_by", person["_id"], grant["at"], session)
    context.store.accesses.record(inviter["_id"], [person["_id"]], "invited", grant["at"], session)
    return grant
