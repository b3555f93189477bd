"""Tie an issue to its preview, so that the certificates are those which the caller has seen."""

import json
from collections.abc import Sequence

from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.refusals import CertificatePreviewOutdated
from shared.ids import id_from


def fingerprint_drafts(drafts: Sequence[Certificate]) -> str:
    """Return a hash of everything in the drafts but the time of day."""
    contents = (json.dumps({**draft, "at": None}, sort_keys=True, default=str) for draft in drafts)
    return id_from("certificate preview", *sorted(contents))


def must_match_preview(drafts: Sequence[Certificate], fingerprint: str | None) -> None:
    """Raise CertificatePreviewOutdated if there was a preview, and it showed something else."""
    if fingerprint not in (None, fingerprint_drafts(drafts)):
        raise CertificatePreviewOutdated
