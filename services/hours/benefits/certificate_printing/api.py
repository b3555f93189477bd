"""API routes and schemas with which coordinators print certificates for volunteers."""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.benefits.certificate_printing.domain import SKIP_REASONS, PrintRequest
from services.hours.benefits.certificate_printing.operations import (
    PrintSummary,
    draft_print,
    get_print,
    load_people,
    print_certificates,
    summarise_print,
)
from services.hours.benefits.certificate_printing.schemas import PrintBody
from services.hours.benefits.certificate_printing.web import pdf_response
from services.hours.benefits.certificates.api.certificates import (
    CertificatePreview,
    IdentityTicketBody,
    describe_drafts,
)
from services.hours.context import Context
from services.hours.core.access.views import log_read
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.schemas import Instant


class PrintedCertificate(Schema):
    """A certificate of a print. Its verification code is only on the PDF."""

    number = fields.String()
    volunteer_id = fields.String()
    name = fields.String()
    first = fields.String(data_key="from")
    last = fields.String(data_key="to")
    served = fields.List(fields.String(), metadata={"description": "The period that it states."})
    minutes = fields.Integer()
    issuer = fields.String()
    state = fields.String(metadata={"description": "stands (valid), superseded or revoked"})


class SkippedVolunteer(Schema):
    """A selected volunteer who got no certificate."""

    volunteer_id = fields.String()
    name = fields.String()
    reason = fields.String(metadata={"description": ", ".join(SKIP_REASONS.values())})


class PrintAnswer(Schema):
    """A print: one certificate per volunteer and certifying organisation."""

    print_id = fields.String()
    at = Instant()
    items = fields.List(fields.Nested(PrintedCertificate()))
    skipped = fields.List(fields.Nested(SkippedVolunteer()))


class PrintPreview(CertificatePreview):
    """The certificates that a print would have, and the people whom it would leave out."""

    skipped = fields.List(fields.Nested(SkippedVolunteer()))


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/certificates/prints."""
    routes = Blueprint(
        "certificate_prints",
        __name__,
        url_prefix="/api/v1/certificates/prints",
        description="Certificates printed by coordinators",
    )

    @routes.post("")
    @allow("coordinator")
    @routes.arguments(PrintBody())
    @routes.response(201, PrintAnswer())
    def post_print(body: JsonDict) -> PrintSummary:
        """Issue certificates for volunteers of your organisations.

        Those who cannot get one are listed in `skipped`. If nobody can, the request is refused.
        """
        record = print_certificates(PrintRequest(**body), by=current(), context=context)
        return summarise_print(record, by=current(), context=context)

    @routes.post("/preview")
    @allow("coordinator", secret=True)
    @routes.arguments(PrintBody())
    @routes.response(200, PrintPreview())
    def preview_print(body: JsonDict) -> JsonDict:
        """Preview a print. Nothing is stored, except the read in each volunteer's access log."""
        people = load_people(body["volunteer_ids"], by=current(), context=context)
        drafts, skipped = draft_print(PrintRequest(**body), people, by=current(), context=context)
        names = {person["_id"]: person["name"] for person in people}
        log_read(names, current(), context=context)
        left_out = [{**row, "name": names[row["volunteer_id"]]} for row in skipped]
        return describe_drafts(drafts) | {"skipped": left_out}

    @routes.get("/<string:print_id>")
    @allow("coordinator")
    @routes.response(200, PrintAnswer())
    def get_own_print(print_id: str) -> PrintSummary:
        """Get a print that you made in the last 30 days."""
        record = get_print(print_id, current().volunteer_id, context=context)
        return summarise_print(record, by=current(), context=context)

    @routes.get("/<string:print_id>.pdf")
    @allow("coordinator")
    @sends(routes, "application/pdf")
    def get_print_pdf(print_id: str) -> Response:
        """Download the valid certificates of your print as one PDF, each starting on a new page."""
        return pdf_response(print_id, None, context)

    @routes.post("/<string:print_id>.pdf")
    @allow("coordinator", secret=True)
    @routes.arguments(IdentityTicketBody())
    @sends(routes, "application/pdf")
    def get_print_pdf_with_id_numbers(body: JsonDict, print_id: str) -> Response:
        """Download your print with the ID numbers in a ticket, which only this file has."""
        return pdf_response(print_id, body["identity_ticket"], context)

    return routes
