"""Work out which credits to add and reverse when a volunteer's attendances change.

Claims affect each other: a minute that two of them cover counts once, and a day has a limit. So
``allocate`` counts the nearby claims again and returns a posting for each whose credit must change.
It reads and writes nothing.

>>> from dataclasses import replace
>>> from datetime import UTC, datetime
>>> from services.hours.rules.domain.values import Rules
>>> limits = DailyLimits(Rules(), UTC)
>>> def claim(key, from_hour, to_hour):
...     start = from_hour * 60
...     return TimeClaim(
...         key, "volunteer", revision=1, check_in=start, start=start, end=to_hour * 60, void=False,
...         session=Session("account", key, start), needed=0, terms=Rules().terms,
...         record={"shift_start": datetime(1970, 1, 1, tzinfo=UTC), "organisation_path": "/"},
...     )
>>> def show(allocation):
...     for posting in allocation.postings:
...         before = posting.reversed.count.minutes if posting.reversed else 0
...         print(posting.attendance_id, before, "->", posting.counted.minutes)

A volunteer helps at the library from 10:00 to 12:00:

>>> library = claim("library", 10, 12)
>>> show(allocate({"library": library}, {}, limits))
library 0 -> 120

An attendance in the park from 09:00 to 11:00 arrives afterwards. The earlier check-in gets the hour
that they share, so the library's credit is replaced:

>>> credited = {"library": replace(library, count=Count(120))}
>>> show(allocate({"park": claim("park", 9, 11)}, credited, limits))
library 120 -> 60
park 0 -> 120
"""

from collections.abc import Collection, Iterable, Mapping
from datetime import date
from types import MappingProxyType
from typing import NamedTuple

from services.hours.ledger.domain.daily_limits import DailyLimits, LongDay, group_long_days
from services.hours.ledger.domain.time_claims import Session, TimeClaim
from services.hours.rules.domain.values import DAY
from shared.hour_counting import Count, count_all, count_one

Claims = Mapping[str, TimeClaim]
"""One volunteer's claims by attendance id."""

REACH = 4 * DAY
"""A change affects only claims that check in within this many minutes of it. Worst case, one day
per step: it makes a claim in its session long enough to count, which takes minutes from a second,
which moves that session's travel time to a third, which leaves less of the daily limit to a fourth.
"""


class Posting(NamedTuple):
    """A change to one attendance: a reversal of its active credit, a new credit, or both."""

    attendance_id: str
    credited: TimeClaim | None
    counted: Count
    """The minutes that count after the change."""
    reversed: TimeClaim | None
    requested: bool
    """False if the posting is only a side effect of a change to another claim."""


class Allocation(NamedTuple):
    """The ledger changes for one volunteer, and the over-limit days that they affect."""

    postings: list[Posting]
    attendance_deltas: dict[Session, int]
    """Change in the volunteer's attendance count per session: 1 or -1."""
    long_days: Mapping[date, LongDay] = MappingProxyType({})


def allocate(
    changes: Mapping[str, TimeClaim | None],
    standing: Claims,
    days: DailyLimits,
    again: Collection[str] = (),
) -> Allocation:
    """Return the postings that apply ``changes`` (claims by attendance id; None removes one).

    ``standing`` holds the claims already credited, ``days`` the daily limits, and ``again`` the ids
    of unchanged attendances to recount. ``standing`` must cover twice REACH around every change and
    recount, because a claim's minutes depend on the others within REACH of it.
    """
    if not standing and len(changes) == 1:
        [new] = changes.values()
        # The usual check-out stands alone, is long enough to count and is within the daily limit.
        # ``needed`` is 0 if the claim alone meets the shift's minimum attendance. ``may_pass`` asks
        # whether these minutes, in one claim, could exceed a daily limit.
        if new and not new.needed and not days.source.may_pass(new.end - new.start, 1):
            return _allocate_single(new)

    # Count every claim as it will be after the changes.
    after = {key: claim for key, claim in {**standing, **changes}.items() if claim is not None}
    counts = count_all(after.values(), days)

    # A correction affects the claims near its old time as well as those near its new time.
    changed_claims = [
        claim for key in changes for claim in (standing.get(key), changes[key]) if claim
    ]
    near = [*changed_claims, *(standing[key] for key in again if key in standing)]

    postings = []
    for key in {**standing, **changes}:
        old = standing.get(key)
        new = after.get(key)
        if key in changes:
            if new or old:  # removing a claim that has no credit posts nothing
                count = counts.get(key, Count(0))
                postings.append(Posting(key, new, count, reversed=old, requested=True))
        elif new and counts[key] != new.count and _is_within_reach(new, near):
            # The claim is unchanged, but now counts differently. Beyond REACH, a difference may
            # only mean that the claim's own neighbours were not loaded.
            postings.append(Posting(key, new, counts[key], reversed=new, requested=key in again))

    deltas = _count_attendance_changes(changed_claims, standing, after)
    recounted = [after[key] for key in again if key in after]
    long_days = _affected_long_days(postings, recounted, after, counts, days)
    return Allocation(postings, deltas, long_days)


def _count_attendance_changes(
    changed_claims: Iterable[TimeClaim], before: Claims, after: Claims
) -> dict[Session, int]:
    """Return 1 for each session that is newly attended, and -1 for each that no longer is.

    A second check-in at the same shift changes nothing: it is still one attendance (人次).
    """
    sessions_before = _attended_sessions(before.values())
    sessions_after = _attended_sessions(after.values())
    deltas = {}
    for session in {claim.session for claim in changed_claims}:
        was_attended = session in sessions_before
        is_attended = session in sessions_after
        if is_attended != was_attended:
            deltas[session] = 1 if is_attended else -1
    return deltas


def _allocate_single(new: TimeClaim) -> Allocation:
    """Allocate a claim with no other claims nearby (the common fast path)."""
    # ``plain`` means that no rounding, break or travel rule applies. Otherwise count the claim with
    # no overlap (0) and with its travel time not yet given.
    plain = new.terms.plain
    count = Count(new.end - new.start) if plain else count_one(new, 0, travelled=False)
    posting = Posting(new.attendance_id, new, count, None, True)
    return Allocation([posting], {} if new.void else {new.session: 1})


def _affected_long_days(
    postings: Iterable[Posting],
    recounted: Iterable[TimeClaim],
    claims: Claims,
    counts: Mapping[str, Count],
    days: DailyLimits,
) -> dict[date, LongDay]:
    """Return the days on which minutes held over the daily limit may have changed."""
    affected_days = {days.day_of(claim) for claim in recounted if claim.count.held}
    for posting in postings:
        if posting.credited and posting.counted.held:
            affected_days.add(days.day_of(posting.credited))
        if posting.reversed and posting.reversed.count.held:
            affected_days.add(days.day_of(posting.reversed))
    return group_long_days(affected_days, claims.values(), counts, days) if affected_days else {}


def _is_within_reach(claim: TimeClaim, changed_claims: Iterable[TimeClaim]) -> bool:
    return any(abs(claim.check_in - other.check_in) <= REACH for other in changed_claims)


def _attended_sessions(claims: Iterable[TimeClaim]) -> set[Session]:
    return {claim.session for claim in claims if not claim.void}
