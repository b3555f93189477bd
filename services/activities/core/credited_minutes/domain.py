"""Credits published by the hours service, as they appear on the roster.

Back-entries are approved in the hours service, so their credit is also how the roster learns of the
attendance.
"""

from collections.abc import Iterable
from dataclasses import dataclass
from datetime import datetime
from typing import TypedDict

from services.activities.core.sign_ups.domain.intervals import (
    first_check_in_time,
    record_back_entry,
)
from services.activities.core.sign_ups.domain.records import (
    BACK_ENTRY,
    Interval,
    SignUp,
    SignUpChanges,
)
from services.activities.core.voiding.domain import as_restored, defer_status
from shared.ids import id_from


class CreditedVisit(TypedDict):
    """The times of a home visit, which take up part of her day. The ledger knows no family."""

    _id: str  # the attendance's
    journal_id: str
    volunteer_id: str  # the profile that earned it, whatever has been merged since
    check_in_at: datetime
    check_out_at: datetime
    organisation_path: str
    stands: bool


class ApprovedLimit(TypedDict):
    """The minutes that were approved ``at`` some time for the day of a check-in, or 0 for none."""

    _id: str  # the journal's
    journal_id: str
    volunteer_id: str
    check_in_at: datetime
    day_limit: int
    at: datetime


@dataclass(frozen=True, slots=True)
class Credit:
    """The minutes currently credited for an attendance.

    ``journal_id`` increases with each update. ``stands`` is False once the credit is reversed.
    """

    attendance_id: str
    journal_id: str
    shift_id: str
    activity_id: str
    volunteer_id: str
    check_in_at: datetime
    check_out_at: datetime
    minutes: int
    stands: bool
    explanation: dict[str, str] | None = None
    """The ledger's reason in each language, if ``minutes`` are not the minutes attended."""
    is_withheld: bool | None = None
    """For a reversal, whether a merge of profiles made it, so that the credit may count again."""
    has_overtime: bool = False
    is_back_entry: bool = False
    """An event in the history may not say so. The roster then shows it."""

    @property
    def sign_up_id(self) -> str:
        """The volunteer's own sign-up. A merge of profiles may have moved the attendance on."""
        return id_from(self.shift_id, self.volunteer_id)


def back_entry_interval(credit: Credit) -> Interval:
    """Build the attendance interval for a back-entry."""
    interval = record_back_entry(credit.attendance_id, credit.check_in_at, credit.check_out_at)
    interval["void"] = not credit.stands
    interval["credited"] = credit.minutes
    interval["journal_id"] = credit.journal_id
    if credit.has_overtime:
        interval["has_overtime"] = True
    if credit.explanation:
        interval["explanation"] = credit.explanation
    return interval


def back_entry_changes(row: SignUp, entries: Iterable[Credit]) -> SignUpChanges:
    """Return the fields that a sign-up's back-entries change. Stale ones change none."""
    changes: SignUpChanges = {}
    # Reversals come last, so that a volunteer whose entry is replaced never loses her status.
    for credit in sorted(entries, key=lambda credit: not credit.stands):
        changes |= _apply_back_entry(row | changes, credit)
    return changes


def _apply_back_entry(row: SignUp, credit: Credit) -> SignUpChanges:
    intervals = {interval["attendance_id"]: interval for interval in row["intervals"]}
    before = intervals.get(credit.attendance_id)
    if before and before["journal_id"] >= credit.journal_id:
        return {}
    intervals[credit.attendance_id] = back_entry_interval(credit)
    marks = [mark for mark in row["marks"] if mark != BACK_ENTRY]
    changes: SignUpChanges = {"intervals": list(intervals.values()), "marks": [*marks, BACK_ENTRY]}
    return changes | defer_status(row, _follow_credit(as_restored(row | changes), credit))


def _follow_credit(row: SignUp, credit: Credit) -> SignUpChanges:
    """Return the status of a sign-up whose intervals already include the credit."""
    changes: SignUpChanges = {}
    if credit.stands:
        if row["status"] != "accepted":
            changes["status_before_back_entry"] = row.get("status_before_back_entry", row["status"])
        changes["status"] = "accepted"
    elif row["status"] == "accepted" and not first_check_in_time(row, row["intervals"]):
        # A reversal says that the record was wrong, and not that the volunteer was absent.
        # "waiting" asks the office to confirm the attendance, instead of marking a no-show.
        changes["status"] = row.get("status_before_back_entry", "accepted")
        changes["unrecorded"] = "waiting"
    return changes
