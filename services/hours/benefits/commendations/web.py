"""Serve the certificates and the list of names, for the pages and the API."""

from collections.abc import Sequence

from flask import Response

from services.hours.benefits.certificates.domain.rate_limits import ISSUE_LIMIT
from services.hours.benefits.certificates.views.rendering import RENDER_LOCK
from services.hours.benefits.commendations.domain import NobodyHasStar, NothingToPrint
from services.hours.benefits.commendations.views import papers
from services.hours.benefits.commendations.views.recipients import (
    Commendation,
    find_office,
    load_chosen,
    read_commendation,
    read_star_holders,
)
from services.hours.context import Context
from services.hours.core.access.operations import count_attempt
from shared.documents.word import DOCX_TYPE
from shared.web import current
from shared.web.files import FileName, serve_file
from shared.web.problems import language

PDF_TYPE = "application/pdf"


def serve_certificates(commendation_id: str, context: Context) -> Response:
    """Return one PDF with a certificate for each valid honour of the commendation."""
    commendation = _read_for_printing(commendation_id, context)
    terms = papers.clean_terms(commendation.terms, context)
    pages = [papers.word_honour(holder.name, terms) for holder in commendation.holders]
    name = FileName(f"{terms.for_year}年度荣誉证书", f"honours-{terms.for_year}.pdf")
    return _serve_pdf(pages, name, context)


def serve_name_list(commendation_id: str, context: Context) -> Response:
    """Return the list of names as a Word document."""
    commendation = _read_for_printing(commendation_id, context)
    year = commendation.terms.for_year
    content = papers.word_name_list(commendation, context).to_docx()
    return serve_file(content, DOCX_TYPE, FileName(f"{year}年度表扬名单", f"commended-{year}.docx"))


def serve_star_certificates(volunteer_ids: Sequence[str], context: Context) -> Response:
    """Return one PDF for those who are active and hold a star. Raises NobodyHasStar."""
    by = current()
    today = context.today
    people = load_chosen(volunteer_ids, by=by, context=context)
    holders = read_star_holders(people, by=by, context=context)
    if not any(holder.gets_certificate for holder in holders):
        raise NobodyHasStar
    office = find_office(people, by=by, context=context)["name"]
    pages = [papers.word_star(row, office, today) for row in holders if row.gets_certificate]
    return _serve_pdf(pages, FileName(f"星级志愿者证书-{today}", f"stars-{today}.pdf"), context)


def _read_for_printing(commendation_id: str, context: Context) -> Commendation:
    commendation = read_commendation(commendation_id, by=current(), context=context)
    if not commendation.holders:
        raise NothingToPrint
    return commendation


def _serve_pdf(pages: Sequence[papers.HonourPaper], name: FileName, context: Context) -> Response:
    # Import lazily: the fonts and PDF library take 45 MB.
    from services.hours.benefits.commendations.views.pdf import build_pdf

    count_attempt(ISSUE_LIMIT, current().volunteer_id, store=context.store, at=context.clock())
    with RENDER_LOCK:
        content = build_pdf(pages, language())
    return serve_file(content, PDF_TYPE, name)
