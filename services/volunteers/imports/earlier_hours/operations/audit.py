"""Find approved imports whose hours differ from what their time bank's files state.

An import without ``depends_on`` kept its rows as they were at the upload. So a summary of 120 hours
credited 20 if that of 100 hours was rejected meanwhile, and all 120 if a merge had brought the 100.
Reversing an import on which a later one builds leaves such a gap too.

Only a time bank's accounts are stored with their figures, so other files cannot be checked.
"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from typing import NamedTuple

from services.volunteers.imports.earlier_hours.domain import PART_OF_TOTAL
from services.volunteers.imports.earlier_hours.operations.bank_books import AccountHistory
from services.volunteers.imports.earlier_hours.operations.reading.stated_hours import (
    ROUNDING_MINUTES,
)
from services.volunteers.imports.earlier_hours.store import EarlierGroup, EarlierHours

_PEOPLE_PER_QUERY = 500


class Discrepancy(NamedTuple):
    """The imports to repeat for one volunteer, oldest first."""

    import_ids: tuple[str, ...]
    missing_minutes: int
    """Negative if too much was credited."""
    needs_reversal: bool
    """False if another upload of the file adds what is missing."""


def find_discrepancies(repository: EarlierHours) -> Iterator[Discrepancy]:
    """Check everybody who has approved hours from a time bank."""
    holders = repository.record_ids(repository.list_banked_volunteers())
    people = list({ids[0]: ids for ids in holders.values()}.items())
    impossible: defaultdict[str, int] = defaultdict(int)
    for record in repository.list_imports():
        for volunteer_id, minutes in record.get("impossible_by_volunteer", {}).items():
            impossible[volunteer_id] += minutes
    for start in range(0, len(people), _PEOPLE_PER_QUERY):
        records = dict(people[start : start + _PEOPLE_PER_QUERY])
        for volunteer_id, groups in repository.earlier_groups(records, import_id="").items():
            approved = [group for group in groups if group.is_approved]
            left_out = sum(impossible[key] for key in records[volunteer_id])
            if discrepancy := _check_totals(approved) or _check_least(approved, left_out):
                yield discrepancy


def _check_totals(approved: Sequence[EarlierGroup]) -> Discrepancy | None:
    """Check that the summaries of each time bank add up to the largest of their totals."""
    histories: defaultdict[str, list[EarlierGroup]] = defaultdict(list)
    for group in approved:
        if group.carried:
            histories[group.carried["book"]].append(group)
    # An account that changed no wallet may not be stored, so its history is not known.
    unplaced = [group for group in approved if group.is_banked and not group.carried]
    if unplaced and len(histories) > 1:
        return None
    for groups in histories.values() or [[]]:
        if discrepancy := _check_history(groups, unplaced, approved):
            return discrepancy
    return None


def _check_history(
    groups: Sequence[EarlierGroup],
    unplaced: Sequence[EarlierGroup],
    approved: Sequence[EarlierGroup],
) -> Discrepancy | None:
    everything = [*groups, *unplaced]
    are_summaries = all(g.carried["account"]["is_cumulative"] for g in groups if g.carried)
    if not are_summaries or any(row["date"] for group in everything for row in group.rows):
        return None
    latest = max(everything, key=_stated_minutes)
    stated = _stated_minutes(latest)
    parts = [group for group in everything if _read_total(group)]
    # An unplaced group that is no part of a total may be another bank's. It excuses a gap, but
    # proves no surplus.
    certain = [*groups, *(group for group in unplaced if group in parts)]
    surplus = _sum_minutes(certain) - stated
    credited = _sum_minutes(unplaced) + _served_minutes(groups, approved)
    all_ids = tuple(sorted({group.import_id for group in everything}))
    if surplus > ROUNDING_MINUTES:
        return Discrepancy(all_ids, -surplus, needs_reversal=True)
    if not parts or stated - credited <= ROUNDING_MINUTES:
        return None
    if unplaced:  # another upload would not take their hours into account
        return Discrepancy(all_ids, stated - credited, needs_reversal=True)
    return Discrepancy((latest.import_id,), stated - credited, needs_reversal=False)


def _check_least(approved: Sequence[EarlierGroup], left_out_minutes: int) -> Discrepancy | None:
    """Check that all imports together give at least the hours that any one account states."""
    latest = max((group for group in approved if group.carried), key=_stated_minutes, default=None)
    if latest is None:
        return None
    missing = _stated_minutes(latest) - _sum_minutes(approved) - left_out_minutes
    if missing <= ROUNDING_MINUTES:
        return None
    return Discrepancy((latest.import_id,), missing, needs_reversal=False)


def _served_minutes(groups: Sequence[EarlierGroup], approved: Sequence[EarlierGroup]) -> int:
    """Return the hours that another upload would take as the history's."""
    if not (groups and (carried := groups[0].carried)):
        return 0
    history = AccountHistory(
        carried["account"], groups[0].source, approved, is_separate=carried["is_separate"]
    )
    return history.served_minutes


def _stated_minutes(group: EarlierGroup) -> int:
    return group.carried["account"]["served_minutes"] if group.carried else _read_total(group)


def _read_total(group: EarlierGroup) -> int:
    """Return the total in minutes of which the group holds a part, or 0."""
    matches = (PART_OF_TOTAL.fullmatch(row["title"] or "") for row in group.rows)
    return max((round(float(match[1]) * 60) for match in matches if match), default=0)


def _sum_minutes(groups: Iterable[EarlierGroup]) -> int:
    """Add up the rows. One that two merged profiles have counts once."""
    return sum({row["key"]: row["minutes"] for group in groups for row in group.rows}.values())
