"""Import volunteers whom an organisation enters with their consent (Measures, article 6)."""

import secrets
from collections import Counter
from collections.abc import Sequence
from contextlib import suppress

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.domain import documents, numbers, teams
from services.volunteers.domain.organisations import OrganisationClosed
from services.volunteers.domain.unverified import listed_person
from services.volunteers.domain.volunteers import PhoneOverused
from services.volunteers.operations.people.complete_registration import area_of
from services.volunteers.operations.people.import_columns import COLUMNS
from services.volunteers.operations.people.read_listed_person import read_listed_person
from services.volunteers.operations.people.register_volunteer import build_person
from services.volunteers.store.organisations import NoSuchOrganisation
from services.volunteers.store.phones import PhoneUnreadable, read_phone
from shared.ids import id_from, new_id
from shared.imports.importer import Entry, Given
from shared.imports.working import run_next
from shared.people.details import PersonDetails
from shared.people.matching import differences
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import letters


class NoSuchTeam(Invalid):
    zh = "所选组织内没有这支队伍，或有多支同名队伍。"
    en = "There is no such team within the chosen organisation, or more than one."


class RegisteredToAnother(Invalid):
    zh = "此证件号码或原系统编号已登记在另一个姓名下，请核对。"
    en = "This document number or id is already registered under another name. Please check it."


class AlreadyEnteredByName(Invalid):
    zh = "可能是按姓名登记的 {number}。是同一人，请在其资料中补录证件；不是，请用“代为登记”。"
    en = (
        "This may be volunteer {number}, who was entered by name. If so, add the document to that "
        "record; otherwise use “Register somebody”."
    )


def import_volunteers(*, context: Context) -> None:
    """The worker's job: bring in every list that waits."""
    while run_next(ImportVolunteers(context), database=context.store.database, clock=context.clock):
        pass


class ImportVolunteers:
    """See shared.imports.importer.Importer; one for each job."""

    name = "volunteers"
    columns = COLUMNS
    group_by = None

    def __init__(self, context: Context) -> None:
        self._context, self._store = context, context.store
        self._phones: Counter[str] = Counter()
        self._asked: dict[str, list[Sequence[str]]] = {}
        self._organisations: dict[str, Document] = {}
        self._areas: dict[str, str | None] = {}
        self._batch: Sequence[Given] = ()
        self._holders: dict[str, Document] = {}
        self._entered_by_name: dict[str, list[Document]] | None = None

    def look_up(self, rows: Sequence[Given]) -> None:
        """How many registered people give the phones of these rows."""
        phones = {phone for row in rows if (phone := self._phone(row.values["phone"]))}
        self._phones |= self._store.lists.phone_counts(phones)
        self._batch = rows

    def entry(self, rows: Sequence[Given], job: Document) -> Entry:
        """One volunteer. Raises what registration raises, and NobodyKnown."""
        values, now = rows[0].values, self._context.clock()
        source, listed_as = values["source"], values["external_id"]
        listed = None  # an id without a source is just a number in front of a name
        if not values["identity_number"] or (source and listed_as):
            listed = listed_person(job["organisation_id"], source, listed_as)
        organisation = self._organisation(values["organisation"] or "", job)
        asked = read_listed_person(
            values,
            listed,
            area=self._area(organisation["_id"]),
            version=self._context.settings.consent_version,
            today=now.date(),
        )
        person = build_person(
            asked,
            person_id=new_id(),
            organisation=organisation,
            context=self._context,
            at=now,
            by=job["by"],
        )
        keys = list(person["identity"]["indexes"])
        if listed:
            keys.append(id_from("listed person", listed))
            person["imported"] = {"key": keys[-1], "source": source, "job_id": job["_id"]}
        self._check_person(person, keys, job)
        self._check_phone(person["phone"], keys)
        person["team_ids"] = self._teams(values["team"], person, job)
        return Entry(keys, person)

    def known(self, keys: Sequence[str]) -> set[str]:
        """Documents registered before, and people of a list imported before."""
        return set(self._store.people.registered(keys)) | self._store.lists.imported(keys)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """All people, each with a number nobody has and its registration told."""
        people, at = self._store.people, self._context.clock()
        taken = self._store.lists.numbers_taken([record["number"] for record in records])
        for record in records:
            while record["number"] in taken:
                record["number"] = numbers.new_number(secrets.randbelow)
            taken.add(record["number"])
        people.insert_many([people.complete(record, at) for record in records], session)

    def seal(self, data: bytes, job_id: str) -> bytes:
        """The file holds identity numbers: it waits encrypted."""
        return self._store.vault.seal_file(data, job_id)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        return self._store.vault.open_file(data, job_id)

    def _check_person(self, person: Document, keys: Sequence[str], job: Document) -> None:
        """Refuse a row that would be skipped as somebody else, or would duplicate a record."""
        self._load_holders(job)
        name, today = (person["name"],), self._context.today
        holders = [self._holders[key] for key in keys if key in self._holders]
        if any(differences(PersonDetails(name), holder, today) for holder in holders):
            raise RegisteredToAnother(field="name")
        details = PersonDetails(name, sex=person["sex"], born=person["birth_date"])
        for namesake in [] if holders else self._namesakes(person["name"], job):
            if not differences(details, namesake, today):
                raise AlreadyEnteredByName(field="name", number=namesake["number"])

    def _load_holders(self, job: Document) -> None:
        """Read who holds the documents and ids of the current batch, in one query."""
        keys: list[str] = []
        for _, values in self._batch:
            with suppress(Invalid):  # reported when the row itself is read
                document = documents.read_document(
                    values["identity_kind"] or documents.RESIDENT_CARD,
                    values["identity_number"] or "",
                    values["identity_country"] or "",
                )
                keys += self._store.vault.indexes(document)
            if values["source"] and values["external_id"]:
                listed = listed_person(
                    job["organisation_id"], values["source"], values["external_id"]
                )
                keys.append(id_from("listed person", listed))
        if self._batch:
            self._holders, self._batch = self._store.lists.holders(keys), ()

    def _namesakes(self, name: str, job: Document) -> list[Document]:
        if self._entered_by_name is None:
            self._entered_by_name = {}
            for person in self._store.lists.entered_by_name(job["organisation_id"]):
                self._entered_by_name.setdefault(letters(person["name"]), []).append(person)
        return self._entered_by_name.get(letters(name), [])

    def _area(self, organisation_id: str) -> str | None:
        if organisation_id not in self._areas:
            self._areas[organisation_id] = area_of(organisation_id, self._store)
        return self._areas[organisation_id]

    def _phone(self, typed: object) -> str | None:
        try:
            return read_phone(typed, self._context.settings.phone_region)
        except PhoneUnreadable:
            return None

    def _check_phone(self, phone: str, keys: Sequence[str]) -> None:
        """Raises PhoneOverused, not for somebody who is registered already."""
        most, registered = self._context.settings.phone_accounts, self._phones[phone]
        asked = self._asked.setdefault(phone, [])
        if registered + len(asked) >= most and not self.known(keys):
            new = [others for others in asked if not self.known(others)]
            if registered + len(new) >= most:
                raise PhoneOverused(field="phone", most=most)
        asked.append(keys)

    def _organisation(self, text: str, job: Document) -> Document:
        if text not in self._organisations:
            self._organisations[text] = self._find(text, job)
        return self._organisations[text]

    def _find(self, text: str, job: Document) -> Document:
        """The open organisation a row names, within the job's scope."""
        organisations, scope = self._store.organisations, job["organisation_path"]
        if not text:
            return organisations.chosen(job["organisation_id"], field="organisation")
        found = organisations.called(text, scope)
        if len(found) != 1:
            raise NoSuchOrganisation(field="organisation")
        if found[0]["status"] != "active":
            raise OrganisationClosed(field="organisation")
        return found[0]

    def _teams(self, name: str | None, person: Document, job: Document) -> list[str]:
        if not name:
            return []
        found = self._store.teams.called(name, job["organisation_path"])
        if len(found) != 1:
            raise NoSuchTeam(field="team")
        return teams.join(found[0], person)
