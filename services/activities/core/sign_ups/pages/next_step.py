"""The one thing that a volunteer has to do next, for the card at the top of the front page.

``has_attended`` means that the volunteer has checked out at least once.
"""

from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import Literal, NamedTuple

from services.activities.core.programme.domain.role_credits import (
    SERVICE,
    TRAINING,
    get_credit_type,
)
from services.activities.core.sign_ups.domain.records import SignUp
from services.activities.core.sign_ups.domain.roster_rows import valid_intervals
from services.activities.core.sign_ups.pages.labels import can_check_in_or_out, has_attended, state
from shared.pages.words import clock, day, end_time, minutes, t, zone

_COUNTDOWN = timedelta(hours=3)

Stage = Literal["check_out", "check_in", "go", "attended", "booked"]


class NextStep(NamedTuple):
    """A sign-up, with its time, a note on its state and the link that takes the step."""

    stage: Stage
    sign_up: SignUp
    time: str
    note: str
    href: str
    label: str


def find_next_step(sign_ups: Sequence[SignUp], now: datetime) -> NextStep | None:
    """Return the most urgent step. ``sign_ups`` are the recent and coming ones, soonest first."""
    due = [row for row in sign_ups if can_check_in_or_out(row, now)]
    ahead = [row for row in sign_ups if row["end"] > now and not has_attended(row)]
    accepted = [row for row in ahead if row["status"] == "accepted"]
    # Most urgent first. "go" is a shift today for which check-in is not open.
    candidates: dict[Stage, list[SignUp]] = {
        "check_out": [row for row in due if row["open"]],
        "check_in": due,
        "go": [row for row in accepted if _days_until(row["start"], now) <= 0],
        "attended": [row for row in reversed(sign_ups) if _has_left_today(row, now)],
        "booked": accepted or [row for row in ahead if row["status"] in ("waitlisted", "applied")],
    }
    for stage, rows in candidates.items():
        if rows:
            row = rows[0]
            return NextStep(stage, row, _time(row, now), _note(row, now), *_link(stage, row))
    return None


def _days_until(moment: datetime, now: datetime) -> int:
    return (moment.astimezone(zone()).date() - now.astimezone(zone()).date()).days


def _has_left_today(row: SignUp, now: datetime) -> bool:
    return not row["open"] and any(
        not interval["void"] and _days_until(interval["check_out_at"], now) == 0
        for interval in row["intervals"]
    )


def _time(row: SignUp, now: datetime) -> str:
    """Word the shift's time or, once the volunteer has left, the time that she was there."""
    start = row["start"]
    end = row["end"]
    if has_attended(row) and not row["open"] and (intervals := valid_intervals(row)):
        start = min(interval["check_in_at"] for interval in intervals)
        end = max(interval["check_out_at"] for interval in intervals)
    names = {0: t("今天", "Today"), 1: t("明天", "Tomorrow")}
    until = end_time(start, end)
    return f"{names.get(_days_until(start, now)) or day(start)} {clock(start)}–{until}"


def _note(row: SignUp, now: datetime) -> str:
    if row["open"]:
        return t("%s 已签到", "checked in at %s") % clock(row["open"]["at"])
    if has_attended(row):
        return t("已签退", "checked out")
    if row["status"] == "accepted" and row["start"] <= now:
        return t("已开始", "started")
    if row["status"] == "accepted" and row["start"] - now <= _COUNTDOWN:
        # Negating before and after the floor division rounds up: 61 seconds are 2 minutes.
        return t("还有 %s", "in %s") % minutes(-((now - row["start"]) // timedelta(minutes=1)))
    label, _colour = state(row)
    return str(label)


def _link(stage: Stage, row: SignUp) -> tuple[str, str]:
    """Return the button's URL and label. "/c" is the page for checking in and out."""
    if stage == "check_out":
        return "/c", t("去签退", "Check out")
    if stage == "check_in":
        return "/c", t("去签到", "Check in")
    if stage == "attended" and get_credit_type(row) == SERVICE:
        return "/hours", t("查看我的时长", "View my hours")
    if stage == "attended" and get_credit_type(row) == TRAINING:
        return "/my/courses", t("查看我的课程", "View my courses")
    return f"/my/shifts/{row['_id']}", t("查看报名", "View sign-up")
