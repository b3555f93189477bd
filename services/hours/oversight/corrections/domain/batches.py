"""A batch: back-entries that are submitted together, share one proof and get one decision.

Each new line is an ordinary back-entry, including the submitter's own. Her line in a stored batch
may be a correction request instead (``is_request``). The batch's status follows from its lines.

A correction may have no lines, and only lengthen a shift. It is then decided as a whole.
"""

import hashlib
from collections.abc import Sequence

from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.oversight.corrections.domain.records import Batch, Submission, Waiting
from shared.ids import id_from

# A correction request's statuses in the terms of a back-entry. "filed" means awaiting a decision.
_LINE_STATUSES = {"checked": "filed", "accepted": "approved"}


def is_request(line: Submission) -> bool:
    """Return whether the line is the submitter's own, stored as a correction request."""
    # Only correction requests have this key, even before they are checked.
    return "check" in line


def is_correction(batch: Batch) -> bool:
    """Return whether the batch corrects past shifts, so that its lines may have ``corrects``."""
    return "moved_shifts" in batch


def has_only_moves(batch: Batch) -> bool:
    """Return whether the batch corrects the times of shifts, and nobody's attendance."""
    return batch["line_count"] == 0


def earns_credit(line: Submission) -> bool:
    """Return whether approving the line credits a back-entry, unlike removing or revising one."""
    return "corrects" not in line or line["corrects"]["action"] == "replace"


def status_of(line: Submission) -> str:
    """Return a line's status, as one of BATCH_STATUSES."""
    if line.get("is_reversed"):
        return "reversed"
    return _LINE_STATUSES.get(line["status"], line["status"])


def attendance_id_of(line: Submission) -> str:
    """Return the id under which the ledger has, or will have, the line's hours."""
    if is_request(line):
        return id_from("correction", line["_id"])
    return line["_id"]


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


def find_waiting_moves(batch: Batch) -> Waiting | None:
    """Describe a batch without lines as a task, unless it is decided or withdrawn."""
    if batch["status"] != "filed":
        return None
    since = min(move["end"] for move in batch["moved_shifts"])
    return {"count": 0, "back_entry_id": batch["_id"], "since": since, "volunteer_id": None}


def proof_digest(batch: Batch) -> str:
    """Hash the photos and the reason. An approval sends the hash back, to detect a change."""
    parts = [*(photo["sha256"] for photo in batch["photos"]), batch["reason"]]
    return hashlib.sha256("\n".join(parts).encode()).hexdigest()
