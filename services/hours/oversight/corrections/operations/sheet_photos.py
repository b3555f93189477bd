"""Upload photos of a paper sheet, and make them the proof of a batch.

A photo is uploaded before its batch exists, so it survives a form that comes back with errors.
Until a batch takes it, only its uploader can see or use it. After a day without a batch,
``clear_proofs`` deletes it.
"""

import hashlib
from collections.abc import Sequence
from datetime import timedelta

from pymongo.client_session import ClientSession

from services.hours.context import Context
from services.hours.oversight.corrections.domain.records import Batch, Proof, Submission
from services.hours.oversight.corrections.domain.refusals import Settled, TooManyPhotos
from services.hours.oversight.corrections.domain.submissions import (
    detect_media_type,
    must_be_submitter,
    statement_proof,
)
from services.hours.oversight.corrections.operations.batch_state import refresh_batch
from services.hours.oversight.corrections.operations.submissions import GRACE_PERIOD, prepare_proof
from shared.office.back_entry_links import MAX_SHEET_PHOTOS
from shared.security.auth import Identity
from shared.storage.mongo import Document

_KEPT_UNUSED = timedelta(days=1)


def upload_photos(uploads: Sequence[bytes], *, by: Identity, context: Context) -> list[str]:
    """Store all the files or none, and return their ids.

    Raises TooManyPhotos, ProofKindWrong, ProofTooLarge.
    """
    if len(uploads) > MAX_SHEET_PHOTOS:
        raise TooManyPhotos(field="file", maximum=MAX_SHEET_PHOTOS)
    prepared = [prepare_proof(upload) for upload in uploads]
    now = context.clock()
    ids = []
    for upload in prepared:
        metadata = {
            "sha256": hashlib.sha256(upload).hexdigest(),
            "kind": detect_media_type(upload),
            "bytes": len(upload),
            "at": now,
            "uploaded_by": by.volunteer_id,
        }
        # ``clear_proofs`` deletes an unlinked file ``GRACE_PERIOD`` after this time.
        pending_since = now + _KEPT_UNUSED - GRACE_PERIOD
        ids.append(str(context.store.proofs.save(upload, metadata, pending_since)))
    return ids


def take_photos(
    photo_ids: Sequence[str], uploader_id: str, context: Context, session: ClientSession
) -> list[Proof]:
    """Return those of the photos that this person may use, and protect them from deletion."""
    proofs = context.store.proofs
    photos = [
        _as_photo(file)
        for file in proofs.list_uploaded_by(uploader_id, photo_ids, session)
        if _may_use(file, uploader_id, context, session)
    ]
    for photo in photos:
        proofs.record_link(photo["file_id"], None, context.clock(), session)
    return photos


def _may_use(file: Document, uploader_id: str, context: Context, session: ClientSession) -> bool:
    """Return whether the uploader is still staff of every batch that already has this photo.

    Otherwise an organiser who has moved could read her former village's sheet in a new batch.
    """
    replicas = context.store.replicas
    roles = replicas.people([uploader_id]).get(uploader_id, {}).get("roles", ())
    return all(
        any(f"/{role['organisation_id']}/" in replicas.path_of(batch) for role in roles)
        for batch in context.store.batches.list_with_photo(file["_id"], session)
    )


def _as_photo(file: Document) -> Proof:
    metadata = file["metadata"]
    return {
        "file_id": file["_id"],
        "sha256": metadata["sha256"],
        "kind": metadata["kind"],
        "bytes": metadata["bytes"],
        "at": metadata["at"],
    }


def proof_of_lines(batch: Batch) -> Proof | None:
    """Return the proof that each line carries: the first photo, or else the stated reason."""
    if batch["photos"]:
        return batch["photos"][0].copy()
    if batch["reason"]:
        return statement_proof(batch["reason"], batch["filed_at"])
    return None


def add_photos(batch_id: str, uploads: Sequence[bytes], *, by: Identity, context: Context) -> Batch:
    """Add photos to the caller's batch before any line is approved, and return the batch.

    A file that the batch already has is left out. Raises NoSuchBackEntry, NotTheSubmitter, Settled
    and the errors of ``upload_photos``.
    """
    store = context.store

    def get_open_batch(session: ClientSession | None) -> Batch:
        batch = store.batches.get(batch_id, session)
        must_be_submitter(by.volunteer_id, batch)
        if batch["status"] != "filed":
            raise Settled
        if len(batch["photos"]) + len(uploads) > MAX_SHEET_PHOTOS:
            raise TooManyPhotos(field="file", maximum=MAX_SHEET_PHOTOS)
        return batch

    # Refuse before storing any file. The transaction checks again.
    get_open_batch(None)
    photo_ids = upload_photos(uploads, by=by, context=context)

    def write(session: ClientSession) -> Batch:
        batch = get_open_batch(session)
        known = {photo["sha256"] for photo in batch["photos"]}
        files = store.proofs.list_uploaded_by(by.volunteer_id, photo_ids, session)
        new_ids = [str(file["_id"]) for file in files if file["metadata"]["sha256"] not in known]
        photos = [*batch["photos"], *take_photos(new_ids, by.volunteer_id, context, session)]
        proof: Submission = {"proof": proof_of_lines(batch | {"photos": photos})}
        line_ids = [line["_id"] for line in store.back_entries.list_for_batch(batch_id, session)]
        store.back_entries.update_many(line_ids, proof, session)
        return refresh_batch(batch_id, context, session, {"photos": photos})

    return store.transaction(write)
