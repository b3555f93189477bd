"""The stored forms of back-entries, correction requests, their batches and their proofs."""

from datetime import datetime
from typing import Any, NotRequired, TypedDict


class Proof(TypedDict):
    """A PDF, a photo or a written statement."""

    file_id: NotRequired[Any]  # in GridFS; absent for a statement
    text: NotRequired[str]  # statements only
    sha256: str
    kind: str  # the media type
    bytes: int
    at: datetime


class Check(TypedDict):
    """An organiser's conclusion about a correction request."""

    by: str
    number: str
    finding: str
    at: datetime
    decided_alone: NotRequired[bool]


class Step(TypedDict):
    """A record of who decided or reversed, and when."""

    by: str
    number: str
    reason: str | None
    at: datetime
    decided_alone: NotRequired[bool]


class Submission(TypedDict, total=False):
    """A document of ``back_entries`` or ``corrections``; an update holds only some keys."""

    _id: str
    filed_by: str  # staff for a back-entry, and the volunteer herself for a request
    filed_number: str
    filed_at: datetime
    # A back-entry goes from "filed" to "approved", and a request from "filed" through "checked" to
    # "accepted". Either can be "declined" or "withdrawn".
    status: str
    standing: str  # a unique key that prevents duplicates; removed to allow resubmission
    proof: Proof | None
    decision: Step | None
    commands: list[str]  # ids of the idempotent commands that wrote it

    # The requested attendance.
    volunteer_id: str
    merged_from: str  # the profile for which it was submitted, after a merge
    activity_id: str
    activity_title: str
    activity_kind: str
    organisation_id: str
    organisation_path: str
    shift_id: str
    shift_start: datetime
    shift_end: datetime
    role: str
    check_in_at: datetime
    check_out_at: datetime
    has_overtime: bool  # the times count outside the shift too; see shared/overtime.py

    # Back-entries only. One that a request or an objection has created needs no batch.
    batch_id: str
    position: int
    is_reversed: bool  # the batch's reversal has reached it
    corrects: dict[str, Any]  # the attendance that it replaces, revises or removes; as in the event
    benefits_submitter: bool  # as its batch does
    reason: str
    note: str  # what a colleague found when she checked it
    decided_alone: bool  # the volunteer submitted it herself, for want of a colleague
    correction_id: str  # the request from which it was created
    objection_id: str  # or the objection whose decision shortened the entry that it corrects
    is_replaced: bool  # by a batch's line, or by a request while a merge withheld its hours
    has_successor: bool  # the line that replaced it has hours of its own
    voided: bool  # reversed with its activity, and credited again if that is restored

    # Correction requests only.
    text: str
    journal_id: str | None  # None for a missing entry
    attendance_id: str | None  # None for a missing entry
    check: Check | None
    back_entry_id: str  # the back-entry that it created


class Waiting(TypedDict):
    """The back-entries of a batch that await a decision."""

    count: int
    back_entry_id: str  # the earliest, or the batch's id if it has no lines
    since: datetime  # the end of its shift, from which the legal deadline runs
    volunteer_id: str | None  # if all of them are one person's


class Batch(TypedDict, total=False):
    """A document of the ``back_entry_batches`` collection; an update holds only some keys."""

    _id: str
    title: str
    organisation_id: str
    organisation_path: str
    shift_id: str  # of its first line, from which the page that recorded it is found
    first_start: datetime
    last_start: datetime
    filed_by: str
    filed_number: str
    filed_at: datetime
    reason: str
    photos: list[Proof]
    line_count: int
    minutes: int  # as submitted; the hour rules may credit fewer
    absent: int
    status: str  # one of BATCH_STATUSES
    waiting: Waiting | None
    decision: Step | None  # the first
    reversal: Step | None
    revision: int
    commands: list[str]
    moved_shifts: list[dict[str, Any]]  # only a correction has this key; as in the event
    benefits_submitter: bool  # it lengthens a session at which she was a trainee
    activity_id: str  # only a correction without lines has this key
