"""Let the attendance of a volunteer who waits at the door follow her shift's corrected times."""

from collections.abc import Iterable
from datetime import tzinfo

from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.arrivals import (
    as_admitted,
    has_uncounted,
    uncounted_fields,
)
from services.activities.core.sign_ups.domain.intervals import (
    close_lapsed,
    with_closed_interval,
    with_times,
)
from services.activities.core.sign_ups.domain.records import (
    Interval,
    MovedTimes,
    SignUp,
    SignUpChanges,
)
from services.activities.past.back_entries.domain.records import MovedShift, SubmittedBatch
from services.activities.past.back_entries.domain.shift_moves import Times, follow_move


def find_times_before(interval: Interval, batch_id: str) -> Times | None:
    """Return the times that ``move_interval`` replaced, unless they have changed again since."""
    moved = interval.get("moves", {}).get(batch_id)
    if moved is None or moved["after"] != [interval["check_in_at"], interval["check_out_at"]]:
        return None
    start, end = moved["before"]
    return start, end


def move_interval(
    interval: Interval, move: MovedShift, batch: SubmittedBatch, zone: tzinfo
) -> Interval:
    """Return the interval with the times that a line of the batch would have given it.

    It records its earlier times, as that line would. If Hu left at 16:50 and the shift is corrected
    to end at 16:30, her stay ends at 16:30, and at 16:50 again after an undo.
    """
    before = (interval["check_in_at"], interval["check_out_at"])
    if "undoes" in batch:
        start, end = find_times_before(interval, batch["undoes"]) or before
    else:
        start, end = follow_move(interval, move, zone)
    end = max(start, end)
    if (start, end) == before:
        return interval
    times: MovedTimes = {"before": [*before], "after": [start, end]}
    moves = interval.get("moves", {}) | {batch["_id"]: times}
    return {**with_times(interval, start, end), "moves": moves}


def follows_batch(row: SignUp, batch: SubmittedBatch) -> bool:
    """Return whether she has uncounted attendance, even outside a shift that an undo restores."""
    arrival = row.get("arrival")
    if arrival and "undoes" in batch:
        return "uncounted" in arrival
    return has_uncounted(row)


def move_uncounted(
    row: SignUp, others: Iterable[SignUp], move: MovedShift, batch: SubmittedBatch, zone: tzinfo
) -> SignUpChanges:
    """Return the change that moves her uncounted attendance. ``others`` are her nearby sign-ups.

    The shift is over, so a check-in that is still open is first closed as a forgotten one.
    """
    admitted = as_admitted(row)
    if admitted["open"]:
        admitted = with_closed_interval(admitted, close_lapsed(admitted, others))
    intervals = [move_interval(interval, move, batch, zone) for interval in admitted["intervals"]]
    if not intervals:
        return {}
    arrival = required(row["arrival"]).copy()
    arrival["at"] = intervals[0]["check_in_at"]
    if "left_at" in arrival:
        arrival["left_at"] = intervals[-1]["check_out_at"]
    return uncounted_fields({**admitted, "arrival": arrival, "intervals": intervals})
