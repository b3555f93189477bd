"""Move the work, in the transaction that ends the hand-over's invitation."""

from collections.abc import Iterable

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import roles
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.roles.operations import build_grant, remove_grants
from services.volunteers.core.teams.operations import replace_leader
from services.volunteers.workspace.work_handovers.domain import (
    NEW_OFFICE_URL,
    OFFICE_URL,
    SUCCESSOR_URL,
    OwnSuccessor,
    RolesMustPass,
    WorkHandover,
)
from shared.contracts.volunteers import WorkHandedOver, WorkHandoverChanged
from shared.people.mentions import replace_person
from shared.people.shared_names import is_left_off
from shared.security.auth import Grant, Identity
from shared.storage.outbox import outbox_entry


def build_role_changes(
    handover: WorkHandover, successor: Volunteer, grantor: Volunteer, context: Context
) -> VolunteerChanges:
    """Check that the successor can take the work, and return the changes that give her the roles.

    Raises OwnSuccessor, RolesMustPass, TooManyRoles and the errors of ``build_grant``.
    """
    if successor["_id"] in (handover.predecessor["_id"], handover.sender["_id"]):
        raise OwnSuccessor(field="successor_id")
    changes: VolunteerChanges = {}
    for role, organisation in handover.list_new_offices(successor):
        grant = build_grant(successor, role, organisation, grantor, context)
        changes = roles.grant_changes({**successor, **changes}, grant)
    # A desk seat needs the coordinator's role, whose holder can grant an organiser's.
    grants = changes.get("grants", successor["grants"])
    desk_paths = [row.organisation["path"] for row in handover.offices if row.role != "organiser"]
    can_serve = all(roles.can_grant(grants, "organiser", path) for path in desk_paths)
    if "desk" in handover.terms["parts"] and not can_serve:
        raise RolesMustPass(field="parts")
    return changes


def complete(
    handover: WorkHandover,
    successor: Volunteer,
    grantor: Volunteer,
    context: Context,
    session: ClientSession,
) -> None:
    """Give the successor the roles, then take them from the predecessor, and tell the services.

    In that order, the office is never without an administrator.
    """
    store = context.store
    at = context.clock()
    changes = build_role_changes(handover, successor, grantor, context)
    store.invitations.end(handover.id, "used_by", successor["_id"], at, session)
    # Saved even without changes, so that the event below names a revision that was published.
    successor = store.people.change(successor, changes, told="details", at=at, session=session)
    if "charge" in handover.terms["parts"]:
        _pass_teams(handover, successor["_id"], context, session)
    if "papers" in handover.terms["parts"]:
        _pass_site_contact(handover, successor, context, session)
    has_lost_roles = _remove_roles(handover, context, session)
    data = {
        "hand_over_id": handover.id,
        "predecessor_id": handover.predecessor["_id"],
        "predecessor_revision": handover.predecessor["revision"] if has_lost_roles else 1,
        "successor_id": successor["_id"],
        "successor_revision": successor["revision"],
        "by": handover.sender["_id"],
        "at": at.isoformat(),
        "organisation_ids": sorted({row.organisation["_id"] for row in handover.offices}),
        "parts": handover.terms["parts"],
    }
    event = outbox_entry(WorkHandedOver, handover.id, data, at=at)
    store.people.append_event(successor["_id"], event, session)
    people = (handover.sender, handover.predecessor, successor)
    notify(people, "completed", handover, context, session)


def _pass_teams(
    handover: WorkHandover, successor_id: str, context: Context, session: ClientSession
) -> None:
    sender = handover.sender
    grants = tuple(Grant(row["role"], row["organisation_path"]) for row in sender["grants"])
    actor = Identity(sender["_id"], sender["number"], grants)
    paths = tuple(office.organisation["path"] for office in handover.offices)
    predecessor_id = handover.predecessor["_id"]
    for team in context.store.teams.led_by(predecessor_id, session):
        if team["status"] == "active" and team["organisation_path"].startswith(paths):
            replace_leader(team, predecessor_id, successor_id, actor, context, session)


def _pass_site_contact(
    handover: WorkHandover, successor: Volunteer, context: Context, session: ClientSession
) -> None:
    """Replace the predecessor in the public contact details that the sender could have edited."""
    store = context.store
    replacement = None if is_left_off(successor, store.left_off_names.ids()) else successor
    for office in {row.organisation["_id"]: row.organisation for row in handover.offices}.values():
        if not roles.can_grant(handover.sender["grants"], "administrator", office["path"]):
            continue
        is_top = office["parent_id"] is None
        site = store.site.get(session) if is_top else store.site.get_branch(office["_id"])
        before = site["contact"] or ""
        contact = replace_person(before, handover.predecessor, replacement)
        if contact != before:
            store.site.change(site, {"contact": contact.strip()}, context.clock(), session)


def _remove_roles(handover: WorkHandover, context: Context, session: ClientSession) -> bool:
    """Remove the passing roles that the predecessor still has, and return whether she had any."""
    predecessor = handover.predecessor
    remaining = predecessor["grants"]
    for role, organisation in handover.passing_offices:
        remaining = roles.without_role(remaining, role, organisation["_id"])
    if remaining == predecessor["grants"]:
        return False
    passes_desk = "desk" in handover.terms["parts"]
    sender_id = handover.sender["_id"]
    remove_grants(predecessor, remaining, sender_id, context, session, passes_desk=passes_desk)
    return True


def notify(
    people: Iterable[Volunteer | None],
    change: str,
    handover: WorkHandover,
    context: Context,
    session: ClientSession,
) -> None:
    """Send each active person one message about the change. It names nobody."""
    office_url = f"{OFFICE_URL}?volunteer_id={handover.predecessor['_id']}"
    urls = {
        "offered": SUCCESSOR_URL,
        "accepted": office_url,
        "declined": office_url,
    }
    # Today looks for hand-overs to approve only until this time, which saves everyone else a query.
    latest = {"approves_until": handover.invitation["expires_at"]} if change == "accepted" else {}
    recipient_ids = {person["_id"] for person in people if person and person["status"] == "active"}
    for recipient_id in sorted(recipient_ids):
        has_taken_over = change == "completed" and recipient_id not in (
            handover.sender["_id"],
            handover.predecessor["_id"],
        )
        data = {
            "volunteer_id": recipient_id,
            "change": change,
            "organisation": handover.offices[0].organisation["name"],
            "case_url": NEW_OFFICE_URL if has_taken_over else urls.get(change, "/me"),
        }
        event = outbox_entry(WorkHandoverChanged, recipient_id, data, at=context.clock())
        context.store.people.append_event(recipient_id, event, session, **latest)
