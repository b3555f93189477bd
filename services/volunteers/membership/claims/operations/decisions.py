"""Accept, decline or undo a claim to a profile that staff entered or imported.

If the claimant has an account, accepting merges the record into it. Otherwise her password and
contact details (the claim's ``entered``) are written onto the record, and the replaced values are
kept in ``before`` for an undo.

Each decision is one transaction. Accepting writes the record, so that of two claims on it only one
succeeds.
"""

from typing import cast

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import credential_changed_event
from services.volunteers.core.people.domain import claims as claims_domain
from services.volunteers.core.people.domain import evidence, opening, roles
from services.volunteers.core.people.domain.claims import Claim
from services.volunteers.core.people.domain.volunteers import (
    AlreadyMerged,
    get_profile_fields,
    has_document,
)
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.register import check_phone
from services.volunteers.membership.duplicates import domain as duplicates_domain
from services.volunteers.membership.duplicates.operations.merge import apply_merge, check_merge
from services.volunteers.membership.duplicates.operations.separate import record_distinct, separate
from services.volunteers.store import Store
from shared.language.stored_texts import CLAIMED
from shared.security.auth import Identity
from shared.sole_decisions.waivers import Waiver, decide_alone, waive
from shared.storage.repeats import is_retry


def _authorise(
    claim_id: str, actor: Identity, store: Store, session: ClientSession | None
) -> tuple[Claim, Volunteer, Volunteer | None]:
    claim = store.claims.get(claim_id, session)
    record, account = store.claims.load_profiles(claim, session)
    for person in filter(None, (record, account)):
        actor.must_reach("coordinator", person["organisation_path"])
        if person["_id"] == actor.volunteer_id:
            raise claims_domain.OwnClaim()
        roles.check_rank(store.people.get_actor(actor.volunteer_id, session), person)
    return claim, record, account


def check_acceptance(
    claim_id: str, *, actor: Identity, context: Context, session: ClientSession | None = None
) -> Waiver | None:
    """Raise the reason why the actor cannot accept the claim, if there is one."""
    claim, record, account = _authorise(claim_id, actor, context.store, session)
    if not claims_domain.is_open(claim, record, account):
        raise claims_domain.ClaimNotPending()
    if account:
        check_merge(record, account, actor, context, session, is_claim=True)
    elif record["status"] != "active":
        raise duplicates_domain.MergeInactive(number=record["number"])
    # Whoever checked the claimant in person must leave the decision to a colleague. ``waive``
    # raises the error if there is one.
    if claims_domain.get_witness(claim) == actor.volunteer_id:
        return waive(
            claims_domain.OwnCheck(),
            actor,
            record["organisation_path"],
            context,
            for_others=True,
            must_wait=True,
        )
    return None


def accept_claim(
    claim_id: str, *, documents_checked: bool = False, actor: Identity, context: Context
) -> Claim:
    """Give the claimant the record.

    Raises NoSuchClaim, OutOfScope, RanksAbove, OwnClaim, OwnCheck, ClaimNotPending, PhoneOverused
    and the errors of a merge.
    """
    store = context.store

    def work(session: ClientSession) -> Claim:
        claim, record, account = _authorise(claim_id, actor, store, session)
        if is_retry(claim):
            return claim
        waiver = check_acceptance(claim_id, actor=actor, context=context, session=session)
        if account and has_document(record) and not documents_checked:
            raise duplicates_domain.DocumentsDiffer(field="documents_checked")
        decide_alone(waiver, "claim", claim_id, session)
        return grant_claim(claim, actor.volunteer_id, context, session)

    return store.transaction(work)


def grant_claim(claim: Claim, by: str | None, context: Context, session: ClientSession) -> Claim:
    """Apply an open, authorised claim. ``by`` is the coordinator, or None after a code."""
    store = context.store
    at = context.clock()
    record, account = store.claims.load_profiles(claim, session)
    before = None
    if account:
        # A code alone must not claim a team leader's record. A coordinator may decide that.
        leads_team = by is None and bool(store.teams.led_by(record["_id"], session))
        duplicates_domain.check_merge(record, account, leads_team=leads_team)
        apply_merge(record, account, by, CLAIMED, context, session)
    else:
        before = _take_over(record, claim["entered"] or {}, by, context, session)
    store.reset_codes.invalidate(record["_id"], session)
    store.claims.close_pending(record["_id"], session)
    decision = {"status": "accepted", "decided_by": by, "decided_at": at}
    store.claims.change(claim["_id"], {**decision, "before": before, "expires_at": None}, session)
    if by:
        store.accesses.record(by, [(account or record)["_id"]], "claim", at, session)
    return store.claims.get(claim["_id"], session)


def _take_over(
    record: Volunteer,
    entered: VolunteerChanges,
    by: str | None,
    context: Context,
    session: ClientSession,
) -> VolunteerChanges:
    """Set the claimant's password and details on the record, and return the replaced values."""
    store = context.store
    at = context.clock()
    changes = claims_domain.takeover_changes(record, entered)
    roles.check_birth_change(record, changes, context.today)
    if changes["phone"] != record["phone"]:
        check_phone(changes["phone"], context)
    editors = store.accesses.contact_editors(record)
    changes |= evidence.remove_steps(record, ["phone"])
    # Record what the claim rests on, which limits the account until it is confirmed in person. All
    # three outcomes suspend access to other people's data. "claim" names whoever typed the phone
    # that got the code, and "handover" also blocks spending time credits. The steps "phone" and
    # "identity" mean that staff changed those numbers.
    if by is None:
        changes |= evidence.add_step({**record, **changes}, "claim", editors["sms"], at)
    elif _is_like_sign_in_code(record, changes["phone"], by, context, session):
        changes["provisional_by"] = by
    else:
        changes |= evidence.remove_steps(record, ["phone", "identity"])
        changes |= evidence.add_step({**record, **changes}, "handover", by, at)
    changes["phone_proved_at"] = at if by is None and changes["phone"] == record["phone"] else None
    known = {**record, **get_profile_fields(record), "reached_by": editors}
    known["unconfirmed"] = evidence.list_steps(record)
    # An undo must not bring back a sign-in code that was issued before the claim.
    before = {name: known.get(name) for name in changes} | {"sign_in_code": None}
    # Link the same person's deleted accounts. This follows ``before``, so an undo keeps the links.
    [linked] = store.former_identities.with_former_accounts([{**record, **changes}])
    if "former_account_ids" in linked:
        changes["former_account_ids"] = linked["former_account_ids"]
    is_new_phone = record["phone"] not in (None, changes["phone"])
    credentials = ["password", "phone"] if is_new_phone else ["password"]
    events = [credential_changed_event(record, name, at) for name in credentials]
    store.people.change(record, changes, told="details", at=at, session=session, events=events)
    store.sessions.start_generation(record["_id"], at, session)
    return cast(VolunteerChanges, before)


def _is_like_sign_in_code(
    record: Volunteer, new_phone: str | None, by: str, context: Context, session: ClientSession
) -> bool:
    """Return whether the account must become provisional, as after a coordinator's sign-in code.

    It must if the record has access to other people's data or was in use. It also must if the
    coordinator ``by`` may be the claimant: she typed the record's ID number, or the phone is hers.
    """
    store = context.store
    obstacles = store.listed_records.list_obstacles(record, "claim", context.today, session)
    return (
        evidence.get_editor(record, "identity") == by
        or new_phone == store.people.get(by, session)["phone"]
        or "used" in obstacles
        or "powers" in obstacles
    )


def decline_claim(claim_id: str, *, actor: Identity, context: Context) -> Claim:
    """Decline a claim, without notifying the claimant. An account is not matched again.

    Raises NoSuchClaim, OutOfScope, RanksAbove, OwnClaim, ClaimNotPending.
    """
    store = context.store

    def work(session: ClientSession) -> Claim:
        claim, record, account = _authorise(claim_id, actor, store, session)
        if is_retry(claim):
            return claim
        if not claims_domain.is_open(claim, record, account):
            raise claims_domain.ClaimNotPending()
        if account:
            record_distinct(record, account, store, session)
        decision = {"decided_by": actor.volunteer_id, "decided_at": context.clock()}
        store.claims.change(claim_id, {**decision, "status": "declined", "entered": None}, session)
        return store.claims.get(claim_id, session)

    return store.transaction(work)


def undo_claim(claim_id: str, *, reason: str, actor: Identity, context: Context) -> Claim:
    """Take the record from the claimant again. Afterwards only a coordinator can give it away.

    Raises NoSuchClaim, OutOfScope, RanksAbove, OwnClaim, ClaimNotAccepted, AlreadyMerged and the
    errors of undoing a merge.
    """
    store = context.store

    def work(session: ClientSession) -> Claim:
        claim, record, account = _authorise(claim_id, actor, store, session)
        if is_retry(claim):
            return claim
        if not claims_domain.is_in_effect(claim, record):
            raise claims_domain.ClaimNotAccepted()
        if account:
            separate(record, reason, actor, context, session)
        else:
            _take_back(record, claim, actor, context, session)
        changes = {"status": "undone", "before": None, "undo_reason": reason}
        store.claims.change(claim_id, changes, session)
        return store.claims.get(claim_id, session)

    return store.transaction(work)


def _take_back(
    record: Volunteer,
    claim: Claim,
    actor: Identity,
    context: Context,
    session: ClientSession,
) -> None:
    """Restore the record's details, and remove every way in that the claimant had."""
    store = context.store
    at = context.clock()
    if record.get("merged_into"):
        raise AlreadyMerged(number=record["number"])
    before: VolunteerChanges = claim.get("before") or {}
    changes: VolunteerChanges = {**opening.closing_changes(record), "unconfirmed": [], **before}
    # The record was in use, so from now on only a coordinator can give it away.
    changes |= {"provisional_by": None, "phone_proved_at": None, "had_own_password": True}
    store.people.change(record, changes, told="details", at=at, session=session)
    # End all sessions, links and codes. The last argument is when the wrong person took over.
    store.sessions.start_generation(record["_id"], at, session, claim.get("decided_at"))
    store.reset_codes.invalidate(record["_id"], session)
    store.data_requests.delete_downloads([record["_id"]], session)
    store.accesses.record(actor.volunteer_id, [record["_id"]], "claim_undone", at, session)
