"""Decide whether an amount is new to a volunteer, was imported before, or needs a question.

An amount is identified by its period, activity, minutes and record ID, and by its position among
the identical amounts of the profile that its row names. Two identical rows therefore both count,
while a second upload adds nothing, however the file was sorted or saved. That is proof only for
amounts with a day or a record ID. Others are questioned if they come from another file.

An *amount* is a number of minutes with a period and an activity. Its stored key is
"<content>.<position>", where the *content* is the hash of those details. So two rows of 2 hours on
2019-03-05 get the keys "<hash>.1" and "<hash>.2". A *size* is a number of minutes, a *balance* is
hours brought forward, and a *caption* is a hash of a table's title and sheet name.

A *period* is "2019-03-05", "2019-03", "2019" or "", and DAY, MONTH and YEAR are the lengths of
those texts. The record ID is the row's "reference".
"""

import re
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator, Sequence
from functools import cached_property, lru_cache
from sys import intern
from typing import NamedTuple

from services.volunteers.earlier_hours.domain import (
    DAY,
    MONTH,
    PART_OF_TOTAL,
    YEAR,
    Amount,
    EarlierRow,
    Periods,
    enclosing_periods,
)
from services.volunteers.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.earlier_hours.operations.headings import WEEKDAY, read_heading
from services.volunteers.earlier_hours.operations.reading.plan import plan_of
from services.volunteers.earlier_hours.operations.reading.stated_hours import ROUNDING_MINUTES
from services.volunteers.earlier_hours.store import EarlierHours, StoredRow
from shared.ids import id_from
from shared.imports.columns import normalise_code
from shared.imports.importer import ParsedRow
from shared.imports.jobs import is_strict
from shared.parsing.identity_numbers import redact
from shared.refusal import Invalid
from shared.storage.mongo import Document
from shared.storage.names import normalise_name

SAME = "same"
DIFFERENT = "different"
_BALANCES = "balances"
_EXCESS = "excess"
_WHOLE = "whole"
# A period in a file's name. Matches "时长2019.xlsx", "三月.xlsx" (March); not "时长(2).xlsx".
_PERIOD_MARK = re.compile(
    r"(?<!\d)(?:19|20)\d\d(?!\d)|[\d一二三四五六七八九十]+(?:月|季)|[上下]半年"
)


class RecordIdRepeated(Invalid):
    zh = "记录编号和内容都与前面某一行相同。"
    en = "An earlier row has the same record ID and content."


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
        self.is_strict = is_strict(job)
        self._names: dict[str, tuple[str, str]] = {}
        self._contained: dict[str, bool] = {}
        self.confirmed_ids: set[str] = set()
        """The imports of which the user has said that they have the same hours."""

    def is_same_file(self, stored: StoredRow, row: ParsedRow) -> bool:
        """Judge whether a stored amount came from an earlier upload of the list being read.

        For example, 10 hours in 2019 from 上半年.xlsx (first half-year) are not the 10 hours in
        下半年.xlsx (second half-year).
        """
        caption = plan_of(row).caption
        stored_name, _ = self._name_of(stored.import_id)
        stored_marks = set(_PERIOD_MARK.findall(stored_name))
        own_marks = set(_PERIOD_MARK.findall(self._job["file_name"]))
        is_other_name = bool(stored_marks and own_marks) and stored_marks != own_marks
        is_other_caption = bool(stored.captions) and caption not in stored.captions
        if not stored.period:
            return not (is_other_name or is_other_caption) and self._repeats_undated(stored, row)
        if len(stored.period) != YEAR or stored.title:
            return True  # a month or an activity identifies the amount well enough
        both_have_captions = bool(caption) and "" not in stored.captions
        if is_other_caption and both_have_captions:
            return False
        # A mark that is not four characters long, as a year is, names a part of a year.
        names_other_part_of_year = any(len(mark) != YEAR for mark in stored_marks ^ own_marks)
        return not (is_other_name and names_other_part_of_year)

    def _repeats_undated(self, stored: StoredRow, row: ParsedRow) -> bool:
        """Check that this file has every undated amount of the earlier import, except balances."""
        workbook = plan_of(row).workbook
        if workbook and stored.import_id not in self._contained:
            undated = self._repository.undated_rows(stored.import_id)
            contents = Counter(size for title, size in undated if not BALANCE.search(title))
            self._contained[stored.import_id] = all(
                workbook.contents["", minutes] >= count for minutes, count in contents.items()
            )
        return self._contained.get(stored.import_id, True)

    def is_identical_file(self, stored: StoredRow) -> bool:
        """Check for an upload of the very same file. ``is_same_file`` also accepts edited ones."""
        return stored.import_id in self._job.get("same_file_jobs", ())

    def is_named_alike(self, stored: StoredRow, row: ParsedRow) -> bool:
        is_same_name: bool = self._name_of(stored.import_id)[0] == self._job["file_name"]
        return is_same_name or plan_of(row).caption in filter(None, stored.captions)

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


class NewRow(NamedTuple):
    stored: EarlierRow
    is_identical: bool
    """True if the file has the same amount for this profile in an earlier row."""
    is_shared: bool
    """True if it has it for a profile merged with this one. The ledger counts it once."""


class _Candidate(NamedTuple):
    """An amount of this file whose key is not among the approved ones."""

    amount: Amount
    content: str
    """The hash of its period, activity, minutes and record ID."""
    position: int
    """Its number among the volunteer's amounts with this content, in all files."""
    occurrence: int
    """Its number among the profile's amounts with this content, in this file."""

    @property
    def key(self) -> str:
        return f"{self.content}.{self.position}"


class History:
    """One volunteer's stored hours, and their amounts so far in this file."""

    def __init__(
        self, recorded: Iterable[str], stored: Sequence[StoredRow], imports: EarlierImports
    ) -> None:
        self._imports = imports
        self._stored = stored
        self._approved = [row for row in stored if row.is_approved]
        # For the importer's warnings about overlaps: the periods with service recorded in
        # Kindhours, with approved imports, and with rows in this file. The importer fills
        # ``listed`` and ``minutes``.
        self.recorded = Periods(recorded)
        self.imported = Periods(row.period for row in self._approved)
        self.listed = Periods()
        self.minutes: Counter[str] = Counter()
        """The file's new minutes by period."""
        self.counts: Counter[str] = Counter()
        """The file's number of amounts by profile."""
        self._occurrences: dict[str, Counter[str]] = defaultdict(Counter)  # by profile and content
        self._by_content: dict[str, list[StoredRow]] = defaultdict(list)
        self._by_period: dict[str, list[StoredRow]] = defaultdict(list)
        self._keys = {row.key for row in self._approved}
        self._pending_keys = {row.key for row in stored if not row.is_approved}
        self._splits: dict[tuple[str, str], tuple[list[StoredRow], list[StoredRow]]] = {}
        # The approved rows by each month, year and "" that contains them.
        self._within: dict[str, list[StoredRow]] = defaultdict(list)
        self._totals: dict[str, list[StoredRow]] = {}
        self._outdated: dict[str, StoredRow] | None = None
        self._listed_sizes: dict[str, dict[Amount, set[int]]] = {}
        self._resized: dict[tuple[str, Amount, str | None], list[StoredRow]] = {}
        # By content, how many stored amounts ``_claim`` has matched to rows of this file.
        self._matched: Counter[str] = Counter()
        for row in sorted(stored, key=lambda row: row.position):
            self._by_content[row.content].append(row)
            self._by_period[row.period].append(row)
            if row.is_approved:
                for period in enclosing_periods(row.period[:MONTH]):
                    self._within[period].append(row)

    def select_new(
        self, amounts: Sequence[Amount], row: ParsedRow, profile_id: str, source: str
    ) -> list[NewRow]:
        """Return the amounts of a row that are not imported yet. Raises Invalid.

        Call it once per row, because it counts the identical amounts that it has seen.
        """
        self.counts[profile_id] += len(amounts)
        seen = self._occurrences[profile_id]
        reference = row.values["reference"]
        new = []
        for amount in amounts:
            content = self._content_of(amount, row, seen)
            if reference and seen[content]:
                raise RecordIdRepeated(field="reference")
            seen[content] += 1
            if position := self._free_position(amount, content, seen[content], row):
                new.append(_Candidate(amount, content, position, seen[content]))
        if self._stored:
            new = [item for item in new if not self._is_resized(item.amount, row)]
            if new and not reference:
                new = self._drop_imported_in_other_form(new, amounts, row, seen)

        merged_profiles = [counts for key, counts in self._occurrences.items() if key != profile_id]
        rows = []
        for item in new:
            amount = item.amount
            stored = _build_row(amount, item.key, source)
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
        """Drop the amounts that were imported under another key, for example as a year's total.

        The user confirms each such match, so this raises MayBeImported until there is an answer.
        """
        # Approval leaves out what a pending import brings first.
        pending = [item for item in new if item.key in self._pending_keys]
        is_whole_row = len(new) == len(amounts) and not pending
        if is_whole_row and self._was_read_otherwise(amounts, row):
            return []
        new = [item for item in new if not self._is_restated(item.amount, row)]
        return [
            item for item in new if item in pending or not self._is_reread(item.amount, row, seen)
        ]

    def _content_of(self, amount: Amount, row: ParsedRow, seen: Counter[str]) -> str:
        """Return an amount's hash, or the hash under which an earlier release imported it."""
        reference = row.values["reference"]

        def is_imported(content: str) -> bool:
            return len(self._by_content.get(content, ())) > seen[content]

        content = _hash(amount, reference)
        if not self._stored or is_imported(content):
            return content
        for title in _former_titles(amount, row):
            former = _hash(amount._replace(title=title), reference)
            if is_imported(former):
                return former
        if "month" in row.captioned and len(amount.period) == MONTH:
            # Release 0.5 lost the title's year where a column held the hours brought forward.
            undated = amount._replace(period="", title=f"{int(amount.period[-2:])}月")
            if is_imported(former := _hash(undated, reference)):
                return former
        if 0 < len(amount.period) < DAY:
            # Releases up to 0.3 read a date that shows only its month or year as the first day.
            first_day = _hash(amount._replace(period=f"{amount.period}-01-01"[:DAY]), reference)
            if is_imported(first_day):
                stored = self._by_content[first_day][seen[first_day]]
                if reference or self._imports.is_confirmed_same(stored, row):
                    return first_day
        return content

    def _free_position(self, amount: Amount, content: str, occurrence: int, row: ParsedRow) -> int:
        """Return the position in a new amount's key, or 0 if it was imported."""
        if content not in self._by_content:
            return occurrence
        if len(amount.period) == DAY or amount.is_balance or row.values["reference"]:
            # These are identified by their content, whichever file they came from.
            return 0 if f"{content}.{occurrence}" in self._keys else occurrence
        same, others = self._split_by_file(content, row)
        surplus = occurrence - len(same)  # beyond what earlier uploads of this list account for
        if others and surplus > 0:
            counterpart = others[min(surplus, len(others)) - 1]
            if self._imports.is_confirmed_same(counterpart, row):
                same = same + others
        if occurrence > len(same):
            return self._by_content[content][-1].position + occurrence - len(same)
        stored = same[occurrence - 1]
        # Reuse a pending amount's key, so that it counts once if both imports are approved.
        return 0 if stored.is_approved else stored.position

    def _split_by_file(
        self, content: str, row: ParsedRow
    ) -> tuple[list[StoredRow], list[StoredRow]]:
        """Divide the stored amounts with one content into those of this file and the others."""
        key = content, plan_of(row).caption
        if key not in self._splits:
            own: dict[str, StoredRow] = {}
            others: dict[str, StoredRow] = {}
            for item in sorted(self._by_content[content], key=lambda item: not item.is_approved):
                is_own = self._imports.is_same_file(item, row)
                (own if is_own else others).setdefault(item.key, item)
            self._splits[key] = [*own.values()], [others[at] for at in others if at not in own]
        return self._splits[key]

    def _was_read_otherwise(self, amounts: Sequence[Amount], row: ParsedRow) -> bool:
        """Check for the row as it was read without its title's year, its months or its minutes."""
        own = {_hash(amount, None) for amount in amounts}
        contents = dict.fromkeys(_hash(item, None) for item in _other_readings(amounts, row))
        stored = (self._by_content.get(content, ()) for content in contents if content not in own)
        return any(self._claim(item, row, 0) for items in stored for item in items)

    def _is_reread(self, amount: Amount, row: ParsedRow, seen: Counter[str]) -> bool:
        """Check for the amount as this file gave it before: in less detail, or in another size."""
        if PART_OF_TOTAL.fullmatch(amount.title):  # computed, and so no reading of a cell
            return False
        texts = " ".join([amount.title, *(normalise_code(p.heading.label) for p in row.parts)])
        return any(
            self._claim(item, row, seen[item.content])
            for period in reversed(enclosing_periods(amount.period))
            for item in self._by_period.get(period, ())
            if item.minutes == amount.minutes and item.title in texts
            if self._imports.is_named_alike(item, row)
        ) or any(
            self._imports.is_confirmed_same(item, row)
            for period, item in self._find_outdated(row).items()
            if period.startswith(amount.period) or amount.period.startswith(period)
        )

    def _is_resized(self, amount: Amount, row: ParsedRow) -> bool:
        """Check for the same service with other hours, which the file no longer lists."""
        if amount.is_balance or not (self._imports.is_strict and amount.period in self._by_period):
            return False
        service = amount._replace(minutes=0)
        reference = row.values["reference"]
        if not (sizes := self._sizes.get((amount.period, normalise_name(_clean_title(amount))))):
            return False
        if (person := row.values["name"] or row.values["number"]) not in self._listed_sizes:
            self._listed_sizes[person] = defaultdict(set)
            for listed in _listed_amounts(row):
                self._listed_sizes[person][listed._replace(minutes=0)].add(listed.minutes)
        if (key := (person, service, reference)) not in self._resized:
            dropped = sorted(sizes - self._listed_sizes[person][service] - {amount.minutes})
            contents = (_hash(amount._replace(minutes=size), reference) for size in dropped)
            stored = (item for content in contents for item in self._by_content.get(content, ()))
            self._resized[key] = [*{item.import_id: item for item in stored}.values()]
        return any(self._imports.is_confirmed_same(item, row) for item in self._resized[key])

    @cached_property
    def _sizes(self) -> dict[tuple[str, str], set[int]]:
        """The stored minutes by period and activity."""
        sizes = defaultdict(set)
        for item in self._stored:
            sizes[item.period, normalise_name(item.title)].add(item.minutes)
        return sizes

    def _claim(self, stored: StoredRow, row: ParsedRow, repeated: int) -> bool:
        """Ask whether a stored amount is this row's, unless earlier rows account for it.

        ``repeated`` counts this file's amounts so far that have exactly the stored content. Those
        and earlier claims use up the stored positions, so one stored amount excuses only one row.
        """
        is_free = repeated + self._matched[stored.content] < stored.position
        is_same = is_free and self._imports.is_confirmed_same(stored, row)
        self._matched[stored.content] += is_same
        return is_same

    def _find_outdated(self, row: ParsedRow) -> dict[str, StoredRow]:
        """Return by period what was stored from the identical file, and is no longer read in it."""
        if self._outdated is None:
            identical = filter(self._imports.is_identical_file, self._stored)
            # The part of a total was computed, and so no file lists it.
            stored = [item for item in identical if not PART_OF_TOTAL.fullmatch(item.title)]
            listed = _listed_amounts(row) if stored else []  # listing reads the whole file
            read = {_hash(amount, None) for amount in listed}
            self._outdated = {
                item.period: item for item in stored if read and item.content not in read
            }
        return self._outdated

    def _is_restated(self, amount: Amount, row: ParsedRow) -> bool:
        """Check for a total whose details were imported, or a detail of an imported total."""
        if amount.is_balance:
            return False
        parts = self._within.get(amount.period, [])
        stored = parts[:1] if _is_sum(amount.minutes, parts) else []
        for period in enclosing_periods(amount.period[:MONTH]):
            stored += self._find_totals(period, row)[:1]
        stored += (balance for balance, year in self._balances[:1] if amount.period < year)
        return any(self._imports.is_confirmed_same(item, row) for item in stored)

    def _find_totals(self, period: str, row: ParsedRow) -> list[StoredRow]:
        """List the approved amounts that are the sum of those that the file has in their period."""
        if period not in self._totals:
            stored = [item for item in self._by_period.get(period, ()) if item.is_approved]
            listed = _listed_amounts(row) if stored else []
            parts = [amount for amount in listed if amount.period.startswith(period)]
            self._totals[period] = [item for item in stored if _is_sum(item.minutes, parts)]
        return self._totals[period]

    @cached_property
    def _balances(self) -> list[tuple[StoredRow, str]]:
        """The approved balances, each with the year before which it was served."""
        dated = sorted((item.period, item.import_id) for item in self._approved if item.period)
        # Reversed, so that each import's earliest year wins. Without one, "9999" covers every year.
        years = {import_id: period[:YEAR] for period, import_id in reversed(dated)}
        rows = (item for item in self._approved if not item.period and BALANCE.search(item.title))
        return [(item, years.get(item.import_id, "9999")) for item in rows]

    def _net_balance(self, amount: Amount, row: ParsedRow) -> int:
        """Return the part of a balance brought forward that is to be imported. May ask."""
        workbook = plan_of(row).workbook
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


def _former_titles(amount: Amount, row: ParsedRow) -> Iterator[str]:
    """Yield the titles that earlier releases may have given an amount.

    Release 0.3 ignored some activities, and 0.4 added weekdays or a sole column's heading.
    """
    plan = plan_of(row)
    own = row.values["title"] or ""
    rest = amount.title.removeprefix(own)
    if plan.has_new_titles or (row.values["reference"] and "title" in row.captioned):
        yield rest
    if len(plan.slots) == 1:
        for part in row.parts:
            yield f"{own} {read_heading(part.heading.parts).title} {rest}"
    for day in {day for part in row.parts for day in WEEKDAY.findall(part.heading.label)}:
        yield from (f"{own} {day.strip('()')} {rest}", f"{amount.title} {day.strip('()')}")


def _listed_amounts(row: ParsedRow) -> list[Amount]:
    return workbook.amounts_of(row) if (workbook := plan_of(row).workbook) else []


def _is_sum(minutes: int, parts: Sequence[Amount | StoredRow]) -> bool:
    return len(parts) > 1 and abs(sum(part.minutes for part in parts) - minutes) <= ROUNDING_MINUTES


@lru_cache(maxsize=4_096)
def _clean_title(amount: Amount) -> str:
    return " ".join(redact(amount.title).split())


@lru_cache(maxsize=4_096)
def _hash(amount: Amount, reference: str | None) -> str:
    """Return an amount's content. It is stored, so a change here breaks the match with old rows."""
    parts = (amount.period, normalise_name(_clean_title(amount)), str(amount.minutes))
    return id_from(*parts, reference or "") + "h" * amount.is_honorary


def build_first_row(amount: Amount, source: str, reference: str | None = None) -> EarlierRow:
    """Build the row of an amount that the volunteer has no other of."""
    return _build_row(amount, f"{_hash(amount, reference)}.1", source)


def _build_row(amount: Amount, key: str, source: str) -> EarlierRow:
    return {
        "key": key,
        "date": intern(amount.period) or None,
        "title": intern(_clean_title(amount)) or None,
        "source": intern(redact(source)),
        "minutes": amount.minutes,
        "honorary": amount.is_honorary,
    }


def _other_readings(amounts: Sequence[Amount], row: ParsedRow) -> Iterator[Amount]:
    """Yield the amounts that releases up to 0.3 may have read from a row.

    These are all combinations of the periods, minutes and titles that they may have read.
    """
    values = row.values
    own_title = values["title"] or ""
    titles = [own_title]
    if "title" in row.inherited:
        titles += ["", "同上"]  # the cell itself is blank, or says "as above"
    if plan_of(row).has_new_titles:
        titles.append("")
    sizes = _list_former_minutes(amounts, row)
    for period in _list_former_periods(row):
        for minutes in sizes:
            yield from (Amount("", period, minutes, title) for title in titles)
        for name in ("credit", "honorary"):
            if values[name]:
                yield Amount("", period, values[name], own_title, is_honorary=name == "honorary")


def _list_former_periods(row: ParsedRow) -> list[str]:
    """List a row's period without captions, and vaguer ones if its date was once not read."""
    values = row.values
    dates = [
        values[name] for name in ("date", "year") if values[name] and name not in row.captioned
    ]
    period = dates[0].period if dates else ""
    if plan_of(row).has_new_dates or "date" in row.inherited or "year" in row.inherited:
        return list(dict.fromkeys([period, period[:YEAR], ""]))
    return [period]


def _list_former_minutes(amounts: Sequence[Amount], row: ParsedRow) -> list[int]:
    """List the distinct numbers in a row that may have been read as its one duration."""
    sizes = [row.values[name] for name in ("recognised", "hours", "minutes", "total", "running")]
    sizes += [part.value for part in row.parts if part.field == "subtotals"]
    sizes += [part.value for part in row.parts if "时" in part.heading.name][:1]
    if not {item.column for item in amounts} & {"credit", "honorary"}:
        stated = (item for item in amounts if not PART_OF_TOTAL.fullmatch(item.title))
        sizes.insert(0, sum(item.minutes for item in stated if not item.is_balance))
    return list(dict.fromkeys(size for size in sizes if size and isinstance(size, int)))
