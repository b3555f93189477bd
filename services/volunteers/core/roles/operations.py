"""Grant and revoke roles within an organisation subtree."""

from collections.abc import Sequence
from dataclasses import dataclass

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.organisations.domain.tree import split_path
from services.volunteers.core.people.domain import roles
from services.volunteers.core.people.operations import check_not_last_administrator
from services.volunteers.core.records.domain.types import Organisation, RoleGrant, Volunteer
from services.volunteers.core.roles import domain
from services.volunteers.core.teams.domain import NotActive
from shared.contracts.volunteers import RoleRemoved
from shared.security.auth import Identity
from shared.sole_decisions.own_role import waive_own_role
from shared.sole_decisions.waivers import decide_alone
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry


@dataclass(frozen=True, slots=True, kw_only=True)
class RoleAssignment:
    """A role, its holder and the root of the subtree where it applies."""

    volunteer_id: str
    role: str
    organisation_id: str


def build_grant(
    person: Volunteer, role: str, organisation: Organisation, grantor: Volunteer, context: Context
) -> RoleGrant:
    """Check that the person may receive a role from the grantor, and return the grant.

    Every role that one person gives another is built here. Raises OwnRole, RoleHolderTooYoung and
    the errors of roles/domain.py.
    """
    domain.check_other_person(person, grantor)
    roles.check_adult(person, context.today, field=None)
    if domain.is_unidentified_newcomer(person) and needs_identity_number(
        role, organisation, grantor, context
    ):
        raise domain.IdentityNumberMissing
    return _new_grant(role, organisation, grantor, context)


def _new_grant(
    role: str, organisation: Organisation, grantor: Volunteer, context: Context
) -> RoleGrant:
    return {
        "role": role,
        "organisation_id": organisation["_id"],
        "organisation_path": organisation["path"],
        "by": grantor["_id"],
        "at": context.clock(),
    }


def needs_identity_number(
    role: str, organisation: Organisation, grantor: Volunteer, context: Context
) -> bool:
    """Return whether the role is above organiser, and the grantor has a fellow coordinator there.

    The new holder could approve the grantor's decisions in that colleague's place. An ID number can
    belong to only one account, so the grantor cannot use hers to open a second one.
    """
    if role == "organiser":
        return False
    deciders = context.store.staff.deciders(split_path(organisation["path"]), "coordinator")
    return any(row.volunteer_id != grantor["_id"] for row in deciders)


def grant_role(assignment: RoleAssignment, *, actor: Identity, context: Context) -> Volunteer:
    """Grant a role and return the holder. It takes effect with their next token.

    Permission is checked against the actor's stored roles. Raises RoleNotYours, NotActive and the
    errors of ``build_grant`` and ``_take_own_role``.
    """
    if assignment.volunteer_id == actor.volunteer_id:
        return _take_own_role(assignment, actor, context)

    store = context.store

    def work(session: ClientSession) -> Volunteer:
        organisation = store.organisations.get_active(
            assignment.organisation_id, field="organisation_id"
        )
        grantor = store.people.get_actor(actor.volunteer_id)
        roles.check_can_grant(grantor["grants"], assignment.role, organisation["path"])
        person = store.people.get(assignment.volunteer_id, session)
        if is_retry(person):
            return person
        if person["status"] != "active":
            is_managed = actor.reaches("coordinator", person["organisation_path"])
            raise NotActive(name=person["name"] if is_managed else person["number"])
        grant = build_grant(person, assignment.role, organisation, grantor, context)
        changes = roles.grant_changes(person, grant)
        store.new_powers.guard([person["_id"]], grant["at"], session)
        person = store.people.get(person["_id"], session)
        return store.people.change(person, changes, told="details", at=grant["at"], session=session)

    return store.transaction(work)


def _take_own_role(assignment: RoleAssignment, actor: Identity, context: Context) -> Volunteer:
    """Make a lone administrator her office's coordinator, and log that once.

    Raises OwnRole for anybody else and any other role, RoleNotYours and AloneReasonInvalid.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        refusal = roles.OwnRole(field="volunteer_id")
        if assignment.role != "coordinator":
            raise refusal
        organisation = store.organisations.get_active(
            assignment.organisation_id, field="organisation_id"
        )
        waiver = waive_own_role(refusal, actor, organisation["path"], context)
        person = store.people.get_actor(actor.volunteer_id, session)
        roles.check_can_grant(person["grants"], assignment.role, organisation["path"])
        other_grants = roles.without_role(person["grants"], assignment.role, organisation["_id"])
        if other_grants != person["grants"]:  # she has taken it already
            return person
        decide_alone(waiver, "own_role", person["_id"], session)
        grant = _new_grant(assignment.role, organisation, person, context)
        changes = roles.grant_changes(person, grant)
        return store.people.change(person, changes, told="details", at=grant["at"], session=session)

    return store.transaction(work)


def revoke_role(assignment: RoleAssignment, *, actor: Identity, context: Context) -> Volunteer:
    """Revoke a role, if held, and return the volunteer.

    Their access tokens are revoked but their sessions continue. Anyone may give up their own role,
    and is notified if somebody else removes it. Raises RoleNotYours, LastAdministrator.
    """

    def work(session: ClientSession) -> Volunteer:
        organisation = context.store.organisations.get(assignment.organisation_id, session)
        person = context.store.people.get(assignment.volunteer_id, session)
        if assignment.volunteer_id != actor.volunteer_id:
            grantor = context.store.people.get_actor(actor.volunteer_id, session)
            roles.check_can_grant(grantor["grants"], assignment.role, organisation["path"])
        remaining = roles.without_role(
            person["grants"], assignment.role, assignment.organisation_id
        )
        if remaining == person["grants"]:
            return person
        events = []
        if person["_id"] != actor.volunteer_id:
            data = {
                "volunteer_id": person["_id"],
                "role": assignment.role,
                "organisation": organisation["name"],
            }
            events.append(outbox_entry(RoleRemoved, person["_id"], data, at=context.clock()))
        return remove_grants(person, remaining, actor.volunteer_id, context, session, events=events)

    return context.store.transaction(work)


def remove_grants(
    person: Volunteer,
    remaining: list[RoleGrant],
    actor_id: str,
    context: Context,
    session: ClientSession,
    *,
    events: Sequence[OutboxEntry] = (),
    passes_desk: bool = False,
) -> Volunteer:
    """Leave a person only the ``remaining`` roles, and revoke her tokens. Raises LastAdministrator.

    The caller checks that the actor may remove the others.
    """
    revoked = [grant for grant in person["grants"] if grant not in remaining]
    check_not_last_administrator({**person, "grants": revoked}, context.store, session)
    at = context.clock()
    if not remaining:
        context.store.people.prepare_staff_leaving(person, at, session)
    context.store.token_revocations.revoke(person["_id"], at, session)
    changes = roles.revocation_changes(
        person, remaining, by=actor_id, at=at, passes_desk=passes_desk
    )
    return context.store.people.change(
        person, changes, told="details", at=at, session=session, events=events
    )
