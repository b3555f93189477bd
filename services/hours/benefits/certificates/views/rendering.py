"""Render certificate PDFs one at a time per process, so that other requests are still served."""

from collections.abc import Mapping, Sequence
from threading import Lock

from services.hours.benefits.certificates.domain.certificate import Certificate
from services.hours.benefits.certificates.domain.front import HolderDocument
from services.hours.benefits.certificates.domain.refusals import HolderNotInTicket
from services.hours.context import Context
from shared.replicas.branches import common_branch_id
from shared.replicas.site import letterhead

RENDER_LOCK = Lock()


def render_certificates(
    certificates: Sequence[Certificate],
    documents: Mapping[str, HolderDocument] | None = None,
    *,
    context: Context,
) -> bytes:
    """Return one PDF of the certificates. That of a single certificate is signed as a whole.

    Each holder who is in ``documents`` gets her own ID number on the first page. Raises
    HolderNotInTicket if numbers were asked for and nobody would get one.
    """
    # Import lazily: the fonts and PDF library take 45 MB.
    from services.hours.benefits.certificates.views.pdf_layout import build_bundle, build_pdf

    if documents is not None and all(row["volunteer_id"] not in documents for row in certificates):
        raise HolderNotInTicket
    documents = documents or {}
    first = certificates[0]
    branch_id = find_branch_id(certificates, context)
    branding = letterhead(context.store.database, first["language"], branch_id)
    if certificates[1:]:
        with RENDER_LOCK:
            return build_bundle(
                certificates,
                whose=branding,
                url=context.url,
                zone=context.zone,
                documents=documents,
            )
    signer = context.store.keys.signer(first["issuer_id"])
    with RENDER_LOCK:
        return build_pdf(
            first,
            whose=branding,
            url=context.url,
            zone=context.zone,
            key_id=signer.key_id,
            key=signer.key,
            document=documents.get(first["volunteer_id"]),
        )


def find_branch_id(certificates: Sequence[Certificate], context: Context) -> str:
    """Return the issuers' branch, whose letterhead is printed, or "" if they span several.

    A branch is an organisation directly below the top one, with everything under it.
    """
    issuers = context.store.replicas.organisations([row["issuer_id"] for row in certificates])
    return common_branch_id(issuer["path"] for issuer in issuers.values())
