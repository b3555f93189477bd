"""Confirm on-site entries, state that people are adults, and add a missing ID number."""

from collections.abc import Callable, Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain import documents, volunteers
from services.volunteers.core.records.domain.types import Statement, Volunteer, VolunteerChanges
from services.volunteers.membership.listed_people import domain
from services.volunteers.membership.profiles.operations.change import change_details
from shared.security.auth import Identity
from shared.storage.repeats import is_retry


def confirm_entries(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> None:
    """Put people who were entered on site on the office's list, which releases their hours.

    Raises UnknownVolunteer, OutOfScope, OwnEntry.
    """

    def decide(person: Volunteer, statement: Statement) -> VolunteerChanges:
        if not volunteers.awaits_confirmation(person):
            return {}
        if person["_id"] == actor.volunteer_id:
            raise domain.OwnEntry()
        return {"entry_confirmed": statement}

    _change_all(volunteer_ids, decide, actor, context)


def state_adults(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> None:
    """Record the actor's statement that these people without a birth date are adults.

    Raises UnknownVolunteer, OutOfScope, AlreadyMerged, AccountDeleted, AgeOnRecord.
    """

    def decide(person: Volunteer, statement: Statement) -> VolunteerChanges:
        domain.check_not_merged(person)
        if volunteers.has_age_on_record(person):
            raise domain.AgeOnRecord(name=person["name"])
        return {} if person.get("adult") else {"adult": statement}

    _change_all(volunteer_ids, decide, actor, context)


def withdraw_adults(volunteer_ids: Sequence[str], *, actor: Identity, context: Context) -> None:
    """Withdraw the statements, so that the age is unknown again. Raises as ``state_adults``."""

    def decide(person: Volunteer, _: Statement) -> VolunteerChanges:
        domain.check_not_merged(person)
        return {"adult": None} if person.get("adult") else {}

    _change_all(volunteer_ids, decide, actor, context)


def _change_all(
    volunteer_ids: Sequence[str],
    decide: Callable[[Volunteer, Statement], VolunteerChanges],
    actor: Identity,
    context: Context,
) -> None:
    """Change everyone or nobody, and note it in the access log of each who changed."""
    store = context.store

    def work(session: ClientSession) -> None:
        at = context.clock()
        changed_ids = []
        for key in dict.fromkeys(volunteer_ids):
            person = store.people.get(key, session)
            actor.must_reach("coordinator", person["organisation_path"])
            if is_retry(person):
                continue
            if changes := decide(person, Statement(by=actor.volunteer_id, at=at)):
                store.people.change(person, changes, told="details", at=at, session=session)
                changed_ids.append(key)
        if changed_ids:
            store.accesses.record(actor.volunteer_id, changed_ids, "change", at, session)

    store.transaction(work)


def add_id_number(volunteer_id: str, number: str, *, actor: Identity, context: Context) -> None:
    """Complete a profile with a resident ID number.

    Because staff typed it, the number does not count as proof of identity at sign-in.

    Raises DocumentOnRecord, DocumentContradictsList and the errors of ``change_details``.
    """
    person = context.store.people.get(volunteer_id)
    actor.must_reach("coordinator", person["organisation_path"])
    document = documents.parse_document(documents.RESIDENT_CARD, number)
    if document == context.store.vault.decrypt(person["identity"], volunteer_id):
        return  # the form was sent twice
    domain.check_document_fits(person, document)
    patch = {"identity": {"kind": documents.RESIDENT_CARD, "number": number}}
    change_details(volunteer_id, patch, actor=actor, context=context)
