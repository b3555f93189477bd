"""The stored parts of a review. Their texts are masked, except names that choices refer to.

Each part is stored under a name, so that a page loads only what it shows:

    overview    an ``Overview``: the tables, their columns, and the user's choices
    questions   a list of ``OpenQuestion`` (open_questions.py)
    statuses    for each table, a letter for each line (statuses.py)
    concerns    a ``Concern`` for each subject: a question, or a yes-or-no part of one
    rows 0 2    the ``SheetRow`` list of the first table's second page
    settled 1   the second ``PAGE_SIZE`` of the settled questions, which rows refer to by number
"""

from typing import Literal, NotRequired, TypedDict

from shared.imports.review.open_questions import OpenQuestion

PAGE_SIZE = 50
OVERVIEW = "overview"
QUESTIONS = "questions"
STATUSES = "statuses"
CONCERNS = "concerns"

Result = Literal["title", "header", "unread", "unchecked", "new", "repeated", "skipped", "refused"]


class Text(TypedDict):
    zh: str
    en: str


class RowProblem(Text):
    cell: str
    positions: list[int]
    has_question: bool


class Doubt(TypedDict):
    """The cells of a row that are asked about. ``subject`` is a question's key or a tick's."""

    subject: str
    positions: list[int]


class Concern(TypedDict):
    """The rows that one subject is about: their count, a few names, and where they start."""

    rows: int
    names: list[str]
    table: int
    page: int
    first_row: NotRequired[int]


class FilterValue(TypedDict):
    """A value of an unused column, as the ``counted`` of a mapping names it."""

    value: str
    count: int
    is_kept: bool


class Inherited(TypedDict):
    """A cell that has its value from a row above. A merged total counts only in that row."""

    position: int
    row: int
    text: str
    is_merged: bool


class SheetRow(TypedDict):
    """A line of the sheet. ``cells`` follow the table's ``columns``."""

    number: int
    cells: list[str]
    result: Result
    text: NotRequired[Text]
    """The resulting record, or why the line is not read."""
    problems: NotRequired[list[RowProblem]]
    doubts: NotRequired[list[Doubt]]
    is_update: NotRequired[bool]
    settled: NotRequired[list[int]]
    """The numbers of the questions with which to change whom the row was taken for."""
    inherited: NotRequired[list[Inherited]]
    masked: NotRequired[list[int]]
    edited: NotRequired[list[int]]
    spans: NotRequired[list[list[int]]]
    """The first and last position of each range that is merged across columns."""
    choice: NotRequired[str]


class SheetColumn(TypedDict):
    """A column. ``index`` counts the distinct headings of the file; ``name`` is "" without one."""

    name: str
    index: int
    position: int
    letter: str
    field: str
    unit: str
    blanks: str
    has_blanks: bool
    merged: str
    is_hidden: bool


class Caption(TypedDict):
    """A sheet's name, its title or its section titles, and the fields that they state."""

    name: str
    text: str
    fields: list[str]
    values: list[str]


class SheetTable(TypedDict):
    key: str
    """The table's name in the ``sheets`` of a mapping."""
    title: str
    sheet: str
    label: str
    columns: list[SheetColumn]
    captions: list[Caption]
    head: list[SheetRow]
    lines: int
    refused: int
    problem: Text | None
    is_skipped: bool
    is_mapped: bool


class ListedChoice(Text):
    path: list[str]


class Overview(TypedDict):
    tables: list[SheetTable]
    choices: list[ListedChoice]
    constants: dict[str, str]
    defaults: NotRequired[list[Text]]
    settled: NotRequired[list[OpenQuestion]]
    unused: NotRequired[list[str]]
    prose: NotRequired[list[str]]
    filters: NotRequired[dict[str, list[FilterValue]]]
    problem: Text | None


def page_name(table: int, page: int) -> str:
    return f"rows {table} {page}"


def settled_name(number: int) -> str:
    """Name the part that holds a row's settled question."""
    return f"settled {number // PAGE_SIZE}"


def tick_subject(question_key: str, number: int) -> str:
    return f"{question_key} #{number}"


def count_pages(table: SheetTable, only_problems: bool) -> int:
    return pages_for(table["refused"] if only_problems else table["lines"])


def pages_for(lines: int) -> int:
    return max(1, -(-lines // PAGE_SIZE))
