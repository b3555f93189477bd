"""Calculate the credited minutes of each of a volunteer's claims.

Where claims overlap, the earlier check-in gets the minutes, so no minute counts twice and the
result depends only on the set of claims. A claim too short for its shift takes nothing from others.
The daily limit is also applied in check-in order.

A claim is one attendance's time, submitted for crediting.
"""

from bisect import bisect_left, bisect_right, insort
from collections.abc import Iterable, Sequence
from datetime import date

from services.hours.domain.claims import Claim, Count, Session
from services.hours.domain.daily_limits import DailyLimits


def count_all(claims: Iterable[Claim], days: DailyLimits) -> dict[str, Count]:
    """Return each claim's count by attendance id."""
    ordered = sorted(claims, key=lambda claim: (claim.check_in, claim.attendance_id))
    present = _minutes_by_session(ordered)
    covered: list[tuple[int, int]] = []
    travelled: set[Session] = set()
    used: dict[date, int] = {}
    counts = {}
    for claim in ordered:
        if claim.void or claim.end <= claim.start:
            counts[claim.attendance_id] = Count(0, short=_is_too_short(claim, present))
        elif _is_too_short(claim, present):
            counts[claim.attendance_id] = Count(0, short=True)
        else:
            overlap = _merge_window(covered, claim.start, claim.end)
            count = count_one(claim, overlap, travelled=claim.session in travelled)
            if count.travel:
                travelled.add(claim.session)
            counts[claim.attendance_id] = _apply_daily_limit(claim, count, used, days)
    return counts


def count_one(claim: Claim, overlap: int, *, travelled: bool) -> Count:
    """Count one claim, ignoring the daily limit.

    ``overlap`` is the minutes already credited to other claims; ``travelled`` is whether travel
    time for this shift has already been added.
    """
    minutes, rest = claim.terms.credited_minutes(claim.end - claim.start - overlap)
    travel = claim.terms.travel if minutes and not travelled else 0
    return Count(minutes + travel, overlap, False, rest, travel)


def _apply_daily_limit(
    claim: Claim, count: Count, used: dict[date, int], days: DailyLimits
) -> Count:
    """Return the count with any minutes over the daily limit held for approval."""
    day = days.day_of(claim)
    limit = days.limit_of(claim, day)
    before = used.get(day, 0)
    counts = max(0, min(count.minutes, limit - before))
    used[day] = before + counts
    if counts == count.minutes:
        return count
    return count._replace(minutes=counts, held=count.minutes - counts, limit=limit)


def _minutes_by_session(claims: Sequence[Claim]) -> dict[Session, int]:
    """Return the minutes attended per session."""
    minutes_by_session: dict[Session, int] = {}
    for claim in claims:
        minutes_by_session[claim.session] = (
            minutes_by_session.get(claim.session, 0) + claim.end - claim.start
        )
    return minutes_by_session


def _is_too_short(claim: Claim, present: dict[Session, int]) -> bool:
    return not claim.void and present[claim.session] < claim.needed


def _merge_window(covered: list[tuple[int, int]], start: int, end: int) -> int:
    """Merge a window into the sorted, disjoint ``covered``; return the overlap in minutes."""
    first = bisect_left(covered, start, key=lambda part: part[1])
    last = bisect_right(covered, end, key=lambda part: part[0])
    overlapping = covered[first:last]
    overlap = sum(max(0, min(end, stop) - max(start, begin)) for begin, stop in overlapping)
    if overlapping:
        start, end = min(start, overlapping[0][0]), max(end, overlapping[-1][1])
    del covered[first:last]
    insort(covered, (start, end))
    return overlap
