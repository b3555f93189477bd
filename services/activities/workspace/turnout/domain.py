"""Count how well each shift was staffed: the people needed, filled, expected and absent.

A shift is counted from its publication, on the local date of its start. ``expected`` and ``absent``
leave out lessons, and ``absent`` holds only the no-shows who have been marked.

The counts are added to *series*: running totals by organisation, year and day
(shared/office/overview/series.py). A shift's ``place`` is not a venue, but the year and its
organisation's path in that year. A shift at "2026/county/town/" on 5 March adds to the *slot*
"0305" of the 2026 series of both the town and the county.

A *holder* is a sign-up that occupies one of a role's places.
"""

from collections import Counter
from collections.abc import Callable, Iterable, Iterator
from datetime import UTC, datetime
from typing import TypedDict

from services.activities.core.programme.domain.records import Activity, RoleView, Shift
from services.activities.core.programme.domain.role_credits import TRAINING, get_credit_type
from services.activities.core.programme.domain.staffing import count_staffing
from shared.office.overview.series import Locate, Tally, slot_of, targets_of

HOLDING_STATUSES = ("accepted", "no_show")
# ``short_from`` of an activity that has no opening time for sign-ups.
_ALWAYS = datetime(1970, 1, 1, tzinfo=UTC)

Holders = Counter[tuple[str, str, str]]
"""Numbers of sign-ups by shift id, role id and status."""
DayOf = Callable[[Shift], str]


class CountedShift(TypedDict):
    """A shift as it is counted. Until its start, it is short from ``short_from``, if set."""

    _id: str
    activity_id: str
    place: str
    series: list[str]
    day: str
    start: datetime
    end: datetime
    short_from: datetime | None
    counts: dict[str, int]


def count_shifts(
    activity: Activity, holders: Holders, day_of: DayOf, locate: Locate
) -> Iterator[CountedShift]:
    """Count the activity's shifts that were open for sign-up.

    A role *needs* its minimum if it has one, and otherwise all its places, or nobody if it is for
    learners. ``filled`` counts holders up to that need, and ``expected`` counts all of them. A role
    that needs 3 and has 5 holders gives 3 needed, 3 filled and 5 expected.

    ``day_of`` returns a shift's local date, "2026-03-05". ``locate`` turns a year and today's path
    into that year's place.
    """
    for shift in (shift for shift in activity["shifts"] if _was_offered(activity, shift)):
        key = shift["shift_id"]
        day = day_of(shift)
        # The zeros only complete the type: none of the counts below depends on them.
        roles: list[RoleView] = [
            {
                **role,
                "taken": sum(holders[key, role["role_id"], status] for status in HOLDING_STATUSES),
                "waiting": 0,
                "applied": 0,
                "free": 0,
            }
            for role in shift["roles"]
        ]
        staffing = count_staffing(roles)
        place = locate(day[:4] + activity["organisation_path"])
        counts = {"needed": staffing.needed, "filled": staffing.filled}
        if all(get_credit_type(role) != TRAINING for role in roles):
            absent = sum(holders[key, role["role_id"], "no_show"] for role in roles)
            counts |= {"expected": staffing.accepted, "absent": absent}
        is_short = staffing.missing and activity["status"] == "published"
        yield {
            "_id": key,
            "activity_id": activity["_id"],
            "place": place,
            "series": sorted({series for series, _ in targets_of(place)}),
            "day": day,
            "start": shift["start"],
            "end": shift["end"],
            "short_from": (activity.get("opens_at") or _ALWAYS) if is_short else None,
            "counts": counts,
        }


def _was_offered(activity: Activity, shift: Shift) -> bool:
    """Check whether people could sign up for the shift, and it was not called off."""
    published_at = activity["published_at"]
    cancelled_at = activity.get("cancelled_at")
    if shift["cancelled"] is not None or published_at is None or shift["end"] <= published_at:
        return False
    return activity["status"] != "cancelled" or bool(cancelled_at and shift["end"] <= cancelled_at)


def add_shifts(tally: Tally, shifts: Iterable[CountedShift], sign: int = 1) -> None:
    """Add (1) or subtract (-1) the shifts' counts."""
    for shift in shifts:
        slot = slot_of(shift["day"])
        # A target is a series' id with "subtree", or with "own" for the host's own share.
        for target in targets_of(shift["place"]):
            for name, amount in shift["counts"].items():
                tally[target, name, slot] += sign * amount
