"""Serve printed certificates as one PDF, for the pages and the API."""

from flask import Response

from services.hours.benefits.certificate_printing.operations import prepare_print
from services.hours.benefits.certificates.views.rendering import render_certificates
from services.hours.benefits.certificates.web import read_documents
from services.hours.context import Context
from shared.web import current
from shared.web.files import FileName, serve_file


def pdf_response(print_id: str, ticket: str | None, context: Context) -> Response:
    """Return the caller's print as an uncacheable PDF attachment. A ticket adds ID numbers."""
    documents = read_documents(ticket, context)
    certificates = prepare_print(print_id, by=current(), context=context)
    pdf = render_certificates(certificates, documents, context=context)
    name = f"certificate{'s' if certificates[1:] else ''}-{certificates[0]['_id']}.pdf"
    chinese = f"志愿服务记录证明-{certificates[0]['_id']}{'等' if certificates[1:] else ''}"
    return serve_file(pdf, "application/pdf", FileName(chinese, name))
