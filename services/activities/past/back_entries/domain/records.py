"""Types of a submitted batch and its statements. All times are in UTC."""

from datetime import datetime
from typing import Literal, NotRequired, TypedDict

StatementKind = Literal["present", "absent", "replaced"]
StatementState = Literal["submitted", "approved", "struck", "returned"]
"""A statement is "struck" if it alone was rejected. It is "returned" if its batch was withdrawn,
rejected or reversed, and then fills the form.
"""

SENT = "sent"
"""The status of a batch until the hours service has answered."""

CorrectionAction = Literal["replace", "remove", "revise", "restore"]
"""A correction's effect on an attendance; see shared/contracts/activities_batches.py."""


class MovedShift(TypedDict):
    """A past shift's corrected times, and those that it had."""

    shift_id: str
    start: datetime
    end: datetime
    previous_start: datetime
    previous_end: datetime


class Corrected(TypedDict):
    """The attendance that a statement corrects, with the times that it had."""

    attendance_id: str
    action: CorrectionAction
    check_in_at: datetime
    check_out_at: datetime


class SubmittedBatch(TypedDict):
    """A document of the ``attendance_batches`` collection."""

    _id: str
    shift_ids: list[str]
    organisation_id: str
    submitted_by: str
    at: datetime
    present: int
    absent: int
    decides_alone: bool
    own_hours_wait_until: NotRequired[datetime]  # the submitter's colleague has just left
    status: str  # SENT, or the hours service's
    revision: int  # of the hours service's latest event

    # A correction; see past_corrections.
    moved_shifts: NotRequired[list[MovedShift]]  # every correction has this key
    known_ids: NotRequired[list[str]]  # the attendances that the moved shifts had at submission
    reason: NotRequired[str]
    undoes: NotRequired[str]  # the id of the correction that it takes back
    previous_guests: NotRequired[int]  # if it changed the number of people reached


class Statement(TypedDict):
    """A document of the ``attendance_marks`` collection: one person at one shift, in one batch."""

    _id: str  # of a present person, also the id of her back-entry
    batch_id: str
    shift_id: str
    volunteer_id: str
    kind: StatementKind
    state: StatementState
    at: datetime
    corrects: NotRequired[Corrected]

    # Present.
    check_in_at: NotRequired[datetime]
    check_out_at: NotRequired[datetime]
    attendance_id: NotRequired[str]  # under which the roster gets it
    sets_overtime: NotRequired[bool]  # the new ``has_overtime``, if a correction changes it
    witness_ids: NotRequired[list[str]]  # of a correction: its approver, unless she decided alone

    # Absent or replaced.
    was: NotRequired[str]  # the sign-up's status, to which it returns with the batch
    follows: NotRequired[str]  # the stand-in's statement


class StatementChanges(TypedDict, total=False):
    """New values for the fields of a statement that change after its submission."""

    state: StatementState
    check_in_at: datetime
    check_out_at: datetime
    attendance_id: str
    witness_ids: list[str]
