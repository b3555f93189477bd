"""Messages that tell an organiser the result of syncing an offline check-in or check-out."""

from collections.abc import Mapping
from typing import Any

from services.activities.domain.roll import Outcome
from services.activities.pages.sign_up_labels import METHOD_LABELS
from shared.pages import t
from shared.pages.words import clock
from shared.web.problems import language


def describe_outcome(outcome: Outcome) -> str:
    """Describe the recorded attendance, or why it was rejected."""
    if outcome.refusal:
        return outcome.refusal.text(language())
    attendance: Mapping[str, Any] = outcome.attendance
    if outcome.word == "done":
        return _format_times(attendance)
    method = METHOD_LABELS[attendance.get("checked_out_by") or attendance["checked_in_by"]]
    return t(
        f"系统中已有记录：{_format_times(attendance)}（{method}），未作改动。",
        f"Already recorded: {_format_times(attendance)} ({method}). Nothing was changed.",
    )


def _format_times(attendance: Mapping[str, Any]) -> str:
    check_in = clock(attendance["check_in_at"])
    if "check_out_at" not in attendance:
        return t(f"签到 {check_in}", f"checked in {check_in}")
    check_out = clock(attendance["check_out_at"])
    return t(
        f"签到 {check_in}，签退 {check_out}", f"checked in {check_in}, checked out {check_out}"
    )
