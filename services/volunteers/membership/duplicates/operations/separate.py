"""Keep two profiles apart: undo their merge, or record that they are different people."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import evidence, inheritance
from services.volunteers.core.people.domain.team_periods import disinherit_periods
from services.volunteers.core.records.domain.types import (
    MergeStep,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.teams.operations import hand_back_leadership, restore_leadership
from services.volunteers.membership.duplicates import domain as duplicates_domain
from services.volunteers.membership.duplicates.operations.steps import (
    authorise_merge,
    get_in_scope,
    renumber,
    save_step,
)
from services.volunteers.membership.name_choices.operations import restore_ended
from services.volunteers.store import Store
from shared.contracts.volunteers import (
    ProfilesSeparated,
)
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.repeats import is_retry


def undo_merge(duplicate_id: str, *, reason: str, actor: Identity, context: Context) -> Volunteer:
    """Separate a merged record again and return it. It stays "left" if its organisation has closed.

    Raises OutOfScope, RanksAbove, OwnMerge, NotMerged, LaterMergeFirst, MergeClosed.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        duplicate = get_in_scope(duplicate_id, actor, store, session)
        if is_retry(duplicate):
            return duplicate
        return separate(duplicate, reason, actor, context, session)

    return store.transaction(work)


def separate(
    duplicate: Volunteer, reason: str, actor: Identity, context: Context, session: ClientSession
) -> Volunteer:
    """Check and write an undo within the caller's transaction; see ``undo_merge``."""
    store = context.store
    at = context.clock()
    duplicate_id = duplicate["_id"]
    duplicates_domain.check_not_closed(duplicate)
    if not (before := duplicate.get("before_merge")):
        raise duplicates_domain.NotMerged()
    survivor = get_in_scope(duplicate["merge_chain"][0], actor, store, session)
    waiver = authorise_merge(duplicate, survivor, actor, context, session)
    duplicates_domain.check_not_closed(survivor)
    if survivor.get("merged_into"):
        raise duplicates_domain.LaterMergeFirst(number=survivor["number"])
    decide_alone(waiver, "own_profile", survivor["_id"], session)
    absorbed_ids = duplicate.get("merged_ids", [])
    for key in absorbed_ids:
        person = store.people.get(key, session)
        chain = duplicates_domain.chain_changes(person, person["merge_chain"][:-1])
        store.people.change(person, chain, told="details", at=at, session=session)
    # A copy made while merged would show the survivor another person's data.
    store.data_requests.delete_downloads([duplicate_id], session)
    # Links made meanwhile may be either person's. The survivor's password is still her own.
    store.sessions.unlink_wechat(survivor["_id"], at, session)
    store.sessions.end_phone_access([survivor["_id"]], at, session)

    organisation = store.organisations.get(duplicate["organisation_id"], session)
    can_return = organisation["status"] == "active"
    leader_id = duplicate_id if can_return else None
    # A merge has ``led`` only if the survivor took over the duplicate's teams.
    hand_back_leadership(before.get("led", {}), survivor["_id"], leader_id, context, session)
    if can_return:
        restore_leadership(before.get("led_team_ids", []), duplicate_id, context, session)

    changes = _detach_changes(survivor, duplicate, store, session)
    step = MergeStep(
        step="undone", other_id=duplicate_id, by=actor.volunteer_id, reason=reason, at=at
    )
    save_step(survivor, changes, step, store, session, notification=ProfilesSeparated)

    changes = duplicates_domain.chain_changes(duplicate, []) | _distinct(duplicate, survivor)
    changes["before_merge"] = None
    if can_return:
        changes |= {"status": before["status"], "team_ids": before["team_ids"]}
    step |= {"other_id": survivor["_id"]}
    save_step(duplicate, changes, step, store, session, notification=ProfilesSeparated)

    merged_at = duplicate["merge_history"][-1]["at"]
    profile_ids = [survivor["_id"], *survivor["merged_ids"]]
    restore_ended(profile_ids, merged_at, actor.volunteer_id, context, session)
    renumber(survivor["_id"], context, session, separated_id=duplicate_id)
    return store.people.get(duplicate_id, session)


def _detach_changes(
    survivor: Volunteer, duplicate: Volunteer, store: Store, session: ClientSession
) -> VolunteerChanges:
    """Return the update that takes from the survivor all that came with the duplicate."""
    duplicate_id = duplicate["_id"]
    # She stays a member of the inherited teams that she now leads.
    led = [("team_ids", team["_id"]) for team in store.teams.led_by(survivor["_id"], session)]
    changes = inheritance.disinherit(survivor, duplicate_id, keeping=led)
    changes |= disinherit_periods(survivor, duplicate_id, changes["team_ids"])
    changes |= _distinct(survivor, duplicate)
    changes |= evidence.remove_steps(survivor, record_id=duplicate_id)
    leaving_ids = (duplicate_id, *duplicate.get("merged_ids", ()))
    changes["merged_ids"] = [key for key in survivor["merged_ids"] if key not in leaving_ids]
    return changes


def dismiss_duplicate(
    volunteer_id: str, *, other_id: str, actor: Identity, context: Context
) -> None:
    """Stop suggesting a pair; it can still be merged. Raises OutOfScope, SameProfile, OwnMerge."""
    store = context.store

    def work(session: ClientSession) -> None:
        first, second = (
            get_in_scope(key, actor, store, session) for key in (volunteer_id, other_id)
        )
        if volunteer_id == other_id:
            raise duplicates_domain.SameProfile()
        if actor.volunteer_id in (volunteer_id, other_id):
            other = second if actor.volunteer_id == volunteer_id else first
            waiver = waive(duplicates_domain.OwnMerge(), actor, other["organisation_path"], context)
            if actor.volunteer_id not in other.get("not_duplicates", ()):
                decide_alone(waiver, "own_profile", actor.volunteer_id, session)
        record_distinct(first, second, store, session)

    store.transaction(work)


def record_distinct(
    first: Volunteer, second: Volunteer, store: Store, session: ClientSession
) -> None:
    """Record on both profiles that they are different people."""
    for person, other in ((first, second), (second, first)):
        if other["_id"] not in person.get("not_duplicates", ()):
            store.people.change_silently(person, _distinct(person, other), session)


def _distinct(person: Volunteer, other: Volunteer) -> VolunteerChanges:
    """Return the change that stops suggesting ``other`` as a duplicate of ``person``."""
    return {"not_duplicates": sorted({*person.get("not_duplicates", ()), other["_id"]})}
