"""API routes for the signatories whom an organisation's certificates name."""

from flask_smorest import Blueprint
from marshmallow import Schema, fields

from services.hours.benefits.certificates.domain.signatories import Saving, list_outdated_fields
from services.hours.benefits.certificates.operations.issuers import set_signatories
from services.hours.benefits.certificates.schemas import IssuerBody
from services.hours.benefits.certificates.store.signatories import load_staff
from services.hours.context import Context
from shared.json_types import JsonDict
from shared.web import allow, current
from shared.web.revisions import Tagged, etag, if_match
from shared.web.schemas import Instant


class IssuerAnswer(Schema):
    """An organisation's saved signatories and contact details."""

    organisation_id = fields.String(attribute="_id")
    name = fields.String(allow_none=True)
    responsible = fields.String()
    handler = fields.String()
    contact = fields.String()
    by = fields.String()
    at = Instant()
    outdated_fields = fields.List(
        fields.String(),
        metadata={
            "description": (
                "Those of responsible, handler and contact that name staff who have left. "
                "No certificate is issued until the signatories are set again."
            )
        },
    )


def add_issuer_routes(routes: Blueprint, context: Context) -> None:
    """Declare the routes under /issuers."""

    def load_issuer(organisation_id: str) -> JsonDict:
        organisation = context.store.replicas.known_organisation(organisation_id)
        current().must_reach("coordinator", organisation["path"])
        issuer = context.store.certificates.issuers.nearest([organisation_id])
        return issuer or {"_id": organisation_id}

    @routes.get("/issuers/<string:organisation_id>")
    @allow("coordinator")
    @routes.response(200, IssuerAnswer())
    def get_issuer(organisation_id: str) -> Tagged:
        """Get an organisation's own signatories; only its id if it has named none."""
        issuer = load_issuer(organisation_id)
        if "responsible" not in issuer:
            return issuer, etag(issuer)
        path = context.store.replicas.known_organisation(organisation_id)["path"]
        staff = load_staff(path, Saving.of_profile(issuer), context.store)
        return {**issuer, "outdated_fields": list_outdated_fields(issuer, staff)}, etag(issuer)

    @routes.put("/issuers/<string:organisation_id>")
    @allow("coordinator")
    @routes.arguments(IssuerBody())
    @routes.response(200, IssuerAnswer())
    @if_match(load_issuer)
    def put_issuer(body: JsonDict, organisation_id: str) -> Tagged:
        """Set an organisation's signatories.

        Sub-organisations without their own signatories inherit them.
        """
        issuer = set_signatories(organisation_id, body, by=current(), context=context)
        return {**issuer, "outdated_fields": []}, etag(issuer)
