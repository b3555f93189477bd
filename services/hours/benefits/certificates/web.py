"""Serve a certificate's PDF, with the ID number from a ticket, for the pages and the API."""

from flask import Response, current_app

from services.hours.benefits.certificates.domain.front import HolderDocument
from services.hours.benefits.certificates.operations.verification import prepare_download
from services.hours.benefits.certificates.views.rendering import render_certificates
from services.hours.context import Context
from shared.security.identity_tickets import read_ticket
from shared.web import current
from shared.web.files import FileName, serve_file


def read_documents(ticket: str | None, context: Context) -> dict[str, HolderDocument] | None:
    """Return the documents in the caller's ticket, if any. Raises IdentityTicketInvalid."""
    if ticket is None:
        return None
    keys = current_app.extensions["kindhours"].settings.token_public_key
    numbers = read_ticket(
        ticket, purpose="certificate", by=current(), public_keys=keys, at=context.clock()
    )
    return {key: HolderDocument(row.kind, row.number) for key, row in numbers.items()}


def certificate_pdf(
    number: str, ticket: str | None, context: Context, *, inline: bool = False
) -> Response:
    """Return the caller's certificate as an uncacheable PDF. A ticket adds her ID number."""
    documents = read_documents(ticket, context)
    certificate = prepare_download(number, by=current(), context=context)
    pdf = render_certificates([certificate], documents, context=context)
    name = FileName(f"志愿服务记录证明-{number}", f"certificate-{number}.pdf")
    return serve_file(pdf, "application/pdf", name, inline=inline)
