"""Import honours and training records. A row equal to a stored record, even revoked, is skipped."""

import json
from collections.abc import Mapping, Sequence
from typing import Any

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.moving.operations import HONOUR_COLUMNS, TRAINING_COLUMNS
from services.hours.recognition.cases.records import HONOURS, TRAININGS
from services.hours.recognition.domain import AboutOneself, validate_record_date
from shared.cases import CaseRepository
from shared.ids import id_from
from shared.imports.base import BaseImporter, run_pending, uploader_of
from shared.imports.columns import Column
from shared.imports.importer import Entry, ParsedRow
from shared.imports.jobs import submitters
from shared.imports.people import PERSON_COLUMNS, find_person
from shared.people.directory import Directory
from shared.security.keyring import KeyRing
from shared.storage.mongo import Document

_KEY_FIELDS = ("volunteer_id", "title", "date", "unit")


def _key_of(record: Mapping[str, Any]) -> str:
    return json.dumps([record[name] for name in _KEY_FIELDS])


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
            "volunteer_id": person["_id"],
        }
        if self.name == "trainings":  # an honour derives these itself
            record |= {key: person[key] for key in ("organisation_id", "organisation_path")}
            record["content"] = values["content"] or ""
        return Entry([_key_of(record)], record)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        cases = CaseRepository(
            HONOURS if self.name == "honours" else TRAININGS, self._context, session
        )
        for record in records:
            case_id = id_from(job["_id"], _key_of(record))
            cases.create(record, by=uploader_of(job), case_id=case_id, check_people=False)

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the rows that are already stored."""
        stored = self._records.of_volunteers({json.loads(key)[0] for key in keys})
        return set(map(_key_of, stored)).intersection(keys)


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
    run_pending([HonourImporter, TrainingImporter], context, context.store.database, context.clock)
