"""Check a submission's submitter and status, and the size and type of its proof."""

import hashlib
from datetime import datetime
from typing import NamedTuple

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
_EXTENSIONS = {
    "application/pdf": ("pdf",),
    "image/jpeg": ("jpg", "jpeg"),
    "image/png": ("png",),
    STATEMENT: ("txt",),
}
MEDIA_TYPES = (*_EXTENSIONS,)
_ALIASES = {"image/jpg": "image/jpeg", "image/pjpeg": "image/jpeg"}
_GENERIC_TYPES = ("", "application/octet-stream")


def must_be_submitter(caller_id: str, record: Submission | Batch) -> None:
    """Raise NotTheSubmitter unless the caller submitted the record."""
    if caller_id != record["filed_by"]:
        raise NotTheSubmitter


def must_be_open(record: Submission, *states: str) -> None:
    """Raise Settled unless the record's status is one of ``states``."""
    if record["status"] not in states:
        raise Settled


class Upload(NamedTuple):
    """An uploaded file with its declared name and media type."""

    data: bytes
    name: str
    declared_type: str


def detect_media_type(upload: Upload) -> str:
    """Detect the media type from the file's first bytes.

    Raises ProofTooLarge, or ProofKindWrong if the type is unsupported or differs from the declared
    name or type.
    """
    if len(upload.data) > MAX_BYTES:
        raise ProofTooLarge(field="file", megabytes=MAX_MEGABYTES)
    detected = _MEDIA_TYPE_BY_KIND.get(find_kind(upload.data))
    extension = upload.name.rpartition(".")[2].lower() if "." in upload.name else ""
    declared = _ALIASES.get(upload.declared_type, upload.declared_type)
    if (
        detected is None
        or (declared not in _GENERIC_TYPES and declared != detected)
        or (extension and extension not in _EXTENSIONS[detected])
    ):
        description = ", ".join(part[:60] for part in (upload.name, upload.declared_type) if part)
        raise ProofKindWrong(field="file", found=detected or "?", said=description or "?")
    return detected


def extension_for(kind: str) -> str:
    """Return the file extension for a media type."""
    return _EXTENSIONS[kind][0]


def statement_proof(text: str, at: datetime) -> Proof:
    """Return a written statement in the form of a proof."""
    encoded = text.encode()
    sha256 = hashlib.sha256(encoded).hexdigest()
    return {"text": text, "kind": STATEMENT, "sha256": sha256, "bytes": len(encoded), "at": at}
