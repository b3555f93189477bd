"""A batch: back-entries that are submitted together, share one proof and get one decision.

Each *line* is an ordinary back-entry, including the submitter's own. Release 0.6 stored her line as
a correction request instead (``is_request``). The batch's status follows from its lines.
"""

import hashlib
from collections.abc import Sequence
from datetime import datetime
from typing import Any, NotRequired, TypedDict

from services.hours.corrections.domain.submissions import Submission
from services.hours.ledger.domain.times import to_epoch_minute
from shared.ids import id_from

# A correction request's statuses in the terms of a back-entry. "filed" means awaiting a decision.
_LINE_STATUSES = {"checked": "filed", "accepted": "approved"}


class SheetPhoto(TypedDict):
    """A photo or scan of the paper sheet, in the form of a submission's proof."""

    file_id: Any  # in GridFS
    sha256: str
    kind: str
    bytes: int
    at: datetime


class Step(TypedDict):
    """A record of who decided or reversed, and when."""

    by: str
    number: str
    reason: str | None
    at: datetime
    decided_alone: NotRequired[bool]


class Waiting(TypedDict):
    """The back-entries of a batch that await a decision."""

    count: int
    back_entry_id: str  # the earliest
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
    photos: list[SheetPhoto]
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


def is_request(line: Submission) -> bool:
    """Return whether the line is the submitter's own, stored as a correction request."""
    # Only correction requests have this key, even before they are checked.
    return "check" in line


def is_correction(batch: Batch) -> bool:
    """Return whether the batch corrects past shifts, so that its lines may have ``corrects``."""
    return "moved_shifts" in batch


def earns_credit(line: Submission) -> bool:
    """Return whether approving the line credits a back-entry, unlike removing or revising one."""
    return "corrects" not in line or line["corrects"]["action"] == "replace"


def status_of(line: Submission) -> str:
    """Return a line's status, as one of BATCH_STATUSES."""
    if line.get("is_reversed"):
        return "reversed"
    status: str = line["status"]
    return _LINE_STATUSES.get(status, status)


def attendance_id_of(line: Submission) -> str:
    """Return the id under which the ledger has, or will have, the line's hours."""
    if is_request(line):
        return id_from("correction", line["_id"])
    return str(line["_id"])


def minutes_of(line: Submission) -> int:
    """Count between whole minutes, as the ledger does: 09:00:40 to 12:00:00 is three hours."""
    if line.get("corrects", {}).get("action") == "remove":
        return 0
    return to_epoch_minute(line["check_out_at"]) - to_epoch_minute(line["check_in_at"])


def derive_status(lines: Sequence[Submission]) -> str:
    """Return the batch's status: 22 approved lines, one rejected and one open give "approved"."""
    statuses = {status_of(line) for line in lines}
    for status in ("reversed", "approved", "filed", "declined"):
        if status in statuses:
            return status
    return "withdrawn"


def find_waiting(lines: Sequence[Submission]) -> Waiting | None:
    """Describe the open back-entries. An open correction request has a queue of its own."""
    entries = [line for line in lines if status_of(line) == "filed" and not is_request(line)]
    if not entries:
        return None
    earliest = min(entries, key=lambda line: line["shift_end"])
    is_one_person = len({line["volunteer_id"] for line in entries}) == 1
    return {
        "count": len(entries),
        "back_entry_id": earliest["_id"],
        "since": earliest["shift_end"],
        "volunteer_id": earliest["volunteer_id"] if is_one_person else None,
    }


def proof_digest(batch: Batch) -> str:
    """Hash the photos and the reason. An approval sends the hash back, to detect a change."""
    parts = [*(photo["sha256"] for photo in batch["photos"]), batch["reason"]]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()
