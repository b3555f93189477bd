"""Rules for a volunteer at the door who may be somebody on the shift's list.

For example, the organiser pastes "赵彩珍 138…" from WeChat, which gives a place to a *listed
record*: a profile without an account. At the door, Zhao registers an account with that name and
phone. The organiser is asked whether they are one person.

Anybody can type a name and a phone. So the account joins or waits like any other, and is never told
about the match. Otherwise a husband could learn on which lists his wife is.
"""

from datetime import datetime
from typing import NamedTuple

from services.activities.core.attendance.domain.corrections import correct_interval
from services.activities.core.programme.domain.records import required
from services.activities.core.replicas.domain import VolunteerReplica, spelling_key
from services.activities.core.sign_ups.domain import intervals
from services.activities.core.sign_ups.domain.arrivals import decision_state
from services.activities.core.sign_ups.domain.intervals import revise_interval
from services.activities.core.sign_ups.domain.records import (
    Interval,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
    Takeover,
)
from services.activities.core.sign_ups.domain.terminations import status_unless_cancelled
from services.activities.core.sign_ups.domain.witnesses import (
    add_witness_to_all,
    get_witnesses,
    list_arrival_witnesses,
)
from shared.ids import new_id
from shared.language import stored_texts
from shared.refusal import Conflict

PLACE_STATUSES = ("accepted", "no_show")


class NoListedMatch(Conflict):
    zh = "名单上没有待核对的同名同号的人，可能已由其他负责人处理。"
    en = "Nobody on the list is left to compare her with. A colleague may have answered already."


class MatchesListedPerson(Conflict):
    zh = "名单上有姓名和手机号都相同的人，请先确认是不是同一人。"
    en = "The list has her name and phone. First say whether that is the same person."


class CannotUndoMatch(Conflict):
    zh = "已过核对期限，或考勤、档案此后有变动，不能撤销。请重新添加名单上的人，并更正考勤。"
    en = (
        "It is too late to undo this, or the attendance or a profile has changed since. "
        "Add the listed person again and correct the attendance."
    )


def has_place(listed: SignUp) -> bool:
    """Return whether the listed record has a place, or had one when the shift was cancelled."""
    return status_unless_cancelled(listed) in PLACE_STATUSES


def can_be_matched(row: SignUp, *, is_recent: bool) -> bool:
    """Return whether the organiser would be asked about this sign-up, if it had a match.

    ``is_recent`` means that attendance can still be recorded on site. Later, only a merge of the
    two profiles changes the hours of a volunteer who is in.
    """
    state = decision_state(row)
    if not (state == "waiting" or (state == "joined" and is_recent)):
        return False
    return bool(row["phone"]) and "is_listed_person" not in required(row["arrival"])


def is_match(row: SignUp, record: VolunteerReplica) -> bool:
    """Return whether a listed record has the name and phone of another profile's sign-up."""
    has_same_name = spelling_key(record["name"]) == spelling_key(row["name"])
    is_other = record["_id"] != row["volunteer_id"]
    return is_other and has_same_name and record["phone"] == row["phone"]


def take_over_attendance(
    row: SignUp, listed: SignUp, by: str, now: datetime
) -> tuple[SignUpChanges, Takeover]:
    """Return the change that adds the listed record's attendance, and what its undo needs.

    A stay that does not meet her own becomes hers whole, such as 9:00–9:20 if she scanned at 9:40.
    Of any other she gets the part before her scan: if the record was ticked at 9:00, she is checked
    in from 9:00. From 9:40 on, her own attendance counts, unless a coordinator has reversed it.
    """
    own = _list_stays(row)
    fields: SignUpChanges = {"open": row["open"], "intervals": row["intervals"]}
    takeover: Takeover = {
        "listed_id": listed["_id"],
        "listed_open": listed["open"] and intervals.without_device(listed["open"]),
        "voided_ids": [interval["attendance_id"] for interval in _list_counted(listed)],
        "copy_ids": [],
        "own_check_in": None,
        "has_children": bool(listed.get("children_along") and not row.get("children_along")),
    }
    copies = []
    for stay in _list_stays(listed):
        met = next((other for other in own if _meet(stay, other)), None)
        if met and met.check_in["at"] <= stay.check_in["at"]:
            continue
        if met and met is own[0]:
            fields = _start_earlier(row, met, stay, by, now)
            takeover["own_check_in"] = intervals.without_device(met.check_in)
            continue
        attendance_id = new_id()
        takeover["copy_ids"].append(attendance_id)
        if met or stay.interval:
            end = met.check_in["at"] if met else required(stay.interval)["check_out_at"]
            copies.append(_copy_stay(stay, attendance_id, end, by))
        else:
            opened = intervals.new_check_in(
                attendance_id, stay.check_in["at"], stay.check_in["by"], by
            )
            opened["witness_ids"] = list(dict.fromkeys([*stay.witness_ids, by]))
            fields["open"] = opened
    if copies:
        merged = [*copies, *fields["intervals"]]
        fields["intervals"] = sorted(merged, key=lambda interval: interval["check_in_at"])
    fields["first_in_at"] = required(intervals.first_check_in_time(fields, fields["intervals"]))
    if takeover["has_children"]:
        fields["children_along"] = listed["children_along"]
    return fields, takeover


class _Stay(NamedTuple):
    """An attendance that counts. It has no ``interval`` while it is open."""

    check_in: OpenCheckIn
    witness_ids: list[str]
    interval: Interval | None


def _list_counted(row: SignUp) -> list[Interval]:
    valid = intervals.list_valid_intervals(row)
    return [interval for interval in valid if not intervals.is_reversed(interval)]


def _list_stays(row: SignUp) -> list[_Stay]:
    stays = [
        _Stay(intervals.check_in_from_interval(past), get_witnesses(past)["arrival"], past)
        for past in _list_counted(row)
    ]
    if opened := row["open"]:
        stays.append(_Stay(opened, list_arrival_witnesses(row, opened), None))
    return sorted(stays, key=lambda stay: stay.check_in["at"])


def _meet(listed: _Stay, own: _Stay) -> bool:
    """Return whether the stays overlap, or her own begins just as the listed record's ends."""
    ends_before = listed.interval and listed.interval["check_out_at"] < own.check_in["at"]
    begins_after = own.interval and own.interval["check_out_at"] <= listed.check_in["at"]
    return not (ends_before or begins_after)


def _copy_stay(stay: _Stay, attendance_id: str, end: datetime, by: str) -> Interval:
    interval = stay.interval or intervals.close_interval(stay.check_in, end, "roll_call", by)
    copy = intervals.as_new_interval(interval, attendance_id)
    copy.pop("ending", None)  # undoing the ending must not reopen it beside her own check-in
    return add_witness_to_all(intervals.with_times(copy, copy["check_in_at"], end), by)


def _start_earlier(row: SignUp, own: _Stay, tick: _Stay, by: str, now: datetime) -> SignUpChanges:
    """Return her attendance, with its first check-in moved back to the listed record's."""
    witness_ids = list(dict.fromkeys([*tick.witness_ids, *own.witness_ids, by]))
    start = tick.check_in["at"]
    first = own.interval
    if first is None:
        attendance_id = own.check_in["attendance_id"]
        opened = intervals.new_check_in(attendance_id, start, tick.check_in["by"], by)
        opened["witness_ids"] = witness_ids
        if "until" in own.check_in:
            opened = intervals.with_latest_end(opened, own.check_in["until"])
        return {"open": opened, "intervals": row["intervals"]}
    longer = intervals.with_times(first, start, first["check_out_at"])
    corrected = correct_interval(first, longer, by, witness_ids, stored_texts.CORRECTED_REASON, now)
    revised: list[Interval] = [
        corrected if interval is first else interval for interval in row["intervals"]
    ]
    return {"open": row["open"], "intervals": revised}


def can_give_back(row: SignUp, listed: SignUp, takeover: Takeover) -> bool:
    """Return whether the listed record, the shift and all that she got are still as they were."""
    is_released = listed["reason"] == stored_texts.CAME_WITH_ACCOUNT
    has_moved = (row["start"], row["end"]) != (listed["start"], listed["end"])
    moved_ids = set(takeover["copy_ids"])
    if own := takeover["own_check_in"]:
        moved_ids.add(own["attendance_id"])
    counted_ids = {stay.check_in["attendance_id"] for stay in _list_stays(row)}
    return is_released and not has_moved and moved_ids <= counted_ids


def give_back_attendance(row: SignUp, takeover: Takeover, by: str, now: datetime) -> SignUpChanges:
    """Return the change that leaves her only the attendance of her own scans."""
    own = takeover["own_check_in"]
    reason = stored_texts.TAPPED_BY_MISTAKE
    revised = []
    for interval in row["intervals"]:
        if interval["attendance_id"] in takeover["copy_ids"]:
            revised.append(revise_interval(interval, interval | {"void": True}, by, reason, now))
        elif own and interval["attendance_id"] == own["attendance_id"]:
            end = interval["check_out_at"]
            shorter = intervals.with_times(interval, min(own["at"], end), end)
            revised.append(correct_interval(interval, shorter, by, [by], reason, now))
        else:
            revised.append(interval)
    opened = row["open"]
    if opened and opened["attendance_id"] in takeover["copy_ids"]:
        opened = None
    elif opened and own and opened["attendance_id"] == own["attendance_id"]:
        opened = own
    fields: SignUpChanges = {"open": opened, "intervals": revised}
    if takeover["has_children"]:
        fields["children_along"] = 0
    return fields


def restore_attendance(
    listed: SignUp, row: SignUp, takeover: Takeover, by: str, now: datetime
) -> SignUpChanges:
    """Return the change that gives the listed record its attendance back.

    If ``row`` has been checked out since the record was ticked, as by an ending, the record is
    automatically checked out no later than that.
    """
    reason = stored_texts.TAPPED_BY_MISTAKE
    restored = [
        revise_interval(interval, interval | {"void": False}, by, reason, now)
        if interval["attendance_id"] in takeover["voided_ids"]
        else interval
        for interval in listed["intervals"]
    ]
    opened = takeover["listed_open"]
    if opened and not row["open"]:
        left_at = max(past["check_out_at"] for past in intervals.list_valid_intervals(row))
        opened = intervals.with_latest_end(opened, max(left_at, opened["at"]))
    return {"open": opened, "intervals": restored}
