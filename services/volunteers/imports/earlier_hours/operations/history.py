"""Decide whether an amount is new to a volunteer, was imported before, or needs a question.

Amounts are compared by their keys (amount_keys.py). Two identical rows therefore both count, while
a second upload adds nothing, however the file was sorted or saved. An equal key is proof only for
an amount with a day or a record ID. Others are questioned if they come from another file. Times of
day, where both have them, tell equal amounts apart.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from itertools import chain, count
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import (
    DAY,
    MONTH,
    Amount,
    EarlierRow,
    Periods,
    Spans,
)
from services.volunteers.imports.earlier_hours.operations.amount_keys import build_row, hash_content
from services.volunteers.imports.earlier_hours.operations.earlier_imports import (
    EarlierImports,
    MayBeImported,
)
from services.volunteers.imports.earlier_hours.operations.former_readings import list_former_titles
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.operations.reading.times_of_day import (
    read_times_of_day,
)
from services.volunteers.imports.earlier_hours.operations.restatements import Restatements
from services.volunteers.imports.earlier_hours.store import StoredRow
from shared.imports.importer import ParsedRow
from shared.refusal import Invalid

_BALANCES = "balances"
_EXCESS = "excess"
_WHOLE = "whole"


class RecordIdRepeated(Invalid):
    zh = "记录编号和内容都与前面某一行相同。"
    en = "An earlier row has the same record ID and content."


class NewRow(NamedTuple):
    stored: EarlierRow
    is_identical: bool
    """True if the file has the same amount for this profile in an earlier row."""
    is_shared: bool
    """True if it has it for a profile merged with this one. The ledger counts it once."""


class Selection(NamedTuple):
    """A row's amounts, compared with the imported ones."""

    new: list[NewRow]
    repeated: list[StoredRow]
    """The approved rows that equal one of the amounts."""
    repeated_minutes: int


class _Candidate(NamedTuple):
    """An amount of this file whose key is not among the approved ones."""

    amount: Amount
    content: str
    """The hash of its period, activity, minutes and record ID."""
    position: int
    """Its number among the volunteer's amounts with this content, in all files."""
    occurrence: int
    """Its number among the profile's amounts with this content, in this file."""
    spans: Spans

    @property
    def key(self) -> str:
        return f"{self.content}.{self.position}"


class History:
    """One volunteer's stored hours, and their amounts so far in this file."""

    def __init__(
        self,
        recorded: Mapping[str, Sequence[str]],
        stored: Sequence[StoredRow],
        imports: EarlierImports,
    ) -> None:
        self._imports = imports
        self._stored = stored
        self._approved = [row for row in stored if row.is_approved]
        self.attendance_ids = recorded
        """The ids of her recorded service, by day."""
        # The periods with recorded service, with approved imports, and with rows in this file.
        self.recorded = Periods(recorded)
        self.imported = Periods(row.period for row in self._approved)
        self.listed = Periods()
        self.untimed = Periods(row.period for row in self._approved if not row.spans)
        """The periods of the approved amounts that have no times."""
        self.minutes: Counter[str] = Counter()
        """The file's new minutes by period."""
        self.counts: Counter[str] = Counter()
        """The file's number of amounts by profile."""
        self._occurrences: dict[str, Counter[str]] = defaultdict(Counter)  # by profile and content
        self._by_content: dict[str, list[StoredRow]] = defaultdict(list)
        self._credited: dict[str, list[StoredRow]] = defaultdict(list)  # by key
        for row in self._approved:
            self._credited[row.key].append(row)
        # By profile and content, once an amount has times: the spans at each position in this file.
        self._timed: dict[tuple[str, str], dict[int, Spans]] = {}
        self._timed_contents = {row.content for row in stored if row.spans}
        self._pending_keys = {row.key for row in stored if not row.is_approved}
        self._splits: dict[tuple[str, str], tuple[list[StoredRow], list[StoredRow]]] = {}
        for row in sorted(stored, key=lambda row: row.position):
            self._by_content[row.content].append(row)
        self._has_left_out_text = False  # in any of the volunteer's rows so far
        self._restatements = Restatements(stored, self._by_content, imports)

    def select_new(
        self, amounts: Sequence[Amount], row: ParsedRow, profile_id: str, source: str
    ) -> Selection:
        """Find the amounts of a row that are not imported yet. Raises Invalid.

        Call it once per row, because it counts the identical amounts that it has seen.
        """
        self.counts[profile_id] += len(amounts)
        seen = self._occurrences[profile_id]
        reference = row.values["reference"]
        new = []
        repeated: list[StoredRow] = []
        repeated_minutes = 0
        for amount, spans in zip(amounts, read_times_of_day(amounts, row), strict=True):
            content = self._content_of(amount, row, seen)
            if reference and seen[content]:
                raise RecordIdRepeated(field="reference")
            seen[content] += 1
            if self._is_timed(content, spans, profile_id):
                position = self._find_timed_position(content, spans, profile_id)
            else:
                position = self._find_position(amount, content, seen[content], row)
            candidate = _Candidate(amount, content, position, seen[content], spans)
            if position and candidate.key not in self._credited:
                new.append(candidate)
            else:
                repeated += self._credited.get(candidate.key, ())
                repeated_minutes += amount.minutes
        self._has_left_out_text |= row.has_left_out_text
        if self._has_left_out_text:
            was_imported = self._restatements.was_read_with_left_out_text
            new = [item for item in new if not was_imported(item.amount, row, seen)]
        if self._stored:
            new = [item for item in new if not self._restatements.has_other_hours(item.amount, row)]
            if new and not reference:
                new = self._drop_imported_in_other_form(new, amounts, row, seen)
        return Selection(self._build_rows(new, row, profile_id, source), repeated, repeated_minutes)

    def _build_rows(
        self, new: Sequence[_Candidate], row: ParsedRow, profile_id: str, source: str
    ) -> list[NewRow]:
        merged_profiles = [counts for key, counts in self._occurrences.items() if key != profile_id]
        rows = []
        for item in new:
            amount = item.amount
            stored = build_row(amount, item.key, source)
            if item.spans:
                stored["spans"] = item.spans
            if amount.is_balance:
                stored["minutes"] = self._net_balance(amount, row)
            if stored["minutes"]:
                is_identical = item.occurrence > 1
                is_shared = any(other[item.content] >= item.occurrence for other in merged_profiles)
                rows.append(NewRow(stored, is_identical, is_shared))
        return rows

    def has_hours_in(self, period: str) -> bool:
        """Check for recorded service or approved amounts within a period."""
        is_imported = any(row.period.startswith(period) for row in self._approved)
        return is_imported or self.recorded.overlaps(period)

    def _drop_imported_in_other_form(
        self, new: list[_Candidate], amounts: Sequence[Amount], row: ParsedRow, seen: Counter[str]
    ) -> list[_Candidate]:
        """Drop the amounts that were imported under another key, for example as a year's total."""
        # Approval leaves out what a pending import brings first.
        pending = [item for item in new if item.key in self._pending_keys]
        is_whole_row = len(new) == len(amounts) and not pending
        if is_whole_row and self._restatements.was_read_otherwise(amounts, row):
            return []
        new = [item for item in new if not self._restatements.is_total_or_detail(item.amount, row)]
        return [
            item
            for item in new
            if item in pending or not self._restatements.is_reread(item.amount, row, seen)
        ]

    def _content_of(self, amount: Amount, row: ParsedRow, seen: Counter[str]) -> str:
        """Return an amount's hash, or the hash under which another reading of it was imported."""
        reference = row.values["reference"]

        def is_imported(content: str) -> bool:
            return len(self._by_content.get(content, ())) > seen[content]

        content = hash_content(amount, reference)
        if not self._stored or is_imported(content):
            return content
        for title in list_former_titles(amount, row):
            former = hash_content(amount._replace(title=title), reference)
            if is_imported(former):
                return former
        if "month" in row.captioned and len(amount.period) == MONTH:
            # The month may have been read without the title's year.
            undated = amount._replace(period="", title=f"{int(amount.period[-2:])}月")
            if is_imported(former := hash_content(undated, reference)):
                return former
        if 0 < len(amount.period) < DAY:
            # A date that shows only its month or year may have been read as the first day.
            first_day = hash_content(
                amount._replace(period=f"{amount.period}-01-01"[:DAY]), reference
            )
            if is_imported(first_day):
                stored = self._by_content[first_day][seen[first_day]]
                if reference or self._imports.is_confirmed_same(stored, row):
                    return first_day
        return content

    def _is_timed(self, content: str, spans: Spans, profile_id: str) -> bool:
        """Check whether this or an equal amount has times."""
        if spans or (profile_id, content) in self._timed:
            return True
        return content in self._timed_contents

    def _find_timed_position(self, content: str, spans: Spans, profile_id: str) -> int:
        """Return the position of the stored amount that may be this service, or else a free one.

        Return 0 if the file has had this amount with the same times.
        """
        earlier = range(1, self._occurrences[profile_id][content])
        if (own := self._timed.get((profile_id, content))) is None:
            own = self._timed[profile_id, content] = dict.fromkeys(earlier, ())
        if spans and spans in own.values():
            return 0
        stored = {row.position: row.spans for row in self._by_content.get(content, ())}
        positions = chain(
            (at for at, other in stored.items() if other == spans),
            (at for at, other in stored.items() if not (other and spans)),
            (at for at in count(len(own) + 1) if at not in stored),
        )
        position = next(at for at in positions if at not in own)
        own[position] = spans
        return position

    def _find_position(self, amount: Amount, content: str, occurrence: int, row: ParsedRow) -> int:
        """Return the position in the key of an amount without times."""
        if content not in self._by_content:
            return occurrence
        if len(amount.period) == DAY or amount.is_balance or row.values["reference"]:
            # These are identified by their content, whichever file they came from.
            return occurrence
        same, others = self._split_by_file(content, row)
        surplus = occurrence - len(same)  # beyond what earlier uploads of this list account for
        if others and surplus > 0:
            counterpart = others[min(surplus, len(others)) - 1]
            if self._imports.is_confirmed_same(counterpart, row):
                same = same + others
        if occurrence > len(same):
            return self._by_content[content][-1].position + occurrence - len(same)
        # A pending amount's key is reused too, so that it counts once if both imports are approved.
        return same[occurrence - 1].position

    def _split_by_file(
        self, content: str, row: ParsedRow
    ) -> tuple[list[StoredRow], list[StoredRow]]:
        """Divide the stored amounts with one content into those of this file and the others."""
        key = content, findings_of(row).caption
        if key not in self._splits:
            own: dict[str, StoredRow] = {}
            others: dict[str, StoredRow] = {}
            for item in sorted(self._by_content[content], key=lambda item: not item.is_approved):
                is_own = self._imports.is_same_file(item, row)
                (own if is_own else others).setdefault(item.key, item)
            self._splits[key] = [*own.values()], [others[at] for at in others if at not in own]
        return self._splits[key]

    def _net_balance(self, amount: Amount, row: ParsedRow) -> int:
        """Return the part of a balance brought forward that is to be imported. May ask."""
        workbook = findings_of(row).workbook
        first = workbook.first_period(row) if workbook and self._approved else ""
        # "9999" sorts after every period, so without a first period all approved hours count.
        earlier = sum(item.minutes for item in self._approved if item.period < (first or "9999"))
        if not earlier or row.answers.get(_BALANCES) == _WHOLE:
            return amount.minutes
        if abs(earlier - amount.minutes) <= ROUNDING_MINUTES:
            return 0
        zh = (
            "表中有“结转”（以前累计）的时长，而有的人以前已导入过时长。"
            "表中的结转数是否包含已导入的部分？"
        )
        en = (
            "Some people's earlier hours were imported, and differ from the balance brought "
            "forward. Does the balance include them?"
        )
        labels = {
            _EXCESS: ("包含，只导入多出的部分", "Yes: import only the excess"),
            _WHOLE: ("不包含，全部导入", "No: import all of it"),
        }
        # This raises until there is an answer. _WHOLE has returned above, so the answer is _EXCESS.
        row.choose(MayBeImported(field="name"), _BALANCES, (zh, en), labels)
        return max(amount.minutes - earlier, 0)
