"""Decide whether a scan checks a volunteer in, checks her out or moves her to her next shift.

A volunteer scans the shift's code with her phone, or shows her own code to a kiosk. The code does
not say whether she is arriving or leaving, so ``read_scan`` works that out from her sign-ups and
the time. This module writes nothing; attendance/operations/scans.py records the result.

- A *row* is one of her sign-ups. ``row["open"]`` is its check-in, while she is checked in.
  ``intervals`` are its finished attendances, which are *valid* unless they were voided. Check-in is
  possible from ``opens_at`` to the shift's ``end``, and check-out until ``closes_at``.
- A *reading* is one possible meaning of the scan. If there are several, she is asked to choose.
- A *move* is one write that a reading needs, such as a check-out from one shift.
- A *bridge* keeps her checked in for a shift's last minutes, after she has scanned for the next.

The examples in this module use a volunteer with two shifts, 9:00 to 12:00 and 12:00 to 15:00:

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
answering, and marks its check-ins as *presumed*. The question is not stored. If she answers within
``REPEAT_WINDOW``, ``read_scan`` derives the same choices again from what was recorded.
"""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from services.activities.attendance.domain.check_in_rules import CheckInRules, check_in_refusal
from services.activities.programme.domain.records import required
from services.activities.sign_ups.domain.intervals import (
    close_lapsed,
    is_closed_by_ending,
    list_arrivals,
    list_valid_intervals,
)
from services.activities.sign_ups.domain.records import SignUp
from shared.refusal import Conflict, Refusal

REPEAT_WINDOW = timedelta(minutes=2)
"""A second scan within this time does not reverse the first, and a question can be answered."""
RESCAN_PAUSE = timedelta(seconds=15)
"""A second scan at least this long after a check-out means "I am staying for the next shift"."""
MARGIN = timedelta(minutes=15)
"""A scan this close to a shift's start or end belongs to that start or end."""
_SOON = timedelta(minutes=30)
"""A volunteer who scans at most this long before a shift has probably come for that shift."""
_LONGEST_GAP = timedelta(hours=1)
"""The longest break between two shifts through which she may have stayed without scanning."""

Action = Literal["in", "out"]
ScanChoice = Literal["in", "next", "continue", "stayed", "stayed_out", "out"]
ACTIONS: dict[ScanChoice, Action] = {
    # In the order of a question's answers, where "yes" always comes first.
    "stayed_out": "out",  # she went on earlier without a scan, and is leaving
    "stayed": "in",  # the same, and is staying
    "continue": "in",  # she goes on from one shift to the next
    "in": "in",  # she has just arrived, or is back from a break
    "next": "in",  # she came only for the shift that is about to start
    "out": "out",
}


class ChoiceNotOffered(Conflict):
    """Raised when an answer comes too late, or is not a reading of the scan."""

    zh = "该选项已失效，请重新扫码。"
    en = "That choice is no longer available. Please scan again."


@dataclass(frozen=True, slots=True)
class Scan:
    """A scan, with the volunteer's sign-ups at its site (``rows``) and elsewhere, earliest first.

    ``shift_id`` names the shift whose code she scanned, and is None if her own code was scanned.
    She confirms a shift's code with a button, so such a scan is never an accidental repeat.
    """

    now: datetime
    rules: CheckInRules
    rows: Sequence[SignUp]
    elsewhere: Sequence[SignUp] = ()
    shift_id: str | None = None


class Move(NamedTuple):
    """One change to a sign-up's attendance.

    - ``in``, ``out``: a check-in or check-out at ``at``.
    - ``unsure``: a check-in that earns nothing without a check-out, because she may be leaving.
    - ``resume``: a check-in that takes back a check-out, outside the daily limit.
    - ``bridge``: the same for a shift's last minutes; it ends with the shift.
    - ``hold``: her open check-in becomes the bridge, so that the shift has one attendance.
    - ``stayed``: a check-in backdated to the shift's start, because she says that she stayed.
    - ``lapse``: the automatic check-out of a forgotten check-in, without waiting for the job.
    - ``retract``: the removal of a presumed check-in.
    """

    kind: Literal["in", "out", "unsure", "resume", "bridge", "hold", "stayed", "lapse", "retract"]
    row: SignUp
    at: datetime


class ScanReading(NamedTuple):
    """One meaning of a scan. Without moves, it confirms what is already recorded."""

    choice: ScanChoice
    row: SignUp
    at: datetime
    moves: tuple[Move, ...] = ()
    needs_back_entry: bool = False  # she also stayed for a shift that is too long ago to record

    @property
    def action(self) -> Action:
        return ACTIONS[self.choice]

    @property
    def is_plain(self) -> bool:
        """Whether this is a single ordinary check-in or check-out."""
        return self.choice != "continue" and [move.kind for move in self.moves] == [self.action]


def read_scan(scan: Scan) -> list[ScanReading]:
    """Return the scan's readings, the default first, or none if the scan must be refused."""
    present = _list_present(scan)
    just_checked_in = [row for row in present if scan.now - _scanned_at(row) < REPEAT_WINDOW]
    if just_checked_in:
        latest = just_checked_in[-1]
        if required(latest["open"]).get("is_presumed"):  # she can still answer its question
            return [confirm_stored(latest), *_read_again(scan, just_checked_in)]
        if scan.shift_id is None:  # her code was scanned twice, which must not check her out
            return [confirm_stored(latest)]
    if not present and (readings := _read_after_check_out(scan)):
        return readings
    return _read_afresh(scan)


def list_choices(readings: Sequence[ScanReading]) -> list[ScanReading]:
    """Return the readings to offer as answers, in a fixed order; none if there is no doubt."""
    by_choice = {reading.choice: reading for reading in readings}
    offered = [by_choice[choice] for choice in ACTIONS if choice in by_choice]
    return offered if len(offered) > 1 else []


def pick_reading(readings: Sequence[ScanReading], choice: ScanChoice) -> ScanReading:
    """Return the chosen reading; an answer given twice is a repeat. Raises ChoiceNotOffered."""
    # Search from the end: the first reading may only confirm a presumed check-in, while a later one
    # with the same choice replaces it.
    for reading in reversed(readings):
        is_repeat = len(readings) == 1 and not reading.moves and reading.action == ACTIONS[choice]
        if reading.choice == choice or is_repeat:
            return reading
    raise ChoiceNotOffered(field="choice")


def list_at_stake(readings: Sequence[ScanReading]) -> list[SignUp]:
    """Return the sign-ups whose hours depend on her answering that she stays, or has stayed."""
    staying_for = [reading.row for reading in readings if reading.choice == "continue"]
    moves = [move for reading in readings for move in reading.moves]
    stayed_for = [move.row for move in moves if move.kind == "stayed"]
    return staying_for + stayed_for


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
        row["open"] and _scanned_at(row) + REPEAT_WINDOW <= now <= row["closes_at"] for row in rows
    )


def accepts_code(row: SignUp, now: datetime) -> bool:
    return row["status"] == "accepted" and row["opens_at"] <= now <= row["closes_at"]


def explain_refusal(scan: Scan) -> Refusal:
    """Return the most helpful error for a scan that has sign-ups but no reading."""
    rows = [row for row in scan.rows if scan.now <= row["closes_at"]]
    coming = [row for row in rows if row["status"] == "accepted" and row["end"] > scan.now]
    return required(check_in_refusal((coming or rows)[0], scan.now, scan.rules))


def confirm_stored(row: SignUp) -> ScanReading:
    """Return the reading that repeats the sign-up's last check-in or check-out."""
    if opened := row["open"]:
        return ScanReading("in", row, opened["at"])
    return ScanReading("out", row, row["intervals"][-1]["check_out_at"])


def is_same_site(first: SignUp, second: SignUp) -> bool:
    """Return whether the code of one shift shows that she is at the other's site."""
    is_same_host = first["organisation_id"] == second["organisation_id"]
    is_same_address = bool(first["address"]) and first["address"] == second["address"]
    return first["activity_id"] == second["activity_id"] or (is_same_host and is_same_address)


def _read_afresh(scan: Scan) -> list[ScanReading]:
    """Read a scan that neither repeats nor answers an earlier one."""
    if readings := _read_unscanned_stay(scan) or _read_overdue(scan):
        return readings
    return _read_departure(scan) if _list_present(scan) else _read_arrival(scan)


def _read_again(scan: Scan, presumed: Sequence[SignUp]) -> list[ScanReading]:
    """Read the last scan as if its presumed check-ins had not been recorded."""
    at = _scanned_at(presumed[-1])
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


def _read_arrival(scan: Scan) -> list[ScanReading]:
    """Read the scan as a check-in, to the shift that is running or the one that starts next."""
    now = scan.now
    rows = [row for row in scan.rows if _can_enter(row, scan)]
    started_latest_first = [row for row in reversed(rows) if row["start"] <= now]
    running = _prefer_named(started_latest_first, scan)
    coming = _prefer_named([row for row in rows if row["start"] > now], scan)
    if running is None or coming is None:
        return [_enter("in", row, now) for row in (running, coming) if row]
    return _read_arrival_between(running, coming, scan)


def _read_arrival_between(running: SignUp, coming: SignUp, scan: Scan) -> list[ScanReading]:
    """Read an arrival at a time when both shifts accept a check-in.

    At a kiosk, the default for a first arrival is the morning at 11:10, and the afternoon at 11:40.
    """
    now = scan.now
    for_running = _enter("in", running, now)
    for_coming = _enter("next", coming, now)
    is_back_from_break = any(
        past["check_out_at"] > running["start"] for past in list_valid_intervals(running)
    )
    if is_back_from_break and (bridge := _bridge(running, coming, now)):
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
    if early_by > _SOON:
        return [for_running, for_coming]
    return [for_coming, for_running]


def _read_departure(scan: Scan) -> list[ScanReading]:
    """Read the scan of a checked-in volunteer: she leaves the site, or goes on to another shift."""
    now = scan.now
    present = _list_present(scan)
    started = [row for row in present if row["start"] <= now]
    current = (started or present)[-1]
    check_outs = []
    for row in present:
        is_forgotten = row is not current and now > row["end"] + MARGIN
        check_outs.append(Move("lapse" if is_forgotten else "out", row, now))
    leave = ScanReading("out", current, now, tuple(check_outs))

    onward = _go_on(scan, present, now)
    if onward is None:
        scanned = [row for row in scan.rows if row["shift_id"] == scan.shift_id]
        return [leave, *(_enter("next", row, now) for row in scanned if _can_enter(row, scan))]
    moves = _join(leave.moves, onward)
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
    ends = [
        (row, valid[-1])
        for row in scan.rows
        if (valid := list_valid_intervals(row)) and valid[-1]["check_out_at"] <= scan.now
    ]
    if not ends:
        return []
    row, last = max(ends, key=lambda end: end[1]["check_out_at"])
    at = last["check_out_at"]
    elapsed = scan.now - at
    repeat = ScanReading("out", row, at)
    if elapsed < REPEAT_WINDOW:
        left = [other for other, interval in ends if interval["check_out_at"] == at]
        if onward := _go_on(scan, left, at):
            return [repeat, onward] if elapsed < RESCAN_PAUSE else [onward, repeat]
    # She confirmed a shift's code with a button, so this is no accident: read it as a new scan.
    if scan.shift_id is not None:
        return []
    # The organiser has just checked her out by ending the activity, and she scans on her way out.
    is_sent_home = is_closed_by_ending(last) and elapsed <= MARGIN and not _has_starting(scan)
    if elapsed < REPEAT_WINDOW or is_sent_home:
        return [repeat]
    return []


def _go_on(scan: Scan, left: Sequence[SignUp], at: datetime) -> ScanReading | None:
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
        elif _can_enter(row, scan) and row["opens_at"] <= at and _is_next(first, row, at):
            boundary = max(first["end"], row["start"])
            is_seamless = boundary <= at <= first["end"] + MARGIN and not list_valid_intervals(row)
            move = Move("in", row, boundary if is_seamless else at)
        else:
            continue
        return ScanReading("continue", row, move.at, (*_bridge(first, row, at), move))
    return None


def _join(leaving: tuple[Move, ...], onward: ScanReading) -> tuple[Move, ...]:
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
    is_handover_due = handover - MARGIN <= at and second["start"] - at <= _SOON
    is_first_long_over = at > first["end"] + MARGIN
    return follows and (is_handover_due or is_first_long_over)


def _was_waiting(row: SignUp, scan: Scan, at: datetime) -> bool:
    """Return whether she was here well before the shift, so that a scan may mark its start.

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


def _bridge(first: SignUp, second: SignUp, at: datetime) -> tuple[Move, ...]:
    """Return a bridge if the first shift is about to end and the second starts soon after it."""
    is_ending = at < first["end"] <= min(at + MARGIN, second["start"])
    is_needed = is_ending and second["start"] - at <= _SOON and first["status"] == "accepted"
    return (Move("bridge", first, at),) if is_needed else ()


def _read_overdue(scan: Scan) -> list[ScanReading]:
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
    arrivals = _read_arrival(scan)
    if not arrivals:
        return []
    until_next_shift = arrivals[0].row["start"] - now
    since_last_shift = now - last["end"]
    if until_next_shift > since_last_shift:
        return []
    return _after_lapses(scan, [*arrivals, ScanReading("out", last, _left_at(last, scan))])


def _read_unscanned_stay(scan: Scan) -> list[ScanReading]:
    """Read a scan that comes long after a change of shifts at which she did not scan.

    This is the module's example at 14:00. She may have stayed all along, but that adds hours for
    which there is no scan, so it is never the default.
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
    stays = [stay._replace(needs_back_entry=rows != unscanned) for stay in _stay(rows, scan)]
    arrivals = _read_arrival(scan)
    if _is_unfinished(last) or now >= rows[-1]["end"] - MARGIN:
        # She may really be leaving, so the check-in earns nothing unless a check-out follows.
        arrivals = [
            arrival._replace(moves=(Move("unsure", arrival.row, now),)) for arrival in arrivals
        ]
    if not arrivals or arrivals[0].row["start"] - now > _SOON:
        # No shift is near, so the default only confirms that she left the one she attended.
        arrivals.insert(0, ScanReading("out", last, _left_at(last, scan)))
    return _after_lapses(scan, arrivals + stays)


def _list_unscanned(last: SignUp, scan: Scan) -> list[SignUp]:
    """Return the shifts that have followed ``last`` closely, unless she is known to have left."""
    came_at = max(list_arrivals(last))
    end = last["end"]
    was_elsewhere = any(at > came_at for row in scan.elsewhere for at in list_arrivals(row))
    if was_elsewhere or _left_at(last, scan) < end - MARGIN:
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


def _stay(rows: Sequence[SignUp], scan: Scan) -> list[ScanReading]:
    """Return the readings in which she served these shifts from their start."""
    now = scan.now
    last = rows[-1]
    moves: tuple[Move, ...] = ()
    for row in rows[:-1]:
        moves += (Move("stayed", row, row["start"]), Move("out", row, row["end"]))
    moves += (Move("stayed", last, last["start"]),)
    leave = ScanReading("stayed_out", last, now, (*moves, Move("out", last, now)))
    later = [row for row in scan.rows if row["start"] > last["start"]]
    if onward := _go_on(replace(scan, rows=later), [last], now):
        return [leave, onward._replace(choice="stayed", moves=_join(leave.moves, onward))]
    if now < last["end"]:
        return [leave, ScanReading("stayed", last, last["start"], moves)]
    return [leave]


def _after_lapses(scan: Scan, readings: Iterable[ScanReading]) -> list[ScanReading]:
    """Make each reading begin by closing the check-ins that she left open."""
    lapses = tuple(Move("lapse", row, scan.now) for row in scan.rows if row["open"])
    return [reading._replace(moves=lapses + reading.moves) for reading in readings]


def _enter(choice: ScanChoice, row: SignUp, at: datetime) -> ScanReading:
    return ScanReading(choice, row, at, (Move("in", row, at),))


def _can_enter(row: SignUp, scan: Scan) -> bool:
    return not row["open"] and check_in_refusal(row, scan.now, scan.rules) is None


def _prefer_named(rows: Sequence[SignUp], scan: Scan) -> SignUp | None:
    """Return the sign-up for the shift whose code she scanned, or else the first, if any."""
    return min(rows, key=lambda row: row["shift_id"] != scan.shift_id, default=None)


def _has_starting(scan: Scan) -> bool:
    """Return whether she can check in to a shift that is running or about to start."""
    return any(row["start"] - scan.now <= MARGIN and _can_enter(row, scan) for row in scan.rows)


def _find_last_attended(scan: Scan) -> SignUp | None:
    attended = [row for row in scan.rows if list_arrivals(row)]
    return max(attended, key=lambda row: row["end"], default=None)


def _list_present(scan: Scan) -> list[SignUp]:
    """Return the sign-ups that she is checked in to, and can still check out of."""
    return [row for row in scan.rows if row["open"] and scan.now <= row["closes_at"]]


def _is_unfinished(row: SignUp) -> bool:
    """Return whether nobody saw her leave a shift that she attended."""
    if row["open"]:
        return True
    last = list_valid_intervals(row)[-1]
    # She was checked out automatically, or with everybody else when the organiser ended the shift.
    return last["checked_out_by"] == "system" or is_closed_by_ending(last)


def _left_at(row: SignUp, scan: Scan) -> datetime:
    """Return the time of her last check-out, or of the automatic one if she is still checked in."""
    if row["open"]:
        return close_lapsed(row, [*scan.rows, *scan.elsewhere])["check_out_at"]
    return list_valid_intervals(row)[-1]["check_out_at"]


def _scanned_at(row: SignUp) -> datetime:
    """Return when the open check-in was recorded. Its own time, ``at``, may be backdated."""
    opened = required(row["open"])
    return opened.get("scanned_at", opened["at"])
