"""Validate the rows of an import and classify them as new, already imported or invalid.

Parsed rows are collected into groups, the rows of one record; by default each row is alone. The
importer turns a group into an entry: the record, and the keys that identify it. An entry counts as
``repeated`` if one of its keys is already stored (``known``). One invalid row makes its whole group
``refused``. The optional ``recorder`` receives each row's result for the review page.
"""

import time
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from functools import cached_property
from typing import cast

import bson
from bson.raw_bson import RawBSONDocument

from shared.imports.columns import CellMissing, Column
from shared.imports.importer import Entry, Importer, ParsedRow
from shared.imports.masking import mask_joined_cells, mask_secret
from shared.imports.parsing import RowParser
from shared.imports.review.model import RowProblem, Text
from shared.imports.review.open_questions import OpenQuestions
from shared.imports.review.recorder import ReviewRecorder
from shared.imports.review.sheet import error_text, masked_text
from shared.imports.rows import Row, RowLocation, mask_long_numbers
from shared.observability.logs import logger
from shared.refusal import Conflict, Invalid, Refusal
from shared.storage.mongo import Document

MAX_PROBLEMS = 20_000
BATCH_SIZE = 200
_TIME_SLICE_SECONDS = 0.01
_MAX_JOB_BYTES = 14_000_000  # the file and its errors share one MongoDB document


class SameAgain(Conflict):
    zh = "与{row:zh}是同一条记录。"
    en = "This row duplicates row {row}."


class OthersWrong(Conflict):
    zh = "此行与{row:zh}属于同一条记录，请先改正那一行的错误。"
    en = "Row {row} of the same record has an error."


class NearlyEmpty(Invalid):
    zh = "该行只有一个单元格有内容。如为标题或备注，可忽略。"
    en = "Only one cell is filled in. Ignore this if the row is a heading or a note."


class Impossible(Invalid):
    zh = "此行有数字或日期过大或过小，请核对。"
    en = "A number or date in this row is out of range. Check it."


_FILTERED = masked_text("不符合对照文件的筛选条件", "filtered out by the mapping file")
_EMPTY = masked_text("没有可导入的内容", "nothing to import")

Group = list[tuple[Row, ParsedRow]]


@dataclass
class ImportValidation:
    """The validation state of one import. Call ``run``, then ``outcome``.

    A row's ``key`` is its sheet, its number, and its position among the people of that line.
    """

    importer: Importer
    job: Document
    recorder: ReviewRecorder | None = None
    entries: list[Entry] = field(default_factory=list)
    problems: list[Document] = field(default_factory=list)
    refused: dict[tuple[str, int, int], bool] = field(default_factory=dict)
    """For each refused row, whether it only awaits answers."""
    questions: OpenQuestions = field(default_factory=OpenQuestions)
    known: set[str] = field(default_factory=set)
    repeated: int = 0
    skipped: int = 0
    _groups: dict[str, Group] = field(default_factory=dict)
    _sheets: dict[str, None] = field(default_factory=dict)
    """The sheets in file order."""
    _row_by_key: dict[str, RowLocation] = field(default_factory=dict)
    _reported: dict[tuple[str, int, int], set[str]] = field(default_factory=dict)
    """The fields and messages of the errors in each row that awaits the importer's ``check``."""
    _done: int = 0
    _next_yield: float = 0
    _problem_bytes: int = 0

    def run(self, rows: list[Row], progress: Callable[[int], object]) -> None:
        """Validate the rows, emptying the list so that a long file is not held twice.

        ``progress`` is called with the number of processed rows after each batch of groups.
        """
        rows.reverse()
        while rows:
            self._read(rows.pop())
            # With grouping, any later row may join a group, so the whole file is read first.
            if not self._group_of and len(self._groups) == BATCH_SIZE:
                self._build_entries(progress)
        self._build_entries(progress)
        entries = self.entries
        self.known = self.importer.known(list(self._row_by_key))
        self.entries = [entry for entry in entries if self.known.isdisjoint(entry.keys)]
        self.repeated = sum(entry.rows for entry in entries) - sum(e.rows for e in self.entries)
        if name := self.importer.write_order:
            self.entries.sort(key=lambda entry: entry.record[name])

    @cached_property
    def _parser(self) -> RowParser:
        return RowParser(self.importer.columns, is_reviewed=bool(self.recorder))

    @cached_property
    def _group_of(self) -> Callable[[ParsedRow], object] | None:
        if name := self.importer.group_by:
            return getattr(self.importer, "group_of", lambda row: row.values[name])
        return getattr(self.importer, "group_of", None)

    def _yield_if_due(self) -> None:
        """Let other green threads run now and then. Yielding at every row would starve this one."""
        if time.monotonic() > self._next_yield:
            time.sleep(0)
            self._next_yield = time.monotonic() + _TIME_SLICE_SECONDS

    def _read(self, row: Row) -> None:
        """Parse one row."""
        self._yield_if_due()
        field_map = row.field_map
        self._sheets.setdefault(row.sheet)
        if not field_map.includes_row(row.cells):
            self.skipped += 1
            self._done += 1
            if self.recorder:
                self.recorder.add_result(row, "skipped", _FILTERED)
            return
        parsed, problems = self._parser.parse(row)
        # A lone cell with several errors is probably a note. It gets one error instead, and
        # removing it from ``_reported`` keeps the importer's ``check`` from adding more.
        is_note = len(problems) > 1 and row.nearly_empty()
        if is_note:
            questions = (question for error, _ in row.doubts for question in error.questions)
            self._reject_row(row, NearlyEmpty().asking(*questions))
            self._reported.pop(row.key, None)
        else:
            for error, headings in problems:
                self._reject_row(row, error, headings)
        group = self._group_of(parsed) if self._group_of else None
        key = f"row {row.key}" if group is None else f"of {group}"
        self._groups.setdefault(key, []).append((row, parsed))

    def _build_entries(self, progress: Callable[[int], object]) -> None:
        """Build the records of the groups read so far."""
        groups = list(self._groups.values())
        self._groups = {}
        for start in range(0, len(groups), BATCH_SIZE):
            batch = groups[start : start + BATCH_SIZE]
            self.importer.look_up([parsed for group in batch for _, parsed in group])
            for group in batch:
                self._build_entry(group)
                self._record_settled(group)
            self._done += sum(map(len, batch))
            progress(self._done)

    def _build_entry(self, group: Group) -> None:
        """Append the group's record to ``entries``, or reject all of the group's rows."""
        self._yield_if_due()
        if not any(row.key in self.refused for row, _ in group):
            try:
                entry = self._accept(group)
            except Refusal as error:
                self._reject_row(group[0][0], error)
            except (ArithmeticError, ValueError) as overflow:
                logger().warning("row beyond all bounds", reason=overflow)
                self._reject_row(group[0][0], Impossible())
            else:
                self._record(group, entry)
                return
        invalid_row = next(row for row, _ in group if row.key in self.refused)
        for row, parsed in group:
            if row.key in self.refused:
                self._report_further_problems(row, parsed)
            else:
                self._reject_row(row, OthersWrong(row=invalid_row.location))
            self._reported.pop(row.key, None)

    def _accept(self, group: Group) -> Entry | None:
        entry = self.importer.entry([parsed for _, parsed in group], self.job)
        if entry is None:
            self.skipped += len(group)
            return None
        for duplicate in filter(self._row_by_key.__contains__, entry.keys):
            raise SameAgain(row=self._row_by_key[duplicate])
        self._row_by_key |= dict.fromkeys(entry.keys, group[0][0].location)
        self.entries.append(_encode(entry) if self.importer.is_final(entry) else entry)
        return entry

    def _record(self, group: Group, entry: Entry | None) -> None:
        if not self.recorder:
            return
        first = group[0][0]
        rows = [parsed for _, parsed in group]
        text = _mask_description(*self.importer.describe(entry, rows), group) if entry else _EMPTY
        for row, _ in group:
            self.recorder.add_result(
                row, "new" if entry else "skipped", text, entry.keys if entry else ()
            )
            if entry and self.importer.is_update(entry):
                self.recorder.add_update(row)
            # Only the first row describes the record. This text is for the rows after it.
            if entry and len(group) > 1:
                location = first.location
                text = masked_text(f"与{location:zh}是同一记录", f"Same record as row {location}")

    def _record_settled(self, group: Group) -> None:
        for row, parsed in group:
            if self.recorder and parsed.settled:
                self.recorder.add_settled(row, parsed.settled)

    def _report_further_problems(self, row: Row, parsed: ParsedRow) -> None:
        """Add what the importer's ``check`` finds in fields that have no error yet."""
        if (reported := self._reported.get(row.key)) is None:
            return
        for error in self.importer.check(parsed, self.job):
            if reported.isdisjoint((error.field or "", str(error))):
                self._reject_row(row, error)

    def outcome(self) -> Document:
        """Return the counts and errors to store in the job document."""
        order = {sheet: index for index, sheet in enumerate(self._sheets)}
        self.problems.sort(key=lambda problem: (order[problem.get("sheet", "")], problem["row"]))
        return {
            **({"summary": summary} if (summary := self.importer.summary()) else {}),
            "accepted": sum(entry.rows for entry in self.entries),
            "repeated": self.repeated,
            "skipped": self.skipped,
            "refused": len(self.refused),
            "awaiting": sum(self.refused.values()),
            "problems": self.problems,
        }

    def _reject_row(self, row: Row, error: Refusal, headings: Sequence[str] = ()) -> None:
        """Report an error at the cells of ``headings``, or else at those of its field."""
        is_asked = self.questions.add(error.questions, row)
        # A row only awaits answers if every one of its errors has a question.
        self.refused[row.key] = is_asked and self.refused.get(row.key, True)
        self._reported.setdefault(row.key, set()).update(filter(None, (error.field, str(error))))
        column = self._column((error.field or "").replace(".", "_"))
        headings = headings or (row.field_map.names(column.name) if column else [])
        if column and column.repeats:
            headings = [heading for heading in headings if row.cells[heading]]
        cell = ", ".join(map(row.address, headings))
        text = error_text(error)
        if self.recorder:
            positions = [row.field_map.headings[heading].position for heading in headings]
            shown = _name_missing(column) if column and type(error) is CellMissing else text
            problem = RowProblem(**shown, cell=cell, positions=positions, has_question=is_asked)
            self.recorder.add_result(row, "refused", problem)
            if is_asked:
                for question in error.questions:
                    self.recorder.add_doubt(row, question.key, headings)
        if not self._has_room_for_problem():
            return
        title = ", ".join(headings)
        if not title:  # the file has no column for the field
            title = column.zh if column else error.field or ""
        value = self._quote_cells(row, headings, column)
        stored: Document = {"row": row.number, "column": title, "value": value, **text}
        if row.sheet:
            stored["sheet"] = row.sheet
        stored["cell"] = cell
        self.problems.append(stored)
        self._problem_bytes += len(bson.encode(stored))

    def _has_room_for_problem(self) -> bool:
        """Check that the job's document, which also holds the file, can list another error."""
        room = _MAX_JOB_BYTES - len(self.job.get("file", b"")) - len(self.job.get("mapping") or b"")
        return len(self.problems) < MAX_PROBLEMS and self._problem_bytes <= room

    def _quote_cells(self, row: Row, headings: Sequence[str], column: Column | None) -> str:
        """Return the rejected text for the error report, without confidential or secret values."""
        if self.importer.confidential:
            return ""
        value = " ".join(row.cells[heading] for heading in headings)[:80]
        if column and column.secret:
            value = mask_secret(value)
        return mask_long_numbers(value)

    def _column(self, name: str) -> Column | None:
        """Find the column of an error by name, or by prefix: "guardian" matches guardian_name."""
        columns = [c for c in self.importer.columns if name and c.name.startswith(name)]
        return min(columns, key=lambda column: column.name != name, default=None)


def _encode(entry: Entry) -> Entry:
    """Encode the record as BSON. Kept as many small objects, it would enlarge the heap for good."""
    return entry._replace(record=cast(Document, RawBSONDocument(bson.encode(entry.record))))


def _name_missing(column: Column) -> Text:
    return {"zh": f"请填写“{column.zh}”。", "en": f"“{column.en}” is required."}


def _mask_description(zh: str, en: str, group: Sequence[tuple[Row, ParsedRow]]) -> Text:
    """Mask a record's description. Its values may come from a caption as well as from a cell."""
    cells = [
        str(value)
        for row, parsed in group
        for value in (*row.cells.values(), *parsed.values.values())
    ]
    return {"zh": mask_joined_cells(zh, cells), "en": mask_joined_cells(en, cells)}
