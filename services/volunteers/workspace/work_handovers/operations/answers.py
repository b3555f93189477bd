"""The successor's steps: accept with her account or a new one, or decline."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import confirm_password
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.core.registration.operations.register import check_phone
from services.volunteers.core.registration.operations.staff import StaffDetails, build_staff_account
from services.volunteers.core.roles import operations as role_operations
from services.volunteers.core.roles.domain import IdentityNumberNeeded
from services.volunteers.staff.staff_invitations.domain import InvitationInvalid, InvitersPhone
from services.volunteers.workspace.work_handovers.domain import (
    HandOverClosed,
    NotTheSuccessor,
    WorkHandover,
    can_grant_all,
)
from services.volunteers.workspace.work_handovers.operations.completion import (
    build_role_changes,
    complete,
    notify,
)
from services.volunteers.workspace.work_handovers.operations.sending import get_handover
from services.volunteers.workspace.work_handovers.store import load_handover
from shared.ids import command_id
from shared.security.auth import Identity


def open_link(
    token: str, context: Context, person_id: str = "", session: ClientSession | None = None
) -> WorkHandover:
    """Return the hand-over of a link that is unused, or that ``person_id`` has used.

    Raises InvitationInvalid.
    """
    invitation = context.store.invitations.find_by_token(token, session)
    if invitation and "hand_over" in invitation:
        handover = load_handover(invitation, context.store, session)
        is_unused = not handover.successor and handover.status(context.clock()) == "open"
        if is_unused or handover.terms["successor_id"] == person_id:
            return handover
    raise InvitationInvalid


def needs_identity_number(handover: WorkHandover, context: Context) -> bool:
    """Return whether the form for a new account must ask for an ID number."""
    return any(
        role_operations.needs_identity_number(role, organisation, handover.sender, context)
        for role, organisation in handover.passing_offices
    )


def accept_handover(
    password: str, hand_over_id: str = "", token: str = "", *, actor: Identity, context: Context
) -> WorkHandover:
    """Accept a hand-over that names the caller, or whose link she has. Idempotent.

    The password is needed even just after a sign-in, as somebody else may be holding her phone.
    Raises NotFound, NotTheSuccessor, InvitationInvalid, HandOverClosed, and as ``require_powers``,
    ``confirm_password`` and ``complete`` do.
    """
    actor.require_powers()
    confirm_password(password, actor=actor, context=context, always=True)

    def write(session: ClientSession) -> WorkHandover:
        if token:
            handover = open_link(token, context, actor.volunteer_id, session)
        else:
            handover = _get_own(hand_over_id, actor, context, session)
        status = handover.status(context.clock())
        if status == "open":
            successor = context.store.people.get_actor(actor.volunteer_id, session)
            _accept(handover, successor, context, session)
        elif status not in ("accepted", "completed"):
            raise HandOverClosed
        return get_handover(handover.id, context, session)

    return context.store.transaction(write)


def register_successor(token: str, details: StaffDetails, *, context: Context) -> WorkHandover:
    """Create the successor's account and accept with it, in one transaction.

    Raises InvitationInvalid, InvitersPhone, IdentityNumberNeeded and the errors of registration.
    """
    store = context.store
    person_id = command_id()

    def write(session: ClientSession) -> WorkHandover:
        handover = open_link(token, context, person_id, session)
        if handover.successor:  # the same form, sent twice
            return handover
        if not details.identity and needs_identity_number(handover, context):
            raise IdentityNumberNeeded(field="identity.number")
        person = build_staff_account(details, person_id, handover.offices[0].organisation, context)
        [person] = store.former_identities.with_former_accounts([person])
        if person["phone"] == handover.sender["phone"]:
            raise InvitersPhone(field="phone")
        check_phone(person["phone"], context)
        store.people.insert(store.people.prepare_insert(person, context.clock()), session)
        _accept(handover, store.people.get(person_id, session), context, session)
        return get_handover(handover.id, context, session)

    return store.transaction(write)


def _accept(
    handover: WorkHandover, successor: Volunteer, context: Context, session: ClientSession
) -> None:
    """Record the acceptance, and complete the hand-over unless it needs an approver.

    One that was accepted through its link always does, and the sender may be that approver.
    Otherwise a husband who finds the link in the successor's phone would get the rights desk,
    and the cadre would have no role left with which to remove him.
    """
    store = context.store
    at = context.clock()
    # Checked against the sender even if an approver will grant: this may be her second account.
    build_role_changes(handover, successor, handover.sender, context)
    store.invitations.record_acceptance(handover.id, successor["_id"], at, session)
    store.accesses.record(handover.sender["_id"], [successor["_id"]], "invited", at, session)
    was_chosen_by_sender = handover.successor is not None
    can_grant = can_grant_all(handover.sender, handover.list_new_offices(successor))
    if was_chosen_by_sender and can_grant:
        complete(handover, successor, handover.sender, context, session)
    else:
        notify(_list_approvers(handover, context), "accepted", handover, context, session)


def _list_approvers(handover: WorkHandover, context: Context) -> list[Volunteer]:
    office_ids = split_path(handover.offices[0].organisation["path"])
    deciders = context.store.staff.deciders(office_ids, "administrator")
    people = context.store.people.find_many({decider.volunteer_id for decider in deciders})
    return [person for person in people if can_grant_all(person, handover.offices)]


def decline_handover(handover_id: str, *, actor: Identity, context: Context) -> None:
    """Decline as the successor, also while her acceptance awaits an approver. Idempotent.

    Raises NotFound, NotTheSuccessor, HandOverClosed and as ``require_powers`` does.
    """
    actor.require_powers()

    def write(session: ClientSession) -> None:
        handover = _get_own(handover_id, actor, context, session)
        if handover.invitation["used_by"]:
            raise HandOverClosed
        if not handover.invitation["revoked_by"]:
            at = context.clock()
            context.store.invitations.end(
                handover_id, "revoked_by", actor.volunteer_id, at, session
            )
            notify([handover.sender], "declined", handover, context, session)

    context.store.transaction(write)


def _get_own(
    handover_id: str, actor: Identity, context: Context, session: ClientSession
) -> WorkHandover:
    handover = get_handover(handover_id, context, session)
    if not actor.holds(handover.terms["successor_id"]):
        raise NotTheSuccessor
    return handover
