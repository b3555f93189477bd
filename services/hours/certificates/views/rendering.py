"""Render certificate PDFs one at a time per process, so that other requests are still served."""

from threading import Lock

from services.hours.certificates.domain.certificate import Certificate
from services.hours.certificates.store.keys import Signer
from services.hours.context import Context
from shared.replicas.site import letterhead

_RENDER_LOCK = Lock()


def render_certificate(certificate: Certificate, signer: Signer, *, context: Context) -> bytes:
    """Return the certificate's PDF, signed with its issuer's key."""
    # Import lazily: the fonts and PDF library take 45 MB.
    from services.hours.certificates.views.pdf_layout import build_pdf

    branding = letterhead(context.store.database, certificate["language"])
    with _RENDER_LOCK:
        return build_pdf(
            certificate,
            whose=branding,
            url=context.url,
            zone=context.zone,
            key_id=signer.key_id,
            key=signer.key,
        )
