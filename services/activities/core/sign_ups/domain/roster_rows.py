"""Serialise sign-ups as roster rows for the API and exports.

Phone numbers are masked for anyone who does not run the activity, because personal information may
not be disclosed without consent (Regulations, article 20).

Labels are (Chinese, English).
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, tzinfo
from typing import NotRequired, TypedDict, cast

from services.activities.core.programme.domain.role_credits import get_credit_type
from services.activities.core.sign_ups.domain.eligibility import format_local_time
from services.activities.core.sign_ups.domain.intervals import UNANSWERED, interval_minutes
from services.activities.core.sign_ups.domain.records import (
    Answer,
    Interval,
    OpenCheckIn,
    SignUp,
    Unrecorded,
)
from services.activities.core.sign_ups.domain.rules import ACTIVE_STATUSES
from services.activities.core.sign_ups.domain.stand_ins import is_offered
from services.activities.core.sign_ups.domain.terminations import was_removed
from shared.contracts.activity_fields import CREDIT_TYPES
from shared.contracts.activity_fields import ON_ROSTER as OF_ACTIVITY
from shared.contracts.volunteer_fields import ON_ROSTER as OF_PERSON
from shared.fields import field_values

VISIBLE_PHONE_DIGITS = 4

STATUS_LABELS = {
    "applied": ("待审核", "applied"),
    "accepted": ("已通过", "accepted"),
    "waitlisted": ("候补", "waitlisted"),
    "declined": ("未通过", "declined"),
    "withdrawn": ("已取消报名", "withdrawn"),
    "cancelled": ("已取消", "cancelled"),
    "no_show": ("缺席", "no-show"),
}
STATUS_GROUP_LABELS = {
    **STATUS_LABELS,
    "cancelled": ("已取消或无出勤记录", "cancelled or no attendance"),
}
"""Labels for a filter or count by status, where "cancelled" includes struck-out rows."""
EXPORTED_STATUSES = {
    **STATUS_LABELS,
    "accepted": ("已录取", "accepted"),
    "declined": ("未录取", "declined"),
    "withdrawn": ("已退出", "withdrawn"),
}
"""Exported cell values, on which offices' formulas depend."""
REMOVED_LABEL = ("已移出名单", "taken off the list")
STRUCK_OUT_LABEL = ("无出勤记录", "no attendance")
UNMET_LABELS = {
    "qualification_missing": ("缺少所需资格", "qualification missing"),
    "too_young": ("未达到年龄要求", "below the minimum age"),
    "age_unknown": ("出生日期不全", "date of birth needed"),
    "too_old": ("超过年龄上限", "above the maximum age"),
    "not_in_team": ("不在指定服务队", "not in a required team"),
}
FLAG_LABELS = {
    **UNMET_LABELS,
    "forgotten_check_out": ("未签退", "forgot to check out"),
    "walk_in": ("现场登记", "walk-in"),
    "over_places": ("超员", "over capacity"),
    "by_location": ("定位签到", "checked in by location"),
    "kiosk": ("签到机", "at a kiosk"),
    "stayed_on": ("自报连班", "says she stayed on"),
    UNANSWERED: ("已扫码，未确认连班", "scanned, but did not say if she stayed on"),
    "corrected": ("已更正", "corrected"),
    "offline": ("离线点名", "kept without network"),
    "back_entry": ("补录", "entered afterwards"),
    "unrecorded": ("考勤待确认", "attendance to be confirmed"),
    "awaits_approval": ("考勤待审核", "attendance awaits approval"),
    "accompanied": ("需陪同", "comes with a grown-up"),
    "seeks_stand_in": ("正在找人替班", "looking for a stand-in"),
    "handed_over": ("已由他人替班", "replaced by a stand-in"),
    "stand_in": ("替班", "stand-in"),
    "agreement_pending": ("尚未同意协议", "agreement not yet accepted"),
}
# The flag for each value of ``unrecorded``: nobody has recorded the shift's attendance, hers was
# entered afterwards and awaits approval, or an approved entry names a stand-in for her.
_UNRECORDED_FLAGS = {
    "waiting": "unrecorded",
    "submitted": "awaits_approval",
    "replaced": "handed_over",
}
EXTRA_FIELDS = (*OF_PERSON, *OF_ACTIVITY)
"""Additional volunteer and activity fields shown on rosters."""
COLUMNS = (
    ("编号", "number"),
    ("姓名", "name"),
    ("电话", "phone"),
    ("服务队", "teams"),
    ("活动", "activity"),
    ("场次开始", "shift start"),
    ("场次结束", "shift end"),
    ("岗位", "role"),
    ("状态", "status"),
    ("首次签到", "first check-in"),
    ("最后签退", "last check-out"),
    ("在场分钟", "minutes present"),
    ("备注", "marks"),
    ("计入分钟", "minutes credited"),
    ("所得", "gives"),
    *((field.zh, field.en) for field in EXTRA_FIELDS),
)


class RosterAttendance(TypedDict):
    """A check-in on a roster, with its check-out if there is one."""

    attendance_id: str
    check_in_at: datetime
    checked_in_by: str
    check_out_at: datetime | None
    checked_out_by: str | None
    void: bool
    revision: int


class RosterRow(TypedDict):
    """A sign-up as roster pages and the API receive it. It also has the keys of EXTRA_FIELDS."""

    sign_up_id: str
    activity_id: str
    activity_title: str
    shift_id: str
    role_id: str
    role: str
    gives: str
    volunteer_id: str
    number: str
    name: str
    status: str
    start: datetime
    end: datetime
    phone: str | None
    team_ids: list[str]
    signed_up_at: datetime
    answers: list[Answer]
    guardian: str | None  # the guardian's name, for a family sign-up
    children_along: int  # children who come with her, and take no place
    marks: list[str]
    removed: bool  # "declined" by an organiser after she was accepted or waitlisted
    is_struck_out: bool
    present: bool
    check_in_at: datetime | None
    minutes_present: int
    minutes_credited: int | None
    attendances: list[RosterAttendance]
    town: NotRequired[str]  # the volunteer's; only a roster's page adds it


def format_phone(phone: str | None, whole: bool) -> str | None:
    """Format an E.164 number without +86, masked as ``138****1234`` unless ``whole`` is set.

    A shorter number shows fewer leading digits, so that four stay hidden.

    >>> format_phone("+861012345678", whole=False)
    '10****5678'
    """
    if phone is None:
        return None
    number = phone.removeprefix("+86")
    if whole:
        return number
    leading = min(3, len(number) - len("****") - VISIBLE_PHONE_DIGITS)
    if leading < 0:
        return "****"
    return f"{number[:leading]}****{number[-VISIBLE_PHONE_DIGITS:]}"


def valid_intervals(row: SignUp) -> list[Interval]:
    """Return the intervals that are not void, oldest first."""
    intervals = [interval for interval in row["intervals"] if not interval["void"]]
    return sorted(intervals, key=lambda interval: interval["check_in_at"])


def minutes_present(row: SignUp) -> int:
    """Return the total minutes checked in, which may differ from the minutes credited."""
    return sum(map(interval_minutes, valid_intervals(row)))


def minutes_credited(row: SignUp) -> int | None:
    """Return the minutes credited, or None until the hours service has credited every interval."""
    intervals = valid_intervals(row)
    credited = [interval["credited"] for interval in intervals if "credited" in interval]
    return sum(credited) if intervals and len(credited) == len(intervals) else None


def get_unrecorded(row: SignUp) -> Unrecorded | None:
    """Return why a person without attendance is not absent, if there is such a reason."""
    if "unrecorded" not in row or row["status"] != "accepted":
        return None
    return None if row["open"] or valid_intervals(row) else row["unrecorded"]


def is_struck_out(row: SignUp) -> bool:
    """Return whether she is listed only for a back-entry that has been taken back.

    Her sign-up is then "cancelled", which stands for none, although nobody cancelled anything.
    The sign-up does not say whether she was absent, or the entry only had wrong times.
    """
    had_no_sign_up = row.get("status_before_back_entry") == "cancelled" and not row.get("ended")
    return had_no_sign_up and row["status"] == "cancelled" and not row.get("voided")


def _export_status(row: SignUp) -> tuple[str, str]:
    if is_struck_out(row):
        return STRUCK_OUT_LABEL
    return REMOVED_LABEL if was_removed(row) else EXPORTED_STATUSES[row["status"]]


def roster_flags(row: SignUp) -> list[str]:
    """Return the sign-up's flags, those of its offer and, while active, unmet requirements."""
    flags = [*row["marks"], *(row.get("unmet", ()) if row["status"] in ACTIVE_STATUSES else ())]
    # Any of these has since settled whether she stayed on, although the flag is still stored.
    if UNANSWERED in flags and {"stayed_on", "corrected", "back_entry"}.intersection(flags):
        flags.remove(UNANSWERED)
    if is_offered(row):
        flags.append("seeks_stand_in")
    if (ended := row.get("ended")) and ended.get("handed_over"):
        flags.append("handed_over")
    if state := get_unrecorded(row):
        flags.append(_UNRECORDED_FLAGS[state])
    return flags


def serialise_roster_row(row: SignUp, whole_phone: bool, guardian: str | None = None) -> RosterRow:
    """Serialise a sign-up. Only those who see the whole phone number see answers and guardian."""
    roster_row: RosterRow = {
        "activity_id": row["activity_id"],
        "activity_title": row["activity_title"],
        "shift_id": row["shift_id"],
        "start": row["start"],
        "end": row["end"],
        "role_id": row["role_id"],
        "role": row["role"],
        "volunteer_id": row["volunteer_id"],
        "number": row["number"],
        "name": row["name"],
        "team_ids": row["team_ids"],
        "status": row["status"],
        "signed_up_at": row["signed_up_at"],
        "answers": row.get("answers", []) if whole_phone else [],
        "guardian": guardian if whole_phone else None,
        "children_along": row.get("children_along", 0),
        "sign_up_id": row["_id"],
        "gives": get_credit_type(row),
        "marks": roster_flags(row),
        "removed": was_removed(row),
        "is_struck_out": is_struck_out(row),
        "phone": format_phone(row["phone"], whole_phone),
        "present": row["open"] is not None,
        "check_in_at": row.get("first_in_at"),
        "minutes_present": minutes_present(row),
        "minutes_credited": minutes_credited(row),
        "attendances": [
            *map(_serialise_interval, row["intervals"]),
            *_serialise_open_interval(row["open"]),
        ],
    }
    return cast(RosterRow, {**field_values(EXTRA_FIELDS, row), **roster_row})


def _serialise_interval(interval: Interval) -> RosterAttendance:
    return {
        "attendance_id": interval["attendance_id"],
        "check_in_at": interval["check_in_at"],
        "check_out_at": interval["check_out_at"],
        "checked_in_by": interval["checked_in_by"],
        "checked_out_by": interval["checked_out_by"],
        "void": interval["void"],
        "revision": interval["revision"],
    }


def _serialise_open_interval(opened: OpenCheckIn | None) -> list[RosterAttendance]:
    if opened is None:
        return []
    return [
        {
            "attendance_id": opened["attendance_id"],
            "check_in_at": opened["at"],
            "checked_in_by": opened["by"],
            "check_out_at": None,
            "checked_out_by": None,
            "void": False,
            "revision": 0,  # an attendance gets revision 1 at its check-out
        }
    ]


def export_cells(
    row: SignUp, whole_phone: bool, teams: Mapping[str, str], language: str, zone: tzinfo
) -> Sequence[object]:
    """Return a sign-up's export cells in the order of COLUMNS, with local times."""
    intervals = valid_intervals(row)
    label_index = 0 if language == "zh" else 1
    ends = [interval["check_out_at"] for interval in intervals]

    def format_time(moment: datetime | None) -> str:
        return format_local_time(moment, zone) if moment else ""

    return (
        row["number"],
        row["name"],
        format_phone(row["phone"], whole_phone) or "",
        "、".join(teams.get(team_id, "") for team_id in row["team_ids"]),
        row["activity_title"],
        format_time(row["start"]),
        format_time(row["end"]),
        row["role"],
        _export_status(row)[label_index],
        format_time(row.get("first_in_at")),
        format_time(max(ends, default=None)),
        minutes_present(row),
        "、".join(FLAG_LABELS.get(mark, (mark, mark))[label_index] for mark in roster_flags(row)),
        minutes_credited(row),
        CREDIT_TYPES[get_credit_type(row)][label_index],
        *field_values(EXTRA_FIELDS, row).values(),
    )
