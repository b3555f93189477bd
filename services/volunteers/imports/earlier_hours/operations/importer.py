"""Turn each row of a spreadsheet of earlier hours into the amounts that are not imported yet.

Nothing counts twice: see history.py. Nor does a row that this installation exported, which is
recognised by the ledger entry in its "Record ID" column.

Rows are stored under the profile that they name, and compared under the one that was kept after any
merges.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.core.registration.operations.importer import OfficeImporter
from services.volunteers.imports.earlier_hours.domain import (
    Amount,
    Summary,
    check_possible,
)
from services.volunteers.imports.earlier_hours.operations.amount_keys import build_first_row
from services.volunteers.imports.earlier_hours.operations.carrying import (
    Balances,
    account_of,
    is_total,
    leave_out_restated,
)
from services.volunteers.imports.earlier_hours.operations.columns import COLUMNS
from services.volunteers.imports.earlier_hours.operations.dependencies import (
    Dependencies,
)
from services.volunteers.imports.earlier_hours.operations.earlier_imports import EarlierImports
from services.volunteers.imports.earlier_hours.operations.history import History, NewRow
from services.volunteers.imports.earlier_hours.operations.people import MatchedPerson, PersonFinder
from services.volunteers.imports.earlier_hours.operations.preview import Preview
from services.volunteers.imports.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.imports.earlier_hours.operations.reading.bank_model import Account
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.operations.reading.interpret import interpret
from services.volunteers.imports.earlier_hours.operations.recorded_days import compare_with_recorded
from services.volunteers.imports.earlier_hours.operations.row_previews import (
    add_to_preview,
    describe_row,
)
from services.volunteers.imports.earlier_hours.operations.submitting import (
    join_entries,
    submit_records,
)
from services.volunteers.imports.earlier_hours.operations.undoing import ImportedHours
from services.volunteers.imports.earlier_hours.operations.unknown_people import QUESTION
from services.volunteers.imports.import_undo.operations.reversers import build_reversers
from shared.conditions import lifetime_conditions, require
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.jobs import submitters
from shared.imports.layout import Layout
from shared.imports.undo.reverser import Reverser
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document

MAX_ROWS_PER_VOLUNTEER = 4_000  # they share one document and one event


class TooManyRowsForVolunteer(Invalid):
    zh = "每份表格中每人最多 {limit} 条，请按年份分成几个文件。"
    en = "A file can hold {limit:,} entries per volunteer. Split it by year."


class TotalAlreadyCounted(Invalid):
    zh = "这是本系统导出的时长统计表，此人这段时间的时长已在系统中，导入会重复计算。"
    en = (
        "This is Kindhours' own export of hours by person, and this volunteer already has hours "
        "in its period. Importing the row would count them twice."
    )


class HoursImporter(OfficeImporter):
    """The earlier-hours implementation of shared.imports.importer.Importer, created per job."""

    name = "hours"
    upload_label = "file/{}"
    columns = COLUMNS
    fixed_questions = (QUESTION,)
    people_from = ("volunteers", "hours")
    max_rows = 100_000
    write_order = "volunteer_id"  # one write per volunteer instead of one per row

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self._finder: PersonFinder | None = None
        self._batch: Sequence[ParsedRow] = ()
        self._histories: dict[str, History] = {}
        self._ledger_owners: dict[str, str] = {}  # volunteer ids by the batch's record IDs
        self._repeated: set[str] = set()
        # By this file's profile and another import's group: the keys of the rows that both have.
        self._equal_keys: defaultdict[tuple[str, str], list[str]] = defaultdict(list)
        self._preview = Preview()
        self._dependencies = Dependencies()
        self._last_person = ""
        self._last_amounts: Sequence[Amount] = ()

    @cached_property
    def _today(self) -> date:
        return self._context.today

    def interpret(self, layouts: Sequence[Layout]) -> None:
        interpret(layouts)

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        """Note the next batch of rows, whose volunteers are then found in one query."""
        self._batch = rows  # loaded with its first entry, which brings the job's scope

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Build the amounts of a row that are not imported yet, or None to skip the row."""
        row = rows[0]
        finder = self._load_batch(job)
        self._preview.add_notes(row)
        amounts = read_amounts(row)
        account = account_of(row)
        if not (amounts or account) or not (person := finder.require(row, amounts)):
            return None
        is_wallet = row.values.get("wallet") or row.values.get("frozen_for")
        if is_wallet and row.values["reference"] in self._ledger_owners:
            self._last_person = person.label
            self._last_amounts = ()
            return self._build_repeated(row)  # this installation's own balance
        if account:
            return self._build_bank_entry(account, amounts, row, person, job)
        if new := self._select_new(amounts, row, person, job):
            return self._build_entry(new, row, person, job)
        return self._build_repeated(row)

    def _build_bank_entry(
        self,
        account: Account,
        amounts: Sequence[Amount],
        row: ParsedRow,
        person: MatchedPerson,
        job: Document,
    ) -> Entry | None:
        """Build a row of a time bank. The last of a person's rows brings her balance."""
        outcome = self._balances.decide(account, row, person)
        remaining = leave_out_restated(amounts, account, outcome.history)
        new = self._select_new(remaining, row, person, job)
        carried = None
        if final := self._balances.accept(account, row, person):
            outcome = final
            carried = final.carried
            if final.warning:
                self._preview.warn(final.warning, row)
            elif new and final.history and final.history.entries:
                # The wallet may need this balance if an earlier account is rejected.
                carried = carried or final.history.carry_nothing()

        # The approval works out a summary's hours again, unless other rows were found to have them.
        is_summary = bool(carried) and is_total(amounts, account) and _has_all(new, remaining)
        pending = self._balances.list_pending(outcome)
        if is_summary:
            if needed_ids := {group.import_id for group in pending if not group.is_summary}:
                self._dependencies.note_left_out(person, needed_ids)
        elif remaining != list(amounts) or (final and not carried):
            self._dependencies.note_left_out(person, {group.import_id for group in pending})

        if not (new or outcome.carried):
            return None if outcome.warning and not amounts else self._build_repeated(row)
        self._preview.add_banked(person.volunteer_id, carried)
        entry = self._build_entry(new, row, person, job)
        record = entry.record | {"bank": carried}
        if is_summary and remaining == list(amounts):
            record["total"] = new[0].stored
        elif is_summary:
            source = row.values["source"] or job["source"]
            record["total"] = build_first_row(amounts[0], source, row.values["reference"])
        return entry._replace(record=record)

    def _select_new(
        self, amounts: Sequence[Amount], row: ParsedRow, person: MatchedPerson, job: Document
    ) -> list[NewRow]:
        """Check a row's amounts, and return those that are not imported yet. Raises Refusal."""
        if person.volunteer_id not in self._histories:
            self._load_histories([person], job)
        history = self._histories[person.volunteer_id]
        if history.counts[person.named_id] + len(amounts) > MAX_ROWS_PER_VOLUNTEER:
            raise TooManyRowsForVolunteer(field="name", limit=MAX_ROWS_PER_VOLUNTEER)
        is_exported = self._is_exported(row, person)
        if not is_exported:  # the ledger already holds exported hours, whatever their date
            for amount in amounts:
                check_possible(amount, person.birth_date, self._today)
                if person.death:
                    require(lifetime_conditions(person.death, amount.period, amount.date_column))
        self._last_person = person.label
        self._last_amounts = amounts
        source = row.values["source"] or job["source"]
        # An exported row goes through the history too, which counts identical amounts.
        selection = history.select_new(amounts, row, person.named_id, source)
        new = [] if is_exported else selection.new
        periods = (item.stored["date"] or "" for item in new)
        if findings_of(row).is_hours_by_person and any(map(history.has_hours_in, periods)):
            raise TotalAlreadyCounted(field="name")
        is_banked = bool(account_of(row))
        if not _has_all(new, amounts):
            keeps_rows = not is_banked and _has_all(new, amounts, selection.repeated_minutes)
            self._dependencies.note_left_out(
                person, self._imports.confirmed_ids, keeps_rows=keeps_rows
            )
        if is_banked:  # its hours and its balance belong together
            return new
        for stored in selection.repeated:
            self._equal_keys[person.named_id, stored.group_id].append(stored.key)
        return [
            item._replace(stored=compare_with_recorded(item.stored, history.attendance_ids, row))
            for item in new
        ]

    def _build_repeated(self, row: ParsedRow) -> Entry:
        """Build an empty entry for a row with nothing new, whose key ``known`` then reports."""
        self._repeated.add(key := f"row {row.reference} {row.share.position}")
        return Entry([key], {})

    def _build_entry(
        self, new: Sequence[NewRow], row: ParsedRow, person: MatchedPerson, job: Document
    ) -> Entry:
        warnings = add_to_preview(self._preview, new, person, self._histories[person.volunteer_id])
        if person.volunteer_id in submitters(job):
            warnings.add("own")
        if person.new_profile:
            warnings.add("added")
        for kind in warnings:
            self._preview.warn(kind, row)
        stored = [item.stored for item in new]
        caption = findings_of(row).caption
        record: Document = {"volunteer_id": person.named_id, "rows": stored, "caption": caption}
        record["compared_with"] = self._dependencies.list_compared(person.volunteer_id)
        if person.written_as:
            record["written_as"] = person.written_as
        return Entry([], record | ({"person": person.new_profile} if person.new_profile else {}))

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        """Yield the problem of a refused row's person, so that it shows beside the others."""
        if row.values["name"] or row.values["number"]:
            yield from failures(lambda: self._load_batch(job).require(row))

    def _is_exported(self, row: ParsedRow, person: MatchedPerson) -> bool:
        """Check the row's record ID. An undone merge may have taken its entry to somebody else."""
        owner_id = self._ledger_owners.get(row.values["reference"])
        return owner_id is not None and (owner_id in person.record_ids or person.was_ever_merged)

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of rows that had nothing new. Approval checks for duplicates again."""
        return self._repeated.intersection(keys)

    def summary(self) -> Summary:
        return {**self._preview.summary(), "depends_on": self._dependencies.list_needed()}

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Describe the row for which ``entry`` was called last."""
        return describe_row(
            rows[0], self._last_person, self._last_amounts, entry.record.get("rows")
        )

    def combine(self, entries: Iterable[Entry]) -> Iterator[Entry]:
        yield from join_entries(entries)
        for (volunteer_id, group_id), keys in self._equal_keys.items():
            yield Entry(
                [], {"volunteer_id": volunteer_id, "repeats": group_id, "keys": keys}, rows=0
            )

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        submit_records(records, job, self._context, session)

    def reversers(self) -> Sequence[Reverser]:
        return [ImportedHours(self._context), *build_reversers(self._context)]

    def _load_batch(self, job: Document) -> PersonFinder:
        """Match the current batch's people and load the hours that they already have."""
        if self._finder is None:
            self._finder = PersonFinder(self._context, job)
            self._imports = EarlierImports(self._store.earlier_hours, job)
            self._balances = Balances(self._store.earlier_hours, job, self._dependencies)
        if self._batch:
            people = self._finder.look_up(self._batch)
            self._load_histories(people, job)
            if any(map(account_of, self._batch)):
                self._balances.load(people)
            references = [key for row in self._batch if (key := row.values.get("reference"))]
            self._ledger_owners = self._store.earlier_hours.known_ledger_entries(references)
            self._batch = ()
        return self._finder

    def _load_histories(self, people: Iterable[MatchedPerson], job: Document) -> None:
        new = (person for person in people if person.volunteer_id not in self._histories)
        if records := {person.volunteer_id: person.record_ids for person in new}:
            recorded = self._store.earlier_hours.recorded_days(list(records))
            for key, stored in self._store.earlier_hours.stored_rows(records, job["_id"]).items():
                self._histories[key] = History(recorded.get(key, {}), stored, self._imports)
                self._dependencies.note_compared(key, stored)


def _has_all(new: Sequence[NewRow], amounts: Sequence[Amount], excused_minutes: int = 0) -> bool:
    """Check that nothing of the amounts was left out as imported before, but for these minutes."""
    minutes = sum(row.stored["minutes"] for row in new) + excused_minutes
    return minutes == sum(amount.minutes for amount in amounts)
