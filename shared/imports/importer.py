"""The interface that a service implements to import records from tables.

For one file, ``interpret`` first corrects which column holds which field. ``look_up`` and ``entry``
then turn parsed rows into entries, and ``known`` finds those that are stored already. Unless it is
a dry run, ``write`` finally stores the others, one batch per transaction. After a crash, that may
be done by another instance, so an entry must hold all that ``write`` needs.
"""

from abc import ABC, abstractmethod
from collections.abc import Callable, Collection, Iterable, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import TYPE_CHECKING, Any, NamedTuple

from pymongo.client_session import ClientSession

from shared.imports.columns import Column
from shared.imports.layout import Heading, Layout
from shared.imports.organisations import KnownPlaces
from shared.imports.questions import Labels, Question, Words, ask_to_choose
from shared.imports.rows import ALONE, RowLocation, Share
from shared.refusal import Refusal
from shared.spreadsheets.sheets import MAX_ROWS
from shared.storage.mongo import Document

if TYPE_CHECKING:
    from shared.imports.undo.reverser import Reverser


class Part(NamedTuple):
    """The value in one of the columns of a field that ``repeats``."""

    field: str
    heading: Heading
    value: Any


class ParsedRow(NamedTuple):
    """A parsed row: its number in the file and its values by column name (None if empty)."""

    number: int
    values: Mapping[str, Any]
    sheet: str = ""
    present: Collection[str] = ()
    """The columns that the row's sheet has."""
    parts: Sequence[Part] = ()
    inherited: Mapping[str, int] = MappingProxyType({})
    """By field, the row from which a merged cell, 同上 or a blank has its value.

    The value is None for a merged amount that counts in that row only.
    """
    captioned: Collection[str] = ()
    """The fields whose values come from a sheet's name or a title, and not from the row's cells."""
    section: str = ""
    """The section titles above the row."""
    answers: Mapping[str, str] = MappingProxyType({})
    """The user's answers, by the key of their question."""
    findings: object = None
    """Whatever the importer's ``interpret`` stored in the ``findings`` of the row's table."""
    share: Share = ALONE
    """The row's position among those made from one line, as when a cell lists several names."""
    home: str = ""
    """The id of the organisation that the title names, once the user has accepted it."""
    has_left_out_text: bool = False
    masked: Mapping[str, str] = MappingProxyType({})
    """By field, a number such as 138****8000 that was left out of ``values``."""
    settled: list[Question] | None = None
    """The questions that the row need not ask, with which the review lets the user change it.

    An importer appends to it. It is None unless the file is checked for a review.
    """

    @property
    def reference(self) -> str:
        """The row's name in the ``rows`` of a mapping, and in the keys of questions about it."""
        return self.location.reference

    @property
    def location(self) -> RowLocation:
        return RowLocation(self.sheet, self.number)

    def choose(
        self, error: Refusal, key: str, wording: Words, labels: Labels, group: Words | None = None
    ) -> str:
        """Return the user's answer, or raise ``error`` with the question."""
        if key in self.answers and self.answers[key] in labels:
            return self.answers[key]
        raise error.asking(ask_to_choose(key, *wording, labels)._replace(group=group)) from None


class Entry(NamedTuple):
    """A record built from one or more rows. ``keys`` identify it across repeated imports."""

    keys: list[str]
    record: Document
    rows: int = 1


class Importer(ABC):
    """A service's import columns and its logic for building and storing records, for one job.

    An optional method ``group_of(row)`` replaces ``group_by``. It is called for each row in file
    order, also for an invalid one, and returns the key of its record, or None if it stands alone.
    """

    name: str
    columns: Sequence[Column]
    group_by: str | None = None
    """The column in which the rows of one record have the same value."""
    write_order = ""
    """The field by which records are sorted, if they are not written in file order."""
    people_from: Sequence[str] = ()
    """The importers that may have created people from the same file, by name.

    Their jobs are listed in this job's ``same_file_jobs``. They must use the same ``seal``.
    """
    confidential = False
    """Whether the job must quote no cells, and opens only for its uploader."""
    max_rows = MAX_ROWS
    fixed_questions: Sequence[Question] = ()
    """The questions that are the same for all files. They word the answers in a mapping file."""

    def interpret(self, layouts: Sequence[Layout]) -> None:  # noqa: B027  optional
        """Correct the meanings of columns; see ``Layout``. Keep no state and read no records."""

    def known_places(self, job: Document) -> KnownPlaces | None:
        """Return the organisations to look for in titles and unused columns."""
        return None

    def look_up(self, rows: Sequence[ParsedRow]) -> None:  # noqa: B027  optional
        """Load in advance what a batch of rows needs. Invalid cells are None."""

    @abstractmethod
    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Build the rows' record, or None to skip them. Raises a Refusal that names a column."""

    def check(self, row: ParsedRow, job: Document) -> Iterator[Refusal]:
        """Yield further problems of a refused row, so that all show at once; see ``failures``."""
        return iter(())

    def describe(self, entry: Entry, rows: Sequence[ParsedRow]) -> tuple[str, str]:
        """Word the entry just built as one line in Chinese and English, without an ID number."""
        values = (rows[0].values[column.name] for column in self.columns if not column.secret)
        text = " · ".join(str(value) for value in values if isinstance(value, str | int | float))
        return text[:200], text[:200]

    def is_update(self, entry: Entry) -> bool:
        """Return whether the entry adds to a stored record, which the review then says."""
        return False

    def is_final(self, entry: Entry) -> bool:
        """Return whether no later row can change the record, so that it can be held encoded."""
        return False

    def combine(self, entries: Iterable[Entry]) -> Iterable[Entry]:
        """Join valid entries that are cheaper to stage and write as one."""
        return entries

    def summary(self) -> Mapping[str, Any]:
        """Return the totals and warnings of the entries built so far, to be stored in the job."""
        return {}

    def list_chosen(self) -> Sequence[tuple[str, str]]:
        """Return whom the user chose for rows, to be stored in the job; see chosen_people.py."""
        return ()

    @abstractmethod
    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys that belong to records already stored."""

    @abstractmethod
    def write(self, records: Sequence[Any], job: Document, session: ClientSession) -> None:
        """Store the entries' records and their events."""

    def reversers(self) -> Sequence["Reverser"]:
        """Return the undo of each kind of change that ``write`` notes in its ``ChangeLog``."""
        return ()

    def seal(self, data: bytes, job_id: str) -> bytes:
        """Prepare an uploaded file for storage. An importer of personal data must encrypt it."""
        return data

    def unseal(self, data: bytes, job_id: str) -> bytes:
        """Restore the original bytes of a stored file."""
        return data


def failures(*checks: Callable[[], object]) -> Iterator[Refusal]:
    """Run independent checks, and yield the error of each that fails."""
    for check in checks:
        try:
            check()
        except Refusal as error:
            yield error
