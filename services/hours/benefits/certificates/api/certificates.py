"""API routes and schemas to preview, issue, download, verify and revoke certificates.

Minutes are integers; dates are local.
"""

from flask import Response
from flask_smorest import Blueprint
from marshmallow import Schema, fields, validate

from services.hours.benefits.certificates.api.issuers import add_issuer_routes
from services.hours.benefits.certificates.domain.certificate import Certificate, CertificateRequest
from services.hours.benefits.certificates.domain.previews import fingerprint_drafts
from services.hours.benefits.certificates.domain.printed import printed_content
from services.hours.benefits.certificates.operations.issuing import (
    issue_certificates,
    preview_certificates,
)
from services.hours.benefits.certificates.operations.revocation import revoke_certificate
from services.hours.benefits.certificates.operations.verification import check_certificate
from services.hours.benefits.certificates.schemas import CertificateBody, RevokeBody
from services.hours.benefits.certificates.views.listing import (
    list_own_certificates,
    summarise_certificate,
)
from services.hours.benefits.certificates.views.signatures import get_public_key
from services.hours.benefits.certificates.web import certificate_pdf
from services.hours.context import Context
from services.hours.core.earlier_hours.api import ImportedHours
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.caller import client_network
from shared.web.schemas import CursorArgs, Input, Instant

_SERVED = {
    "description": (
        "The period stated on the certificate: its first and last day, month or year of service. "
        "Empty if some hours have no date. `from` and `to` are the range that was selected."
    )
}


class IdentityTicketBody(Input):
    """A ticket for the purpose `certificate`, from `POST /volunteers/identity-tickets`."""

    identity_ticket = fields.String(required=True, validate=validate.Length(min=1, max=20_000))


class CertificatesArgs(CursorArgs):
    """Pagination of the caller's certificates."""


class CheckArgs(Input):
    """Verification parameters. ``c`` is the code printed on the certificate."""

    code = fields.String(required=True, data_key="c", validate=validate.Length(min=1, max=64))


class Signatories(Schema):
    """The issuer's name, responsible person, handling officer and contact, as printed."""

    name = fields.String()
    responsible = fields.String()
    handler = fields.String()
    contact = fields.String()


class CertificateAnswer(Schema):
    """A certificate summary. ``since`` is when it was superseded or revoked."""

    number = fields.String()
    state = fields.String(metadata={"description": "stands (valid), superseded or revoked"})
    since = Instant(allow_none=True)
    reason = fields.String(allow_none=True)
    code = fields.String()
    check_url = fields.String(
        metadata={"description": ("Anyone with this URL can view the certificate.")}
    )
    language = fields.String()
    first = fields.String(data_key="from", attribute="from")
    last = fields.String(data_key="to", attribute="to")
    served = fields.List(fields.String(), metadata=_SERVED)
    issued_on = fields.String()
    at = Instant()
    issuer_id = fields.String()
    issuer = fields.Nested(Signatories())
    minutes = fields.Integer()
    back_minutes = fields.Integer(metadata={"description": "Minutes that are back-entries."})
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    left_out = fields.Integer(metadata={"description": "Entries omitted because of an objection."})
    key_id = fields.String()


class CertificatesMade(Schema):
    """The certificates issued, one per certifying organisation."""

    items = fields.List(fields.Nested(CertificateAnswer()))


class CertificatesAnswer(CertificatesMade):
    """A page of certificates."""

    next_cursor = fields.String(allow_none=True)


class Person(Schema):
    """The certificate's holder."""

    name = fields.String()
    sex = fields.String(allow_none=True)
    number = fields.String()


class Service(Schema):
    """A service entry. ``spans`` lists the credited intervals as [[start, end], …]."""

    date = fields.String()
    spans = fields.List(fields.List(Instant()))
    title = fields.String()
    role = fields.String()
    place = fields.String(allow_none=True)
    in_charge = fields.String(allow_none=True)
    unit = fields.String()
    minutes = fields.Integer()
    back_entry = fields.Boolean()
    in_notice = fields.Boolean(metadata={"description": "Still on public notice when issued."})


class ActivitySummary(Schema):
    """A row of the first page: one activity, or all the smaller ones."""

    title = fields.String()
    times = fields.Integer(allow_none=True, metadata={"description": "Null if none is stated."})
    minutes = fields.Integer()


class CertificateContent(Schema):
    """The details that a certificate has before it is numbered and signed."""

    language = fields.String()
    first = fields.String(data_key="from", attribute="from")
    last = fields.String(data_key="to", attribute="to")
    served = fields.List(fields.String(), metadata=_SERVED)
    issued_on = fields.String()
    person = fields.Nested(Person())
    issuer = fields.Nested(Signatories())
    summary = fields.List(fields.Nested(ActivitySummary()))
    services = fields.List(fields.Nested(Service()))
    minutes = fields.Integer()
    back_minutes = fields.Integer()
    imported_minutes = fields.Integer(metadata={"description": "The imported part, if any."})
    imported = fields.List(fields.Nested(ImportedHours()))
    printed_by = fields.String(metadata={"description": "The coordinator who issued it, if any."})
    left_out = fields.Integer()


class CertificateDraft(CertificateContent):
    """A certificate as it would be issued."""

    volunteer_id = fields.String()
    issuer_id = fields.String()


class CertificatePreview(Schema):
    """The certificates that a request would issue. Send ``fingerprint`` to issue exactly these."""

    items = fields.List(fields.Nested(CertificateDraft()))
    fingerprint = fields.String()


class PrintedFacts(CertificateContent):
    """The details printed on a certificate, with no other personal data and no ID number."""

    number = fields.String(attribute="_id")
    key_id = fields.String()
    text = fields.String(metadata={"description": "The signed text, for offline verification."})


class CheckAnswer(Schema):
    """The result of verifying a certificate."""

    state = fields.String(
        metadata={"description": ("stands (valid), superseded, revoked or unknown")}
    )
    since = Instant(allow_none=True)
    certificate = fields.Nested(PrintedFacts(), allow_none=True)


class KeyAnswer(Schema):
    """An organisation's public signing key."""

    key_id = fields.String()
    organisation_id = fields.String()
    name = fields.String(allow_none=True)
    pem = fields.String(metadata={"description": "The public key, for offline verification."})


def describe_drafts(drafts: list[Certificate]) -> JsonDict:
    """Serialise drafts as a CertificatePreview."""
    items = [
        printed_content(draft) | {name: draft[name] for name in ("volunteer_id", "issuer_id")}
        for draft in drafts
    ]
    return {"items": items, "fingerprint": fingerprint_drafts(drafts)}


def _build_request(body: JsonDict) -> CertificateRequest:
    ids = body["activity_ids"]
    return CertificateRequest(**{**body, "activity_ids": frozenset(ids) if ids else None})


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/certificates."""
    routes = Blueprint(
        "certificates", __name__, url_prefix="/api/v1/certificates", description="Certificates"
    )

    @routes.post("")
    @allow("volunteer")
    @routes.arguments(CertificateBody())
    @routes.response(201, CertificatesMade())
    def post_certificates(body: JsonDict) -> JsonDict:
        """Issue your certificates for a period, one per organisation."""
        certificates = issue_certificates(_build_request(body), by=current(), context=context)
        return {
            "items": [
                summarise_certificate(certificate, context.url) for certificate in certificates
            ]
        }

    @routes.post("/preview")
    @allow("volunteer", secret=True)
    @routes.arguments(CertificateBody())
    @routes.response(200, CertificatePreview())
    def preview_my_certificates(body: JsonDict) -> JsonDict:
        """Preview your certificates. Nothing is stored, numbered or signed."""
        drafts = preview_certificates(_build_request(body), by=current(), context=context)
        return describe_drafts(drafts)

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(CertificatesArgs(), location="query")
    @routes.response(200, CertificatesAnswer())
    def get_my_certificates(args: JsonDict) -> JsonDict:
        """List your certificates, newest first."""
        volunteer_id = current().volunteer_id
        return list_own_certificates(volunteer_id, args["cursor"], args["limit"], context=context)

    @routes.get("/<string:number>.pdf")
    @allow("volunteer")
    @sends(routes, "application/pdf")
    def get_certificate_pdf(number: str) -> Response:
        """Download your valid certificate as a PDF."""
        return certificate_pdf(number, None, context, inline=True)

    @routes.post("/<string:number>.pdf")
    @allow("volunteer", secret=True)
    @routes.arguments(IdentityTicketBody())
    @sends(routes, "application/pdf")
    def get_certificate_pdf_with_id_number(body: JsonDict, number: str) -> Response:
        """Download your valid certificate with your ID number, which only this file has."""
        return certificate_pdf(number, body["identity_ticket"], context)

    @routes.get("/<string:number>/check")
    @allow("public")
    @routes.arguments(CheckArgs(), location="query")
    @routes.response(200, CheckAnswer())
    def get_verification(args: JsonDict, number: str) -> JsonDict:
        """Verify a certificate by its number and code."""
        address = client_network()
        return check_certificate(number, args["code"], address=address, context=context)

    @routes.get("/keys/<string:key_id>")
    @allow("public")
    @routes.response(200, KeyAnswer())
    def get_key(key_id: str) -> JsonDict:
        """Get an organisation's current or retired public key."""
        return get_public_key(key_id, store=context.store)

    @routes.get("/keys/<string:key_id>.pem")
    @allow("public")
    @sends(routes, "application/x-pem-file")
    def get_key_file(key_id: str) -> Response:
        """Download a public key for `kindhours certificate check --key`."""
        return Response(
            get_public_key(key_id, store=context.store)["pem"], mimetype="application/x-pem-file"
        )

    @routes.post("/<string:number>/revoke")
    @allow("coordinator")
    @routes.arguments(RevokeBody())
    @routes.response(200, CertificateAnswer())
    def post_revocation(body: JsonDict, number: str) -> JsonDict:
        """Revoke a certificate. Its hours are unaffected."""
        revoked = revoke_certificate(number, body["reason"], by=current(), context=context)
        return {**summarise_certificate(revoked, context.url), "code": "", "check_url": ""}

    add_issuer_routes(routes, context)
    return routes
