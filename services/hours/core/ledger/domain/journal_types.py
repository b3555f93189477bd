"""The stored form of a journal: one double-entry record in the hours ledger."""

from datetime import datetime
from typing import Literal, NotRequired, TypedDict

from services.hours.core.rules.domain.values import RulesSnapshot


class JournalLine(TypedDict):
    """One side of a double entry."""

    account: str  # "volunteer:<id>" or "issued:<organisation id>:<month>"
    minutes: int


class Window(TypedDict):
    """The part of an attendance that is eligible for credit."""

    start: datetime
    end: datetime


class Evidence(TypedDict):
    """The submitter, approver and proof of a back-entry."""

    back_entry_id: str
    filed_by: str
    filed_number: str
    approved_by: str
    approved_number: str
    proof_sha256: str


class EarlierTestimony(TypedDict):
    """The part of a corrected attendance for which earlier witnesses vouch, as in its event."""

    start: str
    end: str
    witness_ids: list[str]


class AttendanceSnapshot(TypedDict):
    """The attendance details copied into each of its journals."""

    attendance_id: str
    attendance_revision: int
    volunteer_id: str
    activity_id: str
    activity_title: str
    activity_kind: str
    organisation_id: str
    organisation_path: str
    shift_id: str
    role: str
    shift_start: datetime
    shift_end: datetime
    check_in_at: datetime
    check_out_at: datetime
    checked_in_by: str  # the check-in method, not a person
    checked_out_by: str  # the check-out method
    recorded_by: str | None  # id of the staff member who entered the times
    void: bool
    reason: str | None  # why it was corrected, voided or reversed
    window: Window
    volume: int  # UTC month of the check-in (202605); keeps recent writes together in the index
    day: int  # not a date: the shift's start on the day attended, in minutes since 1970
    rules: RulesSnapshot
    also_recorded_by: NotRequired[list[str]]  # other staff who recorded arrival or departure
    witness_ids: NotRequired[list[str]]  # see witnesses.py
    earlier_testimonies: NotRequired[list[EarlierTestimony]]
    has_overtime: NotRequired[bool]  # ``window`` is not clipped; see shared/overtime.py
    vouched: NotRequired[Window]  # limits ``window`` while only she vouches for the rest
    api_key: NotRequired[str]  # name of the API key that acted for ``recorded_by``
    evidence: NotRequired[Evidence]  # back-entries only
    merged_from: NotRequired[str]  # the volunteer it was first recorded for, after a merge


class OptionalFields(TypedDict, total=False):
    """Journal fields that are stored only when they apply. Amounts are in minutes."""

    rest: int  # deducted for breaks
    travel: int  # added for travel
    held: int  # over the daily limit, awaiting approval
    limit: int  # the daily limit, if minutes are held
    reverses: str  # id of the credit that a reversal cancels
    merged_ids: list[str]  # posted by a merge or undo; these volunteers' certificates stay valid
    continued: bool  # a merge's reversal, followed by a credit of the same minutes
    continues: str  # on that credit: id of the one that went on public notice
    commands: list[str]  # id of the idempotent command that posted the journal


class Journal(AttendanceSnapshot, OptionalFields):
    """An immutable credit or reversal. A query with a projection returns only some fields."""

    _id: str  # "<attendance id>-000", then -001 and so on
    kind: Literal["credit", "reversal"]
    overlap: int  # minutes of the window already credited to an earlier attendance
    short: bool  # attended less than the required share of the shift
    lines: list[JournalLine]  # two lines that sum to 0, the volunteer's first
    at: datetime  # when it was posted
