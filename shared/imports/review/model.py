"""The stored parts of a review. Their texts are masked, except names that choices refer to."""

from typing import Literal, NotRequired, TypedDict

PAGE_SIZE = 50
OVERVIEW, QUESTIONS = "overview", "questions"

Result = Literal["title", "header", "unread", "unchecked", "new", "repeated", "skipped", "refused"]


class Text(TypedDict):
    zh: str
    en: str


class RowProblem(Text):
    cell: str
    positions: list[int]
    has_question: bool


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
    unused: NotRequired[list[str]]
    problem: Text | None


def page_name(table: int, page: int, only_problems: bool = False) -> str:
    return f"{'problems' if only_problems else 'rows'} {table} {page}"


def count_pages(table: SheetTable, only_problems: bool) -> int:
    return max(1, -(-(table["refused"] if only_problems else table["lines"]) // PAGE_SIZE))
