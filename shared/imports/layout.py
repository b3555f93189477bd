"""One table of an uploaded file, and what each of its columns and lines is taken to mean.

Take a sheet with the title 2025年服务时长, the header 姓名 | 时长, and the lines 王芳 | 2 and
合计 | 2.

The title is in ``above`` and the last two lines are in ``below``. Of those, 王芳's is in ``data``
and the total in ``skipped``. ``fields`` gives each heading its field, and ``stated`` may hold the
year from the title.
"""

from collections.abc import Callable, Iterable, Mapping, Sequence
from copy import deepcopy
from dataclasses import dataclass, field
from typing import Any, NamedTuple

from shared.imports.captions import SECTION_TITLE, SHEET_NAME, TITLE
from shared.imports.choices import Choices
from shared.imports.masking import mask_ids
from shared.imports.questions import Question, Tick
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
    """A value for all rows, from the caption SHEET_NAME or TITLE."""

    caption: str
    text: str
    unconfirmed: str = ""
    """Its source, if that is a lone month under the title, which may only date the list itself."""


@dataclass
class Layout:
    """A sheet has one table, or several below or beside each other.

    An importer's ``interpret`` receives the layouts with ``fields`` proposed from the headings,
    where several columns may still have one field. It corrects them with ``assign`` and ``ask``,
    and may edit ``stated``, ``section_fields``, ``merged_amounts`` and ``blanks``.
    """

    sheet_name: str
    sheet: str
    """The name used in cell addresses: empty if the file has one sheet."""
    label: str
    """The name used for rows: ``sheet``, followed by the columns if tables stand side by side."""
    above: list[Line]
    header: list[Line]
    below: list[Line]
    """The lines under the header. A merged value stands only in its first cell."""
    headings: list[Heading]
    merges: Sequence[Merge]
    hidden_columns: frozenset[int]
    choices: Choices
    annotations: Sequence[Annotation] = ()
    """The comments and strikes in the table's lines, also those of a table beside it."""
    coloured: Sequence[ColouredCell] = ()
    floating_texts: Sequence[str] = ()
    fields: dict[str, str] = field(default_factory=dict)
    """The field of each column that is used, by heading name."""
    units: dict[str, str] = field(default_factory=dict)
    """The unit of each amount column that states one, by heading name. Set after ``interpret``."""
    stated: dict[str, list[Statement]] = field(default_factory=dict)
    """By field, what the sheet's name and title state. Differing statements become a question."""
    section_fields: set[str] = field(default_factory=set)
    """The fields that section titles state."""
    merged_amounts: dict[str, str] = field(default_factory=dict)
    """By heading name, whether an amount merged over several rows counts "once" or in "each"."""
    blanks: dict[str, str] = field(default_factory=dict)
    """By heading name, whether a blank cell repeats the one "above" or is "empty"."""
    data: list[Line] = field(default_factory=list)
    """The lines that are records."""
    skipped: dict[int, Reason] = field(default_factory=dict)
    """The other lines under the header, by number."""
    sections: dict[int, str] = field(default_factory=dict)
    """The section titles among those."""
    doubtful: set[int] = field(default_factory=set)
    """Lines of ``data`` that may be a title or a note."""
    possible_totals: set[int] = field(default_factory=set)
    """Lines of ``data`` that may be a total."""
    questions: list[Question] = field(default_factory=list)
    problem: Invalid | None = None
    """Why the table is not read, such as missing columns."""
    is_verbatim: bool = False
    """True for an export of Kindhours, in which every line is a record."""
    is_mapped: bool = False
    """True if the ``fields`` of a mapping file decide the meanings, and not the headings."""
    is_on_page: bool = False
    """True if every proposal will be answered, so that a likely guess need not be a question."""
    stores_remarks_unread: bool = False
    """True if a column of remarks is asked about even if it has a field, as in a register."""
    title_place: str = ""
    """The id of the organisation that the title names, even if the uploader has not accepted it."""
    home: str = ""
    """That id once it is accepted, and otherwise empty."""
    findings: Any = None
    """Anything that ``interpret`` wants the table's rows to carry, as ``ParsedRow.findings``."""
    split_row: Callable[[Any], Iterable[Any]] | None = None
    """Turns a ``Row`` that holds several records into a ``Row`` for each, with its ``share``."""
    proposals: list[Question] = field(default_factory=list)
    offers: list[Tick] = field(default_factory=list)
    """Readings that join the proposed meanings, but apply only once they are accepted."""
    covered: set[str] = field(default_factory=set)
    """The headings and fields that ``proposals`` are about, and that need no other."""
    uncertain: set[str] = field(default_factory=set)
    """The headings whose meaning is proposed even if they are declared."""
    readings: dict[str, Reason] = field(default_factory=dict)
    """By heading name, how a proposal words the column's ``sample``. {} is the usual wording."""
    uncounted: list[tuple[str, str, Mapping[str, str]]] = field(default_factory=list)
    """The heading, value and cells of each row that is left out for that value."""
    assumed: dict[str, Reason] = field(default_factory=dict)
    """The readings that need no question, worded for the review's defaults."""
    titles_across: list[str] = field(default_factory=list)
    """If tables stand side by side, the texts above all of them."""

    @property
    def key(self) -> str:
        """The table's name in the ``sheets`` of a mapping: its sheet and its first header cell."""
        return f"{self.sheet_name}!{self.headings[0].letter}{self.header[0].number}"

    @property
    def title(self) -> str:
        """The table's name among several in a sheet: its title or sheet, and its range."""
        first = self.headings[0].letter
        last = self.headings[-1].letter
        cells = f"{first}{self.header[0].number}:{last}{(self.below or self.header)[-1].number}"
        name = self.sheet or max(self.titles, key=len, default=self.sheet_name)
        return f"{mask_ids(name)[:20]} ({cells})"

    @property
    def titles(self) -> list[str]:
        """The texts above the header."""
        return [text for line in self.above for text in line.cells if text]

    @property
    def captions(self) -> dict[str, list[str]]:
        sections = list(self.sections.values())
        return {SHEET_NAME: [self.sheet_name], TITLE: self.titles, SECTION_TITLE: sections}

    @property
    def open_titles(self) -> list[str]:
        """The titles, unless the user has chosen what they mean."""
        return [] if TITLE in self.choices.headings else self.titles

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
    def awaits_person(self) -> bool:
        """Whether it is still asked whom a row is about, and so whose its details are."""
        return any(q.key.startswith(("missing name", "person of ")) for q in self.open_questions)

    @property
    def disputed(self) -> set[str]:
        """The headings that the likeliest answers to the open questions would settle."""
        return {n for q in self.open_questions for o in q.options[:1] for n in o.choices.headings}

    def headings_of(self, *field_names: str) -> list[Heading]:
        """List the columns that have one of these fields, or with "" those that are unused."""
        return [item for item in self.headings if self.fields.get(item.name, "") in field_names]

    def texts(self, heading: Heading) -> list[str]:
        """Return a column's own text in each line of ``data``."""
        return [heading.text_in(line) for line in self.data]

    def merges_in(self, heading: Heading) -> list[Merge]:
        """List the ranges of a column that span several lines under the header."""
        first = self.header[-1].number
        return [
            merge
            for merge in self.merges
            if merge.left == heading.position and first < merge.top < merge.bottom
        ]

    def copy(self) -> "Layout":
        """Copy what reading changes. The lines themselves are shared."""
        parts = {n: v.copy() for n, v in vars(self).items() if isinstance(v, list | dict | set)}
        return Layout(**{**vars(self), **parts, "stated": deepcopy(self.stated)})

    def is_chosen(self, heading: Heading) -> bool:
        return heading.name in self.choices.headings

    def assign(self, heading: Heading, field_name: str) -> None:
        """Give a column a field, or "" for none, unless the user has chosen its meaning."""
        if self.is_chosen(heading):
            return
        self.fields.pop(heading.name, None)
        if field_name:
            self.fields[heading.name] = field_name

    def ask(self, question: Question) -> None:
        self.questions.append(question)

    def propose(self, question: Question, covers: Iterable[str] = ()) -> None:
        """Have a reading confirmed that is already applied, and is the question's first option."""
        self.proposals.append(question)
        self.covered.update(covers)

    def assume(self, key: str, value: str, wording: Reason) -> None:
        """Answer a question that has only one answer, and say so among the defaults."""
        # The right side wins, so an answer that the uploader gave is kept.
        self.choices = Choices(answers={key: value}) | self.choices
        self.assumed[key] = wording

    def sample(self, heading: Heading) -> Line | None:
        """Return the first record in which a column is filled."""
        return next(filter(heading.text_in, self.data), None)

    def address(self, number: int, position: int) -> str:
        """Return a cell's address, as in the ``cells`` of a mapping."""
        return f"{self.sheet}!" * bool(self.sheet) + f"{column_name(position)}{number}"

    def reference(self, number: int) -> str:
        """Return a row's name in the ``rows`` of a mapping."""
        return f"{self.label}!" * bool(self.label) + str(number)


Interpret = Callable[[Sequence[Layout]], None]
