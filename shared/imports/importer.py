"""The interface that a service implements to import records from tables."""

from collections.abc import Callable, Collection, Iterator, Mapping, Sequence
from types import MappingProxyType
from typing import Any, NamedTuple, Protocol, runtime_checkable

from pymongo.client_session import ClientSession

from shared.imports.columns import Column
from shared.imports.layout import Heading, Interpret
from shared.imports.rows import ALONE, Share
from shared.refusal import Refusal
from shared.spreadsheets.sheets import MAX_ROWS
from shared.storage.mongo import Document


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
    """The fields whose values come from a caption. A row's own cells are better evidence."""
    section: str = ""
    """The section titles above the row."""
    answers: Mapping[str, str] = MappingProxyType({})
    """The user's answers, by the key of their question."""
    findings: object = None
    """The ``findings`` of the row's table."""
    share: Share = ALONE

    @property
    def reference(self) -> str:
        """The row's name in the ``rows`` of a mapping, and in the keys of questions about it."""
        return f"{self.sheet}!{self.number}" if self.sheet else str(self.number)


class Entry(NamedTuple):
    """A record built from one or more rows. ``keys`` identify it across repeated imports."""

    keys: list[str]
    record: Document
    rows: int = 1


class Importer(Protocol):
    """A service's import columns and its logic for building and storing records.

    Rows with the same value in the column ``group_by`` belong to one record. Records are written in
    file order, or sorted by the field that an optional ``write_order`` names.

    An optional ``people_from`` lists the importers that may have created the people of the same
    file, and that seal files alike. Their jobs are then listed in the job's ``same_file_jobs``.

    An importer may also have these methods:

    - ``interpret(layouts)`` corrects the meanings of columns before rows are built. See ``Layout``.
      It also runs in web processes, so it keeps no state and reads no records.
    - ``group_of(row)`` replaces ``group_by``. It is called for each row in file order, also for an
      invalid one, and returns the key of the row's record, or None if the row stands alone.
    - ``describe(entry, rows)`` returns the resulting record as one line, in Chinese and English,
      for the review page. It is called right after ``entry``, and must not include an ID number.
    - ``check(row, job)`` yields further problems of a row that is refused, so that all show at
      once; see ``failures``. Invalid cells are None, and ``look_up`` then receives such rows too.
    """

    @property
    def name(self) -> str: ...

    @property
    def columns(self) -> Sequence[Column]: ...

    @property
    def group_by(self) -> str | None: ...

    def look_up(self, rows: Sequence[ParsedRow]) -> None:
        """Prefetch the data needed to build the entries for these rows."""

    def entry(self, rows: Sequence[ParsedRow], job: Document) -> Entry | None:
        """Build the rows' record, or None to skip them. Raises a Refusal that names a column."""

    def known(self, keys: Sequence[str]) -> set[str]:
        """Return the keys that belong to records already stored."""

    def write(self, records: Sequence[Any], job: Document, session: ClientSession) -> None:
        """Store the entries' records and their events."""

    def seal(self, data: bytes, job_id: str) -> bytes:
        """Prepare an uploaded file for storage, encrypting it if it holds personal data."""

    def unseal(self, data: bytes, job_id: str) -> bytes:
        """Restore the original bytes of a stored file."""


@runtime_checkable
class SummarisingImporter(Protocol):
    """An importer that adds its own totals and warnings to the job."""

    def summary(self) -> Mapping[str, Any]:
        """Summarise the entries built so far."""


def failures(*checks: Callable[[], object]) -> Iterator[Refusal]:
    """Run independent checks, and yield the error of each that fails."""
    for check in checks:
        try:
            check()
        except Refusal as error:
            yield error


def row_limit(importer: Importer) -> int:
    """Return the most rows per file. An importer of small records may declare ``max_rows``."""
    return getattr(importer, "max_rows", MAX_ROWS)


def interpreter_of(importer: Importer) -> Interpret | None:
    return getattr(importer, "interpret", None)


def is_confidential(importer: Importer) -> bool:
    """Return whether the job must quote no cells, as every coordinator above can open it."""
    return getattr(importer, "confidential", False)
