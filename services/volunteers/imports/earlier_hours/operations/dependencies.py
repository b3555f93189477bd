"""Note which other imports a file's rows depend on, and refuse an approval that they have outdated.

A file is compared with the other imports when it is uploaded, and is not kept. The comparison can
be outdated in two ways by the time of the approval:

- Hours were left out because another import had them, and that import is now gone. For example,
  March's opening balance is left out as February's closing one, and February is then rejected.
- Hours have been credited that the upload would now ask about. For example, a year's total waits
  while the days of that year are approved.

In both cases only a new upload can tell what the file adds. Equal rows and a time bank's totals
need no such upload: see settlement.py.
"""

from collections import defaultdict
from collections.abc import Collection, Iterable, Iterator, Mapping, Sequence
from datetime import tzinfo
from typing import NamedTuple

from pymongo.client_session import ClientSession

from services.volunteers.imports.earlier_hours.domain import (
    DAY,
    ComparedImportGone,
    ComparedImportWaits,
    ComparedProfilesSeparated,
    Dependency,
    EarlierRow,
    HoursImport,
    VolunteerRows,
    enclosing_periods,
)
from services.volunteers.imports.earlier_hours.operations.date_cells import BALANCE
from services.volunteers.imports.earlier_hours.operations.people import MatchedPerson
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.store import EarlierGroup, EarlierHours, StoredRow
from shared.refusal import Refusal

_AFTER_EVERY_PERIOD = "9999"


class _OtherGroup(NamedTuple):
    import_id: str
    volunteer_id: str
    is_approved: bool


class Dependencies:
    """The other imports that one file is compared with, collected while its rows are checked."""

    def __init__(self) -> None:
        self._groups: defaultdict[str, set[_OtherGroup]] = defaultdict(set)
        self._needed: set[tuple[str, bool, tuple[str, ...], bool]] = set()

    def note_compared(self, volunteer_id: str, stored: Iterable[StoredRow | EarlierGroup]) -> None:
        self._groups[volunteer_id].update(
            _OtherGroup(item.import_id, item.volunteer_id, item.is_approved) for item in stored
        )

    def list_compared(self, volunteer_id: str) -> dict[str, bool]:
        """Return whether each of the volunteer's other groups is approved, by the group's id."""
        groups = sorted(self._groups[volunteer_id])
        return {f"{group.import_id}:{group.volunteer_id}": group.is_approved for group in groups}

    def note_left_out(
        self, person: MatchedPerson, pending_ids: Collection[str], *, keeps_rows: bool = False
    ) -> None:
        """Depend on the person's approved imports, and on these pending ones.

        ``keeps_rows`` says that only equal rows were left out; see repeated_rows.py.
        """
        for group in self._groups[person.volunteer_id]:
            if group.is_approved or group.import_id in pending_ids:
                profiles = {person.named_id, group.volunteer_id} & set(person.record_ids)
                merged_ids = tuple(sorted(profiles)) if len(profiles) > 1 else ()
                self._needed.add((group.import_id, not group.is_approved, merged_ids, keeps_rows))

    def list_needed(self) -> list[Dependency]:
        needed = []
        for import_id, was_pending, merged_ids, keeps_rows in sorted(self._needed):
            item = Dependency(
                import_id=import_id, was_pending=was_pending, merged_ids=[*merged_ids]
            )
            if keeps_rows:
                item["keeps_rows"] = True
            needed.append(item)
        return needed


def find_unmet_dependency(
    record: HoursImport,
    repository: EarlierHours,
    session: ClientSession | None = None,
    *,
    waiting_statuses: Collection[str],
    zone: tzinfo,
) -> Refusal | None:
    """Return the reason why hours that the upload left out may be missing, if there is one."""
    if (dependencies := record.get("depends_on")) is None:
        dependencies = list(_list_possible_dependencies(record, repository))
    import_ids = {dependency["import_id"] for dependency in dependencies}
    others = {other["_id"]: other for other in repository.find_many(import_ids, session)}
    for dependency in dependencies:
        other = others[dependency["import_id"]]
        actions = {decision["action"] for decision in other["decisions"]}
        # A rejection discards only pending rows, so it leaves those that were approved before.
        if "reverse" in actions or ("reject" in actions and dependency["was_pending"]):
            return name_import(ComparedImportGone, other, record, zone)
    merges = [item["merged_ids"] for item in dependencies if item["merged_ids"]]
    holders = repository.kept_profiles([key for ids in merges for key in ids], session)
    if any(holders[first]["_id"] != holders[second]["_id"] for first, second in merges):
        return ComparedProfilesSeparated()
    for dependency in dependencies:
        other = others[dependency["import_id"]]
        if dependency["was_pending"] and other["status"] in waiting_statuses:
            return name_import(ComparedImportWaits, other, record, zone)
    return None


def name_import(
    reason: type[Refusal], other: HoursImport, record: HoursImport, zone: tzinfo
) -> Refusal:
    """Word a refusal that tells ``other`` from the other imports of its source.

    Only an import of the same organisation is sure to be open to the reader, so only its file and
    its id are given.
    """
    submitted = f"{other['submitted_at'].astimezone(zone):%Y-%m-%d %H:%M}"
    if other["organisation_id"] != record["organisation_id"]:
        return reason(other=f"{other['source']} · {submitted}")
    name = f"{other['source']} · {other['file_name']} · {submitted}"
    return reason(other=name, other_import_id=other["_id"])


def _list_possible_dependencies(
    record: HoursImport, repository: EarlierHours
) -> Iterator[Dependency]:
    """Yield what an upload without ``depends_on`` may depend on."""
    for other in repository.list_imports():
        upper, lower = sorted((record["organisation_path"], other["organisation_path"]))
        is_earlier = (other["submitted_at"], other["_id"]) < (record["submitted_at"], record["_id"])
        if not (is_earlier and lower.startswith(upper)):
            continue
        is_withdrawn_since = any(
            decision["action"] != "approve" and decision["at"] >= record["submitted_at"]
            for decision in other["decisions"]
        )
        are_banks = "bank" in record["summary"] and "bank" in other["summary"]
        if is_withdrawn_since or (are_banks and other["status"] in ("pending", "approving")):
            yield {"import_id": other["_id"], "was_pending": True, "merged_ids": []}


def may_count_twice(group: VolunteerRows, credited: Sequence[EarlierGroup]) -> bool:
    """Check whether an upload would now ask if the group repeats the volunteer's credited hours."""
    compared = group.get("compared_with", {})
    if "total" in group:  # the approval subtracts what the same time bank has brought
        name = group["bank"]["book"]
        credited = [item for item in credited if not item.carried or item.carried["book"] != name]
    since = [other for other in credited if not compared.get(other.group_id)]
    if not since:
        return False
    known_keys = {row["key"] for other in credited for row in other.rows}
    own_keys = {row["key"] for row in group["rows"]}
    new = [row for row in group["rows"] if row["key"] not in known_keys]
    for other in since:
        rows = [row for row in other.rows if row["key"] not in own_keys]
        if _is_never_compared(group, other) and _resembles(group, new, other, rows):
            return True
        if _repeats_as_balance(new, rows) or _repeats_as_balance(rows, new):
            return True
        if new and _has_total_of(rows, group["rows"]):
            return True
    return _has_total_of(new, [row for other in credited for row in other.rows])


def _is_never_compared(group: VolunteerRows, other: EarlierGroup) -> bool:
    """Check that neither upload saw the other, as when their profiles were merged afterwards."""
    if "compared_with" not in group:  # its upload noted no comparisons
        return group["volunteer_id"] != other.volunteer_id
    return other.group_id not in group["compared_with"] and group["_id"] not in other.compared_with


def _resembles(
    group: VolunteerRows,
    new: Sequence[EarlierRow],
    other: EarlierGroup,
    other_rows: Sequence[EarlierRow],
) -> bool:
    """Check for two accounts of a time bank, or for one service with different hours."""
    if "bank" in group and other.carried and group["bank"]["key"] != other.carried["key"]:
        return True
    services = {(row["date"], row["title"]) for row in other_rows}
    return any((row["date"], row["title"]) in services for row in new)


def is_brought_forward(row: EarlierRow) -> bool:
    return not row["date"] and bool(BALANCE.search(row["title"] or ""))


def _repeats_as_balance(rows: Sequence[EarlierRow], others: Sequence[EarlierRow]) -> bool:
    """Check whether ``rows`` bring hours forward from a time in which ``others`` have some."""
    if not any(map(is_brought_forward, rows)):
        return False
    first = min((row["date"] for row in rows if row["date"]), default=_AFTER_EVERY_PERIOD)
    return any((row["date"] or "") < first for row in others)


def _has_total_of(totals: Iterable[EarlierRow], parts: Iterable[EarlierRow]) -> bool:
    """Check whether one of ``totals`` is the sum of several ``parts`` within its period."""
    sizes = _group_by_period(parts)
    for row in totals:
        period = row["date"] or ""
        within = sizes.get(period, ()) if len(period) < DAY else ()
        if len(within) > 1 and abs(sum(within) - row["minutes"]) <= ROUNDING_MINUTES:
            return True
    return False


def _group_by_period(rows: Iterable[EarlierRow]) -> Mapping[str, Sequence[int]]:
    """List the minutes of the rows under every period that contains them."""
    sizes = defaultdict(list)
    for row in rows:
        for period in enclosing_periods(row["date"] or ""):
            sizes[period].append(row["minutes"])
    return sizes
