"""Convert attendance to credited minutes, for the ledger and for previews of what it will credit.

A *stint* is one attendance, from check-in to check-out. Its *window* is the part of that time which
counts for its shift. A *session* is one day of one shift, and may have several stints. Times are
whole minutes since 1970.

Where stints overlap, the earlier check-in gets the minutes: windows of 9:00-11:00 and 10:00-12:00
count 120 and 60. So no minute counts twice, and the result does not depend on the order of arrival.
A stint too short for its shift takes nothing from others. The daily limit is also applied in
check-in order.

The services also share the rules for overlaps and attendances among imported hours.
"""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Hashable, Iterable, Mapping, Sequence
from datetime import date
from typing import Any, NamedTuple, NotRequired, Protocol, TypedDict, TypeVar

from shared.ids import id_from

DAY = 24 * 60
_SESSION_LEAD_MINUTES = 2 * 60  # a check-in up to this early belongs to the coming session


class CountingRules(TypedDict):
    """The hour rules that decide an attendance's minutes; see the hours service's ``Rules``."""

    grace_before: int
    grace_after: int
    step: int
    rounding: str
    minimum_share: int
    break_after: int
    break_minutes: int
    travel_minutes: int
    day_limit: int


class RecordingRules(TypedDict):
    """The hour rules for attendance that is recorded afterwards."""

    back_entry_allowed: bool
    recording_days: int  # working days


class TermsSnapshot(TypedDict):
    """The rounding, break and travel settings that applied, in minutes."""

    step: int
    nearest: NotRequired[bool]  # round to the nearest step instead of down
    break_after: NotRequired[int]
    break_minutes: NotRequired[int]
    travel: NotRequired[int]


class Terms(NamedTuple):
    """The rounding, break and travel settings, in minutes. The defaults disable all three."""

    step: int = 1
    nearest: bool = False
    """Round to the nearest multiple of ``step`` instead of down."""
    break_after: int = 0
    break_minutes: int = 0
    travel: int = 0

    @property
    def plain(self) -> bool:
        """Return whether credited minutes always equal minutes attended."""
        return self.step == 1 and not self.break_minutes and not self.travel

    def credited_minutes(self, present: int) -> tuple[int, int]:
        """Return the credited minutes, before travel, and the break deducted.

        Only time beyond ``break_after`` is deducted, so staying longer never earns less.
        """
        rest = max(0, min(self.break_minutes, present - self.break_after))
        minutes = present - rest
        if self.nearest:
            return (2 * minutes + self.step) // (2 * self.step) * self.step, rest
        return minutes - minutes % self.step, rest

    def to_snapshot(self, present: int) -> TermsSnapshot:
        """Return the settings relevant to a stint of ``present`` minutes, for its journal."""
        snapshot: TermsSnapshot = {"step": self.step}
        if self.nearest:
            snapshot["nearest"] = True
        if self.break_minutes and present > self.break_after:
            snapshot["break_after"] = self.break_after
            snapshot["break_minutes"] = self.break_minutes
        if self.travel:
            snapshot["travel"] = self.travel
        return snapshot

    @classmethod
    def from_snapshot(cls, snapshot: TermsSnapshot) -> "Terms":
        """Rebuild the terms from a journal's stored settings."""
        return cls(
            snapshot.get("step", 1),
            snapshot.get("nearest", False),
            snapshot.get("break_after", 0),
            snapshot.get("break_minutes", 0),
            snapshot.get("travel", 0),
        )


class Count(NamedTuple):
    """A stint's credited minutes and the adjustments that led to them."""

    minutes: int
    overlap: int = 0
    """Minutes of the window already credited to an earlier stint."""
    short: bool = False
    """Whether attendance was below the required share of the shift."""
    rest: int = 0
    """Minutes deducted for breaks."""
    travel: int = 0
    """Minutes added for travel."""
    held: int = 0
    """Minutes over the daily limit, held for approval."""
    limit: int = 0
    """The daily limit, set only when minutes are held."""


class Countable(Protocol):
    """A stint: an attendance whose window from ``start`` to ``end`` is clipped to its shift."""

    attendance_id: str
    check_in: int
    start: int
    end: int
    void: bool
    needed: int  # the minutes that the session's stints must reach together to count at all
    terms: Terms

    @property
    def session(self) -> Hashable: ...


StintT = TypeVar("StintT", bound=Countable, contravariant=True)


class Limits(Protocol[StintT]):
    """One volunteer's daily limits."""

    def day_of(self, stint: StintT, /) -> date: ...

    def limit_of(self, stint: StintT, day: date, /) -> int: ...


def clip_window(check_in: int, check_out: int, opens: int, closes: int) -> tuple[int, int]:
    """Clip an attendance to the period that counts; the window is empty when start == end."""
    start = max(check_in, opens)
    return start, max(start, min(check_out, closes))


def required_minutes(shift_start: int, shift_end: int, share: int) -> int:
    """Return ``share`` percent of a shift, rounded up, and per day if it spans several."""
    return -(-min(shift_end - shift_start, DAY) * share // 100)


def session_start(check_in: int, shift_start: int) -> int:
    """Return the shift's start, plus whole days if the check-in is on a later day of it."""
    return shift_start + (check_in - shift_start + _SESSION_LEAD_MINUTES) // DAY * DAY


def count_all(stints: Iterable[StintT], days: Limits[StintT]) -> dict[str, Count]:
    """Return each stint's count by attendance id."""
    ordered = sorted(stints, key=lambda stint: (stint.check_in, stint.attendance_id))
    present = _minutes_by_session(ordered)
    covered: list[tuple[int, int]] = []
    travelled: set[Hashable] = set()
    used: dict[date, int] = {}
    counts = {}
    for stint in ordered:
        if stint.void or stint.end <= stint.start:
            # A voided stint or an empty window earns nothing and blocks no other stint's minutes.
            counts[stint.attendance_id] = Count(0, short=_is_too_short(stint, present))
        elif _is_too_short(stint, present):
            counts[stint.attendance_id] = Count(0, short=True)
        else:
            overlap = _merge_window(covered, stint.start, stint.end)
            count = count_one(stint, overlap, travelled=stint.session in travelled)
            if count.travel:
                travelled.add(stint.session)
            counts[stint.attendance_id] = _apply_daily_limit(stint, count, used, days)
    return counts


def count_one(stint: Countable, overlap: int, *, travelled: bool) -> Count:
    """Count one stint, ignoring the daily limit.

    ``overlap`` is the minutes already credited to other stints; ``travelled`` is whether travel
    time for this shift has already been added.
    """
    minutes, rest = stint.terms.credited_minutes(stint.end - stint.start - overlap)
    travel = stint.terms.travel if minutes and not travelled else 0
    return Count(minutes + travel, overlap, False, rest, travel)


def _apply_daily_limit(
    stint: StintT, count: Count, used: dict[date, int], days: Limits[StintT]
) -> Count:
    """Return the count with any minutes over the daily limit held for approval.

    ``used`` has the minutes credited so far by day, and is updated. Travel counts towards the
    limit, and the whole stint belongs to one day even if it passes midnight.
    """
    day = days.day_of(stint)
    limit = days.limit_of(stint, day)
    before = used.get(day, 0)
    counts = max(0, min(count.minutes, limit - before))
    used[day] = before + counts
    if counts == count.minutes:
        return count
    return count._replace(minutes=counts, held=count.minutes - counts, limit=limit)


def _minutes_by_session(stints: Sequence[Countable]) -> dict[Hashable, int]:
    """Return the minutes attended per session."""
    minutes_by_session: dict[Hashable, int] = {}
    for stint in stints:
        minutes_by_session[stint.session] = (
            minutes_by_session.get(stint.session, 0) + stint.end - stint.start
        )
    return minutes_by_session


def _is_too_short(stint: Countable, present: dict[Hashable, int]) -> bool:
    return not stint.void and present[stint.session] < stint.needed


def _merge_window(covered: list[tuple[int, int]], start: int, end: int) -> int:
    """Merge a window into the sorted, disjoint ``covered``; return the overlap in minutes."""
    first = bisect_left(covered, start, key=lambda part: part[1])
    last = bisect_right(covered, end, key=lambda part: part[0])
    overlapping = covered[first:last]
    overlap = sum(max(0, min(end, stop) - max(start, begin)) for begin, stop in overlapping)
    if overlapping:
        start = min(start, overlapping[0][0])
        end = max(end, overlapping[-1][1])
    del covered[first:last]
    insort(covered, (start, end))
    return overlap


RowTimes = tuple[int, set[int]]
"""The number of minutes that an imported row claims, and the minutes that its times cover."""


def count_taken(minutes: set[int], rows: Sequence[RowTimes]) -> int:
    """Count those of ``minutes`` that the rows have."""
    # A row of one hour between 9:00 and 17:00 takes no more than that hour from another.
    return min(
        len(set().union(*(minutes & own for _, own in rows))),
        sum(min(len(minutes & own), claimed) for claimed, own in rows),
    )


def imported_entry_id(import_id: str, volunteer_id: str, row_key: str) -> str:
    """Return the id prefix that all ledger entries for one spreadsheet row share."""
    return id_from(import_id, volunteer_id, row_key)


def is_full_date(period: str | None) -> bool:
    """Return whether imported hours name their day: "2019-03-05", but not "2019-03" or None."""
    return len(period or "") == len("2019-03-05")


def is_imported_attendance(entry: Mapping[str, Any]) -> bool:
    """Return whether an entry of imported hours is an attendance (人次) while it has minutes.

    Each entry with a full date is one, so a volunteer's morning and afternoon rows are two. A
    ``supplementary`` entry only adds minutes to another entry's attendance.
    """
    return is_full_date(entry["date"]) and not entry.get("supplementary")
