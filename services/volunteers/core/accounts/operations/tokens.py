"""Decide what a session has proved, and sign the access token that says so.

people/domain/evidence.py lists the unconfirmed steps that keep roles out of a token.
"""

from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.staff_sessions import apply_baseline
from services.volunteers.core.accounts.store.sessions import SMS
from services.volunteers.core.people.domain import evidence
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.store import Store
from shared.context import named_accounts
from shared.replicas.branches import branch_id_of
from shared.security.auth import Grant, Identity, Proof
from shared.security.tokens import sign


@dataclass(frozen=True, slots=True)
class SessionTokens:
    """The access and refresh tokens of a session."""

    volunteer_id: str
    access_token: str = field(repr=False)
    expires_at: datetime
    refresh_token: str = field(repr=False)


def issue_tokens(
    person: Volunteer,
    refresh_token: str,
    context: Context,
    at: datetime,
    child_ids: tuple[str, ...] = (),
    *,
    method: str | None = None,
    active_at: datetime | None = None,
) -> SessionTokens:
    """Sign an access token with the user's current roles and pair it with the refresh token."""
    settings = context.settings
    minutes = settings.access_token_minutes
    session_id = refresh_token.partition(".")[0]
    identity = replace(build_identity(person, method), session_id=session_id)
    if identity.opens_powers:
        identity = replace(identity, child_ids=child_ids)
    if settings.baseline:
        named_accounts.set((person["_id"],))
        identity = apply_baseline(identity, person, active_at or at, context.store)
        if identity.active_at:  # a program that refreshes on expiry must not count as idle
            minutes = min(minutes, settings.baseline.idle_minutes // 2)
    token = sign(identity, settings.token_private_key, at=at, minutes=minutes)
    return SessionTokens(person["_id"], token, at + timedelta(minutes=minutes), refresh_token)


def build_identity(person: Volunteer, method: str | None = None) -> Identity:
    """Build the identity of a session that began with the password, or else by ``method``.

    This is the one place that decides what a session has proved.

    Its ``proof`` is "staff" if the account rests on one coordinator's word, "phone" if it rests on
    a code or another unconfirmed step, and otherwise "password". Only the last carries roles.
    """
    proof: Proof = "password"
    # A "handover" is a claim or merge that one coordinator accepted. evidence.py lists the others.
    if evidence.has_step(person, "handover"):
        proof = "staff"
    elif method or evidence.has_step(person, *evidence.CLOSING_POWERS):
        proof = "phone"
    has_staff_number = method == SMS and evidence.get_editor(person, "phone") is not None
    provisional = person.get("provisional_by") is not None or has_staff_number
    has_roles = person["status"] == "active" and proof == "password" and not provisional
    grants = person["grants"] if has_roles else []
    return Identity(
        person["_id"],
        person["number"],
        tuple(Grant(grant["role"], grant["organisation_path"]) for grant in grants),
        person["language"],
        provisional,
        since=int(person["not_before"].timestamp()) if "not_before" in person else 0,
        name=person["name"],
        limited=method is not None,
        proof=proof,
        generation=person.get("generation", 0),
        home_branch_id=branch_id_of(person["organisation_path"]),
    )


def has_new_roles(actor: Identity, store: Store) -> bool:
    """Return whether the session's next token will carry a role that this one does not."""
    if not actor.opens_powers:
        return False
    person = store.people.get(actor.volunteer_id)
    return not set(build_identity(person).grants) <= set(actor.grants)


def is_newly_confirmed(actor: Identity, store: Store) -> bool:
    """Return whether the session's next token will open the powers that this one does not.

    A ``restriction`` comes from the baseline. "network" means that the caller is outside the
    allowed networks, which no new token changes. Any other ends once a second factor is set up.
    """
    if actor.limited or actor.opens_powers or actor.restriction == "network":
        return False
    person = store.people.get(actor.volunteer_id)
    if actor.restriction and not person.get("second_factor"):
        return False
    return build_identity(person).opens_powers
