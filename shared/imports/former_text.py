"""Recognise the rows that were imported together with their struck, hidden or phonetic text.

Releases up to 0.7 read a struck 护河 before 探访 as 护河探访, and keys are built from such texts.
A file that has such a cell is therefore also validated as those releases read it. A line that is a
repeat in that reading keeps it, so every importer finds its stored record. All other lines are read
as they are seen.
"""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass, field

from shared.imports import jobs, uploads
from shared.imports.importer import REPEAT_QUESTION, Entry, Importer
from shared.imports.rows import Row, RowLocation
from shared.imports.validation import Group, ImportValidation
from shared.refusal import Refusal
from shared.storage.mongo import Document


@dataclass
class _Trial(ImportValidation):
    """A validation that only finds out which rows are repeats."""

    _entry_keys: dict[tuple[str, int, int], list[str]] = field(default_factory=dict)
    _undecided: set[tuple[str, int, int]] = field(default_factory=set)

    def may_repeat(self, row: Row) -> bool:
        """Check for a repeat, or for a row of which the uploader has yet to say if it is one."""
        is_known = not self.known.isdisjoint(self._entry_keys.get(row.key, ()))
        return is_known or row.key in self._undecided

    def _record(self, group: Group, entry: Entry | None) -> None:
        if entry:
            self._entry_keys.update((row.key, entry.keys) for row, _ in group)

    def _reject_row(self, row: Row, error: Refusal, headings: Sequence[str] = ()) -> None:
        super()._reject_row(row, error, headings)
        if any(question.key.startswith(REPEAT_QUESTION) for question in error.questions):
            self._undecided.add(row.key)


def restore_imported_rows(
    rows: Sequence[Row], importer: Importer, upload: uploads.Upload, job: Document
) -> list[Row]:
    """Return the rows, with the former reading of each line that was imported in that reading."""
    on_page = jobs.is_from_page(job)
    trial_importer = importer.renew()
    places = trial_importer.known_places(job)
    try:
        table = uploads.extract(
            trial_importer,
            upload,
            on_page,
            places,
            with_former_texts=True,
            has_default_organisation=jobs.has_default_organisation(job),
        )
    except Refusal:  # no release can have imported it
        return list(rows)
    lines = _group_by_line(rows)
    changed = {
        location: former
        for location, former in _group_by_line(table.rows).items()
        if location in lines and _list_texts(former) != _list_texts(lines[location])
    }
    if changed:
        # All rows take part, because importers count equal rows and join those of one record.
        trial = _Trial(trial_importer, job)
        trial.run(table.rows, progress=lambda done: None)
        for location, former in changed.items():
            if all(map(trial.may_repeat, former)):
                lines[location] = former
    return [row for line in lines.values() for row in line]


def _group_by_line(rows: Sequence[Row]) -> dict[RowLocation, list[Row]]:
    lines = defaultdict(list)
    for row in rows:
        lines[row.location].append(row)
    return lines


def _list_texts(rows: Sequence[Row]) -> list[object]:
    return [(row.cells, row.stated, row.section) for row in rows]
