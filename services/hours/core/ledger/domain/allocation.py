"""Work out which credits to add and reverse when a volunteer's attendances change.

Stints affect each other: a minute that two of them cover counts once, and a day has a limit. So
``allocate`` counts the nearby stints again and returns a posting for each whose credit must change.
It reads and writes nothing.

>>> from dataclasses import replace
>>> from datetime import UTC, datetime
>>> from services.hours.core.rules.domain.values import Rules
>>> limits = DailyLimits(Rules(), UTC)
>>> def stint(key, from_hour, to_hour):
...     start = from_hour * 60
...     return Stint(
...         key, "volunteer", revision=1, check_in=start, start=start, end=to_hour * 60, void=False,
...         session=Session("account", key, start), needed=0, terms=Rules().terms,
...         record={"shift_start": datetime(1970, 1, 1, tzinfo=UTC), "organisation_path": "/"},
...     )
>>> def show(allocation):
...     for posting in allocation.postings:
...         before = posting.reversed.count.minutes if posting.reversed else 0
...         print(posting.attendance_id, before, "->", posting.counted.minutes)

A volunteer helps at the library from 10:00 to 12:00:

>>> library = stint("library", 10, 12)
>>> show(allocate({"library": library}, {}, limits))
library 0 -> 120

An attendance in the park from 09:00 to 11:00 arrives afterwards. The earlier check-in gets the hour
that they share, so the library's credit is replaced:

>>> credited = {"library": replace(library, count=Count(120))}
>>> show(allocate({"park": stint("park", 9, 11)}, credited, limits))
library 120 -> 60
park 0 -> 120
"""

from collections.abc import Collection, Iterable, Mapping
from dataclasses import replace
from datetime import date, tzinfo
from types import MappingProxyType
from typing import NamedTuple

from services.hours.core.ledger.domain.daily_limits import DailyLimits, LongDay, group_long_days
from services.hours.core.ledger.domain.stints import Session, Stint
from services.hours.core.ledger.domain.times import to_local_time
from services.hours.core.rules.domain.values import DAY
from shared.hour_counting import Count, count_all, count_one

Stints = Mapping[str, Stint]
"""One volunteer's stints by attendance id."""

REACH = 4 * DAY
"""A change affects only stints that check in within this many minutes of it. Worst case, one day
per step: it makes a stint in its session long enough to count, which takes minutes from a second,
which moves that session's travel time to a third, which leaves less of the daily limit to a fourth.
"""


class Posting(NamedTuple):
    """A change to one attendance: a reversal of its active credit, a new credit, or both."""

    attendance_id: str
    credited: Stint | None
    counted: Count
    """The minutes that count after the change."""
    reversed: Stint | None
    requested: bool
    """False if the posting is only a side effect of a change to another stint."""


class Allocation(NamedTuple):
    """The ledger changes for one volunteer, and the over-limit days that they affect."""

    postings: list[Posting]
    attendance_deltas: dict[Session, int]
    """Change in the volunteer's attendance count per session: 1 or -1."""
    long_days: Mapping[date, LongDay] = MappingProxyType({})


def allocate(
    changes: Mapping[str, Stint | None],
    standing: Stints,
    days: DailyLimits,
    again: Collection[str] = (),
) -> Allocation:
    """Return the postings that apply ``changes`` (stints by attendance id; None removes one).

    ``standing`` holds the stints already credited, ``days`` the daily limits, and ``again``
    unchanged attendances to recount. ``standing`` must cover twice REACH around every change and
    recount, because a stint's minutes depend on the others within REACH of it.
    """
    if not standing and len(changes) == 1:
        [new] = changes.values()
        # The usual check-out stands alone, is long enough to count and is within the daily limit.
        # ``needed`` is 0 if the stint alone meets the shift's minimum attendance. ``may_pass`` asks
        # whether these minutes, in one stint, could exceed a daily limit.
        if new and not new.needed and not days.source.may_pass(new.end - new.start, 1):
            return _allocate_single(new)

    # Count every stint as it will be after the changes.
    changes = _join_sessions(changes, standing, days.zone)
    after = {key: stint for key, stint in {**standing, **changes}.items() if stint is not None}
    counts = count_all(after.values(), days)

    # A correction affects the stints near its old time as well as those near its new time.
    changed_stints = [
        stint for key in changes for stint in (standing.get(key), changes[key]) if stint
    ]
    near = [*changed_stints, *(standing[key] for key in again if key in standing)]

    postings = []
    for key in {**standing, **changes}:
        old = standing.get(key)
        new = after.get(key)
        if key in changes:
            if new or old:  # removing a stint that has no credit posts nothing
                count = counts.get(key, Count(0))
                postings.append(Posting(key, new, count, reversed=old, requested=True))
        elif new and counts[key] != new.count and _is_within_reach(new, near):
            # The stint is unchanged, but now counts differently. Beyond REACH, a difference may
            # only mean that the stint's own neighbours were not loaded.
            postings.append(Posting(key, new, counts[key], reversed=new, requested=key in again))

    deltas = _count_attendance_changes(changed_stints, standing, after)
    recounted = [after[key] for key in again if key in after]
    long_days = _affected_long_days(postings, recounted, after, counts, days)
    return Allocation(postings, deltas, long_days)


def _join_sessions(
    changes: Mapping[str, Stint | None], standing: Stints, zone: tzinfo
) -> dict[str, Stint | None]:
    """Return the changes, with each stint in the session that its shift already has on that date.

    A session is named after its shift's start, which can be edited. If that moves from 09:00 to
    08:00 and only one of two stays is revised, the revised one remains in the session of 09:00.
    """

    def shift_and_date(stint: Stint) -> tuple[str, date]:
        return stint.session.shift_id, to_local_time(stint.session.day, zone)[0]

    starts = {
        shift_and_date(stint): stint.session.day
        for key, stint in standing.items()
        if key not in changes and not stint.void
    }
    joined = dict(changes)
    for key, stint in changes.items():
        if stint is None or stint.void:
            continue
        day = starts.setdefault(shift_and_date(stint), stint.session.day)
        if day != stint.session.day:
            session = stint.session._replace(day=day)
            joined[key] = replace(stint, session=session, record={**stint.record, "day": day})
    return joined


def _count_attendance_changes(
    changed_stints: Iterable[Stint], before: Stints, after: Stints
) -> dict[Session, int]:
    """Return 1 for each session that is newly attended, and -1 for each that no longer is.

    A second check-in at the same shift changes nothing: it is still one attendance (人次).
    """
    sessions_before = _attended_sessions(before.values())
    sessions_after = _attended_sessions(after.values())
    deltas = {}
    for session in {stint.session for stint in changed_stints}:
        was_attended = session in sessions_before
        is_attended = session in sessions_after
        if is_attended != was_attended:
            deltas[session] = 1 if is_attended else -1
    return deltas


def _allocate_single(new: Stint) -> Allocation:
    """Allocate a stint with no other stints nearby (the common fast path)."""
    plain = new.terms.plain
    count = Count(new.end - new.start) if plain else count_one(new, overlap=0, travelled=False)
    posting = Posting(new.attendance_id, new, count, reversed=None, requested=True)
    return Allocation([posting], {} if new.void else {new.session: 1})


def _affected_long_days(
    postings: Iterable[Posting],
    recounted: Iterable[Stint],
    stints: Stints,
    counts: Mapping[str, Count],
    days: DailyLimits,
) -> dict[date, LongDay]:
    """Return the days on which minutes held over the daily limit may have changed."""
    affected_days = {days.day_of(stint) for stint in recounted if stint.count.held}
    for posting in postings:
        if posting.credited and posting.counted.held:
            affected_days.add(days.day_of(posting.credited))
        if posting.reversed and posting.reversed.count.held:
            affected_days.add(days.day_of(posting.reversed))
    return group_long_days(affected_days, stints.values(), counts, days) if affected_days else {}


def _is_within_reach(stint: Stint, changed_stints: Iterable[Stint]) -> bool:
    return any(abs(stint.check_in - other.check_in) <= REACH for other in changed_stints)


def _attended_sessions(stints: Iterable[Stint]) -> set[Session]:
    return {stint.session for stint in stints if not stint.void}
