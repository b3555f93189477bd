"""Import a register's rows. matching.py recognises those that it has already."""

import re
from collections.abc import Sequence
from dataclasses import replace
from functools import cache, partial

from pymongo.client_session import ClientSession

from services.registers.case_forms.cases.importer import RegisterImporter
from services.registers.context import Context
from services.registers.custom_registers.cases.definitions import IMPORT_PREFIX, get_register
from services.registers.custom_registers.cases.matching import Line, RowMatcher
from services.registers.custom_registers.cases.row_type import (
    check_can_enter,
    entry_paths,
    get_member,
    linked_people,
)
from services.registers.custom_registers.cases.rows import RegisterRows
from services.registers.custom_registers.domain import errors
from services.registers.custom_registers.domain.definitions import (
    DATES,
    ENDED_ON,
    MAX_ROWS,
    MAX_TEXT,
    OWNER,
    ROW_ID,
    Register,
    RegisterColumn,
    heading_of,
    is_required,
    shown_columns,
)
from services.registers.custom_registers.domain.rows import (
    clean_value,
    derive,
    digest_of,
    ending_day,
    parse_row_id,
)
from services.registers.figures.domain.rows import organisation_id_of
from shared.cases.indexes import HISTORY_LENGTH
from shared.ids import new_id
from shared.imports import jobs
from shared.imports.base import uploader_of
from shared.imports.choices import Choices
from shared.imports.columns import Column, normalise_code, text_up_to
from shared.imports.headings import is_serial_heading, normalise_heading
from shared.imports.importer import Entry, ParsedRow
from shared.imports.layout import Heading, Layout
from shared.imports.organisations import ORGANISATION, VILLAGE_HEADINGS
from shared.imports.periods import parse_last_period
from shared.imports.processing import run_next
from shared.imports.questions import Option, Question, answer, ask_to_choose, unknown_value
from shared.imports.rows import Place
from shared.imports.surveys import option_text
from shared.imports.units import split_unit
from shared.parsing.numbers import number_in_own_unit
from shared.people.matching import PersonNotFound, PersonUnclear
from shared.refusal import Refusal
from shared.security.auth import Identity
from shared.storage.mongo import Document

_OWNER = replace(
    ORGANISATION,
    en=OWNER[1],
    also=(ORGANISATION.en, *ORGANISATION.also, *VILLAGE_HEADINGS),
)
_ENDED = Column("until", *ENDED_ON, "", "", parse=parse_last_period, listed=False)
_ID = Column(
    "row_id", *ROW_ID, "", "", parse=lambda text, _: parse_row_id(text, "row_id"), listed=False
)
_TOWN = re.compile("(?:所[在属])?[乡镇街][乡镇街道、/（）()]*|town", re.I)
_BRACKET = re.compile(r"\((?:单位:?)?([^()]+)\)\W*$")
_SAME_NAME = ask_to_choose(
    "rows with a known name",
    "有的行与台账中已有的记录编号相同，或同名、同组织，但内容不同。如何处理？",
    "Some rows have the ID, or the name and organisation, of an existing row, but other values. "
    "What are they?",
    {
        "update": ("是同一条，用表格中填写的内容更新", "The same rows: update them"),
        "skip": ("是同一条，跳过", "The same rows: skip them"),
        "add": ("是另一条，新增", "Other rows: add them"),
    },
)


class RowImporter(RegisterImporter):
    """The importer for one job of one register."""

    batch_size = 200

    def __init__(self, register: Register, context: Context) -> None:
        super().__init__(context)
        self.register, self._store = register, context.store.custom_registers
        self.name, self.confidential = IMPORT_PREFIX + register["_id"], register["names_people"]
        self.key_name = "imports/registers" if context.store.data_keys.available else ""
        self._own = [column for column in shown_columns(register) if column["kind"] != "file"]
        ended = [_ENDED] if register["counting"] == "stock" else []
        self.columns = (*map(self._build_column, self._own), _OWNER, *ended, _ID)
        self._matcher = RowMatcher(register, cache(self._copies.with_successors), context)
        self._places_by_id: dict[str, Place] = {}
        self._home_id = organisation_id_of(self._copies.successor_path(register))
        self._room = MAX_ROWS - register["row_count"]

    def check_scope(self, organisation_id: str, by: Identity) -> str:
        """Return the path of an organisation for which the caller may import."""
        home = get_member(self.register, organisation_id, "organisation_id", self._context)
        check_can_enter(self.register, home["path"], by, "coordinator", self._context)
        return str(home["path"])

    def interpret(self, layouts: Sequence[Layout]) -> None:
        """Propose the only heading that resembles a missing column, and ask about other units."""
        for layout in layouts:
            for column in self._own:
                similar = [item for item in layout.headings_of("") if _resembles(item, column)]
                if len(similar) == 1 and not layout.headings_of(column["key"]):
                    layout.assign(similar[0], column["key"])
                is_owner = column["kind"] == "organisation" and column["name"] in _OWNER.also
                if is_owner and layout.headings_of(column["key"]):
                    layout.covered.add(_OWNER.name)
                if column["unit"]:
                    for heading in layout.headings_of(column["key"]):
                        _check_unit(layout, heading, column["unit"])
            for heading in layout.headings_of(""):
                if _TOWN.fullmatch(heading.name) and not layout.headings_of(_OWNER.name):
                    layout.assign(heading, _OWNER.name)

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        titles = (row.values.get(self.register["title_key"]) for row in rows)
        row_ids = (row.values[_ID.name] for row in rows)
        self._matcher.look_up(set(filter(None, titles)), set(filter(None, row_ids)))

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        [row] = rows
        stored = self._matcher.find_by_id(row.values[_ID.name])
        if stored:
            first_place = self._places_by_id.setdefault(stored["_id"], row.place)
            if first_place != row.place:
                raise errors.RegisterRowIdTwice(field=_ID.name, row=first_place)
            erased = [key for key in stored.get("_erased", ()) if not stored.get(key)]
            row = row._replace(values={**row.values, **dict.fromkeys(erased)})
        if not (values := self._resolve_all(row, job)):
            return None
        home = self._find_owner(row, job)
        line = self._read_line(values, home["_id"], row)
        staged = {"row": line.row, "revision": self.register["revision"], "line": row.reference}
        staged["owner"] = home["name"]
        # An id opens no row of an organisation that the upload is not for.
        if stored and self._copies.successor_path(stored).startswith(job["organisation_path"]):
            return self._compare_identified(line, stored, staged, row, job)
        return self._compare(line, staged, row, job)

    def _read_line(self, values: Document, organisation_id: str, row: ParsedRow) -> Line:
        register = self.register
        today = self._context.today
        people = linked_people(register, [values], self._context)
        names = {key: person["name"] for key, person in people.items()}
        record: Document = {**values, **derive(register, values, {}, names, today)}
        record |= {"_id": new_id(), "organisation_id": organisation_id, "status": "open"}
        if until := row.values.get(_ENDED.name):
            record["until"] = ending_day(register, record, until, today, _ENDED.name)
            record["status"] = "ended"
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
        values = rows[0].values
        texts = [
            values[item["key"]][:40] + item["unit"] for item in self._own if values[item["key"]]
        ]
        text = " · ".join([*texts[:8], entry.record["owner"]])
        return (f"更新：{text}", f"Update: {text}") if "updates" in entry.record else (text, text)

    def write(self, records: Sequence[Document], job: Document, session: ClientSession) -> None:
        register, added = self._store.get(self.register["_id"], session), list[Document]()
        homes = self._copies.organisations({item["row"]["organisation_id"] for item in records})
        common = {"register_id": register["_id"], "by": job["by"], HISTORY_LENGTH: 0}
        common["at"] = self._context.clock()
        for record in records:
            row, is_written = record["row"], record["revision"] == register["revision"]
            if is_written and "updates" in record:
                is_written = self._update(record, job, session)
            elif is_written := is_written and register["row_count"] + len(added) < MAX_ROWS:
                path = homes[row["organisation_id"]]["path"]
                added.append({**row, **common, "organisation_path": path})
            if not is_written:
                database = self._context.store.database
                jobs.record_outdated(database, job["_id"], f"#{record['line']}", session)
        if added:
            self._store.insert_rows(register, added, session)

    def _update(self, record: Document, job: Document, session: ClientSession) -> bool:
        rows = RegisterRows(self.register, self._context, session)
        row = record["row"]
        values = {item["key"]: row[item["key"]] for item in self._own if item["key"] in row}
        row_id = record["updates"]
        by = uploader_of(job)
        if record.get("moves"):
            values["organisation_id"] = row["organisation_id"]
        try:
            if record.get("reopens"):
                rows.apply(row_id, "reopen", {}, by=by)
            rows.edit(row_id, values, by=by)
            if row.get("until"):
                rows.apply(row_id, "end", {"day": row["until"]}, by=by)
        except Refusal:
            return False
        return True

    def _compare_identified(
        self, line: Line, stored: Document, staged: Document, row: ParsedRow, job: Document
    ) -> Entry | None:
        """Compare a line of an export with its row. Raises RegisterRowMayExist, RegisterFull."""
        has_same_end = line.row.get("until") in (None, stored.get("until"))
        is_equal = self._matcher.is_equal(line, stored) and self._matcher.is_at_home(line, stored)
        if stored["status"] == "void" or (is_equal and has_same_end):
            return self._repeat(stored, staged)
        return self._decide(line, [stored], staged, row, job)

    def _compare(self, line: Line, staged: Document, row: ParsedRow, job: Document) -> Entry | None:
        """Compare a line with the rows of its name. Raises RegisterRowMayExist, RegisterFull."""
        similar = self._matcher.list_similar(line)
        for stored in similar:
            is_same = self._matcher.is_equal(line, stored) or stored["_digests"][0] in line.digests
            if is_same and (stored["status"] != "open" or "until" not in line.row):
                return self._repeat(stored, staged)
        similar = [stored for stored in similar if stored["status"] == "open"]
        return self._decide(line, similar, staged, row, job)

    def _repeat(self, stored: Document, staged: Document) -> Entry:
        key = f"row {stored['_id']}"
        self._matcher.claim(stored)
        self._already_imported.add(key)
        return Entry([key], staged)

    def _decide(
        self, line: Line, similar: list[Document], staged: Document, row: ParsedRow, job: Document
    ) -> Entry | None:
        """Add the line or, if it resembles rows that it does not equal, do as the user answers."""
        choice = row.answers.get(_SAME_NAME.key) if similar else "add"
        if choice == "skip":
            return None
        if choice == "update" and len(similar) == 1:
            [stored] = similar
            self._matcher.claim(stored)
            update = {
                "updates": stored["_id"],
                "moves": not self._matcher.is_at_home(line, stored),
                "reopens": stored["status"] == "ended" and "until" in line.row,
            }
            return Entry([f"row {stored['_id']}"], staged | update)
        if choice != "add":
            field = self.register["title_key"] or self._own[0]["key"]
            raise errors.RegisterRowMayExist(field=field).asking(_SAME_NAME)
        entry = Entry(self._matcher.build_keys(line), staged)
        may_overflow = self.register["row_count"] + job["total"] > MAX_ROWS
        if not (may_overflow and self.known(entry.keys)):
            self._room -= 1
            if self._room < 0:
                raise errors.RegisterFull(limit=f"{MAX_ROWS:,}")
        return entry

    def _build_column(self, column: RegisterColumn) -> Column:
        heading, unit = heading_of(column), column["unit"]
        return Column(
            column["key"],
            heading,
            heading,
            "",
            "",
            parse=partial(self._parse, column),
            required=is_required(self.register, column),
            choices={
                text: (text, text, option_text(normalise_code(text))) for text in column["choices"]
            },
            also=(column["name"],),
            keeps_none=any(
                re.fullmatch("暂?无|没有|不适用|(?i:none|n/a)", c) for c in column["choices"]
            ),
            same_for_all=column["kind"] in ("choice", "counting_date"),
            unit=unit,
        )

    def _parse(self, column: RegisterColumn, text: str, formats: Sequence[str]) -> str:
        parse = parse_last_period if column["kind"] in DATES else text_up_to(MAX_TEXT)
        return clean_value(self.register, column, parse(text, formats), self._context.today)

    def _resolve_all(self, row: ParsedRow, job: Document) -> dict[str, str]:
        """Resolve the filled cells. The first refusal carries the questions about all of them."""
        values, refusals, questions = dict[str, str](), list[Refusal](), list[Question]()
        for column in (column for column in self._own if row.values[column["key"]]):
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
        key, text = column["key"], str(row.values[column["key"]])
        if column["kind"] == "organisation":
            return str(self._names_within(self._home_id).find(text, key)["_id"])
        try:
            is_person = column["kind"] == "volunteer"
            return self._find_volunteer_id(text, key, job) if is_person else text
        except (PersonNotFound, PersonUnclear) as error:
            raise error.asking(unknown_value(key, text, [], typed=True)) from None

    def _find_owner(self, row: ParsedRow, job: Document) -> Document:
        """Without an owner's column, a column of the register that is headed like one serves."""
        if _OWNER.name not in row.present:
            for column in shown_columns(self.register, "organisation"):
                if column["name"] in _OWNER.also and (text := row.values[column["key"]]):
                    return self._names_within(job["organisation_id"]).find(text, column["key"])
        return self._find_organisation(row, job)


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


def _resembles(heading: Heading, column: RegisterColumn) -> bool:
    names = (_BRACKET.sub("", normalise_heading(name)) for name in (heading.name, column["name"]))
    short, long = sorted((re.sub("时间|年月|年份", "日期", name) for name in names), key=len)
    return len(short) > 1 and short in long and not is_serial_heading(heading.name)


def _check_unit(layout: Layout, heading: Heading, unit: str) -> None:
    """Ask about a unit, such as 公顷, that the import's own reader of units does not know."""
    if split_unit(heading.label)[1]:
        return
    stated, key = _BRACKET.search(normalise_code(heading.label)), f"unit of {heading.name}"
    if (
        stated
        and number_in_own_unit(f"1{stated[1]}", unit) != 1
        and layout.answers.get(key) != unit
    ):
        options = [
            Option("不是，不导入此列", "No: leave the column out", Choices({heading.name: ""})),
            answer(key, unit, "是的", "Yes"),
        ]
        zh = f"“{heading.label}”列的数字是以“{unit}”为单位吗？"
        layout.ask(Question(key, zh, f"Are the numbers in “{heading.label}” in {unit}?", options))
