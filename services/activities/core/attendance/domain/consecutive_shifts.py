"""Read a scan at a change of shifts, when the volunteer may be staying for the next one.

She scans at 11:55, between a morning shift from 9:00 to 12:00 and an afternoon shift from 12:00.
If she stays, she is checked in to the afternoon at once. A bridge keeps her checked in to the
morning until 12:00, so that she loses no minute.
"""

from collections.abc import Sequence
from datetime import datetime

from services.activities.core.attendance.domain.scan_readings import (
    MARGIN,
    SOON,
    Move,
    Scan,
    ScanReading,
    can_check_in,
)
from services.activities.core.sign_ups.domain.intervals import (
    list_arrivals,
    list_valid_intervals,
)
from services.activities.core.sign_ups.domain.records import SignUp


def read_continuation(scan: Scan, left: Sequence[SignUp], at: datetime) -> ScanReading | None:
    """Return the reading in which she stays for another shift, or None if none is due.

    ``left`` are the sign-ups from which she checks out at ``at``. She loses no minute in between: a
    scan at 12:05 backdates the afternoon's check-in to 12:00, and one at 11:55 adds a bridge.
    """
    first = left[0]
    for row in scan.rows:
        if row in left:
            # She checked in early, and may be scanning again because the shift is starting.
            if not _was_waiting(row, scan, at):
                continue
            move = Move("resume", row, at)
        elif can_check_in(row, scan) and row["opens_at"] <= at and _is_next(first, row, at):
            boundary = max(first["end"], row["start"])
            is_seamless = boundary <= at <= first["end"] + MARGIN and not list_valid_intervals(row)
            move = Move("in", row, boundary if is_seamless else at)
        else:
            continue
        return ScanReading("continue", row, move.at, (*build_bridge(first, row, at), move))
    return None


def join_moves(leaving: tuple[Move, ...], onward: ScanReading) -> tuple[Move, ...]:
    """Return the check-outs in ``leaving``, followed by the moves of going on.

    A check-out followed by a bridge would split one shift's attendance in two, so that pair becomes
    a single "hold".
    """
    first, *rest = onward.moves
    if first.kind != "bridge":
        return leaving + onward.moves
    kept = [move for move in leaving if move != first._replace(kind="out")]
    return (*kept, first._replace(kind="hold"), *rest)


def _is_next(first: SignUp, second: SignUp, at: datetime) -> bool:
    """Return whether a scan at ``at`` can mean going on from the first shift to the second.

    From the morning to the afternoon, it can at 11:45, but not yet at 11:40.
    """
    follows = first["start"] <= at and second["end"] > first["end"]
    handover = min(first["end"], second["start"])
    is_handover_due = handover - MARGIN <= at and second["start"] - at <= SOON
    is_first_long_over = at > first["end"] + MARGIN
    return follows and (is_handover_due or is_first_long_over)


def _was_waiting(row: SignUp, scan: Scan, at: datetime) -> bool:
    """Return whether she was here well before the shift, so that a scan may signal its start.

    She checks in at 8:20 for the morning, and scans again at 9:00. That may mean "I am starting" as
    well as "I am leaving". Had she come at 8:50, within MARGIN, it could only mean leaving.
    """
    if row["status"] != "accepted" or abs(at - row["start"]) > MARGIN or scan.now >= row["end"]:
        return False
    if any(each["shift_id"] == scan.shift_id and not list_arrivals(each) for each in scan.rows):
        return False  # she came for the shift whose code she scans
    return any(
        arrival < row["start"] - MARGIN
        for other in scan.rows
        if other["end"] >= row["start"] - MARGIN
        for arrival in list_arrivals(other)
    )


def build_bridge(first: SignUp, second: SignUp, at: datetime) -> tuple[Move, ...]:
    """Return a bridge if the first shift is about to end and the second starts soon after it."""
    is_ending = at < first["end"] <= min(at + MARGIN, second["start"])
    is_needed = is_ending and second["start"] - at <= SOON and first["status"] == "accepted"
    return (Move("bridge", first, at),) if is_needed else ()
