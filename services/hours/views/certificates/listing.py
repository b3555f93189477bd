"""List a volunteer's own certificates."""

from typing import Any

from services.hours.context import Context
from services.hours.domain.accounts import imported_part
from services.hours.domain.certificates.certificate import Certificate, certificate_state
from services.hours.domain.certificates.numbers import format_code
from shared import paging

_COPIED_FIELDS = (
    "language",
    "from",
    "to",
    "issued_on",
    "at",
    "issuer_id",
    "issuer",
    "minutes",
    "back_minutes",
    "left_out",
    "key_id",
)


def list_own_certificates(
    volunteer_id: str, cursor: str | None, limit: int, *, context: Context
) -> dict[str, Any]:
    """Return a page of the volunteer's certificates, newest first. Raises CursorInvalid."""
    rows = context.store.certificates.issued.list_for_volunteer(
        volunteer_id, paging.decode_time_cursor(cursor), limit + 1
    )
    page = rows[:limit]
    next_cursor = paging.encode([page[-1]["at"], page[-1]["_id"]]) if len(rows) > limit else None
    return {
        "items": [summarise_certificate(row, context.url) for row in page],
        "next_cursor": next_cursor,
    }


def summarise_certificate(certificate: Certificate, url: str) -> dict[str, Any]:
    """Serialise a certificate for its holder's list; ``url`` is the site's base URL."""
    revoked = certificate["revoked"]
    return {
        "number": certificate["_id"],
        "code": format_code(certificate["code"]),
        "check_url": verification_url(certificate, url),
        **{name: certificate[name] for name in _COPIED_FIELDS},
        **imported_part(certificate),
        "state": certificate_state(certificate, None),
        "since": revoked["at"] if revoked else certificate["superseded_at"],
        "reason": revoked["reason"] if revoked else None,
    }


def verification_url(certificate: Certificate, url: str) -> str:
    """Return the verification URL for the QR code. Anyone who has it can view the certificate."""
    return f"{url.rstrip('/')}/certificates/{certificate['_id']}?c={certificate['code']}"
