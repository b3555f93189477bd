"""The stored form of a day over a volunteer's daily limit, and of the decisions on it.

Stage 1 is decided by the parent of the organisation that recorded the hours, and stage 2 by the
level above it. Amounts are in minutes.
"""

from datetime import datetime
from typing import NotRequired, TypedDict


class StintSummary(TypedDict):
    """One attendance of the day."""

    attendance_id: str
    activity_title: str
    organisation_id: str
    organisation_path: str
    minutes: int  # credited
    held: int  # awaiting approval


class ApprovalRequest(TypedDict):
    """A day's totals and its next approval, which are rewritten whenever its credits change.

    ``stage``, ``ceiling`` and ``path`` are None if no minutes are held.
    """

    volunteer_id: str
    date: str  # local, "2026-05-04"
    minutes: int  # credited
    held: int  # awaiting approval
    stage: int | None
    ceiling: int | None  # the highest daily total that the stage may approve
    path: str | None  # of the deciding organisation; follows the tree while the day waits
    claims: list[StintSummary]
    recorded_by: list[str]  # staff who recorded one of the attendances and so may not approve


class ApprovalDecision(TypedDict):
    """A coordinator's decision on one stage."""

    decision: str  # approved | declined
    stage: int | None  # the day's stage at that time
    minutes: int  # the day's ``limit`` after this decision
    reason: str
    by: str
    at: datetime
    decided_alone: NotRequired[bool]  # no second person was available


class LimitChange(TypedDict, total=False):
    """The change that a decision makes to its day; empty for a rejection."""

    limit: int


class Approval(ApprovalRequest):
    """A document of the ``approvals`` collection. A projection returns only some fields."""

    _id: str  # "<volunteer id>:<date>"
    limit: int  # the approved daily total; 0 if none
    decisions: list[ApprovalDecision]
    waiting: bool  # False after a rejection or partial approval, until the day changes
    commands: NotRequired[list[str]]  # ids of the idempotent commands that decided it
