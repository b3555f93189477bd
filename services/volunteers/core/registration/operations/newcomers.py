"""Add incomplete profiles for the unknown people whom a file of teams or hours names.

``Newcomers.prepare`` validates and builds a profile in memory, once however many rows name the
person. ``add_newcomer`` stores it. People are told apart by their list key; see listed.py.
"""

import secrets
from collections import Counter
from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.people.domain.documents import GuardianNeeded, placeholder_document
from services.volunteers.core.people.domain.volunteers import PhoneOverused
from services.volunteers.core.records.domain import formats
from services.volunteers.core.records.domain.types import Volunteer, VolunteerChanges
from services.volunteers.core.registration.operations.listed import (
    FormerRows,
    ListedPerson,
    import_key,
)
from services.volunteers.core.registration.operations.register import Registration, build_person
from shared.ids import new_id
from shared.imports.importer import ParsedRow
from shared.imports.questions import answer
from shared.storage.mongo import Document

UNKNOWN_PEOPLE = "unknown people"
ADD = "add with consent"
ADD_OPTION = answer(
    UNKNOWN_PEOPLE,
    ADD,
    "按姓名添加为志愿者。我确认他们已同意个人信息处理说明",
    "Add them as volunteers, by name. I confirm that they accepted the privacy notice",
)


class Newcomers:
    """The people whom one import will add."""

    def __init__(self, context: Context) -> None:
        self._context = context
        self._store = context.store
        self._former = FormerRows(context)
        self._prepared: dict[str, Volunteer] = {}  # by import key
        self._phones: Counter[str] = Counter()

    def find_stored(self, listed: ListedPerson) -> Volunteer | None:
        """Return the profile that an earlier import added for the same details."""
        return self._store.import_lookups.listed(import_key(listed.key()))

    def prepare(
        self, listed: ListedPerson, row: ParsedRow, job: Document, age: int | None = None
    ) -> Volunteer:
        """Return the one new profile for these details.

        Raises DeletedOnRequest, MayBeDeleted and registration errors.
        """
        if (key := import_key(listed.key())) not in self._prepared:
            self._prepared[key] = self._build(listed, age, row, job)
        return self._prepared[key]

    def is_prepared(self, person: Volunteer) -> bool:
        return "imported" in person and self._prepared.get(person["imported"]["key"]) is person

    def _build(
        self, listed: ListedPerson, age: int | None, row: ParsedRow, job: Document
    ) -> Volunteer:
        settings = self._context.settings
        self._former.check_not_erased(listed, row, listed.occurrence)
        if age is not None and age < settings.guardian_age:
            raise GuardianNeeded(below=settings.guardian_age)
        if phone := next(iter(listed.phones), ""):
            self._phones[phone] += 1
            if (
                len(self._store.people.find_by_phone(phone)) + self._phones[phone]
                > settings.phone_accounts
            ):
                raise PhoneOverused(most=settings.phone_accounts)
        registration = Registration(
            name=listed.name,
            sex=listed.sex,
            birth_date=listed.born,
            identity={},
            document=placeholder_document(listed.key()),
            residence_code=None,
            phone=phone,
            has_phone=bool(phone),
            organisation_id="",
            consent_version=settings.consent_version,
            by_name_only=True,
        )
        person = build_person(
            registration,
            person_id=new_id(),
            organisation=listed.organisation,
            context=self._context,
            at=self._context.clock(),
            by=job["by"],
        )
        # "" means that the date is unknown, so the person counts as new in no year.
        person["registered_on"] = ""
        person["imported"] = {"key": import_key(listed.key()), "source": "", "job_id": job["_id"]}
        return person


def add_newcomer(person: Volunteer, context: Context, session: ClientSession) -> str:
    """Insert a prepared person unless somebody has her list key by now, and return the stored id.

    Raises NoSuchOrganisation, OrganisationClosed.
    """
    store = context.store
    if stored := store.import_lookups.listed(person["imported"]["key"], session):
        return stored["_id"]
    node = store.organisations.get_active(person["organisation_id"], session, field="organisation")
    home: VolunteerChanges = {"organisation_id": node["_id"], "organisation_path": node["path"]}
    insert_people([{**person, **home}], context, session)
    return person["_id"]


def insert_people(people: Sequence[Volunteer], context: Context, session: ClientSession) -> None:
    """Insert the volunteers with unique numbers and their registration events."""
    store = context.store
    at = context.clock()
    _make_numbers_unique(people, context)
    if linked := people and store.former_identities.with_former_accounts(people):
        records = [store.people.prepare_insert(person, at) for person in linked]
        store.people.insert_many(records, session)


def _make_numbers_unique(people: Sequence[Volunteer], context: Context) -> None:
    """Draw a new number for everybody whose number is taken, until none is."""
    used_numbers: set[str] = set()
    unchecked = list(people)
    while unchecked:
        numbers = [person["number"] for person in unchecked]
        used_numbers |= context.store.import_lookups.numbers_taken(numbers)
        renumbered = []
        for person in unchecked:
            if person["number"] in used_numbers:
                person["number"] = formats.new_number(secrets.randbelow)
                renumbered.append(person)
            else:
                used_numbers.add(person["number"])
        unchecked = renumbered
