"""Read hand-overs for the people whom they concern."""

from collections.abc import Iterator

from services.volunteers.context import Context
from services.volunteers.workspace.work_handovers.domain import (
    LINK_URL,
    OFFICE_URL,
    PENDING,
    Status,
    WorkHandover,
    can_grant_all,
)
from services.volunteers.workspace.work_handovers.store import load_handovers
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

APPROVAL = TaskKind(
    "work_handover",
    Bilingual("待同意的工作交接", "Hand-overs to approve"),
    "/office/grants",
    "arrow-left-right",
    is_decision=True,
)


def list_handovers(reader: Identity, *, context: Context) -> list[WorkHandover]:
    """List the hand-overs that the reader is part of or manages, until their invitations expire."""
    store = context.store
    person = store.people.get(reader.volunteer_id)
    is_staff = reader.has("coordinator")
    successor_id = None if is_staff else person["_id"]
    invitations = store.invitations.list_hand_overs(context.clock(), successor_id=successor_id)
    handovers = load_handovers(invitations, store)
    return [
        handover
        for handover in handovers
        if person["_id"] in (handover.terms["successor_id"], handover.terms["predecessor_id"])
        or handover.is_managed_by(person)
    ]


def find_offer(successor_id: str, *, context: Context) -> WorkHandover | None:
    """Return the newest pending hand-over to a person. One that awaits her answer comes first."""
    now = context.clock()
    invitations = context.store.invitations.list_hand_overs(now, successor_id=successor_id)
    handovers = load_handovers(invitations, context.store)
    pending = [handover for handover in handovers if handover.status(now) in PENDING]
    return min(pending, key=lambda handover: bool(handover.terms["accepted_at"]), default=None)


def find_last_status(successor_id: str, *, context: Context) -> Status | None:
    """Return the status of the newest hand-over to a person, also after it has expired."""
    invitation = context.store.invitations.find_latest_hand_over_to(successor_id)
    handover = next(load_handovers([invitation], context.store), None) if invitation else None
    return handover.status(context.clock()) if handover else None


def build_link(handover: WorkHandover, reader: Identity, context: Context) -> str | None:
    """Return the link for a successor without an account, only to the sender and while it works."""
    is_usable = not handover.successor and handover.status(context.clock()) == "open"
    if not (is_usable and reader.holds(handover.sender["_id"])):
        return None
    token = context.store.invitations.derive_token(handover.id)
    return f"{context.url.rstrip('/')}{LINK_URL}?token={token}"


def list_approval_tasks(by: Identity, *, context: Context) -> Iterator[Task]:
    """Ask the administrators above a coordinator to approve her successor."""
    if not by.has("administrator"):
        return
    store = context.store
    now = context.clock()
    approver = store.people.get(by.volunteer_id)
    if approver.get("approves_until", now) <= now:
        return
    invitations = store.invitations.list_hand_overs(now, awaiting_approval=True)
    for handover in load_handovers(invitations, store):
        can_approve = can_grant_all(approver, handover.offices)
        if can_approve and handover.successor and handover.status(now) == "accepted":
            names = (handover.predecessor["name"], handover.successor["name"])
            yield APPROVAL.task(
                handover.id,
                t("{}把工作交给{}", "{} hands her work to {}").format(*names),
                handover.offices[0].organisation["name"],
                href=f"{OFFICE_URL}?volunteer_id={handover.predecessor['_id']}",
                due=handover.invitation["expires_at"],
            )
