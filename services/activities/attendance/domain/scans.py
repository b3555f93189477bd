"""Decide what a scan means, whether of a kiosk code, a personal code or a shift's code.

``read_scan`` lists the possible readings, the safest first. A kiosk records that one at once,
because the volunteer may walk away, and asks if there are others. Until ``REPEAT_WINDOW`` has
passed, the same choices can be read from what it recorded, so no question is stored.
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
"""After this pause, a second scan answers that she stays for the next shift."""
MARGIN = timedelta(minutes=15)
"""A scan this close to a shift's start or end belongs to that start or end."""
_SOON = timedelta(minutes=30)
_LONGEST_GAP = timedelta(hours=1)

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
    """A scan, with the volunteer's sign-ups at its site and elsewhere, the earliest first.

    ``shift_id`` is set for a shift's code. She confirms that with a button, so it is never a
    double scan.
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
    - ``stayed``: a check-in at the shift's start, on her word.
    - ``lapse``: the automatic check-out, ahead of the job.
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
    needs_back_entry: bool = False  # it passes over a shift whose check-out has closed

    @property
    def action(self) -> Action:
        return ACTIONS[self.choice]

    @property
    def is_plain(self) -> bool:
        """Whether this is a single ordinary check-in or check-out."""
        return self.choice != "continue" and [move.kind for move in self.moves] == [self.action]


def read_scan(scan: Scan) -> list[ScanReading]:
    """Return the scan's readings, the safest first, or none if it must be refused."""
    present = _list_present(scan)
    if fresh := [row for row in present if scan.now - _scanned_at(row) < REPEAT_WINDOW]:
        if required(fresh[-1]["open"]).get("is_presumed"):
            return [confirm_stored(fresh[-1]), *_read_again(scan, fresh)]
        if scan.shift_id is None:
            return [confirm_stored(fresh[-1])]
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
    for reading in reversed(readings):
        is_repeat = len(readings) == 1 and not reading.moves and reading.action == ACTIONS[choice]
        if reading.choice == choice or is_repeat:
            return reading
    raise ChoiceNotOffered(field="choice")


def list_at_stake(readings: Sequence[ScanReading]) -> list[SignUp]:
    """Return the sign-ups whose hours depend on her answering that she stays, or has stayed."""
    rows = [reading.row for reading in readings if reading.choice == "continue"]
    return rows + [move.row for each in readings for move in each.moves if move.kind == "stayed"]


def list_due(scan: Scan) -> list[SignUp]:
    """Return the sign-ups that she may check in to or out of, the likeliest first."""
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
    opened = required(row["open"])
    pairs = dict(row.get("pairs", {}))
    if not opened.get("is_bridge"):
        day = rules.day(opened["at"])
        pairs[day] = pairs.get(day, 1) - 1
    return {**row, "open": None, "pairs": pairs}


def _read_arrival(scan: Scan) -> list[ScanReading]:
    """Choose between the shift that is running and the one that starts next."""
    now = scan.now
    rows = [row for row in scan.rows if _can_enter(row, scan)]
    started = [row for row in rows if row["start"] <= now]
    running = _prefer_named(started[::-1], scan)
    coming = _prefer_named([row for row in rows if row["start"] > now], scan)
    if running is None or coming is None:
        return [_enter("in", row, now) for row in (running, coming) if row]
    back = _enter("in", running, now)
    early = _enter("next", coming, now)
    is_return = any(
        past["check_out_at"] > running["start"] for past in list_valid_intervals(running)
    )
    if is_return and (bridge := _bridge(running, coming, now)):
        back = ScanReading("in", coming, now, (*bridge, Move("unsure", coming, now)))
    elif scan.shift_id == running["shift_id"]:
        return [back]
    elif scan.shift_id == coming["shift_id"]:
        return [early, back] if is_return else [early]
    elif not is_return and now - running["start"] <= min(MARGIN, coming["start"] - now):
        return [back]
    return [back, early] if is_return or coming["start"] - now > _SOON else [early, back]


def _read_departure(scan: Scan) -> list[ScanReading]:
    """Check her out of everything at the site, unless she goes on to the next shift."""
    now = scan.now
    present = _list_present(scan)
    current = ([row for row in present if row["start"] <= now] or present)[-1]
    moves = tuple(
        Move("lapse" if row is not current and now > row["end"] + MARGIN else "out", row, now)
        for row in present
    )
    leave = ScanReading("out", current, now, moves)
    if onward := _go_on(scan, present, now):
        if (opened := onward.row["open"]) and "until" not in opened:  # an unsure one is replaced
            kept = tuple(move for move in _join(moves, onward) if move.row is not onward.row)
            return [leave, confirm_stored(onward.row)._replace(choice="continue", moves=kept)]
        return [leave, onward._replace(moves=_join(moves, onward))]
    named = [row for row in scan.rows if row["shift_id"] == scan.shift_id]
    return [leave, *(_enter("next", row, now) for row in named if _can_enter(row, scan))]


def _read_after_check_out(scan: Scan) -> list[ScanReading]:
    """Read a scan that closely follows a check-out, her own or the organiser's."""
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
    is_sent_home = is_closed_by_ending(last) and elapsed <= MARGIN and not _has_starting(scan)
    return [repeat] if scan.shift_id is None and (elapsed < REPEAT_WINDOW or is_sent_home) else []


def _go_on(scan: Scan, left: Sequence[SignUp], at: datetime) -> ScanReading | None:
    """Continue from the shifts ``left`` at ``at`` into one that starts then, losing no minute."""
    first = left[0]
    for row in scan.rows:
        if row in left:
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
    """Combine leaving with going on, without a check-out that a bridge would take back."""
    first, *rest = onward.moves
    if first.kind != "bridge":
        return leaving + onward.moves
    kept = [move for move in leaving if move != first._replace(kind="out")]
    return (*kept, first._replace(kind="hold"), *rest)


def _is_next(first: SignUp, second: SignUp, at: datetime) -> bool:
    is_due = min(first["end"], second["start"]) - MARGIN <= at and second["start"] - at <= _SOON
    follows = first["start"] <= at and second["end"] > first["end"]
    return follows and (is_due or at > first["end"] + MARGIN)


def _was_waiting(row: SignUp, scan: Scan, at: datetime) -> bool:
    """Return whether she was here well before the shift, so that a scan may mark its start."""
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
    """Keep her in a shift for its last minutes while she is checked in to the next."""
    is_ending = at < first["end"] <= min(at + MARGIN, second["start"])
    is_needed = is_ending and second["start"] - at <= _SOON and first["status"] == "accepted"
    return (Move("bridge", first, at),) if is_needed else ()


def _read_overdue(scan: Scan) -> list[ScanReading]:
    """Read a scan that is nearer to her next shift than to the one that she never left."""
    now = scan.now
    last = _find_last_attended(scan)
    if last is None or not last["end"] + MARGIN < now <= last["closes_at"]:
        return []
    arrivals = _read_arrival(scan) if _is_unfinished(last) else []
    if not arrivals or arrivals[0].row["start"] - now > now - last["end"]:
        return []
    return _after_lapses(scan, [*arrivals, ScanReading("out", last, _left_at(last, scan))])


def _read_unscanned_stay(scan: Scan) -> list[ScanReading]:
    """Read a scan well into shifts that follow the one she attended: did she stay, or come back?"""
    now = scan.now
    last = _find_last_attended(scan)
    if last is None or (last["open"] and now <= last["end"] + MARGIN):
        return []
    unscanned = _list_unscanned(last, scan)
    rows = [row for row in unscanned if row["status"] == "accepted" and now <= row["closes_at"]]
    if not rows:
        return []
    stays = [stay._replace(needs_back_entry=rows != unscanned) for stay in _stay(rows, scan)]
    arrivals = _read_arrival(scan)
    if _is_unfinished(last) or now >= rows[-1]["end"] - MARGIN:
        arrivals = [
            arrival._replace(moves=(Move("unsure", arrival.row, now),)) for arrival in arrivals
        ]
    if not arrivals or arrivals[0].row["start"] - now > _SOON:
        arrivals.insert(0, ScanReading("out", last, _left_at(last, scan)))
    return _after_lapses(scan, arrivals + stays)


def _list_unscanned(last: SignUp, scan: Scan) -> list[SignUp]:
    """Return the shifts that have followed ``last`` closely, unless she is known to have left."""
    came_at = max(list_arrivals(last))
    end = last["end"]
    was_elsewhere = any(at > came_at for row in scan.elsewhere for at in list_arrivals(row))
    if was_elsewhere or _left_at(last, scan) < end - MARGIN:
        return []
    gap = _LONGEST_GAP if _is_unfinished(last) else MARGIN
    rows = []
    for row in scan.rows:
        is_missed = row["status"] in ("accepted", "no_show") and not row["intervals"]
        handover = end if row["start"] - end <= MARGIN else row["start"]
        is_under_way = scan.now > min(handover + MARGIN, row["end"])
        if is_missed and is_under_way and end <= row["start"] <= end + gap:
            rows.append(row)
            end = row["end"]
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
    return (
        [leave, ScanReading("stayed", last, last["start"], moves)] if now < last["end"] else [leave]
    )


def _after_lapses(scan: Scan, readings: Iterable[ScanReading]) -> list[ScanReading]:
    lapses = tuple(Move("lapse", row, scan.now) for row in scan.rows if row["open"])
    return [reading._replace(moves=lapses + reading.moves) for reading in readings]


def _enter(choice: ScanChoice, row: SignUp, at: datetime) -> ScanReading:
    return ScanReading(choice, row, at, (Move("in", row, at),))


def _can_enter(row: SignUp, scan: Scan) -> bool:
    return not row["open"] and check_in_refusal(row, scan.now, scan.rules) is None


def _prefer_named(rows: Sequence[SignUp], scan: Scan) -> SignUp | None:
    return min(rows, key=lambda row: row["shift_id"] != scan.shift_id, default=None)


def _has_starting(scan: Scan) -> bool:
    return any(row["start"] - scan.now <= MARGIN and _can_enter(row, scan) for row in scan.rows)


def _find_last_attended(scan: Scan) -> SignUp | None:
    attended = [row for row in scan.rows if list_arrivals(row)]
    return max(attended, key=lambda row: row["end"], default=None)


def _list_present(scan: Scan) -> list[SignUp]:
    return [row for row in scan.rows if row["open"] and scan.now <= row["closes_at"]]


def _is_unfinished(row: SignUp) -> bool:
    """Return whether nobody saw her leave a shift that she attended."""
    if row["open"]:
        return True
    last = list_valid_intervals(row)[-1]
    return last["checked_out_by"] == "system" or is_closed_by_ending(last)


def _left_at(row: SignUp, scan: Scan) -> datetime:
    others = [*scan.rows, *scan.elsewhere]
    return (close_lapsed(row, others) if row["open"] else list_valid_intervals(row)[-1])[
        "check_out_at"
    ]


def _scanned_at(row: SignUp) -> datetime:
    opened = required(row["open"])
    return opened.get("scanned_at", opened["at"])
