"""Restrict the survivor of a merge that could have given somebody else's profile to its holder."""

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import evidence, roles
from services.volunteers.core.people.operations import has_powers
from services.volunteers.core.records.domain.types import (
    Volunteer,
    VolunteerChanges,
)
from services.volunteers.membership.duplicates import domain as duplicates_domain
from services.volunteers.store import Store


def restrict_survivor(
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

    It is deliberate that "claim" and "handover" go to a survivor without powers. They block any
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
