"""Store the batches that organisers submit on the roster, and credit those of an office of one.

The batch, its lines and a sole decision are one transaction, so a redelivery finds all or nothing.
"""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from functools import partial
from typing import Any, cast

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain import batches
from services.hours.oversight.corrections.domain.back_entries import Presence
from services.hours.oversight.corrections.domain.records import Batch, Submission
from services.hours.oversight.corrections.domain.refusals import NeedsSecondPerson
from services.hours.oversight.corrections.operations.batch_decisions import (
    Approval,
    approve_lines,
)
from services.hours.oversight.corrections.operations.batch_review import BatchReview
from services.hours.oversight.corrections.operations.batch_state import add_batch
from services.hours.oversight.corrections.operations.corrected_credits import with_origins
from services.hours.oversight.corrections.operations.move_decisions import approve_moves
from services.hours.oversight.corrections.operations.sheet_photos import proof_of_lines, take_photos
from shared.contracts.envelope import Event
from shared.language.stored_texts import FROM_ACTIVITY_PHOTOS, FROM_PAPER_SHEET
from shared.messaging.outcomes import Hold
from shared.replicas.moves import with_current_paths
from shared.security.auth import Grant, Identity
from shared.sole_decisions.waivers import is_valid_reason, waive
from shared.storage.mongo import Document

_MAX_WAIT = timedelta(minutes=10)
_TIME_FIELDS = (
    *("shift_start", "shift_end", "check_in_at", "check_out_at"),
    *("start", "end", "previous_start", "previous_end"),
)


def receive_batches(events: Sequence[Event], *, context: Context) -> None:
    """Store each batch once. Raises Hold (retry later) if a person or activity is still unknown."""
    for event in events:
        if context.store.batches.find(event["data"]["batch_id"]) is None:
            _await_replicas(event, context)
            context.store.transaction(partial(_store, event, context))


def _await_replicas(event: Event, context: Context) -> None:
    """Wait for a new person or a newly logged activity, whose events have queues of their own.

    The wait is limited, because it delays everybody's batches. After it, such a line is stored and
    can be approved once its person has arrived.
    """
    if context.clock() - datetime.fromisoformat(event["time"]) > _MAX_WAIT:
        return
    for name, field in (("people", "volunteer_id"), ("activities", "activity_id")):
        ids = {line[field] for line in event["data"]["lines"]}
        if missing := ids - context.store.replicas.kept[name].get_many(ids).keys():
            raise Hold(f"{field} {min(missing)} is not known here yet")


def _store(event: Event, context: Context, session: ClientSession) -> None:
    store = context.store
    data = event["data"]
    if store.batches.find(data["batch_id"], session):
        return
    # An organisation may have moved in the tree since the event was published.
    parsed = with_current_paths(store.database, map(_parse_line, data["lines"]))
    attendances = cast(list[Submission], parsed)
    batch = _build_batch(event, attendances, context, session)
    sole_decider = _find_sole_decider(batch, context) if data["decides_alone"] else None
    entries = [
        _as_back_entry(attendance | _common_fields(batch, position), batch)
        for position, attendance in enumerate(attendances)
    ]
    _separate_keys(entries)
    replaced_ids = {
        entry["_id"]: entry["corrects"]["attendance_id"] for entry in entries if "corrects" in entry
    }
    entries = with_origins(entries, replaced_ids, store, session)
    batch = add_batch(batch, entries, context, session)
    if sole_decider and not entries:  # she has lengthened a shift at which nobody is recorded
        approve_moves(batch, sole_decider, context, session)
    elif sole_decider:
        waiting = BatchReview(sole_decider, context, session).list_open(entries)
        # A merge since the submission can make a line her own, although she gave no reason.
        has_reason = bool(sole_decider.alone_reason)
        if any(row.is_approvable and (has_reason or not row.needs_reason) for row in waiting):
            approve_lines(batch, entries, Approval(), sole_decider, context, session)


def _separate_keys(entries: Sequence[Submission]) -> None:
    """Let a correction give equal times to both attendances of a merged volunteer."""
    seen = set()
    for entry in entries:
        if entry["standing"] in seen:
            entry["standing"] = f"line:{entry['_id']}"
        seen.add(entry["standing"])


def _parse_times(record: Mapping[str, Any]) -> Document:
    return {
        name: datetime.fromisoformat(value) if name in _TIME_FIELDS else value
        for name, value in record.items()
    }


def _parse_line(line: Mapping[str, Any]) -> Document:
    attendance = _parse_times(line)
    if "corrects" in line:
        attendance["corrects"] = _parse_times(line["corrects"])
    attendance["_id"] = attendance.pop("back_entry_id")
    return attendance


def _build_batch(
    event: Event, lines: Sequence[Submission], context: Context, session: ClientSession
) -> Batch:
    [data] = with_current_paths(context.store.database, [event["data"]])
    batch: Batch = {
        "_id": data["batch_id"],
        "title": data["title"],
        "organisation_id": data["organisation_id"],
        "organisation_path": data["organisation_path"],
        "filed_by": data["filed_by"],
        "filed_number": data["filed_number"],
        "filed_at": datetime.fromisoformat(event["time"]),
        "reason": data["reason"],
        "photos": take_photos(data["photo_ids"], data["filed_by"], context, session),
        # The number of people whom the sheet marks absent.
        "absent": data["absent"],
    }
    if "moved_shifts" in data:
        batch["moved_shifts"] = [_parse_times(move) for move in data["moved_shifts"]]
    if data.get("benefits_submitter"):
        batch["benefits_submitter"] = True
    if not lines:
        batch["activity_id"] = data["activity_id"]
    return batches.new_batch(batch, lines)


def _find_sole_decider(batch: Batch, context: Context) -> Identity | None:
    """Return the submitter as the decider, if she is a coordinator and nobody else could decide.

    The activities service has checked her session. Her role and her colleagues are checked here.
    """
    path = batch["organisation_path"]
    # An event has no signed-in caller, so build one. ``waive`` raises the error that it is given
    # unless she may decide alone.
    grants = (Grant("coordinator", path),)
    is_typed = batch["reason"] != FROM_ACTIVITY_PHOTOS
    reason = batch["reason"] if is_typed and is_valid_reason(batch["reason"]) else None
    by = Identity(batch["filed_by"], batch["filed_number"], grants, alone_reason=reason)
    try:
        must_wait = batch.get("benefits_submitter", False)
        waive(NeedsSecondPerson(), by, path, context, must_wait=must_wait)
    except NeedsSecondPerson:
        return None
    return by


def _common_fields(batch: Batch, position: int) -> Submission:
    return {
        "batch_id": batch["_id"],
        "position": position,
        "filed_by": batch["filed_by"],
        "filed_number": batch["filed_number"],
        "filed_at": batch["filed_at"],
        "status": "filed",
        "proof": proof_of_lines(batch),
        "decision": None,
    }


def _as_back_entry(line: Submission, batch: Batch) -> Submission:
    times = (line["check_in_at"], line["check_out_at"])
    unique_key = Presence(line["shift_id"], line["volunteer_id"], *times).key
    if not batches.earns_credit(line):  # it must not keep a back-entry from having these times
        unique_key = f"line:{line['_id']}"
    if batch.get("benefits_submitter"):  # approving any of its lines lengthens the shift
        line = line | {"benefits_submitter": True}
    return line | {"reason": batch["reason"] or FROM_PAPER_SHEET, "standing": unique_key}
