"""Load a hand-over with the people and organisations that its invitation names."""

from collections.abc import Iterable, Iterator
from contextlib import suppress

from pymongo.client_session import ClientSession

from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.staff.staff_invitations.domain import Invitation
from services.volunteers.store import Store
from services.volunteers.workspace.work_handovers.domain import (
    NothingToHandOver,
    Office,
    OfficeClosed,
    WorkHandover,
    can_hand_over,
    list_last_roles,
)
from shared.refusal import NotFound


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


def load_handovers(
    invitations: Iterable[Invitation], store: Store, session: ClientSession | None = None
) -> Iterator[WorkHandover]:
    """Yield the hand-overs, except those whose people were deleted with the example data."""
    for invitation in invitations:
        with suppress(NotFound):
            yield load_handover(invitation, store, session)


def require_offices(
    sender: Volunteer, predecessor: Volunteer, store: Store, session: ClientSession | None = None
) -> list[Office]:
    """Return the predecessor's roles that the sender may hand over, the highest first.

    Raises NothingToHandOver if there are none.
    """
    offices = [
        Office(role, store.organisations.get(organisation_id, session))
        for role, organisation_id in list_last_roles(predecessor)
    ]
    offices.sort(key=lambda row: (len(row.organisation["path"]), -roles.ROLES.index(row.role)))
    allowed = [office for office in offices if can_hand_over(sender, predecessor, office)]
    if not allowed:
        raise NothingToHandOver
    active = [office for office in allowed if office.organisation["status"] == "active"]
    if not active:
        raise OfficeClosed(name=allowed[0].organisation["name"])
    return active


def find_latest(
    predecessor_id: str, store: Store, session: ClientSession | None = None
) -> WorkHandover | None:
    """Return a predecessor's latest hand-over. No earlier one can be pending."""
    invitation = store.invitations.find_latest_hand_over(predecessor_id, session)
    return next(load_handovers([invitation], store, session), None) if invitation else None
