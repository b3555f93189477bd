"""Open and close attendance intervals. No other module sets an interval's start or end.

A volunteer who checks in at 9:02 has an ``OpenCheckIn`` in her sign-up's ``open`` field. When she
checks out at 11:30, it becomes an ``Interval`` in ``intervals``, and the hours service credits it.

========================================  ==========================
She checks in, or is checked in           ``new_check_in``
Her check-out is undone                   ``reopen_check_in``
She checks out                            ``self_check_out_of``
She is checked out                        ``check_out_of``
She forgets to check out                  ``close_lapsed``
Her sign-up ends while she is checked in  ``close_interval_early``
An organiser records both times at once   ``record_whole_interval``
The hours service approves a back-entry   ``record_back_entry``
Her times are corrected or restored       ``with_times``
========================================  ==========================

A *bridge* is a check-in that lasts until its shift ends, because the volunteer goes on to her next
shift.

These functions only build records. The caller stores a record together with its event, in one
conditional write: a ``Change`` (sign_ups/store/changes.py), or one of the faster updates of
attendance/store/updates.py.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from typing import Final

from services.activities.core.programme.domain.records import required
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    KeyUsed,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.domain.witnesses import (
    add_witness_to_all,
    arrival_recorders,
    departure_recorders,
    get_witnesses,
    list_arrival_witnesses,
    with_recorders,
)
from shared.refusal import Conflict, Forbidden

# Roster flags: she never checked out, or did not answer whether she stayed for her next shift.
FORGOTTEN = "forgotten_check_out"
UNANSWERED = "scan_unanswered"
_HISTORY_FIELDS: Final = (
    "check_in_at",
    "check_out_at",
    "checked_in_by",
    "checked_out_by",
    "recorded_by",
    "reason",
    "void",
    "revision",
)


class NotCheckedIn(Conflict):
    zh = "您还没有签到，不能签退。"
    en = "You have not checked in, so you cannot check out."
    for_staff = (
        "该志愿者还没有签到，不能签退。",
        "This volunteer has not checked in, so they cannot be checked out.",
    )


class CheckOutForgotten(Conflict):
    zh = "签退时间已过，系统已按场次结束时间为您自动签退。如与实际离开时间不符，请联系负责人更正。"
    en = (
        "Check-out has closed. You were checked out automatically at the end of the shift. If "
        "you left at another time, ask the organiser for a correction."
    )


class OwnAttendance(Forbidden):
    zh = "不能为自己登记考勤，请由另一位负责人操作，或在结束后申请补录本人时长。"
    en = (
        "You cannot record your own attendance. Ask another organiser to do it, or request your "
        "hours once the activity has ended."
    )


def check_not_own_attendance(recorder: str, volunteer_id: str) -> None:
    """Raise OwnAttendance when the recorder is the volunteer."""
    if recorder == volunteer_id:
        raise OwnAttendance()


def key_used(name: str | None) -> KeyUsed:
    """Return the field that names an API key, or no field without one."""
    return {"api_key": name} if name else {}


def new_check_in(
    attendance_id: str, at: datetime, by: str, recorder: str | None, key_name: str | None = None
) -> OpenCheckIn:
    """Build the open check-in stored in a sign-up's ``open`` field.

    ``by`` is the check-in method (CHECK_WAYS). ``recorder`` is the organiser who recorded it, or
    None for a self check-in.
    """
    opened: OpenCheckIn = {
        "attendance_id": attendance_id,
        "at": at,
        "by": by,
        "recorded_by": recorder,
    }
    if key_name:
        opened["api_key"] = key_name
    return opened


def check_in_from_interval(interval: Interval) -> OpenCheckIn:
    """Rebuild the open check-in from which a closed interval was made."""
    at = interval["check_in_at"]
    by = interval["checked_in_by"]
    recorder = next(iter(arrival_recorders(interval)), None)
    key_name = interval.get("api_key") if recorder == interval["recorded_by"] else None
    return new_check_in(interval["attendance_id"], at, by, recorder, key_name)


def with_counted_start(opened: OpenCheckIn, counts_from: datetime) -> OpenCheckIn:
    """Return a copy of the check-in whose interval will start at ``counts_from``.

    A volunteer stays on from a shift that ends at 12:00, and scans at 11:55. Her first shift counts
    until 12:00, so the second must count from 12:00, and not from her scan.
    """
    return {**opened, "counts_from": counts_from}


def with_latest_end(opened: OpenCheckIn, until: datetime) -> OpenCheckIn:
    """Return a copy of the check-in that the system will close no later than ``until``.

    The limit applies only if nobody checks her out; see ``auto_close_interval``.
    """
    return {**opened, "until": until}


def reopen_check_in(interval: Interval, attendance_id: str) -> OpenCheckIn:
    """Reopen a closed interval under a new id, because its check-out was a mistake.

    If the check-out at 10:00 is undone and none follows, the attendance still ends at 10:00.
    Otherwise an undo would add the rest of the shift to her hours.
    """
    opened = check_in_from_interval({**interval, "attendance_id": attendance_id})
    opened["witness_ids"] = get_witnesses(interval)["arrival"]
    return with_latest_end(opened, interval["check_out_at"])


def origins_after_reopening(row: SignUp, old_id: str, new_id: str) -> SignUpChanges:
    """Return the change that keeps a reopened check-in with the profile that it was made for.

    After two profiles were merged, ``attendance_origins`` names the duplicate profile for each of
    its attendance ids. Undoing the merge gives those back.
    """
    origins = row.get("attendance_origins", {})
    if old_id not in origins:
        return {}
    return {"attendance_origins": origins | {new_id: origins[old_id]}}


def check_can_still_check_out(row: SignUp, at: datetime) -> None:
    """Raise CheckOutForgotten if check-out has closed by ``at``."""
    if at > row["closes_at"]:
        raise CheckOutForgotten()


def may_check_out(row: SignUp, now: datetime) -> bool:
    """Return True if there is an open interval to close, False if it is already closed.

    An interval closed by a cancellation has a reason and does not count as forgotten.

    Raises NotCheckedIn, CheckOutForgotten.
    """
    if row["open"]:
        check_can_still_check_out(row, now)
        return True
    if not row["intervals"]:
        raise NotCheckedIn()
    if is_departure_unseen(row["intervals"][-1]):
        raise CheckOutForgotten()
    return False


def is_departure_unseen(interval: Interval) -> bool:
    """Return whether the system closed the interval without a reason such as a cancellation."""
    return interval["checked_out_by"] == "system" and interval["reason"] is None


def close_interval(
    opened: OpenCheckIn, at: datetime, by: str, recorder: str | None, key_name: str | None = None
) -> Interval:
    """Close an open check-in at ``at``, or at its check-in time if that is later.

    It leaves out the minutes of a bridge, which the ledger might otherwise credit and reverse: a
    check-in at 11:55 that counts from 12:00 gives 12:00 to 14:00 if it is closed at 14:00, and
    11:58 to 11:58 if it is closed at 11:58.
    """
    at = max(at, opened["at"])
    interval: Interval = {
        "attendance_id": opened["attendance_id"],
        "check_in_at": min(at, opened.get("counts_from", opened["at"])),
        "check_out_at": at,
        "checked_in_by": opened["by"],
        "checked_out_by": by,
        "recorded_by": recorder or opened["recorded_by"],
        "reason": None,
        "revision": 1,
        "void": False,
    }
    # The key belongs to the organiser in ``recorded_by``.
    recorders_key = key_name if recorder else opened.get("api_key")
    if recorders_key:
        interval["api_key"] = recorders_key
    # ``reopened_by`` undid an ending, and so answers for the later automatic check-out.
    departure_recorder = opened.get("reopened_by") if by == "system" else recorder
    return with_recorders(interval, [opened["recorded_by"]], [departure_recorder])


def check_out_of(
    row: SignUp, at: datetime, by: str, recorder: str | None, key_name: str | None = None
) -> Interval:
    """Close the open check-in of a sign-up, which must have one.

    ``by`` is the check-out method. ``recorder`` is the organiser who recorded it, or None if the
    volunteer checked herself out.
    """
    opened = required(row["open"])
    interval = close_interval(opened, at, by, recorder, key_name)
    interval["witnesses"] = {
        "arrival": list_arrival_witnesses(row, opened),
        "departure": departure_recorders(interval),
        "earlier": [],
    }
    return interval


def self_check_out_of(row: SignUp, at: datetime, by: str, witness_ids: Sequence[str]) -> Interval:
    """Close the open check-in by the volunteer's own scan, which has these witnesses."""
    interval = check_out_of(row, at, by, None)
    interval["witnesses"]["departure"] = [*witness_ids]
    return interval


def auto_close_interval(row: SignUp) -> Interval:
    """Close a forgotten check-in at the end of the shift.

    The end is capped at the shift's end as of check-in. Otherwise organisers could gain hours by
    extending the shift and not checking out.
    """
    opened = required(row["open"])
    end = min(row["end"], opened.get("until", row["end"]))
    return check_out_of(row, end, "system", None)


def close_lapsed(row: SignUp, others: Iterable[SignUp]) -> Interval:
    """Close a check-in at the end of its shift, or when her other sign-ups show that she left.

    A volunteer forgets to check out of a shift that ends at 12:00. If she checked in to another
    activity at another address at 11:00, the interval ends at 11:00. A bridge also ends at her next
    check-out from any shift.
    """
    opened = required(row["open"])
    interval = auto_close_interval(row)
    departures: list[datetime] = []
    for other in others:
        if opened.get("is_bridge"):
            departures += [past["check_out_at"] for past in list_valid_intervals(other)]
        if other["activity_id"] != row["activity_id"] and other["address"] != row["address"]:
            departures += list_arrivals(other)
    last_seen_at = opened.get("held_at", opened["at"])
    later = [at for at in departures if at > last_seen_at]
    interval["check_out_at"] = min([interval["check_out_at"], *later])
    if opened.get("is_bridge"):  # she scanned to stay on, so she has forgotten nothing
        interval["checked_out_by"] = opened.get("held_by", opened["by"])
    return interval


def close_interval_early(row: SignUp, at: datetime, reason: str | None) -> Interval | None:
    """Close the open check-in at ``at``, or return None if the volunteer is not checked in.

    The interval is never longer than a forgotten check-out's would be. If a shift ends at 12:00,
    cancelling her sign-up at 10:00 closes it at 10:00, and cancelling at 15:00 closes it at 12:00.
    """
    if not row["open"]:
        return None
    end = min(at, auto_close_interval(row)["check_out_at"])
    return check_out_of(row, end, "system", None) | {"reason": reason}


def record_whole_interval(
    attendance_id: str, start: datetime, end: datetime, by: str, recorder: str
) -> Interval:
    """Build the interval of somebody who never checked in, on the word of ``recorder``."""
    opened = new_check_in(attendance_id, start, by, recorder)
    return close_interval(opened, end, by, recorder)


def record_back_entry(attendance_id: str, start: datetime, end: datetime) -> Interval:
    """Build the interval of a back-entry. The hours service knows who submitted and approved it."""
    return {
        "attendance_id": attendance_id,
        "check_in_at": start,
        "check_out_at": end,
        "checked_in_by": BACK_ENTRY,
        "checked_out_by": BACK_ENTRY,
        "recorded_by": None,
        "reason": None,
        "revision": 1,
        "void": False,
    }


def with_times(interval: Interval, start: datetime, end: datetime) -> Interval:
    """Return a copy with these times. The caller checks them and raises the revision."""
    return {**interval, "check_in_at": start, "check_out_at": end}


def revise_interval(
    interval: Interval, new: Interval, by: str | None, reason: str, now: datetime
) -> Interval:
    """Return the next revision of an interval, with the current one in its history.

    It keeps the witnesses, so a change of times must use ``correct_interval``.
    """
    before: dict[str, object] = {field: interval[field] for field in _HISTORY_FIELDS}
    in_changed = new["check_in_at"] != interval["check_in_at"]
    out_changed = new["check_out_at"] != interval["check_out_at"]
    # If a program recorded the old revision, its key's name moves into the history.
    before |= key_used(interval.get("api_key"))
    revised: Interval = {
        **new,
        "checked_in_by": "correction" if in_changed else interval["checked_in_by"],
        "checked_out_by": "correction" if out_changed else interval["checked_out_by"],
        "recorded_by": by,
        "witnesses": get_witnesses(interval),
        "reason": reason,
        "revision": interval["revision"] + 1,
        "corrected_at": now,
        "history": [*interval.get("history", []), before],
    }
    revised.pop("api_key", None)  # no API key can revise an attendance
    arrival = [by] if in_changed else arrival_recorders(interval)
    departure = [by] if out_changed else departure_recorders(interval)
    return with_recorders(revised, arrival, departure)


def with_recorder(opened: OpenCheckIn, recorder: str, key_name: str | None) -> OpenCheckIn:
    """Return a copy of a volunteer's own check-in that rests on the word of ``recorder``."""
    recorded = opened.copy()
    recorded["recorded_by"] = recorder
    recorded.pop("witness_ids", None)
    recorded.pop("api_key", None)
    if key_name:
        recorded["api_key"] = key_name
    return recorded


def with_interval_recorder(interval: Interval, recorder: str, key_name: str | None) -> Interval:
    """Return the interval as it would be if ``with_recorder`` had been applied to its check-in."""
    recorded = with_recorders(interval, [recorder], departure_recorders(interval))
    recorded["witnesses"] = {**get_witnesses(interval), "arrival": [recorder]}
    if recorded["recorded_by"] is None:
        recorded["recorded_by"] = recorder
        if key_name:
            recorded["api_key"] = key_name
    # Undoing an ending or a cancellation brings back the check-in of its trace.
    if (trace := interval.get("ending")) and (opened := trace["opened"]):
        recorded["ending"] = {**trace, "opened": with_recorder(opened, recorder, key_name)}
    if (cancellation := interval.get("cancellation")) and (opened := cancellation["opened"]):
        reopened = with_recorder(opened, recorder, key_name)
        recorded["cancellation"] = {**cancellation, "opened": reopened}
    return add_witness_to_all(recorded, recorder)


def without_device(opened: OpenCheckIn) -> OpenCheckIn:
    """Return a copy of the check-in without the evidence that is kept only until it is closed."""
    copy = opened.copy()
    copy.pop("device", None)
    copy.pop("distance", None)
    return copy


def as_new_interval(interval: Interval, attendance_id: str) -> Interval:
    """Return a copy of the interval under a new id, without what the ledger said about it."""
    copy = interval.copy()
    copy["attendance_id"] = attendance_id
    copy.pop("credited", None)
    copy.pop("journal_id", None)
    copy.pop("is_withheld", None)
    copy.pop("explanation", None)
    return copy


def with_closed_interval(row: SignUp, interval: Interval) -> SignUp:
    """Return a copy of the sign-up in which ``interval`` has replaced any open check-in."""
    return {**row, "open": None, "intervals": [*row["intervals"], interval]}


def list_valid_intervals(row: SignUp) -> list[Interval]:
    return [interval for interval in row["intervals"] if not interval["void"]]


def list_arrivals(row: SignUp) -> list[datetime]:
    """Return the start of each valid interval, and of the open check-in."""
    arrivals = [interval["check_in_at"] for interval in list_valid_intervals(row)]
    return [*arrivals, row["open"]["at"]] if row["open"] else arrivals


def is_closed_by_ending(interval: Interval) -> bool:
    """Return whether the check-out time is only that at which the activity was ended."""
    # An ending leaves this trace, whose ``was`` is "open" if she was still checked in. It checks
    # her out as "roll_call", so another method means that the time has been replaced since.
    trace = interval.get("ending")
    return bool(
        trace
        and trace["was"] == "open"
        and not interval["void"]
        and interval["checked_out_by"] == "roll_call"
    )


def journal_number(interval: Interval) -> int:
    """Return the number of the latest journal: even for a credit, and odd for its reversal.

    A journal is a posting in the hours service's ledger, and its id ends in "-<number>". An
    interval without one gives 0.
    """
    return int(interval.get("journal_id", "0").rpartition("-")[2])


def is_reversed(interval: Interval) -> bool:
    """Return whether a coordinator reversed the credit; see ``journal_id`` in the hours events.

    A merge also reverses a credit, to hold it for a colleague. That attendance stands, so it must
    follow a corrected shift, an undone ending and a restored activity like any other.
    """
    return journal_number(interval) % 2 == 1 and not interval.get("is_withheld")


def first_check_in_time(row: SignUp, intervals: Iterable[Interval]) -> datetime | None:
    """Return the earliest check-in time, ignoring void intervals, or None."""
    check_in_times = [interval["check_in_at"] for interval in intervals if not interval["void"]]
    return min(
        [*check_in_times, row["open"]["at"]] if row["open"] else check_in_times, default=None
    )


def interval_minutes(interval: Interval) -> int:
    """Return the interval's length, truncating both ends to the minute as the hours service does.

    For example, 11:46:46 to 11:50:04 is 4 minutes.
    """
    start_minute, end_minute = (
        interval[end].timestamp() // 60 for end in ("check_in_at", "check_out_at")
    )
    return int(end_minute - start_minute)
