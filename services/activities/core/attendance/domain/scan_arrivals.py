"""Decide to which shift a volunteer checks in, when her scan is an arrival.

The examples use a morning shift from 9:00 to 12:00, and an afternoon shift from 12:00 to 15:00.
"""

from collections.abc import Sequence

from services.activities.core.attendance.domain.consecutive_shifts import build_bridge
from services.activities.core.attendance.domain.scan_readings import (
    MARGIN,
    SOON,
    Move,
    Scan,
    ScanReading,
    as_check_in,
    can_check_in,
)
from services.activities.core.sign_ups.domain.intervals import (
    list_valid_intervals,
)
from services.activities.core.sign_ups.domain.records import SignUp


def read_arrival(scan: Scan) -> list[ScanReading]:
    """Read the scan as a check-in, to the shift that is running or the one that starts next."""
    now = scan.now
    rows = [row for row in scan.rows if can_check_in(row, scan)]
    started_latest_first = [row for row in reversed(rows) if row["start"] <= now]
    running = _prefer_named(started_latest_first, scan)
    coming = _prefer_named([row for row in rows if row["start"] > now], scan)
    if running is None or coming is None:
        return [as_check_in("in", row, now) for row in (running, coming) if row]
    return _read_arrival_between(running, coming, scan)


def _read_arrival_between(running: SignUp, coming: SignUp, scan: Scan) -> list[ScanReading]:
    """Read an arrival at a time when both shifts accept a check-in.

    At a kiosk, the default for a first arrival is the morning at 11:10, and the afternoon at 11:40.
    """
    now = scan.now
    for_running = as_check_in("in", running, now)
    for_coming = as_check_in("next", coming, now)
    is_back_from_break = any(
        past["check_out_at"] > running["start"] for past in list_valid_intervals(running)
    )
    if is_back_from_break and (bridge := build_bridge(running, coming, now)):
        # She is back for the last minutes of one shift, and will presumably stay for the next.
        for_both = ScanReading("in", coming, now, (*bridge, Move("unsure", coming, now)))
        return [for_both, for_coming]

    # The code that she scanned shows which shift she means.
    if scan.shift_id == running["shift_id"]:
        return [for_running]
    if scan.shift_id == coming["shift_id"]:
        return [for_coming, for_running] if is_back_from_break else [for_coming]

    if is_back_from_break:
        return [for_running, for_coming]
    late_by = now - running["start"]
    early_by = coming["start"] - now
    if late_by <= min(MARGIN, early_by):  # she is about on time, so there is nothing to ask
        return [for_running]
    if early_by > SOON:
        return [for_running, for_coming]
    return [for_coming, for_running]


def _prefer_named(rows: Sequence[SignUp], scan: Scan) -> SignUp | None:
    """Return the sign-up for the shift whose code she scanned, or else the first, if any."""
    return min(rows, key=lambda row: row["shift_id"] != scan.shift_id, default=None)
