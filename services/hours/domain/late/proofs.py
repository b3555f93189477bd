"""Validate the size and type of files uploaded as proof of attendance."""

from typing import NamedTuple

from services.hours.domain.late.refusals import ProofKindWrong, ProofTooLarge

MEGABYTES = 10
LARGEST = MEGABYTES * 1024 * 1024
STATEMENT = "text/plain"
"""The media type of a written statement, which serves as proof when there is no file."""
_BEGINNINGS = {
    b"%PDF-": "application/pdf",
    b"\xff\xd8\xff": "image/jpeg",
    b"\x89PNG\r\n\x1a\n": "image/png",
}
_NAMES = {
    "application/pdf": ("pdf",),
    "image/jpeg": ("jpg", "jpeg"),
    "image/png": ("png",),
    STATEMENT: ("txt",),
}
KINDS = (*_NAMES,)
_ALIASES = {"image/jpg": "image/jpeg", "image/pjpeg": "image/jpeg"}
_SAYS_NOTHING = ("", "application/octet-stream")


class Upload(NamedTuple):
    """An uploaded file with its declared name and media type."""

    data: bytes
    name: str
    said: str


def kind_of(upload: Upload) -> str:
    """Detect the media type from the file's first bytes.

    Raises ProofTooLarge, or ProofKindWrong if the type is unsupported or differs from the declared
    name or type.
    """
    if len(upload.data) > LARGEST:
        raise ProofTooLarge(field="file", megabytes=MEGABYTES)
    detected = next(
        (kind for magic, kind in _BEGINNINGS.items() if upload.data.startswith(magic)), None
    )
    extension = upload.name.rpartition(".")[2].lower() if "." in upload.name else ""
    declared = _ALIASES.get(upload.said, upload.said)
    if (
        detected is None
        or (declared not in _SAYS_NOTHING and declared != detected)
        or (extension and extension not in _NAMES[detected])
    ):
        description = ", ".join(part[:60] for part in (upload.name, upload.said) if part)
        raise ProofKindWrong(field="file", found=detected or "?", said=description or "?")
    return detected


def ending_of(kind: str) -> str:
    """Return the file extension for a media type."""
    return _NAMES[kind][0]
