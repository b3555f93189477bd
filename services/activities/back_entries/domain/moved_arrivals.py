"""Let the attendance of a volunteer who waits at the door follow her shift's corrected times."""

from collections.abc import Iterable
from datetime import tzinfo

from services.activities.back_entries.domain.records import MovedShift
from services.activities.back_entries.domain.shift_moves import follow_move
from services.activities.programme.domain.records import required
from services.activities.sign_ups.domain.arrivals import as_admitted, uncounted_fields
from services.activities.sign_ups.domain.intervals import (
    close_lapsed,
    with_closed_interval,
    with_times,
)
from services.activities.sign_ups.domain.records import SignUp, SignUpChanges


def move_uncounted(
    row: SignUp, others: Iterable[SignUp], move: MovedShift, zone: tzinfo
) -> SignUpChanges:
    """Return the change that moves her uncounted attendance. ``others`` are her nearby sign-ups.

    The shift is over, so a check-in that is still open is first closed as a forgotten one.
    """
    admitted = as_admitted(row)
    if admitted["open"]:
        admitted = with_closed_interval(admitted, close_lapsed(admitted, others))
    intervals = []
    for interval in admitted["intervals"]:
        start, end = follow_move(interval, move, zone)
        intervals.append(with_times(interval, start, max(start, end)))
    if not intervals:
        return {}
    arrival = required(row["arrival"]).copy()
    arrival["at"] = intervals[0]["check_in_at"]
    if "left_at" in arrival:
        arrival["left_at"] = intervals[-1]["check_out_at"]
    return uncounted_fields({**admitted, "arrival": arrival, "intervals": intervals})
