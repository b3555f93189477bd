"""A batch: back-entries that are submitted together, share one proof and get one decision.

Each line is a back-entry, including the submitter's own, and the batch's status follows from its
lines. A back-entry that is submitted by itself is a batch of one, which has the same id.

A correction may have no lines, and only lengthen a shift. It is then decided as a whole.
"""

import hashlib
from collections.abc import Sequence

from services.hours.core.ledger.domain.times import to_epoch_minute
from services.hours.oversight.corrections.domain.records import Batch, Submission, Waiting


def new_batch(submitted: Batch, lines: Sequence[Submission]) -> Batch:
    """Complete what was submitted with what follows from its lines, or else from its moves."""
    starts = {line["shift_id"]: line["shift_start"] for line in lines}
    if not lines:
        starts = {move["shift_id"]: move["start"] for move in submitted["moved_shifts"]}
    return {
        **submitted,
        "shift_id": min(starts, key=starts.__getitem__),
        "first_start": min(starts.values()),
        "last_start": max(starts.values()),
        "line_count": len(lines),
        "minutes": sum(map(minutes_of, lines)),
        "status": "filed",
        "waiting": None,
        "decision": None,
        "reversal": None,
        "revision": 0,
    }


def new_batch_of_one(entry: Submission) -> Batch:
    submitted: Batch = {
        "_id": entry["_id"],
        "title": entry["activity_title"],
        "organisation_id": entry["organisation_id"],
        "organisation_path": entry["organisation_path"],
        "filed_by": entry["filed_by"],
        "filed_number": entry["filed_number"],
        "filed_at": entry["filed_at"],
        "reason": entry["reason"],
        "photos": [entry["proof"]] if entry["proof"] else [],
        "absent": 0,
    }
    return new_batch(submitted, [entry])


def is_from_sheet(record: Submission) -> bool:
    """Return whether the record is a line that the activities service has submitted."""
    return record.get("batch_id") not in (None, record["_id"])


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
    return "reversed" if line.get("is_reversed") else line["status"]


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
    """Describe the lines that await a decision, if there are any."""
    entries = [line for line in lines if status_of(line) == "filed"]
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
