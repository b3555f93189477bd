"""Decide which of a duty's new times continues which old one, so that people stay on it.

The edit form sends times without ids. A time that keeps its ``time_id`` is the same shift, moved
with its people.
"""

from collections.abc import Callable, Mapping, Sequence
from fractions import Fraction
from itertools import pairwise, permutations

from services.activities.staffing.duties.domain.pattern import MAX_TIMES
from services.activities.staffing.duties.domain.records import DutyTime

Times = Mapping[str, object]
"""A ``start`` and an ``end``, as HH:MM."""

_MINUTES_A_DAY = 24 * 60
_MAX_FORMER = 16


def identify_times(
    sent: Sequence[Times],
    before: Sequence[DutyTime],
    former: Sequence[DutyTime],
    new_id: Callable[[int], str],
) -> list[DutyTime]:
    """Give each time the id of the earlier one that is most like it.

    1. The pairs that overlap most count. 11:30-17:00 continues 12:00-17:00, and not 08:00-12:00.
    2. If the number of times stays, one that overlaps none continues the one in its position.
       A second shift that moves from 14:00-16:00 to 16:00-18:00 keeps its people.
    3. A time that the duty had ``former``ly takes up that id, so putting it back restores it.

    ``new_id`` takes the position of any other time.
    """
    times = sorted(sent, key=lambda time: str(time["start"]))
    time_ids = _match_by_overlap(times, before)
    for position, time in enumerate(times):
        candidates = [old for old in reversed(former) if _span(old) == _span(time)]
        if len(times) == len(before):
            candidates.insert(0, before[position])
        unused = (old["time_id"] for old in candidates if old["time_id"] not in time_ids.values())
        if position not in time_ids:
            time_ids[position] = next(unused, None) or new_id(position)
    return [
        DutyTime(time_id=time_ids[position], start=str(time["start"]), end=str(time["end"]))
        for position, time in enumerate(times)
    ]


def carry_edit(
    sent: Sequence[Times], seen: Sequence[DutyTime], other: Sequence[DutyTime]
) -> Sequence[Times]:
    """Make in another period's times the edit that turned the times ``seen`` into those ``sent``.

    February's morning already starts earlier. If January's afternoon is made longer, February keeps
    its morning and gets the longer afternoon. Where that would overlap, it takes the times sent.
    """
    before = {time["time_id"]: time for time in seen}
    # ``str`` gives a new time a temporary id, its position. The caller assigns real ids afterwards.
    edited = {time["time_id"]: time for time in identify_times(sent, seen, (), str)}
    # Times that are sent unchanged replace the other period's as a whole.
    if edited == before:
        return sent
    result = [time for time_id, time in edited.items() if time_id not in before]
    for time in other:
        old = before.get(time["time_id"])
        new = edited.get(time["time_id"])
        # A time that only the other period has stays. One that the edit deleted is dropped.
        if old is None:
            result.append(time)
        elif new is not None:
            start = time["start"] if new["start"] == old["start"] else new["start"]
            end = time["end"] if new["end"] == old["end"] else new["end"]
            result.append({**time, "start": start, "end": end})
    spans = sorted(set(map(_span, result)))
    overlaps = any(later[0] < earlier[1] for earlier, later in pairwise(spans))
    if overlaps or not 0 < len(spans) <= MAX_TIMES:
        return sent
    return [*{_span(time): time for time in result}.values()]


def remember_times(former: Sequence[DutyTime], replaced: Sequence[DutyTime]) -> list[DutyTime]:
    """Return the duty's latest former times, the oldest first."""
    kept = [time for time in former if time not in replaced]
    return [*kept, *replaced][-_MAX_FORMER:]


def _match_by_overlap(times: Sequence[Times], before: Sequence[DutyTime]) -> dict[int, str]:
    """Try every pairing, of which four times have 24, and return the best one's ids by position."""
    candidates: list[DutyTime | None] = [*before]
    candidates += [None] * (len(times) - len(before))

    def score(pairing: Sequence[DutyTime | None]) -> Fraction:
        pairs = zip(times, pairing, strict=True)
        return sum((_likeness(time, old) for time, old in pairs if old), Fraction())

    best = max(permutations(candidates, len(times)), key=score)
    return {
        position: old["time_id"]
        for position, old in enumerate(best)
        if old and _likeness(times[position], old)
    }


def _likeness(first: Times, second: Times) -> Fraction:
    """Return the share of their joint time in which both run: 1 for equal times, 0 for apart."""
    first_start, first_end = _span(first)
    second_start, second_end = _span(second)
    common = min(first_end, second_end) - max(first_start, second_start)
    joint = max(first_end, second_end) - min(first_start, second_start)
    return Fraction(max(0, common), joint)


def _span(time: Times) -> tuple[int, int]:
    """Return the minutes since midnight. A night shift ends after 24:00."""
    start, end = (
        int(str(time[name])[:2]) * 60 + int(str(time[name])[3:]) for name in ("start", "end")
    )
    return start, end if end > start else end + _MINUTES_A_DAY
