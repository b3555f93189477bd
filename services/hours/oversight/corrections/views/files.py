"""Open the photos of paper sheets and other proofs, each under the rule of what it shows.

A sheet names everybody who came. So its photo is only for the present staff of the batch's
organisation, whether a link leads to it from the batch, from one of its lines or from an upload.
Having uploaded a file gives no access to it once a record has it.
"""

from collections.abc import Iterable
from typing import NamedTuple

from bson import ObjectId

from services.hours.oversight.corrections.domain.records import Submission
from services.hours.oversight.corrections.domain.refusals import NoProof
from services.hours.oversight.corrections.domain.submissions import STATEMENT, extension_for
from services.hours.oversight.corrections.store.submissions import Submissions
from services.hours.oversight.corrections.views.submissions import READER
from services.hours.store import Store
from shared.security.auth import Identity


class Download(NamedTuple):
    """A proof file to stream: its chunks, media type and file name."""

    parts: Iterable[bytes]
    kind: str
    name: str


def read_proof(key: str, *, by: Identity, repository: Submissions, store: Store) -> Download:
    """Return a back-entry's or request's proof.

    Raises NoSuchBackEntry, NoSuchCorrection, OutOfScope, NoProof.
    """
    record = repository.get(key)
    if path := _find_guarding_path(record, by, store):
        by.must_reach(READER, path)
    proof = record["proof"]
    if proof is None:
        raise NoProof
    name = f"proof-{key}.{extension_for(proof['kind'])}"
    if proof["kind"] == STATEMENT:
        return Download([proof["text"].encode()], STATEMENT, name)
    return Download(store.proofs.read(proof["file_id"]), proof["kind"], name)


def can_read_proof(record: Submission, by: Identity, store: Store) -> bool:
    """Return whether a page should offer the record's proof to the caller."""
    path = _find_guarding_path(record, by, store)
    return path is None or by.reaches(READER, path)


def _find_guarding_path(record: Submission, by: Identity, store: Store) -> str | None:
    """Return the organisation whose staff may read the proof, or None if it is the caller's own."""
    if batch_id := record.get("batch_id"):
        batch = store.batches.get(batch_id)
        file_id = record["proof"].get("file_id") if record["proof"] else None
        if any(photo["file_id"] == file_id for photo in batch["photos"]):
            return store.replicas.path_of(batch)
    # A volunteer proves her own request. The proof of a back-entry may be a sheet with other names.
    is_request = "check" in record
    if is_request and record["volunteer_id"] == record["filed_by"] == by.volunteer_id:
        return None
    return store.replicas.path_of(record)


def read_batch_photo(key: str, number: int, *, by: Identity, store: Store) -> Download:
    """Return a batch's photo, counted from 1. Raises NoSuchBackEntry, OutOfScope, NoProof."""
    batch = store.batches.get(key)
    by.must_reach(READER, store.replicas.path_of(batch))
    if not 1 <= number <= len(batch["photos"]):
        raise NoProof
    photo = batch["photos"][number - 1]
    return _open_photo(photo["file_id"], photo["kind"], store)


def read_uploaded_photo(photo_id: str, *, by: Identity, store: Store) -> Download:
    """Return a photo that the caller has uploaded, for her form. Raises NoProof, OutOfScope."""
    files = store.proofs.list_uploaded_by(by.volunteer_id, [photo_id])
    if not files:
        raise NoProof
    file_id = files[0]["_id"]
    for batch in store.batches.list_with_photo(file_id):
        by.must_reach(READER, store.replicas.path_of(batch))
    return _open_photo(file_id, files[0]["metadata"]["kind"], store)


def _open_photo(file_id: ObjectId, kind: str, store: Store) -> Download:
    name = f"sheet-{file_id}.{extension_for(kind)}"
    return Download(store.proofs.read(file_id), kind, name)
