"""Issue, accept, withdraw and describe the invitation of a volunteer whom staff entered.

A coordinator sends the volunteer a link and tells her a PIN separately. With both, the volunteer
sets her first password. The account is then restricted until her identity is confirmed in person,
because the coordinator knew the link and the PIN too.
"""

import hmac
from datetime import datetime, timedelta
from typing import NamedTuple, TypedDict

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations import passwords
from services.volunteers.core.people.domain import opening, roles
from services.volunteers.core.people.domain.claims import is_open
from services.volunteers.core.records.domain.types import (
    AccountInvitation,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.membership.account_invitations import domain
from services.volunteers.staff.staff_invitations.store import hash_token
from shared.ids import command_id
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.security.generations import get_generation
from shared.storage.repeats import is_retry

PAGE = "/register/invited"


class IssuedInvitation(NamedTuple):
    url: str
    pin: str
    expires_at: datetime


def invite(volunteer_id: str, *, actor: Identity, context: Context) -> IssuedInvitation:
    """Issue an invitation, which replaces an earlier one, and log that.

    Raises UnknownVolunteer, OutOfScope and the errors of ``find_obstacle``.
    """
    store = context.store
    # Only hashes are stored. Deriving the token and PIN lets a retry return the same ones.
    key = command_id()
    token = store.invitations.derive_token(f"account {key}")
    seed = int(hash_token(store.invitations.derive_token(f"account PIN {key}")), 16)
    pin = str(seed % 10**domain.PIN_LENGTH).zfill(domain.PIN_LENGTH)

    def work(session: ClientSession) -> datetime:
        person = store.people.get(volunteer_id, session)
        at = context.clock()
        actor.must_reach("coordinator", person["organisation_path"])
        if is_retry(person) and "invitation" in person:
            return person["invitation"]["expires_at"]
        if obstacle := find_obstacle(person, context, session):
            raise obstacle
        inviter = store.people.get_actor(actor.volunteer_id, session)
        invitation = AccountInvitation(
            token_hash=hash_token(token),
            pin_hash=hash_token(token + pin),
            by=actor.volunteer_id,
            at=at,
            expires_at=at + timedelta(days=context.settings.sign_in_code_days),
            generation=person.get("generation", 0),
            inviter_generation=get_generation(
                actor, inviter.get("generation", 0), inviter.get("not_before")
            ),
            merge_steps=len(person.get("merge_history", ())),
            used_at=None,
            withdrawn_at=None,
        )
        store.people.change_silently(person, {"invitation": invitation}, session)
        store.accesses.record(actor.volunteer_id, [volunteer_id], "invitation", at, session)
        return invitation["expires_at"]

    url = f"{context.url.rstrip('/')}{PAGE}?token={token}"
    return IssuedInvitation(url, pin, store.transaction(work))


def open_invitation(
    token: str, context: Context, session: ClientSession | None = None
) -> Volunteer:
    """Return the invited person, without using the invitation. Raises AccountInvitationInvalid."""
    person = context.store.people.find_invited(hash_token(token), session)
    if person is None or get_status(person, context, session) != "open":
        raise domain.AccountInvitationInvalid()
    return person


def accept_invitation(token: str, pin: str, new_password: str, *, context: Context) -> Volunteer:
    """Set the password on the invited record and return it. The account is provisional.

    Raises AccountInvitationInvalid, PinWrong and the errors of a new password.
    """
    store = context.store
    earlier = store.people.find_invited(hash_token(token))
    if earlier and passwords.is_password_retry(earlier, new_password, store):
        return earlier
    invited = open_invitation(token, context)
    # Before the password, whose refusal would confirm a guess at her name, phone or birth date.
    _check_pin(invited["invitation"], token, pin, context)
    hashed = passwords.hash_new_password(invited, new_password, context)

    def work(session: ClientSession) -> Volunteer:
        person = open_invitation(token, context, session)
        at = context.clock()
        invitation: AccountInvitation = {**person["invitation"], "used_at": at}
        person = store.people.change_silently(person, {"invitation": invitation}, session)
        passwords.save_password(person, hashed, passwords.Reset(invitation["by"]), context, session)
        store.accesses.record(invitation["by"], [person["_id"]], "invitation_used", at, session)
        return person

    return store.transaction(work)


def _check_pin(invitation: AccountInvitation, token: str, pin: str, context: Context) -> None:
    """Count the guess first, so that simultaneous requests get no more tries than others."""
    counts = context.store.daily_counts
    key = build_guess_key(invitation)
    guesses = counts.hit(key, context.clock(), invitation["expires_at"] - invitation["at"]).hits
    if guesses > domain.MAX_WRONG_PINS:
        raise domain.AccountInvitationInvalid()
    if not hmac.compare_digest(hash_token(token + pin), invitation["pin_hash"]):
        raise domain.PinWrong(field="pin", left=domain.MAX_WRONG_PINS - guesses)
    counts.refund(key)


def withdraw_invitation(volunteer_id: str, *, actor: Identity, context: Context) -> None:
    """End the invitation and, if it was used, the account's password and sessions. Idempotent.

    Raises UnknownVolunteer, OutOfScope, RanksAbove, AccountConfirmed.
    """
    store = context.store

    def work(session: ClientSession) -> None:
        person = store.people.get(volunteer_id, session)
        at = context.clock()
        actor.must_reach("coordinator", person["organisation_path"])
        roles.check_rank(store.people.get_actor(actor.volunteer_id, session), person)
        invitation = person.get("invitation")
        if not invitation or invitation["withdrawn_at"] or is_retry(person):
            return
        if not domain.can_withdraw(person):
            raise domain.AccountConfirmed()
        changes: VolunteerChanges = {"invitation": {**invitation, "withdrawn_at": at}}
        if used_at := invitation["used_at"]:
            _take_back(person, changes, used_at, context, session)
        else:
            store.people.change_silently(person, changes, session)
        store.accesses.record(actor.volunteer_id, [volunteer_id], "invitation_ended", at, session)

    store.transaction(work)


def _take_back(
    person: Volunteer,
    changes: VolunteerChanges,
    used_at: datetime,
    context: Context,
    session: ClientSession,
) -> None:
    """Save the changes, and remove every way in that the user of the invitation had."""
    store = context.store
    at = context.clock()
    changes = changes | opening.closing_changes(person)
    store.people.change(person, changes, told="details", at=at, session=session)
    store.sessions.start_generation(person["_id"], at, session, used_at)
    store.reset_codes.invalidate(person["_id"], session)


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
