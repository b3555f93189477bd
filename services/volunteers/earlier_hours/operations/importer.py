"""Read a spreadsheet of earlier hours, preview its totals, and submit its new rows for approval.

Nothing counts twice: see history.py. Nor does a row that this installation exported, which is
recognised by the ledger entry in its "Record ID" column.

An entry's record has ``volunteer_id``, ``rows`` (its new amounts) and ``caption`` (a hash of the
table's title). It has ``person`` if a profile is to be created. A time bank's record has ``bank``,
which is None unless the row brings a balance, and a summary's has ``total``. For ``compared_with``,
see dependencies.py.

A person's ``named_id`` is the profile that the row names, and her ``volunteer_id`` the one that was
kept after any merges. Rows are stored under the first, and compared under the second. Warnings are
keys of the texts in preview.py.
"""

from collections import Counter
from collections.abc import Iterable, Iterator, Sequence
from datetime import date
from functools import cached_property

from pymongo.client_session import ClientSession

from services.volunteers.context import Context
from services.volunteers.earlier_hours.domain import (
    DAY,
    PLAUSIBLE_HOURS,
    Amount,
    EarlierRow,
    HoursImport,
    Summary,
    check_possible,
)
from services.volunteers.earlier_hours.operations.amount_keys import build_first_row
from services.volunteers.earlier_hours.operations.carrying import (
    Balances,
    account_of,
    describe_figures,
    is_total,
    leave_out_restated,
)
from services.volunteers.earlier_hours.operations.columns import COLUMNS
from services.volunteers.earlier_hours.operations.dependencies import (
    Dependencies,
    is_brought_forward,
)
from services.volunteers.earlier_hours.operations.earlier_imports import EarlierImports
from services.volunteers.earlier_hours.operations.history import History, NewRow
from services.volunteers.earlier_hours.operations.people import MatchedPerson, PersonFinder
from services.volunteers.earlier_hours.operations.preview import Preview
from services.volunteers.earlier_hours.operations.reading.amounts import read_amounts
from services.volunteers.earlier_hours.operations.reading.bank_model import Account
from services.volunteers.earlier_hours.operations.reading.interpret import interpret
from services.volunteers.earlier_hours.operations.reading.plan import plan_of
from services.volunteers.earlier_hours.operations.undoing import ImportedHours
from services.volunteers.earlier_hours.store import GroupDetails
from services.volunteers.import_undo.operations.recording import Recorder
from services.volunteers.import_undo.operations.reversers import build_reversers
from services.volunteers.registration.operations.importer import OfficeImporter
from services.volunteers.registration.operations.newcomers import add_newcomer
from shared.conditions import lifetime_conditions, require
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.jobs import record_outdated, submitters
from shared.imports.layout import Layout
from shared.imports.undo.reverser import Reverser
from shared.parsing.identity_numbers import redact
from shared.refusal import Invalid, Refusal
from shared.storage.mongo import Document

MAX_ROWS_PER_VOLUNTEER = 4_000  # they share one document and one event

_MAX_DESCRIBED = 4
_MAX_COMBINED = 10  # amounts in a staged record, so that a batch of them fits in a transaction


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
        self._preview = Preview()
        self._dependencies = Dependencies()
        self._last: tuple[str, Sequence[Amount]] = "", ()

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
        if not (amounts or account) or not (person := finder.require(row)):
            return None
        if row.values.get("wallet") and row.values["reference"] in self._ledger_owners:
            self._last = person.label, ()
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
        remaining = leave_out_restated(amounts, account, outcome.book)
        new = self._select_new(remaining, row, person, job)
        carried = None
        if final := self._balances.accept(account, row, person):
            outcome = final
            carried = final.carried
            if final.warning:
                self._preview.warn(final.warning, row)
            elif new and final.book and final.book.entries:
                # The wallet may need this balance if an earlier account is rejected.
                carried = carried or final.book.carry_nothing()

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
        self._last = person.label, amounts
        source = row.values["source"] or job["source"]
        # An exported row goes through the history too, which counts identical amounts.
        new = history.select_new(amounts, row, person.named_id, source)
        new = [] if is_exported else new
        periods = (item.stored["date"] or "" for item in new)
        if plan_of(row).is_hours_by_person and any(map(history.has_hours_in, periods)):
            raise TotalAlreadyCounted(field="name")
        if not _has_all(new, amounts):
            self._dependencies.note_left_out(person, self._imports.confirmed_ids)
        return new

    def _build_repeated(self, row: ParsedRow) -> Entry:
        """Build an empty entry for a row with nothing new, whose key ``known`` then reports."""
        self._repeated.add(key := f"row {row.reference} {row.share.position}")
        return Entry([key], {})

    def _build_entry(
        self, new: Sequence[NewRow], row: ParsedRow, person: MatchedPerson, job: Document
    ) -> Entry:
        warnings = self._add_to_preview(new, person)
        if person.volunteer_id in submitters(job):
            warnings.add("own")
        if person.planned:
            warnings.add("added")
        for kind in warnings:
            self._preview.warn(kind, row)
        stored = [item.stored for item in new]
        caption = plan_of(row).caption
        record: Document = {"volunteer_id": person.named_id, "rows": stored, "caption": caption}
        record["compared_with"] = self._dependencies.list_compared(person.volunteer_id)
        return Entry([], record | ({"person": person.planned} if person.planned else {}))

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        """Yield the problem of a refused row's person, so that it shows beside the others."""
        if row.values["name"] or row.values["number"]:
            yield from failures(lambda: self._load_batch(job).require(row))

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Name the volunteer and the row's amounts, or their sums by year if there are many.

        Call it right after ``entry`` for the same row, which leaves the details in ``_last``.
        """
        person, amounts = self._last
        parts = [(item.period, redact(item.title), item.minutes) for item in amounts]
        if new := entry.record.get("rows"):
            parts = [(item["date"] or "", item["title"] or "", item["minutes"]) for item in new]
        if len(parts) > _MAX_DESCRIBED:
            years: Counter[str] = Counter()
            for period, _, minutes in parts:
                years[period[:4]] += minutes
            parts = [(year, "", minutes) for year, minutes in sorted(years.items())]
        account = account_of(rows[0])
        zh_figures, en_figures = describe_figures(rows[0], account) if account else ([], [])
        zh, en = (
            " · ".join([person, *(_describe(*part, undated, unit) for part in parts), *figures])
            for undated, unit, figures in (
                ("未注明日期", "小时", zh_figures),
                ("no date", "h", en_figures),
            )
        )
        return zh, en

    def _add_to_preview(self, new: Sequence[NewRow], person: MatchedPerson) -> set[str]:
        """Count a row's new amounts, and return the kinds of warning that they raise."""
        history = self._histories[person.volunteer_id]
        # A *shared* amount is listed under two merged profiles. It is stored for both, but counts
        # once.
        counted = [item for item in new if not item.is_shared]
        warnings = {kind for item in counted for kind in _overlap_warnings(item, history)}
        if len(counted) < len(new):
            warnings.add("merged")
        for item, *_ in counted:
            period = item["date"] or ""
            history.minutes[period] += item["minutes"]
            if not is_brought_forward(item):
                history.listed.add(period)
            if history.minutes[period] > PLAUSIBLE_HOURS[len(period)] * 60:
                warnings.add("implausible")
            # Warn if the period contains the day of death, or if either is unknown.
            if person.death and (person.death["died_on"] or period).startswith(period):
                warnings.add("deceased")
            self._preview.add(person.volunteer_id, item)
        return warnings

    def _is_exported(self, row: ParsedRow, person: MatchedPerson) -> bool:
        """Check the row's record ID. An undone merge may have taken its entry to somebody else."""
        owner_id = self._ledger_owners.get(row.values["reference"])
        return owner_id is not None and (owner_id in person.record_ids or person.was_ever_merged)

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys of rows that had nothing new. Approval checks for duplicates again."""
        return self._repeated.intersection(keys)

    def summary(self) -> Summary:
        return {**self._preview.summary(), "depends_on": self._dependencies.list_needed()}

    def combine(self, entries: Iterable[Entry]) -> Iterator[Entry]:
        """Join a volunteer's consecutive rows, which are stored in one document anyway."""
        held: Entry | None = None
        for entry in entries:
            if held and _can_join(held.record, entry.record):
                record = held.record | {"rows": held.record["rows"] + entry.record["rows"]}
                held = Entry([], record, held.rows + entry.rows)
                continue
            if held:
                yield held
            held = entry
        if held:
            yield held

    def reversers(self) -> Sequence[Reverser]:
        return [ImportedHours(self._context), *build_reversers(self._context)]

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        """Add the rows to the import, which awaits approval, and store its new people."""
        rows: dict[str, list[EarlierRow]] = {}
        captions: dict[str, set[str]] = {}
        details: dict[str, GroupDetails] = {}
        records = [record for record in records if record["rows"] or record.get("bank")]
        recorder = Recorder(job, self._context, session)
        ids = self._add_people(records, job, session, recorder)
        recorder.note_hours()
        recorder.save()
        for record in records:
            if key := ids.get(record["volunteer_id"], record["volunteer_id"]):
                rows.setdefault(key, []).extend(record["rows"])
                captions.setdefault(key, set()).add(record.get("caption", ""))
                _add_details(details.setdefault(key, {}), record)
        if rows:
            submitted = self._build_import(job)
            self._store.earlier_hours.submit(submitted, rows, captions, details, session)

    def _build_import(self, job: Document) -> HoursImport:
        record: HoursImport = {
            "_id": job["_id"],
            "organisation_id": job["organisation_id"],
            "organisation_path": job["organisation_path"],
            "source": job["source"],
            "file_name": redact(job["file_name"]),
            "submitters": submitters(job),
            "submitted_at": self._context.clock(),
            "summary": job["summary"].copy(),
            "status": "pending",
            "decisions": [],
            "credited_people": 0,
            "credited_minutes": 0,
            "repeated_minutes": 0,
        }
        if "depends_on" in record["summary"]:  # not if release 0.6 checked the rows
            record["depends_on"] = record["summary"].pop("depends_on")
        return record

    def _add_people(
        self, records: Sequence[Document], job: Document, session: ClientSession, recorder: Recorder
    ) -> dict[str, str | None]:
        """Map the planned ids to the stored, or to None if the organisation has closed since."""
        ids: dict[str, str | None] = {}
        for key, person in {
            row["volunteer_id"]: row["person"] for row in records if "person" in row
        }.items():
            try:
                stored_id = add_newcomer(person, self._context, session)
                recorder.note_newcomer(key, stored_id)
                ids[key] = stored_id
            except Refusal:
                ids[key] = None
                record_outdated(self._store.database, job["_id"], person["name"], session)
        return ids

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
                self._histories[key] = History(recorded.get(key, ()), stored, self._imports)
                self._dependencies.note_compared(key, stored)


def _has_all(new: Sequence[NewRow], amounts: Sequence[Amount]) -> bool:
    """Check that nothing of the amounts was left out as imported before."""
    return sum(row.stored["minutes"] for row in new) == sum(amount.minutes for amount in amounts)


def _add_details(details: GroupDetails, record: Document) -> None:
    """Copy what a staged record says about its volunteer's group."""
    if "compared_with" in record:
        details["compared_with"] = record["compared_with"]
    if "bank" in record:
        details["is_banked"] = True
    if record.get("bank"):
        details["bank"] = record["bank"]
    if "total" in record:
        details["total"] = record["total"]


def _can_join(first: Document, second: Document) -> bool:
    """Check for two records of a known volunteer that differ only in their amounts."""
    if "person" in first or len(first["rows"]) + len(second["rows"]) > _MAX_COMBINED:
        return False
    return first | {"rows": None} == second | {"rows": None}


def _describe(period: str, title: str, minutes: int, undated: str, unit: str) -> str:
    return " ".join(filter(None, (period or undated, title, f"{round(minutes / 60, 2):g}", unit)))


def _overlap_warnings(new: NewRow, history: History) -> Iterator[str]:
    row = new.stored
    period = row["date"] or ""
    if history.recorded.overlaps(period):
        yield "overlaps_recorded"
    if history.imported.overlaps(period):
        yield "overlaps_imported"
    # Two rows for one day or with activities are normal. An amount for a longer period without an
    # activity may be a total, so even an equal period counts as an overlap.
    is_total = len(period) != DAY and not row["title"]
    if new.is_identical:
        yield "identical"
    elif not is_brought_forward(row) and history.listed.overlaps(period, counts_equal=is_total):
        yield "overlaps_file"
