"""Read the scan of a volunteer who did not scan when her last shift ended.

She may have left without checking out, or stayed on for the following shifts. The examples use a
morning shift from 9:00 to 12:00, and an afternoon shift from 12:00 to 15:00.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from services.activities.core.attendance.domain.consecutive_shifts import (
    join_moves,
    read_continuation,
)
from services.activities.core.attendance.domain.scan_arrivals import read_arrival
from services.activities.core.attendance.domain.scan_readings import (
    MARGIN,
    SOON,
    Move,
    Scan,
    ScanReading,
)
from services.activities.core.sign_ups.domain.intervals import (
    close_lapsed,
    is_closed_by_ending,
    list_arrivals,
    list_valid_intervals,
)
from services.activities.core.sign_ups.domain.records import SignUp

_LONGEST_GAP = timedelta(hours=1)
"""The longest break between two shifts through which she may have stayed without scanning."""


def read_overdue(scan: Scan) -> list[ScanReading]:
    """Read a scan between a shift that she never checked out of and her next one.

    Suppose that the afternoon starts at 13:00. A scan at 12:50 is nearer to that start, so its
    default is an arrival. One at 12:20 is an ordinary late check-out, and gets no readings here.
    """
    now = scan.now
    last = _find_last_attended(scan)
    if last is None:
        return []
    is_late_for_check_out = last["end"] + MARGIN < now <= last["closes_at"]
    if not is_late_for_check_out or not _is_unfinished(last):
        return []
    arrivals = read_arrival(scan)
    if not arrivals:
        return []
    until_next_shift = arrivals[0].row["start"] - now
    since_last_shift = now - last["end"]
    if until_next_shift > since_last_shift:
        return []
    return _after_lapses(scan, [*arrivals, ScanReading("out", last, _find_departure(last, scan))])


def read_unscanned_stay(scan: Scan) -> list[ScanReading]:
    """Read a scan that comes long after a change of shifts at which she did not scan.

    She checked in for the morning, and next scans at 14:00. She may have stayed all along, but that
    adds hours for which there is no scan, so it is never the default.
    """
    now = scan.now
    last = _find_last_attended(scan)
    if last is None or (last["open"] and now <= last["end"] + MARGIN):
        return []
    unscanned = _list_unscanned(last, scan)
    # A scan can record only the shifts whose check-out is still open. Others need a back-entry.
    rows = [row for row in unscanned if row["status"] == "accepted" and now <= row["closes_at"]]
    if not rows:
        return []
    stays = [stay._replace(needs_back_entry=rows != unscanned) for stay in _read_stay(rows, scan)]
    arrivals = read_arrival(scan)
    if _is_unfinished(last) or now >= rows[-1]["end"] - MARGIN:
        # She may really be leaving, so the check-in earns nothing unless a check-out follows.
        arrivals = [
            arrival._replace(moves=(Move("unsure", arrival.row, now),)) for arrival in arrivals
        ]
    if not arrivals or arrivals[0].row["start"] - now > SOON:
        # No shift is near, so the default only confirms that she left the one she attended.
        arrivals.insert(0, ScanReading("out", last, _find_departure(last, scan)))
    return _after_lapses(scan, arrivals + stays)


def _list_unscanned(last: SignUp, scan: Scan) -> list[SignUp]:
    """Return the shifts that have followed ``last`` closely, unless she is known to have left."""
    came_at = max(list_arrivals(last))
    end = last["end"]
    was_elsewhere = any(at > came_at for row in scan.elsewhere for at in list_arrivals(row))
    if was_elsewhere or _find_departure(last, scan) < end - MARGIN:
        return []
    # After a real check-out, she can have stayed only for a shift that followed at once.
    gap = _LONGEST_GAP if _is_unfinished(last) else MARGIN
    rows = []
    for row in scan.rows:
        is_missed = row["status"] in ("accepted", "no_show") and not row["intervals"]
        # She would have scanned at ``handover``. Until MARGIN after it, a scan is an ordinary
        # change of shifts: the afternoon counts as unscanned at 12:20, but not at 12:10.
        handover = end if row["start"] - end <= MARGIN else row["start"]
        is_under_way = scan.now > min(handover + MARGIN, row["end"])
        if is_missed and is_under_way and end <= row["start"] <= end + gap:
            rows.append(row)
            end = row["end"]  # a further shift must follow this one
    return rows


def _read_stay(rows: Sequence[SignUp], scan: Scan) -> list[ScanReading]:
    """Return the readings in which she served these shifts from their start."""
    now = scan.now
    last = rows[-1]
    moves: tuple[Move, ...] = ()
    for row in rows[:-1]:
        moves += (Move("stayed", row, row["start"]), Move("out", row, row["end"]))
    moves += (Move("stayed", last, last["start"]),)
    leave = ScanReading("stayed_out", last, now, (*moves, Move("out", last, now)))
    later = [row for row in scan.rows if row["start"] > last["start"]]
    if onward := read_continuation(replace(scan, rows=later), [last], now):
        return [leave, onward._replace(choice="stayed", moves=join_moves(leave.moves, onward))]
    if now < last["end"]:
        return [leave, ScanReading("stayed", last, last["start"], moves)]
    return [leave]


def _after_lapses(scan: Scan, readings: Iterable[ScanReading]) -> list[ScanReading]:
    """Make each reading begin by closing the check-ins that she left open."""
    lapses = tuple(Move("lapse", row, scan.now) for row in scan.rows if row["open"])
    return [reading._replace(moves=lapses + reading.moves) for reading in readings]


def _find_last_attended(scan: Scan) -> SignUp | None:
    attended = [row for row in scan.rows if list_arrivals(row)]
    return max(attended, key=lambda row: row["end"], default=None)


def _is_unfinished(row: SignUp) -> bool:
    """Return whether nobody saw her leave a shift that she attended."""
    if row["open"]:
        return True
    last = list_valid_intervals(row)[-1]
    # She was checked out automatically, or with everybody else when the organiser ended the shift.
    return last["checked_out_by"] == "system" or is_closed_by_ending(last)


def _find_departure(row: SignUp, scan: Scan) -> datetime:
    """Return the time of her last check-out, or of the automatic one if she is still checked in."""
    if row["open"]:
        return close_lapsed(row, [*scan.rows, *scan.elsewhere])["check_out_at"]
    return list_valid_intervals(row)[-1]["check_out_at"]
