"""The view model of the review page."""

from collections.abc import Iterable, Iterator, Mapping, Sequence
from heapq import nlargest
from itertools import pairwise
from typing import Any, NamedTuple
from urllib.parse import urlencode

from shared.imports.captions import CAPTIONS
from shared.imports.columns import Column
from shared.imports.masking import mask_ids
from shared.imports.review.model import (
    Caption,
    Overview,
    SheetColumn,
    SheetRow,
    SheetTable,
    count_pages,
)
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.repairs import Review
from shared.imports.units import size_of, unit_options
from shared.pages.words import t

_MAX_LIKELY, _MIN_SCORE = 4, 0.2
Options = list[tuple[str, str]]


class Position(NamedTuple):
    """The part of a review that a page shows. ``edit`` is the row that is open for editing."""

    table: int = 0
    page: int = 1
    only_problems: bool = False
    edit: int = 0

    @classmethod
    def read(cls, query: Mapping[str, str], overview: Overview) -> "Position":
        """Read a page's query. Without one, open the first table that needs attention."""

        def number(name: str, default: int) -> int:
            text = query.get(name, "")
            return int(text) if text.isdecimal() and len(text) < 9 else default

        tables = overview["tables"]
        first = min(
            range(len(tables)),
            key=lambda at: (not tables[at]["refused"], bool(tables[at]["problem"])),
        )
        index = min(number("table", first), len(tables) - 1)
        only_problems = query.get("show") == "problems" and tables[index]["refused"] > 0
        page = max(1, min(number("page", 1), count_pages(tables[index], only_problems)))
        return cls(index, page, only_problems, number("edit", 0))

    @property
    def query(self) -> str:
        parts = {"page": self.page, "show": "problems" * self.only_problems, "edit": self.edit}
        return urlencode({"table": self.table} | {k: v for k, v in parts.items() if v})


class CellView(NamedTuple):
    """A cell. ``value`` fills its input: nothing if masked. Without ``address`` it has no input."""

    name: str
    address: str
    text: str
    value: str
    note: str
    span: int
    is_wrong: bool
    classes: str


class RowView(NamedTuple):
    row: SheetRow
    cells: list[CellView]
    is_asked: bool
    """True if it only awaits an answer. Unless it is open, it shows no reason and no input."""
    is_open: bool


class ReviewView:
    """One page of a review. Questions are listed by their index, which names their form field."""

    def __init__(self, review: Review, position: Position) -> None:
        self.position, self.overview = position, review.require_overview()
        self.table = self.overview["tables"][position.table]
        self.pages = count_pages(self.table, position.only_problems)
        self.fields = {column.name: column for column in review.importer.columns}
        self.used = {column["field"] for column in self.table["columns"]}
        self._rows = review.rows(position.table, position.page, position.only_problems)
        self.rows = [*map(self._row_view, (*self.table["head"], *self._rows))]
        self.questions, self.groups = review.questions, group_questions(review.questions)
        self.proposals = [at for at, item in enumerate(self.questions) if item.get("is_proposal")]
        others = {*range(len(self.questions))}.difference(self.proposals, *self.groups.values())
        self.single = sorted(others)

    def query(self, **changes: Any) -> str:
        return self.position._replace(**{"edit": 0, **changes}).query

    def tabs(self) -> Iterator[tuple[str, str, bool, int]]:
        for index, table in enumerate(self.overview["tables"]):
            label = table["title"] + (
                t("（不导入）", " (not imported)") if table["problem"] else ""
            )
            yield f"?table={index}#sheet", label, table is self.table, table["refused"]

    def caption_menu(self, caption: Caption) -> tuple[str, Options]:
        """Return a caption's label, and the fields that it can state."""
        columns, own = self.fields.values(), caption["fields"]
        statable = (c for c in columns if c.name in own or not (c.unit or c.secret or c.repeats))
        return t(*CAPTIONS[caption["name"]]), _meanings(statable)

    def column_menu(self, column: SheetColumn) -> tuple[str, Options, Options]:
        """Return a column's label, its likely meanings and the others.

        The present meaning is likeliest. The rest rank by options, likeness of headings, and need.
        """
        at, columns = self.table["columns"].index(column), self.fields.values()
        pairs = {*map("".join, pairwise(column["name"][:20].lower()))}
        texts = {row["cells"][at] for row in self._rows}

        def score(item: Column) -> float:
            words = (word.casefold() for word in (item.zh, item.en, *item.also))
            likeness = max(sum(pair in word for pair in pairs) / len(word) for word in words)
            has_option = any(map(texts.intersection, item.choices.values()))
            is_missing = item.required and self.used.isdisjoint((item.name, *item.unless))
            return 3 * (item.name == column["field"]) + has_option + likeness + is_missing / 2

        best = nlargest(_MAX_LIKELY, columns, score)
        likely = _meanings(item for item in best if score(item) > _MIN_SCORE)
        others = [meaning for meaning in _meanings(columns) if meaning not in likely]
        ticks = (tick for at in self.proposals for tick in self.questions[at].get("ticks", ()))
        for tick in (tick for tick in ticks if tick["is_on"] and not column["field"]):
            if offered := self.fields.get(tick["on"].get("headings", {}).get(column["name"])):
                likely[0] = "", t(f"待确认：{offered.zh}", f"Proposed: {offered.en}")
        return f"{column['letter']} {mask_ids(column['name'])}: ", likely, others

    def units(self, column: SheetColumn) -> Options:
        """List the units. The one in effect keeps the file's spelling as its value."""
        native, current = self.fields[column["field"]].unit, column["unit"]
        size, units = size_of(current or native, native), unit_options(native)
        options = [(current if size_of(zh, native) == size else zh, t(zh, en)) for zh, en in units]
        return options if current in dict(options) else [(current, current or native), *options]

    def _row_view(self, row: SheetRow) -> RowView:
        is_asked = {problem["has_question"] for problem in row.get("problems", ())} == {True}
        is_open = row["number"] == self.position.edit
        cells = list_cells(self.table, row, marks_wrong=is_open or not is_asked)
        return RowView(row, cells, is_asked, is_open)


def _meanings(columns: Iterable[Column]) -> Options:
    return [("", t("不使用", "Not used")), *((c.name, t(c.zh, c.en)) for c in columns)]


def group_questions(questions: Sequence[OpenQuestion]) -> dict[tuple[str, str], list[int]]:
    """Return the indexes of the questions in each group of two or more."""
    groups: dict[tuple[str, str], list[int]] = {}
    for index, question in enumerate(questions):
        label = question.get("group")
        if label and question["options"] and not question.get("is_proposal"):
            groups.setdefault((label[0], label[1]), []).append(index)
    return {label: members for label, members in groups.items() if len(members) > 1}


def list_cells(table: SheetTable, row: SheetRow, *, marks_wrong: bool = True) -> list[CellView]:
    """List a row's cells. The input of a merged cell edits the cell that holds its value."""
    number, prefix = row["number"], f"{table['sheet']}!" * bool(table["sheet"])
    inherited = {cell["position"]: cell for cell in row.get("inherited", ())}
    problems = row.get("problems", ()) if marks_wrong else ()
    wrong = {position for problem in problems for position in problem["positions"]}
    ends = {span[0]: span[1] for span in row.get("spans", ())}
    last_position, covered_until = table["columns"][-1]["position"], -1
    if row["result"] == "title" and not any(row["cells"][1:]):
        ends[table["columns"][0]["position"]] = last_position
    cells = []
    for column, own_text in zip(table["columns"], row["cells"], strict=True):
        position, origin, text, note = column["position"], number, own_text, ""
        if position <= covered_until:
            continue
        end = min(ends.get(position, position), last_position)
        is_spanned = row["result"] in ("title", "header", "unread")
        covered_until, value = end if is_spanned else position, own_text
        if source := inherited.get(position):
            text, note = source["text"], t("同第 %d 行", "as in row %d") % source["row"]
            if source["is_merged"]:
                origin, value = source["row"] if text else 0, text
                note = t("与第 %d 行合并", "merged with row %d") % source["row"]
        is_edited = position in row.get("edited", ())
        styles = {"inherited": source, "edited": is_edited, "unused": not column["field"]}
        classes = ["wrong-cell"] * (position in wrong) + [name for name in styles if styles[name]]
        cells.append(
            CellView(
                name=f"cell_{number}_{position}",
                address=f"{prefix}{column['letter']}{origin}" if origin else "",
                text=text,
                value="" if position in row.get("masked", ()) else value,
                note=t("已修改", "edited") if is_edited else note,
                span=covered_until - position + 1,
                is_wrong=position in wrong,
                classes=" ".join(classes),
            )
        )
    return cells
