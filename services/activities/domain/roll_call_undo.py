"""Rules for undoing a check-in or check-out that an organiser recorded by mistake."""

from datetime import datetime, timedelta

from services.activities.domain.corrections import revise_interval
from services.activities.domain.records import Interval, SignUp
from services.activities.domain.taps import OFFLINE
from shared.refusal import Conflict

ORGANISER_METHODS = ("roll_call", "walk_in", OFFLINE)
REASON = "误点撤销 · tapped by mistake"


class NothingToUndo(Conflict):
    """Raised when the last check-in or check-out is too old or was not made by an organiser."""

    zh = "只能撤销{minutes}分钟内由负责人点名的最后一次签到或签退；其他情况请用更正。"
    en = (
        "You can only undo the last check-in or check-out made by an organiser, within "
        "{minutes} minutes. Correct the attendance record instead."
    )


def undoable_action(row: SignUp, now: datetime, minutes: int) -> str | None:
    """Return which action can be undone: "in", "out" or None."""
    since = now - timedelta(minutes=minutes)
    if opened := row["open"]:
        return "in" if opened["by"] in ORGANISER_METHODS and opened["at"] >= since else None
    if not row["intervals"] or now > row["closes_at"]:
        return None
    last = row["intervals"][-1]
    is_undoable = (
        last["checked_out_by"] in ORGANISER_METHODS and last["revision"] == 1 and not last["void"]
    )
    return "out" if is_undoable and last["check_out_at"] >= since else None


def void_interval(interval: Interval, by: str, now: datetime) -> Interval:
    """Return the next revision of the interval, marked void."""
    return revise_interval(interval, {**interval, "void": True}, by, REASON, now)
