"""Judge whether a stored amount came from the list that is being imported, or ask the user."""

import re
from collections import Counter

from services.volunteers.imports.earlier_hours.domain import (
    YEAR,
)
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.store import EarlierHours, StoredRow
from shared.imports.importer import ParsedRow
from shared.parsing.date_forms import HALF_YEAR
from shared.parsing.date_words import YEAR_IN_TEXT
from shared.refusal import Invalid
from shared.storage.mongo import Document

SAME = "same"
DIFFERENT = "different"
# A period in a file's name. Matches "时长2019.xlsx", "三月.xlsx" (March); not "时长(2).xlsx".
_PERIOD_IN_NAME = re.compile(
    rf"{YEAR_IN_TEXT.pattern}|[\d一二三四五六七八九十]+(?:月|季)|{HALF_YEAR}"
)


class MayBeImported(Invalid):
    zh = "这一行的时长可能以前已导入过。请选择是同一批时长，还是另外的时长。"
    en = (
        "This row's hours may have been imported before. Say whether they are the same hours or "
        "additional ones."
    )


class EarlierImports:
    """The other imports, as compared with the file of one job."""

    def __init__(self, repository: EarlierHours, job: Document) -> None:
        self._repository = repository
        self._job = job
        self._names: dict[str, tuple[str, str]] = {}
        self._contained: dict[str, bool] = {}
        self.confirmed_ids: set[str] = set()
        """The imports of which the user has said that they have the same hours."""

    def is_same_file(self, stored: StoredRow, row: ParsedRow) -> bool:
        """Judge whether a stored amount came from an earlier upload of the list being read.

        For example, 10 hours in 2019 from 上半年.xlsx (first half-year) are not the 10 hours in
        下半年.xlsx (second half-year).
        """
        caption = findings_of(row).caption
        stored_name, _ = self._name_of(stored.import_id)
        stored_periods = set(_PERIOD_IN_NAME.findall(stored_name))
        own_periods = set(_PERIOD_IN_NAME.findall(self._job["file_name"]))
        is_other_name = bool(stored_periods and own_periods) and stored_periods != own_periods
        is_other_caption = bool(stored.captions) and caption not in stored.captions
        if not stored.period:
            return not (is_other_name or is_other_caption) and self._repeats_undated(stored, row)
        if len(stored.period) != YEAR or stored.title:
            return True  # a month or an activity identifies the amount well enough
        both_have_captions = bool(caption) and "" not in stored.captions
        if is_other_caption and both_have_captions:
            return False
        # A period that is not four characters long, as a year is, names a part of a year.
        names_other_part_of_year = any(len(text) != YEAR for text in stored_periods ^ own_periods)
        return not (is_other_name and names_other_part_of_year)

    def _repeats_undated(self, stored: StoredRow, row: ParsedRow) -> bool:
        """Check that this file has every undated amount of the earlier import, except balances."""
        workbook = findings_of(row).workbook
        if workbook and stored.import_id not in self._contained:
            undated = self._repository.undated_rows(stored.import_id)
            contents = Counter(minutes for title, minutes in undated if not BALANCE.search(title))
            self._contained[stored.import_id] = all(
                workbook.contents["", minutes] >= count for minutes, count in contents.items()
            )
        return self._contained.get(stored.import_id, True)

    def is_identical_file(self, stored: StoredRow) -> bool:
        """Check for an upload of the very same file. ``is_same_file`` also accepts edited ones."""
        return stored.import_id in self._job.get("same_file_jobs", ())

    def is_named_alike(self, stored: StoredRow, row: ParsedRow) -> bool:
        is_same_name: bool = self._name_of(stored.import_id)[0] == self._job["file_name"]
        return is_same_name or findings_of(row).caption in filter(None, stored.captions)

    def is_confirmed_same(self, stored: StoredRow, row: ParsedRow) -> bool:
        """Return the user's answer for an import and a sheet. Raises MayBeImported to ask."""
        key = f"repeats {stored.import_id}" + f" in {row.sheet}" * bool(row.sheet)
        name, source = self._name_of(stored.import_id)
        labels = {
            SAME: ("是同一批时长，不再导入", "The same hours: leave these rows out"),
            DIFFERENT: ("是另外的时长，一并导入", "Other hours: import them too"),
        }
        zh = (
            f"这些行与此前从“{name}”（{source}）导入的时长相符，或只有小时数不同。是同一批时长吗？"
            "如要以本表为准，请先驳回或冲销那次导入。"
        )
        en = (
            f"These rows match hours imported from “{name}” ({source}), or differ in length. "
            "Are they the same? To replace those, reject or reverse that import first."
        )
        group = "都是已导入的时长", "All of these were imported before"
        is_same = row.choose(MayBeImported(field="name"), key, (zh, en), labels, group) == SAME
        if is_same:
            self.confirmed_ids.add(stored.import_id)
        return is_same

    def _name_of(self, import_id: str) -> tuple[str, str]:
        """Return an import's file name and source, unless it belongs to another office."""
        if import_id not in self._names:
            self._names[import_id] = "…", ""
            if record := self._repository.find(import_id):
                upper, lower = sorted((record["organisation_path"], self._job["organisation_path"]))
                name = record["file_name"] if lower.startswith(upper) else "…"
                self._names[import_id] = name, record["source"]
        return self._names[import_id]
