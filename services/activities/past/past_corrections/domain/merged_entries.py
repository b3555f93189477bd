"""Treat as one the entries that two profiles of one woman have at a shift, once they are merged.

Each attendance stays stored, so that undoing the merge gives it back. The form shows one row, and
an edit of that row applies to all of them.
"""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from datetime import timedelta
from itertools import combinations

from services.activities.past.back_entries.domain.shift_moves import Times
from services.activities.past.past_corrections.domain.changes import Edit, clip
from services.activities.past.past_corrections.domain.entries import Entry, RecordedShift


def group_entries(recorded: RecordedShift) -> list[list[Entry]]:
    """Return the entries of each row, the one that names the row first.

    A volunteer who took a break still has a row for each stay.
    """
    by_person: dict[tuple[str, bool], list[Entry]] = defaultdict(list)
    for entry in recorded.entries:
        by_person[entry.volunteer_id, entry.pending is None].append(entry)
    groups = []
    for entries in by_person.values():
        if len(entries) > 1 and _are_merged(entries, recorded):
            groups.append(sorted(entries, key=_rank, reverse=True))
        else:
            groups += ([entry] for entry in entries)
    return groups


def _are_merged(entries: Sequence[Entry], recorded: RecordedShift) -> bool:
    row = recorded.sign_ups.get(entries[0].volunteer_id)
    origins = row.get("attendance_origins", {}) if row else {}
    profile_ids = {
        dict(entry.pending).get("merged_from") if entry.pending else origins.get(entry.key)
        for entry in entries
    }
    if len(profile_ids) > 1:
        return True
    times = [span([entry]) for entry in entries if entry.interval]
    return any(one[0] < other[1] and other[0] < one[1] for one, other in combinations(times, 2))


def _rank(entry: Entry) -> tuple[bool, timedelta, int]:
    if entry.interval is None:
        return entry.came, timedelta(), 0
    start, end = span([entry])
    return entry.came, end - start, entry.interval.get("credited", 0)


def span(entries: Sequence[Entry]) -> Times:
    """Return the first arrival and the last departure. One of the entries must have an interval."""
    intervals = [entry.interval for entry in entries if entry.interval]
    return (
        min(interval["check_in_at"] for interval in intervals),
        max(interval["check_out_at"] for interval in intervals),
    )


def share_edits(recorded: RecordedShift, edits: Mapping[str, Edit]) -> dict[str, Edit]:
    """Return the edits that a row's edit implies for its other entries."""
    shared: dict[str, Edit] = {}
    for group in group_entries(recorded):
        entries = [entry for entry in group if entry.came == group[0].came]
        edited = [entry for entry in entries if entry.key in edits]
        if len(edited) == 1:
            edit = edits[edited[0].key]
            others = (entry for entry in entries if entry is not edited[0])
            shared |= {entry.key: _follow(entry, edited[0], edit) for entry in others}
    return shared


def _follow(entry: Entry, edited: Entry, edit: Edit) -> Edit:
    """Take from an entry whatever time the edited one must not have."""
    if edit.came is False or entry.interval is None or edited.interval is None:
        return Edit(came=False)
    times = span([entry])
    inside = clip(times, edit.check_in_at or times[0], edit.check_out_at or times[1])
    if inside[0] >= inside[1]:
        return Edit(came=False)
    if entry.came:
        return Edit(None, *inside) if inside != times else Edit()
    # Restoring her needs no second back-entry for the same time.
    is_covered = span([entry, edited]) == span([edited]) and not entry.is_check_in
    return Edit() if is_covered else Edit(edit.came, *inside)
