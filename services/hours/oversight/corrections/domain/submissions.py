"""Check a submission's submitter and status, and the size and type of its proof."""

import hashlib
from datetime import datetime

from services.hours.oversight.corrections.domain.records import Batch, Proof, Submission
from services.hours.oversight.corrections.domain.refusals import (
    NotTheSubmitter,
    ProofKindWrong,
    ProofTooLarge,
    Settled,
)
from shared.parsing.files import FileKind, find_kind

MAX_MEGABYTES = 10
MAX_BYTES = MAX_MEGABYTES * 1024 * 1024
STATEMENT = "text/plain"
"""The media type of a written statement, which serves as proof when there is no file."""
_MEDIA_TYPE_BY_KIND: dict[FileKind | None, str] = {
    "pdf": "application/pdf",
    "jpeg": "image/jpeg",
    "png": "image/png",
}
_EXTENSIONS = {"application/pdf": "pdf", "image/jpeg": "jpg", "image/png": "png", STATEMENT: "txt"}
MEDIA_TYPES = (*_EXTENSIONS,)


def must_be_submitter(caller_id: str, record: Submission | Batch) -> None:
    """Raise NotTheSubmitter unless the caller submitted the record."""
    if caller_id != record["filed_by"]:
        raise NotTheSubmitter


def must_be_open(record: Submission, *states: str) -> None:
    """Raise Settled unless the record's status is one of ``states``."""
    if record["status"] not in states:
        raise Settled


def detect_media_type(data: bytes) -> str:
    """Detect the media type from the file's first bytes. Phones and chats often give wrong names.

    Raises ProofTooLarge, ProofKindWrong.
    """
    if len(data) > MAX_BYTES:
        raise ProofTooLarge(field="file", megabytes=MAX_MEGABYTES)
    detected = _MEDIA_TYPE_BY_KIND.get(find_kind(data))
    if detected is None:
        raise ProofKindWrong(field="file")
    return detected


def extension_for(kind: str) -> str:
    """Return the file extension for a media type."""
    return _EXTENSIONS[kind]


def statement_proof(text: str, at: datetime) -> Proof:
    """Return a written statement in the form of a proof."""
    encoded = text.encode()
    sha256 = hashlib.sha256(encoded).hexdigest()
    return {"text": text, "kind": STATEMENT, "sha256": sha256, "bytes": len(encoded), "at": at}
