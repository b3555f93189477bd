"""Import honours and training records. A row equal to a stored record, even revoked, is skipped."""

import json
from collections import defaultdict
from collections.abc import Sequence

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.merges.operations import move_leftovers
from services.hours.moving.operations import HONOUR_COLUMNS, TRAINING_COLUMNS, record_key
from services.hours.recognition.cases.records import HONOURS, TRAININGS
from services.hours.recognition.domain import AboutOneself, validate_record_date
from shared.cases import CaseRepository
from shared.conditions import birth_conditions, lifetime_conditions, require
from shared.ids import id_from
from shared.imports.base import BaseImporter, run_pending, uploader_of
from shared.imports.columns import Column
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import pending_names, submitters
from shared.imports.people import PERSON_COLUMNS, find_person
from shared.people.directory import Directory
from shared.replicas.volunteers import number_variants
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document


class _RecordImporter(BaseImporter):
    """The base of both importers. Each record belongs to its volunteer's organisation."""

    name: str
    columns: Sequence[Column]

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("HOURS_KEYS_MASTER", context.settings.master_keys))
        self._context = context
        self._records = context.store.honours if self.name == "honours" else context.store.trainings

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry:
        """Build a record. Raises AboutOneself, DateImpossible and the errors of find_person."""
        values, context = rows[0].values, self._context
        people = context.store.copies.kept["people"].rows
        person = find_person(
            values,
            Directory(people, [job["organisation_path"]], context.today, include_former=True),
        )
        if person["_id"] in submitters(job):
            raise AboutOneself(field="name")
        validate_record_date(values["date"], context.today)
        record = {
            **{column.name: values[column.name] for column in self.columns[len(PERSON_COLUMNS) :]},
            "date": values["date"].isoformat(),
            "volunteer_id": self._named_id(person, values["number"]),
        }
        profile = context.store.copies.person(person["_id"]) or {}
        require(birth_conditions(profile, record["date"], "date"))
        if self.name == "trainings":  # an honour derives these itself, and may be posthumous
            require(lifetime_conditions(profile, record["date"], "date"))
            record |= {key: person[key] for key in ("organisation_id", "organisation_path")}
            record["content"] = values["content"] or ""
        return Entry([record_key(record)], record)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        cases = CaseRepository(
            HONOURS if self.name == "honours" else TRAININGS, self._context, session
        )
        for record in records:
            case_id = id_from(job["_id"], record_key(record))
            cases.create(record, by=uploader_of(job), case_id=case_id, check_people=False)

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the rows that are already stored."""
        named_ids = {json.loads(key)[0] for key in keys}
        profiles = self._profiles_of(named_ids)
        stored = defaultdict[str, list[Document]](list)
        for record in self._records.of_volunteers(set().union(*profiles.values())):
            stored[record["volunteer_id"]].append(record)
        return {
            record_key(record | {"volunteer_id": named_id})
            for named_id, profile_ids in profiles.items()
            for profile_id in profile_ids
            for record in stored[profile_id]
        }.intersection(keys)

    def _named_id(self, person: Document, number: str | None) -> str:
        """Prefer the merged duplicate with this number, so that an undo gives it the record."""
        duplicates = self._context.store.copies.people(person.get("merged_ids", ())).values()
        forms = number_variants(number or "")
        return str(next((row for row in duplicates if row["number"] in forms), person)["_id"])

    def _profiles_of(self, volunteer_ids: set[str]) -> dict[str, set[str]]:
        """Map each volunteer to their merged profiles and their earlier, deleted accounts."""
        copies = self._context.store.copies
        people = copies.people(volunteer_ids)
        people |= copies.people(filter(None, (row.get("merged_into") for row in people.values())))
        former = copies.people(
            key for row in people.values() for key in row.get("former_account_ids", ())
        )
        deleted = {key: row for key, row in former.items() if row.get("closed") == "erased"}
        profiles = {}
        for key in volunteer_ids & people.keys():
            holder = people.get(people[key].get("merged_into") or key, people[key])
            earlier_ids = deleted.keys() & holder.get("former_account_ids", ())
            accounts = [holder, *(deleted[account_id] for account_id in earlier_ids)]
            merged_ids = (other for row in accounts for other in row.get("merged_ids", ()))
            profiles[key] = {key, holder["_id"], *earlier_ids, *merged_ids}
        return profiles


class HonourImporter(_RecordImporter):
    """The importer of honours, which the registers count in the year of their date."""

    name = "honours"
    columns = HONOUR_COLUMNS


class TrainingImporter(_RecordImporter):
    """The importer of training records, which confer no qualification."""

    name = "trainings"
    columns = TRAINING_COLUMNS


def import_records(*, context: Context) -> None:
    """Run all pending imports of honours and training records."""
    database, importers = context.store.database, [HonourImporter, TrainingImporter]
    has_jobs = bool(pending_names(database, [importer.name for importer in importers]))
    run_pending(importers, context, database, context.clock)
    if has_jobs:
        move_leftovers(context=context)  # the rows that name a merged duplicate
