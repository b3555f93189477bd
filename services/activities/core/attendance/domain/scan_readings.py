"""A scan, its possible readings and their moves. scans.py works them out, and has examples."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from services.activities.core.attendance.domain.check_in_rules import CheckInRules, check_in_refusal
from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.records import SignUp

REPEAT_WINDOW = timedelta(minutes=2)
"""A second scan within this time does not reverse the first, and a question can be answered."""
MARGIN = timedelta(minutes=15)
"""A scan this close to a shift's start or end belongs to that start or end."""
SOON = timedelta(minutes=30)
"""A volunteer who scans at most this long before a shift has probably come for that shift."""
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


def confirm_stored(row: SignUp) -> ScanReading:
    """Return the reading that repeats the sign-up's last check-in or check-out."""
    if opened := row["open"]:
        return ScanReading("in", row, opened["at"])
    return ScanReading("out", row, row["intervals"][-1]["check_out_at"])


def as_check_in(choice: ScanChoice, row: SignUp, at: datetime) -> ScanReading:
    return ScanReading(choice, row, at, (Move("in", row, at),))


def can_check_in(row: SignUp, scan: Scan) -> bool:
    return not row["open"] and check_in_refusal(row, scan.now, scan.rules) is None


def list_checked_in(scan: Scan) -> list[SignUp]:
    """Return the sign-ups that she is checked in to, and can still check out of."""
    return [row for row in scan.rows if row["open"] and scan.now <= row["closes_at"]]


def get_scan_time(row: SignUp) -> datetime:
    """Return when the open check-in was recorded. Its own time, ``at``, may be backdated."""
    opened = required(row["open"])
    return opened.get("scanned_at", opened["at"])
