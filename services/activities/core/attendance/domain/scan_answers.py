"""Offer the readings of a scan as answers, and find the one that the volunteer chose."""

from collections.abc import Sequence

from services.activities.core.attendance.domain.scan_readings import (
    ACTIONS,
    ScanChoice,
    ScanReading,
)
from services.activities.core.sign_ups.domain.records import SignUp
from shared.refusal import Conflict


class ChoiceNotOffered(Conflict):
    """Raised when an answer comes too late, or is not a reading of the scan."""

    zh = "该选项已失效，请重新扫码。"
    en = "That choice is no longer available. Please scan again."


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
