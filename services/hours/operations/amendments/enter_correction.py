"""Convert an accepted correction request into an approved back-entry.

The checker becomes the submitter and the decider the approver. The proof is the request's file, or
else the checker's written statement.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

import hashlib
from datetime import datetime

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.presence import Presence
from services.hours.domain.amendments.proofs import STATEMENT
from services.hours.domain.amendments.refusals import BackEntryWaits
from services.hours.operations.amendments.approve_back_entry import credit_back_entry
from services.hours.operations.amendments.duplicates import find_duplicate_or_release
from shared.ids import id_from
from shared.storage.mongo import Document

_COPIED_FIELDS = (
    "volunteer_id",
    "activity_id",
    "activity_title",
    "activity_kind",
    "organisation_id",
    "organisation_path",
    "shift_id",
    "shift_start",
    "shift_end",
    "role",
    "check_in_at",
    "check_out_at",
    "decision",
)


def enter_correction(
    request: Document, *, context: Context, at: datetime, session: ClientSession
) -> Document:
    """Create, credit and return the back-entry in the open transaction.

    Raises BackEntryWaits (an identical back-entry is pending).
    """
    check = request["check"]
    times = (request["check_in_at"], request["check_out_at"])
    unique_key = Presence(request["shift_id"], request["volunteer_id"], *times).key
    if find_duplicate_or_release(unique_key, store=context.store, session=session):
        raise BackEntryWaits
    entry = {
        "_id": id_from("correction", request["_id"]),
        **{name: request[name] for name in _COPIED_FIELDS},
        "reason": request["text"],
        "filed_by": check["by"],
        "filed_number": check["number"],
        "filed_at": check["at"],
        "status": "approved",
        "standing": unique_key,
        "proof": request["proof"] or _statement_proof(check["finding"], check["at"]),
        "correction_id": request["_id"],
    }
    context.store.back_entries.add(entry, session)
    credit_back_entry(entry, context=context, session=session, at=at)
    return entry


def _statement_proof(text: str, at: datetime) -> Document:
    encoded = text.encode()
    sha256 = hashlib.sha256(encoded).hexdigest()
    return {"text": text, "kind": STATEMENT, "sha256": sha256, "bytes": len(encoded), "at": at}
