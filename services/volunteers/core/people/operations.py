"""Read a volunteer with an entry in the access log, check powers, and compact past states.

Reads are logged under article 20 of the Voluntary Service Regulations.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import inheritance, roles
from services.volunteers.core.people.domain.team_periods import begin_period
from services.volunteers.core.people.store.past_states import PastStates
from services.volunteers.core.records.domain.types import Volunteer
from services.volunteers.store import Store
from shared.contracts.envelope import Event
from shared.security.auth import Identity
from shared.storage.powers import HeldPower

_VISIT = timedelta(minutes=10)  # one log entry covers the tabs opened within this time
BATCH_SIZE = 20
_MAX_BATCHES = 50  # then the job releases its lease and the next run continues


def get_holder(person: Volunteer, store: Store, session: ClientSession | None = None) -> Volunteer:
    """Return the profile that this one is merged into, or else itself."""
    holder_id = person.get("merged_into")
    return store.people.get(holder_id, session) if holder_id else person


def list_powers(
    person: Volunteer, store: Store, session: ClientSession | None = None
) -> list[HeldPower]:
    """Return the profile's powers in every service, without those of profiles merged into it."""
    return store.powers.by_holder([person["_id"]], session).get(person["_id"], [])


def has_powers(person: Volunteer, store: Store, session: ClientSession | None = None) -> bool:
    """Return whether the profile may open or change another person's data, in any service."""
    return bool(list_powers(person, store, session))


def give_to_duplicate(
    duplicate: Volunteer,
    entry: inheritance.Entry,
    until: str | None,
    context: Context,
    session: ClientSession,
    *,
    since: str = "",
) -> Volunteer:
    """Give a merged profile an entry, such as a team. Return the kept one, which inherits it.

    An undo then leaves the entry with the person whom the coordinator named.

    ``entry`` is a field and a value, such as ("team_ids", team_id). ``until`` is the last valid
    day, or None for no expiry. If A was merged into B and B into C, A's ``merge_chain`` is [B, C],
    and each profile inherits the entry from the one before it. ``since`` is her first day in a
    team.
    """
    people = context.store.people
    source_id = None
    for key in (duplicate["_id"], *duplicate["merge_chain"]):
        person = people.get(key, session)
        changes = inheritance.give(person, entry, until or inheritance.NEVER, source_id)
        if entry[0] == "team_ids":
            changes |= begin_period(person, entry[1], since, source_id)
        kind = {"team_ids": "teams", "qualifications": "qualifications"}.get(entry[0], "details")
        told = "details" if person.get("merged_into") else kind
        person = people.change(person, changes, told=told, at=context.clock(), session=session)
        source_id = key
    return person


def view_volunteer(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a volunteer, logging access by others. Raises OutOfScope, UnknownVolunteer."""
    person = context.store.people.get(volunteer_id)
    if actor.volunteer_id != volunteer_id:
        actor.must_reach("coordinator", person["organisation_path"])
        context.store.accesses.record(
            actor.volunteer_id, [volunteer_id], "details", context.clock()
        )
    return person


def view_volunteer_again(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a volunteer as ``view_volunteer`` does, but log no second read within one visit."""
    since = context.clock() - _VISIT
    if not context.store.accesses.has_viewed(actor.volunteer_id, volunteer_id, since):
        return view_volunteer(volunteer_id, actor=actor, context=context)
    person = context.store.people.get(volunteer_id)
    actor.must_reach("coordinator", person["organisation_path"])
    return person


def authorise_access_audit(volunteer_id: str, *, actor: Identity, context: Context) -> Volunteer:
    """Return a role holder whose data access the actor may audit.

    The actor must be able to revoke their roles. Raises OutOfScope, RanksAbove, UnknownVolunteer.
    """
    person = view_volunteer(volunteer_id, actor=actor, context=context)
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id), person)
    return person


def log_list_access(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> None:
    """Log that the actor saw these volunteers in a list. Call before displaying it."""
    context.store.accesses.record(actor.volunteer_id, volunteer_ids, "list", context.clock())


def log_reads(events: Iterable[Event], action: str, *, context: Context) -> None:
    """Store other services' reads, each under its event's id, so that a redelivery adds nothing."""
    for event in events:
        data = event["data"]
        at = datetime.fromisoformat(event["time"])
        context.store.accesses.record_once(
            event["id"],
            data["reader_id"],
            data["volunteer_ids"],
            data.get("action", action),
            at,
            data.get("api_key"),
        )


def require_control(actor: Identity, store: Store) -> None:
    """Require the proof that changing or closing the caller's account needs.

    Any password is enough for someone without powers. Otherwise whoever reset it could lock the
    owner out and divert her alerts. Raises PasswordSignInNeeded, ConfirmationNeeded.
    """
    actor.require_password_sign_in()
    # The caller is outside the networks allowed for administration, so this always raises.
    if actor.restriction == "network":
        actor.require_powers()
    if actor.proof != "password" and has_powers(store.people.get(actor.volunteer_id), store):
        actor.require_powers()


def check_not_last_administrator(person: Volunteer, store: Store, session: ClientSession) -> None:
    """Raise LastAdministrator if ``person`` is the only administrator of a root organisation.

    The lock serialises two administrators who try to remove each other.
    """
    # A root's path, "/id/", has two slashes.
    root_paths = {
        grant["organisation_path"]
        for grant in person["grants"]
        if grant["role"] == "administrator" and grant["organisation_path"].count("/") == 2
    }
    if not root_paths or person["status"] != "active":
        return
    store.organisations.lock(session)
    for path in root_paths:
        if not store.people.has_other_administrator(path, person["_id"], session):
            raise roles.LastAdministrator()


def forget_past_states(*, context: Context) -> int:
    """Compact events older than the retention period; return the number of messages removed.

    Each volunteer's latest state is always kept, so that new services can build their replicas.
    """
    states = PastStates(context.store.database)
    cutoff = context.clock() - timedelta(days=context.settings.past_states_days)
    total = 0
    for _ in range(_MAX_BATCHES):
        compacted = states.compact(cutoff, BATCH_SIZE)
        total += compacted
        if compacted < BATCH_SIZE:
            break
    return total
