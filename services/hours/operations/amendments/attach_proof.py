"""Let the submitter attach a proof file to a pending back-entry or correction request.

A back-entry records hours after the event, with proof, for a volunteer who did not check in.
"""

import hashlib

from bson import ObjectId
from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.domain.amendments.guards import must_be_open, must_be_submitter
from services.hours.domain.amendments.proofs import MAX_BYTES, Upload, detect_media_type
from services.hours.store.amendments.submissions import Submissions
from shared import pictures
from shared.auth import Identity
from shared.storage.mongo import Document

_MAX_SIDE_PIXELS = 3000  # an A4 sheet at about 250 dpi


def prepare_proof(upload: Upload) -> Upload:
    """Validate a proof, converting to JPEG a photo that is oversized or not shown by all browsers.

    Other files are unchanged. Raises an error for files that are too large or of the wrong type.
    """
    kind = pictures.format_of(upload.data)
    if kind in ("HEIC", "WebP") or (kind and len(upload.data) > MAX_BYTES):
        data, _ = pictures.resize_photo(upload.data, _MAX_SIDE_PIXELS, field="file")
        upload = Upload(data, "proof.jpg", "image/jpeg")
    detect_media_type(upload)
    return upload


def attach_proof(
    key: str, upload: Upload, *, by: Identity, repository: Submissions, context: Context
) -> Document:
    """Attach the file, replacing any earlier one, and return the record. Idempotent.

    The file is stored first and then linked in a transaction; ``clear_proofs`` deletes unlinked
    files.

    Raises NoSuchBackEntry, NoSuchCorrection, NotTheSubmitter (the caller is not the submitter),
    Settled (already decided or withdrawn), ProofKindWrong, ProofTooLarge.
    """
    record = _get_own_record(key, by, repository)
    upload = prepare_proof(upload)
    kind, sha256 = detect_media_type(upload), hashlib.sha256(upload.data).hexdigest()
    if record["proof"] and record["proof"]["sha256"] == sha256:
        return record
    must_be_open(record, "filed", "checked")
    at = context.clock()
    metadata = {"sha256": sha256, "kind": kind, "bytes": len(upload.data), "at": at}
    file_id = context.store.proofs.save(upload.data, {**metadata, "proves": key}, at)

    def link_file(session: ClientSession) -> Document:
        record = _get_own_record(key, by, repository, session)
        must_be_open(record, "filed", "checked")
        old_file_id: ObjectId | None = (record["proof"] or {}).get("file_id")
        context.store.proofs.mark_linked(file_id, old_file_id, at, session)
        return repository.save(key, {"proof": {"file_id": file_id, **metadata}}, session)

    try:
        return context.store.transaction(link_file)
    except Exception:
        context.store.proofs.discard(file_id)
        raise


def _get_own_record(
    key: str, by: Identity, repository: Submissions, session: ClientSession | None = None
) -> Document:
    record = repository.get(key, session)
    must_be_submitter(by.volunteer_id, record)
    return record
