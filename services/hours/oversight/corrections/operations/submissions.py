"""Withdraw a pending request, attach a submission's proof, and maintain the proof files.

Background jobs delete files orphaned by an interrupted upload or a replacement, and encrypt those
that are stored unencrypted. A migration cannot do that, because it has no keys.
"""

import hashlib
from datetime import timedelta

from bson import ObjectId
from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain.records import Proof, Submission
from services.hours.oversight.corrections.domain.refusals import TooManyPhotos
from services.hours.oversight.corrections.domain.submissions import (
    MAX_BYTES,
    detect_media_type,
    must_be_open,
    must_be_submitter,
)
from services.hours.oversight.corrections.operations.batch_state import refresh_batch
from services.hours.oversight.corrections.store.submissions import Submissions
from shared import pictures
from shared.office.back_entry_links import MAX_SHEET_PHOTOS
from shared.security.auth import Identity
from shared.storage.mongo import Document

_MAX_SIDE_PIXELS = 3000  # an A4 sheet at about 250 dpi

GRACE_PERIOD = timedelta(hours=1)
_CLEAR_BATCH_SIZE = 200

_ENCRYPT_BATCH_SIZE = 20


def withdraw_request(key: str, *, by: Identity, context: Context) -> Submission:
    """Withdraw and return the correction request. Idempotent.

    Raises NoSuchCorrection, NotTheSubmitter, Settled (already decided).
    """
    requests = context.store.corrections

    def write(session: ClientSession) -> Submission:
        request = _get_own_record(key, by, requests, session)
        if request["status"] == "withdrawn":
            return request
        must_be_open(request, "filed", "checked")
        return requests.withdraw(key, session)

    return context.store.transaction(write)


def prepare_proof(upload: bytes) -> bytes:
    """Validate a proof, converting to JPEG a photo that is oversized or not shown by all browsers.

    Other files are unchanged. Raises an error for files that are too large or of the wrong type.
    """
    kind = pictures.format_of(upload)
    if kind in ("HEIC", "WebP") or (kind and len(upload) > MAX_BYTES):
        upload, _ = pictures.resize_photo(upload, _MAX_SIDE_PIXELS, field="file")
    detect_media_type(upload)
    return upload


def attach_proof(
    key: str, upload: bytes, *, by: Identity, repository: Submissions, context: Context
) -> Submission:
    """Attach the file, replacing any earlier one, and return the record. Idempotent.

    The file is stored first and then linked in a transaction; ``clear_proofs`` deletes unlinked
    files.

    Raises NoSuchBackEntry, NoSuchCorrection, NotTheSubmitter (the caller is not the submitter),
    Settled (already decided or withdrawn), ProofKindWrong, ProofTooLarge, TooManyPhotos.
    """
    record = _get_own_record(key, by, repository)
    upload = prepare_proof(upload)
    kind = detect_media_type(upload)
    sha256 = hashlib.sha256(upload).hexdigest()
    if record["proof"] and record["proof"]["sha256"] == sha256:
        return record
    must_be_open(record, "filed", "checked")
    at = context.clock()
    metadata: Proof = {"sha256": sha256, "kind": kind, "bytes": len(upload), "at": at}
    file_id = context.store.proofs.save(upload, {**metadata, "proves": key}, at)

    def link_file(session: ClientSession) -> Submission:
        record = _get_own_record(key, by, repository, session)
        must_be_open(record, "filed", "checked")
        old_file_id: ObjectId | None = record["proof"].get("file_id") if record["proof"] else None
        context.store.proofs.record_link(file_id, old_file_id, at, session)
        proof: Proof = {"file_id": file_id, **metadata}
        saved = repository.save(key, {"proof": proof}, session)
        if "batch_id" in saved:
            _show_in_batch(saved["batch_id"], proof, old_file_id, context, session)
        return saved

    try:
        return context.store.transaction(link_file)
    except Exception:
        context.store.proofs.discard(file_id)
        raise


def _show_in_batch(
    batch_id: str,
    proof: Proof,
    replaced_id: ObjectId | None,
    context: Context,
    session: ClientSession,
) -> None:
    """Add a line's new proof to its batch. The replaced file stays if another line rests on it."""
    store = context.store
    photos = store.batches.get(batch_id, session)["photos"]
    lines = store.back_entries.list_for_batch(batch_id, session)
    if not any(line["proof"] and line["proof"].get("file_id") == replaced_id for line in lines):
        photos = [photo for photo in photos if photo["file_id"] != replaced_id]
    if len(photos) >= MAX_SHEET_PHOTOS:
        raise TooManyPhotos(field="file", maximum=MAX_SHEET_PHOTOS)
    refresh_batch(batch_id, context, session, {"photos": [*photos, proof]})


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
        store = context.store
        for records in (store.back_entries, store.batches, store.corrections):
            records.relink_proof(encrypted_id, old["_id"], session)
        store.proofs.record_link(encrypted_id, old["_id"], at, session)

    context.store.transaction(relink)
