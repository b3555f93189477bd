"""Render certificate PDFs one at a time per process, so that other requests are still served."""

from collections.abc import Sequence
from threading import Lock

from services.hours.certificates.domain.certificate import Certificate
from services.hours.certificates.store.keys import Signer
from services.hours.context import Context
from shared.replicas.branches import common_branch_id
from shared.replicas.site import Letterhead, letterhead

_RENDER_LOCK = Lock()


def render_certificate(certificate: Certificate, signer: Signer, *, context: Context) -> bytes:
    """Return the certificate's PDF, signed with its issuer's key."""
    # Import lazily: the fonts and PDF library take 45 MB.
    from services.hours.certificates.views.pdf_layout import build_pdf

    branding = _load_letterhead([certificate], context)
    with _RENDER_LOCK:
        return build_pdf(
            certificate,
            whose=branding,
            url=context.url,
            zone=context.zone,
            key_id=signer.key_id,
            key=signer.key,
        )


def render_certificates(certificates: Sequence[Certificate], *, context: Context) -> bytes:
    """Return one PDF of the certificates. That of a single certificate is signed as a whole."""
    first = certificates[0]
    if len(certificates) == 1:
        signer = context.store.keys.signer(first["issuer_id"])
        return render_certificate(first, signer, context=context)
    from services.hours.certificates.views.pdf_layout import build_bundle

    branding = _load_letterhead(certificates, context)
    with _RENDER_LOCK:
        return build_bundle(certificates, whose=branding, url=context.url, zone=context.zone)


def _load_letterhead(certificates: Sequence[Certificate], context: Context) -> Letterhead:
    """Return the letterhead of the issuers' branch, or the site's if they span several."""
    issuers = context.store.copies.organisations([row["issuer_id"] for row in certificates])
    branch_id = common_branch_id(issuer["path"] for issuer in issuers.values())
    return letterhead(context.store.database, certificates[0]["language"], branch_id)
