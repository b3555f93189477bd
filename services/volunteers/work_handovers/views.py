"""Read hand-overs for the people whom they concern."""

from collections.abc import Iterator

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.people.domain import roles
from services.volunteers.records.domain.types import Volunteer
from services.volunteers.staff_invitations.domain import Invitation
from services.volunteers.store import Store
from services.volunteers.work_handovers.domain import (
    Office,
    WorkHandover,
    can_grant_all,
    can_hand_over,
    list_last_roles,
)
from shared.office.tasks import Task, TaskKind
from shared.pages import Bilingual, t
from shared.security.auth import Identity

OFFICE_URL = "/office/grants/hand-over"
SUCCESSOR_URL = "/me/hand-over"
LINK_URL = "/register/successor"
APPROVAL = TaskKind(
    "work_handover",
    Bilingual("待同意的工作交接", "Hand-overs to approve"),
    "/office/grants",
    "arrow-left-right",
    is_decision=True,
)


def load_handover(
    invitation: Invitation, store: Store, session: ClientSession | None = None
) -> WorkHandover:
    terms = invitation["hand_over"]
    successor_id = terms["successor_id"]
    return WorkHandover(
        invitation,
        sender=store.people.get(invitation["by"], session),
        predecessor=store.people.get(terms["predecessor_id"], session),
        successor=store.people.get(successor_id, session) if successor_id else None,
        offices=[
            Office(row["role"], store.organisations.get(row["organisation_id"], session))
            for row in terms["roles"]
        ],
    )


def list_offices(
    sender: Volunteer, predecessor: Volunteer, store: Store, session: ClientSession | None = None
) -> list[Office]:
    """Return the predecessor's roles that the sender may hand over, the highest first."""
    offices = [
        Office(role, store.organisations.get(organisation_id, session))
        for role, organisation_id in list_last_roles(predecessor)
    ]
    offices.sort(key=lambda row: (len(row.organisation["path"]), -roles.ROLES.index(row.role)))
    return [
        office
        for office in offices
        if office.organisation["status"] == "active" and can_hand_over(sender, predecessor, office)
    ]


def find_latest(
    predecessor_id: str, store: Store, session: ClientSession | None = None
) -> WorkHandover | None:
    """Return a predecessor's latest hand-over. No earlier one can be pending."""
    invitation = store.invitations.find_latest_hand_over(predecessor_id, session)
    return load_handover(invitation, store, session) if invitation else None


def list_handovers(reader: Identity, *, context: Context) -> list[WorkHandover]:
    """List the hand-overs that the reader is part of or manages, until their invitations expire."""
    store = context.store
    person = store.people.get(reader.volunteer_id)
    is_staff = reader.has("coordinator")
    successor_id = None if is_staff else person["_id"]
    invitations = store.invitations.list_hand_overs(context.clock(), successor_id=successor_id)
    handovers = (load_handover(invitation, store) for invitation in invitations)
    return [
        handover
        for handover in handovers
        if person["_id"] in (handover.terms["successor_id"], handover.terms["predecessor_id"])
        or handover.is_managed_by(person)
    ]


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
    for invitation in store.invitations.list_hand_overs(now, awaiting_approval=True):
        handover = load_handover(invitation, store)
        can_approve = can_grant_all(store.people.get(by.volunteer_id), handover.offices)
        if can_approve and handover.successor and handover.status(now) == "accepted":
            names = (handover.predecessor["name"], handover.successor["name"])
            yield APPROVAL.task(
                handover.id,
                t("{}把工作交给{}", "{} hands her work to {}").format(*names),
                handover.offices[0].organisation["name"],
                href=f"{OFFICE_URL}?volunteer_id={handover.predecessor['_id']}",
                due=invitation["expires_at"],
            )
