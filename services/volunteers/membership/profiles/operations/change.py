"""Update or correct a profile (Order 67, articles 12 and 13).

Staff may not attest their own qualifications, except a coordinator with no colleague who could. A
phone, ID number or age that staff change stays unconfirmed until another coordinator checks it in
person.
"""

from collections.abc import Mapping, Sequence
from typing import Any

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import (
    confirm_password,
    credential_changed_event,
)
from services.volunteers.core.organisations.store.queries import changed_fields, retry_on_conflict
from services.volunteers.core.people.domain import (
    attributes,
    evidence,
    inheritance,
    roles,
    volunteers,
)
from services.volunteers.core.records.domain.types import (
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.membership.profiles.operations.parse import (
    QUALIFICATION_FIELDS,
    parse_patch,
)
from services.volunteers.store import Store
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.outbox import OutboxEntry


def change_details(
    volunteer_id: str,
    patch: Mapping[str, Any],
    *,
    actor: Identity,
    context: Context,
    trust_recent_sign_in: bool = False,
) -> Volunteer:
    """Apply a partial update and return the volunteer.

    The routes restrict the fields: only coordinators edit name, sex, birth date, ID document,
    guardian and qualifications, and never their own qualifications. Only the API may set
    ``trust_recent_sign_in`` to skip password confirmation, as browsers are left unattended.

    Raises OutOfScope, RanksAbove, OwnQualification, AlreadyRegistered, StandingUnfit and field
    errors; for the caller's own phone or email also PasswordNeeded and PasswordDiffers.
    """
    waiver = None
    if actor.volunteer_id == volunteer_id and patch.keys() & QUALIFICATION_FIELDS:
        path = context.store.people.get(volunteer_id)["organisation_path"]
        waiver = waive(volunteers.OwnQualification(field="qualifications"), actor, path, context)

    def work() -> Volunteer:
        person = context.store.people.get(volunteer_id)
        _check_actor(person, actor, context.store)
        if person["status"] == "left":
            raise volunteers.StandingUnfit()
        changes = _find_changes(person, patch, actor, context)
        if not changes:
            return person
        roles.check_birth_change(person, changes, context.today)
        if changes.keys() & {"name", "birth_date", "identity"}:  # claims and ID checks rely on them
            actor.require_password_sign_in()
        changed_contacts = [name for name in ("phone", "email") if name in changes]
        if changed_contacts and actor.volunteer_id == volunteer_id:
            confirm_password(
                patch.get("password"), actor=actor, context=context, always=not trust_recent_sign_in
            )
        changes |= _contact_editor_changes(person, changed_contacts, actor, context.store)
        changes |= evidence.note_edits(
            person, changes, actor.volunteer_id, context.clock(), context.today
        )
        changes |= _former_identity_changes(person, changes, context.store)
        events = [
            credential_changed_event(person, name, context.clock()) for name in changed_contacts
        ]
        if changes.keys() & QUALIFICATION_FIELDS:
            decide_alone(waiver, "qualifications", volunteer_id)
        return _save(person, changes, events, actor, context)

    changed = retry_on_conflict(work)
    context.store.accesses.record(actor.volunteer_id, [volunteer_id], "change", context.clock())
    return changed


def _find_changes(
    person: Volunteer, patch: Mapping[str, Any], actor: Identity, context: Context
) -> VolunteerChanges:
    """Return the submitted fields that differ. Staff may move a person only within their scope."""
    updates = parse_patch(person, patch, context)
    if "organisation_path" in updates and actor.volunteer_id != person["_id"]:
        actor.must_reach("coordinator", updates["organisation_path"])
    # An opt-out that came from a merged duplicate becomes the profile's own when it is submitted,
    # so that undoing the merge keeps it.
    opt_outs = [
        (inheritance.OPT_OUT, name) for name in inheritance.PREFERENCES if patch.get(name) is False
    ]
    changes = changed_fields(person, updates)
    changes |= inheritance.adopt(person, opt_outs)
    return changes


def _contact_editor_changes(
    person: Volunteer, changed_contacts: Sequence[str], actor: Identity, store: Store
) -> VolunteerChanges:
    """Return the update that records who entered the phone and email (None for the owner).

    A reset code is only fully trusted if it goes to contact details that the owner entered.
    """
    if not changed_contacts:
        return {}
    by = None if actor.volunteer_id == person["_id"] else actor.volunteer_id
    editors = {"sms" if name == "phone" else name: by for name in changed_contacts}
    return {"reached_by": {**store.accesses.contact_editors(person), **editors}}


def _former_identity_changes(
    person: Volunteer, changes: VolunteerChanges, store: Store
) -> VolunteerChanges:
    """Remember a replaced ID document, and link the accounts that once had the new details."""
    updates: VolunteerChanges = {}
    if "identity" in changes:
        updates["former_identities"] = store.former_identities.after_replacing_document(person)
    if changes.keys() & {"identity", "name", "phone"}:
        [linked] = store.former_identities.with_former_accounts([{**person, **changes}])
        if "former_account_ids" in linked:
            updates["former_account_ids"] = linked["former_account_ids"]
    return updates


def _save(
    person: Volunteer,
    changes: VolunteerChanges,
    events: Sequence[OutboxEntry],
    actor: Identity,
    context: Context,
) -> Volunteer:
    """Save the changes, and end the access that depended on the old details.

    A new phone or email invalidates reset codes. A new phone also ends access through the old one,
    and passes to the person's children. Changed guardian links revoke the guardians' tokens.
    """
    change_type = "qualifications" if set(changes) <= QUALIFICATION_FIELDS else "details"
    store = context.store
    if changes.keys() & {"phone", "email"}:
        store.reset_codes.invalidate(person["_id"])
    at = context.clock()

    def write(session: ClientSession | None = None) -> Volunteer:
        saved = store.people.change(
            person, changes, told=change_type, at=at, session=session, events=events
        )
        if session and "phone" in changes:
            end_old_phones([(person, saved)], actor, context, session)
        if session and "guardian_links" in changes:
            for link in person.get("guardian_links", ()):
                store.token_revocations.revoke(link["guardian_id"], at, session)
        return saved

    needs_transaction = changes.keys() & {"phone", "guardian_links"}
    try:
        return store.transaction(write) if needs_transaction else write()
    except DuplicateKeyError:
        raise volunteers.AlreadyRegistered() from None


def end_old_phones(
    profiles: Sequence[tuple[Volunteer, Volunteer]],
    actor: Identity,
    context: Context,
    session: ClientSession,
) -> None:
    """End all access through replaced numbers, which may be lost or somebody else's.

    Each profile is given as it was before and after the change.
    """
    if not profiles:
        return
    store = context.store
    ids = [before["_id"] for before, _ in profiles]
    store.reset_codes.invalidate_many(ids, session)
    store.sessions.end_phone_access(ids, context.clock(), session)
    guardian_ids = store.people.find_guardian_ids(ids)
    for before, after in profiles:
        if before["_id"] in guardian_ids:
            _replace_childrens_phone(before, after, actor, context, session)


def _replace_childrens_phone(
    before: Volunteer,
    guardian: Volunteer,
    actor: Identity,
    context: Context,
    session: ClientSession,
) -> None:
    """Give a guardian's new number to the children who shared her old one.

    Otherwise the old phone would show the shifts to which she takes them. Staff change it only for
    children in their scope.

    The number is trusted as if the child had entered it only if the guardian entered it herself and
    had verified the old one by code, since that one opened the child's account anyway.
    """
    store = context.store
    at = context.clock()
    old = before["phone"]
    is_proved = before.get("phone_proved_at") and not evidence.needs_confirmation(before)
    # Who counts as having entered the child's number: staff, the guardian, or None for the child.
    by = evidence.get_editor(guardian, "phone") or (None if is_proved else guardian["_id"])
    if not old:
        return
    for child_id in store.people.find_child_ids(guardian):
        child = store.people.get(child_id, session)
        is_reached = actor.volunteer_id == guardian["_id"] or actor.reaches(
            "coordinator", child["organisation_path"]
        )
        if not is_reached or child["phone"] != old or not attributes.is_minor(child, context.today):
            continue
        changes: VolunteerChanges = {"phone": guardian["phone"]}
        if (contact := child["guardian"]) and contact["phone"] == old and guardian["phone"]:
            changes["guardian"] = {**contact, "phone": guardian["phone"]}
        changes["reached_by"] = {**store.accesses.contact_editors(child), "sms": by}
        changes |= evidence.note_edits(child, changes, by or child_id, at, context.today)
        store.people.change(child, changes, told="details", at=at, session=session)
        store.reset_codes.invalidate(child_id, session)
        store.sessions.end_phone_access([child_id], at, session)
        store.accesses.record(by or guardian["_id"], [child_id], "change", at, session)


def _check_actor(person: Volunteer, actor: Identity, store: Store) -> None:
    if actor.volunteer_id != person["_id"]:
        actor.must_reach("coordinator", person["organisation_path"])
        roles.check_rank(store.people.get_actor(actor.volunteer_id), person)
