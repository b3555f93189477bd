"""Import honours and training records. A row equal to a stored record, even revoked, is skipped.

A row's ``occurrence`` numbers a person's identical records (1, 2, …), so that they are not taken
for duplicates. ``named`` is the profile that the row refers to, which may be a merged duplicate. An
uploader may import a row about herself only if she has no colleague to do it, and gives a reason
(``ALONE_REASON``).

In a record, ``unit`` is the awarding body or the training's provider. The column ``lessons`` is a
duration in class hours (学时), whose length the uploader is asked for. ``Content`` is the part of a
record that is compared: (title, unit, date, level, minutes, content).
"""

import json
from collections import defaultdict
from collections.abc import Sequence
from dataclasses import replace

from pymongo.client_session import ClientSession

from services.hours.benefits.recognition.cases.honours import HONOURS, LEVELS
from services.hours.benefits.recognition.cases.trainings import TRAININGS
from services.hours.benefits.recognition.cases.undoing import AddedHonours, AddedTrainings
from services.hours.benefits.recognition.domain import (
    AboutOneself,
    validate_honour_year,
    validate_record_date,
)
from services.hours.context import Context
from services.hours.core.profile_merges.operations.moves import move_leftovers
from services.hours.workspace.import_export.domain import (
    Content,
    RecordDiffers,
    check_no_conflict,
    content_of,
    is_stored,
)
from services.hours.workspace.import_export.operations.columns import (
    HONOUR_COLUMNS,
    TRAINING_COLUMNS,
    to_minutes,
)
from shared.cases import CaseRepository
from shared.cases.import_undo import NEW_CASE
from shared.conditions import birth_conditions, lifetime_conditions, require
from shared.ids import id_from
from shared.imports.base import BaseImporter, open_importer, run_pending, undo_pending, uploader_of
from shared.imports.columns import CellMissing
from shared.imports.importer import Entry, Importer, ParsedRow
from shared.imports.jobs import pending_names, record_outdated
from shared.imports.layout import Layout
from shared.imports.own_rows import check_own_row, waive_own_row
from shared.imports.people import PeopleOfImport
from shared.imports.questions import Question, answer
from shared.imports.store.changes import ChangeLog
from shared.imports.undo.reverser import Reverser
from shared.imports.years import forget_unneeded_years, get_year, read_with_year, restore_lost_zeros
from shared.parsing.periods import parse_last_period
from shared.people.directory import Directory
from shared.refusal import Invalid
from shared.replicas.volunteers import number_variants
from shared.security.auth import ALONE_REASON
from shared.security.keyring import KeyRing
from shared.sole_decisions.waivers import decide_alone
from shared.storage.mongo import Document
from shared.time.periods import first_day

_LESSON = "minutes in a class hour"


class LessonLengthUnknown(Invalid):
    zh = "请先确定一学时是多少分钟。"
    en = "Say how many minutes a class hour has."


class _RecordImporter(BaseImporter):
    """The base of both importers. Each record belongs to its volunteer's organisation."""

    def __init__(self, context: Context) -> None:
        super().__init__(KeyRing("HOURS_KEYS_MASTER", context.settings.master_keys))
        self._context = context
        self._records = context.store.honours if self.name == "honours" else context.store.trainings
        # Stored records by (named id, title), for the people in ``_loaded_ids``.
        self._stored = defaultdict[tuple[str, str], list[Document]](list)
        self._people: PeopleOfImport | None = None
        self._loaded_ids: set[str] = set()
        self._subject = ""

    def interpret(self, layouts: Sequence[Layout]) -> None:
        restore_lost_zeros(layouts, ["date"])
        forget_unneeded_years(layouts, ["date"], may_stand_alone=True)

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Build a record. Raises AboutOneself, DateImpossible, RecordDiffers and as ``find``."""
        values = rows[0].values
        context = self._context
        people = context.store.replicas.kept["people"].rows
        self._people = self._people or PeopleOfImport(
            Directory(people, [job["organisation_path"]], context.today, include_former=True), job
        )
        if not (person := self._people.find(rows[0], f"{values['title']} {values['date']}")):
            return None
        reason = check_own_row(AboutOneself(field="name"), person, rows[0], job, context)
        record = {
            **{name: values[name] for name in ("title", "unit", "level") if name in values},
            "date": self._read_date(rows[0]),
            "volunteer_id": self._named_id(person, values["number"]),
        }
        validate_record_date(first_day(record["date"]), context.today)
        if for_year := values.get("for_year"):
            record["for_year"] = for_year
            validate_honour_year(record)
        profile = context.store.replicas.person(person["_id"]) or {}
        require(birth_conditions(profile, record["date"], "date"))
        if self.name == "trainings":  # an honour derives these itself, and may be posthumous
            require(lifetime_conditions(profile, record["date"], "date"))
            record |= {key: person[key] for key in ("organisation_id", "organisation_path")}
            record |= {"content": values["content"] or "", "minutes": _read_minutes(rows[0])}
        # ``describe`` reads this, so it must be called before the next row's ``entry``.
        self._subject = f"{person['name']} {person['number']}"
        # A numbered row, as in our own exports, is compared exactly by ``known``. Only a row
        # without a number leads to a question about similar records.
        if not values["occurrence"] and self._is_left_out(record, rows[0]):
            return None
        key = json.dumps([record["volunteer_id"], values["occurrence"], *content_of(record)])
        own_row = {ALONE_REASON: reason} if reason else {}
        return Entry([key], record | {"occurrence": values["occurrence"], **own_row})

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        record = entry.record
        text = " · ".join([self._subject, record["date"], record["title"], record["unit"]])
        if minutes := record.get("minutes"):
            return f"{text} · {minutes} 分钟", f"{text} · {minutes} min"
        zh, en = LEVELS.get(record["level"], ("", ""))
        return (f"{text} · {zh}级", f"{text} · {en}") if zh else (text, text)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        cases = CaseRepository(
            HONOURS if self.name == "honours" else TRAININGS, self._context, session
        )
        log = ChangeLog(job, self._context.store.database, session)
        [reverser] = self.reversers()
        for record in records:
            values = {
                name: value
                for name, value in record.items()
                if name not in ("occurrence", ALONE_REASON)
            }
            case_id = id_from(job["_id"], json.dumps(record))
            by = replace(uploader_of(job), alone_reason=record.get(ALONE_REASON))
            if not by.alone_reason or self._is_still_alone(record, case_id, job, session):
                cases.create(values, by=by, case_id=case_id, check_people=False)
                # The change log lets the import be undone.
                log.add(reverser.kind, case_id, NEW_CASE)
        log.save()

    def _is_still_alone(
        self, record: Document, case_id: str, job: Document, session: ClientSession
    ) -> bool:
        """Log the uploader's own row as a sole decision, or report it if a colleague has come."""
        store = self._context.store
        person = store.replicas.people([job["by"]], session)[job["by"]]
        try:
            waiver = waive_own_row(AboutOneself(), person, record[ALONE_REASON], job, self._context)
        except AboutOneself:
            record_outdated(store.database, job["_id"], record["title"], session)
            return False
        if self.name == "trainings":  # an honour's own hook logs it
            decide_alone(waiver, self.name, case_id, session)
        return True

    def list_chosen(self) -> Sequence[tuple[str, str]]:
        return self._people.chosen.list_noted() if self._people else ()

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of the rows that are stored already.

        A key is the JSON list that ``entry`` builds: [named id, occurrence, title, unit, ...]. So
        ``row[0]`` is the named id, and ``content[0]`` the title.
        """
        parsed = ((key, json.loads(key)) for key in keys)
        # A job that an earlier release staged has shorter keys, and was checked by it.
        rows = {key: row for key, row in parsed if len(row) > len(Content._fields)}
        stored = self._load_records({row[0] for row in rows.values()})
        return {
            key
            for key, (named_id, occurrence, *content) in rows.items()
            if is_stored(Content(*content), stored[named_id, content[0]], occurrence)
        }

    def _read_date(self, row: ParsedRow) -> str:
        """Return the day, month or year. A year alone dates a table without a column for dates."""
        cell = read_with_year(row, "date", parse_last_period, self._context.today.year)
        # A year from the table's caption does not fill in for an empty cell in a column of dates.
        is_stated = "date" not in row.present or "year" not in row.captioned
        if period := cell or (is_stated and get_year(row)):
            return str(period)
        raise CellMissing(field="date")

    def _is_left_out(self, record: Document, row: ParsedRow) -> bool:
        """Apply the user's answer if a stored record may be the same. Raises RecordDiffers."""
        named_id = record["volunteer_id"]
        content = content_of(record)
        if named_id not in self._loaded_ids:
            self._loaded_ids.add(named_id)
            self._stored |= self._load_records({named_id})
        stored = self._stored[named_id, content.title]
        key = f"differs: {row.reference}"
        if is_stored(content, stored):
            # Keep the row, so that ``known`` reports it as stored. Drop its record from the cache,
            # so that a later, similar row is not taken for the same one.
            stored[:] = [old for old in stored if content_of(old) != content]
            return False
        try:
            check_no_conflict(content, stored)
        except RecordDiffers as error:
            labels = {
                "skip": ("是同一条，保留原记录", "The same one: keep the stored record"),
                "add": ("是另一条，一并导入", "Another one: import it too"),
            }
            wording = error.text("zh"), error.text("en")
            group = ("与已有记录相近的行", "Rows that resemble a stored record")
            return row.choose(error, key, wording, labels, group) == "skip"
        return False

    def _load_records(self, named_ids: set[str]) -> defaultdict[tuple[str, str], list[Document]]:
        """Return the records of these volunteers' profiles, by named volunteer and title."""
        profiles = self._profiles_of(named_ids)
        by_profile = defaultdict[str, list[Document]](list)
        for record in self._records.of_volunteers(set().union(*profiles.values())):
            by_profile[record["volunteer_id"]].append(record)
        stored = defaultdict[tuple[str, str], list[Document]](list)
        for named_id, profile_ids in profiles.items():
            for record in (row for key in profile_ids for row in by_profile[key]):
                stored[named_id, record["title"]].append(record)
        return stored

    def _named_id(self, person: Document, number: str | None) -> str:
        """Return the profile that this volunteer number was issued to, or else the person's id.

        That profile gets the record if its merge is undone.
        """
        duplicates = self._context.store.replicas.people(person.get("merged_ids", ())).values()
        forms = number_variants(number or "")
        for profile in (person, *duplicates):
            if profile["number"] in forms:
                # Merged profiles may have swapped numbers. ``number_from`` is then the profile to
                # which this one was first issued.
                return str(profile.get("number_from") or profile["_id"])
        return str(person["_id"])

    def _profiles_of(self, volunteer_ids: set[str]) -> dict[str, set[str]]:
        """Map each volunteer to their merged profiles and their earlier, deleted accounts."""
        replicas = self._context.store.replicas
        people = replicas.people(volunteer_ids)
        people |= replicas.people(filter(None, (row.get("merged_into") for row in people.values())))
        former = replicas.people(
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


def _read_minutes(row: ParsedRow) -> int:
    """Return the duration, asking how long a class hour is if the row gives only those."""
    if minutes := row.values["minutes"]:
        return int(minutes)
    if row.values["lessons"] is None:
        raise CellMissing(field="minutes")
    if (length := row.answers.get(_LESSON, "")).isdecimal():
        return to_minutes(row.values["lessons"] * int(length) / 60, "lessons")
    options = [answer(_LESSON, n, f"{n} 分钟", f"{n} minutes") for n in ("60", "45", "40")]
    texts = ("一学时是多少分钟？", "How many minutes is a class hour?")
    question = Question(_LESSON, *texts, options, ("answers", _LESSON))
    raise LessonLengthUnknown(field="lessons").asking(question)


class HonourImporter(_RecordImporter):
    """The importer of honours, which the registers count in the year of their date."""

    name = "honours"
    columns = HONOUR_COLUMNS

    def reversers(self) -> Sequence[Reverser]:
        return [AddedHonours(self._context)]


class TrainingImporter(_RecordImporter):
    """The importer of training records, which confer no qualification."""

    name = "trainings"
    columns = TRAINING_COLUMNS

    def reversers(self) -> Sequence[Reverser]:
        return [AddedTrainings(self._context)]


def import_records(*, context: Context) -> None:
    """Run all pending imports of honours and training records, and their undos."""
    database = context.store.database
    importers = [HonourImporter, TrainingImporter]
    has_jobs = bool(pending_names(database, [importer.name for importer in importers]))
    run_pending(importers, context, database, context.clock)
    if has_jobs:
        move_leftovers(context=context)  # the rows that name a merged duplicate
    undo_pending(importers, context, database, context.clock)


def open_own_importer(name: str, context: Context) -> Importer:
    return open_importer([HonourImporter, TrainingImporter], context, name)
