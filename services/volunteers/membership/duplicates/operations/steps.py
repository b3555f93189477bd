"""The steps that a merge and its undo share: authorise, save the history and assign numbers."""

from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import numbers, roles
from services.volunteers.core.records.domain.types import (
    MergeStep,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.membership.duplicates import domain as duplicates_domain
from services.volunteers.store import Store
from shared.contracts.envelope import Contract
from shared.contracts.volunteers import (
    NumberChanged,
)
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, waive
from shared.storage.outbox import OutboxEntry, outbox_entry


def get_in_scope(
    volunteer_id: str, actor: Identity, store: Store, session: ClientSession
) -> Volunteer:
    """Load a profile that the actor manages. Raises UnknownVolunteer, OutOfScope."""
    person = store.people.get(volunteer_id, session)
    actor.must_reach("coordinator", person["organisation_path"])
    return person


def authorise_merge(
    duplicate: Volunteer,
    survivor: Volunteer,
    actor: Identity,
    context: Context,
    session: ClientSession | None,
) -> Waiver | None:
    """Check that the actor may merge or separate the two; her own profile needs a waiver."""
    if actor.volunteer_id == duplicate["_id"]:
        raise duplicates_domain.OwnMerge()
    if actor.volunteer_id == survivor["_id"]:
        return waive(duplicates_domain.OwnMerge(), actor, duplicate["organisation_path"], context)
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id, session), survivor)
    return None


def save_step(
    person: Volunteer,
    changes: VolunteerChanges,
    step: MergeStep,
    store: Store,
    session: ClientSession,
    *,
    notification: type[Contract] | None = None,
    other_events: Sequence[OutboxEntry] = (),
) -> None:
    """Save the changes with their history entry, access log entry and notification."""
    key = person["_id"]
    at = step["at"]
    other = store.people.get(step["other_id"], session)
    data = {"volunteer_id": key, "number": numbers.get_own_number(other)}
    events = [outbox_entry(notification, key, data, at=at)] if notification else []
    events += other_events
    store.accesses.record(step["by"], [key], "change", at, session)
    status = changes.get("status", person["status"])
    if status == person["status"]:
        change_type = "details"
    elif status == "left":
        change_type = "left"
    else:
        change_type = "returned"
    changes = changes | {"merge_history": [*person.get("merge_history", ()), step]}
    store.people.change(person, changes, told=change_type, at=at, session=session, events=events)


def renumber(
    survivor_id: str, context: Context, session: ClientSession, *, separated_id: str | None = None
) -> None:
    """Give the records of a saved merge or undo their numbers; see people/domain/numbers.py.

    An account swaps volunteer numbers with an older record that staff entered, so that its owner
    keeps her first number. An undo swaps them back.
    """
    people = context.store.people
    at = context.clock()
    records: dict[str, Volunteer] = {}
    updates: dict[str, VolunteerChanges] = {}
    for holder_id in filter(None, (survivor_id, separated_id)):
        holder = people.get(holder_id, session)
        merged = [people.get(key, session) for key in holder.get("merged_ids", ())]
        records |= {record["_id"]: record for record in (holder, *merged)}
        updates |= numbers.assign_numbers(holder, merged)
    # Numbers are unique, so free them before they are assigned again.
    people.release_numbers(updates, session)
    for key, changes in updates.items():
        data = {
            "volunteer_id": key,
            "number": changes["number"],
            "number_before": records[key]["number"],
            "is_undone": separated_id is not None,
        }
        events = [outbox_entry(NumberChanged, key, data, at=at)] if key == survivor_id else []
        people.change(records[key], changes, told="details", at=at, session=session, events=events)
    if separated_id and survivor_id in updates:  # its access tokens name another woman's number
        context.store.token_revocations.revoke(survivor_id, at, session)
