"""Lay out a certificate as an A4 PDF, generated from its stored data on each request."""

from collections.abc import Mapping, Sequence
from datetime import tzinfo

from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey

from services.hours.benefits.certificates.domain.annex import word_annex
from services.hours.benefits.certificates.domain.certificate import Certificate, format_code
from services.hours.benefits.certificates.domain.front import HolderDocument, word_front
from services.hours.benefits.certificates.domain.labels import LABELS
from services.hours.benefits.certificates.views import pdf_annex, pdf_front
from services.hours.benefits.certificates.views.listing import verification_url
from services.hours.benefits.certificates.views.signatures import sign_pdf, to_pdf_keyword
from shared.language.typesetting import MISSING, to_drawable
from shared.pdf.document import GREY, MARGIN, WIDTH, PdfDocument
from shared.pdf.typeface import list_code_points
from shared.replicas.site import Letterhead


def build_pdf(
    certificate: Certificate,
    *,
    whose: Letterhead,
    url: str,
    zone: tzinfo,
    key_id: str,
    key: Ed25519PrivateKey,
    document: HolderDocument | None = None,
) -> bytes:
    """Return the PDF, signed with the issuer's key; ``url`` is the site's base URL."""
    labels = LABELS[certificate["language"]]
    sheet = PdfDocument(serif=True)
    sheet.set_title(f"{labels['title']} {certificate['_id']}")
    sheet.set_author(certificate["issuer"]["name"])
    sheet.set_keywords(to_pdf_keyword(certificate["text"]))
    sheet.set_lang("zh-CN" if certificate["language"] == "zh" else "en")
    sheet.set_creation_date(certificate["at"])
    _draw_certificate(sheet, certificate, whose, url, zone, document)
    return sign_pdf(sheet.bytes(), key_id, key)


def build_bundle(
    certificates: Sequence[Certificate],
    *,
    whose: Letterhead,
    url: str,
    zone: tzinfo,
    documents: Mapping[str, HolderDocument],
) -> bytes:
    """Return one PDF of certificates in one language, each starting on a new page.

    The file has several issuers and so no signature; each one's is on its verification page.
    ``documents`` are the ID documents to print, by holder.
    """
    first = certificates[0]
    sheet = PdfDocument(serif=True)
    sheet.set_title(LABELS[first["language"]]["title"])
    sheet.set_lang("zh-CN" if first["language"] == "zh" else "en")
    sheet.set_creation_date(first["at"])
    for certificate in certificates:
        document = documents.get(certificate["volunteer_id"])
        _draw_certificate(sheet, certificate, whose, url, zone, document)
    return sheet.bytes()


def find_unprintable(text: str) -> set[str]:
    """Return the characters of a text that a certificate prints as 〓."""
    known = list_code_points(serif=True)
    return {character for character in text if to_drawable(character, known) == MISSING} - {MISSING}


def _draw_certificate(
    sheet: PdfDocument,
    certificate: Certificate,
    whose: Letterhead,
    url: str,
    zone: tzinfo,
    document: HolderDocument | None,
) -> None:
    labels = LABELS[certificate["language"]]
    name = certificate["person"]["name"]
    address = labels["check_at"].format(address=f"{url.rstrip('/')}/certificates/")
    verification = pdf_front.Verification(
        number=f"{labels['number']} {certificate['_id']}",
        url=verification_url(certificate, url),
        caption=labels["scan"],
        code=labels["code"].format(code=format_code(certificate["code"])),
        address=f"{address} · {labels['key'].format(key_id=certificate['key_id'])}",
    )
    first_page = sheet.pages_count + 1
    front = word_front(certificate, document, find_unprintable(name))
    pdf_front.draw_front(sheet, front, verification, whose)
    annex = pdf_annex.AnnexPages(sheet, verification.number, f"{labels['title']} · {name}")
    annex.draw(word_annex(certificate, zone))
    _number_pages(sheet, labels, first_page, verification.address)


def _number_pages(sheet: PdfDocument, labels: Mapping[str, str], first: int, address: str) -> None:
    """Write a certificate's own page numbers, and the verification ``address`` on the annex."""
    pages = sheet.pages_count - first + 1
    for page in range(1, pages + 1):
        sheet.return_to_page(first + page - 1)
        count = labels["page"].format(page=page, pages=pages)
        if page == 1:
            y = pdf_front.BOTTOM + 1
            sheet.write_at(MARGIN, y, count, 7, width=WIDTH, align="C", colour=GREY)
            continue
        sheet.rule(pdf_annex.BOTTOM + 4)
        y = pdf_annex.BOTTOM + 6
        sheet.write_at(MARGIN, y, count, 7.5, width=WIDTH, align="R", colour=GREY)
        for line in sheet.wrap(address, 7.5, WIDTH - 32):
            sheet.write_at(MARGIN, y, line, 7.5, colour=GREY)
            y += 3.6
