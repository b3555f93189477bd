"""One table of an uploaded file, and what each of its columns and lines is taken to mean.

line of the sheet         in FoundTable    in Layout
2025年服务时长            above            stated: the year 2025
姓名 | 时长               header           fields: 姓名 is "name", 时长 is "hours"
王芳 | 2                  below            data
合计 (total) | 2          below            skipped
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from shared.imports.captions import SECTION_TITLE, SHEET_NAME, TITLE
from shared.imports.choices import Choices
from shared.imports.masking import mask_ids
from shared.imports.questions import Question, Tick, Words
from shared.refusal import Invalid
from shared.spreadsheets import Line, Merge
from shared.spreadsheets.columns import column_name
from shared.spreadsheets.sheets import Annotation, ColouredCell

Reason = tuple[str, str]
"""The reason for skipping rows, in Chinese and English."""


class Heading(NamedTuple):
    """A column. ``name`` is unique in its table; ``parts`` are its header lines, from the top."""

    name: str
    position: int
    parts: tuple[str, ...]

    @property
    def letter(self) -> str:
        return column_name(self.position)

    @property
    def label(self) -> str:
        """The whole heading, for messages."""
        return mask_ids(" / ".join(self.parts) or self.name)[:100]

    def text_in(self, line: Line) -> str:
        return line.cells[self.position] if self.position < len(line.cells) else ""


class Statement(NamedTuple):
    """A value for all rows, such as the year in a title."""

    caption: str
    """SHEET_NAME or TITLE, or "" if the value is the uploader's answer or comes from a note."""
    text: str
    unconfirmed: str = ""
    """The source's text if it is only a month, which may be when the list was made instead."""


class FilteredRow(NamedTuple):
    """A row that the uploader left out because it has this ``value`` under this ``heading``."""

    heading: str
    value: str
    cells: Mapping[str, str]


@dataclass
class FoundTable:
    """The lines of a table as the file has them. A sheet may have several tables."""

    sheet_name: str
    sheet: str
    """The sheet's name in cell addresses. It is empty if the file has only one sheet."""
    label: str
    """The table's name in messages about rows: ``sheet``, or "2019年 (A:C)" beside another."""
    above: list[Line]
    header: list[Line]
    below: list[Line]
    """The lines under the header. A merged value stands only in its first cell."""
    headings: list[Heading]
    merges: Sequence[Merge]
    hidden_columns: frozenset[int]
    annotations: Sequence[Annotation]
    """The comments and strikes in the table's lines, also those of a table beside it."""
    coloured: Sequence[ColouredCell]
    floating_texts: Sequence[str]
    titles_across: list[str] = field(default_factory=list)
    """If tables stand side by side, the texts above all of them."""

    @property
    def key(self) -> str:
        """The table's name in the ``sheets`` of a mapping, such as 汇总!A3."""
        return f"{self.sheet_name}!{self.headings[0].letter}{self.header[0].number}"

    @property
    def title(self) -> str:
        """The table's name in a question, such as 汇总 (A3:F20)."""
        first = self.headings[0].letter
        last = self.headings[-1].letter
        cells = f"{first}{self.header[0].number}:{last}{(self.below or self.header)[-1].number}"
        name = self.sheet or max(self.titles, key=len, default=self.sheet_name)
        return f"{mask_ids(name)[:20]} ({cells})"

    @property
    def titles(self) -> list[str]:
        """The texts above the header."""
        return [text for line in self.above for text in line.cells if text]

    def address(self, number: int, position: int) -> str:
        """Return a cell's name in the ``cells`` of a mapping: C7, or 2019年!C7."""
        cell = f"{column_name(position)}{number}"
        return f"{self.sheet}!{cell}" if self.sheet else cell

    def reference(self, number: int) -> str:
        """Return a row's name in the ``rows`` of a mapping: 7, or 2019年!7."""
        return f"{self.label}!{number}" if self.label else str(number)

    def merges_in(self, heading: Heading) -> list[Merge]:
        """List the ranges of a column that span several lines under the header."""
        header_end = self.header[-1].number
        return [
            merge
            for merge in self.merges
            if merge.left == heading.position and header_end < merge.top < merge.bottom
        ]


@dataclass(kw_only=True)
class Layout(FoundTable):
    """A table with what the readers have concluded about it, which each reader adds to in place.

    An importer's ``interpret`` receives it with ``fields`` guessed from the headings, and corrects
    those with ``assign`` and ``ask``. Columns are keyed by ``Heading.name``, and lines by number.
    """

    # How the file is read.
    choices: Choices
    is_verbatim: bool = False
    """True for an export of Kindhours, in which every line is a record."""
    is_mapped: bool = False
    """True if the ``fields`` of a mapping file decide the meanings, and not the headings."""
    register_name: str = ""
    """The name of the office's own register that receives the rows, if one does."""

    # What the columns mean.
    fields: dict[str, str] = field(default_factory=dict)
    """The field of each column that is used: {"姓名": "name"}."""
    consulted: dict[str, str] = field(default_factory=dict)
    """The meaning of each column without a field whose texts the importer reads by itself."""
    units: dict[str, str] = field(default_factory=dict)
    """The unit of each column that states one: {"时长": "分钟"}. Set after ``interpret``."""
    merged_amounts: dict[str, str] = field(default_factory=dict)
    """Whether a column's amount that is merged over several rows counts "once" or in "each"."""
    blanks: dict[str, str] = field(default_factory=dict)
    """Whether a column's blank cell repeats the one "above" or is "empty"."""

    # What the lines under the header are.
    data: list[Line] = field(default_factory=list)
    """The lines that are records."""
    possible_titles: set[int] = field(default_factory=set)
    """The records that may be a title or a note instead."""
    possible_totals: set[int] = field(default_factory=set)
    skipped: dict[int, Reason] = field(default_factory=dict)
    sections: dict[int, str] = field(default_factory=dict)
    """The skipped lines that are section titles, such as 一、青禾村, with their texts."""
    filtered_rows: list[FilteredRow] = field(default_factory=list)

    # What the titles say about the rows.
    stated: dict[str, list[Statement]] = field(default_factory=dict)
    """By field, what the sheet's name and title state. Differing statements become a question."""
    section_fields: set[str] = field(default_factory=set)
    """The fields that section titles state."""
    title_organisation_id: str = ""
    """The organisation that the title names."""
    accepted_organisation_id: str = ""
    """The same, once the uploader has accepted it for the rows that name none."""

    # What the uploader is asked or told.
    problem: Invalid | None = None
    """Why the table is not read, such as missing columns."""
    questions: list[Question] = field(default_factory=list)
    """The questions that hold up the file."""
    proposals: list[Question] = field(default_factory=list)
    """The guesses that are already applied, and only need confirming."""
    offers: list[Tick] = field(default_factory=list)
    """The checkboxes for smaller guesses, which the review shows together."""
    needs_no_proposal: set[str] = field(default_factory=set)
    """The columns and fields whose meaning is certain, or is asked about in another way."""
    needs_proposal: set[str] = field(default_factory=set)
    """The columns whose meaning is to be confirmed although the import knows their headings."""
    column_wordings: dict[str, Words] = field(default_factory=dict)
    """How to word a column's proposed meaning, where {} stands for the usual wording."""
    assumptions: dict[str, Words] = field(default_factory=dict)
    """The defaults that were applied without asking, worded for the review."""
    settled: list[Question] = field(default_factory=list)
    """The readings that the review states beside the result. Their options are alternatives."""

    # What an importer's ``interpret`` leaves for the rows.
    findings: Any = None
    """Any object of the importer's own, which each row carries as ``ParsedRow.findings``."""
    split_row: Callable[[Any], Iterable[Any]] | None = None
    """A function that turns a ``Row`` with several records into a ``Row`` for each."""

    @property
    def captions(self) -> dict[str, list[str]]:
        sections = list(self.sections.values())
        return {SHEET_NAME: [self.sheet_name], TITLE: self.titles, SECTION_TITLE: sections}

    @property
    def notes(self) -> list[str]:
        """The texts of the visible lines under the header that are not records."""
        lines = (line for line in self.below if line.number in self.skipped and not line.hidden)
        return [text for line in lines for text in line.cells if text]

    @property
    def answers(self) -> Mapping[str, str]:
        return self.choices.answers

    @property
    def open_questions(self) -> list[Question]:
        return [*self.questions, *(self.problem.questions if self.problem else ())]

    @property
    def is_person_in_question(self) -> bool:
        """Whether it is still asked which column names the person to import."""
        keys = (question.key for question in self.open_questions)
        return any(key.startswith(("missing name", "person of ")) for key in keys)

    @property
    def headings_in_question(self) -> set[str]:
        """The columns that the likeliest answers to the open questions would settle."""
        likeliest = (question.options[0] for question in self.open_questions if question.options)
        return {name for option in likeliest for name in option.choices.headings}

    def headings_of(self, *field_names: str) -> list[Heading]:
        """List the columns that have one of these fields, or with "" those that are unused."""
        return [item for item in self.headings if self.fields.get(item.name, "") in field_names]

    def texts(self, heading: Heading) -> list[str]:
        """Return a column's own text in each record."""
        return [heading.text_in(line) for line in self.data]

    def sample(self, heading: Heading) -> Line | None:
        """Return the first record in which a column is filled."""
        return next(filter(heading.text_in, self.data), None)

    def meaning_of(self, heading: Heading) -> str:
        """Return the field that the uploader is shown for a column, or "" if it is unused."""
        return self.fields.get(heading.name) or self.consulted.get(heading.name, "")

    def is_chosen(self, heading: Heading) -> bool:
        """Check whether the uploader has chosen a column's meaning."""
        return heading.name in self.choices.headings

    def assign(self, heading: Heading, field_name: str) -> None:
        """Give a column a field, or "" for none, unless the uploader has chosen its meaning."""
        if self.is_chosen(heading):
            return
        self.fields.pop(heading.name, None)
        if field_name:
            self.fields[heading.name] = field_name

    def ask(self, question: Question) -> None:
        self.questions.append(question)

    def propose(self, question: Question) -> None:
        """Have a guess confirmed that is already applied, and is the question's first option."""
        self.proposals.append(question)

    def assume(self, key: str, value: str, wording: Words) -> None:
        """Answer a question for the uploader unless she has, and say so among the defaults."""
        self.choices = Choices(answers={key: value}) | self.choices
        self.assumptions[key] = wording

    def copy(self) -> "Layout":
        """Copy what reading changes. The lines themselves are shared."""
        parts: dict[str, Any] = {
            name: value.copy() if isinstance(value, list | dict | set) else value
            for name, value in vars(self).items()
        }
        parts["stated"] = deepcopy(self.stated)
        return Layout(**parts)


Interpret = Callable[[Sequence[Layout]], None]
