"""Find stored hours that a file states again in another form.

For example, a file may list 10 hours for 2019 after the months of 2019 were imported, or give an
imported day 3 hours instead of 2. Such an amount has a new key, but is not new service.
"""

from collections import Counter, defaultdict
from collections.abc import Mapping, Sequence
from functools import cached_property

from services.volunteers.imports.earlier_hours.domain import (
    MONTH,
    PART_OF_TOTAL,
    YEAR,
    Amount,
    enclosing_periods,
)
from services.volunteers.imports.earlier_hours.operations.amount_keys import (
    clean_title,
    hash_content,
)
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.earlier_imports import EarlierImports
from services.volunteers.imports.earlier_hours.operations.former_readings import list_former_amounts
from services.volunteers.imports.earlier_hours.operations.reading.findings import findings_of
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.store import StoredRow
from shared.imports.columns import normalise_code
from shared.imports.importer import ParsedRow
from shared.storage.names import normalise_name


def _listed_amounts(row: ParsedRow) -> list[Amount]:
    return workbook.amounts_of(row) if (workbook := findings_of(row).workbook) else []


def _describe(amount: Amount | StoredRow, title: str) -> tuple[str, str, int]:
    return amount.period, normalise_name(title), amount.minutes


def _is_sum(minutes: int, parts: Sequence[Amount | StoredRow]) -> bool:
    return len(parts) > 1 and abs(sum(part.minutes for part in parts) - minutes) <= ROUNDING_MINUTES


class Restatements:
    """One volunteer's stored amounts, which a file may state again under other keys.

    The user confirms each match, so the checks raise MayBeImported until there is an answer.
    """

    def __init__(
        self,
        stored: Sequence[StoredRow],
        by_content: Mapping[str, Sequence[StoredRow]],
        imports: EarlierImports,
    ) -> None:
        self._stored = stored
        self._by_content = by_content
        self._imports = imports
        self._approved = [row for row in stored if row.is_approved]
        self._by_period: dict[str, list[StoredRow]] = defaultdict(list)
        # The approved rows by each month, year and "" that contains them.
        self._within: dict[str, list[StoredRow]] = defaultdict(list)
        for row in sorted(stored, key=lambda row: row.position):
            self._by_period[row.period].append(row)
            if row.is_approved:
                for period in enclosing_periods(row.period[:MONTH]):
                    self._within[period].append(row)
        # By content, how many stored amounts have been matched to rows of this file.
        self._matched: Counter[str] = Counter()
        # Results that are costly to compute for each row.
        self._totals: dict[str, list[StoredRow]] = {}
        self._outdated: dict[str, StoredRow] | None = None
        self._listed_minutes: dict[str, dict[Amount, set[int]]] = {}
        self._with_other_minutes: dict[tuple[str, Amount, str | None], list[StoredRow]] = {}

    def was_read_otherwise(self, amounts: Sequence[Amount], row: ParsedRow) -> bool:
        """Check for the row as it was read without its title's year, its months or its minutes."""
        own = {hash_content(amount, None) for amount in amounts}
        contents = dict.fromkeys(
            hash_content(item, None) for item in list_former_amounts(amounts, row)
        )
        stored = (self._by_content.get(content, ()) for content in contents if content not in own)
        return any(self._match(item, row, repeated=0) for items in stored for item in items)

    def is_reread(self, amount: Amount, row: ParsedRow, seen: Counter[str]) -> bool:
        """Check for the amount as this file gave it before: in less detail, or read otherwise.

        For example, 2 hours of 2019-03 may now be 2 hours of 2019-03-05.
        """
        if PART_OF_TOTAL.fullmatch(amount.title):  # computed, and so no reading of a cell
            return False
        texts = " ".join([amount.title, *(normalise_code(p.heading.label) for p in row.parts)])
        less_detailed = (
            item
            for period in reversed(enclosing_periods(amount.period))
            for item in self._by_period.get(period, ())
            if item.minutes == amount.minutes and item.title in texts
            if self._imports.is_named_alike(item, row)
        )
        if any(self._match(item, row, repeated=seen[item.content]) for item in less_detailed):
            return True
        return any(
            self._imports.is_confirmed_same(item, row)
            for period, item in self._find_outdated(row).items()
            if period.startswith(amount.period)
            or amount.period.startswith(period)
            or item.minutes == amount.minutes
        )

    def was_read_with_left_out_text(
        self, amount: Amount, row: ParsedRow, seen: Counter[str]
    ) -> bool:
        """Check for the amount as it reads together with its struck, hidden or phonetic text.

        A struck 1 before 2日 gives the 12th. Any part may differ in that way, so each stored amount
        that the file does not list is a candidate, if something connects the two.
        """
        listed = {_describe(item, clean_title(item)) for item in _listed_amounts(row)}
        return any(
            self._match(item, row, repeated=seen[item.content])
            for item in self._stored
            if _describe(item, item.title) not in listed
            if item.period == amount.period
            or item.minutes == amount.minutes
            or self._imports.is_named_alike(item, row)
        )

    def has_other_hours(self, amount: Amount, row: ParsedRow) -> bool:
        """Check for the same service with other hours, which the file no longer lists."""
        if amount.is_balance:
            return False
        stored_minutes = self._stored_minutes.get(
            (amount.period, normalise_name(clean_title(amount)))
        )
        if not stored_minutes:
            return False
        service = amount._replace(minutes=0)
        reference = row.values["reference"]
        person = row.values["name"] or row.values["number"]
        key = person, service, reference
        if key not in self._with_other_minutes:
            listed_minutes = self._list_minutes_in_file(person, row)[service]
            dropped = sorted(stored_minutes - listed_minutes - {amount.minutes})
            contents = (
                hash_content(amount._replace(minutes=minutes), reference) for minutes in dropped
            )
            stored = (item for content in contents for item in self._by_content.get(content, ()))
            one_per_import = {item.import_id: item for item in stored}
            self._with_other_minutes[key] = [*one_per_import.values()]
        return any(
            self._imports.is_confirmed_same(item, row) for item in self._with_other_minutes[key]
        )

    def _list_minutes_in_file(self, person: str, row: ParsedRow) -> dict[Amount, set[int]]:
        """Return the minutes that the file gives a person for each period and activity."""
        if person not in self._listed_minutes:
            self._listed_minutes[person] = defaultdict(set)
            for listed in _listed_amounts(row):
                self._listed_minutes[person][listed._replace(minutes=0)].add(listed.minutes)
        return self._listed_minutes[person]

    @cached_property
    def _stored_minutes(self) -> dict[tuple[str, str], set[int]]:
        """The stored minutes by period and activity."""
        minutes_found = defaultdict(set)
        for item in self._stored:
            minutes_found[item.period, normalise_name(item.title)].add(item.minutes)
        return minutes_found

    def _match(self, stored: StoredRow, row: ParsedRow, repeated: int) -> bool:
        """Ask whether a stored amount is this row's, unless earlier rows account for it.

        ``repeated`` counts this file's amounts so far that have exactly the stored content. Those
        and earlier matches use up the stored positions, so one stored amount excuses only one row.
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
            read = {hash_content(amount, None) for amount in listed}
            self._outdated = {
                item.period: item for item in stored if read and item.content not in read
            }
        return self._outdated

    def is_total_or_detail(self, amount: Amount, row: ParsedRow) -> bool:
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
