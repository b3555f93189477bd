"""Rules for correcting recorded attendance.

A correction needs a reason, an author other than the volunteer, and times within the shift's
check-in window (see Order 67 of 2021, articles 12 and 13). Earlier revisions stay in the interval's
``history``.

``row`` is a sign-up, and an interval is one of its check-ins with the check-out. The witnesses are
the staff who vouch for its arrival and departure. If one of them turns out to be the volunteer, as
after a merge of duplicate profiles, somebody else must confirm the interval.

``checked_in_by`` and ``checked_out_by`` are methods, such as "qr", while ``recorded_by`` and the
argument ``by`` are a person's id.
"""

from collections.abc import Collection, Sequence
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from services.activities.core.sign_ups.domain.eligibility import format_local_time
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    is_reversed,
    revise_interval,
    with_times,
)
from services.activities.core.sign_ups.domain.records import BACK_ENTRY, Interval, SignUp
from services.activities.core.sign_ups.domain.witnesses import (
    arrival_recorders,
    departure_recorders,
    find_own_word_in,
    get_witnesses,
    list_standing_testimonies,
    with_corrected_witnesses,
    with_recorders,
)
from shared.overtime import overtime_limits
from shared.refusal import Changed, Conflict, Invalid, NotFound
from shared.witnesses import Period


class NoSuchAttendance(NotFound):
    zh = "没有这条考勤记录，或尚未签退。"
    en = "This attendance record does not exist or has no check-out yet."


class CheckOutBeforeCheckIn(Invalid):
    zh = "签退时间不能早于签到时间。"
    en = "The check-out cannot be before the check-in."


class OutsideShift(Conflict):
    zh = "更正后的时间须在{opens:date}至{closes:date}之间。"
    en = "The corrected times must be between {opens:date} and {closes:date}."


class OvertimeNeedsApproval(Conflict):
    zh = "这条考勤含经批准的场次外时间。如需再提前或延后，请在活动页更正，由妇联干部审核。"
    en = (
        "This attendance has approved time outside the shift. To add more, correct it on the "
        "activity's page, for a coordinator to approve."
    )


class NotOverYet(Conflict):
    zh = "签退时间不能晚于现在。"
    en = "The check-out cannot be in the future."


class EnteredAfterwards(Conflict):
    """Raised for a back-entry, whose approval and evidence belong to the hours service."""

    zh = "这条考勤是事后补录的，请在活动页更正（接口：attendances/corrections）。"
    en = (
        "This attendance was entered afterwards. Correct it on the activity's page, or with "
        "attendances/corrections."
    )


class ActivityVoided(Conflict):
    zh = "该活动已作废。如需更正考勤，请先恢复活动。"
    en = "This activity was voided. Restore it before correcting its attendance."


class OverlapsAnother(Conflict):
    zh = "更正后的时间与同一场次的另一条考勤（{begin:date}至{end:date}）重叠。"
    en = (
        "The corrected times overlap another attendance record for this shift "
        "({begin:date} to {end:date})."
    )


class NothingToConfirm(Conflict):
    zh = "这条考勤无需核实：它由他人登记，或已经有人核实过。"
    en = "This attendance needs no confirmation: somebody else recorded or has confirmed it."


@dataclass(frozen=True, slots=True)
class Correction:
    """A requested correction. A ``void`` interval keeps its times but no longer counts.

    ``confirm`` changes no time: the caller vouches for those that the volunteer recorded herself.
    """

    reason: str
    check_in_at: datetime | None = None
    check_out_at: datetime | None = None
    void: bool = False
    revision: int | None = None  # expected revision; None skips the check
    confirm: bool = False
    decided_alone: bool = False  # a logged sole decision, which needs no witness
    has_overtime: bool | None = None  # a coordinator's decision; None for an organiser's correction


def find_interval(row: SignUp, attendance_id: str) -> Interval:
    """Return a copy of the interval with this id. Raises NoSuchAttendance."""
    for interval in row["intervals"]:
        if interval["attendance_id"] == attendance_id:
            return interval.copy()
    raise NoSuchAttendance()


def apply_correction(
    row: SignUp,
    attendance_id: str,
    correction: Correction,
    *,
    by: str,
    now: datetime,
    zone: ZoneInfo,
) -> Interval | None:
    """Validate a correction and return the revised interval, or None if nothing changes.

    Raises NoSuchAttendance, OwnAttendance, EnteredAfterwards, Changed, CheckOutBeforeCheckIn,
    OutsideShift, OvertimeNeedsApproval, NotOverYet, OverlapsAnother, ActivityVoided.
    """
    interval = find_interval(row, attendance_id)
    if not correction.decided_alone:
        check_not_own_attendance(by, row["volunteer_id"])
    if row.get("voided"):
        raise ActivityVoided()
    if interval["checked_in_by"] == BACK_ENTRY:
        raise EnteredAfterwards()
    begin = correction.check_in_at or interval["check_in_at"]
    end = correction.check_out_at or interval["check_out_at"]
    # A correction without ``void`` also reinstates an interval that was void.
    new: Interval = {**with_times(interval, begin, end), "void": correction.void}
    if correction.has_overtime is not None:
        new = with_overtime(new, correction.has_overtime)
    # This comes before the revision check, so that sending a correction twice is no conflict.
    if new == interval:
        return None
    if correction.revision not in (None, interval["revision"]):
        raise Changed()
    if correction.has_overtime is None:
        new = _limit_overtime(row, interval, new)
    if not correction.void:
        _check_within_window(row, interval, new, zone)
        _check_order_and_overlap(row, attendance_id, begin, end, now=now, zone=zone)
    witness_ids = [] if correction.decided_alone else [by]
    revised = correct_interval(interval, new, by, witness_ids, correction.reason, now)
    if new.get("has_overtime") and not interval.get("has_overtime"):
        return with_overtime_witnesses(row, interval, revised, witness_ids)
    return revised


def with_overtime_witnesses(
    row: SignUp, before: Interval, after: Interval, witness_ids: Sequence[str]
) -> Interval:
    """Return ``after``, with the approver as the witness of its minutes outside the shift.

    A volunteer scanned at 13:30 and 17:00, in a shift that ended at 16:30. If those times are
    approved as they are, whoever showed the code still vouches only for 13:30–16:30.
    """
    witnesses = get_witnesses(after).copy()
    witnesses["arrival"] = [*dict.fromkeys([*witnesses["arrival"], *witness_ids])]
    witnesses["departure"] = [*dict.fromkeys([*witnesses["departure"], *witness_ids])]
    if not (before["void"] or is_reversed(before)):
        start = max(after["check_in_at"], row["start"])
        end = max(start, min(after["check_out_at"], row["end"]))
        witnesses["earlier"] = list_standing_testimonies(before, Period(start, end))
    return {**after, "witnesses": witnesses}


def correct_interval(
    interval: Interval,
    new: Interval,
    by: str,
    witness_ids: Sequence[str],
    reason: str,
    now: datetime,
) -> Interval:
    """Return the revision in which ``by`` records what these witnesses vouch for."""
    revised = revise_interval(interval, new, by, reason, now)
    if interval["void"] and not new["void"]:  # ``by`` records that the volunteer came after all
        arrival = [*arrival_recorders(revised), by]
        revised = with_recorders(revised, arrival, departure_recorders(revised))
    # The ledger credits any new revision, also of hours that a coordinator has reversed.
    is_restored = (interval["void"] or is_reversed(interval)) and not new["void"]
    return with_corrected_witnesses(interval, revised, witness_ids, is_restored=is_restored)


def confirm_interval(
    row: SignUp,
    attendance_id: str,
    correction: Correction,
    profile_ids: Collection[str],
    *,
    by: str,
    now: datetime,
) -> Interval:
    """Make ``by`` the witness of an attendance that rests on the volunteer's own word.

    Raises NoSuchAttendance, OwnAttendance, NothingToConfirm, Changed.
    """
    interval = find_interval(row, attendance_id)
    check_not_own_attendance(by, row["volunteer_id"])
    if not find_own_word_in(interval, profile_ids):
        raise NothingToConfirm()
    if correction.revision not in (None, interval["revision"]):
        raise Changed()
    revised = revise_interval(interval, interval, by, correction.reason, now)
    revised["witnesses"] = {**revised["witnesses"], "arrival": [by], "departure": [by]}
    return with_recorders(revised, [by], [by])


def with_overtime(interval: Interval, has_overtime: bool) -> Interval:
    """Return a copy with or without the flag, which is stored only if it is true."""
    changed = interval.copy()
    changed.pop("has_overtime", None)
    if has_overtime:
        changed["has_overtime"] = True
    return changed


def _limit_overtime(row: SignUp, interval: Interval, new: Interval) -> Interval:
    """Return an organiser's revision, which can keep or shorten approved overtime.

    She can bring back hours that a coordinator reversed, but not their overtime. Raises
    OvertimeNeedsApproval for times further outside the shift than those approved.
    """
    if is_reversed(interval) or not interval.get("has_overtime"):
        return with_overtime(new, False)
    if new["check_in_at"] < min(row["start"], interval["check_in_at"]):
        raise OvertimeNeedsApproval(field="check_in_at")
    if new["check_out_at"] > max(row["end"], interval["check_out_at"]):
        raise OvertimeNeedsApproval(field="check_out_at")
    return new


def _check_within_window(row: SignUp, interval: Interval, new: Interval, zone: ZoneInfo) -> None:
    """Check changed times only, because the shift may have moved since the others were recorded."""
    opens = row["opens_at"]
    closes = row["closes_at"]
    if new.get("has_overtime"):
        opens, closes = overtime_limits(row["start"], row["end"])
    for field, time, recorded in (
        ("check_in_at", new["check_in_at"], interval["check_in_at"]),
        ("check_out_at", new["check_out_at"], interval["check_out_at"]),
    ):
        if time != recorded and not opens <= time <= closes:
            raise OutsideShift(
                field=field,
                opens=format_local_time(opens, zone),
                closes=format_local_time(closes, zone),
            )


def _check_order_and_overlap(
    row: SignUp,
    attendance_id: str,
    begin: datetime,
    end: datetime,
    *,
    now: datetime,
    zone: ZoneInfo,
) -> None:
    if end < begin:
        raise CheckOutBeforeCheckIn(field="check_out_at")
    if end > now:
        raise NotOverYet(field="check_out_at")
    # After a merge, this maps an attendance's id to the duplicate profile that it came from.
    origins = row.get("attendance_origins", {})
    for other in row["intervals"]:
        if origins.get(other["attendance_id"]) != origins.get(attendance_id):
            continue  # merged records may overlap; the ledger counts that time once
        is_disjoint = end <= other["check_in_at"] or other["check_out_at"] <= begin
        if other["attendance_id"] != attendance_id and not other["void"] and not is_disjoint:
            times = (
                format_local_time(other["check_in_at"], zone),
                format_local_time(other["check_out_at"], zone),
            )
            raise OverlapsAnother(field="check_in_at", begin=times[0], end=times[1])
    if row["open"] and end > row["open"]["at"]:
        begin_open = format_local_time(row["open"]["at"], zone)
        raise OverlapsAnother(field="check_out_at", begin=begin_open, end="…")
