"""Update or correct a profile (Order 67, articles 12 and 13), and link a child to a guardian.

Order 67 is the Ministry of Civil Affairs regulation on volunteer service records.

Staff may not attest their own qualifications or make themselves a guardian. The exception is a
coordinator with no colleague who could: ``waive`` then returns a *waiver* instead of raising the
error that it is given, and ``decide_alone`` logs the decision.

``evidence.note_edits`` records that staff changed a phone, ID number or age, which stays
unconfirmed until another coordinator checks in person. ``reached_by`` maps "sms" and "email" to
whoever entered them. ``guardian`` is only a contact, whereas ``guardian_links`` names the accounts
that may act for a child.
"""

from collections.abc import Mapping, Sequence
from typing import Any, Final

from pymongo.client_session import ClientSession
from pymongo.errors import DuplicateKeyError

from services.volunteers.accounts.operations.passwords import (
    confirm_password,
    credential_changed_event,
)
from services.volunteers.context import Context
from services.volunteers.organisations.domain.tree import parse_residence_code
from services.volunteers.organisations.store.queries import changed_fields, retry_on_conflict
from services.volunteers.organisations.store.tree import is_district
from services.volunteers.people.domain import (
    attributes,
    documents,
    evidence,
    inheritance,
    roles,
    volunteers,
)
from services.volunteers.records.domain import formats
from services.volunteers.records.domain.types import (
    Guardian,
    GuardianLink,
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.registration.operations.register import (
    check_personal_details,
    check_phone,
    parse_guardian,
)
from services.volunteers.roles.domain import may_be_same_person
from services.volunteers.store import Store
from shared.contracts.volunteer_fields import WEEKLY_SLOTS
from shared.contracts.volunteers import GuardianLinked
from shared.parsing.phones import parse_phone
from shared.security.auth import Identity
from shared.sole_decisions.waivers import decide_alone, waive
from shared.storage.outbox import OutboxEntry, outbox_entry
from shared.storage.repeats import is_retry

_VERBATIM_FIELDS: Final = (
    "sex",
    "email",
    "wants_email",
    "language",
    "accepts_invitations",
    "accepts_messages",
)
_QUALIFICATION_FIELDS = {"qualifications", "qualification_expiry", "withdrawn_qualifications"}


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
    if actor.volunteer_id == volunteer_id and patch.keys() & _QUALIFICATION_FIELDS:
        path = context.store.people.get(volunteer_id)["organisation_path"]
        waiver = waive(volunteers.OwnQualification(field="qualifications"), actor, path, context)

    def work() -> Volunteer:
        person = context.store.people.get(volunteer_id)
        _check_actor(person, actor, context.store)
        if person["status"] == "left":
            raise volunteers.StandingUnfit()
        updates = _parse_patch(person, patch, context)
        if "organisation_path" in updates and actor.volunteer_id != volunteer_id:
            actor.must_reach("coordinator", updates["organisation_path"])
        opt_outs = [name for name in inheritance.PREFERENCES if patch.get(name) is False]
        changes = changed_fields(person, updates)
        # An opt-out that came from a merged duplicate becomes the profile's own when it is
        # submitted, so that undoing the merge keeps it.
        changes |= inheritance.adopt(person, [(inheritance.OPT_OUT, name) for name in opt_outs])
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
        if changes.keys() & {*_QUALIFICATION_FIELDS, "qualification_expiry"}:
            decide_alone(waiver, "qualifications", volunteer_id)
        return _save(person, changes, events, actor, context)

    changed = retry_on_conflict(work)
    context.store.accesses.record(actor.volunteer_id, [volunteer_id], "change", context.clock())
    return changed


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
    change_type = "qualifications" if set(changes) <= _QUALIFICATION_FIELDS else "details"
    # This key is present exactly when the phone or email changes.
    if "reached_by" in changes:
        context.store.reset_codes.invalidate(person["_id"])
    store = context.store
    at = context.clock()

    def write(session: ClientSession | None = None) -> Volunteer:
        saved = store.people.change(
            person, changes, told=change_type, at=at, session=session, events=events
        )
        if session and "phone" in changes:  # the old number may be lost, or somebody else's
            store.sessions.end_phone_access(person["_id"], at, session)
            _replace_childrens_phone(person, saved, actor, context, session)
        if session and "guardian_links" in changes:
            for link in person.get("guardian_links", ()):
                store.token_revocations.revoke(link["guardian_id"], at, session)
        return saved

    try:
        return store.transaction(write) if changes.keys() & {"phone", "guardian_links"} else write()
    except DuplicateKeyError:
        raise volunteers.AlreadyRegistered() from None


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
        store.sessions.end_phone_access(child_id, at, session)
        store.accesses.record(by or guardian["_id"], [child_id], "change", at, session)


def _check_actor(person: Volunteer, actor: Identity, store: Store) -> None:
    if actor.volunteer_id != person["_id"]:
        actor.must_reach("coordinator", person["organisation_path"])
        roles.check_rank(store.people.get_actor(actor.volunteer_id), person)


def _parse_patch(person: Volunteer, patch: Mapping[str, Any], context: Context) -> VolunteerChanges:
    """Normalise the submitted fields and validate them individually and in combination."""
    updates: VolunteerChanges = {}
    for key in _VERBATIM_FIELDS:
        if key in patch:
            updates[key] = patch[key]
    updates = {**updates, **volunteers.extract_profile_fields(patch)}
    updates |= _parse_directory_fields(person, patch)
    if "name" in patch:
        updates["name"] = formats.parse_name(patch["name"])
    if "phone" in patch:
        updates["phone"] = parse_phone(patch["phone"], context.settings.phone_region)
        if updates["phone"] != person["phone"]:
            check_phone(updates["phone"], context)
    if "residence_code" in patch:
        updates["residence_code"] = parse_residence_code(patch["residence_code"], is_district)
    if "organisation_id" in patch:
        organisation = context.store.organisations.get_active(
            patch["organisation_id"], field="organisation_id"
        )
        updates |= {
            "organisation_id": organisation["_id"],
            "organisation_path": organisation["path"],
        }
    if patch.keys() & {"sex", "birth_date", "identity", "guardian"}:
        updates |= _parse_identity_fields(person, patch, context)
    merged: Volunteer = {**person, **updates}
    volunteers.check_mail(merged["email"], merged["wants_email"])
    return updates


def _parse_directory_fields(person: Volunteer, patch: Mapping[str, Any]) -> VolunteerChanges:
    updates: VolunteerChanges = {}
    if patch.keys() & _QUALIFICATION_FIELDS:
        attested = patch.get("qualifications", person["qualifications"])
        expiry = patch.get("qualification_expiry")
        updates |= attributes.replace_attested(person, attested, expiry)
        updates |= attributes.note_withdrawn(person, updates)
    if "availability" in patch:
        updates["availability"] = [slot for slot in WEEKLY_SLOTS if slot in patch["availability"]]
    return updates


def _parse_identity_fields(
    person: Volunteer, patch: Mapping[str, Any], context: Context
) -> VolunteerChanges:
    """Cross-check birth date, sex, ID document and guardian, as at registration."""
    at = context.clock()
    updates: VolunteerChanges = {}
    if "identity" in patch:
        identity = patch["identity"]
        document = documents.parse_document(
            identity["kind"], identity["number"], identity.get("country") or ""
        )
        if document != context.store.vault.decrypt(person["identity"], person["_id"]):
            updates["identity"] = context.store.vault.seal(document, person["_id"])
        if person.get("by_name_only"):  # the details recorded on site were estimates
            updates["by_name_only"] = False
            patch = {**_details_from_document(document), **patch}
    else:
        document = context.store.vault.decrypt(person["identity"], person["_id"])
    if "guardian" in patch:
        guardian = parse_guardian(patch["guardian"], context.settings, at)
        if not _is_same_guardian(guardian, person["guardian"]):
            updates["guardian"] = guardian
    born = patch.get("birth_date", person["birth_date"])
    sex = patch.get("sex", person["sex"])
    born = check_personal_details(
        document,
        born,
        sex,
        updates.get("guardian", person["guardian"]),
        may_be_incomplete=updates.get("by_name_only", person.get("by_name_only", False)),
        settings=context.settings,
        at=at,
    )
    return {**updates, "sex": sex, "birth_date": born}


def _details_from_document(document: documents.IdentityDocument) -> dict[str, str]:
    """Return the birth date and sex encoded in the ID number, where available."""
    details = {"birth_date": document.birth_date(), "sex": document.sex()}
    return {name: str(value) for name, value in details.items() if value is not None}


def _is_same_guardian(first: Guardian | None, second: Guardian | None) -> bool:
    """Compare guardians ignoring the consent time, so that resubmitting is not a new consent."""
    return {**(first or {}), "consented_at": None} == {**(second or {}), "consented_at": None}


def link_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Confirm a guardian, with effect from their next access token, and notify the family.

    Raises OutOfScope, UnknownVolunteer and the errors of people/domain/attributes.py.
    """
    store = context.store

    def work(session: ClientSession) -> None:
        child, guardian = (store.people.get(key, session) for key in (child_id, guardian_id))
        for person in (child, guardian):
            actor.must_reach("coordinator", person["organisation_path"])
        waiver = None
        coordinator = store.people.get(actor.volunteer_id, session)
        if actor.volunteer_id == child_id or may_be_same_person(guardian, coordinator):
            waiver = waive(attributes.OwnGuardianLink(), actor, child["organisation_path"], context)
        links = child.get("guardian_links", [])
        at = context.clock()
        links = [
            # A link that rests only on the guardian's own statement is replaced by a confirmed one.
            row
            for row in links
            if row["guardian_id"] != guardian_id or not row.get("is_own_word")
        ]
        if is_retry(child) or any(link["guardian_id"] == guardian_id for link in links):
            return
        linked_children = len({*store.people.find_child_ids(guardian)} - {child_id})
        attributes.check_link(child, guardian, linked_children, context.today)
        decide_alone(waiver, "guardian_link", child_id, session)
        link = GuardianLink(
            guardian_id=guardian_id, confirmed_by=actor.volunteer_id, confirmed_at=at
        )
        changes: VolunteerChanges = {"guardian_links": [*links, link]}
        data = {"child_number": child["number"], "added_by_name": coordinator["name"]}
        events = [
            outbox_entry(GuardianLinked, key, {**data, "volunteer_id": key}, at=at)
            for key in (child_id, *(row["guardian_id"] for row in links))
        ]
        store.people.change(child, changes, told="details", at=at, session=session, events=events)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)


def unlink_guardian(child_id: str, guardian_id: str, *, actor: Identity, context: Context) -> None:
    """Remove a link and revoke the access tokens that name the child. Raises OutOfScope."""
    store = context.store

    def work(session: ClientSession) -> None:
        child = store.people.get(child_id, session)
        at = context.clock()
        actor.must_reach("coordinator", child["organisation_path"])
        links = child.get("guardian_links", [])
        remaining = [link for link in links if link["guardian_id"] != guardian_id]
        if is_retry(child) or remaining == links:
            return
        changes: VolunteerChanges = {"guardian_links": remaining}
        store.people.change(child, changes, told="details", at=at, session=session)
        store.token_revocations.revoke(guardian_id, at, session)
        store.accesses.record(actor.volunteer_id, [child_id, guardian_id], "change", at, session)

    store.transaction(work)
