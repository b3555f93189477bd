"""Decide whether a scan checks a volunteer in, checks her out or moves her to her next shift.

A volunteer scans the shift's code with her phone, or shows her own code to a kiosk. The code does
not say whether she is arriving or leaving, so ``read_scan`` works that out from her sign-ups and
the time. This module writes nothing; attendance/operations/scans.py records the result.

The examples use a volunteer with two shifts, 9:00 to 12:00 and 12:00 to 15:00:

>>> from datetime import datetime, timedelta
>>> from zoneinfo import ZoneInfo
>>> rules = CheckInRules(ZoneInfo("UTC"), pairs_a_day=3, tries=5, tries_window=timedelta(hours=1))
>>> def at(hour, minute=0):
...     return datetime(2026, 5, 4, hour, minute, tzinfo=rules.zone)
>>> def sign_up(name, start, end):
...     return {
...         "shift_id": name, "activity_id": "library", "status": "accepted",
...         "start": at(start), "end": at(end), "opens_at": at(start - 1), "closes_at": at(end + 1),
...         "open": None, "intervals": [],
...     }
>>> morning = sign_up("morning", 9, 12)
>>> afternoon = sign_up("afternoon", 12, 15)
>>> def show_readings(now):
...     for reading in read_scan(Scan(now, rules, [morning, afternoon])):
...         print(reading.choice, [(move.kind, move.row["shift_id"]) for move in reading.moves])

At 8:55 she can only be arriving. Once she is checked in, a scan at 10:30 means that she is leaving:

>>> show_readings(at(8, 55))
in [('in', 'morning')]
>>> morning["open"] = {"attendance_id": "a1", "at": at(8, 55), "by": "qr", "recorded_by": None}
>>> show_readings(at(10, 30))
out [('out', 'morning')]

If she scans at 11:55 instead, she is either leaving or staying for the afternoon:

>>> show_readings(at(11, 55))
out [('out', 'morning')]
continue [('hold', 'morning'), ('in', 'afternoon')]

If she does not scan again until 14:00, she has either just come back or been here all along:

>>> show_readings(at(14))
in [('lapse', 'morning'), ('unsure', 'afternoon')]
stayed_out [('lapse', 'morning'), ('stayed', 'afternoon'), ('out', 'afternoon')]
stayed [('lapse', 'morning'), ('stayed', 'afternoon')]

The first reading is the default. A kiosk records it at once, because she may walk away without
answering, and flags its check-ins as presumed. The question is not stored. If she answers within
``REPEAT_WINDOW``, ``read_scan`` derives the same choices again from what was recorded.
"""

from collections.abc import Iterable, Sequence
from dataclasses import replace
from datetime import datetime, timedelta

from services.activities.core.attendance.domain.check_in_rules import CheckInRules, check_in_refusal
from services.activities.core.attendance.domain.consecutive_shifts import (
    join_moves,
    read_continuation,
)
from services.activities.core.attendance.domain.missed_scans import (
    read_overdue,
    read_unscanned_stay,
)
from services.activities.core.attendance.domain.scan_arrivals import read_arrival
from services.activities.core.attendance.domain.scan_readings import (
    MARGIN,
    REPEAT_WINDOW,
    Move,
    Scan,
    ScanReading,
    as_check_in,
    can_check_in,
    confirm_stored,
    get_scan_time,
    list_checked_in,
)
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.intervals import (
    is_closed_by_ending,
    list_valid_intervals,
)
from services.activities.core.sign_ups.domain.records import SignUp
from shared.refusal import Refusal

RESCAN_PAUSE = timedelta(seconds=15)
"""A second scan at least this long after a check-out means "I am staying for the next shift"."""


def read_scan(scan: Scan) -> list[ScanReading]:
    """Return the scan's readings, the default first, or none if the scan must be refused."""
    present = list_checked_in(scan)
    just_checked_in = [row for row in present if scan.now - get_scan_time(row) < REPEAT_WINDOW]
    if just_checked_in:
        latest = just_checked_in[-1]
        if required(latest["open"]).get("is_presumed"):  # she can still answer its question
            return [confirm_stored(latest), *_read_again(scan, just_checked_in)]
        if scan.shift_id is None:  # her code was scanned twice, which must not check her out
            return [confirm_stored(latest)]
    if not present and (readings := _read_after_check_out(scan)):
        return readings
    return _read_afresh(scan)


def list_due(scan: Scan) -> list[SignUp]:
    """Return the sign-ups that she may check in to or out of, the likeliest first."""
    # Move "stayed_out" to the front, and keep the order of the others.
    readings = sorted(read_scan(scan), key=lambda reading: reading.choice != "stayed_out")
    rows = [reading.row for reading in readings if reading.moves or reading.row["open"]]
    rows += [row for row in scan.rows if row["open"] or scan.now < row["end"]]
    return list({row["_id"]: row for row in rows if accepts_code(row, scan.now)}.values())


def is_settled_in(rows: Iterable[SignUp], now: datetime) -> bool:
    """Return whether she is checked in, and can no longer replace that with an answer."""
    return any(
        row["open"] and get_scan_time(row) + REPEAT_WINDOW <= now <= row["closes_at"]
        for row in rows
    )


def accepts_code(row: SignUp, now: datetime) -> bool:
    return row["status"] == "accepted" and row["opens_at"] <= now <= row["closes_at"]


def explain_refusal(scan: Scan) -> Refusal:
    """Return the most helpful error for a scan that has sign-ups but no reading."""
    rows = [row for row in scan.rows if scan.now <= row["closes_at"]]
    coming = [row for row in rows if row["status"] == "accepted" and row["end"] > scan.now]
    return required(check_in_refusal((coming or rows)[0], scan.now, scan.rules))


def is_same_site(first: SignUp, second: SignUp) -> bool:
    """Return whether the code of one shift shows that she is at the other's site."""
    is_same_host = first["organisation_id"] == second["organisation_id"]
    is_same_address = bool(first["address"]) and first["address"] == second["address"]
    return first["activity_id"] == second["activity_id"] or (is_same_host and is_same_address)


def _read_afresh(scan: Scan) -> list[ScanReading]:
    """Read a scan that neither repeats nor answers an earlier one."""
    if readings := read_unscanned_stay(scan) or read_overdue(scan):
        return readings
    return _read_departure(scan) if list_checked_in(scan) else read_arrival(scan)


def _read_again(scan: Scan, presumed: Sequence[SignUp]) -> list[ScanReading]:
    """Read the last scan as if its presumed check-ins had not been recorded."""
    at = get_scan_time(presumed[-1])
    rows = [_retract(row, scan.rules) if row in presumed else row for row in scan.rows]
    retractions = tuple(Move("retract", row, at) for row in presumed)
    readings = _read_afresh(replace(scan, now=at, rows=rows))
    return [reading._replace(moves=retractions + reading.moves) for reading in readings]


def _retract(row: SignUp, rules: CheckInRules) -> SignUp:
    """Return the sign-up without its open check-in. ``pairs`` counts its check-ins per day."""
    opened = required(row["open"])
    pairs = dict(row.get("pairs", {}))
    # A bridge does not count towards the daily limit, so there is nothing to give back.
    if not opened.get("is_bridge"):
        day = rules.day(opened["at"])
        pairs[day] = pairs.get(day, 1) - 1
    return {**row, "open": None, "pairs": pairs}


def _read_departure(scan: Scan) -> list[ScanReading]:
    """Read the scan of a checked-in volunteer: she leaves the site, or goes on to another shift."""
    now = scan.now
    present = list_checked_in(scan)
    started = [row for row in present if row["start"] <= now]
    current = (started or present)[-1]
    check_outs = []
    for row in present:
        is_forgotten = row is not current and now > row["end"] + MARGIN
        check_outs.append(Move("lapse" if is_forgotten else "out", row, now))
    leave = ScanReading("out", current, now, tuple(check_outs))

    onward = read_continuation(scan, present, now)
    if onward is None:
        scanned = [row for row in scan.rows if row["shift_id"] == scan.shift_id]
        return [
            leave,
            *(as_check_in("next", row, now) for row in scanned if can_check_in(row, scan)),
        ]
    moves = join_moves(leave.moves, onward)
    opened = onward.row["open"]
    # If she is already checked in to the next shift, that check-in stays. An "unsure" one, which
    # has ``until``, is replaced instead.
    if opened and "until" not in opened:
        other_moves = tuple(move for move in moves if move.row is not onward.row)
        return [leave, confirm_stored(onward.row)._replace(choice="continue", moves=other_moves)]
    return [leave, onward._replace(moves=moves)]


def _read_after_check_out(scan: Scan) -> list[ScanReading]:
    """Read a scan that closely follows a check-out. Return no readings for any other scan.

    She checks out at 12:00. Another scan after 5 seconds is probably an accident, so its default
    changes nothing. After 30 seconds, the default is that she stays for the afternoon.
    """
    checked_out = [
        row
        for row in scan.rows
        if list_valid_intervals(row) and _get_last_check_out(row) <= scan.now
    ]
    if not checked_out:
        return []
    row = max(checked_out, key=_get_last_check_out)
    last = list_valid_intervals(row)[-1]
    at = last["check_out_at"]
    elapsed = scan.now - at
    repeat = ScanReading("out", row, at)
    if elapsed < REPEAT_WINDOW:
        left = [other for other in checked_out if _get_last_check_out(other) == at]
        if onward := read_continuation(scan, left, at):
            return [repeat, onward] if elapsed < RESCAN_PAUSE else [onward, repeat]
    # She confirmed a shift's code with a button, so this is no accident: read it as a new scan.
    if scan.shift_id is not None:
        return []
    # The organiser has just checked her out by ending the activity, and she scans on her way out.
    is_sent_home = is_closed_by_ending(last) and elapsed <= MARGIN and not _has_starting(scan)
    if elapsed < REPEAT_WINDOW or is_sent_home:
        return [repeat]
    return []


def _get_last_check_out(row: SignUp) -> datetime:
    return list_valid_intervals(row)[-1]["check_out_at"]


def _has_starting(scan: Scan) -> bool:
    """Return whether she can check in to a shift that is running or about to start."""
    return any(row["start"] - scan.now <= MARGIN and can_check_in(row, scan) for row in scan.rows)
