"""Delete an account (Personal Information Protection Law, article 47).

One transaction blanks the profile and publishes the erasure request, so a crash leaves the deletion
either not begun or certain to finish.

Each service then erases its own records, and answers with an event.
"""

import re
from contextlib import suppress

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.accounts.operations.passwords import confirm_password
from services.volunteers.core.accounts.operations.phone_owners import require_owner
from services.volunteers.core.accounts.operations.status_changes import prepare_leaving
from services.volunteers.core.people.domain import documents, erasure, roles
from services.volunteers.core.people.domain.erasure import read_archive
from services.volunteers.core.people.domain.known import KNOWN_PEOPLE, is_unconfirmed
from services.volunteers.core.people.domain.numbers import get_own_number
from services.volunteers.core.people.store.former_identities import link_accounts
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.membership.privacy import store as privacy_store
from services.volunteers.membership.privacy.store import DataRequest
from shared.contracts.volunteers_privacy import ErasureRequested
from shared.ids import command_id
from shared.people.shared_names import is_left_off
from shared.people.shared_text import name_pattern
from shared.privacy import download
from shared.refusal import Invalid
from shared.replicas.volunteers import number_variants
from shared.security.auth import Identity
from shared.storage.outbox import outbox_entry
from shared.time.births import age_of
from shared.time.dates import ADULT_AGE


def delete_own_account(
    password: str | None = None, *, actor: Identity, context: Context
) -> DataRequest:
    """Delete the caller's account, with her password or just after a sign-in by SMS code.

    Raises FreshCodeNeeded, PasswordDiffers, TooManyTries, DeletionNeedsCoordinator,
    LastAdministrator.
    """
    if request := context.store.data_requests.find(actor.volunteer_id, "erasure"):
        return request
    require_owner(actor, context)
    if not actor.limited:  # a limited session was opened without a password
        confirm_password(password, actor=actor, context=context, always=True)

    def work(session: ClientSession) -> DataRequest:
        person = context.store.people.get(actor.volunteer_id, session)
        if person["status"] == "suspended":
            raise erasure.DeletionNeedsCoordinator()
        return delete_account(person, "online", actor, context, session)

    return context.store.transaction(work)


def delete_on_request(
    volunteer_id: str, *, number: str, received: str, actor: Identity, context: Context
) -> DataRequest:
    """Delete another person's account. ``number`` confirms whose; ``received`` is how they asked.

    Raises OutOfScope, RanksAbove, DeletionNotConfirmed, UseSurvivingRecord, LastAdministrator.
    """
    store = context.store

    def work(session: ClientSession) -> DataRequest:
        person = store.people.get(volunteer_id, session)
        actor.must_reach("coordinator", person["organisation_path"])
        if volunteer_id == actor.volunteer_id:
            raise erasure.OwnDeletionNeedsPassword()
        roles.check_rank(store.people.get_actor(actor.volunteer_id, session), person)
        if {person["number"], get_own_number(person)}.isdisjoint(number_variants(number)):
            raise erasure.DeletionNotConfirmed(field="number")
        return delete_account(person, received, actor, context, session)

    return store.transaction(work)


def delete_account(
    person: Volunteer, received: str, actor: Identity, context: Context, session: ClientSession
) -> DataRequest:
    """Delete the account, once the caller has checked that the actor may."""
    store = context.store
    at = context.clock()
    volunteer_id = person["_id"]
    if earlier := store.data_requests.find(volunteer_id, "erasure", session):
        return earlier
    if person.get("merged_into"):
        raise erasure.UseSurvivingRecord()
    records = privacy_store.with_duplicates(store.people, person, session)
    request: DataRequest = {
        "_id": command_id(),
        "kind": "erasure",
        "record_ids": [record["_id"] for record in records],
        "by": actor.volunteer_id,
        "at": at,
        "received": received,
        "contacts": privacy_store.unshared_contacts(store.people, records, session),
        "names": sorted({record["name"] for record in records}),
        # The activities service erases this choice before ``erase_from_messages`` needs it.
        "was_left_off": is_left_off(person, store.left_off_names.ids())
        and not is_unconfirmed(person),
        # Anyone can register with any number, so only staff may erase it from others' text.
        "own_records_only": actor.volunteer_id == volunteer_id and not roles.history(person),
        "private_key": download.new_private_key(),
        "replies": {},
        "completed_at": None,
    }
    erased = [_erase_record(record, actor, context, session) for record in records]
    data = {
        "request_id": request["_id"],
        "volunteer_id": volunteer_id,
        "record_ids": request["record_ids"],
        "revision": erased[0]["revision"],
        "contacts": request["contacts"],
        "names": request["names"],
        "own_records_only": request["own_records_only"],
        "public_key": download.public_key_of(request["private_key"]),
    }
    event = outbox_entry(ErasureRequested, volunteer_id, data, at=at)
    store.people.append_event(volunteer_id, event, session)
    store.data_requests.add(request, session)
    store.accesses.record(actor.volunteer_id, [volunteer_id], "change", at, session)
    return request


def _erase_record(
    person: Volunteer, actor: Identity, context: Context, session: ClientSession
) -> Volunteer:
    """Blank one profile. Its name and ID number stay, encrypted, to attribute retained hours."""
    vault = context.store.vault
    at = context.clock()
    leaving = prepare_leaving(person, actor, context, session)
    document = erasure.archive_document(person, vault.decrypt(person["identity"], person["_id"]))
    blank: VolunteerChanges = {
        **leaving,
        **erasure.blank_profile({**person, **leaving}),
        "identity": vault.seal(document, person["_id"]),
        "former_identities": context.store.former_identities.after_deletion(person),
        "closed": "erased",
        "erased_at": at,
    }
    return privacy_store.erase_profile(context.store.people, person, blank, at, session)


def erase_from_messages(request: DataRequest, has_served: bool, context: Context) -> None:
    """Replace an erased person's names and nicknames in the group messages that may mean her.

    These are the messages of whoever wrote to her. If she is a minor, or her name was left off
    shared lists, they are everybody's.
    """
    if not (names := request.get("names")):  # a stored request may have none
        return
    names = [*names, *_read_nicknames(request)]
    store = context.store
    person = store.people.get(request["record_ids"][0])
    # Anybody can register under any name and delete the account. That must not edit messages.
    is_known = has_served or not request.get("own_records_only")
    is_known_minor = is_known and age_of(person, context.today).is_under(ADULT_AGE)
    was_hidden_anywhere = is_known_minor or request.get("was_left_off")
    name = re.compile("|".join(map(name_pattern, names)), re.IGNORECASE)
    for message in store.office_messages.list_matching(name):
        if was_hidden_anywhere or store.accesses.find_messaged(
            message["sent_by"], request["record_ids"]
        ):
            texts = (message["title"], message["text"])
            others = store.people.list_named_in(texts, [_top_path(person)])
            censor = KNOWN_PEOPLE.build_censor((), others, names)
            store.office_messages.rewrite(message["_id"], *map(censor.hide_names, texts))


def _read_nicknames(request: DataRequest) -> list[str]:
    contents = filter(None, (reply.get("content") for reply in request["replies"].values()))
    return [name for text in contents for name in download.decrypt(text, request["private_key"])]


def _top_path(person: Volunteer) -> str:
    return f"/{person['organisation_path'].split('/')[1]}/"


def hash_deleted_accounts(*, context: Context) -> None:
    """Add the ID number hashes that some deleted accounts lack. Safe to interrupt or rerun.

    The hashes recognise a person who returns (people/store/former_identities.py). An account that
    has the same ID number by now is linked to the deleted one. A migration cannot do this, because
    it has no keys.
    """
    store = context.store
    for deleted in store.former_identities.list_unhashed():
        candidates = _archived_documents(deleted, context)
        store.former_identities.add_documents(deleted, candidates)
        indexes = (index for document in candidates for index in store.vault.indexes(document))
        for holder_id in set(store.people.find_by_blind_indexes(indexes).values()):
            holder = store.people.get(holder_id)
            if (linked := link_accounts(holder, [deleted["_id"]])) != holder:
                changes: VolunteerChanges = {"former_account_ids": linked["former_account_ids"]}
                store.people.change(holder, changes, told="details", at=context.clock())
        store.former_identities.record_hashed(deleted)


def _archived_documents(person: Volunteer, context: Context) -> list[documents.IdentityDocument]:
    """Return every document that the archived number could be. The archive omits its type."""
    archived = read_archive(context.store.vault.decrypt(person["identity"], person["_id"]))
    number = archived.identity_number if archived else None
    candidates = []
    for kind in documents.KINDS:
        with suppress(Invalid):
            candidates.append(documents.parse_document(kind, number or ""))
    return candidates
