"""The view model of the review page."""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from heapq import nlargest
from itertools import pairwise
from typing import NamedTuple
from urllib.parse import urlencode

from shared.imports.captions import CAPTIONS
from shared.imports.choices import ABOVE, EACH, EMPTY, HEADER, KEEP, ONCE, SECTION, SKIP
from shared.imports.columns import Column
from shared.imports.review.masking import mask_ids
from shared.imports.review.model import (
    Caption,
    ListedChoice,
    Overview,
    SheetColumn,
    SheetRow,
    SheetTable,
    count_pages,
)
from shared.imports.review.open_questions import OpenQuestion
from shared.imports.review.repairs import Review
from shared.imports.units import size_of, unit_options
from shared.pages.words import Bilingual, t
from shared.web.problems import language

_MAX_QUESTIONS, _MAX_GROUP_MEMBERS, _MAX_CHOICES = 30, 200, 300
_MAX_LIKELY, _MIN_SCORE = 4, 0.2
_RESULTS = {
    "new": (Bilingual("新增", "New"), "success"),
    "repeated": (Bilingual("已有或重复", "Existing or repeated"), "info"),
    "skipped": (Bilingual("跳过", "Skipped"), "secondary"),
    "unread": (Bilingual("不导入", "Not imported"), "secondary"),
    "unchecked": (Bilingual("尚未检查", "Not checked"), "secondary"),
    "refused": (Bilingual("有误", "Error"), "danger"),
    "title": (Bilingual("标题", "Title"), "secondary"),
    "header": (Bilingual("表头", "Header"), "secondary"),
}
_ASKED = (Bilingual("待回答", "Awaiting an answer"), "warning")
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
    badge: tuple[Bilingual, str]
    is_open: bool
    is_waiting: bool
    """True for a closed row that only awaits an answer, and so shows no reason and no input."""
    edit_query: str
    actions: Options


class Select(NamedTuple):
    name: str
    label: str
    options: Options
    value: str
    others: Sequence[tuple[str, str]] = ()
    """Less likely options, listed apart."""


class ColumnView(NamedTuple):
    column: SheetColumn
    meaning: str
    selects: list[Select]


class QuestionGroup(NamedTuple):
    label: str
    size: int
    members: list[tuple[int, OpenQuestion]]


@dataclass
class ReviewView:
    position: Position
    table: SheetTable
    problem: str
    tabs: list[tuple[str, str, bool, int]]
    columns: list[ColumnView]
    captions: list[tuple[Caption, Select]]
    head: list[RowView]
    rows: list[RowView]
    pages: int
    questions: list[tuple[int, OpenQuestion]]
    proposals: list[tuple[int, OpenQuestion]]
    groups: list[QuestionGroup]
    question_count: int
    further_questions: int
    constants: list[tuple[Column, str]]
    choices: list[ListedChoice]
    choice_count: int

    def query(self, page: int = 1, only_problems: bool | None = None) -> str:
        only = self.position.only_problems if only_problems is None else only_problems
        return Position(self.position.table, page, only).query


def build_view(review: Review, position: Position) -> ReviewView:
    overview, columns = review.require_overview(), review.importer.columns
    table, questions = overview["tables"][position.table], review.questions
    groups = group_questions(questions)
    grouped = {index for members in groups.values() for index in members}
    proposals = {index: item for index, item in enumerate(questions) if item.get("is_proposal")}
    grouped.update(proposals)
    single = [(index, item) for index, item in enumerate(questions) if index not in grouped]
    fields = {column["field"] for column in table["columns"]}
    rows = review.rows(position.table, position.page, position.only_problems)
    problem = overview["problem"]
    return ReviewView(
        position=position,
        table=table,
        problem=t(problem["zh"], problem["en"]) if problem and not questions else "",
        tabs=[
            (f"?table={index}#sheet", _tab_label(item), item is table, item["refused"])
            for index, item in enumerate(overview["tables"])
        ],
        columns=[_column_view(column, table, columns, rows) for column in table["columns"]],
        captions=[
            (caption, _caption_select(index, caption, columns))
            for index, caption in enumerate(() if table["is_mapped"] else table["captions"])
        ],
        head=[_row_view(table, row, position) for row in table["head"]],
        rows=[_row_view(table, row, position) for row in rows],
        pages=count_pages(table, position.only_problems),
        questions=single[:_MAX_QUESTIONS],
        proposals=list(proposals.items()),
        groups=[
            QuestionGroup(
                t(*label), len(members), [(i, questions[i]) for i in members[:_MAX_GROUP_MEMBERS]]
            )
            for label, members in groups.items()
        ],
        question_count=len(proposals) + len(groups) + len(single),
        further_questions=len(single[_MAX_QUESTIONS:]),
        constants=[
            (column, overview["constants"].get(column.name, ""))
            for column in columns
            if column.same_for_all and column.name not in fields
        ],
        choices=overview["choices"][:_MAX_CHOICES],
        choice_count=len(overview["choices"]),
    )


def group_questions(questions: Sequence[OpenQuestion]) -> dict[tuple[str, str], list[int]]:
    """Return the indexes of the questions in each group of two or more."""
    groups: dict[tuple[str, str], list[int]] = {}
    for index, question in enumerate(questions):
        if (
            (label := question.get("group"))
            and question["options"]
            and not question.get("is_proposal")
        ):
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
        styles = {"wrong-cell": position in wrong, "inherited": source, "edited": is_edited}
        classes = [
            name for name, is_on in (styles | {"unused": not column["field"]}).items() if is_on
        ]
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


def _tab_label(table: SheetTable) -> str:
    return table["title"] + (t("（不导入）", " (not imported)") if table["problem"] else "")


def _row_view(table: SheetTable, row: SheetRow, position: Position) -> RowView:
    is_asked = {problem["has_question"] for problem in row.get("problems", ())} == {True}
    is_open = row["number"] == position.edit
    actions = [
        ("", t("自动判断", "Automatic")),
        (SKIP, t("跳过此行", "Skip this row")),
        (KEEP, t("导入此行", "Keep this row")),
        (SECTION, t("作为小标题", "Section title")),
        (HEADER, t("作为表头", "Header row")),
    ]
    if row["result"] in ("title", "header"):
        actions = [action for action in actions if action[0] in ("", HEADER, row.get("choice"))]
    is_waiting = is_asked and not is_open
    return RowView(
        row,
        list_cells(table, row, marks_wrong=not is_waiting),
        _ASKED if is_asked else _RESULTS[row["result"]],
        is_open,
        is_waiting,
        position._replace(edit=row["number"]).query,
        actions if is_open else [],
    )


def _meanings(columns: Sequence[Column]) -> Options:
    return [("", t("不使用", "Not used")), *((c.name, t(c.zh, c.en)) for c in columns)]


def _caption_select(index: int, caption: Caption, columns: Sequence[Column]) -> Select:
    statable = [c for c in columns if not (c.unit or c.secret or c.repeats)]
    value = next(iter(caption["fields"]), "")
    statable += [c for c in columns if c.name == value and c not in statable]
    return Select(f"caption_{index}", t(*CAPTIONS[caption["name"]]), _meanings(statable), value)


def _find_likely(
    column: SheetColumn, table: SheetTable, columns: Sequence[Column], rows: Sequence[SheetRow]
) -> list[Column]:
    """Rank the meanings: the present one, then by options, likeness of headings, and need."""
    at, pairs = (
        table["columns"].index(column),
        {*map("".join, pairwise(column["name"][:20].lower()))},
    )
    texts, used = {row["cells"][at] for row in rows}, {item["field"] for item in table["columns"]}

    def score(item: Column) -> float:
        words = (word.casefold() for word in (item.zh, item.en, *item.also))
        likeness = max(sum(pair in word for pair in pairs) / len(word) for word in words)
        has_option = any(map(texts.intersection, item.choices.values()))
        is_missing = item.required and used.isdisjoint((item.name, *item.unless))
        return 3 * (item.name == column["field"]) + has_option + likeness + is_missing / 2

    return [item for item in nlargest(_MAX_LIKELY, columns, score) if score(item) > _MIN_SCORE]


def _column_view(
    column: SheetColumn, table: SheetTable, columns: Sequence[Column], rows: Sequence[SheetRow]
) -> ColumnView:
    index, subject = column["index"], f"{column['letter']} {mask_ids(column['name'])}"
    target = next((item for item in columns if item.name == column["field"]), None)
    selects: list[Select] = []

    def add(name: str, label: str, options: Options, value: str) -> None:
        selects.append(Select(f"{name}_{index}", f"{subject}: {label}", options, value))

    if column["name"] and not table["is_mapped"]:
        likely = _meanings(_find_likely(column, table, columns, rows))
        add("column", t("含义", "meaning"), likely, column["field"])
        selects[0] = selects[0]._replace(others=[m for m in _meanings(columns) if m not in likely])
    if target and target.unit:
        add("unit", t("单位", "unit"), _unit_options(target.unit, column["unit"]), column["unit"])
    if column["merged"]:
        once, each = t("合并：计一次", "Merged: once"), t("合并：每行都计", "Merged: each row")
        add(
            "merged",
            t("合并单元格", "merged cells"),
            [(ONCE, once), (EACH, each)],
            column["merged"],
        )
    if target and (column["blanks"] or column["has_blanks"]):
        options = [
            (ABOVE, t("空白即同上", "Blank: as above")),
            (EMPTY, t("空白即未填", "Blank: empty")),
        ]
        unset = [("", t("空白：自动", "Blank: auto"))] * (not column["blanks"])
        add("blanks", t("空白单元格", "blank cells"), unset + options, column["blanks"])
    meaning = dict(_meanings(columns))[column["field"]]
    return ColumnView(column, "" if column["name"] and not table["is_mapped"] else meaning, selects)


def _unit_options(native: str, current: str) -> Options:
    """List the units. The one in effect has the value ``current``, however the file spells it."""
    size = size_of(current or native, native)
    options = [
        (current if size_of(zh, native) == size else zh, zh if language() == "zh" else en)
        for zh, en in unit_options(native)
    ]
    return options if current in dict(options) else [(current, current or native), *options]
