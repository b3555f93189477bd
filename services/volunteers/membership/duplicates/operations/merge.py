"""Merge a duplicate profile into the survivor.

If A was merged into B and then B into C, A's ``merge_chain`` is [B, C], its ``merged_into`` is C,
and C's ``merged_ids`` holds A and B.
"""

from datetime import datetime

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import inheritance, numbers
from services.volunteers.core.people.domain.team_periods import inherit_periods
from services.volunteers.core.people.domain.volunteers import has_document
from services.volunteers.core.records.domain.types import (
    BeforeMerge,
    MergeStep,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.core.teams.operations import remove_as_team_leader
from services.volunteers.membership.duplicates import domain as duplicates_domain
from services.volunteers.membership.duplicates.operations.restrictions import restrict_survivor
from services.volunteers.membership.duplicates.operations.steps import (
    authorise_merge,
    get_in_scope,
    renumber,
    save_step,
)
from shared.contracts.volunteers import (
    ProfilesMerged,
    SignInChanged,
)
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone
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
    waiver = authorise_merge(duplicate, survivor, actor, context, session)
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
    phone_checked: bool = False,
    actor: Identity,
    context: Context,
) -> Volunteer:
    """Merge a duplicate, and any records merged into it, into the survivor; return the duplicate.

    Raises OutOfScope, RanksAbove, UnknownVolunteer and the errors of duplicates/domain.py.
    """
    store = context.store

    def work(session: ClientSession) -> Volunteer:
        duplicate = get_in_scope(duplicate_id, actor, store, session)
        survivor = get_in_scope(into, actor, store, session)
        if is_retry(duplicate):
            return duplicate
        waiver = check_merge(duplicate, survivor, actor, context, session)
        # No two profiles share an ID document, so the duplicate's differs from the survivor's.
        if has_document(duplicate) and not documents_checked:
            raise duplicates_domain.DocumentsDiffer(field="documents_checked")
        if not phone_checked and duplicates_domain.opens_to_another_phone(duplicate, survivor):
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
    survivor_id = survivor["_id"]
    absorbed_ids = duplicate.get("merged_ids", [])
    for key in absorbed_ids:
        person = store.people.get(key, session)
        chain = duplicates_domain.chain_changes(person, [*person["merge_chain"], survivor_id])
        store.people.change(person, chain, told="details", at=at, session=session)
    # End the duplicate's sessions, links and codes.
    store.sessions.start_generation(duplicate_id, at, session)

    changes = inheritance.inherit(survivor, duplicate) | inherit_periods(survivor, duplicate)
    changes |= restrict_survivor(duplicate, survivor, by, context, session)
    duplicates_domain.check_size({**survivor, **changes}, store.teams.find_dissolved_ids)
    changes |= duplicates_domain.chain_changes(survivor, [])
    changes["merged_ids"] = [*survivor.get("merged_ids", ()), duplicate_id, *absorbed_ids]
    step = MergeStep(
        step="absorbed", other_id=duplicate_id, by=by or survivor_id, reason=reason, at=at
    )
    save_step(survivor, changes, step, store, session, notification=ProfilesMerged)

    changes = _retire_duplicate(duplicate, survivor, context, session)
    step |= {"step": "merged", "other_id": survivor_id}
    alerts = _notify_replaced_phone(duplicate, survivor, at)
    save_step(duplicate, changes, step, store, session, other_events=alerts)

    renumber(survivor_id, context, session)
    return store.people.get(duplicate_id, session)


def _retire_duplicate(
    duplicate: Volunteer, survivor: Volunteer, context: Context, session: ClientSession
) -> VolunteerChanges:
    """End the duplicate's team leadership, and return its update with all that an undo needs."""
    before = BeforeMerge(status=duplicate["status"], team_ids=duplicate["team_ids"])
    if team_ids := remove_as_team_leader(duplicate, context, session):
        before["led_team_ids"] = team_ids
    if numbers.offers_number(duplicate, survivor):
        before["offers_number"] = True
    return duplicates_domain.chain_changes(duplicate, [survivor["_id"]]) | {
        "status": "left",
        "team_ids": [],
        "sign_in_code": None,
        "before_merge": before,
    }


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
