"""Withdraw a pending submission or attach its proof, and maintain the proof files.

Background jobs delete files orphaned by an interrupted upload or a replacement, and encrypt those
that are stored unencrypted. A migration cannot do that, because it has no keys.
"""

import hashlib
from datetime import timedelta

from bson import ObjectId
from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain.records import Proof, Submission
from services.hours.oversight.corrections.domain.submissions import (
    MAX_BYTES,
    Upload,
    detect_media_type,
    must_be_open,
    must_be_submitter,
)
from services.hours.oversight.corrections.operations.batch_state import follow_line
from services.hours.oversight.corrections.store.submissions import Submissions
from shared import pictures
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_SIDE_PIXELS = 3000  # an A4 sheet at about 250 dpi

GRACE_PERIOD = timedelta(hours=1)
_CLEAR_BATCH_SIZE = 200

_ENCRYPT_BATCH_SIZE = 20


def withdraw_submission(
    key: str, *, by: Identity, repository: Submissions, context: Context
) -> Submission:
    """Withdraw and return the record. Idempotent.

    Raises NoSuchBackEntry, NoSuchCorrection, NotTheSubmitter (the caller is not the submitter),
    Settled (already decided or withdrawn).
    """

    def write(session: ClientSession) -> Submission:
        record = repository.get(key, session)
        must_be_submitter(by.volunteer_id, record)
        if record["status"] == "withdrawn":
            return record
        must_be_open(record, "filed", "checked")
        withdrawn = repository.withdraw(key, session)
        follow_line(withdrawn, context, session)
        return withdrawn

    return context.store.transaction(write)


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
) -> Submission:
    """Attach the file, replacing any earlier one, and return the record. Idempotent.

    The file is stored first and then linked in a transaction; ``clear_proofs`` deletes unlinked
    files.

    Raises NoSuchBackEntry, NoSuchCorrection, NotTheSubmitter (the caller is not the submitter),
    Settled (already decided or withdrawn), ProofKindWrong, ProofTooLarge.
    """
    record = _get_own_record(key, by, repository)
    upload = prepare_proof(upload)
    kind = detect_media_type(upload)
    sha256 = hashlib.sha256(upload.data).hexdigest()
    if record["proof"] and record["proof"]["sha256"] == sha256:
        return record
    must_be_open(record, "filed", "checked")
    at = context.clock()
    metadata: Proof = {"sha256": sha256, "kind": kind, "bytes": len(upload.data), "at": at}
    file_id = context.store.proofs.save(upload.data, {**metadata, "proves": key}, at)

    def link_file(session: ClientSession) -> Submission:
        record = _get_own_record(key, by, repository, session)
        must_be_open(record, "filed", "checked")
        old_file_id: ObjectId | None = record["proof"].get("file_id") if record["proof"] else None
        context.store.proofs.record_link(file_id, old_file_id, at, session)
        return repository.save(key, {"proof": {"file_id": file_id, **metadata}}, session)

    try:
        return context.store.transaction(link_file)
    except Exception:
        context.store.proofs.discard(file_id)
        raise


def _get_own_record(
    key: str, by: Identity, repository: Submissions, session: ClientSession | None = None
) -> Submission:
    record = repository.get(key, session)
    must_be_submitter(by.volunteer_id, record)
    return record


def clear_proofs(*, context: Context) -> int:
    """Delete a batch of files unlinked for ``GRACE_PERIOD``, and return the number examined."""
    pending = context.store.proofs.pending_since(context.clock() - GRACE_PERIOD, _CLEAR_BATCH_SIZE)
    for file_id in pending:
        context.store.proofs.discard(file_id)
    return len(pending)


def encrypt_proofs(*, context: Context) -> int:
    """Encrypt one batch and return its size.

    Each record is linked to an encrypted copy; ``clear_proofs`` then deletes the original.
    """
    files = context.store.proofs.list_unencrypted(_ENCRYPT_BATCH_SIZE)
    for file in files:
        _encrypt_file(file, context)
    return len(files)


def _encrypt_file(old: Document, context: Context) -> None:
    at = context.clock()
    metadata = old["metadata"]
    encrypted_id = context.store.proofs.save(
        b"".join(context.store.proofs.read(old["_id"])), metadata, at
    )

    def relink(session: ClientSession) -> None:
        for records in (context.store.back_entries, context.store.corrections):
            records.relink_proof(encrypted_id, old["_id"], session)
        context.store.proofs.record_link(encrypted_id, old["_id"], at, session)

    context.store.transaction(relink)
