"""Import volunteers from a spreadsheet, with their consent (Order 67, article 6).

Order 67 is the Ministry of Civil Affairs regulation on volunteer service records. Duplicates are
found by key: a keyed hash of the ID number, or an ID from the source system. A holder is the
existing volunteer with that key.
"""

import secrets
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from datetime import date
from functools import cached_property
from typing import Any, Final

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.moving.operations.teams import TeamRenamed, find_renamed_teams
from services.volunteers.people.domain import documents
from services.volunteers.people.domain.documents import build_external_key, placeholder_document
from services.volunteers.people.domain.volunteers import ConsentMissing, PhoneOverused
from services.volunteers.records.domain import formats
from services.volunteers.records.domain.types import Organisation, Volunteer
from services.volunteers.registration.operations.columns import COLUMNS
from services.volunteers.registration.operations.register import (
    BirthDateNeeded,
    Registration,
    SexNeeded,
    build_person,
    find_area_code,
)
from services.volunteers.teams import domain as teams_domain
from shared.contracts.volunteer_fields import FIELDS
from shared.ids import id_from, new_id
from shared.imports.columns import OWN_SOURCE, normalise_code
from shared.imports.dates import DayUnclear, resolve_date
from shared.imports.importer import Entry, ParsedRow
from shared.imports.organisations import OrganisationNames
from shared.parsing.phones import PhoneUnreadable, parse_phone
from shared.people.details import PersonDetails
from shared.people.matching import differences
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

_EXPORTED_FIELDS: Final = (
    "number",
    "status",
    "availability",
    "accepts_invitations",
    "accepts_messages",
)

_VERBATIM_FIELDS = ("name", "phone", "email")


class NoSuchTeam(Invalid):
    zh = "所选组织内没有该服务队，或有多支同名服务队。"
    en = "The selected organisation has no team with this name, or has more than one."


class RegisteredToAnother(Invalid):
    """Raised when a row's ID is already registered under a different name."""

    zh = "此证件号码或原系统编号已登记在另一个姓名下，请核对。"
    en = (
        "This ID number or external ID is already registered under a different name. Check the row."
    )


class RegisteredUnderOtherNumber(Invalid):
    """Raised when an exported volunteer has meanwhile registered in this installation."""

    zh = "此人已在本系统注册，编号不同。请清空该行的证件号码后导入，再合并两份资料。"
    en = (
        "This person has registered here under another number. Import the row without its ID "
        "number, then merge the two profiles."
    )


class AlreadyEnteredByName(Invalid):
    """Raised when a row may duplicate a volunteer who was registered by name only."""

    zh = "可能是按姓名登记的 {number}。是同一人，请在其资料中补录证件；不是，请用“代为登记”。"
    en = (
        "This may be volunteer {number}, who was entered by name only. If so, add the "
        "ID document to their profile. Otherwise use “Add volunteer”."
    )


class DeletedOnRequest(Invalid):
    """Raised when a row would bring back the details of a deleted account."""

    zh = "此人的账号已注销，不能再导入，请删除该行。本人愿意的，可自行注册或由管理员代为登记。"
    en = (
        "This person's account was deleted, so a file cannot add them again. Remove the row. "
        "If they wish to return, they can register, or you can use “Add volunteer”."
    )


def _restore_exported_state(person: Volunteer, values: Mapping[str, Any]) -> None:
    """Apply the columns that only an export from another installation has."""
    for name in _EXPORTED_FIELDS:
        if values[name] is not None:
            person[name] = values[name]
    if values["by_name_only"] and not values["identity_number"]:
        person["by_name_only"] = True


def _import_key(external_key: str) -> str:
    return id_from("listed person", external_key)


class VolunteerImporter:
    """The volunteer implementation of shared.imports.importer.Importer, created per job."""

    name = "volunteers"
    columns = COLUMNS
    group_by = None

    def __init__(self, context: Context) -> None:
        self._context, self._store = context, context.store
        self._phones: Counter[str] = Counter()
        self._pending_by_phone: dict[str, list[Sequence[str]]] = {}
        self._names: OrganisationNames[Organisation] | None = None
        self._areas: dict[str, str | None] = {}
        self._batch: Sequence[ParsedRow] = ()
        self._holders: dict[str, Volunteer] = {}
        self._entered_by_name: dict[str, list[Volunteer]] | None = None
        self._predecessor_ids: list[str] | None = None

    @cached_property
    def _was_deleted(self) -> Callable[[documents.IdentityDocument], bool]:
        return self._store.former_identities.load_deleted_check()

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        """Start a batch by prefetching how many accounts use each of its phone numbers."""
        phones = {phone for row in rows if (phone := self._phone(row.values["phone"]))}
        self._phones |= self._store.import_lookups.phone_counts(phones)
        self._batch = rows

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build a volunteer from a row. Raises registration errors and NobodyKnown."""
        values, now = rows[0].values, self._context.clock()
        self._load_holders(job)
        earlier_keys = self._keys_before_mergers(values, job)
        for key in map(_import_key, earlier_keys):
            holder = self._holders.get(key)
            if holder and normalise_name(holder["name"]) == normalise_name(values["name"]):
                return Entry([key], {})
        source, external_id = values["source"], values["external_id"]
        if values["number"]:
            source, external_id = OWN_SOURCE, values["number"]
        external_key = None  # an ID without a source is only a row number
        if not values["identity_number"] or (source and external_id):
            external_key = build_external_key(job["organisation_id"], source, external_id)
        self._names = self._names or self._store.import_lookups.organisation_names(
            job["organisation_id"]
        )
        organisation = self._names.find(values["organisation"])
        registration = parse_import_row(
            values,
            external_key,
            area=self._area(organisation["_id"]),
            version=self._context.settings.consent_version,
            today=now.date(),
        )
        person = build_person(
            registration,
            person_id=new_id(),
            organisation=organisation,
            context=self._context,
            at=now,
            by=job["by"],
        )
        keys = list(person["identity"]["indexes"])
        if external_key:
            keys.append(_import_key(external_key))
            person["imported"] = {"key": keys[-1], "source": source, "job_id": job["_id"]}
        _restore_exported_state(person, values)
        if values["number"]:
            keys.append(person["number"])
        self._check_person(person, keys, job)
        if self._holders.keys().isdisjoint(keys):
            document = self._store.vault.decrypt(person["identity"], person["_id"])
            if any(map(self._was_deleted, [document, *map(placeholder_document, earlier_keys)])):
                raise DeletedOnRequest(field="name")
            self._check_team_not_renamed(values, job)
        if person["phone"] and person["status"] != "left":
            self._check_phone(person["phone"], keys)
        person["team_ids"] = self._teams(values["team"], person, job)
        return Entry(keys, dict(person))

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the ID documents, external keys and volunteer numbers that are registered."""
        lookups = self._store.import_lookups
        taken = lookups.numbers_taken(list(filter(formats.is_volunteer_number, keys)))
        return {*self._store.people.find_by_blind_indexes(keys), *lookups.imported(keys), *taken}

    def write(self, records: Sequence[Volunteer], job: Document, session: ClientSession) -> None:
        """Insert the volunteers with unique numbers and their registration events."""
        people, at = self._store.people, self._context.clock()
        used_numbers = self._store.import_lookups.numbers_taken(
            [record["number"] for record in records]
        )
        for record in records:
            while record["number"] in used_numbers:
                record["number"] = formats.new_number(secrets.randbelow)
            used_numbers.add(record["number"])
        records = self._store.former_identities.with_former_accounts(records)
        people.insert_many([people.prepare_insert(record, at) for record in records], session)

    def seal(self, data: bytes, job_id: str) -> bytes:
        """Encrypt the uploaded file, which contains ID numbers."""
        return self._store.vault.encrypt_file(data, job_id)

    def unseal(self, data: bytes, job_id: str) -> bytes:
        """Decrypt the uploaded file."""
        return self._store.vault.decrypt_file(data, job_id)

    def _check_person(self, person: Volunteer, keys: Sequence[str], job: Document) -> None:
        """Reject a row whose ID belongs to someone else or that would duplicate a record."""
        name, today = (person["name"],), self._context.today
        holders = [self._holders[key] for key in keys if key in self._holders]
        if any(differences(PersonDetails(name), dict(holder), today) for holder in holders):
            raise RegisteredToAnother(field="name")
        if person["number"] in keys:  # the other exported files refer to this number
            for holder in holders:
                if holder["number"] != person["number"]:
                    raise RegisteredUnderOtherNumber(field="number")
            return
        details = PersonDetails(name, sex=person["sex"], born=person["birth_date"])
        for namesake in [] if holders else self._namesakes(person["name"], job):
            if not differences(details, dict(namesake), today):
                raise AlreadyEnteredByName(field="name", number=namesake["number"])

    def _load_holders(self, job: Document) -> None:
        """Load the volunteers matching the current batch's documents and IDs in one query."""
        keys: list[str] = []
        for values in (row.values for row in self._batch):
            with suppress(Invalid):  # reported when the row itself is read
                document = documents.parse_document(
                    values["identity_kind"] or documents.RESIDENT_CARD,
                    values["identity_number"] or "",
                    values["identity_country"] or "",
                )
                keys += self._store.vault.indexes(document)
            if values["number"]:
                keys.append(values["number"])
            if values["source"] and values["external_id"]:
                external_key = build_external_key(
                    job["organisation_id"], values["source"], values["external_id"]
                )
                keys += map(_import_key, [external_key, *self._keys_before_mergers(values, job)])
        if self._batch:
            self._holders, self._batch = self._store.import_lookups.holders(keys), ()

    def _keys_before_mergers(self, values: Mapping[str, Any], job: Document) -> list[str]:
        """Return the row's external keys in the organisations merged into the job's."""
        if self._predecessor_ids is None:
            lookups = self._store.import_lookups
            self._predecessor_ids = lookups.predecessor_ids(job["organisation_id"])
        listed_as = values["source"], values["external_id"]
        return [
            build_external_key(key, *listed_as) for key in self._predecessor_ids if all(listed_as)
        ]

    def _namesakes(self, name: str, job: Document) -> list[Volunteer]:
        if self._entered_by_name is None:
            self._entered_by_name = {}
            for person in self._store.import_lookups.entered_by_name(job["organisation_id"]):
                self._entered_by_name.setdefault(normalise_name(person["name"]), []).append(person)
        return self._entered_by_name.get(normalise_name(name), [])

    def _area(self, organisation_id: str) -> str | None:
        if organisation_id not in self._areas:
            self._areas[organisation_id] = find_area_code(organisation_id, self._store)
        return self._areas[organisation_id]

    def _phone(self, value: object) -> str | None:
        try:
            return parse_phone(value, self._context.settings.phone_region)
        except PhoneUnreadable:
            return None

    def _check_phone(self, phone: str, keys: Sequence[str]) -> None:
        """Raise PhoneOverused if a new volunteer would exceed the accounts allowed per phone."""
        limit, registered = self._context.settings.phone_accounts, self._phones[phone]
        pending = self._pending_by_phone.setdefault(phone, [])
        if registered + len(pending) >= limit and not self.known(keys):
            new = [others for others in pending if not self.known(others)]
            if registered + len(new) >= limit:
                raise PhoneOverused(field="phone", most=limit)
        pending.append(keys)

    def _check_team_not_renamed(self, values: Mapping[str, Any], job: Document) -> None:
        name, organisation = values["team"], values["organisation"]
        if name and (renamed := find_renamed_teams(name, organisation, job, self._store)):
            raise TeamRenamed(field="team", names=", ".join(team["name"] for team in renamed))

    def _teams(self, name: str | None, person: Volunteer, job: Document) -> list[str]:
        if not name:
            return []
        find, scope = self._store.teams.find_by_name, job["organisation_path"]
        matches = find(name, scope) or find(normalise_code(name), scope)
        if len(matches) != 1:
            raise NoSuchTeam(field="team")
        return teams_domain.join(matches[0], person)


def parse_import_row(
    values: Mapping[str, Any],
    external_key: str | None,
    *,
    area: str | None,
    version: str,
    today: date,
) -> Registration:
    """Build a Registration from a row's values.

    ``external_key`` identifies a volunteer without an ID document, ``area`` is the default
    residence for those with one, and ``version`` is the privacy notice version. Raises
    ConsentMissing, BirthDateNeeded, DayUnclear, SexNeeded and ID document errors.
    """
    if not values["consent"]:
        raise ConsentMissing(field="consent", version=version)
    number, kind = values["identity_number"] or "", values["identity_kind"] or "resident_card"
    country = values["identity_country"] or ""
    document = (
        documents.parse_document(kind, number, country)
        if number
        else placeholder_document(external_key or "")
    )
    sex = values["sex"] or document.sex()
    if sex is None:
        raise SexNeeded(field="sex")
    return Registration(
        **{name: values[name] for name in _VERBATIM_FIELDS},
        sex=sex,
        birth_date=_resolve_birth_date(
            values["birth_date"], document.birth_date(), today
        ).isoformat(),
        identity={"kind": kind, "number": number, "country": country},
        document=None if number else document,
        residence_code=values["residence_code"] or (area if number else None),
        organisation_id="",
        consent_version=version,
        wants_email=bool(values["wants_email"]),
        language=values["language"] or "zh",
        **{field.name: values[field.name] for field in FIELDS if values.get(field.name)},
        has_phone=bool(values["phone"]),
        guardian=_parse_guardian(values),
    )


def _resolve_birth_date(
    candidates: Sequence[date] | None, from_id: date | None, today: date
) -> date:
    """Choose the birth date, using the ID number to resolve input such as 1979.08 or 79-8-21."""
    if from_id:
        return (
            from_id if candidates is None or from_id in candidates else candidates[0]
        )  # fails later
    if candidates is None:
        raise BirthDateNeeded(field="birth_date")
    try:
        return resolve_date([day for day in candidates if day <= today] or candidates)
    except DayUnclear as error:
        error.field = "birth_date"
        raise


def _parse_guardian(values: Mapping[str, Any]) -> dict[str, Any] | None:
    if not (values["guardian_name"] or values["guardian_phone"]):
        return None
    return {
        "name": values["guardian_name"] or "",
        "relation": values["guardian_relation"] or "other",
        "phone": values["guardian_phone"] or "",
        "accompanies": values["guardian_accompanies"],
    }
