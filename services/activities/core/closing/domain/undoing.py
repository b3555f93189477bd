"""Restore one sign-up's attendance when the ending of its shift is undone.

The ending left a trace on each interval that it wrote. The trace's ``was`` decides what happens:

open     the volunteer was still checked in: void the interval and reopen the check-in
missing  the organiser added somebody who never checked in: void the interval
closed   the volunteer had already checked out: restore the earlier times

An undo publishes a new revision, so the ledger reverses its credit and edits nothing.
"""

from datetime import datetime

from services.activities.core.closing.domain.attendance import Outcome, Terms
from services.activities.core.programme.domain.records import Ending, required
from services.activities.core.sign_ups.domain.intervals import (
    check_not_own_attendance,
    first_check_in_time,
    is_reversed,
    journal_number,
    origins_after_reopening,
    revise_interval,
    with_latest_end,
    with_times,
)
from services.activities.core.sign_ups.domain.records import (
    Interval,
    OpenCheckIn,
    SignUp,
    SignUpChanges,
)
from services.activities.core.sign_ups.domain.witnesses import (
    arrival_recorders,
    departure_recorders,
    get_witnesses,
    with_recorders,
)
from shared.language.stored_texts import ENDING_UNDONE


def restore_attendance(row: SignUp, ending: Ending, terms: Terms) -> Outcome:
    """Undo what the ending wrote, except what was corrected or reversed since.

    Raises OwnAttendance if the caller would undo an edit of her own times.
    """
    by = terms.by
    now = terms.now
    opened = row["open"]
    intervals = []
    written = []
    origins: SignUpChanges = {}
    for interval in row["intervals"]:
        if not _is_as_ended(interval, ending):
            intervals.append(interval)
            continue
        trace = interval["ending"]
        if trace["is_edited"]:
            check_not_own_attendance(by, row["volunteer_id"])
        reopens = trace["was"] == "open" and opened is None
        if reopens:
            opened = _reopen(row, interval, ending, terms)
            old_id = interval["attendance_id"]
            # If the attendance came from a merged duplicate profile, its new id must say so too.
            origins = origins_after_reopening(row, old_id, opened["attendance_id"])
        restored = _restore(interval, by, now, void=reopens or trace["was"] == "missing")
        intervals.append(restored)
        written.append(restored)
    after: SignUp = {**row, **origins, "open": opened, "intervals": intervals}
    # Only a no-show that an ending recorded has ``absence_notice_at``. ``planned_ends`` has a key
    # for each shift that this ending ended.
    was_set_by_ending = "absence_notice_at" in row and row["shift_id"] in ending["planned_ends"]
    if row["status"] == "no_show" and (was_set_by_ending or first_check_in_time(after, intervals)):
        after["status"] = "accepted"
    if _is_only_correction(row, ending):
        after["marks"] = [flag for flag in row["marks"] if flag != "corrected"]
    return Outcome(row, after, written)


def _is_only_correction(row: SignUp, ending: Ending) -> bool:
    """Return whether the ending flagged the sign-up as corrected, and nothing has been since."""
    undone = [interval for interval in row["intervals"] if _is_as_ended(interval, ending)]
    others = [interval for interval in row["intervals"] if interval not in undone]
    has_added_flag = any(interval["ending"].get("added_mark") for interval in undone)
    return has_added_flag and all(other["void"] or other["revision"] == 1 for other in others)


def has_edits(row: SignUp, ending: Ending) -> bool:
    """Return whether undoing the ending drops times that its organiser changed."""
    return any(
        _is_as_ended(interval, ending) and interval["ending"]["is_edited"]
        for interval in row["intervals"]
    )


def _is_as_ended(interval: Interval, ending: Ending) -> bool:
    """Return whether this ending wrote the interval, with no correction or reversal since."""
    trace = interval.get("ending")
    if not trace:
        return False
    # Voiding the activity reverses its hours too. Just after the activity is restored, that
    # reversal is still the latest ledger entry, and must not prevent the undo.
    is_struck = is_reversed(interval) and journal_number(interval) != trace.get("voiding_journal")
    if is_struck and not interval["void"]:
        return False
    return (trace["ending_id"], trace["revision"]) == (ending["ending_id"], interval["revision"])


def _restore(interval: Interval, by: str, now: datetime, *, void: bool) -> Interval:
    before = interval["ending"]["before"]
    restored = revise_interval(interval, interval, by, ENDING_UNDONE, now)
    del restored["ending"]
    restored["void"] = void
    if not void:
        restored = with_times(restored, before["check_in_at"], before["check_out_at"])
        restored["checked_in_by"] = before["checked_in_by"]
        restored["checked_out_by"] = before["checked_out_by"]
        restored["recorded_by"] = before["recorded_by"]
        restored["witnesses"] = get_witnesses(before)
        return with_recorders(restored, arrival_recorders(before), departure_recorders(before))
    return restored


def _reopen(row: SignUp, interval: Interval, ending: Ending, terms: Terms) -> OpenCheckIn:
    """Reopen a check-in under a new id.

    Undoing a colleague's ending must not add to the caller's own hours. Her own check-in is
    therefore capped at the ending's check-out. Any other records her as ``reopened_by``, in case a
    merge of duplicate profiles later shows it to be hers.
    """
    opened = required(interval["ending"]["opened"]).copy()
    opened["attendance_id"] = terms.new_id()
    if ending["by"] == terms.by:
        return opened
    if row["volunteer_id"] == terms.by:
        return with_latest_end(opened, interval["check_out_at"])
    opened["reopened_by"] = terms.by
    return opened
