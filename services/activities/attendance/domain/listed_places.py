"""Rules for a volunteer at the door who may be somebody on the shift's list.

For example, the organiser pastes "赵彩珍 138…" from WeChat, which gives a place to a *listed
record*: a profile without an account. At the door, Zhao registers an account with that name and
phone. The organiser is asked whether they are one person.

Anybody can type a name and a phone. So the account joins or waits like any other, and is never told
about the match. Otherwise a husband could learn on which lists his wife is.
"""

from datetime import datetime

from services.activities.attendance.domain.corrections import correct_interval
from services.activities.programme.domain.records import required
from services.activities.replicas.domain import VolunteerReplica, spelling_key
from services.activities.sign_ups.domain import intervals
from services.activities.sign_ups.domain.arrivals import arrival_state
from services.activities.sign_ups.domain.records import Interval, OpenCheckIn, SignUp, SignUpChanges
from services.activities.sign_ups.domain.witnesses import (
    add_witness_to_all,
    get_witnesses,
    list_arrival_witnesses,
)
from shared.ids import id_from
from shared.language import stored_texts
from shared.refusal import Conflict

PLACE_STATUSES = ("accepted", "no_show")


class NoListedMatch(Conflict):
    zh = "名单上没有待核对的同名同号的人，可能已由其他负责人处理。"
    en = "Nobody on the list is left to compare her with. A colleague may have answered already."


class MatchesListedPerson(Conflict):
    zh = "名单上有姓名和手机号都相同的人，请先确认是不是同一人。"
    en = "The list has her name and phone. First say whether that is the same person."


def can_be_matched(row: SignUp, *, is_recent: bool) -> bool:
    """Return whether the organiser would be asked about this sign-up, if it had a match.

    ``is_recent`` means that attendance can still be recorded on site. Later, only a merge of the
    two profiles changes the hours of a volunteer who is in.
    """
    state = arrival_state(row)
    if not (state == "waiting" or (state == "joined" and is_recent)):
        return False
    return bool(row["phone"]) and "is_listed_person" not in required(row["arrival"])


def is_match(row: SignUp, record: VolunteerReplica) -> bool:
    """Return whether a listed record has the name and phone of another profile's sign-up."""
    has_same_name = spelling_key(record["name"]) == spelling_key(row["name"])
    is_other = record["_id"] != row["volunteer_id"]
    return is_other and has_same_name and record["phone"] == row["phone"]


def take_over_attendance(row: SignUp, listed: SignUp, by: str, now: datetime) -> SignUpChanges:
    """Return the change that adds the listed record's attendance from before her own check-in.

    If the record was ticked at 9:00 and she scanned at 9:40, she is checked in from 9:00. If the
    record was checked out at 9:20, she gets 9:00–9:20 as a separate interval. From 9:40 on, her
    own attendance counts.
    """
    own_start = required(intervals.first_check_in_time(row, row["intervals"]))
    fields: SignUpChanges = {"open": row["open"], "intervals": row["intervals"]}
    copies = []
    for interval in intervals.list_valid_intervals(listed):
        if intervals.is_reversed(interval) or interval["check_in_at"] >= own_start:
            continue
        if interval["check_out_at"] < own_start:
            attendance_id = id_from(row["_id"], interval["attendance_id"])
            copy = intervals.as_new_interval(interval, attendance_id)
            copies.append(add_witness_to_all(copy, by))
        else:
            tick = intervals.check_in_from_interval(interval)
            fields = _start_earlier(row, tick, get_witnesses(interval)["arrival"], by, now)
    if (opened := listed["open"]) and opened["at"] < own_start:
        fields = _start_earlier(row, opened, list_arrival_witnesses(listed, opened), by, now)
    fields["intervals"] = [*copies, *fields["intervals"]]
    fields["first_in_at"] = required(intervals.first_check_in_time(fields, fields["intervals"]))
    return fields


def _start_earlier(
    row: SignUp, tick: OpenCheckIn, tick_witness_ids: list[str], by: str, now: datetime
) -> SignUpChanges:
    """Return her attendance, with its first check-in moved back to the listed record's."""
    finished = intervals.list_valid_intervals(row)
    if not finished:
        own = required(row["open"])
        opened = intervals.new_check_in(own["attendance_id"], tick["at"], tick["by"], by)
        witness_ids = [*tick_witness_ids, *list_arrival_witnesses(row, own), by]
        opened["witness_ids"] = list(dict.fromkeys(witness_ids))
        if "until" in own:
            opened = intervals.with_latest_end(opened, own["until"])
        return {"open": opened, "intervals": row["intervals"]}
    first = min(finished, key=lambda interval: interval["check_in_at"])
    if intervals.is_reversed(first):  # a new revision would credit it again
        return {"open": row["open"], "intervals": row["intervals"]}
    witness_ids = list(dict.fromkeys([*tick_witness_ids, *get_witnesses(first)["arrival"], by]))
    longer = intervals.with_times(first, tick["at"], first["check_out_at"])
    corrected = correct_interval(first, longer, by, witness_ids, stored_texts.CORRECTED_REASON, now)
    revised: list[Interval] = [
        corrected if interval is first else interval for interval in row["intervals"]
    ]
    return {"open": row["open"], "intervals": revised}
