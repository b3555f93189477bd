"""API routes to issue, download, verify and revoke certificates."""

from flask import Response
from flask_smorest import Blueprint

from services.hours.context import Context
from services.hours.domain.certificates.certificate import CertificateRequest
from services.hours.http import certificate_schemas as schemas
from services.hours.operations.certificates.check_certificate import check_certificate
from services.hours.operations.certificates.issue_certificates import issue_certificates
from services.hours.operations.certificates.prepare_download import prepare_download
from services.hours.operations.certificates.revoke_certificate import revoke_certificate
from services.hours.operations.certificates.set_signatories import set_signatories
from services.hours.views.certificates.keys import get_public_key
from services.hours.views.certificates.listing import list_own_certificates, summarise_certificate
from services.hours.views.certificates.rendering import render_certificate
from shared.json_types import JsonDict
from shared.web import allow, current, sends
from shared.web.caller import client_network
from shared.web.revisions import Tagged, etag, if_match


def blueprint(context: Context) -> Blueprint:
    """Build the routes under /api/v1/certificates."""
    routes = Blueprint(
        "certificates", __name__, url_prefix="/api/v1/certificates", description="Certificates"
    )
    _add_holder_routes(routes, context)
    _add_pdf_route(routes, context)
    _add_verification_routes(routes, context)
    _add_office_routes(routes, context)
    return routes


def _add_holder_routes(routes: Blueprint, context: Context) -> None:
    @routes.post("")
    @allow("volunteer")
    @routes.arguments(schemas.CertificateBody())
    @routes.response(201, schemas.CertificatesMade())
    def post_certificates(body: JsonDict) -> JsonDict:
        """Issue your certificates for a period, one per organisation."""
        activity_ids = body["activity_ids"]
        certificate_request = CertificateRequest(
            **{**body, "activity_ids": frozenset(activity_ids) if activity_ids else None}
        )
        certificates = issue_certificates(certificate_request, by=current(), context=context)
        return {
            "items": [
                summarise_certificate(certificate, context.url) for certificate in certificates
            ]
        }

    @routes.get("")
    @allow("volunteer")
    @routes.arguments(schemas.CertificatesArgs(), location="query")
    @routes.response(200, schemas.CertificatesAnswer())
    def get_my_certificates(args: JsonDict) -> JsonDict:
        """List your certificates, newest first."""
        volunteer_id = current().volunteer_id
        return list_own_certificates(volunteer_id, args["cursor"], args["limit"], context=context)


def _add_pdf_route(routes: Blueprint, context: Context) -> None:
    @routes.get("/<string:number>.pdf")
    @allow("volunteer")
    @sends(routes, "application/pdf")
    def get_certificate_pdf(number: str) -> Response:
        """Download your valid certificate as a PDF."""
        certificate, signer = prepare_download(number, by=current(), context=context)
        pdf = render_certificate(certificate, signer, context=context)
        response = Response(pdf, mimetype="application/pdf")
        response.headers["Content-Disposition"] = f'inline; filename="certificate-{number}.pdf"'
        return response


def _add_verification_routes(routes: Blueprint, context: Context) -> None:
    @routes.get("/<string:number>/check")
    @allow("public")
    @routes.arguments(schemas.CheckArgs(), location="query")
    @routes.response(200, schemas.CheckAnswer())
    def get_verification(args: JsonDict, number: str) -> JsonDict:
        """Verify a certificate by its number and code."""
        address = client_network()
        return check_certificate(number, args["code"], address=address, context=context)

    @routes.get("/keys/<string:key_id>")
    @allow("public")
    @routes.response(200, schemas.KeyAnswer())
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


def _add_office_routes(routes: Blueprint, context: Context) -> None:
    @routes.post("/<string:number>/revoke")
    @allow("coordinator")
    @routes.arguments(schemas.RevokeBody())
    @routes.response(200, schemas.CertificateAnswer())
    def post_revocation(body: JsonDict, number: str) -> JsonDict:
        """Revoke a certificate. Its hours are unaffected."""
        revoked = revoke_certificate(number, body["reason"], by=current(), context=context)
        return {**summarise_certificate(revoked, context.url), "code": "", "check_url": ""}

    def load_issuer(organisation_id: str) -> JsonDict:
        organisation = context.store.copies.known_organisation(organisation_id)
        current().must_reach("coordinator", organisation["path"])
        issuer = context.store.certificates.issuers.nearest([organisation_id])
        return issuer or {"_id": organisation_id}

    @routes.get("/issuers/<string:organisation_id>")
    @allow("coordinator")
    @routes.response(200, schemas.IssuerAnswer())
    def get_issuer(organisation_id: str) -> Tagged:
        """Get an organisation's own signatories; only its id if it has named none."""
        issuer = load_issuer(organisation_id)
        return issuer, etag(issuer)

    @routes.put("/issuers/<string:organisation_id>")
    @allow("coordinator")
    @routes.arguments(schemas.IssuerBody())
    @routes.response(200, schemas.IssuerAnswer())
    @if_match(load_issuer)
    def put_issuer(body: JsonDict, organisation_id: str) -> Tagged:
        """Set an organisation's signatories.

        Sub-organisations without their own signatories inherit them.
        """
        issuer = set_signatories(organisation_id, body, by=current(), context=context)
        return issuer, etag(issuer)
