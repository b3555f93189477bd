"""Decide for each line of a file whether it adds a row to a register, updates one or is known.

A line that equals a stored row counts as already imported. For one with the same id or name but
other values, the user chooses to update, skip or add. Any other line is added.
"""

from collections.abc import Iterator, Mapping, Sequence
from functools import cache, partial
from typing import Any

from pymongo.client_session import ClientSession

from services.registers.context import Context
from services.registers.core.case_forms.cases.importer import RegisterImporter
from services.registers.core.figures.domain.rows import organisation_id_of
from services.registers.records.custom_registers.cases.definitions import (
    IMPORT_PREFIX,
    get_register,
)
from services.registers.records.custom_registers.cases.import_writing import RowWriter
from services.registers.records.custom_registers.cases.matching import Line, RowMatcher
from services.registers.records.custom_registers.cases.reading.columns import (
    CHANGED_COLUMN,
    ENDED_COLUMN,
    ID_COLUMN,
    OWNER_COLUMN,
    list_imported,
)
from services.registers.records.custom_registers.cases.reading.findings import (
    findings_of,
    list_doubts,
)
from services.registers.records.custom_registers.cases.reading.reader import RegisterReader
from services.registers.records.custom_registers.cases.row_type import (
    check_can_enter,
    entry_paths,
    get_member,
    kept_profiles,
    linked_people,
)
from services.registers.records.custom_registers.cases.undoing import AddedRows, UpdatedRows
from services.registers.records.custom_registers.domain import errors
from services.registers.records.custom_registers.domain.definitions import (
    MAX_ROWS,
    Register,
    RegisterColumn,
    shown_columns,
)
from services.registers.records.custom_registers.domain.past import row_as_on
from services.registers.records.custom_registers.domain.rows import (
    derive,
    digest_of,
    ending_day,
)
from shared.ids import new_id
from shared.imports import jobs
from shared.imports.choices import Choices
from shared.imports.importer import Entry, ParsedRow, failures
from shared.imports.layout import Layout
from shared.imports.processing import run_next
from shared.imports.questions import Option, Question, ask_to_choose, unknown_value
from shared.imports.rows import RowLocation
from shared.imports.undo.reverser import Reverser
from shared.imports.validation import SameAgain
from shared.people.matching import PersonNotFound, PersonUnclear
from shared.refusal import Refusal
from shared.replicas.records import OrganisationReplica
from shared.security.auth import Identity
from shared.storage.mongo import Document

_SAME_NAME = ask_to_choose(
    "rows with a known name",
    "表格中有些行，台账里已有同编号或同名的记录，但内容不同。它们是同一条记录吗？",
    "Some rows have the same ID or name as a row in the register, but different values. Are they "
    "the same records?",
    {
        "update": ("是同一条，用表格中填写的内容更新", "The same rows: update them"),
        "skip": ("是同一条，跳过", "The same rows: skip them"),
        "add": ("是另一条，新增", "Other rows: add them"),
    },
)
_EQUAL_LINES = ask_to_choose(
    "equal rows",
    "有的行与前面的一行完全相同。是重复登记了吗？",
    "Some rows are equal to an earlier row. Were they entered twice?",
    {
        "skip": ("是重复的，只导入一条", "Yes: import one of each"),
        "add": ("不是，各算一条", "No: each is a row of its own"),
    },
)


class RowImporter(RegisterImporter):
    """The importer for one job of one register."""

    batch_size = 200
    fixed_questions = (_SAME_NAME, _EQUAL_LINES)

    def __init__(self, register: Register, context: Context) -> None:
        super().__init__(context)
        self.register = register
        self.name = IMPORT_PREFIX + register["_id"]
        self.confidential = register["names_people"]
        # The name of the key that encrypts the job's data. Without keys, it is stored in clear.
        self.key_name = "imports/registers" if context.store.data_keys.available else ""
        # The office's own columns that a sheet can fill: all but hidden ones and files.
        self._imported_columns = list_imported(register)
        self._reader = RegisterReader(register, context.today)
        self.columns = self._reader.columns
        self._matcher = RowMatcher(register, cache(self._replicas.with_successors), context)
        # The line on which each id, and each set of values, first stood.
        self._first_line_by_id: dict[str, RowLocation] = {}
        self._first_line_by_values: dict[tuple[str, ...], RowLocation] = {}
        self._office_id = organisation_id_of(self._replicas.successor_path(register))
        self._rows_left = MAX_ROWS - register["row_count"]
        self._filled_keys: set[str] = set()

    def check_scope(self, organisation_id: str, by: Identity) -> str:
        """Return the path of an organisation for which the caller may import."""
        owner = get_member(self.register, organisation_id, "organisation_id", self._context)
        check_can_enter(self.register, owner["path"], by, "coordinator", self._context)
        return str(owner["path"])

    def interpret(self, layouts: Sequence[Layout]) -> None:
        self._reader.interpret(layouts)
        for layout in layouts:
            layout.register_name = self.register["title"]

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        titles = (row.values.get(self.register["title_key"]) for row in rows)
        row_ids = (row.values[ID_COLUMN.name] for row in rows)
        self._matcher.look_up(set(filter(None, titles)), {item.key for item in row_ids if item})

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        row = self._reader.complete(rows[0])
        row_id = row.values[ID_COLUMN.name]
        stored = self._matcher.find_by_id(row_id and row_id.key)
        if stored:
            first_line = self._first_line_by_id.setdefault(stored["_id"], row.location)
            if first_line != row.location:
                raise errors.RegisterRowIdTwice(field=ID_COLUMN.name, row=first_line)
            # Importing an older export must not bring back values that have been erased.
            erased = [key for key in stored.get("_erased", ()) if not stored.get(key)]
            row = row._replace(values={**row.values, **dict.fromkeys(erased)})
        # Ignore the id if its row lies outside the organisation that the upload is for.
        if stored and not self._replicas.successor_path(stored).startswith(
            job["organisation_path"]
        ):
            stored = None
        exported = row_as_on(stored, row_id.day) if stored and row_id.day else stored
        self._reader.require_values(row, exported)
        if not (values := self._resolve_all(row, job)):
            return None
        self._filled_keys.update(key for key, value in values.items() if value)
        if stored and exported and row_id.day:
            values = self._bring_up_to_date(values, exported, stored)
        owner = self._find_owner(row, job)
        line = self._read_line(values, owner["_id"], row)
        staged = {"row": line.row, "revision": self.register["revision"], "line": row.reference}
        staged["owner"] = owner["name"]
        if stored:
            return self._compare_identified(line, stored, staged, row, job)
        return self._compare(line, staged, row, job)

    def summary(self) -> Mapping[str, Any]:
        """Name the register's columns for which no row has a value."""
        names = [
            item["name"] for item in self._imported_columns if item["key"] not in self._filled_keys
        ]
        return {"empty_columns": names} if names and self._filled_keys else {}

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        yield from list_doubts(row)
        errors_of_dates = failures(partial(self._reader.complete, row))
        yield from (error for error in errors_of_dates if error.questions)

    def _bring_up_to_date(self, values: Document, exported: Document, stored: Document) -> Document:
        """Put today's values in place of the untouched cells of an earlier year's export."""
        kept = kept_profiles(self.register, [exported], self._context)
        shown = {key: kept.get(exported.get(key) or "", exported.get(key)) for key in values}
        present = {
            key: stored.get(key) if values[key] == shown[key] else values[key] for key in values
        }
        return {key: value for key, value in present.items() if value}

    def _read_line(self, values: Document, organisation_id: str, row: ParsedRow) -> Line:
        register = self.register
        today = self._context.today
        people = linked_people(register, [values], self._context)
        names = {key: person["name"] for key, person in people.items()}
        record: Document = {**values, **derive(register, values, {}, names, today)}
        record |= {"_id": new_id(), "organisation_id": organisation_id, "status": "open"}
        if until := row.values.get(ENDED_COLUMN.name):
            record["until"] = ending_day(register, record, until, today, ENDED_COLUMN.name)
            record["status"] = "ended"
        # A stored row may still link a duplicate profile that was merged into this volunteer.
        before_merges = [
            {**values, key: earlier}
            for key, value in values.items()
            for earlier in people.get(value, {}).get("merged_ids", ())
        ]
        digests = [digest_of(register, item) for item in (values, *before_merges)]
        named = people.get(values.get(register["title_key"], ""))
        profile_ids = [named["_id"], *named.get("merged_ids", ())] if named else []
        return Line(values, record, digests, profile_ids)

    def known(self, keys: Sequence[str]) -> set[str]:
        return self._matcher.find_known(keys) | super().known(keys)

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        values = self._reader.complete(rows[0]).values
        texts = [
            values[item["key"]][:40] + item["unit"]
            for item in self._imported_columns
            if values[item["key"]]
        ]
        text = " · ".join([*texts[:8], entry.record["owner"]])
        return (f"更新：{text}", f"Update: {text}") if "updates" in entry.record else (text, text)

    def reversers(self) -> Sequence[Reverser]:
        return [UpdatedRows(self.register, self._context), AddedRows(self.register, self._context)]

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        RowWriter(self.register, job, self._context, session).write(records)

    def _compare_identified(
        self, line: Line, stored: Document, staged: Document, row: ParsedRow, job: Document
    ) -> Entry | None:
        """Compare a line of an export with its row. Raises RegisterRowMayExist, RegisterFull."""
        has_same_end = line.row.get("until") in (None, stored.get("until"))
        is_equal = self._matcher.is_equal(line, stored) and self._matcher.is_at_home(line, stored)
        # A row voided since the export counts as imported, so that it does not come back.
        if stored["status"] == "void" or (is_equal and has_same_end):
            return self._repeat(stored, staged)
        return self._add_or_update(line, [stored], staged, row, job)

    def _compare(self, line: Line, staged: Document, row: ParsedRow, job: Document) -> Entry | None:
        """Compare a line with the rows of its name. Raises RegisterRowMayExist, RegisterFull."""
        if self._is_left_out_as_copy(line, row):
            return None
        similar = self._matcher.list_similar(line)
        for stored in similar:
            is_same = self._matcher.is_equal(line, stored) or stored["_digests"][0] in line.digests
            # An equal line that ends a row which is still open is an update, not a repeat.
            if is_same and (stored["status"] != "open" or "until" not in line.row):
                return self._repeat(stored, staged)
        similar = [stored for stored in similar if stored["status"] == "open"]
        return self._add_or_update(line, similar, staged, row, job)

    def _is_left_out_as_copy(self, line: Line, row: ParsedRow) -> bool:
        """Check whether to skip a line that equals an earlier one, in a "stock" register.

        Raises SameAgain with a question until the user has decided.
        """
        if self.register["counting"] != "stock":
            return False
        choice = row.answers.get(_EQUAL_LINES.key)
        if choice == "add":
            self._matcher.count_equal_lines()
            return False
        key = line.row["organisation_id"], line.digests[0], line.row.get("until", "")
        first_line = self._first_line_by_values.setdefault(key, row.location)
        if first_line != row.location and choice != "skip":
            raise SameAgain(row=first_line).asking(_EQUAL_LINES)
        return first_line != row.location

    def _repeat(self, stored: Document, staged: Document) -> Entry:
        """Return an entry that reports the line as already imported."""
        key = f"row {stored['_id']}"
        self._matcher.reserve(stored)
        self._already_imported.add(key)
        return Entry([key], staged)

    def _add_or_update(
        self, line: Line, similar: list[Document], staged: Document, row: ParsedRow, job: Document
    ) -> Entry | None:
        """Add the line or, if it resembles rows that it does not equal, do as the user answers."""
        choice = row.answers.get(_SAME_NAME.key) if similar else "add"
        if choice == "skip":
            return None
        if choice == "update" and len(similar) == 1:
            [stored] = similar
            if until := line.row.get("until"):
                # A blank cell keeps the stored date, which the end must not precede either.
                updated = {**stored, **line.values}
                ending_day(self.register, updated, until, self._context.today, ENDED_COLUMN.name)
            self._matcher.reserve(stored)
            # A date without a new value would date the row's earlier edits instead.
            has_new_value = any(stored.get(key) != value for key, value in line.values.items())
            update = {
                "updates": stored["_id"],
                "moves": not self._matcher.is_at_home(line, stored),
                "reopens": stored["status"] == "ended" and "until" in line.row,
                "changed_on": row.values.get(CHANGED_COLUMN.name) if has_new_value else None,
            }
            return Entry([f"row {stored['_id']}"], staged | update)
        # This also refuses "update" if several rows resemble the line.
        if choice != "add":
            field = self.register["title_key"] or self._imported_columns[0]["key"]
            raise errors.RegisterRowMayExist(field=field).asking(_SAME_NAME)
        entry = Entry(self._matcher.build_keys(line), staged)
        # Known lines take no room. That costs a query, so check only if the limit is in reach.
        may_overflow = self.register["row_count"] + job["total"] > MAX_ROWS
        if not (may_overflow and self.known(entry.keys)):
            self._rows_left -= 1
            if self._rows_left < 0:
                raise errors.RegisterFull(limit=f"{MAX_ROWS:,}")
        return entry

    def _resolve_all(self, row: ParsedRow, job: Document) -> dict[str, str]:
        """Resolve the filled cells. The first refusal carries the questions about all of them."""
        values = dict[str, str]()
        refusals = list[Refusal]()
        questions = list[Question]()
        for column in (column for column in self._imported_columns if row.values[column["key"]]):
            key = column["key"]
            try:
                values[key] = self._resolve(column, row, job)
            except Refusal as refusal:
                refusals.append(refusal)
                blank = Option("不填", "Leave empty", Choices(values={key: {row.values[key]: ""}}))
                extra = [] if column["required"] else [blank]
                for question in refusal.questions:
                    questions.append(question._replace(options=[*question.options, *extra]))
        if refusals:
            raise refusals[0].asking(*questions)
        return values

    def _resolve(self, column: RegisterColumn, row: ParsedRow, job: Document) -> str:
        key = column["key"]
        text = str(row.values[column["key"]])
        if column["kind"] == "organisation":
            return str(self._names_within(self._office_id).find(text, key)["_id"])
        try:
            is_person = column["kind"] == "volunteer"
            return self._find_volunteer_id(text, key, job) if is_person else text
        except (PersonNotFound, PersonUnclear) as error:
            raise error.asking(unknown_value(key, text, [], typed=True)) from None

    def _find_owner(self, row: ParsedRow, job: Document) -> OrganisationReplica:
        """Return the organisation to which the row belongs.

        If the sheet has no owner column, a register column with a heading like the owner's serves.
        A village in a text or choice column counts only if it matches one active organisation.
        """
        if OWNER_COLUMN.name not in row.present:
            for column in shown_columns(self.register, "organisation"):
                if column["name"] in OWNER_COLUMN.also and (text := row.values[column["key"]]):
                    return self._names_within(job["organisation_id"]).find(text, column["key"])
        owner = self._find_organisation(row, job)
        # ``village_key`` is the register's column of villages, if the reader chose it for this.
        village = row.values.get(findings_of(row).village_key)
        named = self._names_within(job["organisation_id"]).matches(village) if village else []
        named = [node for node in named if node["path"].startswith(owner["path"])]
        return named[0] if len(named) == 1 and named[0]["status"] == "active" else owner


def open_importer(register_id: str, by: Identity, context: Context) -> RowImporter:
    register = get_register(register_id, by, context)
    if register["status"] != "open":
        raise errors.RegisterRetired
    if not entry_paths(register, by, "coordinator", context):
        raise errors.RegisterLevelBarred
    return RowImporter(register, context)


def run_row_imports(context: Context) -> None:
    """Run the queued imports, one job of each register in turn."""
    store = context.store
    while names := jobs.pending_with_prefix(store.database, IMPORT_PREFIX):
        for name in names:
            register = store.custom_registers.get(name.removeprefix(IMPORT_PREFIX))
            run_next(RowImporter(register, context), database=store.database, clock=context.clock)
