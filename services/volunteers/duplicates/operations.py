"""Merge two volunteer records, undo a merge, or record that they are different people.

Each is one transaction that writes both records, so concurrent merges conflict and the later one is
checked again. The other services follow the published states (shared/replicas/merges.py).

The *duplicate* is merged into the *survivor*. If A was merged into B and then B into C, A's
``merge_chain`` is [B, C], its ``merged_into`` is C, and C's ``merged_ids`` holds A and B. A *claim*
is a merge of a profile that staff entered into its owner's account. A *power* is any access to
other people's data. A *waiver* lets a coordinator without colleagues decide about her own profile.
"""

from collections.abc import Sequence
from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.duplicates import domain as duplicates_domain
from services.volunteers.people.domain import evidence, inheritance, numbers, roles
from services.volunteers.people.operations import has_powers, remove_as_team_leader
from services.volunteers.records.domain.types import (
    BeforeMerge,
    MergeStep,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.store import Store
from services.volunteers.teams.operations import hand_back_leadership, restore_leadership
from shared.contracts.envelope import Contract
from shared.contracts.volunteers import (
    NumberChanged,
    ProfilesMerged,
    ProfilesSeparated,
    SignInChanged,
)
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry


def check_merge(
    duplicate: Volunteer,
    survivor: Volunteer,
    actor: Identity,
    context: Context,
    session: ClientSession | None = None,
    *,
    is_claim: bool = False,
) -> Waiver | None:
    """Raise the reason why the actor cannot merge these records, if there is one.

    Only a claim may leave a team without its leader, and only if the actor could appoint another.
    """
    waiver = _authorise(duplicate, survivor, actor, context, session)
    led = context.store.teams.led_by(duplicate["_id"], session)
    teams = [team for team in led if team["status"] == "active"]
    duplicates_domain.check_merge(duplicate, survivor, leads_team=bool(teams) and not is_claim)
    for team in teams:
        actor.must_reach("coordinator", team["organisation_path"])
    return waiver


def merge_volunteers(
    duplicate_id: str,
    *,
    into: str,
    reason: str,
    documents_checked: bool = False,
    phone_checked: bool | None = None,
    actor: Identity,
    context: Context,
) -> Volunteer:
    """Merge a duplicate, and any records merged into it, into the survivor; return the duplicate.

    ``phone_checked`` of None skips the check of differing phones, for older API clients.
    Raises OutOfScope, RanksAbove, UnknownVolunteer and the errors of duplicates/domain.py.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        duplicate = _load(duplicate_id, actor, store, session)
        survivor = _load(into, actor, store, session)
        if is_retry(duplicate):
            return duplicate
        waiver = check_merge(duplicate, survivor, actor, context, session)
        # No two profiles share an ID document, so the duplicate's differs from the survivor's.
        if duplicates_domain.has_document(duplicate) and not documents_checked:
            raise duplicates_domain.DocumentsDiffer(field="documents_checked")
        if phone_checked is False and duplicates_domain.opens_to_another_phone(duplicate, survivor):
            raise duplicates_domain.PhoneNotChecked(field="phone_checked")
        decide_alone(waiver, "own_profile", into, session)
        return apply_merge(duplicate, survivor, actor.volunteer_id, reason, context, session)

    return store.transaction(work)


def apply_merge(
    duplicate: Volunteer,
    survivor: Volunteer,
    by: str | None,
    reason: str,
    context: Context,
    session: ClientSession,
) -> Volunteer:
    """Write a merge that is checked and authorised, and return the duplicate.

    ``by`` is the coordinator, or None if a code proved a claim. None of the duplicate's powers pass
    to the survivor. Raises MergeTooLarge.
    """
    store = context.store
    at = context.clock()
    duplicate_id = duplicate["_id"]
    into = survivor["_id"]
    absorbed = duplicate.get("merged_ids", [])
    for person in (store.people.get(key, session) for key in absorbed):
        chain = duplicates_domain.chain_changes(person, [*person["merge_chain"], into])
        store.people.change(person, chain, told="details", at=at, session=session)
    # End the duplicate's sessions, links and codes.
    store.sessions.start_generation(duplicate_id, at, session)
    step = MergeStep(step="absorbed", other_id=duplicate_id, by=by or into, reason=reason, at=at)
    changes = inheritance.inherit(survivor, duplicate)
    changes |= _note_merge(duplicate, survivor, by, context, session)
    duplicates_domain.check_size({**survivor, **changes}, store.teams.find_dissolved_ids)
    changes |= duplicates_domain.chain_changes(survivor, [])
    changes["merged_ids"] = [*survivor.get("merged_ids", ()), duplicate_id, *absorbed]
    _save(survivor, changes, step, ProfilesMerged, store, session)
    before = BeforeMerge(status=duplicate["status"], team_ids=duplicate["team_ids"])
    if team_ids := remove_as_team_leader(duplicate, context, session):
        before["led_team_ids"] = team_ids
    if numbers.offers_number(duplicate, survivor):
        before["offers_number"] = True
    changes = duplicates_domain.chain_changes(duplicate, [into]) | {
        "status": "left",
        "team_ids": [],
        "sign_in_code": None,
        "before_merge": before,
    }
    step |= {"step": "merged", "other_id": into}
    notices = _notify_replaced_phone(duplicate, survivor, at)
    _save(duplicate, changes, step, None, store, session, notices)
    _renumber(into, None, context, session)
    return store.people.get(duplicate_id, session)


def _renumber(
    survivor_id: str, separated_id: str | None, context: Context, session: ClientSession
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


def _notify_replaced_phone(
    duplicate: Volunteer, survivor: Volunteer, at: datetime
) -> list[OutboxEntry]:
    """Alert the duplicate's own phone and email, which may be another woman's."""
    if duplicate["phone"] in (None, survivor["phone"]):
        return []
    data = {
        "volunteer_id": duplicate["_id"],
        "what": "phone",
        "phone_before": duplicate["phone"],
        "email_before": duplicate["email"],
        "merged": True,
    }
    return [outbox_entry(SignInChanged, duplicate["_id"], data, at=at)]


def _note_merge(
    duplicate: Volunteer,
    survivor: Volunteer,
    by: str | None,
    context: Context,
    session: ClientSession,
) -> VolunteerChanges:
    """Return the update that restricts the survivor until its owner is confirmed in person.

    If ``closes_powers`` applies, this also revokes the survivor's access tokens in ``session``,
    because those already issued still carry her powers. So do not call it to preview a merge.

    The update adds at most one step (people/domain/evidence.py). "claim" blocks powers, "merge" the
    spending of time credits, and "handover" both. After "phone", a sign-in by SMS code is
    provisional: it allows only viewing, signing up, and checking in and out.

    It is deliberate that "claim" and "handover" go to a survivor *without* powers. They block any
    power that she is granted later, when staff may take her for the duplicate's owner. A survivor
    who already has powers did not get them through this merge and may go on using them. She gets
    no step after a code, and only "merge" from a coordinator unless ``closes_powers`` applies.
    """
    at = context.clock()
    record_id = duplicate["_id"]
    if by is None:  # an SMS code proved the claim
        changes: VolunteerChanges = {"phone_proved_at": at}
        if has_powers(survivor, context.store, session):
            return changes
        # The step names whoever entered the phone, so that a colleague must confirm the owner.
        typist = context.store.accesses.contact_editors(duplicate)["sms"]
        return changes | evidence.add_step(survivor, "claim", typist, at, record_id)
    if by == survivor["_id"]:  # a coordinator merges into her own account, under a waiver
        return {}
    if survivor["password_hash"]:  # an account, rather than a record that staff entered
        name = "merge" if has_powers(survivor, context.store, session) else "handover"
        if closes_powers(duplicate, survivor, context.store, session):
            name = "handover"
            context.store.token_revocations.revoke(survivor["_id"], at, session)
        return evidence.add_step(survivor, name, by, at, record_id)
    # Whoever has the survivor's phone could now claim the duplicate's hours.
    is_new_number = duplicates_domain.opens_to_another_phone(duplicate, survivor)
    if is_new_number and not duplicate.get("by_name_only"):
        return evidence.add_step(survivor, "phone", by, at, record_id)
    return {}


def closes_powers(
    duplicate: Volunteer, survivor: Volunteer, store: Store, session: ClientSession | None = None
) -> bool:
    """Return whether the merge makes the survivor's own powers wait for a second coordinator.

    A survivor normally keeps her powers, which one coordinator could abuse. She registers an
    account with a spare phone and makes it a child's guardian, which is a power. She then merges
    the real mother's account (the duplicate) into the invented one (the survivor). The mother is
    signed out, and the invented account would act for the child in her place.

    So the powers wait if the duplicate, or a record merged into it, was in use: it has a password,
    a proved phone or powers. A survivor who has ever held a role above organiser is exempt, since
    a coordinator can only give an invented account powers below her own role.
    """
    is_office_staff = any(entry["role"] != "organiser" for entry in roles.history(survivor))
    if is_office_staff or not (survivor["password_hash"] and has_powers(survivor, store, session)):
        return False
    absorbed = (store.people.get(key, session) for key in duplicate.get("merged_ids", ()))
    return any(
        row["password_hash"] or row.get("phone_proved_at") or has_powers(row, store, session)
        for row in (duplicate, *absorbed)
    )


def undo_merge(duplicate_id: str, *, reason: str, actor: Identity, context: Context) -> Volunteer:
    """Separate a merged record again and return it. It stays "left" if its organisation has closed.

    Raises OutOfScope, RanksAbove, OwnMerge, NotMerged, LaterMergeFirst, MergeClosed.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        duplicate = _load(duplicate_id, actor, store, session)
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
    survivor = _load(duplicate["merge_chain"][0], actor, store, session)
    waiver = _authorise(duplicate, survivor, actor, context, session)
    duplicates_domain.check_not_closed(survivor)
    if survivor.get("merged_into"):
        raise duplicates_domain.LaterMergeFirst(number=survivor["number"])
    decide_alone(waiver, "own_profile", survivor["_id"], session)
    absorbed = duplicate.get("merged_ids", [])
    for person in (store.people.get(key, session) for key in absorbed):
        chain = duplicates_domain.chain_changes(person, person["merge_chain"][:-1])
        store.people.change(person, chain, told="details", at=at, session=session)
    # A copy made while merged would show the survivor another person's data.
    store.data_requests.delete_downloads([duplicate_id], session)
    # Links made meanwhile may be either person's. The survivor's password is still her own.
    store.sessions.unlink_wechat(survivor["_id"], at, session)
    store.sessions.end_phone_access(survivor["_id"], at, session)
    staying = [key for key in survivor["merged_ids"] if key not in (duplicate_id, *absorbed)]
    returns = store.organisations.get(duplicate["organisation_id"], session)["status"] == "active"
    leader_id = duplicate_id if returns else None
    # Only merges of release 0.4 have ``led``: there the survivor took over the duplicate's teams.
    hand_back_leadership(before.get("led", {}), survivor["_id"], leader_id, context, session)
    if returns:
        restore_leadership(before.get("led_team_ids", []), duplicate_id, context, session)
    # The survivor stays a member of the inherited teams that she now leads.
    led = [("team_ids", team["_id"]) for team in store.teams.led_by(survivor["_id"], session)]
    step = MergeStep(
        step="undone", other_id=duplicate_id, by=actor.volunteer_id, reason=reason, at=at
    )
    changes = inheritance.disinherit(survivor, duplicate_id, keeping=led)
    changes |= _distinct(survivor, duplicate) | evidence.remove_steps(
        survivor, record_id=duplicate_id
    )
    _save(survivor, changes | {"merged_ids": staying}, step, ProfilesSeparated, store, session)
    changes = duplicates_domain.chain_changes(duplicate, []) | _distinct(duplicate, survivor)
    changes["before_merge"] = None
    if returns:
        changes |= {"status": before["status"], "team_ids": before["team_ids"]}
    step |= {"other_id": survivor["_id"]}
    _save(duplicate, changes, step, ProfilesSeparated, store, session)
    _renumber(survivor["_id"], duplicate_id, context, session)
    return store.people.get(duplicate_id, session)


def dismiss_duplicate(
    volunteer_id: str, *, other_id: str, actor: Identity, context: Context
) -> None:
    """Stop suggesting a pair; it can still be merged. Raises OutOfScope, SameProfile, OwnMerge."""
    store = context.store

    def work(session: ClientSession) -> None:
        first, second = (_load(key, actor, store, session) for key in (volunteer_id, other_id))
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


def _load(volunteer_id: str, actor: Identity, store: Store, session: ClientSession) -> Volunteer:
    person = store.people.get(volunteer_id, session)
    actor.must_reach("coordinator", person["organisation_path"])
    return person


def _authorise(
    duplicate: Volunteer,
    survivor: Volunteer,
    actor: Identity,
    context: Context,
    session: ClientSession | None,
) -> Waiver | None:
    if actor.volunteer_id == duplicate["_id"]:
        raise duplicates_domain.OwnMerge()
    if actor.volunteer_id == survivor["_id"]:
        return waive(duplicates_domain.OwnMerge(), actor, duplicate["organisation_path"], context)
    roles.check_rank(context.store.people.get_actor(actor.volunteer_id, session), survivor)
    return None


def _distinct(person: Volunteer, other: Volunteer) -> VolunteerChanges:
    """Return the change that stops suggesting ``other`` as a duplicate of ``person``."""
    return {"not_duplicates": sorted({*person.get("not_duplicates", ()), other["_id"]})}


def _save(
    person: Volunteer,
    changes: VolunteerChanges,
    step: MergeStep,
    notification: type[Contract] | None,
    store: Store,
    session: ClientSession,
    notices: Sequence[OutboxEntry] = (),
) -> None:
    """Save the changes with their history entry, access log entry and notification."""
    key = person["_id"]
    at = step["at"]
    other = store.people.get(step["other_id"], session)
    data = {"volunteer_id": key, "number": numbers.get_own_number(other)}
    events = [outbox_entry(notification, key, data, at=at)] if notification else []
    events += notices
    store.accesses.record(step["by"], [key], "change", at, session)
    # ``told`` is the type of change that the published event reports.
    status = changes.get("status", person["status"])
    if status == person["status"]:
        told = "details"
    elif status == "left":
        told = "left"
    else:
        told = "returned"
    changes = changes | {"merge_history": [*person.get("merge_history", ()), step]}
    store.people.change(person, changes, told=told, at=at, session=session, events=events)
