"""The office's steps: send, withdraw and approve a hand-over."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.roles import RoleNotYours
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.teams.domain import NotActive
from services.volunteers.staff.staff_invitations.domain import VALIDITY, HandOver, Invitation
from services.volunteers.staff.staff_invitations.store import hash_token
from services.volunteers.workspace.work_handovers import domain
from services.volunteers.workspace.work_handovers.domain import PENDING, Office, WorkHandover
from services.volunteers.workspace.work_handovers.operations.completion import (
    build_role_changes,
    complete,
    notify,
)
from services.volunteers.workspace.work_handovers.store import (
    find_latest,
    load_handover,
    require_offices,
)
from shared.contracts.volunteers import WORK_PARTS
from shared.ids import command_id
from shared.refusal import NotFound
from shared.security.auth import Identity
from shared.security.generations import get_generation


def send_handover(
    parts: Sequence[str],
    successor_id: str | None = None,
    predecessor_id: str | None = None,
    *,
    actor: Identity,
    context: Context,
) -> WorkHandover:
    """Ask a successor to take over the work of the caller, or of ``predecessor_id``.

    Without ``successor_id``, whoever uses the link becomes the successor. Sending the same again
    returns the first. Raises NothingToHandOver, HandOverPending and as ``_check_successor`` does.
    """
    store = context.store
    handover_id = command_id()

    def write(session: ClientSession) -> WorkHandover:
        if earlier := store.invitations.find_hand_over(handover_id, session):
            return load_handover(earlier, store, session)
        sender = store.people.get_actor(actor.volunteer_id, session)
        predecessor = store.people.get(predecessor_id or sender["_id"], session)
        offices = require_offices(sender, predecessor, store, session)
        terms = HandOver(
            predecessor_id=predecessor["_id"],
            successor_id=successor_id,
            parts=[part for part in WORK_PARTS if part in parts],
            roles=[{"role": role, "organisation_id": row["_id"]} for role, row in offices],
            accepted_at=None,
        )
        latest = find_latest(predecessor["_id"], store, session)
        if latest and latest.status(context.clock()) in PENDING:
            if latest.sender["_id"] == sender["_id"] and latest.terms == terms:
                return latest
            raise domain.HandOverPending
        invitation = _build_invitation(handover_id, terms, offices[0], sender, actor, context)
        handover = load_handover(invitation, store, session)
        _check_successor(handover, actor, context)
        store.organisations.lock(session)  # of two that are sent at once, the second is retried
        store.invitations.add_hand_over(invitation, session)
        if successor_id:  # now, because after the acceptance nobody may be left to confirm her
            store.new_powers.guard([successor_id], context.clock(), session)
        notify([handover.successor], "offered", handover, context, session)
        return handover

    return store.transaction(write)


def _build_invitation(
    handover_id: str,
    terms: HandOver,
    office: Office,
    sender: Volunteer,
    actor: Identity,
    context: Context,
) -> Invitation:
    at = context.clock()
    return Invitation(
        _id=handover_id,
        token_hash=hash_token(context.store.invitations.derive_token(handover_id)),
        role=office.role,
        organisation_id=office.organisation["_id"],
        by=sender["_id"],
        at=at,
        expires_at=at + VALIDITY,
        used_by=None,
        revoked_by=None,
        ended_at=None,
        generation=get_generation(actor, sender.get("generation", 0), sender.get("not_before")),
        hand_over=terms,
    )


def _check_successor(handover: WorkHandover, actor: Identity, context: Context) -> None:
    """Refuse now what the acceptance would refuse, while the sender can still put it right.

    Raises OutOfScope, NotActive, SuccessorHasNoAccount and as ``build_role_changes`` does.
    """
    successor = handover.successor
    if successor is None:
        if not handover.passing_offices:  # a stranger with the link would get work without a role
            raise domain.RolesMustPass(field="parts")
        return
    actor.must_reach("coordinator", successor["organisation_path"])
    if successor["status"] != "active":
        raise NotActive(name=successor["name"])
    if not successor.get("password_hash"):
        raise domain.SuccessorHasNoAccount(field="successor_id")
    build_role_changes(handover, successor, handover.sender, context)


def withdraw_handover(handover_id: str, *, actor: Identity, context: Context) -> None:
    """Withdraw a hand-over as its sender, or turn it down as an approver. Idempotent.

    Raises NotFound, RoleNotYours, HandOverClosed.
    """
    store = context.store

    def write(session: ClientSession) -> None:
        handover = get_handover(handover_id, context, session)
        if not handover.is_managed_by(store.people.get_actor(actor.volunteer_id, session)):
            raise RoleNotYours
        if handover.invitation["used_by"]:
            raise domain.HandOverClosed
        if not handover.invitation["revoked_by"]:
            at = context.clock()
            store.invitations.end(handover_id, "revoked_by", actor.volunteer_id, at, session)
            people = (handover.sender, handover.successor)
            others = [row for row in people if row and row["_id"] != actor.volunteer_id]
            notify(others, "withdrawn", handover, context, session)

    store.transaction(write)


def approve_handover(handover_id: str, *, actor: Identity, context: Context) -> WorkHandover:
    """Grant the roles that the sender could not, which completes the hand-over. Idempotent.

    Raises NotFound, RoleNotYours, NotYetAccepted, HandOverClosed and as ``complete`` does.
    """

    def write(session: ClientSession) -> WorkHandover:
        handover = get_handover(handover_id, context, session)
        approver = context.store.people.get_actor(actor.volunteer_id, session)
        if not domain.can_grant_all(approver, handover.offices):
            raise RoleNotYours
        status = handover.status(context.clock())
        if status == "open":
            raise domain.NotYetAccepted
        if status == "accepted" and handover.successor:
            complete(handover, handover.successor, approver, context, session)
        elif status != "completed":
            raise domain.HandOverClosed
        return get_handover(handover_id, context, session)

    return context.store.transaction(write)


def get_handover(handover_id: str, context: Context, session: ClientSession) -> WorkHandover:
    """Return a hand-over. Raises NotFound."""
    if not (invitation := context.store.invitations.find_hand_over(handover_id, session)):
        raise NotFound
    return load_handover(invitation, context.store, session)
